import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { currentContent, renewsValidApproval } from './approval';
import type { ApprovalEvent } from './event';
import type {
  Approval,
  ApprovalActor,
  ApprovalOutcome,
  CancelReason,
  ClosedApproval,
  ClosedStepStatus,
  DeadlockReason,
  OpenStep,
  PendingApproval,
  Step,
  StepCloseReason,
} from './model';
import { evaluateStep } from './steps/evaluate';
import { LOOKUP_PROBLEMS } from './steps/naming-problems';
import {
  currentApprovers,
  groupsOf,
  isPassed,
  isUndecided,
  LOOKUP_DUE,
  needsLookup,
  termsOf,
  toClosedStep,
  toOpenStep,
} from './steps/steps';
import { tiedIn } from './steps/vote';
import { needsReserve, reserveCandidates } from './whom-to-ask/reserve';

/**
 * The moves that all commands share: opening and closing steps, and closing the approval. Each returns a transition,
 * which is the next state with the events that led to it. Steps that run at the same time form a group.
 */

/**
 * `sequence` is the number of the command's first event. If the command had to wait, time limits are checked against
 * `receivedAt`.
 */
export type ApprovalCommandTime = { readonly at: Instant; readonly sequence: number; readonly receivedAt?: Instant };

export type ApprovalTransition = { readonly next: Approval; readonly events: readonly ApprovalEvent[] };

export const SYSTEM: ApprovalActor = { type: 'system' };

/** Continues a transition while the approval is pending. */
export function andThen(
  first: ApprovalTransition,
  next: (approval: PendingApproval) => ApprovalTransition,
): ApprovalTransition {
  if (first.next.status !== 'pending') return first;
  const second = next(first.next);
  return { next: second.next, events: [...first.events, ...second.events] };
}

/** Advances to the first unfinished group of steps, or closes the approval as approved if there is none. */
export function advance(approval: PendingApproval, at: Instant, by: ApprovalActor): ApprovalTransition {
  // Removing a decision reopens the approval, but not a parallel step that others have rejected since.
  if (approval.steps.some(({ status }) => status === 'rejected'))
    return closeApproval(approval, { outcome: 'rejected', by }, at);
  const group = groupsOf(approval.steps).find((indexes) => indexes.some((index) => !isPassed(approval.steps[index])));
  if (group === undefined) return closeApproval(approval, { outcome: 'approved', by }, at);

  const waiting = group.filter((index) => approval.steps[index]?.status === 'waiting');
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  return waiting.reduce(
    (transition, index) => andThen(transition, (current) => reachStep(current, index, at)),
    unchanged,
  );
}

/** Opens a step right away if the definition lists its approvers. Any other step waits for an approver lookup. */
function reachStep(approval: PendingApproval, index: number, at: Instant): ApprovalTransition {
  const step = approval.steps[index];
  if (step === undefined) return { next: approval, events: [] };
  const listsReserveCandidate = step.approvers.some(({ id }) => reserveCandidates(approval, index).includes(id));
  if (needsLookup(step) || listsReserveCandidate) {
    const resolving: Step = { ...termsOf(step), status: 'resolving', reachedAt: at };
    return { next: withStep(approval, index, resolving), events: [{ type: 'step.reached', step: index }] };
  }
  const open = toOpenStep(step, at);
  const asked = currentApprovers(open).map(({ id }) => id);
  return { next: withStep(approval, index, open), events: [{ type: 'step.opened', step: index, asked }] };
}

/** The outcome is final immediately, unless the decision that closed the approval can still be withdrawn. */
export function closeApproval(
  approval: PendingApproval,
  { outcome, by, cancelled }: { outcome: ApprovalOutcome; by: ApprovalActor; cancelled?: CancelReason },
  at: Instant,
): ApprovalTransition {
  const { terms, cancellation } = approval;
  const isClosedByDecision = (outcome === 'approved' || outcome === 'rejected') && isDecidedAt(approval, at);
  const validity = outcome === 'approved' ? terms.validity : undefined;
  const finalAt = isClosedByDecision ? at + terms.undoMinutes * MINUTE_MS : at;
  const next: ClosedApproval = {
    ...approval,
    steps: approval.steps.map((step) => skipIfUnfinished(step, at)),
    status: outcome,
    closedAt: at,
    finalAt,
    settled: finalAt <= at,
    cancelled,
    keepsStatus: (outcome === 'approved' && renewsValidApproval(approval, at)) || undefined,
    validUntil: validity && at + validity.days * DAY_MS,
    validity: validity && 'valid',
  };
  const closed: ApprovalEvent = {
    type: 'approval.closed',
    outcome,
    by,
    reason: cancellation?.reason,
    writtenBy: cancellation?.by,
  };
  return { next, events: next.settled ? [closed, { type: 'approval.settled', outcome }] : [closed] };
}

/** Whether this very command made a decision. A deadline or a removal can close a step too, but can't be undone. */
const isDecidedAt = ({ steps }: PendingApproval, at: Instant) =>
  steps.some(({ approvers }) => approvers.some(({ decision }) => decision?.at === at));

export function withStep<A extends Approval>(approval: A, index: number, step: Step): A {
  return { ...approval, steps: approval.steps.map((each, position) => (position === index ? step : each)) };
}

function skipIfUnfinished(step: Step, at: Instant): Step {
  switch (step.status) {
    case 'waiting':
    case 'resolving':
      return { ...termsOf(step), status: 'skipped', closedAt: at };
    case 'open':
    case 'returned': {
      // These are kept because an undo of the outcome resumes the step.
      const { openedAt, clock, nextRequest } = step;
      return { ...termsOf(step), status: 'skipped', openedAt, closedAt: at, clock, nextRequest };
    }
    case 'approved':
    case 'rejected':
    case 'skipped':
    case 'left-out':
    case 'expired':
      return step;
  }
}

/** Closes every open step that is decided, and marks those that are stuck. */
export function reevaluateSteps(
  first: ApprovalTransition,
  how: { at: Instant; by: ApprovalActor },
): ApprovalTransition {
  const { steps } = first.next;
  return steps.reduce(
    (transition, _, index) => andThen(transition, (current) => reevaluateStep(current, index, how)),
    first,
  );
}

/**
 * Closes a decided step or marks it as deadlocked. A step stays open while the approval is outdated or its subject
 * cannot be read.
 */
export function reevaluateStep(
  approval: PendingApproval,
  index: number,
  { at, by }: { at: Instant; by: ApprovalActor },
): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open' || isOnHold(step)) return { next: approval, events: [] };

  const evaluation = evaluateStep(approval, step);
  switch (evaluation.type) {
    case 'open':
      return {
        next: step.deadlock === undefined ? approval : withStep(approval, index, withoutDeadlock(step)),
        events: [],
      };
    case 'deadlock':
      return mayLookupHelp(approval, index, step)
        ? { next: withStep(approval, index, { ...step, staffedAt: LOOKUP_DUE }), events: [] }
        : markDeadlocked(approval, index, evaluation.reason, at);
    case 'over':
      if (approval.outdatedAt !== undefined || approval.unreadable !== undefined) return { next: approval, events: [] };
      return closeStep(approval, index, { ...evaluation, by }, at);
  }
}

/** A lookup may bring in the people in reserve. One that is due anyway may bring in those of `instead`. */
const mayLookupHelp = (approval: Approval, index: number, step: OpenStep): boolean =>
  needsReserve(approval, index, step) || (step.instead !== undefined && step.staffedAt === LOOKUP_DUE);

export function closeStep(
  approval: PendingApproval,
  index: number,
  how: {
    status: Extract<ClosedStepStatus, 'approved' | 'rejected'>;
    because: StepCloseReason;
    winner?: number;
    by: ApprovalActor;
  },
  at: Instant,
): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open') return { next: approval, events: [] };

  const { status, because, winner, by } = how;
  // A decision records which content it was about. A deadline makes no decision, so the step records that.
  const cause = because === 'expiry' ? { because, basis: currentContent(approval).digest } : { because };
  const closer = (because === 'moderator' || because === 'admin') && by.type === 'account' ? by.accountId : undefined;
  const tied = because === 'escalation' ? undefined : tiedIn(step);
  const closed: ApprovalTransition = {
    next: withStep(approval, index, toClosedStep(step, { status, winner, ...cause }, at)),
    events: [{ type: 'step.closed', step: index, status, because, winner, by: closer, tied }],
  };
  const advanced = andThen(closed, (current) =>
    status === 'approved' ? advance(current, at, by) : closeApproval(current, { outcome: 'rejected', by }, at),
  );
  return reevaluateSteps(advanced, { at, by });
}

/** Marks an open step as stuck. Does nothing if it is already stuck for this reason. */
export function markDeadlocked(
  approval: PendingApproval,
  index: number,
  reason: DeadlockReason,
  at: Instant,
): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open' || step.deadlock?.reason === reason) return { next: approval, events: [] };
  return {
    next: withStep(approval, index, { ...step, deadlock: { reason, since: at } }),
    events: [{ type: 'step.deadlocked', step: index, reason }],
  };
}

/**
 * The last lookup couldn't name the approvers, so earlier answers alone must not close the step. It goes on once
 * someone can decide, such as a person whom an admin has added.
 */
const isOnHold = (step: OpenStep) => lacksApprovers(step) && !step.approvers.some(isUndecided);

export const lacksApprovers = ({ deadlock }: OpenStep): boolean =>
  LOOKUP_PROBLEMS.some((problem) => problem === deadlock?.reason);

export function withoutDeadlock({ deadlock: _, ...step }: OpenStep): OpenStep {
  return step;
}
