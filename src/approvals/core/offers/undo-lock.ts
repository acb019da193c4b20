import type { Instant, PersonId } from '../../../base/shared/brand';
import { checkWithdrawal } from '../commands/checks';
import type { StaffCommand } from '../fresh';
import type { Approval, Approver, Step } from '../model';
import { dependsOnLookup, withDecisionLock } from '../steps/merge-approvers';
import { areApproversHidden, deciderOf, MEMBER_LIST_TYPES } from '../steps/steps';
import type { ApprovalTransition } from '../transition';
import { type UndoOffer, undoOffer } from './offers';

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

/** The person's decisions that can be undone for as long as a group, role, or permission includes their approver. */
export const undosTiedToMembership = (approval: Approval, by: PersonId, at: Instant): readonly UndoOffer[] =>
  approval.steps
    .flatMap((_, step) => undoOffer(approval, by, { step, at }) ?? [])
    .filter(({ step, approver }) => {
      const source = (approver.isInstead && step.instead) || step.asks;
      return MEMBER_LIST_TYPES.includes(source.type) && dependsOnLookup(step, approver);
    });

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
