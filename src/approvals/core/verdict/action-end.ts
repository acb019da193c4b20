import type { Instant } from '../../../base/shared/brand';
import type { Effect } from '../../../site/subjects/core/model';
import { effectsOf, isDeleted, isSkippedByRenewal } from '../approval';
import type { Approval } from '../model';
import { isLabelMark } from './label-state';
import { AS_RECORDED, unrenewedApprovalOf, voidReasonOf } from './verdict';

/**
 * Whether the outcome no longer calls for its action with this index, because the content has changed or a newer request
 * decides. The notice of a failed action, its Try again, the panel, and an action that has waited all go by this.
 */
export function hasActionEnded(approval: Approval, index: number, at: Instant = AS_RECORDED): boolean {
  const { outdatedAt, listing } = approval;
  const action = effectsOf(approval)[index];
  if (action === undefined || isDeleted(approval) || leavesApprovalInForce(approval)) return true;
  if (outdatedAt !== undefined || voidReasonOf(approval, at) !== undefined) return true;
  // A label shows the verdict, which an open renewal leaves as it is.
  return isLabelMark(approval, action) ? listing?.setAside !== undefined : listing?.replacedBy !== undefined;
}

/** Whether a change ends one of the outcome's actions, or brings one back. */
export const changesActionEnd = (before: Approval, after: Approval): boolean =>
  effectsOf(after).some((_, index) => hasActionEnded(before, index) !== hasActionEnded(after, index));

/**
 * Whether a deadline rejected this renewal while the approval before it still held. That overrules nothing, so the
 * subject must not be treated as rejected. A later lapse doesn't bring the actions back.
 */
export function leavesApprovalInForce(approval: Approval): boolean {
  const earlier = unrenewedApprovalOf(approval);
  if (approval.status !== 'rejected' || earlier?.validUntil === undefined) return false;
  return approval.closedAt < earlier.validUntil && (earlier.state === 'approved' || earlier.state === 'lapsed');
}

/** A newer request decides, so the rejection must not close or label its subject. */
export const isRejectionReplaced = ({ status, listing }: Approval): boolean =>
  status === 'rejected' && listing?.replacedBy !== undefined;

/**
 * The effects that would run now: none on an outdated approval, or after a rejection that is replaced or leaves an
 * approval in force, and no transition on a closed subject, or in a renewal.
 */
export function expectedEffects(approval: Approval): readonly Effect[] {
  if (approval.outdatedAt !== undefined || isRejectionReplaced(approval) || leavesApprovalInForce(approval)) return [];
  return effectsOf(approval)
    .filter((effect) => !isSkippedByRenewal(approval, effect))
    .filter(({ type }) => type !== 'transition' || approval.subjectClosedAt === undefined);
}
