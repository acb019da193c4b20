import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { Archive } from '../../../site/subjects/core/archives';
import { type Closure, isClosedAfter } from '../../../site/subjects/core/closure';
import { awaitsRestore, awaitsUnarchiving, isDeleted, isSubjectGone, tellsOthers } from '../approval';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { Approval } from '../model';
import type { ApprovalCommandTime, ApprovalTransition } from '../transition';
import { reevaluateSteps, SYSTEM } from '../transition';
import { resumeRenewal } from './renewal';
import { withoutEndedAbsences } from './sync-people';

/**
 * Updates the subject, so that later notifications use its current name and space. Skips closed approvals, which send
 * no more notifications, except approved ones, which may still lapse.
 */
export function syncSubject(
  approval: Approval,
  { subject: current }: Extract<ApprovalCommand, { type: 'sync-subject' }>,
  { sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { subject, status } = approval;
  const isOver = status !== 'pending' && status !== 'approved';
  const isSame = (['key', 'title', 'container', 'containerId'] as const).every(
    (property) => subject[property] === current[property],
  );
  if (isOver || isSame) return err('unchanged');

  const movedFrom = originalSpaceOf(approval, current);
  const isFinal = approval.status !== 'pending' && approval.settled;
  // External approvers and outsiders must not learn a name that the subject got after the final outcome.
  const nameAtClose = approval.nameAtClose ?? (isFinal ? { key: subject.key, title: subject.title } : undefined);
  return ok({ next: { ...approval, subject: current, movedFrom, nameAtClose, changedFrom: sequence }, events: [] });
}

/** The space in which the approval started, or undefined if the subject is still there or has moved back. */
function originalSpaceOf({ subject, movedFrom }: Approval, current: Approval['subject']): string | undefined {
  // `container` is the space's key, which can change without a move. So the ID decides, if the record has one.
  const isInSameSpace = subject.containerId !== undefined && subject.containerId === current.containerId;
  if (isInSameSpace) return movedFrom;
  const origin = movedFrom ?? subject.container;
  return origin === current.container ? undefined : origin;
}

/**
 * Records whether Baton can read the subject. A deleted subject and a hidden one look the same, so a pending approval
 * waits instead of being canceled. Decisions are recorded, but no step closes until Baton can compare the content.
 */
export function noteAccess(
  approval: Approval,
  { isReadable }: Extract<ApprovalCommand, { type: 'note-access' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (isReadable) return noteReadable(approval, at);
  const { unreadable } = approval;
  if (unreadable === undefined && !needsAccess(approval)) return err('unchanged');
  // Lookups normally end absences, but they are paused while Baton can't read the subject.
  const current = approval.status === 'pending' ? withoutEndedAbsences(approval, at) : approval;
  const next = { ...current, unreadable: { since: unreadable?.since ?? at, checkedAt: at } };
  return ok({ next, events: unreadable === undefined ? [{ type: 'subject.unreadable' }] : [] });
}

function noteReadable(approval: Approval, at: Instant): Result<ApprovalTransition, ApprovalRefusal> {
  const { unreadable, ...readable } = approval;
  // The subject whose deletion cancelled the approval is back. The approval notes that once, and stays cancelled.
  if (readable.status === 'cancelled' && awaitsRestore(approval))
    return ok({ next: { ...readable, subjectRestored: true }, events: [{ type: 'subject.readable' }] });
  // A subject that was deleted after the outcome is back, so its labels and turns matter again.
  const { subjectDeleted, ...present } = readable;
  const back: ApprovalTransition = { next: present, events: [{ type: 'subject.readable' }] };
  if (unreadable !== undefined) return ok(resumeRenewal(reevaluateSteps(back, { at, by: SYSTEM })));
  if (isSubjectGone(approval)) return ok(resumeRenewal(back));
  if (!subjectDeleted) return err('unchanged');
  // Only in format 2 and earlier: the approval isn't suspended, so its subject may have been back for long.
  return ok(tellsOthers(approval) ? back : { next: present, events: [] });
}

/** Whether an approved approval has yet to learn that Baton can't read its subject. */
export const assumesSubjectIsReadable = (approval: Approval): boolean =>
  approval.status === 'approved' && approval.unreadable === undefined && needsAccess(approval);

/** Whether it matters that Baton can't read the subject: the approval is open, or says that the content is approved. */
function needsAccess(approval: Approval): boolean {
  if (approval.status !== 'approved') return approval.status === 'pending';
  const { outdatedAt, validity, listing, subjectDeleted, isSuspended, resumedAt, terms } = approval;
  // Only in format 2 and earlier, an approval can still say `subjectDeleted` after it has stopped being suspended.
  const hasResumed = !isSuspended && resumedAt !== undefined;
  const isGone = subjectDeleted && !hasResumed;
  const isInForce = outdatedAt === undefined && validity !== 'lapsed' && !listing?.setAside && !isDeleted(approval);
  // Under `ignore`, the approval holds whatever the content is, so there is nothing to compare, except with a rule.
  return isInForce && !isGone && (terms.changes.onChange !== 'ignore' || approval.byRule === true);
}

/**
 * Records whether the subject is closed (done or archived), which pauses reminders and escalations. A subject that was
 * done at the start counts as closed only once it has been reopened and closed again. An archive always counts.
 */
export function noteClosed(
  approval: Approval,
  closure: Extract<ApprovalCommand, { type: 'note-closed' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.status !== 'pending' && approval.settled) {
    // For a final approval, only one case matters: its subject has left the archive, so a deferred renewal can start.
    if (closure.archive !== undefined || !awaitsUnarchiving(approval)) return err('unchanged');
    return ok({ next: { ...approval, notRenewed: undefined }, events: [{ type: 'approval.renewing' }] });
  }
  if (closure.archive !== undefined) return noteArchived(approval, closure.archive, at);
  const formerArchive = approval.subjectArchive;
  return formerArchive === undefined
    ? noteDone(approval, closure, at)
    : ok(noteRestored(approval, formerArchive, closure));
}

function noteDone(approval: Approval, closure: Closure, at: Instant): Result<ApprovalTransition, ApprovalRefusal> {
  const { startedClosed, subjectClosedAt, ...open } = approval;
  if (closure.isClosed) {
    // `isClosedAfter` is false for a subject that has been closed ever since the approval started.
    if (subjectClosedAt !== undefined || !isClosedAfter(approval, closure)) return err('unchanged');
    return ok({ next: { ...open, subjectClosedAt: at }, events: [{ type: 'subject.closed' }] });
  }
  if (subjectClosedAt !== undefined) return ok({ next: open, events: [{ type: 'subject.reopened' }] });
  return startedClosed ? ok({ next: open, events: [] }) : err('unchanged');
}

function noteArchived(approval: Approval, archive: Archive, at: Instant): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.subjectArchive === archive) return err('unchanged');
  const next = { ...approval, subjectClosedAt: approval.subjectClosedAt ?? at, subjectArchive: archive };
  return ok({ next, events: [{ type: 'subject.closed', archive }] });
}

/** A work item that comes back from the archive may still be done. */
function noteRestored(approval: Approval, archive: Archive, closure: Closure): ApprovalTransition {
  const { subjectArchive, subjectClosedAt, startedClosed, ...open } = approval;
  const restored = { type: 'subject.reopened', archive } as const;
  if (isClosedAfter(approval, closure))
    return { next: { ...open, subjectClosedAt }, events: [restored, { type: 'subject.closed' }] };
  return { next: closure.isClosed ? { ...open, startedClosed } : open, events: [restored] };
}
