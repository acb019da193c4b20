import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { effectsOf, tellsOthers } from '../approval';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { Approval, ClosedApproval } from '../model';
import { type ApprovalTransition, andThen, closeApproval, SYSTEM } from '../transition';
import { turnEvents } from '../turns/closed-turns';

/** `reason` is a code, such as `restarted`, and `comment` is the reason in the person's own words. */
export function cancel(
  approval: Approval,
  { by, reason, comment }: Extract<ApprovalCommand, { type: 'cancel' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const isByPerson = 'id' in by;
  if (isByPerson && !may(approval, by, reason === 'restarted' ? 'restart' : 'cancel')) return err('not-the-requester');
  if (approval.status !== 'pending')
    return reason === 'subject-deleted' ? noteDeletion(approval) : err('approval-closed');
  if (!isByPerson) return ok(closeApproval(approval, { outcome: 'cancelled', by, cancelled: reason }, at));
  const cancelled = reason ?? (by.id === approval.requester ? 'by-requester' : 'by-admin');
  const cancellation = comment ? { by: by.id, reason: comment } : undefined;
  return ok(
    closeApproval(
      { ...approval, cancellation },
      { outcome: 'cancelled', by: { type: 'account', accountId: by.id }, cancelled },
      at,
    ),
  );
}

/**
 * Records the deletion without changing the outcome, because the product reports a deletion only once and the approval
 * may still be reopened, or ask people to act.
 */
function noteDeletion(approval: ClosedApproval): Result<ApprovalTransition, ApprovalRefusal> {
  const { status, subjectDeleted } = approval;
  // No undo can reopen a cancelled approval.
  if (status === 'cancelled') return err('approval-closed');
  // An approved approval asks people to deal with later edits and lost access. Suspending it ends those turns.
  const isSuspended = status === 'approved' || approval.isSuspended;
  const isAlreadyRecorded = subjectDeleted && isSuspended === approval.isSuspended;
  if (isAlreadyRecorded) return err('approval-closed');
  const next = { ...approval, subjectDeleted: true, isSuspended } as const;
  // Only an event gets the subject's name out of the messages to others.
  const forOthers = tellsOthers(approval) ? [{ type: 'subject.unreadable' } as const] : [];
  // The record doesn't know whether an action has failed. If one has, its notice needs a delivery to lose its button.
  const forNotices = effectsOf(approval).length > 0 ? [{ type: 'turns.changed' } as const] : turnEvents(approval, next);
  return ok({ next, events: [...forOthers, ...forNotices] });
}

/** Cancels an approval that reopens after its subject was deleted, just as if it had been open at the time. */
export function cancelIfDeleted(
  result: Result<ApprovalTransition, ApprovalRefusal>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (!result.ok || result.value.next.subjectDeleted === undefined) return result;
  const closure = { outcome: 'cancelled', by: SYSTEM, cancelled: 'subject-deleted' } as const;
  return ok(andThen(result.value, (reopened) => closeApproval(reopened, closure, at)));
}
