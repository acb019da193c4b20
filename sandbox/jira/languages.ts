import { openAssumptions } from '../assumptions';
import { APP_ACCOUNT } from '../atlassian/people';
import type { Handler } from '../atlassian/rest';
import type { Documents } from '../documents';
import type { Change } from './records';

export const LANGUAGES = ['en_US', 'de_DE', 'fr_FR'] as const;
export type Language = (typeof LANGUAGES)[number];

/** Jira's built-in values by their English names. In French, two statuses share a name. */
const TRANSLATIONS: Readonly<Record<string, Partial<Record<Language, string>>>> = {
  Task: { de_DE: 'Aufgabe', fr_FR: 'Tâche' },
  Story: { fr_FR: 'Récit' },
  Bug: { de_DE: 'Fehler', fr_FR: 'Bogue' },
  'Sub-task': { de_DE: 'Unteraufgabe', fr_FR: 'Sous-tâche' },
  'To do': { de_DE: 'Zu erledigen', fr_FR: 'À faire' },
  'In review': { de_DE: 'In Prüfung', fr_FR: 'En revue' },
  Done: { de_DE: 'Fertig', fr_FR: 'Terminé' },
  Closed: { de_DE: 'Geschlossen', fr_FR: 'Terminé' },
  Highest: { de_DE: 'Höchste', fr_FR: 'La plus élevée' },
  High: { de_DE: 'Hoch', fr_FR: 'Élevée' },
  Medium: { de_DE: 'Mittel', fr_FR: 'Moyenne' },
  Low: { de_DE: 'Niedrig', fr_FR: 'Basse' },
  Lowest: { de_DE: 'Niedrigste', fr_FR: 'La plus basse' },
  "Won't Do": { de_DE: 'Wird nicht gemacht', fr_FR: 'Ne sera pas fait' },
  Duplicate: { de_DE: 'Duplikat', fr_FR: 'Doublon' },
};
const TRANSLATED_FIELDS = ['issuetype', 'status', 'priority', 'resolution'];
const TRANSLATED_URL = new RegExp(`/rest/api/3/(${TRANSLATED_FIELDS.join('|')})/\\d+$`);

const otherThan = (language: Language): Language => (language === 'de_DE' ? 'fr_FR' : 'de_DE');
const nameIn = (language: Language, name: string): string => TRANSLATIONS[name]?.[language] ?? name;

/** Translates every type, status, priority, and resolution in a body, at any depth. */
function translate<Body>(body: Body, language: Language): Body {
  if (language === 'en_US' || body === undefined) return body;
  return JSON.parse(JSON.stringify(body), (_key, value) =>
    TRANSLATED_URL.test(value?.self) ? { ...value, name: nameIn(language, value.name) } : value,
  );
}

export type Languages = ReturnType<typeof createLanguages>;

/** Jira responds in the caller's language, which defaults to the site's language. */
export function createLanguages(documents: Documents) {
  const chosen = documents.collection<Language>('jira:language');
  const { isBroken } = openAssumptions(documents);
  const ofSite = (): Language => chosen.get('site') ?? 'en_US';
  const of = (accountId: string): Language => chosen.get(accountId) ?? ofSite();

  /** Returns the language that the headers force. Ignores `Accept-Language` on its own, and tags with an underscore. */
  function forcedBy(headers: Headers): Language | undefined {
    if (headers.get('x-force-accept-language') !== 'true') return undefined;
    const [wanted] = (headers.get('accept-language') ?? '').split(/[-,;]/);
    return LANGUAGES.find((each) => each.startsWith(`${wanted}_`));
  }

  const translating =
    (handler: Handler): Handler =>
    async (call) => {
      const reply = await handler(call);
      const language = forcedBy(call.headers) ?? of(call.actor.accountId);
      const isIgnored = call.actor.type !== 'app' && isBroken('names');
      return { ...reply, body: translate(reply.body, isIgnored ? otherThan(language) : language) };
    };

  return {
    of,
    ofSite,
    /** `who` is an account ID, `app`, or `site`. An undefined language restores the default. */
    set(who: string, language: Language | undefined): void {
      const key = who === 'app' ? APP_ACCOUNT.accountId : who;
      if (language === undefined) chosen.delete(key);
      else chosen.put(key, language);
    },
    translateFor: <Body>(accountId: string, body: Body): Body => translate(body, of(accountId)),
    translateReplies: <Handlers extends Record<string, Handler>>(handlers: Handlers): Handlers => ({
      ...handlers,
      ...Object.fromEntries(Object.entries(handlers).map(([name, handler]) => [name, translating(handler)])),
    }),
    /** Changelogs use the site's language at the time of the change, regardless of the reader's language. */
    toLogged(change: Change): Change {
      if (!TRANSLATED_FIELDS.includes(change.field)) return change;
      const { fromString, text } = change;
      return {
        ...change,
        fromString: fromString && nameIn(ofSite(), fromString),
        text: text && nameIn(ofSite(), text),
      };
    },
    clear: () => chosen.clear(),
  };
}
