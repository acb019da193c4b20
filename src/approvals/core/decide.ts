import { err, ok, type Result } from '../../base/shared/result';
import type { ApprovalCommand, ApprovalRefusal } from './command';
import { cancel, cancelIfDeleted } from './commands/cancel';
import { castDecision } from './commands/cast-decision';
import { closeVote } from './commands/close-vote';
import { adoptConditions } from './commands/conditions/adopt-conditions';
import { dropSteps } from './commands/conditions/drop-steps';
import { syncConditions } from './commands/conditions/sync-conditions';
import { addApprover, reassign, remind } from './commands/manage-approvers';
import { moveDueDate } from './commands/move-due-date';
import { observe } from './commands/observe';
import { answerQuestion, askQuestion, endClearedQuestions } from './commands/questions';
import { removeApprover } from './commands/remove-approver';
import { noteRenewalAttempt } from './commands/renewal';
import { replace } from './commands/replace';
import { planPrompts, resubmit } from './commands/resubmit';
import { separateDuties } from './commands/separate-duties';
import { shelve } from './commands/shelve';
import { staff } from './commands/staff';
import { forgetUnsentAbsenceNotices, noteRequester, syncAbsences } from './commands/sync-people';
import { syncReporter } from './commands/sync-reporter';
import { syncSharing } from './commands/sync-sharing';
import { noteAccess, noteClosed, syncSubject } from './commands/sync-subject';
import { withdraw } from './commands/withdraw';
import { trackTimers } from './deadlines/late-timers';
import { startRestartReminders } from './deadlines/overdue-reminders';
import { tick } from './deadlines/tick';
import type { Approval, ClosedApproval, PendingApproval } from './model';
import { updateSilencePeriods } from './steps/round';
import { noteRowObjections } from './table/row-objections';
import { type ApprovalCommandTime, type ApprovalTransition, andThen } from './transition';
import { endEditRenewal, suspend } from './turns/commands';
import { followReserve } from './whom-to-ask/follow-reserve';
import { withLookupsForUncoveredSeats } from './whom-to-ask/uncovered-seats';

/** Applies one command. Pure: the same approval, command and instant always give the same transition or refusal. */
export function decide(
  approval: Approval,
  command: ApprovalCommand,
  now: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const decided = dispatch(approval, command, now);
  if (!decided.ok) return decided;
  if (approval.status === 'pending' || !approval.settled) {
    const noted = andThen(decided.value, (current) => noteRowObjections(current, now));
    // Any command can affect when approvers are able to object, and who is excluded for having decided another step.
    const updated = updateSilencePeriods(approval, forgetUnsentAbsenceNotices(noted.next, now.at), now.at);
    const next = trackTimers(approval, updated, now.at);
    const isOneFewerAwaited = command.type === 'decide' || command.type === 'remove-approver';
    const covered = isOneFewerAwaited ? withLookupsForUncoveredSeats(approval, next) : next;
    const separated = separateDuties(approval, { ...noted, next: followReserve(approval, covered) }, now.at);
    return ok(startRestartReminders(approval, endClearedQuestions(approval, separated, now.at)));
  }
  return ok({ ...decided.value, next: keepFinalOutcome(approval, decided.value.next) });
}

/**
 * The fields that can still change on a final approval: whether it is outdated, valid or archived, and the name of its
 * subject.
 */
type Annotations = Omit<PendingApproval, 'status' | 'steps'>;

/** Takes over a command's changes, but restores the outcome and the steps, which never change once they are final. */
const keepFinalOutcome = (
  { status, steps, closedAt, finalAt, settled }: ClosedApproval,
  updated: Annotations,
): Approval => ({
  ...updated,
  status,
  steps,
  closedAt,
  finalAt,
  settled,
});

function dispatch(
  approval: Approval,
  command: ApprovalCommand,
  now: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { at } = now;
  switch (command.type) {
    case 'withdraw':
      // An undo can reopen the approval. If its subject was deleted in the meantime, it is cancelled instead.
      return cancelIfDeleted(withdraw(approval, command, now), at);
    case 'cancel':
      return cancel(approval, command, at);
    case 'note-access':
      return noteAccess(approval, command, at);
    case 'observe':
      return observe(approval, command, now);
    case 'sync-subject':
      return syncSubject(approval, command, now);
    case 'sync-sharing':
      return syncSharing(approval, command);
    case 'sync-reporter':
      return syncReporter(approval, command, at);
    case 'sync-conditions':
      return syncConditions(approval, command, now);
    case 'drop-steps':
      return dropSteps(approval, command, at);
    case 'adopt-conditions':
      return adoptConditions(approval, command);
    case 'shelve':
      return shelve(approval, command, at);
    case 'note-renewal-attempt':
      return noteRenewalAttempt(approval, command, at);
    case 'end-edit-renewal':
      return endEditRenewal(approval, command, at);
    case 'suspend':
      return suspend(approval);
    // Only reports that an automatic start was skipped, because Baton's own changes would repeat it endlessly.
    case 'stop-loop':
      return ok({ next: approval, events: [{ type: 'approval.loop-stopped' }] });
    case 'ask':
      return askQuestion(approval, command, now);
    case 'answer':
      return answerQuestion(approval, command, now);
    case 'tick':
      return tick(approval, command, at);
    case 'note-requester':
      return noteRequester(approval, command, at);
    case 'replace':
      return replace(approval, command, now.receivedAt ?? at);
    case 'note-closed':
      return noteClosed(approval, command, at);
    case 'decide':
    case 'resubmit':
    case 'reassign':
    case 'add-approver':
    case 'remove-approver':
    case 'move-due-date':
    case 'remind':
    case 'close-vote':
    case 'staff':
    case 'plan-prompts':
      return approval.status === 'pending' ? decidePending(approval, command, now) : err('approval-closed');
  }
}

type PendingOnlyCommand = Extract<
  ApprovalCommand,
  {
    type:
      | 'decide'
      | 'resubmit'
      | 'reassign'
      | 'add-approver'
      | 'remove-approver'
      | 'move-due-date'
      | 'remind'
      | 'close-vote'
      | 'staff'
      | 'plan-prompts';
  }
>;

function decidePending(
  approval: PendingApproval,
  command: PendingOnlyCommand,
  now: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  // A person's command may have waited for its check, so time limits apply to when it arrived (`receivedAt`).
  const { at, receivedAt = at } = now;
  switch (command.type) {
    case 'decide':
      return castDecision(approval, command, now);
    case 'resubmit':
      return resubmit(approval, command, now);
    case 'reassign':
      return reassign(approval, command, receivedAt);
    case 'add-approver':
      return addApprover(approval, command, receivedAt);
    case 'remove-approver':
      return removeApprover(approval, command, receivedAt);
    case 'move-due-date':
      return moveDueDate(approval, command, receivedAt);
    case 'remind':
      return remind(approval, command, receivedAt);
    case 'close-vote':
      return closeVote(approval, command, receivedAt);
    case 'staff':
      // `staff` applies an approver lookup. That lookup also says who is away, even if the approvers are the same.
      return syncAbsences(approval, staff(approval, command, at), command, at);
    case 'plan-prompts':
      return planPrompts(approval, command);
  }
}
