import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { isDueDayReminder } from '../../../base/shared/steps/due-day-reminder';
import type { Approval, Step, StepClock } from '../model';
import { awaitedIn, isEveryoneAway } from '../steps/vote';

export const MAX_OVERDUE_REMINDERS = 5;

/**
 * Whether the step's only reminder before its deadline is Baton's own, on the due day: that of a direct request, whose
 * step has no `deadline`, or the one that the editor suggests. It is the first of the daily reminders, not one more.
 */
export const remindsOnlyOnDueDay = ({ deadline }: Step): boolean =>
  deadline === undefined || (deadline.inWorkingDays === true && isDueDayReminder(deadline.remindBeforeMinutes));

/** Whether the step stays open after its deadline. It always does if the request has a due date of its own (`due`). */
export const keepsWaiting = ({ due }: Pick<Approval, 'due'>, step: Step | undefined): boolean =>
  due !== undefined || step?.deadline?.onExpiry === 'wait';

/**
 * The deadline that closes an open step. Undefined if the step keeps waiting, or is about to ask again after an edit,
 * because the new requests start a new clock.
 */
export const expiryOf = (step: Step): Instant | undefined =>
  step.status === 'open' && step.clock?.onExpiry !== 'wait' && !step.nextRequest ? step.clock?.dueAt : undefined;

/** The clock of an open step whose deadline is set to approve it. */
export const silenceClockOf = (step: Step | undefined): StepClock | undefined =>
  step?.status === 'open' && step.clock?.onExpiry === 'approve' && !step.nextRequest ? step.clock : undefined;

const LONGEST_WAIT_MS = 3 * DAY_MS;

/** A deadline that approves may have to wait out an outage, and people can decide for as long as it does. */
export function isTooLateToDecide(step: Step, at: Instant): boolean {
  const waitMs = silenceClockOf(step) === undefined ? 0 : LONGEST_WAIT_MS;
  return at >= (expiryOf(step) ?? Number.POSITIVE_INFINITY) + waitMs;
}

/** The deadline of an open step that has been marked overdue. */
export const stepOverdueSince = (step: Step | undefined): Instant | undefined =>
  step?.status === 'open' && step.clock?.overdue !== undefined ? step.clock.dueAt : undefined;

/**
 * The earliest deadline among the overdue steps. Doesn't need the current time, because a tick marks the step and
 * rewrites the record.
 */
export function overdueSince({ steps }: Pick<Approval, 'steps'>): Instant | undefined {
  const deadlines = steps.flatMap((step) => stepOverdueSince(step) ?? []);
  return deadlines.length === 0 ? undefined : Math.min(...deadlines);
}

/**
 * The earliest time for the next overdue reminder, or for the notice that ends them. Their number is limited, so they
 * pause (undefined) while they would be wasted: the subject is done or archived, or no awaited approver or moderator is
 * present. While the approval is outdated, they go to the person who has to restart it.
 */
export function nextOverdueReminderAt(approval: Approval, step: Step): Instant | undefined {
  if (step.status !== 'open' || step.clock?.onExpiry !== 'wait') return undefined;
  if (approval.subjectClosedAt !== undefined) return undefined;
  if (approval.outdatedAt !== undefined) return nextRestartReminderAt(step.clock);
  if (awaitedIn(approval, step).length === 0 || isEveryoneAway(approval, step)) return undefined;
  const { overdue, dueAt } = step.clock;
  return overdue === undefined ? dueAt : overdue.nextAt;
}

/** There are as many as the approvers had left. Only in format 2 and earlier: no count means no reminders. */
function nextRestartReminderAt({ overdue }: StepClock): Instant | undefined {
  if (overdue?.restartReminded === undefined) return undefined;
  return overdue.reminded + overdue.restartReminded < MAX_OVERDUE_REMINDERS ? overdue.nextAt : undefined;
}

/** The current day in a step's calendar. */
export type Workday = {
  readonly startsAt: Instant;
  /** The current time during working hours. Otherwise, when they next begin. */
  readonly workFrom: Instant;
  /** When work begins on the next working day. */
  readonly nextDayFrom: Instant;
};
