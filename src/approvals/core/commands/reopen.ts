import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { withOutdated } from '../content/outdated';
import { withGap } from '../deadlines/time-to-object';
import { withEditors } from '../editors/editors';
import type { ApprovalEvent } from '../event';
import type { Approval, OpenStep, PendingApproval, Step, StepClock } from '../model';
import { askLater } from '../steps/round';
import { endOfGroup, indexesOf, toOpenStep, toWaitingStep } from '../steps/steps';

/** When the decision is undone, and the length of the approval's undo window. */
type UndoTime = { readonly at: Instant; readonly undoMs: number };

/** Restores the state before a decision: the step's group runs again, and the steps after it go back to waiting. */
export function reopen(
  approval: Approval,
  { index, step }: { readonly index: number; readonly step: Step },
  at: Instant,
): PendingApproval {
  const undo = { at, undoMs: approval.terms.undoMinutes * MINUTE_MS };
  // If this step joined late, later steps were reached before it. Those didn't depend on it, so they keep their state.
  const reachedEarlier = indexesOf(approval.steps, ({ aheadOf = [] }) => aheadOf.includes(index));
  const lastKeptIndex = endOfGroup(approval.steps, Math.max(index, ...reachedEarlier));
  const closedAt = approval.status === 'pending' ? undefined : approval.closedAt;
  const steps = approval.steps.map((otherStep, position): Step => {
    if (position === index) return resume(step, undo);
    if (position > lastKeptIndex) return askLater(otherStep, at);
    const wasCutShortByOutcome = otherStep.status === 'skipped' && otherStep.closedAt === closedAt;
    return wasCutShortByOutcome ? resume(otherStep, undo) : otherStep;
  });
  // Drop what only an approved approval tracks: the approved field values, and the steps or the reporter that it
  // doesn't cover. `withOutdated` then leaves the approval outdated only if an edit made it so.
  const fields = approval.fields && { ...approval.fields, atClose: undefined, revisionAtClose: undefined };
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

/** Drops the fields of a closed approval. People who edited the page while it was closed join its `editors`. */
function toPending(approval: Approval): PendingApproval {
  if (approval.status === 'pending') return approval;
  const { closedAt, finalAt, settled, cancelled, validUntil, validity, notRenewed, shelved, ...pending } = approval;
  const { edited, isSuspended, keepsStatus, ...rest } = pending;
  const authors = { people: edited?.by ?? [], isComplete: !edited?.isIncomplete };
  return withEditors<PendingApproval>({ ...rest, status: 'pending' }, authors);
}

/**
 * Reopens a step with the time it had left, or returns it to the requester if changes were requested. A step that never
 * opened goes back to waiting.
 */
function resume(step: Step, undo: UndoTime): Step {
  const openedAt = 'openedAt' in step ? step.openedAt : undefined;
  if (openedAt === undefined) return toWaitingStep(step);
  const clock = resumeClock(step, undo);
  const nextRequest = 'nextRequest' in step ? step.nextRequest : undefined;
  const open: OpenStep = { ...toOpenStep(step, openedAt), clock, nextRequest };
  // For example, a parallel step was returned when the outcome cut it short, and its request for changes stands.
  const returnedAt = step.approvers.find(({ decision }) => decision?.kind === 'request-changes')?.decision?.at;
  if (returnedAt === undefined) return open;
  return { ...open, status: 'returned', returnedAt, prompted: step.status === 'returned' ? step.prompted : undefined };
}

/** Gives back the time that was left, and at least one undo window, so that there is time for a new decision. */
function resumeClock(step: Step, { at, undoMs }: UndoTime): StepClock | undefined {
  const clock = 'clock' in step ? step.clock : undefined;
  // A step that keeps waiting still accepts a new decision after its deadline, so that deadline stays.
  if (clock === undefined || clock.onExpiry === 'wait') return clock;
  const stopTime = stoppedAt(step) ?? at;
  const dueAt = at + Math.max(clock.dueAt - stopTime, undoMs);
  // No one could object while the clock was stopped, so a step that approves at its deadline must not count that time.
  return withGap({ ...clock, dueAt }, { from: stopTime, until: at, isStop: true });
}

function stoppedAt(step: Step): Instant | undefined {
  if (step.status === 'returned') return step.returnedAt;
  return 'closedAt' in step ? step.closedAt : undefined;
}
