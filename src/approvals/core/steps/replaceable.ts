import type { AccountId, PersonId } from '../../../base/shared/brand';
import type { InvolvedPeople } from '../../../site/subjects/core/model';
import { isEscalationBlocked } from '../deadlines/escalate';
import { MAX_PEOPLE } from '../definition';
import type { Approval, Approver, Step } from '../model';
import { hasEmptySeat } from './quorum';
import { exclusionRefusal } from './seat';
import { actingRequester, requestersOf } from './stand-in';
import { countPeople, currentApprovers, deciderOf, isDelegate, isUndecided, listsPeople } from './steps';
import { hasSeatIn, heirOf } from './succession';
import { requiredBy, vacatedIn } from './vacancies';

/** Which of a person's roles in an approval can pass to someone else, and who can't take them. */

export type ReplaceableRole = {
  readonly step: number;
  /** An `heir` is the successor of an approver who was replaced earlier. */
  readonly role: 'approver' | 'escalation' | 'moderator' | 'heir';
  /** `ahead`: the step or level isn't reached yet. `again`: the role matters only if its step starts over. */
  readonly when: 'now' | 'ahead' | 'again';
};

export type RoleObstacle = 'requester' | 'has-place' | 'excluded' | 'full';
export type Substitution = { readonly from: AccountId; readonly to: AccountId };

function timeOf({ status }: Step): ReplaceableRole['when'] {
  if (status === 'open' || status === 'returned') return 'now';
  return status === 'waiting' || status === 'resolving' || status === 'left-out' ? 'ahead' : 'again';
}

export function replaceableIn({ status, steps }: Approval, person: AccountId): readonly ReplaceableRole[] {
  if (status !== 'pending') return [];
  return steps.flatMap((each, step) => {
    const times = {
      approver: approverTimeOf(each, person),
      escalation: escalationTimeOf(each, person),
      moderator: moderatorTimeOf(each, person),
      heir: each.approvers.some((approver) => heirOf(approver) === person) ? 'again' : undefined,
    } as const;
    return ROLES.flatMap((role) => {
      const when = times[role];
      return when === undefined ? [] : [{ step, role, when }];
    });
  });
}

const ROLES = ['approver', 'escalation', 'moderator', 'heir'] as const;

function approverTimeOf(step: Step, person: AccountId): ReplaceableRole['when'] | undefined {
  const own = currentApprovers(step).find(({ id }) => id === person);
  const when = own?.decision === undefined ? timeOf(step) : 'again';
  if (when === 'again' && step.approvers.some((each) => each.id === person && heirOf(each) !== undefined))
    return undefined;
  return own !== undefined || isMissedIn(step, person) ? when : undefined;
}

/** Whether the person is no longer asked, although the step still needs their seat filled. */
function isMissedIn(step: Step, person: AccountId): boolean {
  const entry = step.approvers.find(({ id }) => id === person);
  if (entry?.left?.reason === 'reassigned' || entry?.left?.reason === 'removed') return false;
  if (vacatedIn(step).includes(person) || requiredBy(step.quorum).includes(person)) return true;
  if (step.status !== 'open') return false;
  if (entry?.added === 'escalation')
    return step.clock?.escalations[step.clock.escalated - 1]?.to === person && isEscalationBlocked(step);
  // People who leave are often taken out of their groups, too.
  if (entry !== undefined) return step.deadlock !== undefined && hasEmptySeat(step);
  const isInactive = step.excluded.some(({ id, because }) => id === person && because === 'inactive');
  return isInactive && person !== step.vote?.moderator && currentApprovers(step).length === 0;
}

const definedLevelsOf = ({ deadline }: Step): readonly AccountId[] => deadline?.escalate.map(({ to }) => to) ?? [];

function escalationTimeOf(step: Step, person: AccountId): ReplaceableRole['when'] | undefined {
  if (!definedLevelsOf(step).includes(person)) return undefined;
  const clock = 'clock' in step ? step.clock : undefined;
  const isAhead = clock?.escalations.slice(clock.escalated).some(({ to }) => to === person) ?? true;
  return isAhead && timeOf(step) !== 'again' ? 'ahead' : 'again';
}

/** The step is the only record of who closed its vote, so that moderator stays. */
function moderatorTimeOf(step: Step, person: AccountId): ReplaceableRole['when'] | undefined {
  const hasClosedIt = 'because' in step && step.because === 'moderator';
  return step.vote?.moderator === person && !hasClosedIt ? timeOf(step) : undefined;
}

/** The person's role outside the steps. The requester of a direct request is its owner too. */
export function roleOf(approval: Approval, person: AccountId): 'requester' | 'owner' | undefined {
  const { status, definition } = approval;
  if (status !== 'pending') return undefined;
  if (actingRequester(approval) === person) return 'requester';
  return definition.owner === person ? 'owner' : undefined;
}

/** Whether an edit or a request for changes can make this step start over. */
function mayStartOver({ steps, terms }: Approval, index: number): boolean {
  const { onChange } = terms.changes;
  const mayBeReturned = (step: Step | undefined) => step?.allow.requestChanges === true && timeOf(step) !== 'again';
  return onChange === 'ask-again' || (onChange === 'mark' ? steps.some(mayBeReturned) : mayBeReturned(steps[index]));
}

/** The roles that make a replacement necessary in this approval. */
export function neededIn(approval: Approval, person: AccountId): readonly ReplaceableRole[] {
  const all = replaceableIn(approval, person);
  const certain = all.filter(({ when }) => when !== 'again');
  if (certain.length > 0 || roleOf(approval, person) !== undefined) return certain;
  return all.filter(({ step }) => mayStartOver(approval, step));
}

export const dependsOn = (approval: Approval, person: AccountId): boolean =>
  roleOf(approval, person) !== undefined || neededIn(approval, person).length > 0;

/** Why `to` can't replace `from` in this approval. It checks neither their account nor their access. */
export function obstacleIn(approval: Approval, swap: Substitution, involved: InvolvedPeople): RoleObstacle | undefined {
  const { from, to } = swap;
  // The new requester would decide on their own request.
  const takesPart = () =>
    replaceableIn(approval, to).length > 0 ||
    approval.steps.some((step) => hasSayIn(step, to) || isNamedIn(step, swap));
  if (approval.requester === from && takesPart()) return 'has-place';
  return neededIn(approval, from)
    .map((heldRole) => obstacleAt(approval, heldRole, swap, involved))
    .find((each) => each !== undefined);
}

const isApproving = ({ role }: ReplaceableRole): boolean => role === 'approver' || role === 'heir';

/** Whether the successor would be an approver, rather than just an escalation target or a moderator. */
export const passesOnApprover = (approval: Approval, person: AccountId): boolean =>
  neededIn(approval, person).some(isApproving);

/** The steps that have yet to find their approvers in Jira or Confluence, where a replacement changes nothing. */
export function lookupsAheadOf(approval: Approval, person: AccountId): readonly Step[] {
  const own = neededIn(approval, person).flatMap((heldRole) => (isApproving(heldRole) ? [heldRole.step] : []));
  return approval.steps.filter((step, index) => timeOf(step) === 'ahead' && !listsPeople(step) && !own.includes(index));
}

/**
 * Whether `to` could have a say in several steps afterward, in any role. `lookups` are the later steps that may find
 * them.
 */
export function mayShareSteps(approval: Approval, { from, to }: Substitution, lookups: readonly Step[]): boolean {
  const gained = neededIn(approval, from);
  const heldRoles = [...gained, ...replaceableIn(approval, to).filter(({ when }) => when !== 'again')];
  const steps = approval.steps.filter(
    (step, index) =>
      heldRoles.some((heldRole) => heldRole.step === index) || hasSayIn(step, to) || lookups.includes(step),
  );
  return gained.length > 0 && steps.length > 1;
}

/** Whether `to` still holds this seat, which an earlier replacement has promised to `from`. */
export const isOwnSeat = (approver: Approver, { from, to }: Substitution): boolean =>
  approver.id === to && heirOf(approver) === from;

export function obstacleAt(
  approval: Approval,
  heldRole: ReplaceableRole,
  { from, to }: Substitution,
  involved: InvolvedPeople,
): RoleObstacle | undefined {
  const { role } = heldRole;
  const step = approval.steps[heldRole.step];
  if (step === undefined) return undefined;
  if (role === 'heir' && step.approvers.some((each) => isOwnSeat(each, { from, to }))) return undefined;
  if (requestersOf(approval).includes(to)) return 'requester';
  const approves = isApproving(heldRole);
  const isAlreadyInvolved = approves
    ? isNamedIn(step, { from, to }) || approval.steps.some((each) => hasSayIn(each, to))
    : role === 'escalation' && [...definedLevelsOf(step), ...currentApprovers(step).map(({ id }) => id)].includes(to);
  if (isAlreadyInvolved) return 'has-place';

  const isInvolved = step.exclude.some(
    (each) => each !== 'requester' && each !== 'earlier-deciders' && involved[each] === to,
  );
  if (isInvolved || exclusionRefusal(approval, step, to) !== undefined) return 'excluded';
  return approves && countPeople(approval) >= MAX_PEOPLE ? 'full' : undefined;
}

/** Another approver's delegate would have to give up that role, leaving the approver without a delegate. */
function isNamedIn(step: Step, { from, to }: Substitution): boolean {
  const at = 'staffedAt' in step ? step.staffedAt : Number.POSITIVE_INFINITY;
  const standsIn = step.approvers.some((each) => each.id !== from && isUndecided(each) && isDelegate(each, to, at));
  return standsIn || hasSeatIn(step, to);
}

/** Counts every step, because one person in two steps would turn two signatures into one. */
export function hasSayIn(step: Step, person: PersonId): boolean {
  if (step.approvers.some((each) => deciderOf(each) === person || heirOf(each) === person)) return true;
  return timeOf(step) !== 'again' && (hasSeatIn(step, person) || requiredBy(step.quorum).includes(person));
}
