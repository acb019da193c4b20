import { range } from '../../../base/shared/range';
import { reminderNumber } from '../../../messaging/core/keys';
import { ownTopicOf, type PlannedNotification } from '../../../messaging/core/model';
import { MAX_REMINDERS } from '../../../messaging/core/replaced';
import { silenceClockOf } from '../../core/deadlines/overdue';
import type { Step } from '../../core/model';
import { isModeratorReminder, turnStartOf } from '../keys';

/** The numbers of the step's reminders that are kept up to date, oldest first. */
export const recentReminders = ({ reminders = 0 }: Step): readonly number[] =>
  range(Math.max(1, reminders - MAX_REMINDERS + 1), reminders);

export const isLastCall = (step: Step | undefined, planned: PlannedNotification): boolean =>
  planned.kind === 'reminder' && reminderNumber(planned) === silenceClockOf(step)?.lastCall?.number;

/** Bounds what an event reads if a script reminds again and again. */
const MAX_LISTED_REMINDERS = 50;

/**
 * The numbers before the recent ones. They matter only for reminders that were sent as a line in a list, the one
 * message that replaces many. A later reminder doesn't replace such a line, so it still needs updates.
 */
export const olderReminders = ({ reminders = 0 }: Step): readonly number[] =>
  range(Math.max(1, reminders - MAX_LISTED_REMINDERS + 1), reminders - MAX_REMINDERS);

/** Recognizes the notices that `reminders.ts` plans. */
export function remindsOfTurn(row: PlannedNotification): boolean {
  const topic = ownTopicOf(row);
  if (topic === 'vote-turn') return isModeratorReminder(row);
  if (topic === 'changes-requested' || topic === 'outdated') return turnStartOf(row) === undefined;
  return topic === 'question-reminder';
}
