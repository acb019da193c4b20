import type { PersonId } from '../../../base/shared/brand';
import type { Quorum } from '../definition';
import type { Approver, Step } from '../model';
import { hasEmptySeat, namesEachPerson } from './quorum';
import { currentApprovers } from './steps';

/** The people named in the quorum. */
export const requiredBy = (quorum: Quorum): readonly PersonId[] =>
  (quorum.type === 'any-of' ? quorum.rules : [quorum]).flatMap((rule) => (rule.type === 'named' ? rule.people : []));

/**
 * The deactivated people whose seats are still empty: the step is short of approvers, or its quorum names them. A
 * person who was deactivated before being asked has a seat only if the step names people one by one, unlike a group.
 */
export function vacatedIn(step: Step): readonly PersonId[] {
  const { approvers, excluded, asks, vote, quorum } = step;
  const dropped = approvers.filter(({ left, added }) => left?.reason === 'inactive' && added !== 'escalation');
  const neverAsked = excluded.filter(
    ({ id, because }) => because === 'inactive' && id !== vote?.moderator && !approvers.some((seat) => seat.id === id),
  );
  const isShortOfApprovers = hasEmptySeat(step) || currentApprovers(step).length === 0;
  return [
    ...dropped.filter(({ id }) => isShortOfApprovers || requiredBy(quorum).includes(id)),
    ...neverAsked.filter(({ id }) => (isShortOfApprovers && namesEachPerson(asks)) || requiredBy(quorum).includes(id)),
  ].map(({ id }) => id);
}

export const hasNoSeat = (step: Step): boolean => currentApprovers(step).length + vacatedIn(step).length === 0;

/** The deactivated person whose empty seat is the next to be filled. */
export const nextVacancyIn = (step: Step): PersonId | undefined =>
  hasEmptySeat(step)
    ? vacatedIn(step).find((id) => !currentApprovers(step).some(({ inPlaceOf }) => inPlaceOf === id))
    : undefined;

/**
 * The seat that a person holds or has vacated. Anyone who was already inactive when the step opened gets an entry, so
 * that they aren't added back if reactivated.
 */
export function heldOrVacatedSeat(step: Step, person: PersonId): Approver | undefined {
  const entry = step.approvers.find(({ id }) => id === person);
  if (entry !== undefined && entry.left === undefined) return entry;
  return vacatedIn(step).includes(person) ? (entry ?? { id: person, round: 0, delegates: [] }) : undefined;
}
