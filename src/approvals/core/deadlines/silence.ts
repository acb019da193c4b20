import type { Instant, PersonId } from '../../../base/shared/brand';
import type { TimeToObject } from '../command';
import { awaitsAnswer, questionsIn } from '../commands/questions';
import type {
  Approval,
  Approver,
  Decision,
  DecisionKind,
  NoConsentReason,
  OpenStep,
  PendingApproval,
  Step,
} from '../model';
import { outcomeOf } from '../steps/evaluate';
import { staffedEvent } from '../steps/merge-approvers';
import { countsEveryone, extraApproversResult, quorumResultOf } from '../steps/quorum';
import { currentApprovers, isObjection, isUndecided } from '../steps/steps';
import { resultOf } from '../steps/vote';
import { type ApprovalTransition, lacksApprovers } from '../transition';
import { isExpired } from './due';
import { standingObjectionIn } from './objections';
import { isTooLateToDecide } from './overdue';

export type DeadlineResult =
  | { readonly status: 'expired'; readonly noConsent?: NoConsentReason }
  | { readonly status: 'approved' | 'rejected'; readonly winner?: number };

export type DeadlineFindings = {
  /** For each approver whom the request reached, the share of the round (0 to 1) in which they could object. */
  readonly reached?: TimeToObject;
  /** Whether the latest read found changed content. */
  readonly hasChanged?: boolean;
  /** Whether a rejection of this step stands in another request of the series. */
  readonly isRejectedInSeries?: boolean;
};

const MIN_SHARE_OF_ROUND = 1 / 2;

/**
 * How a step ends at its deadline. A vote that has its quorum ends with its result. Otherwise, the step's policy
 * expires, rejects, or approves it. To approve, silence counts as consent, but only for approvers who had the request
 * for this content for more than half of the round. It never counts as a vote for an option, or beside an objection.
 */
export function deadlineResult(
  approval: PendingApproval,
  step: OpenStep,
  { reached, hasChanged, isRejectedInSeries }: DeadlineFindings,
): DeadlineResult {
  const contentProblem = hasChanged ? 'outdated' : contentObstacle(approval);
  const voteOutcome = contentProblem === undefined ? voteResult(step) : undefined;
  if (voteOutcome !== undefined && hasEnoughVotes(step)) return voteOutcome;

  const policy = step.clock?.onExpiry;
  if (policy !== 'approve') return { status: policy === 'reject' ? 'rejected' : 'expired' };
  const noConsent =
    contentProblem ??
    obstacleIn(approval, step) ??
    blockingObjectionIn(step, isRejectedInSeries) ??
    missingConsent(step, reached);
  if (noConsent !== undefined) return { status: 'expired', noConsent };
  return voteOutcome ?? { status: 'approved' };
}

/**
 * A vote can be open although enough people have voted (`approved`): it is tied, or waits for its moderator. If the
 * last lookup found no approvers, the earlier votes must not decide it.
 */
const hasEnoughVotes = (step: OpenStep): boolean => !lacksApprovers(step) && quorumResultOf(step) === 'approved';

/**
 * A vote with a result no longer needs its quorum, only the consent of the people whom approvers have added. But if its
 * quorum counts everyone, it isn't approved past voters who couldn't object.
 */
function consentCheckOf(step: OpenStep): typeof quorumResultOf {
  const outcome = voteResult(step);
  const needsQuorum = outcome === undefined || (outcome.status === 'approved' && countsEveryone(step.quorum));
  return needsQuorum ? quorumResultOf : extraApproversResult;
}

/** Whether the deadline would decide the step over people who are silent. A question asked since then doesn't count. */
export function restsOnSilence(approval: PendingApproval, step: OpenStep, findings: DeadlineFindings): boolean {
  if (voteResult(step) !== undefined && hasEnoughVotes(step)) return false;
  const questions = approval.questions?.filter(({ at }) => !isExpired(step, at));
  return deadlineResult({ ...approval, questions }, step, findings).status !== 'expired';
}

/** The objection that keeps silence from passing the step. It holds up only what the silent could still change. */
export function blockingObjectionIn(step: OpenStep, isRejectedInSeries = false): NoConsentReason | undefined {
  const objection = standingObjectionIn(step) ?? (isRejectedInSeries ? 'earlier-rejection' : undefined);
  if (objection === undefined) return undefined;
  const { status = 'approved' } = voteResult(step) ?? {};
  const needsSilenceToPass = status === 'approved' && consentCheckOf(step)(step) !== 'approved';
  return needsSilenceToPass && !passesIfSilentSayNo(step) ? objection : undefined;
}

/** Whoever has tried to object counts as saying no too, whatever their delegate has decided. */
function passesIfSilentSayNo(step: OpenStep): boolean {
  const saysNo = (seat: Approver) => isUndecided(seat) || seat.objectedIn !== undefined;
  // An escalation's approver decides alone.
  if (currentApprovers(step).some((seat) => saysNo(seat) && seat.added === 'escalation')) return false;
  return waysToSayNo(step).every((decision) => {
    const opposed = { ...step, approvers: step.approvers.map((seat) => (saysNo(seat) ? { ...seat, decision } : seat)) };
    const { status = 'approved' } = voteResult(opposed) ?? {};
    return status === 'approved' && quorumResultOf(opposed) === 'approved' && winnerOf(opposed) === winnerOf(step);
  });
}

/** In a vote without a rejecting option, a vote for any other option is the only no there is. */
function waysToSayNo({ vote }: OpenStep): readonly Decision[] {
  if (vote === undefined) return [{ ...CONSENT, kind: 'reject' }];
  const hasRejecting = vote.options.some(({ rejects }) => rejects);
  return vote.options.flatMap(({ rejects }, option): Decision[] =>
    rejects || !hasRejecting ? [{ ...CONSENT, kind: 'vote', options: [option] }] : [],
  );
}

function winnerOf(step: OpenStep): number | undefined {
  const result = voteResult(step);
  return result?.status === 'approved' ? result.winner : undefined;
}

function contentObstacle({ outdatedAt, unreadable }: PendingApproval): NoConsentReason | undefined {
  if (unreadable !== undefined) return 'unreadable';
  return outdatedAt === undefined ? undefined : 'outdated';
}

function obstacleIn(approval: PendingApproval, step: OpenStep): NoConsentReason | undefined {
  if (approval.subjectClosedAt !== undefined) return 'subject-closed';
  if (step.deadlock !== undefined) return 'stuck';
  return hasOpenQuestion(approval, step) ? 'question' : undefined;
}

/** A question holds nothing up while its asker has decided or left, nor after a new round has cleared that decision. */
function hasOpenQuestion(approval: PendingApproval, step: OpenStep): boolean {
  // A tick can run when no one can decide any more, and every question would then look abandoned.
  const lastMoment = step.clock && step.clock.dueAt - 1;
  return questionsIn(approval, approval.steps.indexOf(step)).some((question) =>
    awaitsAnswer(approval, question, lastMoment),
  );
}

/** The positions of the silent approvers whom the request didn't reach, either themselves or through a delegate. */
export const unreachedIn = ({ approvers }: OpenStep, reached: DeadlineFindings['reached']): readonly number[] =>
  approvers.flatMap((seat, position) => (isUndecided(seat) && !reached?.has(seat.id) ? [position] : []));

/**
 * Why silence doesn't pass the step, or undefined if it does. It counts ever more approvers as consenting, and the
 * first group that would pass the step tells what was lacking.
 */
function missingConsent(step: OpenStep, reached: DeadlineFindings['reached']): NoConsentReason | undefined {
  const passesWith = (consents: (approver: Approver) => boolean) =>
    consentCheckOf(step)(withConsent(step, consents)) === 'approved';
  if (passesWith(({ id }) => (reached?.get(id) ?? 0) > MIN_SHARE_OF_ROUND)) return undefined;
  if (passesWith(({ id }) => reached?.has(id) === true)) return 'too-little-time';
  return passesWith(() => true) ? 'not-reached' : 'stuck';
}

/** A stand-in decision for a silent approver. It is only counted, never stored. */
const CONSENT: Decision = { kind: 'approve', at: 0, via: 'api', sequence: 0, commented: false, basis: '' };

function withConsent(step: OpenStep, consents: (approver: Approver) => boolean): OpenStep {
  const approvers = step.approvers.map((seat) =>
    isUndecided(seat) && consents(seat) ? { ...seat, decision: { ...CONSENT, asEditor: seat.isEditor } } : seat,
  );
  return { ...step, approvers };
}

function voteResult({ vote, approvers }: OpenStep): DeadlineResult | undefined {
  if (vote === undefined) return undefined;
  const result = resultOf(vote, approvers);
  switch (result.type) {
    case 'none':
      return undefined;
    case 'winner':
      return outcomeOf(vote, result.option);
    case 'tie':
      // `resultOf` has already applied `first`. Any other tie needed a person to break it, and their time is up.
      return { status: vote.tie === 'reject' ? 'rejected' : 'expired' };
  }
}

/** A decision that a person tried to make. If `step` is missing, the attempt applies to all open steps. */
export type DecisionAttempt = {
  readonly by: PersonId;
  readonly kind: DecisionKind;
  readonly step?: number;
  readonly options?: readonly number[];
};

/**
 * Records that a timely objection had to be refused, for example because the content had just changed, so that
 * silence doesn't pass the step in this round. Returns the same approval if it is no objection or changes nothing.
 */
export function noteObjection(approval: Approval, attempt: DecisionAttempt, receivedAt: Instant): Approval {
  const counts = (step: Step, index: number) =>
    index === (attempt.step ?? index) && isObjection(step, attempt) && !isTooLateToDecide(step, receivedAt);
  const steps = approval.steps.map((step, index) =>
    counts(step, index) ? withObjection(step, attempt.by, receivedAt) : step,
  );
  return steps.every((step, index) => step === approval.steps[index]) ? approval : { ...approval, steps };
}

/** Like `noteObjection`, with an event for each step whose requests must stop saying that silence approves. */
export function refuseObjection(approval: Approval, attempt: DecisionAttempt, receivedAt: Instant): ApprovalTransition {
  return withPromisesEnded(approval, noteObjection(approval, attempt, receivedAt));
}

/** Adds an event for each open step that has got its first objection, which has its requests redrawn. */
export function withPromisesEnded(approval: Approval, next: Approval): ApprovalTransition {
  const events = next.steps.flatMap((step, index) => {
    const before = approval.steps[index] ?? step;
    const isFirst = standingObjectionIn(before) === undefined && standingObjectionIn(step) !== undefined;
    return step.status === 'open' && isFirst ? [staffedEvent(index, before, step)] : [];
  });
  return { next, events };
}

function withObjection(step: Step, by: PersonId, at: Instant): Step {
  const isRunning = step.status === 'open' || step.status === 'returned';
  // The clock comes first, because a request's own due date makes it `wait`. A new round may have no clock yet.
  if (!isRunning || (step.clock ?? step.deadline)?.onExpiry !== 'approve') return step;
  // An approver's own attempt replaces their delegate's, so that the delegate can't take it back.
  const isNew = ({ id, objectedIn, attempt }: Approver) => objectedIn === undefined || (id === by && attempt?.by);
  const seats = seatsSpokenFor(step, by).filter(isNew);
  const approvers = step.approvers.map((seat) => {
    const attempt = { at: seat.attempt?.at ?? at, by: seat.id === by ? undefined : by };
    return seats.includes(seat) ? { ...seat, objectedIn: seat.round, attempt } : seat;
  });
  return seats.length === 0 ? step : { ...step, approvers };
}

/**
 * The person's own seat, or else those for which they are a delegate. Includes delegations that have ended, which may
 * be why the objection was refused.
 */
function seatsSpokenFor(step: Step, person: PersonId): readonly Approver[] {
  const seats = currentApprovers(step);
  const ownSeats = seats.filter(({ id }) => id === person);
  return ownSeats.length > 0 ? ownSeats : seats.filter(({ delegates }) => delegates.some(({ id }) => id === person));
}
