import type { ApprovalId, Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { SubjectState } from '../../../site/subjects/core/model';
import { isDeleted, isSubjectGone, renews } from '../approval';
import { lacksPeople } from '../check-request';
import type { Definition } from '../definition';
import { isDirect } from '../direct';
import { awaitsRequest, awaitsRevision } from '../editors/edit-state';
import type { Approval, RenewalFault } from '../model';
import { inScope } from '../scope';
import { type CarriedOver, carriedOver } from '../steps/chosen';
import { ARCHIVE_OBSTACLES } from '../turns/renewal-obstacles';
import { successorsOf } from './verdict';

/** Whether an approval can be renewed or restarted. `carriedOver` defines what the new approval inherits. */

/** Whether the approval renews automatically, and no other approval has replaced it. */
export function needsRenewal(approval: Approval, onSubject: readonly Approval[], renewalId: ApprovalId): boolean {
  if (!renews(approval)) return false;
  const [successor] = successorsOf(approval, onSubject);
  // An earlier attempt may have started this very renewal.
  return successor === undefined || successor.id === renewalId;
}

/** The starting values for a renewal, given the current definition and subject. */
export function renewalOf(
  approval: Approval,
  definition: Definition,
  { subject, archive }: Pick<SubjectState, 'subject' | 'archive'>,
  at: Instant,
): Result<CarriedOver, RenewalFault> {
  // The renewal waits until the subject is back. A work item that is only done still renews.
  if (archive !== undefined) return err(ARCHIVE_OBSTACLES[archive]);
  if (!inScope(definition.scope, subject)) return err('out-of-scope');
  const carried = carriedOver(approval, definition, at);
  // `lacksPeople`: the definition now has a step whose approvers the requester chooses, and too few were chosen.
  // A chosen person who has left doesn't stop the renewal: the step reports that it is stuck, and can be repaired.
  return lacksPeople(definition, carried, subject) ? err('needs-people') : ok(carried);
}

/** A direct request has at most one successor. A second would replace the first while that one is still open. */
export const restartsOnce = ({ definition }: Approval): boolean => isDirect(definition);

/**
 * Whether the next step is to request approval again, and no one has done so yet. That needn't be anyone's turn: a
 * requester may accept a rejection.
 */
export function needsNewApproval(approval: Approval): boolean {
  if (isDeleted(approval)) return false;
  // An edit has outdated this approved approval, and no one has asked about it (`awaitsRequest`). Or this request about
  // an edit has failed, and the page is still as it was (`awaitsRevision`).
  if (awaitsRequest(approval) || awaitsRevision(approval)) return true;
  if (approval.listing?.replacedBy !== undefined || approval.listing?.isFollowedUp) return false;
  // No one can decide on an open approval that is outdated.
  if (approval.status === 'pending') return approval.outdatedAt !== undefined;
  if (approval.status === 'rejected') return approval.shelved === undefined && !isSubjectGone(approval);
  return approval.status === 'expired' || approval.validity === 'lapsed';
}

/**
 * Whether the approval that this open one renews is still in force. `listing.ends` names the newest live approval that
 * a rejection would end. Restarting this one ends it too, because the restart no longer follows it directly.
 */
export const keepsEarlier = ({ follows, listing }: Approval): boolean =>
  listing?.ends !== undefined && listing.ends.id === (listing.renews?.id ?? follows);
