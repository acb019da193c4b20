import type { Instant } from '../../base/shared/brand';
import type { Calendar } from '../../base/time/calendar';
import { reminderNumber } from '../../messaging/core/keys';
import {
  type Kind,
  type Notification,
  ownTopicOf,
  type PlannedNotification,
  REMINDED_AGAIN,
  type Reason,
} from '../../messaging/core/model';
import type { NotificationStore } from '../../messaging/delivery/store';
import { expiryOf, silenceClockOf, stepOverdueSince } from '../core/deadlines/overdue';
import type { Approval, OpenStep, Step } from '../core/model';
import { turnsOf } from '../core/turns/turns';
import { moderatorReminderNumber, turnKeyOf } from './keys';
import { turnsRecalledBy } from './messages/notice';
import { noticeTypeOf } from './notices';
import { remindsOfTurn } from './planning/reminder-rounds';
import { reminderHoursOf } from './step-hours';
import { traitsOf } from './topics';

/** Says which of an approval's messages wait for their reader's working hours, and what ends a wait early. */

/** A request never waits, also if a renewal or an escalation sends it, because its time is already running. */
const WAITS_FOR_WORKING_HOURS: Record<Kind, boolean | 'by-topic'> = {
  request: false,
  'channel-request': false,
  'channel-outcome': false,
  reminder: true,
  notice: 'by-topic',
  'state-property': false,
  'outcome-comment': false,
  effect: false,
  webhook: false,
  digest: false,
  list: false,
};

/** Undefined if the message goes at any hour. */
export function workingHoursFor(approval: Approval, planned: PlannedNotification): Calendar | undefined {
  const step = mayWait(approval, planned) ? stepBehind(approval, planned) : undefined;
  if (step === undefined) return undefined;
  if (step.status !== 'open') return reminderHoursOf(approval, step);
  if (isPressing(step, planned)) return undefined;
  // Before a deadline in hours, reminders come in the hours that it counts. Without a calendar, those are all hours.
  return isBeforeDeadlineInHours(approval, step) ? approval.terms.calendar : reminderHoursOf(approval, step);
}

/** Only a deadline that closes the step is a reason to interrupt quiet hours, or to write outside working hours. */
export function deadlineOf(approval: Approval, planned: PlannedNotification): Instant | undefined {
  const { kind } = planned;
  const asksToAct =
    kind === 'request' || kind === 'reminder' || noticeTypeOf(planned)?.hasDeadline || isPrompt(approval, planned);
  const step = asksToAct && approval.subjectClosedAt === undefined ? stepBehind(approval, planned) : undefined;
  return step && expiryOf(step);
}

/**
 * Of the notices that remind of one turn and have waited, only the newest goes. The approval doesn't record which that
 * is, as it does for a step's own reminders.
 */
export async function findReasonToWithholdReminder(
  notifications: Pick<NotificationStore, 'loadNotices'>,
  row: Notification,
): Promise<Reason | undefined> {
  if (row.deferredUntil === undefined || row.isCopy || !remindsOfTurn(row)) return undefined;
  const isRepeat = (other: Notification): boolean =>
    other.recipient === row.recipient && other.step === row.step && ownTopicOf(other) === ownTopicOf(row);
  const notices = await notifications.loadNotices(row.record, []);
  const hasNewer = notices.some((other) => isRepeat(other) && !other.isCopy && other.createdAt > row.createdAt);
  return hasNewer ? REMINDED_AGAIN : undefined;
}

function mayWait(approval: Approval, planned: PlannedNotification): boolean {
  const byKind = WAITS_FOR_WORKING_HOURS[planned.kind];
  if (byKind !== 'by-topic') return byKind;
  const byTopic = traitsOf(ownTopicOf(planned))?.waitsForWorkingHours ?? false;
  return byTopic === 'if-reminder' ? remindsOfTurn(planned) || isPrompt(approval, planned) : byTopic;
}

/** A definition's owner isn't told of a question to a customer, until a reminder prompts them with its notice. */
const isPrompt = (approval: Approval, planned: PlannedNotification): boolean =>
  ownTopicOf(planned) === 'question' &&
  turnsOf(approval).some(
    ({ task, key, who, isSilent }) =>
      task === 'answer' && key === turnKeyOf(planned) && who === planned.recipient && isSilent,
  );

/** The step whose schedule the message follows. A notice about the whole approval has `step: 0`, whichever sent it. */
function stepBehind(approval: Approval, planned: PlannedNotification): Step | undefined {
  const { steps } = approval;
  const topic = ownTopicOf(planned);
  if (topic === 'question-reminder') return steps[turnsRecalledBy(approval, planned)[0]?.step ?? planned.step];
  if (topic === 'outdated') return steps.find(({ status }) => status === 'open') ?? steps[planned.step];
  return steps[planned.step];
}

/** Whether the reminder is sent by hand, is the last call, or gives the new date of an extended deadline. */
function isPressing(step: OpenStep, planned: PlannedNotification): boolean {
  if (step.clock?.extensions !== undefined) return true;
  const number = numberOf(planned);
  return number !== undefined && [step.remindedBy?.number, silenceClockOf(step)?.lastCall?.number].includes(number);
}

/** Its number among the step's reminders. Only the messages to approvers and to a moderator have one. */
function numberOf(planned: PlannedNotification): number | undefined {
  if (planned.kind === 'reminder') return reminderNumber(planned);
  return ownTopicOf(planned) === 'vote-turn' ? moderatorReminderNumber(planned) : undefined;
}

function isBeforeDeadlineInHours({ due }: Approval, step: OpenStep): boolean {
  const isInHours = due === undefined && step.deadline !== undefined && !step.deadline.inWorkingDays;
  return isInHours && stepOverdueSince(step) === undefined;
}
