import type { Instant } from '../../../base/shared/brand';
import { plural } from '../../../base/shared/format';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { loadSharedWork, type SharedWorkDeps } from '../../definition/shared-work';
import type { AssignmentQueries, StoredAssignment } from '../../store/store';
import { workItems } from '../words';

const MAX_COUNTED = 300;

/** The unassigned work that Baton doesn't route. `isCut` means that there may be more. */
export type UnroutedTally = { readonly count: number; readonly isCut: boolean };

const NOT_COUNTED: UnroutedTally = { count: 0, isCut: true };

/**
 * Tells a lead how much work is waiting for a pool. `stalledWork` is the result of `describeStalledWork`. The text says
 * "Nothing is waiting" only if the caller has counted the unrouted work, and found none.
 */
export async function describeWaitingWork(
  deps: SharedWorkDeps & { queries: Pick<AssignmentQueries, 'loadOffered'> },
  pool: string,
  unrouted: UnroutedTally = NOT_COUNTED,
  stalledWork: Phrase = [],
): Promise<Phrase> {
  const { queries } = deps;
  const waiting = (await Promise.all([queries.loadWaiting(pool, MAX_COUNTED), loadSharedWork(deps, pool)])).flat();
  const mayHaveUnrouted = unrouted.count !== 0 || unrouted.isCut;
  if (waiting.length > 0 || stalledWork.length > 0 || mayHaveUnrouted) {
    return [...routedText(waiting), ...stalledWork, ...unroutedText(unrouted)];
  }
  return offeredText(await queries.loadOffered(pool, MAX_COUNTED));
}

/** The sentences about work that is overdue with its assignee, or waits under "not yet". Empty if there is none. */
export async function describeStalledWork(
  queries: Pick<AssignmentQueries, 'countNotYet' | 'countOverdue'>,
  pool: string,
  now: Instant,
): Promise<Phrase> {
  const [notYet, overdue] = await Promise.all([queries.countNotYet(pool), queries.countOverdue(pool, now)]);
  const amount = ({ count, isCut }: typeof overdue): string => `${isCut ? 'At least ' : ''}${workItems(count)}`;
  const overdueText = overdue.count > 0 ? [` ${amount(overdue)} assigned and overdue.`] : [];
  if (!notYet) return overdueText;

  const oldest = notYet.count > 1 ? ', the oldest' : '';
  const notYetText = phrase` ${amount(notYet)} not ready for routing${oldest} since ${{ at: notYet.oldestSince }}.`;
  return [...notYetText, ...overdueText];
}

function unroutedText({ count, isCut }: UnroutedTally): Phrase {
  if (count === 0) return [];
  const amount = `${isCut ? 'at least ' : ''}${plural(count, '# unassigned work item', '# unassigned work items')}`;
  return [` Baton isn’t routing ${amount}.`];
}

function offeredText(offered: readonly StoredAssignment[]): Phrase {
  if (offered.length === 0) return ['Nothing is waiting.'];
  return [`${offered.length >= MAX_COUNTED ? 'At least ' : ''}${workItems(offered.length)} waiting for an answer.`];
}

function routedText(waiting: readonly StoredAssignment[]): Phrase {
  if (waiting.length === 0) return ['No work is waiting to be offered.'];
  if (waiting.length >= MAX_COUNTED) return [`At least ${workItems(MAX_COUNTED)} waiting.`];
  const at = Math.min(...waiting.flatMap(({ state }) => state.search?.since ?? []));
  return phrase`${workItems(waiting.length)} waiting${waiting.length > 1 ? ', the oldest' : ''} since ${{ at }}.`;
}
