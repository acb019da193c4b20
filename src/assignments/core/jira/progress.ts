import type { AccountId } from '../../../base/shared/brand';
import type { AssignedItem, Assignment } from '../../schema/assignment-schema';
import { hasBegun, progressOf } from '../assignment';
import type { WorkProgress } from '../codes';
import { type AssignmentTransition, emit, recheckHolder, set, withdraw } from '../transition';
import { isUnanswered } from '../urgent/state';

/**
 * Tracks whether work has started. The status alone doesn't say: a service request can be created in an in-progress
 * status, such as "Waiting for support". Such work is marked as `unstarted`, with the status that it arrived in.
 */

export const isWorkStarted = (progress: WorkProgress | undefined): boolean =>
  progress === 'in-progress' || progress === 'waiting' || progress === 'blocked';

/** Records that the work hasn't started, whatever its status says. A to-do status needs no such record. */
export function markUnstarted(transition: AssignmentTransition): AssignmentTransition {
  const { item, unstarted } = transition.next;
  if (item.progress === 'to-do' || item.progress === 'closed') return set(transition, { unstarted: undefined });
  return set(transition, { unstarted: { status: item.progress === 'waiting' ? unstarted?.status : item.status } });
}

/** `isArrival` means that the status was set by reopening the work item or by moving it to another space. */
type StatusChange = { readonly by?: AccountId; readonly isArrival: boolean };

/** Work starts when it is moved to an in-progress status while someone holds it. */
export function syncStarted(
  transition: AssignmentTransition,
  before: Assignment,
  change: StatusChange,
): AssignmentTransition {
  const { item } = transition.next;
  const hasStarted = hasBegun(before) || isStart(before, item, change);
  return hasStarted ? set(transition, { unstarted: undefined }) : markUnstarted(transition);
}

function isStart(before: Assignment, item: AssignedItem, { by, isArrival }: StatusChange): boolean {
  const { item: storedItem, holder, unstarted } = before;
  const assignee = holder?.id ?? item.assignee;
  const isTransition =
    storedItem.status === undefined ? storedItem.progress !== item.progress : storedItem.status !== item.status;
  if (assignee === undefined || !isTransition || item.progress === 'waiting') return false;
  // A customer's reply returns the work item to the status that it arrived in.
  const isReturn = unstarted?.status !== undefined && unstarted.status === item.status;
  if (!isArrival && !isReturn) return true;
  // An arrival or a return is a start only if the assignee made it, within the same space.
  return by === assignee && storedItem.space === item.space;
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
  transition: AssignmentTransition,
  before: Assignment,
  by: AccountId | undefined,
): AssignmentTransition {
  const { holder, search } = transition.next;
  const former = progressOf(before);
  const progress = progressOf(transition.next);
  const hasJustBegun = hasBegun(transition.next) && !hasBegun(before);
  let noted = hasJustBegun ? noteStart(transition, by) : transition;
  const announcedProgress = hasJustBegun ? 'in-progress' : former;
  if (holder !== undefined && progress !== announcedProgress) {
    const isWaiting = progress === 'waiting' || undefined;
    const wasWaiting = former === 'waiting' || undefined;
    noted = emit(noted, { type: PROGRESS_EVENTS[progress], by, isWaiting, wasWaiting });
  }

  // A start ends the search, unless that is a hand-over. Paging ends only with a yes.
  if (!hasJustBegun || search === undefined || search.cause === 'hand-over' || isUnanswered(noted.next)) return noted;
  // A search that replaces an off-duty holder ends only if the holder started the work themselves.
  if (search.cause === 'unattended' && by !== holder?.id) return recheckHolder(noted);
  return withdraw(noted, 'started');
}

/** Checks the start against the holder's start deadline, only once, and stops that clock. */
function noteStart(transition: AssignmentTransition, by: AccountId | undefined): AssignmentTransition {
  const { holder, routing, item } = transition.next;
  if (holder === undefined) return transition;
  const { startClock: clock } = holder;
  if (routing?.startMinutes === undefined || (clock?.type === 'ended' && !clock.isOverdue)) {
    return emit(transition, { type: 'assignment.started', by });
  }
  const isInTime = !clock?.isOverdue && (clock?.type !== 'running' || item.updatedAt <= clock.dueAt);
  const ended = set(transition, { holder: { ...holder, startClock: { type: 'ended' } } });
  return emit(ended, { type: 'assignment.started', by, isInTime });
}
