import { err, ok, type Result } from '../../base/shared/result';
import type { ApprovalRefusal } from './command';
import { checkDecision, checkReminder, checkWithdrawal } from './commands/checks';
import { answerQuestion } from './commands/questions';
import { seenInRequest } from './content/seen';
import { isExpired } from './deadlines/due';
import type { ApprovalEvent } from './event';
import type { Approval } from './model';
import type { ApprovalClick } from './person-command';
import { decisionOf } from './steps/seat';
import { needsLookup } from './steps/steps';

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
  const own = waiting.filter((each) => each.by === by && each.command.step === command.step);
  const last = own.at(-1);
  if (last !== undefined && isRepetition(approval, last, click)) return err('already-saving');

  const replaces = command.type === 'decide' || command.type === 'withdraw';
  const replaced = replaces ? own.find((each) => each.command.type === 'decide') : undefined;
  const others = waiting.filter((each) => each !== replaced);
  const kept = replaced && replacementRefusal(approval, replaced, click);
  if (kept !== undefined) return err(kept);
  if (replaced !== undefined && undoesOnlyWaitingClick(approval, own, click))
    return ok({ submitted: others, replaced });

  // Don't refuse the click early if an undo is waiting, because the undo may reopen the step.
  const isUndoing = others.some((each) => each.command.type === 'withdraw');
  const refusal = isUndoing ? undefined : certainRefusal(approval, click);
  return refusal === undefined ? ok({ submitted: [...others, click], replaced }) : err(refusal);
}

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
  return step !== undefined && isExpired(step, receivedAt) ? 'step-expired' : undefined;
}

/** Whether the click only undoes a waiting decision, leaving no applied decision to withdraw. */
function undoesOnlyWaitingClick(
  { steps }: Approval,
  own: readonly ApprovalClick[],
  { by, command }: ApprovalClick,
): boolean {
  const step = steps[command.step];
  const stands = step && decisionOf(step, by) && own.every((each) => each.command.type !== 'withdraw');
  return command.type === 'withdraw' && !stands;
}

/** The same decision on an outdated copy of the message must not replace one that was made on the current content. */
function isRepetition(approval: Approval, { command: waiting }: ApprovalClick, { command }: ApprovalClick): boolean {
  const isCurrent = waiting.type === 'decide' && waiting.seen === seenInRequest(approval);
  const members = Object.keys({ ...waiting, ...command }).filter(
    (name) => !isCurrent || !['seen', 'read'].includes(name),
  );
  return JSON.stringify(waiting, members) === JSON.stringify(command, members);
}

function certainRefusal(approval: Approval, click: ApprovalClick): ApprovalRefusal | undefined {
  const checked = check(approval, click);
  return checked.ok || mayPassLater(approval, click.command.step, checked.error) ? undefined : checked.error;
}

function check(approval: Approval, { command, receivedAt: at }: ApprovalClick): Result<unknown, ApprovalRefusal> {
  if (command.type === 'withdraw') return checkWithdrawal(approval, command, at);
  if (command.type === 'answer') return answerQuestion(approval, command, { at, sequence: Number.MAX_SAFE_INTEGER });
  if (approval.status !== 'pending') return err('approval-closed');
  switch (command.type) {
    case 'decide':
      return checkDecision(approval, command, { at });
    case 'remind':
      return checkReminder(approval, command, at);
    case 'reassign-in-slack':
      return ok(undefined);
  }
}

/** Whether the check could lift the refusal, by rereading the subject or a member list, or by running into a pause. */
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
