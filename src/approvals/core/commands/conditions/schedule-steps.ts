import type { Instant } from '../../../../base/shared/brand';
import type { Approval, Step } from '../../model';
import { endOfGroup, indexesOf, termsOf, toWaitingStep } from '../../steps/steps';
import type { ApprovalTransition } from '../../transition';

/**
 * Puts steps into the running order. A step whose turn is still to come waits. One whose turn has come or passed is
 * "late", and is reached at once. It opens only after its approver lookup, so that it sends no requests if the same
 * edit restarts the approval.
 */
export function scheduleSteps(
  approval: Approval,
  needed: readonly number[],
  at: Instant,
  furthest = furthestReachedIndex(approval),
): ApprovalTransition {
  const late = needed.filter((index) => index <= endOfGroup(approval.steps, furthest));
  const steps = approval.steps.map((step, index): Step => {
    // The furthest step remembers the late ones, so that undoing a decision in them doesn't send it back to waiting.
    const aheadOf = [...new Set([...(step.aheadOf ?? []), ...late])].filter((lateIndex) => lateIndex !== index);
    const marked = index === furthest && aheadOf.length > 0 ? { ...step, aheadOf } : step;
    if (late.includes(index)) return { ...termsOf(marked), status: 'resolving', reachedAt: at };
    return needed.includes(index) ? toWaitingStep(step) : marked;
  });
  return { next: { ...approval, steps }, events: late.map((step) => ({ type: 'step.reached', step })) };
}

export const furthestReachedIndex = ({ steps }: Approval): number => Math.max(...indexesOf(steps, isReached));

export const isReached = ({ status }: Step): boolean => status !== 'waiting' && status !== 'left-out';
