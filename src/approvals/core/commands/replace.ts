import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { ApprovalEvent } from '../event';
import { type Approver, MAX_REASON_CHARS, type PendingApproval, type Step } from '../model';
import {
  dependsOn,
  isOwnPlace,
  obstacleAt,
  obstacleIn,
  type PlaceObstacle,
  type ReplaceableRole,
  replaceableIn,
  roleOf,
} from '../steps/replaceable';
import { stepRefusal } from '../steps/seat';
import { actingRequester, withRequester } from '../steps/stand-in';
import { substituteId, withAsked, withLevels, withModerator } from '../steps/substitute';
import { firstRoundOf, handOver, heirOf } from '../steps/succession';
import { type ApprovalTransition, reevaluateSteps, SYSTEM, withStep } from '../transition';

type ReplaceCommand = Extract<ApprovalCommand, { type: 'replace' }>;

const REFUSED: Record<PlaceObstacle, ApprovalRefusal> = {
  requester: 'person-excluded',
  excluded: 'person-excluded',
  'has-place': 'already-asked',
  full: 'too-many-people',
};

/**
 * Gives all of a person's places to someone else, or none of them. Decisions stay, and their places pass on if their
 * step starts over. Allowed only for Jira admins.
 */
export function replace(
  approval: PendingApproval,
  command: ReplaceCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const refusal = refusalOf(approval, command, at);
  if (refusal !== undefined) return err(refusal);

  const { by, from, to, reason, involved } = command;
  // At this point, only places that may never be needed again can still have an obstacle.
  const places = replaceableIn(approval, from).filter((place) => !obstacleAt(approval, place, command, involved));
  const asRequester = actingRequester(approval) === from || undefined;
  const owned = {
    ...approval,
    definition: { ...approval.definition, owner: substituteId(approval.definition.owner, command) },
  };
  const requesters = approval.requester === from ? { ...withRequester(approval, to), requesterSince: at } : {};
  const requested = asRequester ? { ...owned, ...requesters, requesterCheck: undefined } : owned;
  const next = places.reduce((current, place) => replaceAt(current, place, command, at), requested);

  const isAskedNow = ({ role, when }: ReplaceableRole) => role === 'approver' && when === 'now';
  const about = { by: by.id, from, to, reason };
  const others = places.filter((place) => !isAskedNow(place));
  const events: ApprovalEvent[] = places
    .filter(isAskedNow)
    .map(({ step }) => ({ type: 'approver.reassigned', step, ...about }));
  if (others.length > 0 || roleOf(approval, from) !== undefined)
    events.push({
      type: 'person.replaced',
      steps: [...new Set(others.map(({ step }) => step))],
      asRequester,
      ...about,
    });
  return ok(reevaluateSteps({ next, events }, { at, by: SYSTEM }));
}

function refusalOf(approval: PendingApproval, command: ReplaceCommand, at: Instant): ApprovalRefusal | undefined {
  const { by, from, to, reason, involved } = command;
  if (!may(approval, by, 'replace')) return 'not-allowed';
  if (reason.trim() === '') return 'reason-required';
  if (reason.length > MAX_REASON_CHARS) return 'comment-too-long';
  if (from === to || !dependsOn(approval, from)) return 'unchanged';
  if (approval.steps.some((step) => stepRefusal(step, at) === 'step-expired')) return 'step-expired';
  const obstacle = obstacleIn(approval, command, involved);
  return obstacle && REFUSED[obstacle];
}

function replaceAt(
  approval: PendingApproval,
  place: ReplaceableRole,
  command: ReplaceCommand,
  at: Instant,
): PendingApproval {
  const step = approval.steps[place.step];
  if (step === undefined) return approval;
  if (place.role !== 'approver' || !isOnlyListedIn(step, command))
    return withStep(approval, place.step, withLookupDue(replaceIn(step, place, command, at), place, command));

  const approvers = step.approvers.map((each) => ({ ...each, id: substituteId(each.id, command) }));
  const chosen = approval.chosen?.map((each) =>
    each.step === place.step ? { ...each, people: each.people.map((id) => substituteId(id, command)) } : each,
  );
  return withStep({ ...approval, chosen }, place.step, { ...withAsked(step, command), approvers });
}

/** If a step lists the person but hasn't asked anyone yet, it can simply list someone else. */
const isOnlyListedIn = (step: Step, { from }: ReplaceCommand): boolean =>
  (step.status === 'waiting' || step.status === 'resolving' || step.status === 'left-out') &&
  step.places === undefined &&
  step.approvers.some(({ id }) => id === from) &&
  step.approvers.every(({ round, left, added }) => round === 0 && left === undefined && added === undefined);

function replaceIn(step: Step, { role, when }: ReplaceableRole, command: ReplaceCommand, at: Instant): Step {
  const { from, to, reason } = command;
  const successor = { to, by: command.by.id, reason, at };
  const withHeir = (isTheirs: (approver: Approver) => boolean) =>
    step.approvers.map((each) =>
      isTheirs(each) ? { ...each, successor: isOwnPlace(each, command) ? undefined : successor } : each,
    );

  switch (role) {
    case 'moderator':
      return withModerator(step, command);
    case 'escalation':
      return withClockLevels(withLevels(step, command), command);
    case 'heir':
      return { ...step, approvers: withHeir((each) => heirOf(each) === from) };
    case 'approver': {
      const known = step.approvers.find(({ id }) => id === from);
      const place: Approver = { ...(known ?? { id: from, round: 0, delegates: [] }), successor };
      if (when === 'now') return handOver(step, place, { ...successor, round: firstRoundOf(step, to, at) }, at);
      if (when === 'ahead') return handOver(step, place, successor, at);
      const absent: Approver = { ...place, left: { reason: 'inactive', at } };
      return { ...step, approvers: known ? withHeir((each) => each === known) : [...step.approvers, absent] };
    }
  }
}

/** Past escalation levels are left unchanged, because they record who could decide alone. */
function withClockLevels(step: Step, command: ReplaceCommand): Step {
  if ((step.status !== 'open' && step.status !== 'returned') || step.clock === undefined) return step;
  const { escalations, escalated } = step.clock;
  const levels = escalations.map((level, n) =>
    n < escalated ? level : { ...level, to: substituteId(level.to, command) },
  );
  return { ...step, clock: { ...step.clock, escalations: levels } };
}

/** Stops listing the replaced person as inactive, and schedules a lookup for the new person's delegates. */
function withLookupDue(step: Step, { when }: ReplaceableRole, { from }: ReplaceCommand): Step {
  if (when !== 'now' || (step.status !== 'open' && step.status !== 'returned')) return step;
  const excluded = step.excluded.filter(({ id, because }) => id !== from || because !== 'inactive');
  return { ...step, excluded, staffedAt: 0 };
}
