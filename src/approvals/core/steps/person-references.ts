import { type AccountId, accountsAmong, type PersonId } from '../../../base/shared/brand';
import { sourcesIn } from '../../../base/shared/steps/approver-sources';
import type { ApproverSource, Definition, StepDefinition } from '../definition';
import type { Approval, Approver, Step } from '../model';
import { type QuorumInput, quorumResultOf } from './quorum';
import { isToBeTold, neededIn, roleOutsideSteps } from './replaceable';
import { actingRequester } from './stand-in';
import { currentApprovers, hasInsteadSeats, isEscalatedTo, isUndecided } from './steps';
import { coveredLeaversIn, requiredBy, vacatedIn } from './vacancies';

/** Where approvals and definitions depend on a person. */

export type StepRole =
  /** Has yet to decide in a step that is open or returned. */
  | 'approver'
  /** Was dropped from such a step as inactive, and no one has taken over. */
  | 'vacated'
  /** Is named by a step that hasn't asked anyone yet. */
  | 'later'
  /** Has decided in a step that is open or returned, and would be asked again in a new round. */
  | 'decided'
  | 'delegate'
  /** Is named by an escalation level that hasn't passed. */
  | 'escalation'
  | 'moderator'
  /** Is no longer asked, for example after leaving a group, and the step is stuck without them. */
  | 'missed'
  /** Is needed only if the step starts over. */
  | 'again'
  /** Owns the definition, and is notified of its problems. A space's definition acts with its owner's access. */
  | 'owner'
  /** Is told when it is approved. */
  | 'told'
  | 'requester';

type RoleInStep = { readonly step: number; readonly role: StepRole };

type Holder = { readonly id: PersonId; readonly role: StepRole };

/**
 * The person's roles in unfinished steps. Unlike `openRolesIn`, it includes `decided`, but never `missed`, `again`,
 * `owner`, `told`, or `requester`.
 */
export const heldRolesIn = (approval: Approval, person: AccountId): readonly RoleInStep[] =>
  allRolesIn(approval).flatMap(({ id, step, role }) => (id === person ? [{ step, role }] : []));

/**
 * Where the approval may still need the person, for the rows of their page. Never empty if a replacement would change
 * the approval. No step waits for the owner or a person to tell, so they are listed as such only if they have no
 * other role.
 */
export function openRolesIn(approval: Approval, person: AccountId): readonly RoleInStep[] {
  const role: StepRole | undefined =
    roleOutsideSteps(approval, person) ?? (isToBeTold(approval, person) ? 'told' : undefined);
  // These roles belong to no step, so they are listed under the first.
  const approvalRoles = role === undefined ? [] : [{ step: 0, role }];
  const stepRoles = heldRolesIn(approval, person).filter((held) => held.role !== 'decided');
  const requesterRoles = role === 'requester' ? approvalRoles : [];
  if (stepRoles.length > 0) return [...requesterRoles, ...stepRoles];

  // No step waits for the person, but one may be stuck without them, or need them if it starts over.
  const [neededRole] = neededIn(approval, person);
  if (neededRole === undefined) return approvalRoles;
  if (neededRole.when === 'again') return [...requesterRoles, { step: neededRole.step, role: 'again' }];
  return [...requesterRoles, { step: neededRole.step, role: neededRole.role === 'instead' ? 'later' : 'missed' }];
}

/** Everyone who may have an open role. */
export const peopleInApproval = (approval: Approval): readonly AccountId[] =>
  distinctAccountsOf([
    ...allRolesIn(approval),
    ...approval.steps.flatMap(everyoneIn),
    { id: approval.definition.owner },
    { id: actingRequester(approval) },
    ...toHolders('told', approval.terms.tell?.people ?? []),
  ]);

const everyoneIn = (step: Step): readonly { readonly id: PersonId }[] => [
  ...step.approvers.flatMap(({ id, successor }) => (successor ? [{ id }, { id: successor.to }] : [{ id }])),
  ...step.excluded,
  ...toHolders('later', step.instead?.type === 'user' ? step.instead.people : []),
  ...overseersOf(step),
];

const distinctAccountsOf = (holders: readonly { readonly id: PersonId }[]): readonly AccountId[] => [
  ...new Set(accountsAmong(holders.map(({ id }) => id))),
];

function allRolesIn({ status, steps }: Approval): readonly (Holder & RoleInStep)[] {
  if (status !== 'pending') return [];
  return steps.flatMap((step, index) => holdersIn(step).map((holder) => ({ ...holder, step: index })));
}

const toHolders = (role: StepRole, people: readonly PersonId[]): readonly Holder[] =>
  [...new Set(people)].map((id) => ({ id, role }));

const idsOf = (people: readonly { readonly id: PersonId }[]): readonly PersonId[] => people.map(({ id }) => id);

function holdersIn(step: Step): readonly Holder[] {
  const seats = currentApprovers(step);
  switch (step.status) {
    case 'open':
    case 'returned': {
      const awaited = seats.filter(({ decision }) => decision === undefined);
      // Ended delegations stay listed. The time of the last lookup serves as the current time.
      const delegates = awaited.flatMap((seat) => seat.delegates).filter(({ until }) => until > step.staffedAt);
      return [
        ...toHolders('approver', idsOf(awaited)),
        ...toHolders('vacated', [...vacatedIn(step), ...coveredLeaversIn(step)]),
        // With a `successor`, a new round would ask that person instead.
        ...toHolders('decided', idsOf(seats.filter(({ decision, successor }) => decision && !successor))),
        ...toHolders('delegate', idsOf(delegates)),
        ...overseersOf(step, step.clock?.escalations.slice(step.clock.escalated)),
      ];
    }
    case 'waiting':
    case 'resolving':
    case 'left-out':
      // A left-out step can still join. `requiredBy` lists the people whom the quorum names.
      return [...toHolders('later', [...idsOf(seats), ...requiredBy(step.quorum)]), ...overseersOf(step)];
    case 'approved':
    case 'rejected':
    case 'skipped':
    case 'expired':
      return [];
  }
}

/** The step's escalation targets and its moderator. `levels` defaults to all escalation levels. */
function overseersOf({ deadline, vote }: Step, levels?: readonly { readonly to: AccountId }[]): readonly Holder[] {
  const escalations = (levels ?? deadline?.escalate ?? []).map(({ to }) => to);
  return [...toHolders('escalation', escalations), ...toHolders('moderator', vote?.moderator ? [vote.moderator] : [])];
}

/** Whether the step can't pass unless this person acts, or someone takes their place. */
export function isNeeded(step: Step, role: StepRole, person: PersonId): boolean {
  switch (role) {
    case 'moderator':
      return true;
    case 'missed':
      return step.status === 'open' && step.deadlock !== undefined;
    case 'again':
    case 'owner':
    case 'told':
    case 'requester':
    case 'decided':
    case 'delegate':
    case 'escalation':
      return false;
    case 'later':
      return cannotPassWithout(step, person) && !wouldInsteadCover(step);
    case 'approver':
    case 'vacated': {
      const clock = 'clock' in step ? step.clock : undefined;
      const canAnotherDecideAlone = step.approvers.some(
        (seat) => seat.id !== person && isUndecided(seat) && isEscalatedTo({ clock }, seat),
      );
      return !canAnotherDecideAlone && cannotPassWithout(step, person) && !wouldInsteadCover(step);
    }
  }
}

/** Whether the people of `instead` can still join and fill a seat. Only a lookup can tell that none of them is active. */
function wouldInsteadCover(step: Step): boolean {
  const { instead, quorum, excluded } = step;
  if (instead === undefined || quorum.type === 'named' || hasInsteadSeats(step)) return false;
  if (step.status === 'open' && step.deadlock !== undefined) return false;
  const taken = [...currentApprovers(step), ...excluded];
  return instead.type !== 'user' || instead.people.some((person) => !taken.some(({ id }) => id === person));
}

function cannotPassWithout(step: QuorumInput & Pick<Step, 'vote'>, person: PersonId): boolean {
  const { approvers, quorum, vote } = step;
  // The approvers of a group or a field aren't known before their step opens, so the person has their role from the
  // quorum. A `named` one needs each of its people, while `any-of` may be met by another rule.
  if (approvers.length === 0 && step.excluded.length === 0) return quorum.type === 'named';
  // A moderator closes the vote, whatever the quorum says.
  if (vote?.moderator !== undefined) return currentApprovers(step).every(({ id }) => id === person);
  // Evaluate the quorum as if the person were deactivated. With `fail`, a step that can't pass would count as open for
  // as long as it could still be rejected.
  const withoutPerson = approvers.map(
    (seat): Approver => (seat.id === person ? { ...seat, ineligible: 'inactive' } : seat),
  );
  const quorumResult = quorumResultOf({ ...step, approvers: withoutPerson, quorum: { ...quorum, fail: undefined } });
  return quorumResult === 'out-of-reach' || quorumResult === 'rejected';
}

/** `required` means that the quorum names the person. */
type DefinedRole = 'approver' | 'required' | 'instead' | 'escalation' | 'moderator';

type RoleInDefinition =
  { readonly role: 'owner' } | { readonly role: 'told' } | { readonly role: DefinedRole; readonly step: number };

const peopleOf = (source?: ApproverSource): readonly AccountId[] => (source?.type === 'user' ? source.people : []);

/** Whom the step asks, or each row of its table. */
const askedSources = ({ asks }: StepDefinition): readonly ApproverSource[] =>
  sourcesIn({ asks }).map(({ source }) => source);

export const sourcesListing = (step: StepDefinition, person: AccountId): readonly ApproverSource[] =>
  askedSources(step).filter((source) => peopleOf(source).includes(person));

function definedRolesIn({ owner, steps, terms }: Definition): readonly { id: PersonId; heldRole: RoleInDefinition }[] {
  const inSteps = steps.flatMap((step, index) => {
    const withRole = (role: DefinedRole, people: readonly PersonId[]) =>
      [...new Set(people)].map((id) => ({ id, heldRole: { role, step: index } }));
    return [
      ...withRole('approver', askedSources(step).flatMap(peopleOf)),
      ...withRole('instead', peopleOf(step.instead)),
      ...withRole('required', requiredBy(step.quorum)),
      ...withRole('escalation', step.deadline?.escalate.map(({ to }) => to) ?? []),
      ...withRole('moderator', step.vote?.moderator ? [step.vote.moderator] : []),
    ];
  });
  const told = (terms.tell?.people ?? []).map((id) => ({ id, heldRole: { role: 'told' } as const }));
  return [...inSteps, ...told, { id: owner, heldRole: { role: 'owner' } }];
}

export const rolesInDefinition = (definition: Definition, person: AccountId): readonly RoleInDefinition[] =>
  definedRolesIn(definition).flatMap(({ id, heldRole }) => (id === person ? [heldRole] : []));

export const peopleInDefinition = (definition: Definition): readonly AccountId[] =>
  distinctAccountsOf(definedRolesIn(definition));

/** Whether a new approval of this definition can't pass the step without the person, for at least one row of a table. */
export function isNeededByDefinition(step: StepDefinition, role: DefinedRole, person: AccountId): boolean {
  if (role === 'instead') return false;
  const relevant = role === 'approver' ? sourcesListing(step, person) : askedSources(step);
  return relevant.some((asks) => {
    const approvers = peopleOf(asks).map((id) => ({ id, round: 0, delegates: [] }));
    const waiting: Step = { ...step, asks, status: 'waiting', approvers, excluded: [] };
    return isNeeded(waiting, role === 'approver' || role === 'required' ? 'later' : role, person);
  });
}
