import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import type { Vote } from '../definition';
import type { Approval, Approver, Step } from '../model';
import { extraApproversResult, quorumResultOf } from './quorum';
import { standInsFor } from './stand-in';
import { currentApprovers, exclusionReason, isConsent, isUndecided } from './steps';

/** `tie`: the caller rejects, asks the moderator or reports a deadlock, depending on the tie rule. */
export type VoteResult =
  | { readonly type: 'winner'; readonly option: number }
  | { readonly type: 'tie'; readonly options: readonly number[] }
  | { readonly type: 'none' };

/**
 * Counts the votes for each option. People added by an approver count only toward options that reject. Otherwise, the
 * approver could create a majority by adding people. The same goes for approvers who edited the page.
 */
export function countVotes(vote: Vote, approvers: readonly Approver[]): readonly number[] {
  const voters = currentApprovers({ approvers });
  const fullVoters = voters.filter(({ onTop, decision }) => !onTop && !decision?.asEditor);
  return vote.options.map(
    ({ rejects }, option) =>
      (rejects ? voters : fullVoters).filter(({ decision }) => chosenBy(decision).has(option)).length,
  );
}

/** How many of the people whom approvers have added chose an option for which their vote doesn't count. */
export const countUncountedVoters = (step: Pick<Step, 'vote' | 'approvers'>): number =>
  currentApprovers(step).filter(
    ({ onTop, decision }) => onTop && decision?.kind === 'vote' && isConsent(step, decision),
  ).length;

export function resultOf(vote: Vote, approvers: readonly Approver[]): VoteResult {
  const votes = countVotes(vote, approvers);
  const most = Math.max(0, ...votes);
  if (most === 0) return { type: 'none' };

  const [first, ...others] = votes.flatMap((count, option) => (count === most ? [option] : []));
  if (first === undefined) return { type: 'none' };
  if (others.length === 0 || vote.tie === 'first') return { type: 'winner', option: first };
  return { type: 'tie', options: [first, ...others] };
}

/** The options that share the lead, whatever the tie rule makes of that. Undefined if there is no tie. */
export function tiedIn({ vote, approvers }: Pick<Step, 'vote' | 'approvers'>): readonly number[] | undefined {
  const result = vote && resultOf({ ...vote, tie: 'deadlock' }, approvers);
  return result?.type === 'tie' ? result.options : undefined;
}

/** Whether only a change of the votes can end their tie. */
export const hasUnbreakableTie = (step: Pick<Step, 'vote' | 'approvers'>): boolean =>
  step.vote?.tie === 'deadlock' && tiedIn(step) !== undefined;

/** Undefined unless the step's moderator closed its vote. */
export const closingModeratorOf = (step: Step): AccountId | undefined =>
  'because' in step && step.because === 'moderator' ? step.vote?.moderator : undefined;

/** Undefined unless the step's moderator chose the winner of a tie. */
export const tieBreakerOf = (step: Step): AccountId | undefined =>
  step.vote?.tie === 'moderator' && tiedIn(step) !== undefined ? closingModeratorOf(step) : undefined;

const chosenBy = (decision: Approver['decision']) => new Set(decision?.kind === 'vote' ? decision.options : undefined);

/**
 * Whether the vote is waiting only for its moderator. A vote that has one doesn't close when all have voted. It isn't
 * their turn while they couldn't close it: the approval is outdated, the step is stuck for lack of a moderator or of
 * voters, a person whom an approver added hasn't answered, everyone has abstained, or no one may break the tie.
 */
export function awaitsModerator({ outdatedAt }: Approval, step: Step): boolean {
  const { vote, approvers } = step;
  if (step.status !== 'open' || vote?.moderator === undefined || outdatedAt !== undefined) return false;
  const reason = step.deadlock?.reason;
  if (reason === 'no-moderator' || reason === 'quorum-out-of-reach' || extraApproversResult(step) !== 'approved')
    return false;
  if (hasUnbreakableTie(step)) return false;
  return resultOf(vote, approvers).type !== 'none' && !currentApprovers(step).some(isUndecided);
}

/**
 * Whether enough people have voted, so that the moderator can close the vote although others have yet to vote. That is
 * no turn: the step still waits for those voters, and reminds only them.
 */
export function isClosableEarly(approval: Approval, step: Step): boolean {
  const { vote } = step;
  if (step.status !== 'open' || vote?.moderator === undefined || step.deadlock !== undefined) return false;
  if (approval.outdatedAt !== undefined || approval.unreadable !== undefined) return false;
  if (!currentApprovers(step).some(isUndecided) || quorumResultOf(step) !== 'approved') return false;
  if (hasUnbreakableTie(step)) return false;
  const needsChoice = vote.tie === 'moderator' && tiedIn(step) !== undefined;
  return !needsChoice || exclusionReason(approval, step, vote.moderator) === undefined;
}

/** The approvers who haven't decided, or the moderator once it is their turn. */
export function awaitedIn(approval: Approval, step: Step): readonly PersonId[] {
  const moderator = awaitsModerator(approval, step) ? step.vote?.moderator : undefined;
  return moderator === undefined ? step.approvers.filter(isUndecided).map(({ id }) => id) : [moderator];
}

/** Whether everyone the step is waiting for is away without a stand-in. */
export function isEveryoneAway(approval: Approval, step: Step): boolean {
  const awaited = awaitedIn(approval, step);
  return awaited.length > 0 && awaited.every((each) => standInsFor(approval, each, { step }).length === 0);
}

/**
 * The sequence number of the step's latest decision, or 0. It identifies the moderator's turn to close the vote, so a
 * vote that is withdrawn or cast again leads to a different turn.
 */
export const lastAnswerIn = (step: Pick<Step, 'approvers'>): number =>
  Math.max(0, ...currentApprovers(step).map(({ decision }) => decision?.sequence ?? 0));

/**
 * The moderators' turns that end if these steps gain or lose votes. A vote that waits for a new voter is included,
 * because the moderator's notice may not show that yet.
 */
export const moderatorTurnsIn = (steps: readonly Step[]): readonly number[] =>
  steps
    .filter(({ vote }) => vote?.moderator !== undefined)
    .map(lastAnswerIn)
    .filter((turn) => turn > 0);

export const lastAnswerAt = (step: Pick<Step, 'approvers'>): Instant =>
  Math.max(0, ...currentApprovers(step).map(({ decision }) => decision?.at ?? 0));
