import type { AccountId, PersonId } from '../../../base/shared/brand';
import { isOutdatedByEdits } from '../approval';
import type { Approval, Step } from '../model';
import { requestersOf, unapprovedEditorsOf } from '../steps/stand-in';
import { currentApprovers } from '../steps/steps';
import { latestSuccessorOf } from '../steps/succession';

/**
 * A step that excludes only the requester can ask an editor, because the requester vouches for the request. That ends
 * when someone else restarts it or submits it again, in whatever role. If Ben edits Ann's page and restarts her request
 * as an admin, she stays its requester, but he counts as one too.
 */

/** The approval once `by` has asked its approvers again. With `firstRequester`, later editors count as requesters too. */
export function askedAgainBy<A extends Approval>(approval: A, by: AccountId): A {
  const { requester, firstRequester = requester, formerRequesters = [] } = approval;
  const editors = unvouchedEditors(approval, by);
  if (editors.length === 0) return approval;
  return { ...approval, firstRequester, formerRequesters: [...new Set([...formerRequesters, ...editors])] };
}

/** Whether a step would lose its last approver if `by` asked again, but not if the requester did. */
export function leavesNoApprover(
  approval: Approval,
  by: AccountId,
  approversOf = (step: Step, index: number): readonly PersonId[] => listedIn(approval, step, index),
): boolean {
  const editors = unvouchedEditors(approval, by);
  if (editors.length === 0) return false;
  return approval.steps.some((step, index) => {
    if (step.status === 'left-out' || !excludesOnlyRequester(step)) return false;
    const eligible = approversOf(step, index).filter((id) => !isAmong(requestersOf(approval), id));
    // If no one is eligible to begin with, or known without a lookup, it isn't `by` who leaves the step empty.
    return eligible.length > 0 && eligible.every((id) => isAmong(editors, id));
  });
}

/** The same for submitting again. A step that has passed needs its approvers only if the edit clears their decisions. */
export function resubmitsToNoOne(approval: Approval, editor: AccountId): boolean {
  const clearsDecisions = approval.changed !== undefined && isOutdatedByEdits(approval);
  return leavesNoApprover(approval, editor, (step) =>
    step.status === 'approved' && !clearsDecisions ? [] : currentApprovers(step).map(({ id }) => id),
  );
}

/**
 * The editors who count as requesters if `by` asks again. If `by` has edited, they always do. If the request is about
 * edits of an approved page, so do the other editors, so that Ben's small correction doesn't let Cleo approve her own
 * edit. An editor whom the requester chose as an approver is still vouched for.
 */
function unvouchedEditors(approval: Approval, by: AccountId): readonly AccountId[] {
  const { status, requester, afterEdit, edited, steps, chosen = [] } = approval;
  if (by === requester || !steps.some(({ exclude }) => exclude.includes('requester'))) return [];
  const isAboutEdit = status === 'approved' ? edited !== undefined : afterEdit !== undefined;
  const isChosen = (id: AccountId) => chosen.some(({ people }) => people.includes(id));
  const editors = unapprovedEditorsOf(approval).filter((id) => id !== requester);
  return editors.filter((id) => id === by || (isAboutEdit && !isChosen(id)));
}

/** `last-editor` excludes all these editors anyway, so it then makes no difference who asks again. */
const excludesOnlyRequester = ({ exclude }: Step): boolean =>
  exclude.includes('requester') && !exclude.includes('last-editor');

/** The people whom a restart would ask, with an admin's replacements. Empty if only a lookup can tell. */
function listedIn({ chosen = [] }: Approval, step: Step, index: number): readonly PersonId[] {
  // A replacement rewrites the people that a step names, but not those that the requester chose.
  if (step.asks.type === 'user') return step.asks.people;
  return chosen.find((choice) => choice.step === index)?.people.map((id) => latestSuccessorOf(step, id)) ?? [];
}

const isAmong = (people: readonly PersonId[], person: PersonId): boolean => people.includes(person);
