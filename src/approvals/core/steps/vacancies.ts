import type { PersonId } from '../../../base/shared/brand';
import type { Quorum } from '../definition';
import type { Approver, Step } from '../model';
import { hasEmptySeat, inactiveCandidates, isInsteadSeat, namesEachPerson } from './quorum';
import { currentApprovers, hasInsteadSeats } from './steps';

/**
 * A step keeps its number of seats when an approver is deactivated. If Ana and Ben must both approve, and Ben is
 * deactivated before he decides, the step has two seats and one approver. `hasEmptySeat` only compares these counts,
 * and this file works out whose seat is empty. Being a moderator, or being added by an escalation, gives no such seat.
 */

/** The people named in the quorum. */
export const requiredBy = (quorum: Quorum): readonly PersonId[] =>
  (quorum.type === 'any-of' ? quorum.rules : [quorum]).flatMap((rule) => (rule.type === 'named' ? rule.people : []));

/**
 * The deactivated people whose seats can be reassigned or removed: all of them while the step is short of approvers,
 * and otherwise those whom its quorum names. So Ben stays listed after Cleo is added in his place, if another seat is
 * empty. A group member who was deactivated before being asked never had a seat, and counts only if the quorum names
 * them.
 */
export function vacatedIn(step: Step): readonly PersonId[] {
  const { approvers, asks, quorum } = step;
  const dropped = approvers.filter(({ left, added }) => left?.reason === 'inactive' && added !== 'escalation');
  const neverAsked = inactiveCandidates(step).filter(({ id }) => !approvers.some((seat) => seat.id === id));
  // A step can have no seats at all, and so no empty one, such as when its group had no active member.
  const isShortOfApprovers = hasEmptySeat(step) || currentApprovers(step).length === 0;
  return [
    ...dropped.filter(({ id }) => isShortOfApprovers || requiredBy(quorum).includes(id)),
    ...neverAsked.filter(({ id }) => (isShortOfApprovers && namesEachPerson(asks)) || requiredBy(quorum).includes(id)),
  ].map(({ id }) => id);
}

/** Includes an objection that a new round has cleared, or that Baton had to refuse. */
export const hasAnswered = ({ decision, hasObjected, objectedIn }: Approver): boolean =>
  decision !== undefined || hasObjected === true || objectedIn !== undefined;

/** Once a person of `instead` has answered or passed their seat on, they all stay, even if the own approvers are back. */
export const hasInsteadActed = ({ approvers }: Step): boolean =>
  approvers.some((seat) => seat.isInstead && (hasAnswered(seat) || seat.left?.reason === 'reassigned'));

/** Whether the people of `instead` are in the step, but would still give way to its own approvers. */
export const isInsteadStandingBy = (step: Step): boolean => hasInsteadSeats(step) && !hasInsteadActed(step);

/** The deactivated approvers whose seats the people of `instead` fill until a successor takes them. */
export function coveredLeaversIn(step: Step): readonly PersonId[] {
  if (!isInsteadStandingBy(step)) return [];
  const dropped = formerOwnSeatsIn(step).filter(({ left }) => left?.reason === 'inactive');
  return [...dropped, ...neverAskedLeaversIn(step)].map(({ id }) => id).filter((id) => !isFilledByHand(step, id));
}

/** How many seats the step's own approvers have left empty. It may count too many, but never too few. */
export const countOwnVacancies = (step: Step): number =>
  [...formerOwnSeatsIn(step), ...neverAskedLeaversIn(step)].filter(({ id }) => !isFilledByHand(step, id)).length;

/** The step's own seats that ended without an admin's doing. */
export const formerOwnSeatsIn = (step: Step): readonly Approver[] =>
  step.approvers.filter((seat) => {
    const hasEnded = seat.left?.reason === 'inactive' || seat.left?.reason === 'no-longer-named';
    return hasEnded && seat.added !== 'escalation' && !isInsteadSeat(step, seat);
  });

const neverAskedLeaversIn = (step: Step): Step['excluded'] =>
  namesEachPerson(step.asks)
    ? inactiveCandidates(step).filter(({ id }) => !step.approvers.some((seat) => seat.id === id))
    : [];

const isFilledByHand = (step: Step, person: PersonId): boolean =>
  currentApprovers(step).some(({ inPlaceOf }) => inPlaceOf === person);

export const hasNoSeat = (step: Step): boolean => currentApprovers(step).length + vacatedIn(step).length === 0;

/**
 * The deactivated person whom the next approver added to the quorum replaces, and names in `inPlaceOf`. Without an
 * empty seat, that approver gets a new one and replaces no one.
 */
export const nextVacancyIn = (step: Step): PersonId | undefined =>
  hasEmptySeat(step)
    ? vacatedIn(step).find((id) => !currentApprovers(step).some(({ inPlaceOf }) => inPlaceOf === id))
    : undefined;

/**
 * The seat that a person holds or has vacated. A person who was never asked isn't in `approvers`, so this makes up an
 * entry (`round` counts repeated requests, from 0). Once a command stores it as reassigned or removed, lookups don't
 * add the person back, even if they are reactivated.
 */
export function heldOrVacatedSeat(step: Step, person: PersonId): Approver | undefined {
  const entry = step.approvers.find(({ id }) => id === person);
  if (entry !== undefined && entry.left === undefined) return entry;
  return vacatedIn(step).includes(person) ? (entry ?? { id: person, round: 0, delegates: [] }) : undefined;
}

/** Everyone whose seat an admin can give to someone else, as long as it has no decision. */
export const reassignableIn = (step: Step): readonly PersonId[] => [
  ...new Set([
    ...currentApprovers(step).map(({ id }) => id),
    ...vacatedIn(step),
    ...coveredLeaversIn(step),
    ...requiredButNotAsked(step),
  ]),
];

export function reassignableSeat(step: Step, person: PersonId): Approver | undefined {
  if (!reassignableIn(step).includes(person)) return undefined;
  return step.approvers.find(({ id }) => id === person) ?? { id: person, round: 0, delegates: [] };
}

/**
 * The people whom a stuck step's quorum names, although they are excluded or have left its group. Adding others doesn't
 * help, so their part has to be reassigned.
 */
function requiredButNotAsked(step: Step): readonly PersonId[] {
  if (!isStuckForLackOfPeople(step)) return [];
  const isAccountedFor = (person: PersonId): boolean =>
    step.approvers.some(({ id, left }) => id === person && left?.reason !== 'no-longer-named');
  return requiredBy(step.quorum).filter((person) => !isAccountedFor(person));
}

/** Whether the step is stuck for lack of people, rather than by a tie or a failed lookup. */
export function isStuckForLackOfPeople(step: Step): boolean {
  const reason = step.status === 'open' ? step.deadlock?.reason : undefined;
  return reason === 'nobody-to-ask' || reason === 'nobody-active' || reason === 'quorum-out-of-reach';
}
