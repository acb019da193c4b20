/**
 * The keys of the notifications that messaging plans or looks up for any engine. Their values are hashed and stored, so
 * changing one sends its message twice. Only a `keys.ts` knows what `round` holds where it isn't a round of asking.
 */

import type { AccountId, Instant, PersonId } from '../../base/shared/brand';
import { CLOSING_EMAIL, NOT_ASKED, type PlannedNotification, SLACK_COPY } from './model';

export type StepRound = Pick<PlannedNotification, 'step' | 'round'>;
export type StepRecipient = Pick<PlannedNotification, 'step' | 'recipient'>;
/** A notification, or a copy of its `round` such as the details of its failure. */
export type KeyRound = Pick<PlannedNotification, 'round'>;

export const requestKey = ({ step, recipient, round }: StepRecipient & StepRound): PlannedNotification => ({
  kind: 'request',
  step,
  recipient,
  round,
});

export const channelRequestKey = ({ step, round }: StepRound): PlannedNotification => ({
  kind: 'channel-request',
  step,
  round,
});

/** A step's reminders are numbered from 1. */
export const reminderKey = ({ step, recipient, number }: StepRecipient & { number: number }): PlannedNotification => ({
  kind: 'reminder',
  step,
  recipient,
  round: number,
});

export const reminderNumber = (reminder: KeyRound): number => reminder.round;

/** The email that follows a Slack message. `isKept` and `failure` are passed along, but aren't part of the hash. */
export function emailCopyKey(original: PlannedNotification): PlannedNotification {
  const { kind, step, recipient, round, topic, isKept, isHandover, failure } = original;
  return { kind, step, recipient, round, topic, isKept, isHandover, failure, isCopy: true };
}

/** Where people can't decide in Slack, a person without an account is asked by email, and gets this copy there. */
export const slackCopyKey = (request: PlannedNotification): PlannedNotification => ({ ...request, topic: SLACK_COPY });

/** A person's closing emails are numbered from 0. */
export const closingEmailKey = (recipient: PersonId, number: number): PlannedNotification => ({
  kind: 'notice',
  topic: CLOSING_EMAIL,
  step: 0,
  recipient,
  round: number,
});

export const notAskedKey = (step: number, recipient: PersonId): PlannedNotification => ({
  kind: 'notice',
  topic: NOT_ASKED,
  step,
  recipient,
  round: 0,
});

/** Each list has its own record, with this one row. */
export const LIST_MESSAGE: PlannedNotification = { kind: 'list', step: 0, round: 0 };

/** The row that shows in History whether one day's digest was sent. */
export const endedDigestKey = (recipient: AccountId, at: Instant): PlannedNotification => ({
  kind: 'digest',
  step: 0,
  round: at,
  recipient,
});
