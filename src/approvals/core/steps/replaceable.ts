import type { AccountId, PersonId } from '../../../base/shared/brand';
import type { InvolvedPeople } from '../../../site/subjects/core/model';
import { isEscalationBlocked } from '../deadlines/escalate';
import { MAX_PEOPLE } from '../definition';
import type { Approval, Approver, Step } from '../model';
import { passableTurnsOf } from '../turns/turns';
import { hasEmptySeat, inactiveCandidates } from './quorum';
import { exclusionRefusal } from './seat';
import { actingRequester, requestersOf } from './stand-in';
import { countPeople, currentApprovers, deciderOf, isDelegate, isUndecided, listsPeople } from './steps';
import { hasSeatIn, heirOf } from './succession';
import {
  coveredLeaversIn,
  formerOwnSeatsIn,
  isInsteadStandingBy,
  isStuckForLackOfPeople,
  requiredBy,
  vacatedIn,
} from './vacancies';

/**
 * The rules of "Replace everywhere", with which a Jira admin hands a person's work (`from`) to a successor (`to`):
 * which of their roles in an approval can pass on, and who can't take them. `commands/replace.ts` makes the change.
 */

export type ReplaceableRole = {
  readonly step: number;
  /** An `heir` is the successor of an approver who was replaced earlier. `instead` is for a person without a seat yet. */
  readonly role: 'approver' | 'escalation' | 'moderator' | 'heir' | 'instead';
  /** `ahead`: the step or level isn't reached yet. `again`: the role matters only if its step starts over. */
  readonly when: 'now' | 'ahead' | 'again';
};

/**
 * Why the successor can't take a role. `has-place`: they already take part. `full`: the approval has too many people.
 */
export type RoleObstacle = 'requester' | 'has-place' | 'excluded' | 'full';
export type Substitution = { readonly from: AccountId; readonly to: AccountId };

function whenStepRuns({ status }: Step): ReplaceableRole['when'] {
  if (status === 'open' || status === 'returned') return 'now';
  return status === 'waiting' || status === 'resolving' || status === 'left-out' ? 'ahead' : 'again';
}

/** All of the person's roles in steps that could pass on. `neededIn` narrows them to those that have to. */
export function replaceableStepRoles({ status, steps }: Approval, person: AccountId): readonly ReplaceableRole[] {
  if (status !== 'pending') return [];
  return steps.flatMap((step, index) => {
    const whenByRole = {
      approver: whenNeededAsApprover(step, person),
      escalation: whenNeededForEscalation(step, person),
      moderator: whenNeededAsModerator(step, person),
      heir: step.approvers.some((approver) => heirOf(approver) === person) ? 'again' : undefined,
      instead: whenNeededInstead(step, person),
    } as const;
    return ROLES.flatMap((role) => {
      const when = whenByRole[role];
      return when === undefined ? [] : [{ step: index, role, when }];
    });
  });
}

const ROLES = ['approver', 'escalation', 'moderator', 'heir', 'instead'] as const;

function whenNeededAsApprover(step: Step, person: AccountId): ReplaceableRole['when'] | undefined {
  const seat = currentApprovers(step).find(({ id }) => id === person);
  const when = seat?.decision === undefined ? whenStepRuns(step) : 'again';
  const alreadyHasHeir = step.approvers.some((approver) => approver.id === person && heirOf(approver) !== undefined);
  if (when === 'again' && alreadyHasHeir) return undefined;
  return seat !== undefined || isMissedIn(step, person) ? when : undefined;
}

/** Whether the person is no longer asked, although the step still needs their seat filled. */
function isMissedIn(step: Step, person: AccountId): boolean {
  const entry = step.approvers.find(({ id }) => id === person);
  if (entry?.left?.reason === 'reassigned' || entry?.left?.reason === 'removed') return false;
  // Their deactivation has left a seat empty, or the quorum names them.
  if (vacatedIn(step).includes(person) || requiredBy(step.quorum).includes(person)) return true;
  if (isCoveredIn(step, person)) return true;
  if (step.status !== 'open') return false;
  if (entry?.added === 'escalation') {
    // Only the latest level needs a successor, and only if no one is left to decide for it.
    const latestLevel = step.clock?.escalations[step.clock.escalated - 1];
    return latestLevel?.to === person && isEscalationBlocked(step);
  }
  // People who leave the company often drop out of their groups, too. They are missed if that leaves the step stuck.
  if (entry !== undefined) return step.deadlock !== undefined && hasEmptySeat(step);
  // A deactivated person who was never asked is missed only if the step has no one else.
  return inactiveCandidates(step).some(({ id }) => id === person) && currentApprovers(step).length === 0;
}

/** Whether the people of `instead` stand by for the person, who was deactivated or has dropped out of the step's group. */
export function isCoveredIn(step: Step, person: AccountId): boolean {
  if (coveredLeaversIn(step).includes(person)) return true;
  if (step.status !== 'open' || !isInsteadStandingBy(step)) return false;
  const leftAt = formerOwnSeatsIn(step).find(({ id }) => id === person)?.left?.at;
  const isAccountedFor =
    step.excluded.some(({ id }) => id === person) ||
    currentApprovers(step).some(({ inPlaceOf }) => inPlaceOf === person);
  return leftAt !== undefined && leftAt > step.openedAt && !isAccountedFor;
}

/** A person who has a seat hands that over. Listing their successor too would give the seat a second vote. */
function whenNeededInstead(step: Step, person: AccountId): ReplaceableRole['when'] | undefined {
  if (step.instead?.type !== 'user' || !step.instead.people.includes(person)) return undefined;
  const hasHandedOver = step.approvers.some(({ id, successor }) => id === person && successor !== undefined);
  if (hasHandedOver || whenNeededAsApprover(step, person) !== undefined) return undefined;
  if (isStuckForLackOfPeople(step)) return 'now';
  return whenStepRuns(step) === 'again' ? 'again' : 'ahead';
}

const escalationTargetsOf = ({ deadline }: Step): readonly AccountId[] => deadline?.escalate.map(({ to }) => to) ?? [];

function whenNeededForEscalation(step: Step, person: AccountId): ReplaceableRole['when'] | undefined {
  if (!escalationTargetsOf(step).includes(person)) return undefined;
  const clock = 'clock' in step ? step.clock : undefined;
  // Without a clock, no level has passed yet.
  const isAhead = clock?.escalations.slice(clock.escalated).some(({ to }) => to === person) ?? true;
  return isAhead && whenStepRuns(step) !== 'again' ? 'ahead' : 'again';
}

/** The step is the only record of who closed its vote, so that moderator stays. */
function whenNeededAsModerator(step: Step, person: AccountId): ReplaceableRole['when'] | undefined {
  const hasClosedIt = 'because' in step && step.because === 'moderator';
  return step.vote?.moderator === person && !hasClosedIt ? whenStepRuns(step) : undefined;
}

/** The person's role outside the steps. The requester of a direct request is its owner too. */
export function roleOutsideSteps(approval: Approval, person: AccountId): 'requester' | 'owner' | undefined {
  const { status, definition } = approval;
  if (status !== 'pending') return undefined;
  if (actingRequester(approval) === person) return 'requester';
  return definition.owner === person ? 'owner' : undefined;
}

/** Whether an open approval names the person under “Tell others when approved”. */
export const isToBeTold = ({ status, terms }: Approval, person: AccountId): boolean =>
  status === 'pending' && terms.tell?.people?.includes(person) === true;

/**
 * Whether this step can start over. Under `ask-again`, any edit does that. Otherwise it takes a request for changes: in
 * this step or, under `mark`, in any step, because submitting edited content clears the decisions on the old one.
 */
function mayStartOver({ steps, terms }: Approval, index: number): boolean {
  const { onChange } = terms.changes;
  const mayBeReturned = (step: Step | undefined) =>
    step?.allow.requestChanges === true && whenStepRuns(step) !== 'again';
  return onChange === 'ask-again' || (onChange === 'mark' ? steps.some(mayBeReturned) : mayBeReturned(steps[index]));
}

/**
 * The roles that make a replacement necessary: those that matter now or ahead. Only if the person has none, and is
 * neither requester nor owner, do their roles in steps that could start over count.
 */
export function neededIn(approval: Approval, person: AccountId): readonly ReplaceableRole[] {
  const all = replaceableStepRoles(approval, person);
  const certain = all.filter(({ when }) => when !== 'again');
  if (certain.length > 0 || roleOutsideSteps(approval, person) !== undefined) return certain;
  return all.filter(({ step }) => mayStartOver(approval, step));
}

/** Whether there is anything to hand over. After the outcome that can only be a turn, such as to request again. */
export function dependsOn(approval: Approval, person: AccountId): boolean {
  if (approval.status !== 'pending') return passableTurnsOf(approval).some(({ people }) => people.includes(person));
  if (isToBeTold(approval, person)) return true;
  return roleOutsideSteps(approval, person) !== undefined || neededIn(approval, person).length > 0;
}

/** Why `to` can't replace `from` in this approval. It checks neither their account nor their access. */
export function obstacleIn(approval: Approval, swap: Substitution, involved: InvolvedPeople): RoleObstacle | undefined {
  // After the outcome, a successor gets only turns, and no role.
  if (approval.status !== 'pending') return undefined;
  const { from, to } = swap;
  // A person who takes part in a step can't become the requester, because they would decide on their own request.
  const takesPart = () =>
    replaceableStepRoles(approval, to).length > 0 ||
    approval.steps.some((step) => hasSayIn(step, to) || hasSeatOrDelegationIn(step, swap));
  if (approval.requester === from && takesPart()) return 'has-place';
  return neededIn(approval, from)
    .map((heldRole) => obstacleToRole(approval, heldRole, swap, involved))
    .find((obstacle) => obstacle !== undefined);
}

const isApproving = ({ role }: ReplaceableRole): boolean => role === 'approver' || role === 'heir';

/** Whether the successor would be an approver, rather than just an escalation target or a moderator. */
export const passesOnApprover = (approval: Approval, person: AccountId): boolean =>
  neededIn(approval, person).some(isApproving);

/** The steps that have yet to find their approvers in Jira or Confluence, where a replacement changes nothing. */
export function lookupsAheadOf(approval: Approval, person: AccountId): readonly Step[] {
  const approverSteps = neededIn(approval, person).flatMap((heldRole) =>
    isApproving(heldRole) ? [heldRole.step] : [],
  );
  return approval.steps.filter(
    (step, index) => whenStepRuns(step) === 'ahead' && !listsPeople(step) && !approverSteps.includes(index),
  );
}

/**
 * Whether `to` could have a say in several steps afterward, in any role. `lookups` are the later steps that may find
 * them.
 */
export function mayShareSteps(approval: Approval, { from, to }: Substitution, lookups: readonly Step[]): boolean {
  const gained = neededIn(approval, from);
  const heldRoles = [...gained, ...replaceableStepRoles(approval, to).filter(({ when }) => when !== 'again')];
  const steps = approval.steps.filter(
    (step, index) =>
      heldRoles.some((heldRole) => heldRole.step === index) || hasSayIn(step, to) || lookups.includes(step),
  );
  return gained.length > 0 && steps.length > 1;
}

/** Whether this replacement reverses an earlier one: `to` still holds the seat, and `from` is its heir. */
export const reversesReplacement = (approver: Approver, { from, to }: Substitution): boolean =>
  approver.id === to && heirOf(approver) === from;

/** Why `to` can't take this one role. `involved` has the subject's assignee, reporter, and last editor. */
export function obstacleToRole(
  approval: Approval,
  heldRole: ReplaceableRole,
  { from, to }: Substitution,
  involved: InvolvedPeople,
): RoleObstacle | undefined {
  const { role } = heldRole;
  const step = approval.steps[heldRole.step];
  if (step === undefined) return undefined;
  // A reversal gives `to` nothing new: they just keep their seat.
  if (role === 'heir' && step.approvers.some((seat) => reversesReplacement(seat, { from, to }))) return undefined;
  if (requestersOf(approval).includes(to)) return 'requester';
  if (hasConflictingRole(approval, step, heldRole, { from, to })) return 'has-place';

  // The subject doesn't name requesters or earlier deciders. `exclusionRefusal` checks those.
  const isExcludedBySubject = step.exclude.some(
    (exclusion) => exclusion !== 'requester' && exclusion !== 'earlier-deciders' && involved[exclusion] === to,
  );
  if (isExcludedBySubject || exclusionRefusal(approval, step, to) !== undefined) return 'excluded';
  // A replaced approver stays listed, so their successor makes the record grow.
  return isApproving(heldRole) && countPeople(approval) >= MAX_PEOPLE ? 'full' : undefined;
}

/**
 * A new approver must not have a say in any step, because that would turn two signatures into one. A new escalation
 * target only has to be new to this step, and a moderator may have other roles.
 */
function hasConflictingRole({ steps }: Approval, step: Step, heldRole: ReplaceableRole, swap: Substitution): boolean {
  const { to } = swap;
  if (isApproving(heldRole)) {
    // A person of `instead` who stands by for the leaver exchanges that seat for the leaver's.
    const approvers = step.approvers.filter(({ id, isInstead }) => !isInstead || id !== to);
    const ownStep = isCoveredIn(step, swap.from) ? { ...step, approvers } : step;
    return hasSeatOrDelegationIn(ownStep, swap) || steps.some((each) => hasSayIn(each === step ? ownStep : each, to));
  }
  if (heldRole.role !== 'escalation') return false;
  return escalationTargetsOf(step).includes(to) || currentApprovers(step).some(({ id }) => id === to);
}

/**
 * Whether `to` has a seat in the step, or is the delegate of an approver other than `from`. Such a delegate would have
 * to give up that role, leaving the approver without one.
 */
function hasSeatOrDelegationIn(step: Step, { from, to }: Substitution): boolean {
  // Delegations count as of the last lookup. In a step that isn't running, they all count as ended.
  const at = 'staffedAt' in step ? step.staffedAt : Number.POSITIVE_INFINITY;
  const standsIn = step.approvers.some((seat) => seat.id !== from && isUndecided(seat) && isDelegate(seat, to, at));
  return standsIn || hasSeatIn(step, to);
}

/** Whether the person has decided in the step, will inherit a seat there, or is still to be asked. */
export function hasSayIn(step: Step, person: PersonId): boolean {
  if (step.approvers.some((seat) => deciderOf(seat) === person || heirOf(seat) === person)) return true;
  return whenStepRuns(step) !== 'again' && (hasSeatIn(step, person) || requiredBy(step.quorum).includes(person));
}
