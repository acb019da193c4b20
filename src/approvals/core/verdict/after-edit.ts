import { currentContent, currentVersion, isDeleted, isSameContent } from '../approval';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval } from '../model';
import { objectorsOf } from '../steps/chosen';
import { hasFailed } from '../turns/edit-state';
import { AS_RECORDED, seriesIdOf, seriesOf, splitByAge, successorsOf, verdictOf } from './verdict';

/** How the approval of a page and the requests that follow its edits affect each other. No verdict depends on this. */

/** The older and the newer approvals of the same definition, newest first. Direct requests count as one definition. */
const relativesOf = (approval: Approval, onSubject: readonly Approval[]) =>
  splitByAge(
    approval,
    onSubject.filter(({ definition }) => definition.id === approval.definition.id),
  );

const isApproved = (approval: Approval): approval is ClosedApproval =>
  approval.status === 'approved' && !isDeleted(approval);

/** A restart continues its own direct request, even if there is a newer one. */
export function lastApprovedBefore(approval: Approval, onSubject: readonly Approval[]): ClosedApproval | undefined {
  const approved = relativesOf(approval, onSubject).older.filter(isApproved);
  return approved.find((each) => seriesIdOf(each) === seriesIdOf(approval) && !each.listing?.isRetired) ?? approved[0];
}

/** Whether further edits no longer matter to the approval, unless they bring its content back. */
export const isRetired = (approval: Approval, onSubject: readonly Approval[]): boolean =>
  approval.status === 'approved' &&
  approval.changed !== undefined &&
  // Under `tell`, the change can be older than the decisions, which were then about the present content.
  approval.changed.digest !== closingContent(approval).digest &&
  relativesOf(approval, onSubject).newer.some((each) => isApproved(each) && each.settled);

export function failedRequestAfter(
  approval: Approval,
  onSubject: readonly Approval[],
): NonNullable<Approval['listing']>['failed'] {
  if (approval.status !== 'approved' || approval.subject.kind !== 'page') return undefined;
  const { newer } = relativesOf(approval, onSubject);
  if (newer.some(({ status }) => status === 'pending' || status === 'approved')) return undefined;
  const counts = (each: Approval) =>
    successorsOf(approval, onSubject).includes(each) || (isDirect(each.definition) && each.status !== 'cancelled');
  const failed = newer.find((each) => hasFailed(each) && (each.afterEdit !== undefined || counts(each)));
  if (failed === undefined || failed.status === 'pending') return undefined;
  return {
    id: failed.id,
    closedAt: failed.closedAt,
    digest: currentContent(failed).digest,
    requester: failed.requester,
  };
}

/** Whether the page was requested, edited, restored, or put away after this request about an edit had failed. */
export function isFollowedUp(request: Approval, onSubject: readonly Approval[]): boolean {
  if (request.status === 'pending' || request.afterEdit === undefined || !hasFailed(request)) return false;
  const { newer } = relativesOf(request, onSubject);
  if (newer.some((each) => each.status !== 'cancelled' || hasFailed(each))) return true;
  const approved = lastApprovedBefore(request, onSubject);
  if (approved === undefined) return false;
  if (approved.isDormant || approved.edited?.after === request.closedAt) return true;
  const hasSeenEdit = (approved.authorsKnownTo ?? 0) >= currentVersion(request);
  return hasSeenEdit && approved.changed === undefined && successorsOf(approved, onSubject).length === 0;
}

/** The renewals that Baton cancels, because their edit was undone and the approval before them holds again. */
export const undoneAmong = (onSubject: readonly Approval[]): readonly Approval[] =>
  onSubject.filter((renewal) => {
    if (renewal.status !== 'pending' || renewal.afterEdit !== 'renewal') return false;
    const approved = onSubject.filter(isApproved).find(({ id }) => id === renewal.follows);
    if (approved === undefined || approved.validity === 'renewing' || objectorsOf(renewal).length > 0) return false;
    // The renewal may have seen an edit that has yet to reach the approval.
    const isAhead = currentVersion(renewal) > (approved.authorsKnownTo ?? 0);
    const { holds, by } = verdictOf(seriesOf(onSubject, renewal), AS_RECORDED);
    return holds && by === approved.id && (!isAhead || isSameContent(currentContent(renewal), approved.basis));
  });
