import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { Approval } from '../model';
import type { ApprovalTransition } from '../transition';
import { turnEvents } from './closed-turns';

/** Baton's own commands that end a closed approval's turns, or pass them on. */

/**
 * An edit of an approved page can plan a new request for `renewAt`. This clears the plan once Baton has tried it or no
 * longer needs it, and records any failure. It leaves the plan alone if another edit has moved it in the meantime.
 */
export function endEditRenewal(
  approval: Approval,
  { renewAt, because }: Extract<ApprovalCommand, { type: 'end-edit-renewal' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { edited } = approval;
  if (edited?.renewAt === undefined || edited.renewAt !== renewAt) return err('unchanged');
  const next = { ...approval, edited: { ...edited, renewAt: undefined, notRenewed: because && { because, at } } };
  return ok({ next, events: turnEvents(approval, next) });
}

/** Whether a closed approval may be someone's turn, which suspending it would end. */
export function hasReasonForTurn({ listing, outdatedAt, edited, unreadable }: Approval): boolean {
  // A retired approval has a successor that is approved and final.
  return !listing?.isRetired && (outdatedAt ?? edited ?? unreadable) !== undefined;
}

/** A suspended approval no longer asks anyone to deal with edits or lost access, because something is archived. */
export function suspend(approval: Approval): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.status === 'pending' || approval.isSuspended) return err('unchanged');
  const next = { ...approval, isSuspended: true } as const;
  return ok({ next, events: turnEvents(approval, next) });
}
