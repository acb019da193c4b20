import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { renewalTimeOf, renews } from '../approval';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { ApprovalEvent } from '../event';
import type { Approval, ClosedApproval, RenewalFault } from '../model';
import type { ApprovalTransition } from '../transition';

/** Requests the renewal before the approval lapses. */
export function renewOrLapse(approval: ClosedApproval, at: Instant): ApprovalTransition {
  const { validUntil, validity, shelved } = approval;
  if (validUntil === undefined || !approval.settled || shelved?.as === 'deleted') return { next: approval, events: [] };
  if (validity === 'valid' && at >= renewalTimeOf(approval, validUntil) && at < validUntil) {
    return { next: { ...approval, validity: 'renewing' }, events: [{ type: 'approval.renewing' }] };
  }
  if (validity !== 'lapsed' && at >= validUntil) {
    const events: ApprovalEvent[] = validity === 'valid' && renews(approval) ? [{ type: 'approval.renewing' }] : [];
    return { next: { ...approval, validity: 'lapsed' }, events: [...events, { type: 'approval.lapsed' }] };
  }
  return { next: approval, events: [] };
}

/** These reasons are no fault, and can end: a newer approval may be canceled, and a page may leave the archive. */
export const isDeferred = (because: RenewalFault | undefined): boolean =>
  because === 'succeeded' || because === 'page-archived';

/** Records why the renewal did not start. A fault is reported in a notice, so it can't change later. */
export function noteRenewalResult(
  approval: Approval,
  { because }: Extract<ApprovalCommand, { type: 'give-up-renewal' }>,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.status === 'pending') return err('not-closed');
  const { notRenewed, ...rest } = approval;
  if (notRenewed === because || (notRenewed !== undefined && !isDeferred(notRenewed))) return err('unchanged');
  return ok({ next: because === undefined ? rest : { ...rest, notRenewed: because }, events: [] });
}
