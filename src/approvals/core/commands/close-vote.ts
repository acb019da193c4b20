import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { isSameJson } from '../../../base/shared/same-json';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { Vote } from '../definition';
import type { CommandCaller, OpenStep, PendingApproval } from '../model';
import { outcomeOf } from '../steps/evaluate';
import { extraApproversResult, quorumResultOf } from '../steps/quorum';
import { decisionRefusal, exclusionRefusal } from '../steps/seat';
import { countVotes, resultOf } from '../steps/vote';
import { type ApprovalTransition, closeStep } from '../transition';

/**
 * Closes the vote with its current result, and lets the moderator break a tie. Administrators can do the same, so that
 * an absent moderator does not block the vote. A vote without a moderator closes at its quorum, and never by hand.
 */
export function closeVote(
  approval: PendingApproval,
  { by, step: index, option, votes }: Extract<ApprovalCommand, { type: 'close-vote' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const step = approval.steps[index];
  if (step?.vote?.moderator === undefined || (step.vote.moderator !== by.id && !may(approval, by, 'close-vote')))
    return err('not-the-moderator');
  // This also refuses an open step that is past a deadline which closes it.
  const refusal = decisionRefusal(step, at);
  if (step.status !== 'open' || refusal !== undefined) return err(refusal ?? 'step-not-open');
  if (approval.outdatedAt !== undefined) return err('outdated');

  const actor = { type: 'account', accountId: by.id } as const;
  const outcome = confirmedResult(approval, { step, vote: step.vote }, { by, option, votes });
  if (!outcome.ok) return outcome;
  if (outcome.value.status === 'approved' && !mayApprove(approval, step, by)) return err('too-few-votes');
  const because = step.vote.moderator === by.id ? 'moderator' : 'admin';
  return ok(closeStep(approval, index, { ...outcome.value, because, by: actor }, at));
}

/**
 * Whether the caller may close the vote as approved. Once the quorum has voted, anyone who may close it can. Before
 * that, closing amounts to deciding, which takes a Jira admin, or a moderator whom the step doesn't exclude.
 */
function mayApprove(approval: PendingApproval, step: OpenStep, by: CommandCaller): boolean {
  const isModerator = step.vote?.moderator === by.id && exclusionRefusal(approval, step, by.id) === undefined;
  return isModerator || quorumResultOf(step) === 'approved' || may(approval, by, 'close-vote-early');
}

type VoteOutcome = { readonly status: 'approved' | 'rejected'; readonly winner?: number };

/** Closing applies only to the votes that the caller saw, and their choice never ends in another option's win. */
function confirmedResult(
  approval: PendingApproval,
  { step, vote }: { step: OpenStep; vote: Vote },
  { by, option, votes }: { by: CommandCaller; option?: number; votes?: readonly number[] },
): Result<VoteOutcome, ApprovalRefusal> {
  if (votes !== undefined && !isSameJson(votes, countVotes(vote, step.approvers))) return err('votes-changed');
  const outcome = resultFor(approval, { step, vote }, { by, option });
  const isChoiceDropped = outcome.ok && option !== undefined && option !== outcome.value.winner;
  return isChoiceDropped ? err('votes-changed') : outcome;
}

function resultFor(
  approval: PendingApproval,
  { step, vote }: { step: OpenStep; vote: Vote },
  { by, option }: { by: CommandCaller; option: number | undefined },
): Result<VoteOutcome, ApprovalRefusal> {
  // A voter whom another approver added is required on top of the quorum, so closing the vote can't skip them.
  if (extraApproversResult(step) !== 'approved') return err('added-voter-awaited');
  const result = resultOf(vote, step.approvers);
  const excluded = exclusionRefusal(approval, step, by.id);
  switch (result.type) {
    case 'none':
      return err('no-votes');
    case 'winner':
      return ok(outcomeOf(vote, result.option));
    case 'tie':
      // The tie rule `first` never gets here, because `resultOf` returns the first of the tied options as the winner.
      if (vote.tie === 'reject') return ok({ status: 'rejected' });
      if (vote.tie === 'deadlock') return err('vote-tied');
      // Breaking a tie counts as a decision, so excluded people can't do it.
      if (excluded !== undefined) return err(excluded);
      return option !== undefined && result.options.includes(option)
        ? ok(outcomeOf(vote, option))
        : err('tie-needs-choice');
  }
}
