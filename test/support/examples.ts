import type { GALLERY } from '../../src/approvals/definition/gallery';
import type { Blank } from '../../src/approvals/definition/gallery-entry';

/** An answer for each kind of blank, except those whose value the example proposes. */
export type Answers = Readonly<Record<Exclude<Blank['needs'], 'threshold'>, unknown>>;

/** The answers about the sandbox's fields. Marketing's row asks the `owners`. */
export const fieldAnswers = (owners: readonly string[]) => ({
  'number-field': 'field:customfield_10103',
  'list-field': 'field:customfield_10104',
  rows: [{ values: ['Marketing'], asks: { type: 'user', people: owners } }],
});

/** The example's draft with its blanks filled in, and nothing else changed. It is untyped, as JSON is. */
export function filledIn({ draft, blanks }: Pick<(typeof GALLERY)[number], 'draft' | 'blanks'>, answers: Answers) {
  const copy = JSON.parse(JSON.stringify(draft));
  for (const { field, needs, copies = [] } of blanks) {
    for (const path of [field, ...copies]) {
      const names = path.match(/\w+/g) ?? [];
      const [holder, name = ''] = [names.slice(0, -1).reduce((part, each) => part[each], copy), names.at(-1)];
      if (!(name in holder)) throw new Error(`no such place: ${path}`);
      if (needs !== 'threshold') holder[name] = answers[needs];
    }
  }
  return copy;
}
