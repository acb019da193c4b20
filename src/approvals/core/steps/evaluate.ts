import type { Vote } from '../definition';
import type { Approval, DeadlockReason, OpenStep, StepCloseReason } from '../model';
import { withShutOutAddress } from './outsiders';
import { extraApproversResult, quorumResultOf } from './quorum';
import { currentApprovers, isEscalatedTo, isRejectingOption, isUndecided } from './steps';
import { hasUnbreakableTie, resultOf, type VoteResult } from './vote';

export type Evaluation =
  | { readonly type: 'open' }
  | { readonly type: 'deadlock'; readonly reason: DeadlockReason }
  | {
      readonly type: 'over';
      readonly status: 'approved' | 'rejected';
      readonly because: StepCloseReason;
      readonly winner?: number;
    };

const OPEN: Evaluation = { type: 'open' };
const NO_MODERATOR: Evaluation = { type: 'deadlock', reason: 'no-moderator' };
const TIED: Evaluation = { type: 'deadlock', reason: 'tie' };
const OUT_OF_REACH: Evaluation = { type: 'deadlock', reason: 'quorum-out-of-reach' };

/** Whether the decisions so far close the step, leave it open, or leave it stuck. */
export function evaluateStep(approval: Approval, step: OpenStep): Evaluation {
  const evaluation = evaluateAsStaffed(step);
  if (!isRejection(evaluation)) return evaluation;

  // An approver who is asked by email can be shut out for a while, for example by a security level. If the step
  // wouldn't be rejected with them in their seat, it is only stuck.
  const withAddressRestored = withShutOutAddress(approval, step);
  if (withAddressRestored === undefined) return evaluation;
  return isRejection(evaluateAsStaffed(withAddressRestored)) ? evaluation : OUT_OF_REACH;
}

const isRejection = (evaluation: Evaluation): boolean => evaluation.type === 'over' && evaluation.status === 'rejected';

function evaluateAsStaffed(step: OpenStep): Evaluation {
  const escalated = evaluateEscalation(step);
  if (escalated !== undefined) return escalated;

  const asked = currentApprovers(step);
  if (asked.length === 0) return { type: 'deadlock', reason: 'nobody-to-ask' };
  // People added by an escalation are outside the quorum. If only they are left, and all abstain, no one can decide.
  if (asked.every(({ added }) => added === 'escalation')) return asked.some(isUndecided) ? OPEN : OUT_OF_REACH;
  return step.vote === undefined ? evaluateQuorum(step) : evaluateVote(step, step.vote);
}

/**
 * A single decision by a person to whom the step was escalated closes it, unless they made it before the escalation. A
 * request for changes doesn't get here, because its step is `returned` rather than open.
 */
function evaluateEscalation(step: OpenStep): Evaluation | undefined {
  const decision = currentApprovers(step).find(
    (seat) =>
      seat.decision !== undefined && seat.decision.kind !== 'abstain' && isEscalatedTo(step, seat, seat.decision.at),
  )?.decision;
  if (decision === undefined) return undefined;

  // They can choose only one option, even in a multiple-choice vote.
  const winner = decision.options?.[0];
  if (step.vote !== undefined && winner !== undefined) return closeWithWinner(step.vote, winner, 'escalation');
  return { type: 'over', status: decision.kind === 'reject' ? 'rejected' : 'approved', because: 'escalation' };
}

function evaluateQuorum(step: OpenStep): Evaluation {
  const quorumResult = quorumResultOf(step);
  switch (quorumResult) {
    case 'open':
      return OPEN;
    case 'out-of-reach':
      return OUT_OF_REACH;
    case 'approved':
    case 'rejected':
      return { type: 'over', status: quorumResult, because: 'quorum' };
  }
}

function evaluateVote(step: OpenStep, vote: Vote): Evaluation {
  const result = resultOf(vote, step.approvers);
  if (vote.moderator !== undefined) {
    return evaluateModerated(step, vote, result);
  }
  const quorumResult = quorumResultOf(step);
  if (quorumResult === 'open') return OPEN;
  // In a vote, `approved` means that enough people have voted, for whichever option. Only the options can reject.
  if (quorumResult !== 'approved') return OUT_OF_REACH;

  switch (result.type) {
    case 'winner':
      return closeWithWinner(vote, result.option, 'quorum');
    case 'none':
      return OUT_OF_REACH;
    case 'tie':
      return evaluateTie(step, vote);
  }
}

/**
 * The vote stays open until the moderator closes it. It is stuck if it can't produce a result or the moderator can't
 * act.
 */
function evaluateModerated(step: OpenStep, vote: Vote, result: VoteResult): Evaluation {
  const haveAllAnswered = !currentApprovers(step).some(isUndecided);
  if (haveAllAnswered && result.type === 'none') return OUT_OF_REACH;
  // The moderator has to wait for everyone whom an approver added, and one of those is ineligible.
  if (extraApproversResult(step) === 'out-of-reach') return OUT_OF_REACH;
  if (haveAllAnswered && hasUnbreakableTie(step)) return TIED;

  const moderatorExclusion = [...step.excluded, ...(step.ineligible ?? [])].find(({ id }) => id === vote.moderator);
  if (moderatorExclusion?.because === 'inactive') return NO_MODERATOR;
  return moderatorExclusion === undefined || !haveAllAnswered ? OPEN : evaluateExcludedModerator(step, vote, result);
}

/**
 * An excluded moderator, such as the requester, may close the vote but not decide it. So they can't break a tie, and
 * can approve only once the quorum has voted.
 */
function evaluateExcludedModerator(step: OpenStep, vote: Vote, result: VoteResult): Evaluation {
  if (result.type === 'tie' && vote.tie === 'moderator') return NO_MODERATOR;
  const wouldApprove = result.type === 'winner' && !isRejectingOption(step, result.option);
  return wouldApprove && quorumResultOf(step) !== 'approved' ? OUT_OF_REACH : OPEN;
}

/**
 * `reject` applies as soon as the quorum has voted. Under `deadlock`, the remaining voters can still break the tie.
 * `resultOf` has already applied `first`.
 */
function evaluateTie(step: OpenStep, vote: Vote): Evaluation {
  if (vote.tie === 'reject') return { type: 'over', status: 'rejected', because: 'quorum' };
  return currentApprovers(step).some(isUndecided) ? OPEN : TIED;
}

const closeWithWinner = (vote: Vote, option: number, because: StepCloseReason): Evaluation => ({
  type: 'over',
  because,
  ...outcomeOf(vote, option),
});

export const outcomeOf = (vote: Vote, option: number): { status: 'approved' | 'rejected'; winner: number } => ({
  status: isRejectingOption({ vote }, option) ? 'rejected' : 'approved',
  winner: option,
});
