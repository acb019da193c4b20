import type { AccountId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { fetchReaderAccess } from '../../site/subjects/access/reader-access';
import { type InboxCandidate, type InboxEntries, type InboxLoader, mostUrgentFirst } from '../core/inbox';

type Engine = { inbox(account: AccountId): Promise<InboxEntries> };

const MAX_CONCURRENT = 4;
/** Items dropped for lack of access make room for others, which are checked in another round. */
const ROUNDS = 3;

/**
 * Merges the inboxes of all engines, with the most urgent tasks first. Access is checked only for the items that are
 * listed, so a long inbox costs no more than a short one. The remaining items hide their subjects.
 */
export function createInboxLoader(engines: readonly Engine[], access: Pick<SubjectAccess, 'fetchAccess'>): InboxLoader {
  // Access is cached, because App Home is rendered at least twice in a row.
  const fetchAccess = lazilyFor(access.fetchAccess);

  return async (account, listed) => {
    async function show<T>(entries: readonly InboxCandidate<T>[], slots: number, round = 1): Promise<readonly T[]> {
      if (slots === 0 || round > ROUNDS) return entries.map(({ shownWith }) => shownWith('unknown'));
      const checked = await inParallel(
        MAX_CONCURRENT,
        entries.slice(0, slots),
        async ({ subject, principals, shownWith, shownOutside, needsAccess }) => {
          const answer = await fetchReaderAccess({ fetchAccess }, subject, account, principals);
          if (answer !== 'no') return [shownWith(answer)];
          return needsAccess ? [] : [(await shownOutside?.()) ?? shownWith(answer)];
        },
      );
      const shown = checked.flat();
      return [...shown, ...(await show(entries.slice(slots), slots - shown.length, round + 1))];
    }

    const all = await Promise.all(engines.map((engine) => engine.inbox(account)));
    const tasks = all
      .flatMap((each) => each.tasks)
      .map((entry) => ({ ...entry, outline: entry.shownWith('unknown') }))
      .sort((one, other) => mostUrgentFirst(one.outline, other.outline));
    const requests = all.flatMap((each) => each.requests);
    return {
      tasks: await show(tasks, listed.tasks),
      requests: await show(requests, listed.requests),
      overviews: all.flatMap(({ overviews = [] }) => overviews),
    };
  };
}
