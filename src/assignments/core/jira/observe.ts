import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignedItem, Assignment, WriteRefusal } from '../../schema/assignment-schema';
import {
  deferralOf,
  hasBegun,
  hasPendingWrite,
  isFollowedRemoval,
  isStarted,
  isWriteRefused,
  leadsOf,
  nomineeOf,
} from '../assignment';
import {
  type AssignmentTransition,
  adoptJiraAssignee,
  emit,
  endSearch,
  markMayNeedYes,
  restoreRule,
  set,
  setSearch,
  startSearch,
  withdraw,
} from '../transition';
import { noteYes } from '../urgent/yes';
import { noteResumed } from '../waiting/resumed';
import { isWorkStarted, noteProgress, syncStarted } from './progress';

/**
 * Applies what happened in Jira to an assignment: closing, an "arrival" (a reopening, or a move to another space), a
 * new assignee, and progress. A person's choice of assignee overrides Baton's, unless the rule "takes back" the work
 * item, which routes it again. `unread` holds what events reported since the last read, such as who made the edit.
 *
 * `item.assignee` is whom Jira shows, and `holder` is who has the work according to Baton. If Ben accepts Ada's work
 * item, he is the holder at once, and `write` is `owed` until Jira shows him too. `write.replaces` lists Ada (`null`
 * means unassigned), so finding her in Jira is no manual change, but finding Cleo is.
 */

/** Who set the assignee in Jira and when, as far as that is known. */
type Choice = { readonly by?: AccountId; readonly at?: Instant };

/** The edits that were made separately from a reopening or a move, if Baton learns of them all at once. */
export type Arrival = { readonly wasEmptied?: boolean; readonly wasTransitioned?: boolean };

/** If Baton learns of a new assignee later than this, the event also says when the change was made. */
const LATE_MS = 60_000;

/** Brings an assignment in line with its work item as Jira shows it now. */
export function observe(
  transition: AssignmentTransition,
  item: AssignedItem,
  { wasEmptied, wasTransitioned }: Arrival = {},
): AssignmentTransition {
  const before = transition.next;
  const by = before.unread?.by;
  const isArrival = hasArrived(before, item);
  const updated = set(before.item.space === item.space ? retryInNewStatus(transition, item) : leaveSpace(transition), {
    item,
    isRenamed: isRenamed(before, item),
    unread: undefined,
    postponed: undefined,
  });
  const synced = syncStarted(updated, before, { by, isArrival: isArrival && !wasTransitioned });
  if (item.progress === 'closed')
    return close(item.assignee === before.holder?.id ? synced : adoptJiraAssignee(synced), { by });

  if (isArrival) {
    // Even work that is reopened as waiting is checked now, or its assignee would count as having said yes.
    const opened = before.closed === undefined ? synced : set(synced, { closed: undefined, mayNeedYes: true });
    return noteOwnStart(arrive(opened, before, wasEmptied), before, by);
  }

  const withAccessReset =
    before.item.security === item.security ? synced : setSearch(synced, { hiddenFrom: undefined });
  const withAssignee = isManualChange(before, item)
    ? overrideOrTakeBack(withAccessReset, reportedChoiceOf(before, item))
    : noteResumed(confirmIfWritten(withAccessReset), before);
  return noteOwnStart(noteProgress(withAssignee, before, by), before, by);
}

/** A holder who moves the work item to a started status has said yes. */
function noteOwnStart(
  transition: AssignmentTransition,
  before: Assignment,
  by: AccountId | undefined,
): AssignmentTransition {
  const { status, progress, updatedAt } = transition.next.item;
  const isStart = status !== before.item.status && before.item.status !== undefined && isWorkStarted(progress);
  // Setting work to wait counts only if it was open, and not waiting already.
  const wasAtRest = before.closed !== undefined || before.item.progress === 'waiting';
  return isStart ? noteYes(transition, by, updatedAt, progress === 'waiting' && wasAtRest) : transition;
}

/** A status can deny assigning, so a refused write is due again in the next one. Call it before `item` is stored. */
export function retryInNewStatus(
  transition: AssignmentTransition,
  { status }: Pick<AssignedItem, 'status'>,
): AssignmentTransition {
  const { write, item } = transition.next;
  if (write === undefined || !isWriteRefused(transition.next) || status === item.status) return transition;
  return set(transition, { write: { ...write, retryAt: transition.at } });
}

/** Workflows and moves often clear the assignee. That counts as a release only if a person did it afterward. */
function arrive(transition: AssignmentTransition, before: Assignment, wasEmptied = false): AssignmentTransition {
  const { item } = transition.next;
  const isChosen = item.assignee === undefined ? wasEmptied : isManualChange(before, item);
  if (isChosen) return override(transition, reportedChoiceOf(before, item));
  return before.closed === undefined ? move(transition, before.unread?.by) : reopen(transition, before.unread?.by);
}

/** Whether the work item was reopened, or moved to another space. */
export const hasArrived = ({ closed, item: storedItem }: Assignment, { space, progress }: AssignedItem): boolean =>
  progress !== 'closed' && (closed !== undefined || storedItem.space !== space);

export function close(
  transition: AssignmentTransition,
  how: { by?: AccountId; isDeleted?: true },
): AssignmentTransition {
  const restored = restoreRule(endSearch(transition));
  const { closed, holder, attention } = restored.next;
  // Reopened work gets a new start deadline, and needs a new yes.
  const ended = set(restored, {
    holder: holder && { ...holder, startClock: undefined, yes: undefined },
    urgent: undefined,
    mayNeedYes: undefined,
    reasons: undefined,
    // No one is asked about closed work, so the reporter's name isn't kept.
    attention: attention && { ...attention, reporter: undefined },
    write: undefined,
    unread: undefined,
    postponed: undefined,
  });
  if (closed !== undefined) return set(ended, { closed: { ...closed, isDeleted: closed.isDeleted ?? how.isDeleted } });
  return emit(set(ended, { closed: { at: transition.at, ...how } }), { type: 'assignment.closed', ...how });
}

const reportedChoiceOf = ({ unread }: Assignment, { assignee }: AssignedItem): Choice | undefined =>
  unread?.assigned?.to === assignee ? unread?.assigned : undefined;

const isRenamed = (before: Assignment, { key, title }: AssignedItem): true | undefined =>
  before.asks.length > 0 && (before.item.title !== title || before.item.key !== key) ? true : before.isRenamed;

/** Whether someone other than Baton has set or cleared the assignee since the last read. */
export function isManualChange(before: Assignment, { assignee }: AssignedItem): boolean {
  const { write, holder, item, unread } = before;
  const assigned = unread?.assigned;
  // If the assignee was changed and then changed back, only the event shows it. Say Ada assigns unassigned work to
  // Ben, and then clears the assignee. Jira looks as before, but she has chosen to leave the work unassigned.
  const isReported = assigned !== undefined && assigned.to === assignee && assigned.at > item.updatedAt;
  if (write === undefined || write.status === 'done') {
    return assignee !== item.assignee || (isReported && holder === undefined);
  }
  // While Baton's write is pending, Jira is expected to show the holder, or an assignee whom the write replaces.
  if (assignee === holder?.id) return false;
  return !write.replaces.includes(assignee ?? null) || (isReported && assigned.at >= write.since);
}

/** Accepts the assignee that a person chose in Jira. */
export function override(
  transition: AssignmentTransition,
  { by, at = transition.at }: Choice = {},
): AssignmentTransition {
  const { holder, item } = transition.next;
  const removal = {
    at: transition.at,
    by,
    isInJira: true,
    wasForOnCall: holder?.belongsTo?.isOnCall,
    isByHolder: (by !== undefined && by === holder?.id) || undefined,
  } as const;
  const released = item.assignee === undefined ? removal : undefined;
  // Work that was assigned during a rule's short wait hasn't been matched yet, and the edits of work that was released in
  // Baton aren't followed. An empty `unread` has it read again.
  const wasReleased = transition.next.released !== undefined && !isFollowedRemoval(transition.next.released);
  const isUnmatched = released === undefined && (wasReleased || deferralOf(transition.next)?.until !== undefined);
  const chosen = markMayNeedYes(noteYes(endSearch(adoptJiraAssignee(transition, by)), by, at));
  const from = holder?.id === item.assignee ? undefined : holder?.id;
  const adopted = set(chosen, {
    holder: chosen.next.holder && { ...chosen.next.holder, from },
    released,
    unread: isUnmatched ? {} : transition.next.unread,
  });
  const changedAt = transition.at - at > LATE_MS ? at : undefined;
  return emit(adopted, { type: 'assignment.overridden', from: holder?.id, to: item.assignee, by, changedAt });
}

function overrideOrTakeBack(transition: AssignmentTransition, choice: Choice | undefined): AssignmentTransition {
  const overridden = override(transition, choice);
  if (!takesBack(transition.next, choice?.by)) return overridden;
  const started = startSearch(overridden, { cause: 'take-back' }, transition.next.asked);
  return setSearch(started, { formerHolder: transition.next.holder?.id, release: overridden.next.released });
}

/**
 * Baton takes work back only once, so that it never fights an automation. It never overrules the lead, or undoes an
 * assignment to the person it had asked.
 */
function takesBack(assignment: Assignment, by: AccountId | undefined): boolean {
  const { routing, holder, search, escalation, item } = assignment;
  if (!routing?.takesBack || search?.cause === 'take-back' || hasBegun(assignment)) return false;
  if ([routing.lead, ...leadsOf(routing)].some((id) => id === by) || escalation !== undefined) return false;
  if (item.assignee !== undefined && item.assignee === nomineeOf(assignment)) return false;
  // Baton defends only a running search, or a holder who accepted its offer or was assigned without one (`automatic`).
  return holder === undefined ? search !== undefined : holder.how === 'accepted' || holder.how === 'automatic';
}

/** The pool and the lead of the old space don't apply in the new one. */
function leaveSpace(transition: AssignmentTransition): AssignmentTransition {
  const { routing, wasRouted, matched, urgent } = transition.next;
  return set(transition, {
    urgent: urgent?.state === 'unanswered' || urgent?.state === 'answered' ? urgent : undefined,
    routing: undefined,
    matched: matched && { ...matched, rule: undefined, pool: undefined },
    explainedAt: undefined,
    wasRouted: routing === undefined ? wasRouted : true,
  });
}

/** Unstarted work is routed by the new space's rules. Started work stays with Jira's assignee. */
function move(transition: AssignmentTransition, by: AccountId | undefined): AssignmentTransition {
  const { holder } = transition.next;
  const adopted = adoptJiraAssignee(transition);
  const holderToNotify = holder?.how === 'jira' || holder?.id === by ? undefined : holder?.id;
  const withdrawn = withdraw(adopted, 'moved', holderToNotify);
  if (isStarted(adopted.next)) return withdrawn;
  return startSearch(set(withdrawn, { holder: undefined }), { cause: 'moved', by });
}

function reopen(transition: AssignmentTransition, by: AccountId | undefined): AssignmentTransition {
  const { holder, item } = transition.next;
  const reopened = startSearch(holder?.id === item.assignee ? transition : adoptJiraAssignee(transition), {
    cause: 'reopened',
    by,
  });
  return setSearch(reopened, { formerHolder: holder?.id });
}

const confirmIfWritten = (transition: AssignmentTransition): AssignmentTransition =>
  hasPendingWrite(transition.next) && transition.next.item.assignee === transition.next.holder?.id
    ? confirmWrite(transition, { isFound: true })
    : transition;

/** Records that Jira shows the holder as the assignee. */
export function confirmWrite(
  transition: AssignmentTransition,
  { isFound }: { isFound?: true } = {},
): AssignmentTransition {
  const { item, holder, write } = transition.next;
  const written = set(transition, {
    item: { ...item, assignee: holder?.id },
    write: write && { ...write, status: 'done', retryAt: undefined, obstacle: undefined, isFound },
  });
  return emit(written, { type: 'assignment.written', to: holder?.id });
}

/** Records that Jira does not let Baton assign. The event is emitted only once. */
export function markWriteForbidden(
  transition: AssignmentTransition,
  retryAt: Instant | undefined,
  refusal: WriteRefusal,
): AssignmentTransition {
  const { write, holder } = transition.next;
  const obstacle = refusal?.obstacle;
  const forbidden = set(transition, { write: write && { ...write, status: 'forbidden', retryAt, obstacle } });
  return write?.status === 'owed'
    ? emit(forbidden, { type: 'assignment.forbidden', to: holder?.id, refusal })
    : forbidden;
}

/** Baton cannot tell a hidden work item from a deleted one. Its search pauses until Jira shows it again. */
export function markHidden(transition: AssignmentTransition, until: Instant): AssignmentTransition {
  const { postponed, escalation, closed, search } = transition.next;
  if (closed !== undefined) return set(transition, { unread: undefined, postponed: undefined });
  const hidden = set(transition, { postponed: { since: postponed?.since ?? transition.at, until, isHidden: true } });
  const isInterrupted = search !== undefined && !postponed?.isHidden;
  if (!isInterrupted && nomineeOf(transition.next) === undefined && escalation === undefined) return hidden;
  const paused = setSearch(set(hidden, { escalation: undefined }), { phase: { type: 'due' }, paging: undefined });
  return emit(paused, { type: 'assignment.withdrawn', because: 'hidden' });
}
