import type { Instant } from '../../base/shared/brand';
import { currentContent, isDeleted, isSameContent } from '../core/approval';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { subjectTurnsOf } from '../core/turns/closed-turns';
import { awaitsEditRenewal } from '../core/turns/edit-renewal';
import {
  decidingApprovalIn,
  isAbandoned,
  isCancelledAfterObjection,
  overallVerdictOf,
  seriesOf,
  splitByAge,
} from '../core/verdict/verdict';

/** The IDs of the approvals that the panel folds away. `onSubject` includes deleted approvals, as for a verdict. */
export const foldedApprovalIds = (onSubject: readonly Approval[], at: Instant): readonly string[] =>
  onSubject.filter((each) => !isDeleted(each) && !hasCard(each, onSubject, at)).map(({ id }) => id);

/** A card is for an approval that is open, that has the next step after an edit, or that determines a verdict. */
function hasCard(approval: Approval, onSubject: readonly Approval[], at: Instant): boolean {
  if (approval.status === 'pending') return true;
  if (approval.shelved !== undefined) return false;
  const successors = openOrApprovedAfter(approval, onSubject);
  // A record keeps its turns until the queue has told it of a newer request.
  if (successors.length === 0 && hasNextStep(approval)) return true;
  if (onSubject.some((other) => isFailedRequestFor(other, approval))) return false;
  if (overallVerdictOf(onSubject, at)?.approval === approval) return true;

  const series = seriesOf(onSubject, approval);
  if (isAbandoned(series)) return false;
  const deciding = decidingApprovalIn(series, at);
  if (deciding?.approval !== approval) return isAboutToDecide(approval, series);
  if (deciding.state === 'approved' || deciding.state === 'provisional') return true;
  return !successors.some((newer) => replacesDirectRequest(newer, approval));
}

/** Direct requests count as one definition. */
const openOrApprovedAfter = (approval: Approval, onSubject: readonly Approval[]): readonly Approval[] =>
  splitByAge(approval, onSubject)
    .newer.filter((each) => each.definition.id === approval.definition.id && !isDeleted(each))
    .filter(({ status }) => status === 'pending' || status === 'approved');

const hasNextStep = (approval: Approval): boolean => awaitsEditRenewal(approval) || subjectTurnsOf(approval).length > 0;

/** A cancelled request determines no verdict, but its card already says where the edit stands. */
const isFailedRequestFor = (request: Approval, { id, outdatedAt }: Approval): boolean =>
  outdatedAt !== undefined && request.follows === id && hasNextStep(request);

/** While a renewal's last decision can be undone, the verdict still comes from the approval before it. */
const isAboutToDecide = (approval: Approval, series: readonly Approval[]): boolean =>
  approval.status === 'approved' && !approval.settled && splitByAge(approval, series).newer.length === 0;

/** Each direct request has a verdict of its own. An objection stands until someone is asked about other content. */
function replacesDirectRequest(newer: Approval, older: Approval): boolean {
  if (!isDirect(older.definition)) return false;
  const isOpposed = older.status === 'rejected' || isCancelledAfterObjection(older);
  return !isOpposed || !isSameContent(currentContent(newer), currentContent(older));
}
