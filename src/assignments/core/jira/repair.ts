import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignedItem, Assignment } from '../../schema/assignment-schema';
import type { Drift } from '../codes';
import { type AssignmentTransition, emit, set, setHolderWithPendingWrite } from '../transition';
import { type AssigneeChange, arrivalIn, assigneeChanges, type Changelog, isArrivalUnclear } from './changelog';
import { type Arrival, isManualChange, observe } from './observe';

/** Forge can take this long to deliver an event. */
const EVENT_LAG_MS = 3 * 60_000;
/** A write that timed out can take effect this much later. */
const WRITE_LAG_MS = 15 * 60_000;
/** Baton never repeats a write sooner than this. */
const FIRST_ATTEMPT_MS = 5_000;
const COMPARED = ['key', 'title', 'progress', 'isFlagged'] as const;

export const noteRepair = (t: AssignmentTransition, cause: Drift): AssignmentTransition =>
  emit(t, { type: 'assignment.repaired', cause, key: t.next.item.key, pool: t.next.routing?.pool });

/** Records a repair for a change in Jira that no event reported, unless the event may still arrive. */
export const noteMissed = (t: AssignmentTransition, changedAt: Instant): AssignmentTransition =>
  t.at - changedAt < EVENT_LAG_MS ? t : noteRepair(t, 'missed-event');

/** Whether the changelog is needed to find out who set the assignee, or how the work item reached its status. */
export function isUnexplained(t: AssignmentTransition, item: AssignedItem): boolean {
  const { assigned, overwritten } = t.next.unread ?? {};
  if (overwritten !== undefined || isArrivalUnclear(t.next, item)) return true;
  if (assigned !== undefined && assigned.to === item.assignee) return false;
  return isManualChange(t.next, item) || mayBeUndone(t, item);
}

/** An unconfirmed write that a person has since undone looks the same as a write that is still pending. */
function mayBeUndone(
  { next: { write, holder, item: known }, at }: AssignmentTransition,
  { assignee, updatedAt }: AssignedItem,
): boolean {
  if (write?.status !== 'owed' || assignee === holder?.id || at - write.since < FIRST_ATTEMPT_MS) return false;
  return updatedAt > Math.max(write.since, known.updatedAt);
}

/** Like `observe`, but for a work item read from Jira. The only changes it undoes are Baton's own writes. */
export function reconcile(
  t: AssignmentTransition,
  item: AssignedItem,
  changelog: Changelog = [],
): AssignmentTransition {
  const known = t.next;
  const [changes, arrival] = [assigneeChanges(changelog, item), arrivalIn(changelog, known)];
  const [latest] = changes;
  const isChanged = isManualChange(known, item);
  const choice = overwrittenChoice(t, item, changes);
  if (isChanged && latest !== undefined && isOwnWrite(known, latest)) {
    const restored = undoWrite(t, item, choice, arrival);
    return restored.next.closed === undefined ? noteRepair(restored, 'late-write') : restored;
  }
  if (choice !== undefined) return undoWrite(t, item, choice, arrival);
  const change = latest?.isOwn && !isChanged ? undefined : latest;
  const seen = observe(withChange(t, change), item, arrival);
  return isMissed(known, item) ? noteMissed(seen, (isChanged && change?.at) || item.updatedAt) : seen;
}

/**
 * Observes the work item as it would be without Baton's write, and makes Jira show that assignee again. For closed
 * work, this happens when it is reopened.
 */
function undoWrite(
  t: AssignmentTransition,
  item: AssignedItem,
  choice: AssigneeChange | undefined,
  arrival: Arrival,
): AssignmentTransition {
  const assignee = choice === undefined ? t.next.item.assignee : choice.to;
  const seen = observe(withChange(t, choice), { ...item, assignee }, arrival);
  return seen.next.closed === undefined ? setHolderWithPendingWrite(set(seen, { item }), seen.next.holder) : seen;
}

const withChange = (t: AssignmentTransition, change: AssigneeChange | undefined): AssignmentTransition =>
  change === undefined
    ? t
    : set(t, { unread: { ...t.next.unread, assigned: { at: change.at, to: change.to, by: change.by } } });

/** Whether a write of this assignee may have been sent. Older records have no targets, but list who was asked. */
export function isTarget({ targets, asks, write }: Assignment, assignee: AccountId | undefined): boolean {
  return [...(targets ?? asks.map(({ to }) => to)), ...(write?.replaces ?? [])].includes(assignee ?? null);
}

/** An approval can set the assignee too, so Baton's name in the changelog doesn't prove that routing made the write. */
function isOwnWrite(known: Assignment, { at, to, isOwn }: AssigneeChange): boolean {
  const { holder, released, search, write } = known;
  const settledAt = Math.max(...[holder?.since, released?.at, search?.since, write?.since].map((each) => each ?? 0));
  return isOwn && isTarget(known, to) && (to === holder?.id || at - settledAt <= WRITE_LAG_MS);
}

/** A person's choice that Baton overwrote before it knew about the choice. */
function overwrittenChoice(
  t: AssignmentTransition,
  item: AssignedItem,
  changes: readonly AssigneeChange[],
): AssigneeChange | undefined {
  const { item: known, unread, write } = t.next;
  const index = changes.findIndex((change) => !isOwnWrite(t.next, change));
  const choice = changes[index];
  if (choice === undefined || index === 0 || choice.isOwn || choice.to === item.assignee) return undefined;
  const isReplaced = unread?.overwritten === (choice.to ?? null) && write !== undefined && choice.at >= write.since;
  const isUnseen = isReplaced || choice.at > known.updatedAt;
  return isUnseen && isManualChange(withChange(t, choice).next, { ...item, assignee: choice.to }) ? choice : undefined;
}

function isMissed(known: Assignment, item: AssignedItem): boolean {
  const wasReported = known.unread !== undefined && !known.unread.isFound;
  if (wasReported || known.postponed?.isHidden || item.updatedAt <= known.item.updatedAt) return false;
  return isManualChange(known, item) || COMPARED.some((name) => item[name] !== known.item[name]);
}
