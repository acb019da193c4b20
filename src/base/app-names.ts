/** What the site's Slack app and its slash command are called. Neither needs escaping in JSON, HTML, or mrkdwn. */
export type AppNames = { readonly name: string; readonly command: string };

export const DEFAULT_NAMES: AppNames = { name: 'Baton', command: '/baton' };

/**
 * Stand for the site's names in Baton's own texts. They begin with a code point that Unicode reserves for internal use,
 * so that titles, comments, and pages that mention Baton stay as people wrote them.
 */
export const APP_NAME = '\uFDD0Baton';
export const APP_COMMAND = '\uFDD0/baton';
const MARK = '\uFDD0';

/** Puts the site's names into every text of a JSON value, as it leaves for Slack, an email, or a page. */
export type WithAppNames = <T>(value: T) => Promise<T>;

export const createWithAppNames =
  (load: () => Promise<AppNames | undefined>): WithAppNames =>
  async (value) => {
    const json = JSON.stringify(value ?? null);
    if (!json.includes(MARK)) return value;

    const { name, command } = (await load()) ?? DEFAULT_NAMES;
    // A text that was shortened can end in the middle of a placeholder.
    return JSON.parse(json.replaceAll(APP_NAME, name).replaceAll(APP_COMMAND, command).replaceAll(MARK, ''));
  };
