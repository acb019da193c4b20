import { OUTSIDERS, PLACES } from '../cast';
import type { Day } from '../day-log';
import type { ServedPage } from '../outsiders';
import type { Evidence } from './evidence';

const TEXT = /Version \d of [A-Z][a-z]+/g;

/** A change shows both its old and its new text. */
const textsIn = (html: string): readonly string[] =>
  [/<del>.*?<\/del>( → )?/g, /( → )?<ins>.*?<\/ins>/g].flatMap(
    (other) =>
      html
        .replace(other, '')
        .replace(/<\/?(ins|del)>/g, '')
        .match(TEXT) ?? [],
  );

const textsBetween = ({ world }: Day, from: number, to: number): readonly string[] =>
  PLACES.flatMap(({ id }) => world.text.get(id)?.between(from, to) ?? []).flatMap((edit) => edit?.text ?? []);

/** Without the content, a work item is named by the summary that Baton last heard of, and events can be late. */
function nameIn(html: string): readonly string[] {
  const name = /[A-Z]+-\d+ Version \d of \w+|^.*/g;
  return html.includes('Your decision</h2>') ? [] : textsIn(html.match(name)?.join(' ') ?? '');
}

/** The texts that external approvers got after their removal, and whether they had got them before. */
function removedTextsIn(day: Day): readonly { who: string; text: string; wasShown: boolean }[] {
  const mails = day.stage.sandbox.mail
    .all()
    .map(
      ({ to, at, subject, text }): ServedPage => ({ who: to.address, from: at, to: at, html: `${subject}\n${text}` }),
    );
  return OUTSIDERS.flatMap((who) => {
    const shown = new Set<string>();
    const own = [...mails, ...day.pages].filter((each) => each.who === who).sort((one, other) => one.from - other.from);
    return own.flatMap(({ from, to, html }) => {
      const current = [...textsBetween(day, from, to), ...nameIn(html ?? '')];
      // Baton can't know that its answer was lost on the way.
      const texts = [...new Set(html === undefined ? current : textsIn(html))];
      const removed = texts.filter((text) => !current.includes(text));
      const found = removed.map((text) => ({ who, text, wasShown: shown.has(text) }));
      for (const text of texts) shown.add(text);
      return found;
    });
  });
}

/** No external approver gets removed text that they were never shown. */
export const removedTextPromises = ({ day }: Evidence): string[] =>
  removedTextsIn(day).flatMap(({ who, text, wasShown }) =>
    wasShown ? [] : [`removed text: ${who} gets "${text}", and was never shown it`],
  );

export const removedTextsShown = ({ day }: Evidence): number => removedTextsIn(day).length;

/** Counts the pages that announce a change without listing it. */
export const changesWithheld = ({ day }: Evidence): number =>
  day.pages.filter(({ html }) => html?.includes('this page shows the current version')).length;
