import type { AccountId, Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { ApprovalEvent } from '../event';
import {
  type Approval,
  type Approver,
  type ClosedApproval,
  MAX_REASON_CHARS,
  type PendingApproval,
  type Step,
} from '../model';
import {
  dependsOn,
  isCoveredIn,
  isToBeTold,
  obstacleIn,
  obstacleToRole,
  type ReplaceableRole,
  type RoleObstacle,
  replaceableStepRoles,
  reversesReplacement,
  roleOutsideSteps,
} from '../steps/replaceable';
import { stepRefusal } from '../steps/seat';
import { actingRequester, withRequester } from '../steps/stand-in';
import { LOOKUP_DUE } from '../steps/steps';
import {
  substituteId,
  substituteInApprovers,
  substituteInEscalations,
  substituteInTerms,
  substituteModerator,
} from '../steps/substitute';
import { firstRoundOf, handOver, heirOf } from '../steps/succession';
import { type ApprovalTransition, reevaluateSteps, SYSTEM, withStep } from '../transition';
import { withoutNeedlessInstead } from '../whom-to-ask/instead';

/**
 * "Replace everywhere" in one approval. `steps/replaceable.ts` finds the person's roles, and `when` each one matters:
 * `now`, `ahead` (not reached yet), or `again` (only if its step starts over).
 */

type ReplaceCommand = Extract<ApprovalCommand, { type: 'replace' }>;

const REFUSAL_BY_OBSTACLE: Record<RoleObstacle, ApprovalRefusal> = {
  requester: 'person-excluded',
  excluded: 'person-excluded',
  // The successor already takes part in the approval.
  'has-place': 'already-asked',
  full: 'too-many-people',
};

/**
 * Gives all of a person's roles to someone else, or none of them. Decisions stay, and their seats pass on if their
 * step starts over. Allowed only for Jira admins.
 */
export function replace(
  approval: Approval,
  command: ReplaceCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const refusal = refusalOf(approval, command, at);
  if (refusal !== undefined) return err(refusal);
  if (approval.status !== 'pending') return ok(replaceAfterOutcome(approval, command));

  // An obstacle in a needed role has refused the command. A role that may never be needed again is just skipped. An
  // obstacle is, for example, that the step excludes the successor as the assignee, whom `involved` names.
  const heldRoles = replaceableStepRoles(approval, command.from).filter(
    (heldRole) => !obstacleToRole(approval, heldRole, command, command.involved),
  );
  const next = heldRoles.reduce(
    (current, heldRole) => replaceRole(current, heldRole, command, at),
    replaceOwnerAndRequester({ ...approval, terms: substituteInTerms(approval.terms, command) }, command, at),
  );
  const events = replacementEvents(approval, heldRoles, command);
  return ok(reevaluateSteps({ next, events }, { at, by: SYSTEM }));
}

/** Who requested, edited, and decided stays on record. Only the person's turns go to the successor. */
function replaceAfterOutcome(approval: ClosedApproval, { by, from, to, reason }: ReplaceCommand): ApprovalTransition {
  return {
    next: { ...approval, successors: [...(approval.successors ?? []), { from, to }] },
    events: [{ type: 'person.replaced', steps: [], isAfterOutcome: true, by: by.id, from, to, reason }],
  };
}

function replaceOwnerAndRequester(approval: PendingApproval, command: ReplaceCommand, at: Instant): PendingApproval {
  const { from, to } = command;
  const definition = { ...approval.definition, owner: substituteId(approval.definition.owner, command) };
  // A new owner may be the new stand-in, which the next check finds out.
  const requesterCheck =
    approval.requesterCheck?.standIns && from === approval.definition.owner ? undefined : approval.requesterCheck;
  if (actingRequester(approval) !== from) return { ...approval, definition, requesterCheck };
  // The acting requester can also be the owner, who stands in for a portal customer. The customer then stays.
  // A replaced requester no longer vouches for edits, and an admin can't pass that right on.
  const passiveEditors = approval.passiveEditors?.map((editor) =>
    editor.voucher === from ? { id: editor.id } : editor,
  );
  const requesterFields = passesOnRequester(approval, from)
    ? { ...withRequester(approval, to), requesterSince: at, passiveEditors }
    : {};
  // `requesterCheck` says whether the replaced person's account is active, so the new person needs a new check.
  return { ...approval, definition, ...requesterFields, requesterCheck: undefined };
}

/** Whether replacing this person gives the approval a new requester. */
export const passesOnRequester = (approval: Approval, from: AccountId): boolean =>
  approval.status === 'pending' && approval.requester === from && actingRequester(approval) === from;

/** One event for each seat that is being asked now, and one for all the other roles together. */
function replacementEvents(
  approval: PendingApproval,
  heldRoles: readonly ReplaceableRole[],
  { by, from, to, reason }: ReplaceCommand,
): readonly ApprovalEvent[] {
  const isAskedNow = ({ role, when }: ReplaceableRole) => role === 'approver' && when === 'now';
  const details = { by: by.id, from, to, reason };
  const reassignments = heldRoles
    .filter(isAskedNow)
    .map(({ step }): ApprovalEvent => ({ type: 'approver.reassigned', step, ...details }));
  const otherRoles = heldRoles.filter((heldRole) => !isAskedNow(heldRole));
  const isRequesterOrOwner = roleOutsideSteps(approval, from) !== undefined;
  if (otherRoles.length === 0 && !isRequesterOrOwner) {
    if (!isToBeTold(approval, from)) return reassignments;
    return [...reassignments, { type: 'person.replaced', steps: [], asTold: true, ...details }];
  }

  const steps = [...new Set(otherRoles.map(({ step }) => step))];
  const asRequester = actingRequester(approval) === from || undefined;
  return [...reassignments, { type: 'person.replaced', steps, asRequester, ...details }];
}

function refusalOf(approval: Approval, command: ReplaceCommand, at: Instant): ApprovalRefusal | undefined {
  const { by, from, to, reason, involved } = command;
  // An open approval depends on its requester, its owner, the people to tell, and those whom its steps still need.
  // A closed one depends only on those who have a turn, such as to request approval again after an edit.
  if (approval.status !== 'pending' && !dependsOn(approval, from)) return 'approval-closed';
  if (!may(approval, by, 'replace')) return 'not-allowed';
  if (reason.trim() === '') return 'reason-required';
  if (reason.length > MAX_REASON_CHARS) return 'comment-too-long';
  if (from === to || !dependsOn(approval, from)) return 'unchanged';
  // A deadline that closes its step applies as soon as it passes, even if Baton has yet to close the step.
  if (approval.steps.some((step) => stepRefusal(step, at) === 'step-expired')) return 'step-expired';
  const obstacle = obstacleIn(approval, command, involved);
  return obstacle && REFUSAL_BY_OBSTACLE[obstacle];
}

function replaceRole(
  approval: PendingApproval,
  heldRole: ReplaceableRole,
  command: ReplaceCommand,
  at: Instant,
): PendingApproval {
  const step = approval.steps[heldRole.step];
  if (step === undefined) return approval;
  if (heldRole.role !== 'approver' || !isOnlyListedIn(step, command)) {
    const replaced = withLookupDue(replaceInStep(step, heldRole, command, at), heldRole, command);
    const wasCovered = heldRole.role === 'approver' && isCoveredIn(step, command.from);
    const changed = wasCovered ? withoutNeedlessInstead(approval, heldRole.step, replaced, at) : replaced;
    return withStep(approval, heldRole.step, changed);
  }

  const approvers = step.approvers.map((seat) => ({ ...seat, id: substituteId(seat.id, command) }));
  const chosen = approval.chosen?.map((choice) =>
    choice.step === heldRole.step
      ? { ...choice, people: choice.people.map((id) => substituteId(id, command)) }
      : choice,
  );
  return withStep({ ...approval, chosen }, heldRole.step, { ...substituteInApprovers(step, command), approvers });
}

/**
 * If a step lists the person but hasn't asked anyone yet, it can simply list someone else. A step that isn't open may
 * have been open before an edit or an undo. It then has a count of its seats (`places`), or approvers who were asked
 * again, have left, or were `added` by hand or by an escalation.
 */
const isOnlyListedIn = (step: Step, { from }: ReplaceCommand): boolean =>
  (step.status === 'waiting' || step.status === 'resolving' || step.status === 'left-out') &&
  step.places === undefined &&
  step.approvers.some(({ id }) => id === from) &&
  step.approvers.every(({ round, left, added }) => round === 0 && left === undefined && added === undefined);

function replaceInStep(step: Step, { role, when }: ReplaceableRole, command: ReplaceCommand, at: Instant): Step {
  const { from, to, reason } = command;
  const successor = { to, by: command.by.id, reason, at };
  // A seat that can't pass on yet gets a `successor` (its heir), who takes it when the step starts over.
  const withHeir = (isAffected: (approver: Approver) => boolean) =>
    step.approvers.map((approver) => {
      if (!isAffected(approver)) return approver;
      // If Ben was replaced by Cleo, and now Cleo by Ben, a seat that Ben still holds needs no heir.
      const reversesEarlierReplacement = reversesReplacement(approver, command);
      return { ...approver, successor: reversesEarlierReplacement ? undefined : successor };
    });

  switch (role) {
    // The person who closes a vote.
    case 'moderator':
      return substituteModerator(step, command);
    case 'escalation':
      return replaceInClock(substituteInEscalations(step, command), command);
    case 'instead':
      return substituteInstead(step, command);
    case 'heir':
      return { ...step, approvers: withHeir((approver) => heirOf(approver) === from) };
    case 'approver': {
      const listedSeat = step.approvers.find(({ id }) => id === from);
      // On the old entry, `successor` marks the person as replaced for good, unlike in a plain reassignment. As an
      // argument of `handOver`, it says who gets the seat.
      const seat: Approver = { ...(listedSeat ?? { id: from, round: 0, delegates: [] }), successor };
      // A successor who was a delegate here already has a request. `firstRoundOf` decides if they need a new one.
      if (when === 'now') return handOver(step, seat, { ...successor, round: firstRoundOf(step, to, at) }, at);
      if (when === 'ahead') return handOver(step, seat, successor, at);
      if (listedSeat) return { ...step, approvers: withHeir((approver) => approver === listedSeat) };
      // The step never asked the person, typically because they were deactivated. It needs an entry to carry the
      // successor, and `left` keeps that entry from counting as an approver.
      return { ...step, approvers: [...step.approvers, { ...seat, left: { reason: 'inactive', at } }] };
    }
  }
}

function substituteInstead(step: Step, command: ReplaceCommand): Step {
  if (step.instead?.type !== 'user') return step;
  const people = [...new Set(step.instead.people.map((id) => substituteId(id, command)))];
  return { ...step, instead: { ...step.instead, people } };
}

/**
 * Replaces the person in the escalations that are still to come. The first `escalated` levels have happened, and stay
 * as the record of whom the step was escalated to. Such a person's decision closes the step without a quorum.
 */
function replaceInClock(step: Step, command: ReplaceCommand): Step {
  if ((step.status !== 'open' && step.status !== 'returned') || step.clock === undefined) return step;
  const { escalations, escalated } = step.clock;
  const levels = escalations.map((level, n) =>
    n < escalated ? level : { ...level, to: substituteId(level.to, command) },
  );
  return { ...step, clock: { ...step.clock, escalations: levels } };
}

/** Stops listing the replaced person as inactive, and schedules a lookup for the new person and their delegates. */
function withLookupDue(step: Step, { role, when }: ReplaceableRole, { from }: ReplaceCommand): Step {
  if ((when !== 'now' && role !== 'instead') || (step.status !== 'open' && step.status !== 'returned')) return step;
  const excluded = step.excluded.filter(({ id, because }) => id !== from || because !== 'inactive');
  return { ...step, excluded, staffedAt: LOOKUP_DUE };
}
