import type { Instant } from '../../../base/shared/brand';
import { HOUR_MS } from '../../../base/shared/durations';
import { dueAfterPause, type Pause } from '../../../base/shared/pause';
import { undoableUntil } from '../approval';
import type { Approval, Decision, Step } from '../model';
import { type ApprovalRun, append } from '../run';
import { withStep } from '../transition';
import { isExpired } from './due';
import { withPauseExcused } from './late-timers';
import { expiryOf } from './overdue';
import { withGap } from './time-to-object';

/**
 * A pause is a period in which Atlassian's API quota is used up, so no one can open the panel or My work. It extends
 * every time limit that would cost people a chance to act: deadlines, escalations, and the undo window. `extendedFor`
 * holds the end of the pause, so that no pause extends a limit twice.
 */

/** A pause lasts an hour at most, and moves a limit to little more than an hour after its end. */
const LONGEST_MOVE_MS = 3 * HOUR_MS;

export function extendDeadlines(start: ApprovalRun, pause: Pause): ApprovalRun {
  const stepsExtended = start.approval.steps.reduce(
    (run, step, index) => extendStep(run, { step, index }, pause),
    start,
  );
  return extendUndo(stepsExtended, pause);
}

/** Whether a pause could change anything now. The undo window matters only once it has expired. */
export const mayBeExtended = (approval: Approval, at: Instant): boolean =>
  hasUndoJustEnded(approval, at) || approval.steps.some(hasTimeLimit);

/** Whether a time limit has passed that a pause could still move. */
export const isPastMovableLimit = (approval: Approval, at: Instant): boolean =>
  hasUndoJustEnded(approval, at) || approval.steps.some((step) => isExpired(step, at));

function hasUndoJustEnded(approval: Approval, at: Instant): boolean {
  const last = lastStepClosingDecision(approval);
  if (last === undefined) return false;
  const until = undoableUntil(approval, last.decision);
  if (at < until) return false;
  // A closed approval counts until it is final, and a pending one for as long as a pause could still move the limit.
  return approval.status !== 'pending' || at < until + LONGEST_MOVE_MS;
}

/** Whether the step has an escalation ahead, or a deadline that closes it rather than just making it overdue. */
const hasTimeLimit = (step: Step): boolean =>
  expiryOf(step) !== undefined ||
  (step.status === 'open' && step.clock?.escalations[step.clock.escalated] !== undefined);

function extendStep(run: ApprovalRun, { step, index }: { step: Step; index: number }, pause: Pause): ApprovalRun {
  if (step.status !== 'open' || step.clock === undefined) return run;
  const { openedAt: askedAt } = step;
  const clock = withPauseExcused(run.approval, step, pause) ?? step.clock;
  // Gives back the time that was left when the pause began, up to an hour. Undefined if the limit already allows that.
  const extendLimit = (dueAt: Instant) => dueAfterPause({ askedAt, dueAt, extendedFor: clock.extendedFor }, pause);
  // Also if the deadline is before `since`: the read that would close the step is often how Baton learns of the pause.
  const dueAt = expiryOf(step) && extendLimit(clock.dueAt);
  const escalations = clock.escalations.map((level, n) => {
    const at = n < clock.escalated ? undefined : extendLimit(level.at);
    return at === undefined ? level : { ...level, at };
  });
  if (dueAt === undefined && escalations.every((level, n) => level === clock.escalations[n])) {
    if (clock === step.clock) return run;
    return append(run, { next: withStep(run.approval, index, { ...step, clock }), events: [] });
  }

  const extended = { ...clock, dueAt: dueAt ?? clock.dueAt, escalations, extendedFor: pause.until };
  // If silence approves the step, the pause must not count as time in which people could have objected.
  const stop = { from: pause.since, until: pause.until, isStop: true } as const;
  return append(run, {
    next: withStep(run.approval, index, { ...step, clock: withGap(extended, stop) }),
    events: dueAt === undefined ? [] : [{ type: 'step.extended', step: index, dueAt }],
  });
}

function extendUndo(run: ApprovalRun, pause: Pause): ApprovalRun {
  const { approval } = run;
  const last = lastStepClosingDecision(approval);
  if (last === undefined) return run;
  const { index, step, decision } = last;
  const limit = {
    askedAt: decision.at,
    dueAt: undoableUntil(approval, decision),
    extendedFor: decision.undo?.extendedFor,
  };
  // An undo window that had ended before the pause lost no time, and must not open again.
  const until = limit.dueAt > pause.since ? dueAfterPause(limit, pause) : undefined;
  if (until === undefined) return run;

  const undo = { until, extendedFor: pause.until };
  const approvers = step.approvers.map((seat) =>
    seat.decision === decision ? { ...seat, decision: { ...decision, undo } } : seat,
  );
  const next = withStep(approval, index, { ...step, approvers });
  return append(run, {
    next: next.status === 'pending' ? next : { ...next, finalAt: until },
    events: [{ type: 'undo.extended', step: index, until }],
  });
}

/** The latest decision, if it closed its step and the outcome isn't final. */
function lastStepClosingDecision(approval: Approval): { index: number; step: Step; decision: Decision } | undefined {
  if (approval.terms.undoMinutes === 0 || (approval.status !== 'pending' && approval.settled)) return undefined;
  const [last] = approval.steps
    .flatMap((step, index) => step.approvers.flatMap(({ decision }) => (decision ? [{ index, step, decision }] : [])))
    .sort((a, b) => b.decision.sequence - a.decision.sequence);
  return last && 'closedAt' in last.step && last.step.closedAt === last.decision.at ? last : undefined;
}
