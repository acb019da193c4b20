import { isApprovedBy } from '../../approvals/core/recount';
import type { Poll, PolledStep } from '../polling';
import { brokenOf } from '../routing/evidence';
import { commandsOn, rolesOf } from './commands';
import { isEscalationDue } from './escalation';
import { missingSteps } from './facts';
import {
  type Applied,
  approvalsOf,
  decisionsIn,
  type Observed,
  type Passed,
  passedSteps,
  standingFor,
} from './observed';
import { countsHere } from './seats';

/**
 * Checks that, when an approval closes, every step whose condition holds has passed with enough approvers, and that no
 * person is counted twice.
 */
export const complete = (observed: Observed): string[] => [
  ...approvalsOf(observed).flatMap((close) =>
    missingSteps(observed, close, close).map((name) => `is approved without its ${name} step`),
  ),
  ...approvalsOf(observed)
    .filter((close) => ![close.readFrom, close.at].some((at) => hasConsentHere(observed, close, at)))
    .map(() => 'is approved by seats that came from another space'),
  ...passedSteps(observed)
    .filter((passed) => !hasQuorum(observed, passed, () => maySilenceApprove(observed, passed)))
    .map(({ index }) => `step ${index} has passed with too few people`),
  ...passedSteps(observed)
    .filter(({ step }) => isLostVote(step))
    .map(({ index }) => `step ${index} has passed against its votes`),
  ...observed.applied.flatMap((decision) => secondVoice(observed, decision)),
];

/**
 * Whether the winner has no votes, or fewer than a rejecting option. After an escalation, one person decides alone, and
 * silence can approve a step in which no one has voted.
 */
function isLostVote({ vote, approvers, closedBecause }: PolledStep): boolean {
  if (vote === undefined || closedBecause === 'escalation') return false;
  if (closedBecause === 'expiry' && approvers.every(({ decision }) => decision !== 'vote')) return false;
  const votesFor = (name = '') => approvers.filter(({ options }) => options?.includes(name)).length;
  const against = vote.options.filter(({ rejects }) => rejects).map(({ name }) => votesFor(name));
  return votesFor(vote.winner) < Math.max(1, ...against);
}

export const maySilenceApprove = ({ plan }: Observed, { index, step, poll }: Passed): boolean =>
  plan.steps[index]?.deadline?.onExpiry === 'approve' && step.dueAt !== undefined && step.dueAt <= poll.at;

const FOR = ['approve', 'vote'];

/**
 * Approvers added by another approver are required on top of the quorum. `consents` returns whether a person's silence
 * counts as approval.
 */
export function hasQuorum(observed: Observed, passed: Passed, consents: (who: string) => boolean): boolean {
  const { index, step, poll } = passed;
  const { quorum, deadline } = observed.plan.steps[index] ?? {};
  if (quorum === undefined) return false;

  const voices = step.approvers.map(({ id, decision = consents(id) ? 'approve' : undefined }) => ({
    id,
    decision: decision === undefined ? undefined : { kind: decision },
  }));
  const commands = commandsOn(observed).filter((each) => each.step === index && each.readFrom <= poll.at);
  const successorOf = (who: string) => commands.reduce((now, { from, to = now }) => (from === now ? to : now), who);
  // A seat can be reassigned again by someone who got it through a replacement.
  const lastHolderOf = (who: string) =>
    commands.reduce(
      (now, { from = '', to = now, at }) => (standingFor(observed, from, at).includes(now) ? to : now),
      who,
    );
  const isHeldBy = (named: string, who: string) =>
    standingFor(observed, who, poll.at).some((each) => [named, successorOf(named), lastHolderOf(named)].includes(each));
  const isEscalatedTo = (who: string, at: number) =>
    deadline?.escalate.some(({ to }) => isHeldBy(to, who) && isEscalationDue(observed, index, to, at));
  const hasDecidedAlone = step.approvers.some(
    ({ id, decision = '', decidedAt = poll.at }) => FOR.includes(decision) && isEscalatedTo(id, decidedAt),
  );
  if (hasDecidedAlone) return true;

  const isOnTop = (who: string) =>
    commands.some((each) => each.who === who && each.isConfirmed && rolesOf(observed, each).join() === 'approver');
  const approvers = voices.filter(({ id, decision }) => !isOnTop(id) && (decision || !isEscalatedTo(id, poll.at)));
  const holderOf = (who: string) =>
    [successorOf(who), who].find((each) => voices.some(({ id }) => id === each)) ??
    voices.find(({ id }) => isHeldBy(who, id))?.id ??
    who;
  const rules = (quorum.type === 'any-of' ? quorum.rules : [quorum]).map((rule) => ({
    ...rule,
    people: rule.people?.map(holderOf),
  }));
  return (
    (isClosedVote(observed, passed) || isApprovedBy({ quorum: { type: 'any-of', rules }, approvers }, undefined)) &&
    voices.every(({ id, decision }) => !isOnTop(id) || [...FOR, 'abstain'].includes(decision?.kind ?? ''))
  );
}

/** Whether a deadline that approves, or a person who needn't wait for the quorum, closed the vote on the votes so far. */
function isClosedVote(observed: Observed, passed: Passed): boolean {
  const { index, step, poll } = passed;
  const isClosedByHand = commandsOn(observed)
    .filter((each) => each.type === 'close-vote' && each.step === index && each.operation === poll.operation)
    .some((each) => rolesOf(observed, { ...each, approvesEarly: true }).length > 0);
  const hasVotes = step.approvers.some(({ decision }) => decision === 'vote');
  return hasVotes && (isClosedByHand || maySilenceApprove(observed, passed));
}

function secondVoice({ plan }: Observed, { step, approver, by, poll }: Applied): string[] {
  const own = decisionsIn(poll).filter((each) => each.by === by);
  const hasDecidedEarlier = own.some((each) => each.step !== step);
  return brokenOf({
    'in two seats': own.filter((each) => each.step === step).length > 1,
    'as a delegate, after an earlier step': hasDecidedEarlier && by !== approver,
    'although it excludes earlier deciders':
      hasDecidedEarlier && plan.steps[step]?.exclude.includes('earlier-deciders'),
  }).map((text) => `${by} decides step ${step} ${text}`);
}

/** Whether each step of an approved approval has its quorum without the seats that don't count at this time. */
export function hasConsentHere(observed: Observed, close: Poll, at: number): boolean {
  const all = passedSteps(observed).filter(({ poll }) => poll.at <= close.at);
  return all
    .filter((passed) => all.findLast(({ index }) => index === passed.index) === passed)
    .every((passed) => {
      const counts = (who: string) => countsHere(observed, passed, who, at);
      if (passed.step.approvers.every(({ id }) => counts(id))) return true;
      const approvers = passed.step.approvers.map((each) => (counts(each.id) ? each : { id: each.id }));
      const consents = (who: string) => counts(who) && maySilenceApprove(observed, passed);
      return hasQuorum(observed, { ...passed, step: { ...passed.step, approvers } }, consents);
    });
}
