import type { Instant } from '../../../base/shared/brand';
import { withOutdated } from '../content/outdated';
import { withGap } from '../deadlines/time-to-object';
import type { ApprovalEvent } from '../event';
import type { Approval, OpenStep, PendingApproval, Step, StepClock } from '../model';
import { askLater } from '../steps/round';
import { endOfGroup, indexesOf, toOpenStep, toWaitingStep } from '../steps/steps';
import { withEditors } from '../turns/editors';

/** Restores the state before a decision: the step's group runs again, and the steps after it go back to waiting. */
export function reopen(
  approval: Approval,
  { index, step }: { readonly index: number; readonly step: Step },
  at: Instant,
): PendingApproval {
  const resumed = (each: Step) => resume(each, { at, undoMs: approval.terms.undoMinutes * 60_000 });
  const ahead = indexesOf(approval.steps, ({ aheadOf = [] }) => aheadOf.includes(index));
  const last = endOfGroup(approval.steps, Math.max(index, ...ahead));
  const closedAt = approval.status === 'pending' ? undefined : approval.closedAt;
  const steps = approval.steps.map((each, position): Step => {
    if (position === index) return resumed(step);
    if (position > last) return askLater(each, at);
    return each.status === 'skipped' && each.closedAt === closedAt ? resumed(each) : each;
  });
  const fields = approval.fields && { ...approval.fields, atClose: undefined };
  return withOutdated(
    { ...toPending(approval), steps, fields, missingSteps: undefined, hasOtherReporter: undefined },
    at,
  );
}

/**
 * Returns events for the step in which the decision was made, and for the steps that were skipped when that step
 * closed.
 */
export function reopenEvents(before: Approval, { steps }: PendingApproval): readonly ApprovalEvent[] {
  return steps.flatMap(({ status }, index): ApprovalEvent[] => {
    if (status === before.steps[index]?.status) return [];
    if (status === 'returned') return [{ type: 'step.returned', step: index }];
    return status === 'open' ? [{ type: 'step.reopened', step: index }] : [];
  });
}

function toPending(approval: Approval): PendingApproval {
  if (approval.status === 'pending') return approval;
  const { closedAt, finalAt, settled, cancelled, validUntil, validity, notRenewed, shelved, ...pending } = approval;
  const { edited, isDormant, ...rest } = pending;
  return withEditors<PendingApproval>({ ...rest, status: 'pending' }, edited?.by ?? []);
}

/**
 * Reopens a step with the time it had left, or returns it to the requester if changes were requested. A step that never
 * opened goes back to waiting.
 */
function resume(step: Step, how: { readonly at: Instant; readonly undoMs: number }): Step {
  const openedAt = 'openedAt' in step ? step.openedAt : undefined;
  if (openedAt === undefined) return toWaitingStep(step);
  const before = 'clock' in step ? step.clock : undefined;
  // A step that keeps waiting still accepts a new decision after its deadline, so that deadline stays.
  const clock = before?.onExpiry === 'wait' ? before : before && extend(before, stoppedAt(step) ?? how.at, how);
  const nextRequest = 'nextRequest' in step ? step.nextRequest : undefined;
  const open: OpenStep = { ...toOpenStep(step, openedAt), clock, nextRequest };
  const returnedAt = step.approvers.find(({ decision }) => decision?.kind === 'request-changes')?.decision?.at;
  if (returnedAt === undefined) return open;
  return { ...open, status: 'returned', returnedAt, prompted: step.status === 'returned' ? step.prompted : undefined };
}

function stoppedAt(step: Step): Instant | undefined {
  if (step.status === 'returned') return step.returnedAt;
  return 'closedAt' in step ? step.closedAt : undefined;
}

/** Leaves time for a new decision, even if the old one is withdrawn at the deadline or after it. */
const extend = (
  clock: StepClock,
  stopped: Instant,
  { at, undoMs }: { readonly at: Instant; readonly undoMs: number },
): StepClock | undefined =>
  withGap(
    { ...clock, dueAt: at + Math.max(clock.dueAt - stopped, undoMs) },
    { from: stopped, until: at, isStop: true },
  );
