import type { Instant } from '../../base/shared/brand';
import { currentContent, isDeleted, isSameContent, isShownToPeople } from '../core/approval';
import { isDirect } from '../core/direct';
import { awaitsEditRenewal } from '../core/editors/edit-renewal';
import type { Approval } from '../core/model';
import { stillValidUntil, subjectTurnsOf } from '../core/turns/closed-turns';
import {
  decidingApprovalIn,
  isCancelledAfterObjection,
  isSeriesAbandoned,
  overallVerdictOf,
  seriesOf,
  splitByAge,
} from '../core/verdict/verdict';

/**
 * The IDs of the approvals that the panel folds away as earlier ones. `subjectApprovals` must include the deleted ones,
 * because they can still determine a verdict.
 */
export const foldedApprovalIds = (subjectApprovals: readonly Approval[], at: Instant): readonly string[] =>
  subjectApprovals
    .filter((approval) => isShownToPeople(approval) && !isShownInFull(approval, subjectApprovals, at))
    .map(({ id }) => id);

/** The panel shows an approval in full if it is open, has the next step after an edit, or determines a verdict. */
function isShownInFull(approval: Approval, subjectApprovals: readonly Approval[], at: Instant): boolean {
  if (approval.status === 'pending') return true;
  const isArchivedOrDeleted = approval.shelved !== undefined;
  if (isArchivedOrDeleted) return false;
  const isOfArchivedDefinition = !isDirect(approval.definition) && approval.listing?.isBesideDefinition === true;
  if (isOfArchivedDefinition && approval.settled) return false;

  const successors = openOrApprovedAfter(approval, subjectApprovals);
  // A newer request takes over the next step at once, although the older record learns of it only through the queue.
  if (successors.length === 0 && hasNextStep(approval)) return true;
  // An unanswered renewal decides nothing, but offers Request again while there is still time.
  if (stillValidUntil(approval) !== undefined && approval.listing?.replacedBy === undefined) return true;
  if (subjectApprovals.some((other) => isFailedRequestFor(other, approval))) return false;
  if (overallVerdictOf(subjectApprovals, at)?.approval === approval) return true;

  return representsSeries(approval, seriesOf(subjectApprovals, approval), successors, at);
}

/** Whether the approval determines its series' verdict, or soon will, and that verdict still matters. */
function representsSeries(
  approval: Approval,
  series: readonly Approval[],
  successors: readonly Approval[],
  at: Instant,
): boolean {
  if (isSeriesAbandoned(series)) return false;
  const deciding = decidingApprovalIn(series, at);
  if (deciding?.approval !== approval) return isAboutToDecide(approval, series);
  if (deciding.state === 'approved' || deciding.state === 'provisional') return true;
  return !successors.some((newer) => replacesDirectRequest(newer, approval));
}

/** The newer open or approved approvals of the same definition. All direct requests share one definition. */
const openOrApprovedAfter = (approval: Approval, subjectApprovals: readonly Approval[]): readonly Approval[] =>
  splitByAge(approval, subjectApprovals)
    .newer.filter((newer) => newer.definition.id === approval.definition.id && !isDeleted(newer))
    .filter(({ status }) => status === 'pending' || status === 'approved');

const hasNextStep = (approval: Approval): boolean => awaitsEditRenewal(approval) || subjectTurnsOf(approval).length > 0;

/**
 * Whether `request` followed the outdated approval, and now has the next step itself, for example after it was
 * cancelled. It then already shows where the edit stands.
 */
const isFailedRequestFor = (request: Approval, { id, outdatedAt }: Approval): boolean =>
  outdatedAt !== undefined && request.follows === id && hasNextStep(request);

/** While a renewal's last decision can be undone, the verdict still comes from the approval before it. */
const isAboutToDecide = (approval: Approval, series: readonly Approval[]): boolean =>
  approval.status === 'approved' && !approval.settled && splitByAge(approval, series).newer.length === 0;

/**
 * Each direct request is a series of its own, but the panel lets a newer one replace it. A request that met an
 * objection stays until a newer one is about other content.
 */
function replacesDirectRequest(newer: Approval, older: Approval): boolean {
  if (!isDirect(older.definition)) return false;
  const isOpposed = older.status === 'rejected' || isCancelledAfterObjection(older);
  return !isOpposed || !isSameContent(currentContent(newer), currentContent(older));
}
