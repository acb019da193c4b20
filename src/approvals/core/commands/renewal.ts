import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { renews } from '../approval';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { ApprovalEvent } from '../event';
import type { Approval, ClosedApproval } from '../model';
import type { ApprovalTransition } from '../transition';

/** Requests the renewal before the approval lapses. */
export function renewOrLapse(approval: ClosedApproval, at: Instant): ApprovalTransition {
  const { validUntil, validity, terms, shelved } = approval;
  if (validUntil === undefined || !approval.settled || shelved?.as === 'deleted') return { next: approval, events: [] };
  const renewAt = validUntil - (terms.validity?.renewDaysBefore ?? 0) * 86_400_000;
  if (validity === 'valid' && at >= renewAt && at < validUntil) {
    return { next: { ...approval, validity: 'renewing' }, events: [{ type: 'approval.renewing' }] };
  }
  if (validity !== 'lapsed' && at >= validUntil) {
    const events: ApprovalEvent[] = validity === 'valid' && renews(approval) ? [{ type: 'approval.renewing' }] : [];
    return { next: { ...approval, validity: 'lapsed' }, events: [...events, { type: 'approval.lapsed' }] };
  }
  return { next: approval, events: [] };
}

/**
 * Records why the renewal did not start. The reason is reported in a notice, so it can't change later. The exception is
 * `succeeded`, because the newer approval may be canceled.
 */
export function giveUpRenewal(
  approval: Approval,
  { because }: Extract<ApprovalCommand, { type: 'give-up-renewal' }>,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.status === 'pending') return err('not-closed');
  const { notRenewed, ...rest } = approval;
  if (notRenewed === because || (notRenewed !== undefined && notRenewed !== 'succeeded')) return err('unchanged');
  return ok({ next: because === undefined ? rest : { ...rest, notRenewed: because }, events: [] });
}
