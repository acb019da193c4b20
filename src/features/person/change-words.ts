import * as z from 'zod/mini';
import type { ChangeDescriber } from '../../base/runtime/change-log';
import { plural } from '../../base/shared/format';
import { formatUtc, NEVER } from '../../base/time/instant';

const terms = z.object({
  from: z.number(),
  until: z.number(),
  definitions: z.union([z.literal('all'), z.array(z.string())]),
  delegates: z.array(z.string()),
});
const absenceChanged = z.object({
  type: z.literal('absence.changed'),
  account: z.string(),
  before: z.optional(terms),
  after: z.optional(terms),
});

function periodOf({ from, until, definitions }: z.output<typeof terms>): string {
  const period = until === NEVER ? `From ${formatUtc(from)}` : `${formatUtc(from)} to ${formatUtc(until)}`;
  return definitions === 'all'
    ? period
    : `${period}, for ${plural(definitions.length, '# definition', '# definitions')}`;
}

/** Describes a changed absence in the audit log: one line for the period, and one per removed or added delegate. */
export const absenceChangeWords: ChangeDescriber = (event) => {
  const { data } = absenceChanged.safeParse(event);
  if (data === undefined) return [];
  const { account: person, before, after } = data;
  const oldDelegates = before?.delegates ?? [];
  const newDelegates = after?.delegates ?? [];
  const removed = oldDelegates.filter((id) => !newDelegates.includes(id));
  const added = newDelegates.filter((id) => !oldDelegates.includes(id));
  const delegate = { what: 'Delegate', person, arePeople: true };
  return [
    { what: 'Absence', person, before: before && periodOf(before), after: after && periodOf(after) },
    ...removed.map((id) => ({ ...delegate, before: id })),
    ...added.map((id) => ({ ...delegate, after: id })),
  ];
};
