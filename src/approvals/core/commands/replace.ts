import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { ApprovalEvent } from '../event';
import { type Approver, MAX_REASON_CHARS, type PendingApproval, type Step } from '../model';
import {
  dependsOn,
  isOwnSeat,
  obstacleAt,
  obstacleIn,
  type ReplaceableRole,
  type RoleObstacle,
  replaceableIn,
  roleOf,
} from '../steps/replaceable';
import { stepRefusal } from '../steps/seat';
import { actingRequester, withRequester } from '../steps/stand-in';
import { substituteId, substituteInApprovers, substituteInEscalations, substituteModerator } from '../steps/substitute';
import { firstRoundOf, handOver, heirOf } from '../steps/succession';
import { type ApprovalTransition, reevaluateSteps, SYSTEM, withStep } from '../transition';

type ReplaceCommand = Extract<ApprovalCommand, { type: 'replace' }>;

const REFUSED: Record<RoleObstacle, ApprovalRefusal> = {
  requester: 'person-excluded',
  excluded: 'person-excluded',
  'has-place': 'already-asked',
  full: 'too-many-people',
};

/**
 * Gives all of a person's roles to someone else, or none of them. Decisions stay, and their seats pass on if their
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
  // At this point, only roles that may never be needed again can still have an obstacle.
  const heldRoles = replaceableIn(approval, from).filter(
    (heldRole) => !obstacleAt(approval, heldRole, command, involved),
  );
  const asRequester = actingRequester(approval) === from || undefined;
  const owned = {
    ...approval,
    definition: { ...approval.definition, owner: substituteId(approval.definition.owner, command) },
  };
  const requesters = approval.requester === from ? { ...withRequester(approval, to), requesterSince: at } : {};
  const requested = asRequester ? { ...owned, ...requesters, requesterCheck: undefined } : owned;
  const next = heldRoles.reduce((current, heldRole) => replaceAt(current, heldRole, command, at), requested);

  const isAskedNow = ({ role, when }: ReplaceableRole) => role === 'approver' && when === 'now';
  const about = { by: by.id, from, to, reason };
  const others = heldRoles.filter((heldRole) => !isAskedNow(heldRole));
  const events: ApprovalEvent[] = heldRoles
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
  heldRole: ReplaceableRole,
  command: ReplaceCommand,
  at: Instant,
): PendingApproval {
  const step = approval.steps[heldRole.step];
  if (step === undefined) return approval;
  if (heldRole.role !== 'approver' || !isOnlyListedIn(step, command))
    return withStep(approval, heldRole.step, withLookupDue(replaceIn(step, heldRole, command, at), heldRole, command));

  const approvers = step.approvers.map((each) => ({ ...each, id: substituteId(each.id, command) }));
  const chosen = approval.chosen?.map((each) =>
    each.step === heldRole.step ? { ...each, people: each.people.map((id) => substituteId(id, command)) } : each,
  );
  return withStep({ ...approval, chosen }, heldRole.step, { ...substituteInApprovers(step, command), approvers });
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
      isTheirs(each) ? { ...each, successor: isOwnSeat(each, command) ? undefined : successor } : each,
    );

  switch (role) {
    case 'moderator':
      return substituteModerator(step, command);
    case 'escalation':
      return withClockLevels(substituteInEscalations(step, command), command);
    case 'heir':
      return { ...step, approvers: withHeir((each) => heirOf(each) === from) };
    case 'approver': {
      const known = step.approvers.find(({ id }) => id === from);
      const seat: Approver = { ...(known ?? { id: from, round: 0, delegates: [] }), successor };
      if (when === 'now') return handOver(step, seat, { ...successor, round: firstRoundOf(step, to, at) }, at);
      if (when === 'ahead') return handOver(step, seat, successor, at);
      const absent: Approver = { ...seat, left: { reason: 'inactive', at } };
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
