import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignedItem, Assignment } from '../../schema/assignment-schema';
import type { Drift } from '../codes';
import { type AssignmentTransition, emit, set, setHolderWithPendingWrite } from '../transition';
import { type AssigneeChange, arrivalIn, assigneeChanges, type Changelog, isArrivalUnclear } from './changelog';
import { type Arrival, isManualChange, observe } from './observe';

/**
 * Repairs an assignment that has drifted from Jira, with the help of the changelog. There are three causes: an event
 * was lost, one of Baton's assignee writes took effect late, or it overwrote a choice that a person had just made.
 *
 * `write` is Baton's latest write of the assignee: it was decided at `since`, is `owed` until Jira confirms or refuses
 * it, and expects to find one of the assignees in `replaces`. `unread` holds what events have reported since the last
 * read: the latest change of assignee (`assigned`), and an assignee whom Baton's write replaced (`overwritten`).
 */

/** Forge can take this long to deliver an event. */
const EVENT_LAG_MS = 3 * 60_000;
/** A write that timed out can take effect this much later. */
const WRITE_LAG_MS = 15 * 60_000;
/** Baton never repeats a write sooner than this. */
const FIRST_ATTEMPT_MS = 5_000;
const COMPARED = ['key', 'title', 'progress', 'isFlagged'] as const;

/** Like `observe`, but for a work item read from Jira. The only changes it undoes are Baton's own writes. */
export function reconcile(
  transition: AssignmentTransition,
  item: AssignedItem,
  changelog: Changelog = [],
): AssignmentTransition {
  const stored = transition.next;
  const changes = assigneeChanges(changelog, item);
  // If the work item was reopened or moved, this tells the side effects of that apart from what people did.
  const arrival = arrivalIn(changelog, stored);
  const [latest] = changes;
  const isAssigneeUnexpected = isManualChange(stored, item);
  const overwritten = overwrittenChoice(transition, item, changes);
  const isLateWrite = isAssigneeUnexpected && latest !== undefined && isOwnWrite(stored, latest);
  if (isLateWrite) {
    const restored = undoWrite(transition, item, overwritten, arrival);
    return restored.next.closed === undefined ? noteRepair(restored, 'late-write') : restored;
  }
  if (overwritten !== undefined) return undoWrite(transition, item, overwritten, arrival);
  // Baton's own, expected write must not be passed to `observe` as a choice that was made in Jira.
  const change = latest?.isOwn && !isAssigneeUnexpected ? undefined : latest;
  const observed = observe(withReportedAssignee(transition, change), item, arrival);
  if (!wasEventMissed(stored, item)) return observed;
  const changedAt = (isAssigneeUnexpected && change?.at) || item.updatedAt;
  return noteMissed(observed, changedAt);
}

export const noteRepair = (transition: AssignmentTransition, cause: Drift): AssignmentTransition =>
  emit(transition, {
    type: 'assignment.repaired',
    cause,
    key: transition.next.item.key,
    pool: transition.next.routing?.pool,
  });

/** Records a repair for a change in Jira that no event reported, unless the event may still arrive. */
export const noteMissed = (transition: AssignmentTransition, changedAt: Instant): AssignmentTransition =>
  transition.at - changedAt < EVENT_LAG_MS ? transition : noteRepair(transition, 'missed-event');

/** Whether the changelog is needed to find out who set the assignee, or how the work item reached its status. */
export function isUnexplained(transition: AssignmentTransition, item: AssignedItem): boolean {
  const { assigned, overwritten } = transition.next.unread ?? {};
  if (overwritten !== undefined || isArrivalUnclear(transition.next, item)) return true;
  if (assigned !== undefined && assigned.to === item.assignee) return false;
  return isManualChange(transition.next, item) || mayBeUndone(transition, item);
}

/** An unconfirmed write that a person has since undone looks the same as a write that is still pending. */
function mayBeUndone(
  { next: { write, holder, item: storedItem }, at }: AssignmentTransition,
  { assignee, updatedAt }: AssignedItem,
): boolean {
  if (write?.status !== 'owed' || assignee === holder?.id || at - write.since < FIRST_ATTEMPT_MS) return false;
  return updatedAt > Math.max(write.since, storedItem.updatedAt);
}

/**
 * Observes the work item as it would be without Baton's write, and makes Jira show that assignee again. For closed
 * work, this happens when it is reopened.
 */
function undoWrite(
  transition: AssignmentTransition,
  item: AssignedItem,
  choice: AssigneeChange | undefined,
  arrival: Arrival,
): AssignmentTransition {
  const assignee = choice === undefined ? transition.next.item.assignee : choice.to;
  const observed = observe(withReportedAssignee(transition, choice), { ...item, assignee }, arrival);
  return observed.next.closed === undefined
    ? setHolderWithPendingWrite(set(observed, { item }), observed.next.holder)
    : observed;
}

const withReportedAssignee = (
  transition: AssignmentTransition,
  change: AssigneeChange | undefined,
): AssignmentTransition =>
  change === undefined
    ? transition
    : set(transition, {
        unread: { ...transition.next.unread, assigned: { at: change.at, to: change.to, by: change.by } },
      });

/** Whether a write of this assignee may have been sent. */
export function mayHaveWritten({ targets = [], write }: Assignment, assignee: AccountId | undefined): boolean {
  return [...targets, ...(write?.replaces ?? [])].includes(assignee ?? null);
}

/**
 * Whether routing made the change. Baton's name in the changelog isn't enough: an approval can set assignees too. So
 * routing must have set out to write this assignee (`targets` lists the latest ones). Unless they are the holder, the
 * change must also be early enough to be a late write, such as one for Ana just after Ben took over from her.
 */
function isOwnWrite(stored: Assignment, { at, to, isOwn }: AssigneeChange): boolean {
  const { holder, released, search, write } = stored;
  const lastDecisionAt = Math.max(
    ...[holder?.since, released?.at, search?.since, write?.since].map((time) => time ?? 0),
  );
  return isOwn && mayHaveWritten(stored, to) && (to === holder?.id || at - lastDecisionAt <= WRITE_LAG_MS);
}

/**
 * A person's choice that Baton overwrote before it knew about the choice. For example, Ana accepts an offer, Ben
 * assigns Cleo in Jira, and then Baton's write sets Ana. This returns Ben's change.
 */
function overwrittenChoice(
  transition: AssignmentTransition,
  item: AssignedItem,
  changes: readonly AssigneeChange[],
): AssigneeChange | undefined {
  const { item: storedItem, unread, write } = transition.next;
  // Changes are newest first, so this is the one just before routing's latest writes. At index 0, none followed it.
  const index = changes.findIndex((change) => !isOwnWrite(transition.next, change));
  const choice = changes[index];
  if (choice === undefined || index === 0 || choice.isOwn || choice.to === item.assignee) return undefined;
  const isReportedOverwritten =
    unread?.overwritten === (choice.to ?? null) && write !== undefined && choice.at >= write.since;
  const isUnseen = isReportedOverwritten || choice.at > storedItem.updatedAt;
  return isUnseen && isManualChange(withReportedAssignee(transition, choice).next, { ...item, assignee: choice.to })
    ? choice
    : undefined;
}

function wasEventMissed(stored: Assignment, item: AssignedItem): boolean {
  // With `isFound`, Baton came across the change itself, such as in a search.
  const wasReported = stored.unread !== undefined && !stored.unread.isFound;
  if (wasReported || stored.postponed?.isHidden || item.updatedAt <= stored.item.updatedAt) return false;
  return isManualChange(stored, item) || COMPARED.some((name) => item[name] !== stored.item[name]);
}
