import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { earliestOf } from '../../../base/time/instant';
import { renewalTimeOf } from '../approval';
import { openQuestionsOf } from '../commands/questions';
import { nextArchiveCheckAt } from '../commands/renewal';
import { asksCustomerForChanges, unpromptedQuestions } from '../customer';
import type { Deadline } from '../definition';
import { editRenewalAt } from '../editors/edit-renewal';
import {
  APPROVER_LOOKUP_INTERVAL_MS,
  type Approval,
  type ClosedApproval,
  type OpenStep,
  type PendingApproval,
  type ReturnedStep,
  type Step,
  type StepClock,
} from '../model';
import { actingRequester, isPortalRequest } from '../steps/stand-in';
import { areApproversHidden } from '../steps/steps';
import { nextRegularCheckAt } from '../turns/check-times';
import { isChecked } from '../turns/passing-on';
import { isRequesterPresent, latestStartOf, requesterTurnsOf } from '../turns/requester-turns';
import { passableTurnsOf } from '../turns/turns';
import { nextReminderAt, withLastCall } from './last-call';
import { expiryOf, nextOverdueReminderAt, remindsOnlyOnDueDay } from './overdue';

/**
 * Computes when an approval next needs attention without anyone acting. A step's `clock` holds the times of its
 * deadline, reminders, and escalations, and counts those already handled (`reminded`, `escalated`). Routine work isn't
 * due before `routineAfter`, which is set when Atlassian's quota runs low. A tick is the command that does what is due.
 */

export const MAX_REQUESTER_REMINDERS = 5;
/** Kept short, because Baton may not have access to anything right after it is installed. */
const FIRST_READ_AGAIN_MS = 5 * 60_000;

/**
 * `after` adds working minutes to the time the step opened; `before` subtracts them from its due time. Reminders that
 * would fall before the step opened are dropped.
 */
export function stepClockOf(
  { dueInMinutes, remindBeforeMinutes, escalate, onExpiry }: Deadline,
  after: (minutes: number) => Instant,
  before: (minutes: number) => Instant,
): StepClock {
  const opening = after(0);
  const remindAt = [...new Set(remindBeforeMinutes.map(before))].filter((at) => at > opening);
  const clock = {
    dueAt: after(dueInMinutes),
    onExpiry,
    remindAt: remindAt.sort((a, b) => a - b),
    reminded: 0,
    escalations: [...escalate]
      .sort((a, b) => a.afterMinutes - b.afterMinutes)
      .map(({ afterMinutes, to }) => ({ at: after(afterMinutes), to })),
    escalated: 0,
  };
  return withLastCall(clock, dueInMinutes, opening);
}

/** A direct request only becomes overdue at its due date, and has no escalations. */
export const directClockOf = (dueAt: Instant, remindAt: readonly Instant[]): StepClock => ({
  dueAt,
  onExpiry: 'wait',
  remindAt,
  reminded: 0,
  escalations: [],
  escalated: 0,
});

/**
 * The clock with a due date of at least `dueAt`. Its reminders and remaining escalations move along by whole days, so
 * that they keep their time of day.
 */
export function dueNoEarlier(clock: StepClock, dueAt: Instant, at: Instant): StepClock {
  if (dueAt <= clock.dueAt) return clock;
  const shiftMs = Math.floor((dueAt - clock.dueAt) / DAY_MS) * DAY_MS;
  const remindAt = clock.remindAt.map((time) => time + shiftMs);
  return {
    ...clock,
    dueAt,
    remindAt,
    reminded: remindAt.filter((time) => time <= at).length,
    escalations: clock.escalations.map((level, n) =>
      n < clock.escalated ? level : { ...level, at: level.at + shiftMs },
    ),
    overdue: undefined,
  };
}

/** When the sweep has to pick up the approval, for a tick or for a check of the people whose turn it is. */
export const nextUpkeepAt = (approval: Approval): Instant | undefined =>
  earliestOf([nextTickAt(approval), nextRequesterCheckAt(approval)]);

/** The earliest time at which a tick or an approver lookup has work to do. May be in the past. */
export function nextTickAt(approval: Approval): Instant | undefined {
  return earliestOf(approval.status === 'pending' ? dueTimesWhilePending(approval) : dueTimesAfterClosing(approval));
}

/** Whether the only due work can be postponed: regular lookups of people, and reads of a hidden subject. */
export function isOnlyRoutineDue(approval: Approval, at: Instant): boolean {
  const isDue = (state: Approval) => (nextUpkeepAt(state) ?? Number.POSITIVE_INFINITY) <= at;
  // Push the routine work just past `at`, and see whether anything is still due.
  const withRoutinePostponed = { ...approval, routineAfter: at + 1 };
  return isDue(approval) && !isDue(withRoutinePostponed);
}

/** Lookups are paused while the subject is unreadable. Reminders and escalations are paused while it is closed. */
function dueTimesWhilePending(approval: PendingApproval): readonly Instant[] {
  const { steps, unreadable, subjectClosedAt, routineAfter = 0 } = approval;
  const lookups =
    unreadable === undefined
      ? steps.map((step) => nextLookupOf(step, routineAfter))
      : [Math.max(readAgainAt(unreadable), routineAfter)];
  const deadlines = steps.map((step) => expiryOf(step) ?? becomesOverdueAt(step));
  const overdueReminders = steps.map((step) => nextOverdueReminderAt(approval, step));
  const questionReminders = unpromptedQuestions(approval).map(({ promptAt }) => promptAt);
  const nudges =
    subjectClosedAt === undefined
      ? [...steps.flatMap((step) => nextNudgesOf(approval, step)), ...questionReminders]
      : [];
  return [...lookups, ...deadlines, ...overdueReminders, ...nudges, ...urgentCheckTimes(approval)].filter(
    (at) => at !== undefined,
  );
}

/** The deadline of a step that keeps waiting after it, unless the step is already marked as overdue. */
function becomesOverdueAt(step: Step): Instant | undefined {
  if (step.status !== 'open' || step.clock?.onExpiry !== 'wait') return undefined;
  return step.clock.overdue ? undefined : step.clock.dueAt;
}

/**
 * When to retry an unreadable subject: first after five minutes, then at growing intervals, and at least once a day.
 */
export const readAgainAt = ({ since, checkedAt }: NonNullable<PendingApproval['unreadable']>): Instant =>
  checkedAt + Math.min(DAY_MS, Math.max(FIRST_READ_AGAIN_MS, checkedAt - since));

function nextLookupOf(step: Step, routineAfter: Instant): Instant | undefined {
  // Approvers are looked up when the step is reached. If that failed, retry at once.
  if (step.status === 'resolving') return step.reachedAt;
  return step.status === 'open' ? nextApproverLookupAt(step, routineAfter) : undefined;
}

/**
 * When an open step next looks up its approvers: after the regular interval, or sooner if a delegation starts or ends,
 * or new requests are due.
 */
export const nextApproverLookupAt = (step: OpenStep, routineAfter: Instant = 0): Instant =>
  Math.min(
    Math.max(step.staffedAt + lookupIntervalOf(step), routineAfter),
    step.nextRequest?.at ?? Number.POSITIVE_INFINITY,
    ...delegationEnds(step),
    ...delegationStarts(step),
  );

/**
 * Retries sooner while Baton can't see the approvers or the manager's Slack profile, or the named person lacks access,
 * so that an admin who grants the permission doesn't have to wait for hours. The wait doubles each time.
 */
function lookupIntervalOf({ deadlock, staffedAt }: OpenStep): number {
  const lacksPermission =
    deadlock &&
    (areApproversHidden(deadlock.reason) || ['manager-unknown', 'named-without-access'].includes(deadlock.reason));
  if (!lacksPermission) return APPROVER_LOOKUP_INTERVAL_MS;
  return Math.min(APPROVER_LOOKUP_INTERVAL_MS, Math.max(FIRST_READ_AGAIN_MS, staffedAt - deadlock.since));
}

/** Whether a delegation has ended since the last approver lookup. */
export const hasDelegationEnded = (step: OpenStep, at: Instant): boolean =>
  delegationEnds(step).some((until) => until <= at);

const delegationEnds = ({ staffedAt, approvers }: OpenStep): readonly Instant[] =>
  approvers
    .flatMap(({ left, decision, delegates }) => (left === undefined && decision === undefined ? delegates : []))
    .flatMap(({ until }) => (until > staffedAt ? [until] : []));

const delegationStarts = ({ staffedAt, delegatingFrom = 0 }: OpenStep): readonly Instant[] =>
  delegatingFrom > staffedAt ? [delegatingFrom] : [];

/** The next reminder and the next escalation. A returned step reminds its requester, unless they are away or gone. */
function nextNudgesOf(approval: Approval, step: Step): readonly (Instant | undefined)[] {
  if (step.status === 'returned') return isRequesterPresent(approval) ? [nextReminderOf(step)] : [];
  if (step.status !== 'open' || step.clock === undefined) return [];
  const { escalations, escalated } = step.clock;
  return [nextReminderAt(step), escalations[escalated]?.at];
}

/** Archiving only hides an approval from lists, so unlike a deleted one, it still renews and lapses. */
function dueTimesAfterClosing(approval: ClosedApproval): readonly Instant[] {
  if (approval.shelved?.as === 'deleted') return [];
  if (!approval.settled) return [approval.finalAt];
  return [
    nextValidityStepAt(approval),
    editRenewalAt(approval),
    nextAccessRetryAt(approval),
    nextArchiveCheckAt(approval),
  ].filter((at) => at !== undefined);
}

/** A limited validity goes from `valid` through `renewing` to `lapsed`. */
function nextValidityStepAt({ terms, validUntil, validity }: ClosedApproval): Instant | undefined {
  if (validUntil === undefined || validity === undefined || validity === 'lapsed') return undefined;
  return validity === 'valid' ? renewalTimeOf({ terms }, validUntil) : validUntil;
}

/** When to retry an approved subject that Baton can't read. After a month, only an event or a visit does that. */
export function nextAccessRetryAt({
  status,
  unreadable,
  isSuspended,
  routineAfter = 0,
}: ClosedApproval): Instant | undefined {
  if (status !== 'approved' || unreadable === undefined || isSuspended) return undefined;
  const hasGivenUp = unreadable.checkedAt - unreadable.since > 30 * DAY_MS;
  return hasGivenUp ? undefined : Math.max(readAgainAt(unreadable), routineAfter);
}

/**
 * When to remind the requester of the changes that an approver asked for: on the step's remaining reminder dates, or
 * once a working day (`promptAt`) if there are none. The step's `prompted` counts the times that are done.
 */
export function requesterRemindersOf(step: ReturnedStep): readonly Instant[] {
  const { returnedAt, clock, promptAt } = step;
  // If a customer was asked for the changes, the owner first hears of it from a reminder, so those are always daily.
  const isDaily = asksCustomerForChanges(step) || remindsOnlyOnDueDay(step);
  const remaining = isDaily ? [] : (clock?.remindAt.filter((at) => at > returnedAt) ?? []);
  const daily = promptAt ?? Array.from({ length: MAX_REQUESTER_REMINDERS }, (_, n) => returnedAt + (n + 1) * DAY_MS);
  return (remaining.length > 0 ? remaining : daily).slice(0, MAX_REQUESTER_REMINDERS);
}

const nextReminderOf = (step: ReturnedStep): Instant | undefined => requesterRemindersOf(step)[step.prompted ?? 0];

/**
 * When to check that someone can still take each turn that would otherwise pass to a stand-in. That is at once if the
 * last check didn't cover the turn, and then at the interval for accounts, which is never longer than that for access.
 */
export function nextRequesterCheckAt(approval: Approval): Instant | undefined {
  const { requesterCheck, routineAfter = 0 } = approval;
  const routine = passableTurnsOf(approval).map((turn) =>
    requesterCheck && isChecked(approval, turn) ? nextRegularCheckAt(turn, 'account', requesterCheck.at) : turn.since,
  );
  return earliestOf([...routine.map((at) => Math.max(at, routineAfter)), ...urgentCheckTimes(approval)]);
}

/**
 * A requester who is away or gone gets no reminders. So these checks can't be postponed: at the start of the wait, before
 * each reminder, and on their return.
 */
function urgentCheckTimes(approval: Approval): readonly (Instant | undefined)[] {
  const { requesterCheck, away, steps } = approval;
  // Set while the approval waits for its requester to submit again or restart.
  const waitingSince = latestStartOf(requesterTurnsOf(approval));
  const skipped = nextSkippedReminderTimes(approval).filter((at) => at > (requesterCheck?.at ?? 0));
  if (waitingSince === undefined) return [nextAccessCheckAt(approval), ...skipped];
  const reminders = steps.flatMap((step) => (step.status === 'returned' ? requesterRemindersOf(step) : []));
  const returnsAt = away?.find(({ id }) => id === actingRequester(approval))?.until ?? 0;
  return [waitingSince, ...reminders, ...skipped, returnsAt].filter((at) => at > (requesterCheck?.at ?? 0));
}

/** The next reminders that go to the requester, because approvers wait for an answer or a restart. */
function nextSkippedReminderTimes(approval: Approval): readonly Instant[] {
  if (approval.subjectClosedAt !== undefined) return [];
  const questions = openQuestionsOf(approval);
  return approval.steps.flatMap((step, index) => {
    const isSkipped = approval.outdatedAt !== undefined || questions.some((question) => question.step === index);
    if (!isSkipped || step.status !== 'open') return [];
    return nextReminderAt(step) ?? nextOverdueReminderAt(approval, step) ?? [];
  });
}

/**
 * If the requester of a portal request can't open the work item, the definition's owner stands in for them. So their
 * access is also checked at the start, and after each question.
 */
function nextAccessCheckAt(approval: Approval): Instant | undefined {
  const { status, startedAt, questions, requesterCheck } = approval;
  const since = questions?.at(-1)?.at ?? startedAt;
  return status === 'pending' && isPortalRequest(approval) && (requesterCheck?.at ?? 0) < since ? since : undefined;
}
