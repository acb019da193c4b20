import { range } from '../../../base/shared/range';
import { MAX_REMINDERS } from '../../../messaging/core/replaced';
import type { Step } from '../../core/model';

/** The numbers of the step's reminders that are kept up to date, oldest first. */
export const recentReminders = ({ reminders = 0 }: Step): readonly number[] =>
  range(Math.max(1, reminders - MAX_REMINDERS + 1), reminders);

/** Bounds what an event reads if a script reminds again and again. */
const MAX_LISTED_REMINDERS = 50;

/** The numbers before the recent ones. Only a list still shows those, because no later reminder replaces its lines. */
export const olderReminders = ({ reminders = 0 }: Step): readonly number[] =>
  range(Math.max(1, reminders - MAX_LISTED_REMINDERS + 1), reminders - MAX_REMINDERS);

/** Other notices to the moderator use an event's sequence number as their round, which never gets this high. */
const FIRST_REMINDER_ROUND = 1_000_000;

/** The round is derived from the step's reminder count, so that later events can find the notice and update it. */
export const moderatorReminderRound = (number: number): number => FIRST_REMINDER_ROUND + number;

export const isModeratorReminder = (round: number): boolean => round >= FIRST_REMINDER_ROUND;
