import type { AccountId, Instant } from '../../shared/brand';
import type { Assignment, Item } from '../assignment-schema';
import type { Drift } from './codes';
import { isManualChange, observe } from './observe';
import { emit, set, type Transition } from './transition';

/** The latest change of the assignee in Jira's changelog. `isOwn`: Baton made it. */
export type AssigneeChange = { readonly at: Instant; readonly by?: AccountId; readonly isOwn: boolean };

/** Forge can take this long to deliver an event. */
const EVENT_LAG_MS = 3 * 60_000;
/** A write that timed out can take effect this much later. */
const WRITE_LAG_MS = 15 * 60_000;
const COMPARED = ['key', 'title', 'progress', 'isFlagged'] as const;

export const noteRepair = (t: Transition, cause: Drift): Transition =>
  emit(t, { type: 'assignment.repaired', cause, key: t.next.item.key, pool: t.next.routing?.pool });

/** For a change in Jira of which no event has told. */
export const noteMissed = (t: Transition, changedAt: Instant): Transition =>
  t.at - changedAt < EVENT_LAG_MS ? t : noteRepair(t, 'missed-event');

/** Whether the assignee has changed, and only the changelog can tell who changed it. */
export function isUnexplained(known: Assignment, item: Item): boolean {
  const assigned = known.unread?.assigned;
  return isManualChange(known, item) && (assigned === undefined || assigned.to !== item.assignee);
}

/** Like `observe`, for a work item that was read. It undoes only Baton's own stray writes. */
export function reconcile(t: Transition, item: Item, change?: AssigneeChange): Transition {
  const known = t.next;
  if (change !== undefined && isLateWrite(known, item, change)) {
    const write = { status: 'owed', since: t.at, replaces: [item.assignee ?? null] } as const;
    return noteRepair(observe(set(t, { write }), item), 'late-write');
  }
  const assigned = change && { at: change.at, to: item.assignee, by: change.by };
  const seen = observe(assigned ? set(t, { unread: { ...known.unread, assigned } }) : t, item);
  return isMissed(known, item) ? noteMissed(seen, change?.at ?? item.updatedAt) : seen;
}

/** An approval can set the assignee too, so Baton's name in the changelog is not enough. */
function isLateWrite(known: Assignment, { assignee, progress, space }: Item, change: AssigneeChange): boolean {
  const { holder, released, asks, write, closed, item } = known;
  const settledAt = holder?.since ?? released?.at;
  if (!change.isOwn || settledAt === undefined || change.at - settledAt > WRITE_LAG_MS) return false;
  if (closed !== undefined || progress === 'closed' || space !== item.space || assignee === holder?.id) return false;
  return asks.some(({ to }) => to === assignee) || write?.replaces.some((id) => id === assignee) === true;
}

function isMissed(known: Assignment, item: Item): boolean {
  const wasReported = known.unread !== undefined && !known.unread.isFound;
  if (wasReported || known.postponed?.isHidden || item.updatedAt <= known.item.updatedAt) return false;
  return isManualChange(known, item) || COMPARED.some((name) => item[name] !== known.item[name]);
}
