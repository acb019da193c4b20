import type { Instant, PersonId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { currentContent, hasConsentToOtherContent, undoableUntil } from '../approval';
import { may } from '../authority';
import type { ApprovalCommandOf, ApprovalRefusal } from '../command';
import { canRemindIn } from '../deadlines/reminding';
import {
  type Approval,
  type Approver,
  type Decision,
  type DecisionKind,
  MAX_COMMENT_CHARS,
  type OpenStep,
  type PendingApproval,
  REMINDER_INTERVAL_MS,
  type Step,
} from '../model';
import { type Seat, seatOf, stepRefusal } from '../steps/seat';
import { deciderOf, isEscalatedTo, readersOf } from '../steps/steps';
import { awaitedIn } from '../steps/vote';
import type { ApprovalCommandTime } from '../transition';

/**
 * The checks for deciding, undoing and reminding. They are kept apart from the commands' effects, because a click runs
 * only the checks while Slack waits, and shouldn't have to load the rest of the engine.
 */

type DecideCommand = ApprovalCommandOf<'decide'>;

/**
 * Returns the seat in which the decision would count. Deadlines go by `receivedAt`, so a click that came in time counts
 * even if it had to wait. A delegate of several approvers decides for one whose access is `verified`.
 */
export function checkDecision(
  approval: PendingApproval,
  command: DecideCommand,
  { at, receivedAt }: Pick<ApprovalCommandTime, 'at' | 'receivedAt'>,
): Result<Seat, ApprovalRefusal> {
  const found = seatOf(approval, command.by, { at, receivedAt, only: command.step, preferred: command.verified });
  if (!found.ok) return found;
  const { step, approver } = found.value;
  const refusal = refuseStale(approval, step, command) ?? refuseInvalid(step, approver, command);
  return refusal === undefined ? found : err(refusal);
}

function refuseStale(
  approval: PendingApproval,
  step: OpenStep,
  { by, round }: DecideCommand,
): ApprovalRefusal | undefined {
  if (approval.outdatedAt !== undefined) return 'outdated';
  // A request from an earlier round can't be answered. A command without `round` means the person's current one.
  const latestRoundByPerson = readersOf(step);
  const answersOtherRound = round !== undefined && latestRoundByPerson.get(by) !== round;
  return answersOtherRound ? 'asked-anew' : undefined;
}

function refuseInvalid(
  step: OpenStep,
  approver: Approver,
  { kind, comment, options }: DecideCommand,
): ApprovalRefusal | undefined {
  if (!isDecisionOffered(step, kind)) return 'kind-not-offered';
  if (comment !== undefined && comment.length > MAX_COMMENT_CHARS) return 'comment-too-long';
  if (needsComment(step, kind) && isBlank(comment)) return 'comment-required';
  return kind === 'vote' ? refuseOptions(step, approver, options ?? []) : undefined;
}

export const isBlank = (comment: string | undefined): boolean => comment === undefined || comment.trim() === '';

export function isDecisionOffered({ vote, allow }: Pick<OpenStep, 'vote' | 'allow'>, kind: DecisionKind): boolean {
  switch (kind) {
    case 'approve':
    case 'reject':
      return vote === undefined;
    case 'vote':
      return vote !== undefined;
    case 'request-changes':
      return allow.requestChanges;
    case 'abstain':
      return allow.abstain;
  }
}

/** Requesting changes counts as a rejection here, because it also needs an explanation. */
export const needsComment = ({ comment }: Pick<OpenStep, 'comment'>, kind: DecisionKind): boolean =>
  comment === 'always' || (comment === 'on-reject' && (kind === 'reject' || kind === 'request-changes'));

/** A vote needs distinct options that exist. An escalation's approver decides alone, so they must choose just one. */
function refuseOptions(step: OpenStep, approver: Approver, options: readonly number[]): ApprovalRefusal | undefined {
  const { vote } = step;
  const allExist = options.every((option) => vote?.options[option] !== undefined);
  const hasDuplicates = new Set(options).size < options.length;
  if (!allExist || options.length === 0 || hasDuplicates) return 'unknown-option';
  const allowsOnlyOne = vote?.choice === 'single' || isEscalatedTo(step, approver);
  return allowsOnlyOne && options.length > 1 ? 'one-option-only' : undefined;
}

export type FoundDecision = {
  readonly index: number;
  readonly step: Step;
  readonly approver: Approver;
  readonly decision: Decision;
};

/**
 * Returns the decision to withdraw, which is possible while its step is open. A decision that closed the step can be
 * withdrawn during the undo window, unless another decision followed or the outcome is final. The step must still
 * name the approver.
 */
export function checkWithdrawal(
  approval: Approval,
  { by, step: onlyStep }: ApprovalCommandOf<'withdraw'>,
  receivedAt: Instant,
): Result<FoundDecision, ApprovalRefusal> {
  const found = latestDecision(approval, by, onlyStep);
  if (found === undefined) return err('nothing-to-withdraw');

  const { step, decision } = found;
  if (approval.status === 'pending' && step.status === 'open') {
    // A deadline that closes the step applies at once, even while the step is still stored as open.
    const refusal = stepRefusal(step, receivedAt);
    if (refusal !== undefined) return err(refusal);
  } else if (!canUndoClosingDecision(approval, found, receivedAt) && !canUndoChangeRequest(approval, step, decision)) {
    return err('too-late-to-withdraw');
  }
  return decision.isLocked ? err('no-longer-asked') : ok(found);
}

function latestDecision(approval: Approval, by: PersonId, onlyStep: number | undefined): FoundDecision | undefined {
  const decisions = approval.steps.flatMap((step, index) => {
    if (onlyStep !== undefined && onlyStep !== index) return [];
    return step.approvers.flatMap((approver): FoundDecision[] => {
      const { decision } = approver;
      return decision !== undefined && deciderOf(approver) === by ? [{ index, step, approver, decision }] : [];
    });
  });
  return decisions.sort((a, b) => b.decision.sequence - a.decision.sequence)[0];
}

/**
 * A request for changes can be withdrawn until the content changes, or another step has consented to a change. After
 * that, it takes "Submit again", which applies the policy for edits to all steps.
 */
export const canUndoChangeRequest = (approval: Approval, step: Step, decision: Decision) =>
  step.status === 'returned' &&
  decision.kind === 'request-changes' &&
  (approval.changed === undefined || approval.changed.at < step.returnedAt) &&
  !hasConsentToOtherContent(approval, currentContent(approval).digest, approval.steps.indexOf(step));

function canUndoClosingDecision(approval: Approval, { step, decision }: FoundDecision, at: Instant): boolean {
  const isInTime = at < undoableUntil(approval, decision);
  // What a decision closes gets that decision's time. A `skipped` step was closed by the approval's outcome instead.
  const hasClosedStep = 'closedAt' in step && step.closedAt === decision.at && step.status !== 'skipped';
  const isOutcomeReversible = approval.status === 'pending' || (!approval.settled && approval.closedAt === decision.at);
  const isLatestDecision = approval.steps.every(({ approvers }) =>
    approvers.every((seat) => seat.decision === undefined || seat.decision.sequence <= decision.sequence),
  );
  return isInTime && hasClosedStep && isOutcomeReversible && isLatestDecision;
}

/** Returns the step to send a reminder for. The requester or an admin can send one at most once an hour. */
export function checkReminder(
  approval: PendingApproval,
  { by, step: index }: Omit<ApprovalCommandOf<'remind'>, 'type'>,
  at: Instant,
): Result<OpenStep, ApprovalRefusal> {
  if (!may(approval, by, 'remind')) return err('not-allowed');
  const found = findOpenStep(approval, index, at);
  if (!found.ok) return found;
  const step = found.value;
  if (approval.outdatedAt !== undefined) return err('outdated');
  const isAnyoneAwaited = awaitedIn(approval, step).length > 0;
  if (isAnyoneAwaited && !canRemindIn(approval, index, by.id)) return err('answer-owed');
  if (step.remindedAt !== undefined && at < step.remindedAt + REMINDER_INTERVAL_MS) return err('reminded-recently');
  if (!isAnyoneAwaited) return err('nobody-to-remind');
  return found;
}

export function findOpenStep(approval: PendingApproval, index: number, at: Instant): Result<OpenStep, ApprovalRefusal> {
  const step = approval.steps[index];
  if (step === undefined) return err('step-not-open');
  const refusal = stepRefusal(step, at);
  return step.status === 'open' && refusal === undefined ? ok(step) : err(refusal ?? 'step-not-open');
}
