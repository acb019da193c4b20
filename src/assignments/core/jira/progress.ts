import type { AccountId } from '../../../base/shared/brand';
import type { AssignedItem, Assignment } from '../../schema/assignment-schema';
import { hasBegun, progressOf } from '../assignment';
import { type AssignmentTransition, emit, recheckHolder, set, withdraw } from '../transition';

/** Records that the work hasn't started, whatever its status says. A to-do status needs no such record. */
export function markUnstarted(t: AssignmentTransition): AssignmentTransition {
  const { item, unstarted } = t.next;
  if (item.progress === 'to-do' || item.progress === 'closed') return set(t, { unstarted: undefined });
  return set(t, { unstarted: { status: item.progress === 'waiting' ? unstarted?.status : item.status } });
}

/** `isArrival` means that the status was set by reopening the work item or by moving it to another space. */
type StatusChange = { readonly by?: AccountId; readonly isArrival: boolean };

/** Work starts when it is moved to an in-progress status while someone holds it. */
export function syncStarted(t: AssignmentTransition, before: Assignment, change: StatusChange): AssignmentTransition {
  const { item } = t.next;
  // Older records have no status ID, and didn't mark work that arrived in an in-progress status.
  const isMarked = before.item.status !== undefined || (before.holder ?? before.item.assignee) !== undefined;
  const hasStarted = (isMarked && hasBegun(before)) || isStart(before, item, change);
  return hasStarted ? set(t, { unstarted: undefined }) : markUnstarted(t);
}

function isStart(before: Assignment, item: AssignedItem, { by, isArrival }: StatusChange): boolean {
  const { item: known, holder, unstarted } = before;
  const assignee = holder?.id ?? item.assignee;
  const isTransition = known.status === undefined ? known.progress !== item.progress : known.status !== item.status;
  if (assignee === undefined || !isTransition || item.progress === 'waiting') return false;
  // A customer's reply returns the work item to the status that it arrived in.
  const isReturn = unstarted?.status !== undefined && unstarted.status === item.status;
  return isArrival || isReturn ? by === assignee && known.space === item.space : true;
}

const PROGRESS_EVENTS = {
  'to-do': 'assignment.stopped',
  'in-progress': 'assignment.started',
  blocked: 'assignment.blocked',
  waiting: 'assignment.blocked',
  closed: 'assignment.closed',
} as const;

/** Emits the event for a progress change, and ends any search that is no longer needed because work has started. */
export function noteProgress(
  t: AssignmentTransition,
  before: Assignment,
  by: AccountId | undefined,
): AssignmentTransition {
  const { holder, search } = t.next;
  const [former, progress] = [progressOf(before), progressOf(t.next)];
  const hasJustBegun = hasBegun(t.next) && !hasBegun(before);
  const started = hasJustBegun ? noteStart(t, by) : t;
  const isSame = holder === undefined || progress === (hasJustBegun ? 'in-progress' : former);
  const noted = isSame
    ? started
    : emit(started, {
        type: PROGRESS_EVENTS[progress],
        by,
        isWaiting: progress === 'waiting' || undefined,
        wasWaiting: former === 'waiting' || undefined,
      });
  // Started work can still be due, unless the holder has shown that they are working on it.
  if (hasJustBegun && search?.cause === 'unattended' && by !== holder?.id) return recheckHolder(noted);
  // After the work item moves or its holder leaves the pool, Jira's assignee remains and can still start the work.
  return hasJustBegun && search !== undefined && search.cause !== 'hand-over' ? withdraw(noted, 'started') : noted;
}

/** Checks the start against the holder's start deadline, only once, and stops that clock. */
function noteStart(t: AssignmentTransition, by: AccountId | undefined): AssignmentTransition {
  const { holder, routing, item } = t.next;
  if (holder === undefined) return t;
  const { startClock: clock } = holder;
  if (routing?.startMinutes === undefined || (clock?.type === 'ended' && !clock.isOverdue)) {
    return emit(t, { type: 'assignment.started', by });
  }
  const isInTime = !clock?.isOverdue && (clock?.type !== 'running' || item.updatedAt <= clock.dueAt);
  const ended = set(t, { holder: { ...holder, startClock: { type: 'ended' } } });
  return emit(ended, { type: 'assignment.started', by, isInTime });
}
