import type { AttentionEntry } from '../../../../../src/app/contract';
import { to } from '../../frame/destinations';
import { isExternal } from '../../people/person';
import { healthTexts } from '../../texts/health';
import type { AttentionItem } from './attention-item';

const texts = healthTexts.approvals;

type NameOf = (id: string) => string;
type Group<T> = [T, ...T[]];

const groupBy = <T>(items: readonly T[], keyOf: (item: T) => string) =>
  [...Map.groupBy(items, keyOf)] as [string, Group<T>][];

const labelOf = ({ subject }: AttentionEntry): string => `${subject.key} ${subject.title}`.trim();

/** An approval can have several entries: one for each step, or on two pages. */
const subjectsOf = (entries: readonly AttentionEntry[]): NonNullable<AttentionItem['subjects']> =>
  groupBy(entries, ({ approvalId }) => approvalId).map(([id, [entry]]) => ({
    id,
    label: labelOf(entry),
    url: entry.subject.url,
  }));

const earliestOf = (entries: readonly AttentionEntry[]): number => Math.min(...entries.map(({ since }) => since));

/** Approvals that are stuck in the same step for the same reason share a row. */
export const stuckItems = (entries: readonly AttentionEntry[]): AttentionItem[] =>
  groupBy(entries, ({ definitionName, step, problem }) => JSON.stringify([definitionName, step, problem])).map(
    ([id, group]) => {
      const [first] = group;
      const subjects = subjectsOf(group);
      const context = texts.step(first.definitionName, first.step);
      const lost = group.filter(({ mayBeDeleted }) => mayBeDeleted);
      const item = { tone: 'bad', id, context, since: earliestOf(group), text: first.problem, lost } as const;
      if (subjects.length === 1) return { ...item, title: labelOf(first), link: { url: first.subject.url } };
      const link = { to: to.allApprovals({ state: 'stuck' }), label: texts.openStuck };
      return { ...item, title: texts.stuck(subjects.length), subjects, link };
    },
  );

/** One row per approver who can't open the subject of their request, excluding people in `inactive`. */
export function withoutAccessItems(
  entries: readonly AttentionEntry[],
  inactive: readonly string[],
  nameOf: NameOf,
): AttentionItem[] {
  const shutOut = entries.flatMap((entry) => (entry.withoutAccess ?? []).map((person) => ({ person, entry })));
  const active = shutOut.filter(({ person }) => !inactive.includes(person));
  return groupBy(active, ({ person }) => person).map(([person, group]) => {
    const subjects = subjectsOf(group.map(({ entry }) => entry));
    return {
      tone: 'warning',
      id: `without access ${person}`,
      title: texts.withoutAccess(nameOf(person), subjects.length),
      subjects,
      // An email address has no page under People.
      ...(isExternal(person)
        ? { text: texts.letOutsiderIn }
        : { text: texts.giveAccess, link: { route: to.person(person).route, label: texts.reassign } }),
    };
  });
}

/** One row for each reason why Baton can't confirm access. A missing permission may have a row of its own. */
export function unconfirmedItems(
  entries: readonly AttentionEntry[],
  hasPermissionRow: boolean,
  nameOf: NameOf,
): AttentionItem[] {
  const all = entries.flatMap((entry) => (entry.unconfirmed ?? []).map((finding) => ({ ...finding, entry })));
  const unexplained = all.filter(({ cause }) => cause !== 'users-hidden' || !hasPermissionRow);
  return groupBy(unexplained, ({ cause }) => cause).map(([cause, group]) => {
    const subjects = subjectsOf(group.map(({ entry }) => entry));
    return {
      tone: 'warning',
      id: `unconfirmed ${cause}`,
      title: texts.unconfirmed(subjects.length),
      text: texts.cannotDecide([...new Set(group.flatMap(({ people }) => people))].map(nameOf)),
      remedy: group[0].remedy,
      subjects,
    };
  });
}
