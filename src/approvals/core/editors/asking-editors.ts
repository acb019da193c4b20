import type { AccountId, PersonId } from '../../../base/shared/brand';
import { isOutdatedByEdits } from '../approval';
import type { Approval, Step } from '../model';
import { areEnough } from '../steps/quorum';
import { requestersOf, unapprovedEditorsOf } from '../steps/stand-in';
import { currentApprovers } from '../steps/steps';
import { excludesOnlyRequester } from './asked-editors';
import { expectedInstead, listedIn } from './editor-seats';
import {
  asksAsRequester,
  countedAsRequesters,
  countsEditorsAsRequesters,
  passiveEditorsBesides,
  passiveEditorsOf,
  realRequestersOf,
} from './passive-editors';

/**
 * An editor's consent counts only while the requester vouches for their edit. That ends when someone else restarts the
 * request or submits it again, in whatever role. If Ben edits Ann's page and restarts her request as an admin, she stays
 * its requester, but he has asked too, so she can't vouch for him.
 */

/** The approval once `by` has asked its approvers again. */
export function askedAgainBy<A extends Approval>(approval: A, by: AccountId): A {
  const { requester, afterEdit } = approval;
  const editors = unvouchedEditors(approval, by);
  const isByEditor = editors.includes(by) || isPassive(approval, by);
  if (editors.length === 0 && !isByEditor) return approval;
  const hasEditLedToRequest = isByEditor || afterEdit !== undefined;
  const firstRequester = approval.firstRequester ?? (hasEditLedToRequest ? requester : undefined);
  const counted = {
    ...approval,
    firstRequester,
    ...countedAsRequesters(approval, editors, firstRequester ?? requester),
  };
  return { ...counted, passiveEditors: passiveEditorsBesides(counted, by) };
}

const isPassive = (approval: Approval, person: AccountId): boolean =>
  approval.status !== 'approved' && passiveEditorsOf(approval).some(({ id }) => id === person);

/** Whether a step would lose its last approver if `by` asked again, but not if the requester did. */
export function leavesNoApprover(
  approval: Approval,
  by: AccountId,
  approversOf = (step: Step, index: number): readonly PersonId[] => listedIn(approval, step, index),
): boolean {
  return approval.steps.some((step, index) => {
    if (step.status === 'left-out' || !excludesOnlyRequester(step)) return false;
    const [own, instead] = [approversOf(step, index), expectedInstead(step, step)];
    // Only a lookup can tell whom such a step asks.
    if (own.length === 0 || instead === undefined) return false;
    const approvers = [...new Set([...own, ...instead])];
    if (isNeededEditor(approval, step, approvers, by)) return true;
    const eligible = approvers.filter((id) => !isAmong(requestersOf(approval), id));
    // If no one is eligible to begin with, it isn't `by` who leaves the step empty.
    return eligible.length > 0 && eligible.every((id) => isUnvouched(approval, by, id));
  });
}

/** Whether the step can't pass without this editor. Once they have asked themselves, no one could vouch for them. */
function isNeededEditor(approval: Approval, { quorum }: Step, approvers: readonly PersonId[], by: AccountId): boolean {
  if (!approvers.includes(by) || !unapprovedEditorsOf(approval).includes(by)) return false;
  const requesters = approval.status === 'approved' ? [approval.requester] : realRequestersOf(approval);
  const eligible = approvers.filter((id) => !isAmong(requesters, id));
  const others = eligible.filter((id) => id !== by);
  return areEnough(quorum, eligible) && !areEnough(quorum, others);
}

/** The same for submitting again. A step that has passed needs its approvers only if the edit clears their decisions. */
export function resubmitsToNoOne(approval: Approval, editor: AccountId): boolean {
  const clearsDecisions = approval.changed !== undefined && isOutdatedByEdits(approval);
  return leavesNoApprover(approval, editor, (step) =>
    step.status === 'approved' && !clearsDecisions ? [] : currentApprovers(step).map(({ id }) => id),
  );
}

/**
 * The editors who count as requesters if `by` asks again. The writers of the version that was first requested aren't
 * among them, unless `by` is one.
 */
const unvouchedEditors = (approval: Approval, by: AccountId): readonly AccountId[] =>
  unapprovedEditorsOf(approval).filter((id) => isUnvouched(approval, by, id));

function isUnvouched(approval: Approval, by: AccountId, person: PersonId): boolean {
  const { requester, steps } = approval;
  if (asksAsRequester(approval, by) || !steps.some(({ exclude }) => exclude.includes('requester'))) return false;
  if (person === requester || !isAmong(unapprovedEditorsOf(approval), person)) return false;
  if (person === by) return true;
  const editors = unapprovedEditorsOf({ ...approval, earlierEditors: undefined });
  return countsEditorsAsRequesters(approval) && isAmong(editors, person);
}

const isAmong = (people: readonly PersonId[], person: PersonId): boolean => people.includes(person);
