import type { PersonId } from '../../../base/shared/brand';
import { list, plural } from '../../../base/shared/format';
import type { TextWithPeople } from '../../../base/shared/text/with-people';
import type { Vote } from '../../core/definition';
import type { ClosedStep, Step } from '../../core/model';
import { closingModeratorOf, countUncountedVoters, tiedIn } from '../../core/steps/vote';

/** How a vote ended, as the history and All approvals say it, and which votes its tally leaves out. */

type VoteEnd = Pick<ClosedStep, 'status' | 'winner' | 'because'> & {
  readonly tied?: readonly number[];
  /** Who closed the vote by hand, if that is known. */
  readonly by?: PersonId;
};

/** Has no final period. `where` names the step, as in ` in “Venue”`, or is empty. */
export function voteEndText(vote: Vote, { status, winner, because, tied, by }: VoteEnd, where: string): TextWithPeople {
  const named = (options: readonly number[]) => list(options.map((option) => `“${vote.options[option]?.name}”`));
  const rejects = status === 'rejected' ? ', which counts as a rejection' : '';
  const isFirstInTie = tied !== undefined && vote.tie === 'first';
  const how = isFirstInTie ? ' as the first of the tied options' : '';
  const result = (theVote: string): string =>
    winner === undefined
      ? `The ${theVote} was tied${rejects}`
      : `${named([winner])} won the ${theVote}${how}${rejects}`;
  if (because !== 'moderator' && because !== 'admin') return [result(`vote${where}`)];

  const closer = by === undefined ? CLOSERS[because] : { person: by };
  return tied !== undefined && winner !== undefined && !isFirstInTie
    ? [closer, ` broke the tie between ${named(tied)}${where}, and chose ${named([winner])}${rejects}`]
    : [closer, ` closed the vote${where}. ${result('vote')}`];
}

const CLOSERS = { moderator: 'The moderator', admin: 'An admin' };

/** Explains why a tally has fewer votes than there are voters. Undefined if no added voter is the cause. */
export function uncountedVotesText(step: Pick<Step, 'vote' | 'approvers'>): string | undefined {
  const count = countUncountedVoters(step);
  if (count === 0) return undefined;
  const votes = plural(count, 'The vote of # person', 'The votes of # people');
  const [counts, isnt] = count === 1 ? ['counts', 'isn’t'] : ['count', 'aren’t'];
  const limit = hasRejectingOption(step) ? `${counts} only for an option that rejects` : `${isnt} counted`;
  return `${votes} whom an approver added ${limit}.`;
}

/** What the vote of a person whom an approver has added counts for. `whose` is "your" or "their". */
export const addedVoteText = (step: Pick<Step, 'vote'>, whose: string): string =>
  hasRejectingOption(step)
    ? `${whose} vote counts only for an option that rejects`
    : `${whose} vote is needed, but counts for none of the options`;

const hasRejectingOption = ({ vote }: Pick<Step, 'vote'>): boolean =>
  vote?.options.some(({ rejects }) => rejects) === true;

/** One text for each step that a vote has decided. */
export const voteResultsOf = (steps: readonly Step[]): readonly TextWithPeople[] =>
  steps.flatMap((step) => {
    if (step.vote === undefined || (step.status !== 'approved' && step.status !== 'rejected')) return [];
    // The person to whom a step was escalated decides alone, whatever the votes are.
    const tied = step.because === 'escalation' ? undefined : tiedIn(step);
    if (step.winner === undefined && tied === undefined) return [];
    const where = steps.length === 1 ? '' : ` in “${step.name}”`;
    return [voteEndText(step.vote, { ...step, tied, by: closingModeratorOf(step) }, where)];
  });
