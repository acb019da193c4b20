import type { Instant } from '../../../base/shared/brand';
import { checkWithdrawal } from '../commands/checks';
import type { StaffCommand } from '../fresh';
import type { Approval, Approver, Step } from '../model';
import { withDecisionLock } from '../steps/merge-approvers';
import { areApproversHidden, deciderOf } from '../steps/steps';
import type { ApprovalTransition } from '../transition';

/**
 * A decision that has closed or returned its step can be undone for a while, but only if the step still names its
 * approver. Such a step no longer changes its approvers, so a lookup only locks or unlocks that decision.
 */
export function withUndoLock(
  approval: Approval,
  { step: index, staffing }: StaffCommand,
  at: Instant,
): ApprovalTransition {
  const step = approval.steps[index];
  const seat = undoableSeatIn(approval, index, at);
  const checked = step && seat && !areApproversHidden(staffing.problem) ? withDecisionLock(step, seat, staffing) : seat;
  if (step === undefined || checked === undefined || checked === seat) return { next: approval, events: [] };

  const approvers = step.approvers.map((each) => (each === seat ? checked : each));
  const next = { ...approval, steps: approval.steps.with(index, { ...step, approvers }) } as Approval;
  return { next, events: checked.decision?.isLocked ? [{ type: 'step.undo-ended', step: index }] : [] };
}

/** Whether an edit of the field that names this step's approvers can still take away an Undo. */
export const hasUndoTiedToField = (approval: Approval, step: Step, at: Instant): boolean =>
  step.asks.type === 'field' && undoableSeatIn(approval, approval.steps.indexOf(step), at) !== undefined;

/** The seat whose decision has ended the step, and could be undone unless it is locked. */
function undoableSeatIn(approval: Approval, index: number, at: Instant): Approver | undefined {
  const step = approval.steps[index];
  if (step === undefined || step.status === 'open') return undefined;
  return step.approvers.find((seat) => {
    const by = deciderOf(seat);
    const checked = by && checkWithdrawal(approval, { type: 'withdraw', by, step: index }, at);
    return checked !== undefined && (checked.ok || checked.error === 'no-longer-asked');
  });
}
