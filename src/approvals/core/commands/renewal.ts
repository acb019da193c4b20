import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { err, ok, type Result } from '../../../base/shared/result';
import { isDeleted, renewalTimeOf, renews } from '../approval';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { ApprovalEvent } from '../event';
import type { Approval, ClosedApproval } from '../model';
import type { ApprovalTransition } from '../transition';
import { isReportedObstacle } from '../turns/renewal-obstacles';

/**
 * Moves an approval with a limited validity from `valid` to `renewing` to `lapsed`, as those times come. The event
 * `approval.renewing` makes Baton try to start a new approval. An archived approval still counts, so only a deleted one
 * is skipped.
 */
export function renewOrLapse(approval: ClosedApproval, at: Instant): ApprovalTransition {
  const { validUntil, validity, shelved } = approval;
  if (validUntil === undefined || !approval.settled || shelved?.as === 'deleted') return { next: approval, events: [] };
  // Unless the terms renew some days ahead, the renewal time is `validUntil`, and `renewing` is skipped.
  if (validity === 'valid' && at >= renewalTimeOf(approval, validUntil) && at < validUntil) {
    return { next: { ...approval, validity: 'renewing' }, events: [{ type: 'approval.renewing' }] };
  }
  if (validity !== 'lapsed' && at >= validUntil) {
    // Still `valid` means that no renewal was tried: it is set for the lapse itself, or Baton missed its time.
    const isRenewalStillDue = validity === 'valid' && renews(approval);
    const events: ApprovalEvent[] = isRenewalStillDue ? [{ type: 'approval.renewing' }] : [];
    return { next: { ...approval, validity: 'lapsed' }, events: [...events, { type: 'approval.lapsed' }] };
  }
  return { next: approval, events: [] };
}

/** Records why the renewal did not start. Without `because`, it clears the obstacle of an earlier attempt. */
export function noteRenewalAttempt(
  approval: Approval,
  { because }: Extract<ApprovalCommand, { type: 'note-renewal-attempt' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.status === 'pending') return err('not-closed');
  const { notRenewed, archiveCheckAt: formerCheckAt, ...rest } = approval;
  const wasReported = isReportedObstacle(notRenewed);
  // A person has done what the notice asked for, so it keeps the reason that it gave.
  const isRequestedByHand = wasReported && because === 'has-successor';
  if (notRenewed === because || isRequestedByHand) return err('unchanged');
  const archiveCheckAt = because === 'work-item-archived' ? at + DAY_MS : undefined;
  const next = because === undefined ? rest : { ...rest, notRenewed: because, archiveCheckAt };
  // The notice names the obstacle, and only an event updates it.
  return ok({ next, events: wasReported ? [{ type: 'turns.changed' }] : [] });
}

const LONGEST_ARCHIVE_WAIT_MS = 30 * DAY_MS;

/** Jira sends no event when a single work item is restored, so a renewal that waits for one has it read now and then. */
export function nextArchiveCheckAt({
  notRenewed,
  archiveCheckAt,
  routineAfter = 0,
}: ClosedApproval): Instant | undefined {
  if (notRenewed !== 'work-item-archived' || archiveCheckAt === undefined) return undefined;
  return Math.max(archiveCheckAt, routineAfter);
}

/** Plans the next of those reads: daily until the approval lapses, and then ever more rarely. */
export function planArchiveCheck(approval: ClosedApproval, at: Instant): ClosedApproval {
  if (at < (nextArchiveCheckAt(approval) ?? Number.POSITIVE_INFINITY)) return approval;
  const lapsedMs = at - (approval.validUntil ?? at);
  return { ...approval, archiveCheckAt: at + Math.min(LONGEST_ARCHIVE_WAIT_MS, Math.max(DAY_MS, lapsedMs / 10)) };
}

/** Has the renewal tried again for a subject that is back, even after the lapse. `noteClosed` handles the archive. */
export function resumeRenewal(transition: ApprovalTransition): ApprovalTransition {
  const { next: approval, events } = transition;
  if (approval.status !== 'approved' || isDeleted(approval) || !isReportedObstacle(approval.notRenewed))
    return transition;
  return { next: { ...approval, notRenewed: undefined }, events: [...events, { type: 'approval.renewing' }] };
}
