import type { AccountId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { fetchReaderAccess } from '../../site/subjects/access/reader-access';
import { type InboxCandidate, type InboxEntries, type InboxLoader, mostUrgentFirst } from '../core/inbox';

type Engine = { inbox(account: AccountId): Promise<InboxEntries> };

/** Items dropped for lack of access make room for others, which are checked in another round. */
const ROUNDS = 3;

/**
 * Merges the inboxes of all engines, with the most urgent tasks first. Access is checked only for the items that are
 * listed, so a long inbox costs no more than a short one. The remaining items hide their subjects.
 */
export function createInboxLoader(engines: readonly Engine[], access: Pick<SubjectAccess, 'fetchAccess'>): InboxLoader {
  // Access is cached, because App Home is rendered at least twice in a row.
  const fetchAccess = lazilyFor(access.fetchAccess);

  return async (account, limits) => {
    const inboxes = await Promise.all(engines.map((engine) => engine.inbox(account)));
    const tasks = inboxes
      .flatMap((inbox) => inbox.tasks)
      .map((candidate) => ({ ...candidate, outline: withHiddenSubject(candidate) }))
      .sort((first, second) => mostUrgentFirst(first.outline, second.outline));
    const requests = inboxes.flatMap((inbox) => inbox.requests);
    return {
      tasks: await revealFirst(account, tasks, limits.tasks),
      requests: await revealFirst(account, requests, limits.requests),
      overviews: inboxes.flatMap(({ overviews = [] }) => overviews),
    };
  };

  /** Checks access until `count` items can be listed, and appends the rest unchecked. */
  async function revealFirst<T>(
    account: AccountId,
    candidates: readonly InboxCandidate<T>[],
    count: number,
    round = 1,
  ): Promise<readonly T[]> {
    if (count === 0 || round > ROUNDS) return candidates.map(withHiddenSubject);
    const checked = await inParallel(candidates.slice(0, count), (candidate) => revealOrDrop(account, candidate));
    const listed = checked.flat();
    const rest = await revealFirst(account, candidates.slice(count), count - listed.length, round + 1);
    return [...listed, ...rest];
  }

  /** Returns the item as this reader may see it, or nothing if they may not even see a placeholder. */
  async function revealOrDrop<T>(account: AccountId, candidate: InboxCandidate<T>): Promise<T[]> {
    const { subject, principals, shownWith, shownOutside, needsAccess } = candidate;
    const readerAccess = await fetchReaderAccess({ fetchAccess }, subject, account, principals);
    if (readerAccess !== 'no') return [shownWith(readerAccess)];
    if (needsAccess) return [];
    const itemForOutsider = await shownOutside?.();
    return [itemForOutsider ?? shownWith('no')];
  }
}

const withHiddenSubject = <T>({ shownWith }: InboxCandidate<T>): T => shownWith('unknown');
