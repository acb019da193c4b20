import type { Vote } from '../definition';
import type { Approval, DeadlockReason, OpenStep, StepCloseReason } from '../model';
import { withShutOutAddress } from './outsiders';
import { extraApproversResult, quorumResultOf } from './quorum';
import { currentApprovers, isEscalatedTo, isRejectingOption, isUndecided } from './steps';
import { resultOf, type VoteResult } from './vote';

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
const OUT_OF_REACH: Evaluation = { type: 'deadlock', reason: 'quorum-out-of-reach' };

export function evaluateStep(approval: Approval, step: OpenStep): Evaluation {
  const evaluation = evaluateAsStaffed(step);
  const restored = isRejection(evaluation) ? withShutOutAddress(approval, step) : undefined;
  return restored === undefined || isRejection(evaluateAsStaffed(restored)) ? evaluation : OUT_OF_REACH;
}

const isRejection = (evaluation: Evaluation): boolean => evaluation.type === 'over' && evaluation.status === 'rejected';

function evaluateAsStaffed(step: OpenStep): Evaluation {
  const escalated = evaluateEscalation(step);
  if (escalated !== undefined) return escalated;

  const asked = currentApprovers(step);
  if (asked.length === 0) return { type: 'deadlock', reason: 'nobody-to-ask' };
  if (asked.every(({ added }) => added === 'escalation')) return asked.some(isUndecided) ? OPEN : OUT_OF_REACH;
  return step.vote === undefined ? evaluateQuorum(step) : evaluateVote(step, step.vote);
}

/** A single decision by an approver added through escalation closes the step. */
function evaluateEscalation(step: OpenStep): Evaluation | undefined {
  const decision = currentApprovers(step).find(
    (each) =>
      each.decision !== undefined && each.decision.kind !== 'abstain' && isEscalatedTo(step, each, each.decision.at),
  )?.decision;
  if (decision === undefined) return undefined;

  const winner = decision.options?.[0];
  if (step.vote !== undefined && winner !== undefined) return won(step.vote, winner, 'escalation');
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
  if (quorumResult !== 'approved') return OUT_OF_REACH;

  switch (result.type) {
    case 'winner':
      return won(vote, result.option, 'quorum');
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
  const [{ moderator, tie }, { type }] = [vote, result];
  const isIncomplete = currentApprovers(step).some(isUndecided);
  if ((type === 'none' && !isIncomplete) || extraApproversResult(step) === 'out-of-reach') return OUT_OF_REACH;
  const because = [...step.excluded, ...(step.barred ?? [])].find(({ id }) => id === moderator)?.because;
  const cannotChoose = because !== undefined && type === 'tie' && tie === 'moderator' && !isIncomplete;
  if (because === 'inactive' || cannotChoose) return { type: 'deadlock', reason: 'no-moderator' };
  // An excluded moderator can approve only once the quorum has voted.
  const wouldApprove = result.type === 'winner' && !isRejectingOption(step, result.option);
  const lacksVotes = because !== undefined && wouldApprove && !isIncomplete && quorumResultOf(step) !== 'approved';
  return lacksVotes ? OUT_OF_REACH : OPEN;
}

/** Approvers who have not voted can still break the tie. */
function evaluateTie(step: OpenStep, vote: Vote): Evaluation {
  if (vote.tie === 'reject') return { type: 'over', status: 'rejected', because: 'quorum' };
  return currentApprovers(step).some(isUndecided) ? OPEN : { type: 'deadlock', reason: 'tie' };
}

const won = (vote: Vote, option: number, because: StepCloseReason): Evaluation => ({
  type: 'over',
  because,
  ...outcomeOf(vote, option),
});

export const outcomeOf = (vote: Vote, option: number): { status: 'approved' | 'rejected'; winner: number } => ({
  status: isRejectingOption({ vote }, option) ? 'rejected' : 'approved',
  winner: option,
});
