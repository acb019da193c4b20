import type { Instant, PersonId } from '../../../base/shared/brand';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import { checkWithdrawal } from '../commands/checks';
import type { StaffCommand } from '../fresh';
import type { Approval, Approver, Step } from '../model';
import { dependsOnLookup, withDecisionLock } from '../steps/merge-approvers';
import { areApproversHidden, deciderOf } from '../steps/steps';
import type { ApprovalTransition } from '../transition';
import { type UndoOffer, undoOffer } from './offers';

/**
 * A decision that has closed or returned its step can be undone for a while, but only if the step still names its
 * approver. If Ben approves and then leaves the step's group, the next lookup locks his decision: it still counts, but
 * he has no Undo. If he rejoins in time, a lookup unlocks it.
 */

/** Applies a lookup to a step that has ended. Its approvers no longer change, so only the lock can. */
export function withUndoLock(
  approval: Approval,
  { step: index, staffing }: StaffCommand,
  at: Instant,
): ApprovalTransition {
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  const step = approval.steps[index];
  const seat = undoableSeatIn(approval, index, at);
  if (step === undefined || seat === undefined) return unchanged;
  // A lookup that couldn't see the approvers doesn't show that this one has left.
  if (areApproversHidden(staffing.problem)) return unchanged;
  const updated = withDecisionLock(step, seat, staffing);
  if (updated === seat) return unchanged;

  const approvers = step.approvers.map((each) => (each === seat ? updated : each));
  const next = { ...approval, steps: approval.steps.with(index, { ...step, approvers }) } as Approval;
  // The event has the messages redrawn without their Undo.
  return { next, events: updated.decision?.isLocked ? [{ type: 'step.undo-ended', step: index }] : [] };
}

/** Whether an edit of the field that names this step's approvers can still take away an Undo. */
export const hasUndoTiedToField = (approval: Approval, step: Step, at: Instant): boolean =>
  kindOf(step.asks).followsField && undoableSeatIn(approval, approval.steps.indexOf(step), at) !== undefined;

/** The person's decisions that can be undone for as long as a group, role, or permission includes their approver. */
export const undosTiedToMembership = (approval: Approval, by: PersonId, at: Instant): readonly UndoOffer[] =>
  approval.steps
    .flatMap((_, step) => undoOffer(approval, by, { step, at }) ?? [])
    .filter(({ step, approver }) => {
      const source = (approver.isInstead && step.instead) || step.asks;
      return kindOf(source).found === 'members' && dependsOnLookup(step, approver);
    });

/** The seat whose decision has ended the step, and could be undone if it weren't locked. */
function undoableSeatIn(approval: Approval, index: number, at: Instant): Approver | undefined {
  const step = approval.steps[index];
  if (step === undefined || step.status === 'open') return undefined;
  return step.approvers.find((seat) => {
    const by = deciderOf(seat);
    if (by === undefined) return false;
    const checked = checkWithdrawal(approval, { type: 'withdraw', by, step: index }, at);
    // `no-longer-asked` is the lock's own refusal, and is checked last, so nothing else is in the way. The seat has to
    // count, or no later lookup could unlock it.
    return checked.ok || checked.error === 'no-longer-asked';
  });
}
