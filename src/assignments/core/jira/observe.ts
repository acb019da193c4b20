import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignedItem, Assignment, WriteRefusal } from '../../schema/assignment-schema';
import { deferralOf, hasBegun, hasPendingWrite, isStarted, leadsOf, nomineeOf } from '../assignment';
import {
  type AssignmentTransition,
  adoptJiraAssignee,
  emit,
  endSearch,
  restoreRule,
  set,
  setSearch,
  startSearch,
  withdraw,
} from '../transition';
import { noteResumed } from '../waiting/resumed';
import { noteProgress, syncStarted } from './progress';

/** Who set the assignee in Jira and when, as far as that is known. */
type Choice = { readonly by?: AccountId; readonly at?: Instant };

/** The edits that were made separately from a reopening or a move, if Baton learns of them all at once. */
export type Arrival = { readonly wasEmptied?: boolean; readonly wasTransitioned?: boolean };

const LATE_MS = 60_000;

/** Brings an assignment in line with its work item as Jira shows it now. */
export function observe(
  t: AssignmentTransition,
  item: AssignedItem,
  { wasEmptied, wasTransitioned }: Arrival = {},
): AssignmentTransition {
  const before = t.next;
  const by = before.unread?.by;
  const isArrival = hasArrived(before, item);
  const updated = set(before.item.space === item.space ? t : leaveSpace(t), {
    item,
    isRenamed: isRenamed(before, item),
    unread: undefined,
    postponed: undefined,
  });
  const seen = syncStarted(updated, before, { by, isArrival: isArrival && !wasTransitioned });
  if (item.progress === 'closed')
    return close(item.assignee === before.holder?.id ? seen : adoptJiraAssignee(seen), { by });

  if (isArrival) return arrive(set(seen, { closed: undefined }), before, wasEmptied);

  const checked = before.item.security === item.security ? seen : setSearch(seen, { hiddenFrom: undefined });
  const followed = isManualChange(before, item)
    ? overrideOrTakeBack(checked, choiceOf(before, item))
    : noteResumed(confirmIfWritten(checked), before);
  return noteProgress(followed, before, by);
}

/** Workflows and moves often clear the assignee. That counts as a release only if a person did it afterward. */
function arrive(t: AssignmentTransition, before: Assignment, wasEmptied = false): AssignmentTransition {
  const { item } = t.next;
  const isChosen = item.assignee === undefined ? wasEmptied : isManualChange(before, item);
  if (isChosen) return override(t, choiceOf(before, item));
  return before.closed === undefined ? move(t, before.unread?.by) : reopen(t, before.unread?.by);
}

/** Whether the work item was reopened, or moved to another space. */
export const hasArrived = ({ closed, item: known }: Assignment, { space, progress }: AssignedItem): boolean =>
  progress !== 'closed' && (closed !== undefined || known.space !== space);

export function close(t: AssignmentTransition, how: { by?: AccountId; isDeleted?: true }): AssignmentTransition {
  const restored = restoreRule(endSearch(t));
  const { closed, holder, attention } = restored.next;
  // Reopened work gets a new start deadline.
  const ended = set(restored, {
    holder: holder && { ...holder, startClock: undefined },
    // No one is asked about closed work, so the reporter's name isn't kept.
    attention: attention && { ...attention, reporter: undefined },
    write: undefined,
    unread: undefined,
    postponed: undefined,
  });
  if (closed !== undefined) return set(ended, { closed: { ...closed, isDeleted: closed.isDeleted ?? how.isDeleted } });
  return emit(set(ended, { closed: { at: t.at, ...how } }), { type: 'assignment.closed', ...how });
}

const choiceOf = ({ unread }: Assignment, { assignee }: AssignedItem): Choice | undefined =>
  unread?.assigned?.to === assignee ? unread?.assigned : undefined;

const isRenamed = (before: Assignment, { key, title }: AssignedItem): true | undefined =>
  before.asks.length > 0 && (before.item.title !== title || before.item.key !== key) ? true : before.isRenamed;

export function isManualChange(before: Assignment, { assignee }: AssignedItem): boolean {
  const { write, holder, item, unread } = before;
  const assigned = unread?.assigned;
  // If the assignee was changed and then changed back, only the event shows it.
  const isReported = assigned !== undefined && assigned.to === assignee && assigned.at > item.updatedAt;
  if (write === undefined || write.status === 'done') {
    return assignee !== item.assignee || (isReported && holder === undefined);
  }
  if (assignee === holder?.id) return false;
  return !write.replaces.includes(assignee ?? null) || (isReported && assigned.at >= write.since);
}

/** Accepts the assignee that a person chose in Jira. */
export function override(t: AssignmentTransition, { by, at = t.at }: Choice = {}): AssignmentTransition {
  const { holder, item } = t.next;
  const released = item.assignee === undefined ? { at: t.at, by } : undefined;
  // Work that was assigned during a rule's short wait hasn't been matched yet.
  const isUnmatched = released === undefined && deferralOf(t.next)?.until !== undefined;
  const followed = set(endSearch(adoptJiraAssignee(t, by)), { released, unread: isUnmatched ? {} : t.next.unread });
  const changedAt = t.at - at > LATE_MS ? at : undefined;
  return emit(followed, { type: 'assignment.overridden', from: holder?.id, to: item.assignee, by, changedAt });
}

function overrideOrTakeBack(t: AssignmentTransition, choice: Choice | undefined): AssignmentTransition {
  const overridden = override(t, choice);
  if (!takesBack(t.next, choice?.by)) return overridden;
  const started = startSearch(overridden, { cause: 'take-back' }, t.next.asked);
  return setSearch(started, { formerHolder: t.next.holder?.id, release: overridden.next.released });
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
  return holder === undefined ? search !== undefined : holder.how === 'accepted' || holder.how === 'automatic';
}

/** The pool and the lead of the old space don't apply in the new one. */
function leaveSpace(t: AssignmentTransition): AssignmentTransition {
  const { routing, wasRouted, matched } = t.next;
  return set(t, {
    routing: undefined,
    matched: matched && { ...matched, pool: undefined },
    explainedAt: undefined,
    wasRouted: routing === undefined ? wasRouted : true,
  });
}

function move(t: AssignmentTransition, by: AccountId | undefined): AssignmentTransition {
  const { holder } = t.next;
  const followed = adoptJiraAssignee(t);
  const left = withdraw(followed, 'moved', holder?.how === 'jira' || holder?.id === by ? undefined : holder?.id);
  return isStarted(followed.next) ? left : startSearch(set(left, { holder: undefined }), { cause: 'moved', by });
}

function reopen(t: AssignmentTransition, by: AccountId | undefined): AssignmentTransition {
  const { holder, item } = t.next;
  const reopened = startSearch(holder?.id === item.assignee ? t : adoptJiraAssignee(t), { cause: 'reopened', by });
  return setSearch(reopened, { formerHolder: holder?.id });
}

const confirmIfWritten = (t: AssignmentTransition): AssignmentTransition =>
  hasPendingWrite(t.next) && t.next.item.assignee === t.next.holder?.id ? confirmWrite(t) : t;

/** Records that Jira shows the holder as the assignee. */
export function confirmWrite(t: AssignmentTransition): AssignmentTransition {
  const { item, holder, write } = t.next;
  const written = set(t, {
    item: { ...item, assignee: holder?.id },
    write: write && { ...write, status: 'done', retryAt: undefined },
  });
  return emit(written, { type: 'assignment.written', to: holder?.id });
}

/** Records that Jira does not let Baton assign. The event is emitted only once. */
export function markWriteForbidden(
  t: AssignmentTransition,
  retryAt: Instant | undefined,
  refusal: WriteRefusal,
): AssignmentTransition {
  const { write, holder } = t.next;
  const forbidden = set(t, { write: write && { ...write, status: 'forbidden', retryAt } });
  return write?.status === 'owed'
    ? emit(forbidden, { type: 'assignment.forbidden', to: holder?.id, refusal })
    : forbidden;
}

/** Baton cannot tell a hidden work item from a deleted one. Its search pauses until Jira shows it again. */
export function markHidden(t: AssignmentTransition, until: Instant): AssignmentTransition {
  const { postponed, escalation, closed, search } = t.next;
  if (closed !== undefined) return set(t, { unread: undefined, postponed: undefined });
  const hidden = set(t, { postponed: { since: postponed?.since ?? t.at, until, isHidden: true } });
  const isInterrupted = search !== undefined && !postponed?.isHidden;
  if (!isInterrupted && nomineeOf(t.next) === undefined && escalation === undefined) return hidden;
  const paused = setSearch(set(hidden, { escalation: undefined }), { phase: { type: 'due' }, paging: undefined });
  return emit(paused, { type: 'assignment.withdrawn', because: 'hidden' });
}
