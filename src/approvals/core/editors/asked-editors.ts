import type { AccountId, PersonId } from '../../../base/shared/brand';
import type { Approval, Approver, Step } from '../model';
import { countsEveryone, inactiveCandidates, namesEachPerson } from '../steps/quorum';
import { requestersOf, unapprovedEditorsOf } from '../steps/stand-in';
import { passiveEditorsOf } from './passive-editors';

/**
 * An edit never costs an approver their power to say no. If Ben and Cleo must both approve, and Ben fixes a typo, he
 * counts as a requester. He is still asked, and his objection counts. His consent counts as an abstention, so that no one
 * approves their own edit. For everything but his own answer, he is excluded like any requester.
 */

/** `last-editor` excludes all editors anyway, so it then makes no difference who asks again. */
export const excludesOnlyRequester = ({ exclude }: Pick<Step, 'exclude'>): boolean =>
  exclude.includes('requester') && !exclude.includes('last-editor');

/** The editors whom the step asks if it names them. Only a quorum that counts everyone promises each a say. */
export function askedEditorsOf(approval: Approval, step: Step): readonly PersonId[] {
  if (!excludesOnlyRequester(step) || !countsEveryone(step.quorum)) return [];
  const hasOnlyEscalation = (editor: PersonId): boolean =>
    step.approvers.some(({ id, added, left }) => id === editor && added === 'escalation' && left === undefined);
  return editorsAmongRequesters(approval).filter((editor) => !hasOnlyEscalation(editor));
}

export const isAskedAsEditor = (approval: Approval, step: Step, person: PersonId): boolean =>
  askedEditorsOf(approval, step).includes(person);

/** The requesters and former requesters whose part in the request comes from an edit. */
export function editorsAmongRequesters(approval: Approval): readonly AccountId[] {
  const { afterEdit, firstRequester, requester, editors, earlierEditors, formerEditors = [] } = approval;
  // The author of a page that was never approved is an ordinary requester, and so is their successor.
  const isThereForEdit = (id: AccountId): boolean =>
    afterEdit !== undefined || (firstRequester !== undefined && id !== firstRequester && id !== requester);
  const allEditors = [
    ...unapprovedEditorsOf({ editors, earlierEditors }).filter(isThereForEdit),
    ...passiveEditorsOf(approval).map(({ id }) => id),
    ...formerEditors,
  ];
  return requestersOf(approval).filter((id) => allEditors.includes(id));
}

/** Brings `isEditor` up to date in each seat. */
export function withEditorsMarked<S extends Step>(approval: Approval, step: S): S {
  const editors = askedEditorsOf(approval, step);
  const approvers = step.approvers.map((seat): Approver => {
    const isEditor = (seat.left === undefined && editors.includes(seat.id)) || undefined;
    return isEditor === seat.isEditor ? seat : { ...seat, isEditor };
  });
  return { ...step, approvers };
}

/**
 * The number of editors whom a lookup has brought into an open step that kept no seat for them. Each needs a new seat.
 * In a leaver's empty one, their abstention would let the step pass with one approval less.
 */
export function countJoinedEditors(before: Step, after: Step): number {
  const hadSeat = (editor: PersonId): boolean =>
    before.approvers.some(({ id, left }) => id === editor && !left?.withSeat) ||
    (namesEachPerson(before.asks) && inactiveCandidates(before).some(({ id }) => id === editor));
  return after.approvers.filter(({ id, isEditor }) => isEditor && !hadSeat(id)).length;
}
