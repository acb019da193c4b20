import { currentContent, currentVersion, isDeleted, isSameContent } from '../approval';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import { hasFailed } from '../editors/edit-state';
import type { Approval, ClosedApproval } from '../model';
import { objectorsOf } from '../steps/chosen';
import { AS_RECORDED, seriesIdOf, seriesOf, splitByAge, successorsOf, verdictOf } from './verdict';

/**
 * When an approved page is edited, a new request follows, which fails if rejected, expired, or cancelled by a person.
 * This file works out how the approved approval and those requests affect each other, which decides whose turn it is.
 * No verdict depends on it. `authorsKnownTo` serves here as the last page version that an approval has seen.
 * `changed` describes the latest content, and is set only while that differs from the requested content (`basis`).
 */

/** The older and the newer approvals of the same definition, newest first. Direct requests count as one definition. */
const relativesOf = (approval: Approval, onSubject: readonly Approval[]) =>
  splitByAge(
    approval,
    onSubject.filter(({ definition }) => definition.id === approval.definition.id),
  );

const isApproved = (approval: Approval): approval is ClosedApproval =>
  approval.status === 'approved' && !isDeleted(approval);

/**
 * The last approved approval of the same definition. One from the same series is preferred, so that a restart continues
 * its own direct request, even if there is a newer one. A retired one isn't preferred, because it has stopped recording
 * edits (see `isRetired`). An approval by rule doesn't count, because no one read the edits before it.
 */
export function lastApprovedBefore(approval: Approval, onSubject: readonly Approval[]): ClosedApproval | undefined {
  const approved = relativesOf(approval, onSubject)
    .older.filter(isApproved)
    .filter(({ byRule }) => !byRule);
  return (
    approved.find((older) => seriesIdOf(older) === seriesIdOf(approval) && !older.listing?.isRetired) ?? approved[0]
  );
}

/** Whether further edits no longer matter to the approval, unless they bring its content back. */
export const isRetired = (approval: Approval, onSubject: readonly Approval[]): boolean =>
  approval.status === 'approved' &&
  approval.changed !== undefined &&
  // With the policy `tell`, a request goes on despite edits. If Ben edits and Ann then approves, `changed` is set,
  // although the page still has the content that she approved.
  approval.changed.digest !== closingContent(approval).digest &&
  relativesOf(approval, onSubject).newer.some((newer) => isApproved(newer) && newer.settled);

/** The latest failed request after a page's approved approval. Undefined if any later one is open or approved. */
export function failedRequestAfter(
  approval: Approval,
  onSubject: readonly Approval[],
): NonNullable<Approval['listing']>['failed'] {
  if (approval.status !== 'approved' || approval.subject.kind !== 'page') return undefined;
  const { newer } = relativesOf(approval, onSubject);
  if (newer.some(({ status }) => status === 'pending' || status === 'approved')) return undefined;
  // A request counts if it was about an edit, or has replaced the approval in its series. A new direct request has a
  // series of its own and replaces nothing, so it also counts if it was rejected or has expired.
  const concernsApproval = (request: Approval) =>
    request.afterEdit !== undefined ||
    successorsOf(approval, onSubject).includes(request) ||
    (isDirect(request.definition) && request.status !== 'cancelled');
  const failed = newer.find((request) => hasFailed(request) && concernsApproval(request));
  // A failed request is never pending. That test only narrows the type.
  if (failed === undefined || failed.status === 'pending') return undefined;
  return {
    id: failed.id,
    closedAt: failed.closedAt,
    digest: currentContent(failed).digest,
    requester: failed.requester,
  };
}

/** Whether the page was requested, edited, restored, or archived after this request about an edit had failed. */
export function isFollowedUp(request: Approval, onSubject: readonly Approval[]): boolean {
  if (request.status === 'pending' || request.afterEdit === undefined || !hasFailed(request)) return false;
  const { newer } = relativesOf(request, onSubject);
  // Every newer request counts, except one that Baton cancelled, as it does when the edit is undone.
  const isRequestedAgain = newer.some((later) => later.status !== 'cancelled' || hasFailed(later));
  if (isRequestedAgain) return true;

  const approved = lastApprovedBefore(request, onSubject);
  if (approved === undefined) return false;
  // The approved approval keeps watching the page. It notes which failed request an edit came `after`, and is suspended
  // while the page or the definition is archived.
  const isEditedAgain = approved.edited?.after === request.closedAt;
  if (approved.isSuspended || isEditedAgain) return true;

  // Restoring the text is enough only if nothing has replaced the approval. A rejected renewal has, but one that Ben
  // cancelled before anyone objected hasn't.
  const hasSeenEdit = (approved.authorsKnownTo ?? 0) >= currentVersion(request);
  const isRestored = hasSeenEdit && approved.changed === undefined;
  return isRestored && successorsOf(approved, onSubject).length === 0;
}

/** The renewals that Baton cancels, because their edit was undone and the approval before them holds again. */
export const undoneAmong = (onSubject: readonly Approval[]): readonly Approval[] =>
  onSubject.filter((approval) => isRenewalOfUndoneEdit(approval, onSubject));

function isRenewalOfUndoneEdit(renewal: Approval, onSubject: readonly Approval[]): boolean {
  if (renewal.status !== 'pending' || renewal.afterEdit !== 'renewal') return false;
  const approved = onSubject.filter(isApproved).find(({ id }) => id === renewal.follows);
  if (approved === undefined) return false;
  // The old approval is near the end of its validity, or someone has objected, which must not be cancelled away.
  const isNeededAnyway = approved.validity === 'renewing' || objectorsOf(renewal).length > 0;
  if (isNeededAnyway) return false;

  // `AS_RECORDED` ignores the clock, so only a stored lapse counts.
  const verdict = verdictOf(seriesOf(onSubject, renewal), AS_RECORDED);
  if (!verdict.holds || verdict.by !== approved.id) return false;
  // The approval may hold only because it has yet to see an edit that the renewal has seen.
  const isRenewalAhead = currentVersion(renewal) > (approved.authorsKnownTo ?? 0);
  return !isRenewalAhead || isSameContent(currentContent(renewal), approved.basis);
}
