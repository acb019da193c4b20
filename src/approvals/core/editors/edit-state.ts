import type { AccountId, PersonId } from '../../../base/shared/brand';
import { isOutdatedByEdits } from '../approval';
import type { Approval, ClosedApproval, PageEditor } from '../model';
import { latestSuccessorOf } from '../steps/succession';
import { leavesNoApprover } from './asking-editors';
import { listedIn } from './editor-seats';

/** Where a subject stands on its way back to approval after an edit, and who may take the next step. */

/** Baton reads the authors of at most this many missed versions, and starts no renewal for more editors than this. */
export const MAX_EDITORS = 50;

/** Whether an approved approval has stopped counting after an edit, and no request has been made about that edit. */
export function awaitsRequest(approval: Approval): boolean {
  const { status, outdatedAt, changed, edited, listing } = approval;
  if (status !== 'approved') return false;
  // `listing` has notes on the subject's other approvals. `changed` is set while the content differs from the basis.
  const isReplaced = listing?.replacedBy !== undefined;
  // Restoring the text doesn't undo the edit while a later request, such as a rejected one, counts instead of this one.
  const isEditUndone = changed === undefined && !isReplaced;
  const failedRequest = listing?.failed;
  if (failedRequest === undefined || isEditUndone) return outdatedAt !== undefined && !isReplaced;

  // A later request has failed, so only a further edit calls for another one. Such an edit stores the failed request's
  // closing time in `edited.after`.
  const isEditedSinceFailure = edited?.after === failedRequest.closedAt;
  return isOutdatedByEdits(approval) && isEditedSinceFailure;
}

/** Whether the request was rejected, expired, or was cancelled by a person. */
export function hasFailed(approval: Approval): boolean {
  if (approval.status !== 'cancelled') return approval.status === 'rejected' || approval.status === 'expired';
  return approval.cancelled === 'by-requester' || approval.cancelled === 'by-admin';
}

/** Whether a request about an edit has failed, and nothing has happened to the page since. */
export const awaitsRevision = (approval: Approval): boolean =>
  approval.afterEdit !== undefined && hasFailed(approval) && !approval.listing?.isFollowedUp;

/** Whether the approval, its subject, or its definition was archived or deleted, so that edits are no one's turn. */
export const isShelvedOrSuspended = ({ shelved, isSuspended }: ClosedApproval): boolean =>
  shelved?.as === 'deleted' || shelved?.endsTurns === true || isSuspended === true;

/** The people who edited the page since its approved content. The last editor comes last. */
export const editorsOf = ({ status, edited, editors }: Approval): readonly PageEditor[] =>
  (status === 'approved' ? edited?.by : editors) ?? [];

/** The editors who respond to approvers as the requester does, because the request is about their edits. */
export function respondingEditorsOf({ afterEdit, editors = [], requester }: Approval): readonly AccountId[] {
  if (afterEdit === undefined) return [];
  // Apps and guests can edit too, but can't respond to an approver.
  return editors.flatMap(({ id, isMember }) => (isMember && id !== requester ? [id] : []));
}

export const isRespondingEditor = (approval: Approval, person: PersonId | undefined): boolean =>
  respondingEditorsOf(approval).some((id) => id === person);

/**
 * Whether a person chose to request this approval, rather than a rule (`automatic`), a run over a space (`runBy`), or
 * an edit (`firstRequester`). An automatic renewal of a person's request counts too (`wasRequestedByHand`).
 */
export const isRequestedByHand = ({ automatic, wasRequestedByHand, runBy, firstRequester }: Approval): boolean =>
  runBy === undefined && firstRequester === undefined && (!automatic || wasRequestedByHand === true);

/** Who looks after the subject between its approvals: the person who chose to ask, or else the page's owner. */
export const contactOf = (approval: Approval): AccountId =>
  isRequestedByHand(approval) ? approval.requester : (approval.pageOwner?.id ?? approval.requester);

/** Whether an editor or the page's owner may request approval again, in their own name. */
export function mayTakeOver(approval: Approval, person: AccountId): boolean {
  const isAboutEdit = awaitsRevision(approval) || (awaitsRequest(approval) && approval.edited !== undefined);
  const isEditor = editorsOf(approval).some(({ id, isMember }) => id === person && isMember);
  if (!isAboutEdit || !(isEditor || approval.pageOwner?.id === person)) return false;
  // Taking over makes the editors count as requesters. `leavesNoApprover` finds a step that has no other approvers.
  return !wouldLoseApprover(approval, person) && !leavesNoApprover(approval, person);
}

/** A page can have many editors. The answer is the same for all who have no other part, so it is worked out once. */
export function editorsWhoMayTakeOver(approval: Approval): readonly AccountId[] {
  const members = editorsOf(approval).flatMap(({ id, isMember }) => (isMember ? [id] : []));
  const involved = new Set([
    approval.requester,
    ...approval.steps.flatMap((step, index) => listedIn(approval, step, index)),
  ]);
  const bystander = members.find((id) => !involved.has(id));
  const mayBystanders = bystander !== undefined && mayTakeOver(approval, bystander);
  return members.filter((id) => (involved.has(id) ? mayTakeOver(approval, id) : mayBystanders));
}

/**
 * Whether a chosen approver would be excluded if this person became the requester. No one can be chosen for their own
 * request, and a step may exclude the other editors too. `latestSuccessorOf` follows an admin's replacements.
 */
function wouldLoseApprover(approval: Approval, requester: AccountId): boolean {
  const editors = editorsOf(approval).map(({ id }) => id);
  return (approval.chosen ?? []).some(({ step: index, people }) => {
    const step = approval.steps[index];
    const excluded = step && excludesEditors(step) ? [requester, ...editors] : [requester];
    return step !== undefined && people.some((id) => excluded.includes(latestSuccessorOf(step, id)));
  });
}

/** `requester` covers the editors too, because they count as requesters once someone takes over. */
export const excludesEditors = ({ exclude }: Pick<Approval['steps'][number], 'exclude'>): boolean =>
  exclude.includes('requester') || exclude.includes('last-editor');
