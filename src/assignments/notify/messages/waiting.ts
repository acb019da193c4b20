import type { Instant } from '../../../base/shared/brand';
import { plural } from '../../../base/shared/format';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { AssignmentQueries, StoredAssignment } from '../../store/store';
import { workItems } from '../words';

const MAX_COUNTED = 300;

/** The unassigned work that Baton doesn't route. `isCut` means that there may be more. */
export type UnroutedTally = { readonly count: number; readonly isCut: boolean };

/** Tells a lead how much work is waiting in a pool. Says "nothing" only if `unrouted` rules out other work too. */
export async function describeWaitingWork(
  queries: Pick<AssignmentQueries, 'loadWaiting' | 'loadOffered'>,
  pool: string,
  { count, isCut }: UnroutedTally = { count: 0, isCut: true },
  leftOver: Phrase = [],
): Promise<Phrase> {
  const waiting = await queries.loadWaiting(pool, MAX_COUNTED);
  if (waiting.length === 0 && count === 0 && !isCut && leftOver.length === 0)
    return offeredText(await queries.loadOffered(pool, MAX_COUNTED));
  const amount = `${isCut ? 'at least ' : ''}${plural(count, '# unassigned work item', '# unassigned work items')}`;
  return [...routedText(waiting), ...leftOver, ...(count === 0 ? [] : [` Baton isn’t routing ${amount}.`])];
}

/** The sentences about work that is overdue with its assignee, or waits under "not yet". Empty if there is none. */
export async function describeStalledWork(
  queries: Pick<AssignmentQueries, 'countNotYet' | 'countOverdue'>,
  pool: string,
  now: Instant,
): Promise<Phrase> {
  const [notYet, overdue] = await Promise.all([queries.countNotYet(pool), queries.countOverdue(pool, now)]);
  const amount = ({ count, isCut }: typeof overdue): string => `${isCut ? 'At least ' : ''}${workItems(count)}`;
  return [
    ...(notYet
      ? phrase` ${amount(notYet)} not ready for routing${notYet.count > 1 ? ', the oldest' : ''} since ${{ at: notYet.oldestSince }}.`
      : []),
    ...(overdue.count > 0 ? [` ${amount(overdue)} assigned and overdue.`] : []),
  ];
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
