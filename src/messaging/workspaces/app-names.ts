/** What the site's Slack app and its slash command are called. Neither needs escaping in JSON, HTML, or mrkdwn. */
export type AppNames = { readonly name: string; readonly command: string };

export const DEFAULT_NAMES: AppNames = { name: 'Baton', command: '/baton' };

/**
 * The phrases in which Baton's texts name the app or its command. They include the words around the name, so that
 * titles, comments, and pages that merely mention Baton stay as people wrote them.
 */
const PHRASES = [
  'Baton’s Home tab',
  'Baton with /invite',
  'Baton there with /invite',
  'this person use the Baton app',
  'Adds the command /baton',
  '`/baton link` in any channel',
  'them to type /baton link',
  'can type /baton link',
  'link your account with /baton link',
  '/baton link in Slack for a new',
  '/baton link in Slack instead',
  '/baton link in Slack to link your account',
  'such as `/baton away',
  'To cancel it, type `/baton away',
  'current one, type `/baton back',
  'return earlier, type /baton back',
  '`/baton request` and a work item',
  '`/baton request SHOP-12`',
];
const ANY_PHRASE = new RegExp(PHRASES.join('|'), 'g');

/** Puts the site's names into every text of a JSON value. */
export type WithAppNames = <T>(value: T) => Promise<T>;

/** Texts are written with the default names, and get the site's as they leave for Slack, an email, or a page. */
export const createWithAppNames =
  (load: () => Promise<AppNames | undefined>): WithAppNames =>
  async (value) => {
    const json = JSON.stringify(value ?? null);
    const names = json.search(ANY_PHRASE) === -1 ? undefined : await load();
    if (names === undefined) return value;
    const rename = (phrase: string): string =>
      phrase.replace(DEFAULT_NAMES.name, names.name).replace(DEFAULT_NAMES.command, names.command);
    return JSON.parse(json.replace(ANY_PHRASE, rename));
  };
