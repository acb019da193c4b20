import { err, ok, type Result } from '../../base/shared/result';
import type { ApprovalRefusal } from './command';
import { checkDecision, checkReminder, checkWithdrawal } from './commands/checks';
import { answerQuestion, askQuestion } from './commands/questions';
import { seenInRequest } from './content/seen';
import { isExpired } from './deadlines/due';
import { isTooLateToDecide } from './deadlines/overdue';
import type { ApprovalEvent } from './event';
import type { Approval } from './model';
import type { ApprovalClick } from './person-command';
import { decisionOf } from './steps/seat';
import { needsLookup } from './steps/steps';

/**
 * A click from Slack waits in the record until Baton has read fresh facts to check it. Meanwhile, the person can click
 * again: a repetition is refused, and another decision or an undo (`withdraw`) replaces their waiting decision.
 */

type SubmitResult = {
  readonly submitted: readonly ApprovalClick[];
  /** The person's earlier decision, which was still waiting and won't count. */
  readonly replaced?: ApprovalClick;
};

/** Adds a click to the list waiting to be checked, unless it would be refused regardless of the check's result. */
export function submit(
  approval: Approval,
  waiting: readonly ApprovalClick[],
  click: ApprovalClick,
): Result<SubmitResult, ApprovalRefusal> {
  const { by, command } = click;
  const ownClicks = waiting.filter((earlier) => earlier.by === by && earlier.command.step === command.step);
  const lastClick = ownClicks.at(-1);
  if (lastClick !== undefined && isRepetition(approval, lastClick, click)) return err('already-saving');

  const canReplace = command.type === 'decide' || command.type === 'withdraw';
  const replaced = canReplace ? ownClicks.find((earlier) => earlier.command.type === 'decide') : undefined;
  const remaining = waiting.filter((earlier) => earlier !== replaced);
  if (replaced !== undefined) {
    const refusal = replacementRefusal(approval, replaced, click);
    if (refusal !== undefined) return err(refusal);
    if (undoesOnlyWaitingClick(approval, ownClicks, click)) return ok({ submitted: remaining, replaced });
  }

  // Don't refuse the click early if an undo is waiting, because the undo may reopen the step.
  const refusal = remaining.some(isUndo) ? undefined : certainRefusal(approval, click);
  return refusal === undefined ? ok({ submitted: [...remaining, click], replaced }) : err(refusal);
}

const isUndo = ({ command }: ApprovalClick): boolean => command.type === 'withdraw';

/**
 * Why a click can't replace a waiting decision: it is older and was delayed in the queue, or it came after the
 * deadline.
 */
function replacementRefusal(
  { steps }: Approval,
  waiting: ApprovalClick,
  { command, receivedAt }: ApprovalClick,
): ApprovalRefusal | undefined {
  if (receivedAt < waiting.receivedAt) return command.type === 'decide' ? 'replaced' : 'too-late-to-withdraw';
  const step = steps[command.step];
  const isTooLate = command.type === 'decide' ? isTooLateToDecide : isExpired;
  return step !== undefined && isTooLate(step, receivedAt) ? 'step-expired' : undefined;
}

/** Whether the click only undoes a waiting decision, leaving no applied decision to withdraw. */
function undoesOnlyWaitingClick(
  { steps }: Approval,
  ownClicks: readonly ApprovalClick[],
  { by, command }: ApprovalClick,
): boolean {
  const step = steps[command.step];
  // If an earlier undo is waiting, that one already withdraws the applied decision.
  const hasDecisionToWithdraw = step && decisionOf(step, by) && !ownClicks.some(isUndo);
  return command.type === 'withdraw' && !hasDecisionToWithdraw;
}

/**
 * Whether both clicks have the same command. If the waiting decision is on the current content, it doesn't matter what
 * the new click saw: the same decision from an outdated copy of the message must not replace it.
 */
function isRepetition(approval: Approval, { command: waiting }: ApprovalClick, { command }: ApprovalClick): boolean {
  const isOnCurrentContent = waiting.type === 'decide' && waiting.seen === seenInRequest(approval);
  const ignoredKeys = isOnCurrentContent ? ['seen', 'read'] : [];
  const comparedKeys = Object.keys({ ...waiting, ...command }).filter((key) => !ignoredKeys.includes(key));
  return JSON.stringify(waiting, comparedKeys) === JSON.stringify(command, comparedKeys);
}

function certainRefusal(approval: Approval, click: ApprovalClick): ApprovalRefusal | undefined {
  const checked = checkAgainstRecord(approval, click);
  return checked.ok || mayPassLater(approval, click.command.step, checked.error) ? undefined : checked.error;
}

/** A question or an answer is checked by applying it. The result is discarded, so its event needs no real number. */
const UNUSED_SEQUENCE = Number.MAX_SAFE_INTEGER;

function checkAgainstRecord(
  approval: Approval,
  { command, receivedAt: at }: ApprovalClick,
): Result<unknown, ApprovalRefusal> {
  if (command.type === 'withdraw') return checkWithdrawal(approval, command, at);
  if (command.type === 'answer') return answerQuestion(approval, command, { at, sequence: UNUSED_SEQUENCE });
  if (approval.status !== 'pending') return err('approval-closed');
  switch (command.type) {
    case 'decide':
      return checkDecision(approval, command, { at });
    case 'ask':
      return askQuestion(approval, command, { at, sequence: UNUSED_SEQUENCE });
    case 'remind':
      return checkReminder(approval, command, at);
    case 'reassign-in-slack':
      // The click names a Slack user, and can't be checked until their account has been found.
      return ok(undefined);
  }
}

/**
 * Whether fresh facts could lift the refusal: the content may be restored, a pause may extend the deadline, or the
 * person may have joined the step's group.
 */
export function mayPassLater({ steps }: Approval, index: number, refusal: ApprovalRefusal): boolean {
  if (refusal === 'outdated' || refusal === 'step-expired') return true;
  const step = steps[index];
  const isAboutSeat = refusal === 'not-an-approver' || refusal === 'no-longer-asked' || refusal === 'person-excluded';
  return isAboutSeat && step?.status === 'open' && needsLookup(step);
}

export const refusalEvent = (submission: ApprovalClick, because: ApprovalRefusal): ApprovalEvent => ({
  type: 'command.refused',
  step: submission.command.step,
  by: submission.by,
  command: submission.command.type,
  because,
  submission,
});
