import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { ApprovalCommand, ApprovalRefusal, TimeToObject } from '../command';
import { awaitsAnswer } from '../commands/questions';
import { planArchiveCheck, renewOrLapse } from '../commands/renewal';
import { unpromptedQuestions } from '../customer';
import type { ApprovalEvent } from '../event';
import type { Approval, ClosedApproval, OpenStep, PendingApproval, ReturnedStep, StepClock } from '../model';
import { toClosedStep } from '../steps/steps';
import { isEveryoneAway } from '../steps/vote';
import {
  type ApprovalTransition,
  andThen,
  closeApproval,
  closeStep,
  reevaluateStep,
  SYSTEM,
  withStep,
} from '../transition';
import { isRequesterPresent } from '../turns/requester-turns';
import { requesterRemindersOf } from './clock';
import { isExpired } from './due';
import { escalate } from './escalate';
import { nextReminderAt, planLastCalls } from './last-call';
import { outageRuling } from './outage';
import { isTooLateToDecide, silenceClockOf } from './overdue';
import { markOverdue, remindOverdue, restartReminderEvents } from './overdue-reminders';
import { rejectersInSeries } from './series-rejections';
import { type DeadlineFindings, type DeadlineResult, deadlineResult, unreachedIn } from './silence';

/**
 * The command that time has passed. `hasChanged` says that the latest read found an edit. By step, `reached` has each
 * approver's time to object, and `workdays` the current day for overdue reminders.
 */
type Tick = Extract<ApprovalCommand, { type: 'tick' }>;

const GIVEN_UP: DeadlineResult = { status: 'expired', noConsent: 'outage' };

/** Does everything that is due. Each action happens once, no matter how late or how often this runs. */
export function tick(approval: Approval, command: Tick, at: Instant): Result<ApprovalTransition, ApprovalRefusal> {
  const transition = approval.status === 'pending' ? tickPending(approval, command, at) : tickClosed(approval, at);
  return transition.next === approval ? err('unchanged') : ok(transition);
}

function tickPending(approval: PendingApproval, command: Tick, at: Instant): ApprovalTransition {
  const planned: ApprovalTransition = { next: planLastCalls(approval, at), events: [] };
  const ticked = approval.steps.reduce(
    (transition, _, index) => andThen(transition, (current) => tickStep(current, index, command, at)),
    planned,
  );
  return andThen(ticked, (current) => remindOfQuestions(current, at));
}

/**
 * Tells the definition's owner once (a "prompt") of each question that a portal customer hasn't answered in time. If
 * its asker can no longer decide, it awaits no answer, and is only marked, so that it doesn't stay due.
 */
function remindOfQuestions(approval: PendingApproval, at: Instant): ApprovalTransition {
  const due = unpromptedQuestions(approval).filter(({ promptAt }) => promptAt !== undefined && promptAt <= at);
  if (due.length === 0 || approval.subjectClosedAt !== undefined) return { next: approval, events: [] };
  const questions = approval.questions?.map((question) =>
    due.includes(question) ? { ...question, isPrompted: true as const } : question,
  );
  return {
    next: { ...approval, questions },
    events: due
      .filter((question) => awaitsAnswer(approval, question))
      .map(({ step, sequence }) => ({ type: 'requester.reminded', step, question: sequence })),
  };
}

/**
 * While the subject is closed, only the deadline is enforced. Reminders and escalations wait until the subject is
 * reopened.
 */
function tickStep(approval: PendingApproval, index: number, command: Tick, at: Instant): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open') return escalateAndRemind(approval, index, command, at);
  const findings = findingsOf(command, approval, { index, step });
  const ruling = outageRuling(approval, step, { ...findings, ...command.timers?.get(index) }, at);
  switch (ruling.type) {
    case 'wait':
      return { next: approval, events: [] };
    case 'give-up':
      return expire(approval, { index, step }, { result: GIVEN_UP }, at);
    case 'extend':
      return andThen(extendAndRemind(approval, { index, step }, ruling.clock, at), (current) =>
        escalateAndRemind(current, index, command, at),
      );
    case 'go-on': {
      if (isExpired(step, at))
        return expire(approval, { index, step }, { ...findings, result: deadlineResult(approval, step, findings) }, at);
      const noted = ruling.clock ? withStep(approval, index, { ...step, clock: ruling.clock }) : approval;
      return andThen(markOverdue(noted, index, at), (current) => escalateAndRemind(current, index, command, at));
    }
  }
}

function findingsOf(
  { reached, hasChanged, series = [] }: Tick,
  approval: PendingApproval,
  { index, step }: { index: number; step: OpenStep },
): DeadlineFindings {
  const isRejectedInSeries = rejectersInSeries(step, approval, series).length > 0;
  return { reached: reached?.get(index), hasChanged, isRejectedInSeries };
}

/** Expires a step whose deadline has waited as long as it may. That needs no facts, so it works while the outage lasts. */
export function giveUpWaiting(approval: Approval, at: Instant): ApprovalTransition {
  const index = approval.steps.findIndex((step) => silenceClockOf(step) !== undefined && isTooLateToDecide(step, at));
  const step = approval.steps[index];
  if (approval.status !== 'pending' || step?.status !== 'open') return { next: approval, events: [] };
  return expire(approval, { index, step }, { result: GIVEN_UP }, at);
}

function extendAndRemind(
  approval: PendingApproval,
  { index, step }: { index: number; step: OpenStep },
  clock: StepClock,
  at: Instant,
): ApprovalTransition {
  const extended: ApprovalTransition = {
    next: planLastCalls(withStep(approval, index, { ...step, clock }), at),
    events: [{ type: 'step.extended', step: index, dueAt: clock.dueAt, because: 'outage' }],
  };
  // A lookup after the deadline has stored its approvers without evaluating the step.
  const evaluated = andThen(extended, (current) => reevaluateStep(current, index, { at, by: SYSTEM }));
  return andThen(evaluated, (current) => remindNow(current, index, at));
}

function escalateAndRemind(
  approval: PendingApproval,
  index: number,
  { workdays }: Tick,
  at: Instant,
): ApprovalTransition {
  const step = approval.steps[index];
  if (approval.subjectClosedAt !== undefined) return { next: approval, events: [] };
  if (step?.status === 'returned') return remindRequester(approval, { index, step }, at);
  if (step?.status !== 'open') return { next: approval, events: [] };
  const reminded = andThen(escalate(approval, index, step, at), (current) => remindIfDue(current, index, at));
  return andThen(reminded, (current) => remindOverdue(current, index, workdays?.get(index), at));
}

function expire(
  approval: PendingApproval,
  { index, step }: { index: number; step: OpenStep },
  { result, reached }: { result: DeadlineResult; reached?: TimeToObject },
  at: Instant,
): ApprovalTransition {
  const ending = { ...result, because: 'expiry' } as const;
  // A deadline that approves or rejects moves the approval on as a decision would. An expiry ends the whole approval.
  if (ending.status !== 'expired') return closeStep(approval, index, { ...ending, by: SYSTEM }, at);

  const unreached = ending.noConsent === 'not-reached' ? unreachedIn(step, reached) : undefined;
  const withExpiredStep = withStep(approval, index, { ...toClosedStep(step, ending, at), unreached });
  const expired = closeApproval(withExpiredStep, { outcome: 'expired', by: SYSTEM }, at);
  const stepClosed: ApprovalEvent = { type: 'step.closed', step: index, ...ending };
  return { next: expired.next, events: [stepClosed, ...expired.events] };
}

function remindIfDue(approval: PendingApproval, index: number, at: Instant): ApprovalTransition {
  const step = approval.steps[index];
  const isDue = step !== undefined && at >= (nextReminderAt(step) ?? Number.POSITIVE_INFINITY);
  return isDue ? remindNow(approval, index, at) : { next: approval, events: [] };
}

/** Sends one reminder even if several were missed, and none while the approvers are away. */
function remindNow(approval: PendingApproval, index: number, at: Instant): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open' || step.clock === undefined) return { next: approval, events: [] };
  const { clock } = step;
  const advanced = withStep(approval, index, { ...step, clock: withRemindersDone(clock, at) });
  if (approval.outdatedAt !== undefined) return { next: advanced, events: restartReminderEvents(approval, index) };
  if (isEveryoneAway(approval, step)) return { next: advanced, events: [] };

  const number = step.reminders + 1;
  // A step that keeps waiting needs this time, so that it sends no overdue reminder on the same day.
  const autoRemindedAt = clock.onExpiry === 'wait' ? at : undefined;
  const reminded = { ...step, reminders: number, autoRemindedAt, clock: withRemindersDone(clock, at, number) };
  return {
    next: withStep(approval, index, reminded),
    events: [{ type: 'step.reminded', step: index, number, by: SYSTEM }],
  };
}

/** `number` is that of the reminder that goes out, if one does. */
function withRemindersDone(clock: StepClock, at: Instant, number?: number): StepClock {
  const { remindAt, lastCall } = clock;
  const done = { ...clock, reminded: remindAt.filter((time) => at >= time).length };
  const isLastCall = lastCall !== undefined && lastCall.madeAt === undefined && at >= lastCall.at;
  return isLastCall ? { ...done, lastCall: { ...lastCall, madeAt: at, number } } : done;
}

/** Sends one reminder even if several were missed. It waits while the requester is away or deactivated. */
function remindRequester(
  approval: PendingApproval,
  { index, step }: { index: number; step: ReturnedStep },
  at: Instant,
): ApprovalTransition {
  const dueCount = requesterRemindersOf(step).filter((time) => at >= time).length;
  if (dueCount <= (step.prompted ?? 0) || !isRequesterPresent(approval)) return { next: approval, events: [] };
  return {
    next: withStep(approval, index, { ...step, prompted: dueCount }),
    events: [{ type: 'requester.reminded', step: index }],
  };
}

/** Makes the outcome final once the undo window has ended, and then renews the approval or lets it lapse if due. */
function tickClosed(approval: ClosedApproval, at: Instant): ApprovalTransition {
  if (approval.settled || at < approval.finalAt) return renewOrLapse(planArchiveCheck(approval, at), at);
  const { next, events } = renewOrLapse({ ...approval, settled: true }, at);
  return { next, events: [{ type: 'approval.settled', outcome: approval.status }, ...events] };
}
