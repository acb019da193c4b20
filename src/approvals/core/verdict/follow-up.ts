import type { ApprovalId, Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { SubjectState } from '../../../site/subjects/core/model';
import { isDeleted, renews } from '../approval';
import { lacksPeople } from '../check-request';
import type { Definition } from '../definition';
import { isDirect } from '../direct';
import type { Approval, RenewalFault } from '../model';
import { inScope } from '../scope';
import { type CarriedOver, carriedOver } from '../steps/chosen';
import { awaitsRequest, awaitsRevision } from '../turns/edit-state';
import { successorsOf } from './verdict';

/** Whether an approval can be renewed or restarted. `carriedOver` defines what the new approval inherits. */

/** `renewal` is the ID that the renewal gets, because an earlier attempt may have started it. */
export const needsRenewal = (approval: Approval, onSubject: readonly Approval[], renewal: ApprovalId): boolean =>
  renews(approval) && (successorsOf(approval, onSubject)[0]?.id ?? renewal) === renewal;

/** The starting values for a renewal, given the current definition and subject. */
export function renewalOf(
  approval: Approval,
  definition: Definition,
  { subject, isClosed }: Pick<SubjectState, 'subject' | 'isClosed'>,
  at: Instant,
): Result<CarriedOver, RenewalFault> {
  if (subject.kind === 'page' && isClosed) return err('page-archived');
  if (!inScope(definition.scope, subject)) return err('out-of-scope');
  const carried = carriedOver(approval, definition, at);
  // A chosen person who has left doesn't stop the renewal: the step reports that it is stuck, and can be repaired.
  return lacksPeople(definition, carried, subject) ? err('needs-people') : ok(carried);
}

/** A direct request has at most one successor. A second would replace the first while that one is still open. */
export const restartsOnce = ({ definition }: Approval): boolean => isDirect(definition);

/** Whether the next step is to request approval again, and no one has done so yet. */
export function needsNewApproval(approval: Approval): boolean {
  if (isDeleted(approval)) return false;
  if (awaitsRequest(approval) || awaitsRevision(approval)) return true;
  if (approval.listing?.replacedBy !== undefined || approval.listing?.isFollowedUp) return false;
  if (approval.status === 'pending') return approval.outdatedAt !== undefined;
  return approval.status === 'expired' || approval.validity === 'lapsed';
}

/** Whether this open approval leaves the one before it in force. Its own restart wouldn't, because it lies between them. */
export const keepsEarlier = ({ follows, listing }: Approval): boolean =>
  follows !== undefined && listing?.ends?.id === follows;
