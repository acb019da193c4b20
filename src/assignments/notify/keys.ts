/**
 * The keys of the notifications about assignments, schedules, and pools. Their values are hashed and stored, so
 * changing one sends its message twice. Only this file knows what `step` holds, and `round` where it isn't the round of
 * an ask.
 */

import { createHash } from 'node:crypto';
import type { AccountId, Instant } from '../../base/shared/brand';
import { channelRequestKey, type KeyRound, requestKey } from '../../messaging/core/keys';
import { CLOSING_EMAIL, type FailureDetails, type PlannedNotification } from '../../messaging/core/model';
import type { Ask } from '../schema/assignment-schema';
import type { ScheduleNotice } from '../schema/schedule-schema';

// Asks

/** Each ask has its round as its step, because each can go to a different channel. */
export function askKey({ kind, round, to }: Pick<Ask, 'kind' | 'round' | 'to'>): PlannedNotification {
  const request = requestKey({ step: round, round, recipient: to });
  return kind === 'offer' ? request : { ...request, topic: kind };
}

export const channelOfferKey = ({ round }: Pick<Ask, 'round'>): PlannedNotification =>
  channelRequestKey({ step: round, round });

/** The round of the ask that a message, or a click on it, belongs to. */
export const askRoundOf = ({ step }: Pick<PlannedNotification, 'step'>): number => step;

/** Each bundle has its own record, with this one request. */
export const bundleMessageKey = ({ kind, to }: Pick<Ask, 'kind' | 'to'>): PlannedNotification => ({
  kind: 'request',
  step: 0,
  round: 0,
  recipient: to,
  topic: kind,
});

// Writes on the work item

/** `round` is the round in which the holder was chosen. */
export const holderCommentKey = (round: number): PlannedNotification => ({ kind: 'outcome-comment', step: 0, round });

/** Only in format 1 and earlier, each failed write has a row, whose round is the record's sequence number. */
export const propertyWriteKey = (sequence: number): PlannedNotification => ({
  kind: 'state-property',
  step: 0,
  round: sequence,
});

/** All failed writes of the property share this row, so that only one is retried, and an event can find it. */
export const FAILED_PROPERTY_WRITE = propertyWriteKey(0);

// Notices about an assignment

/** Each topic has an entry in `notices.ts`. */
export type AssignmentTopic =
  | 'reassigned'
  | 'moved'
  | 'holder-gone'
  | 'not-accepted'
  | 'not-started'
  | 'sla-warning'
  | 'still-waiting'
  | 'refused'
  | 'not-released'
  | 'unstarted-approval'
  | 'forbidden'
  | 'cannot-browse'
  | 'not-reached'
  | typeof CLOSING_EMAIL;

export const eventNoticeKey = (
  topic: AssignmentTopic,
  recipient: AccountId,
  sequence: number,
): PlannedNotification => ({ kind: 'notice', step: 0, round: sequence, topic, recipient });

/** The sequence number of the event that caused a message. An ask's round is such a number too. */
export const eventSequence = (row: KeyRound): number => row.round;

/** A lead gets one notice for each person and reason. */
export function notReachedKey(
  lead: AccountId,
  failure: Pick<FailureDetails, 'recipient' | 'reason'>,
): PlannedNotification {
  const hash = createHash('sha256').update(`${failure.recipient} ${failure.reason}`).digest().readUInt16BE();
  return { kind: 'notice', step: 0, round: hash, topic: 'not-reached', recipient: lead };
}

// Notices about an on-call schedule

type SwapTopic = 'swap-request' | 'swap-outcome' | typeof CLOSING_EMAIL;
export type ScheduleTopic = ScheduleNotice['topic'] | SwapTopic;

/** Whether a notice is kept up to date after it is sent. */
const IS_KEPT: Record<ScheduleTopic, boolean> = {
  'new-lead': false,
  'shift-started': false,
  'shift-ahead': true,
  'shifts-changed': false,
  gap: false,
  'user-group': true,
  'going-away': true,
  'set-away': false,
  'set-back': false,
  'swap-request': true,
  'swap-outcome': true,
  [CLOSING_EMAIL]: false,
};

const onCallNotice = (topic: ScheduleTopic, recipient: AccountId, id: number): PlannedNotification => ({
  kind: 'notice',
  step: 0,
  topic,
  recipient,
  round: id,
  isKept: IS_KEPT[topic] || undefined,
});

/** For a notice that is stored in the schedule. */
export const scheduleNoticeKey = (
  topic: ScheduleNotice['topic'],
  recipient: AccountId,
  noticeId: number,
): PlannedNotification => onCallNotice(topic, recipient, noticeId);

export const scheduleNoticeId = (row: KeyRound): number => row.round;

export const swapNoticeKey = (topic: SwapTopic, recipient: AccountId, swapId: number): PlannedNotification =>
  onCallNotice(topic, recipient, swapId);

export const swapIdOf = (row: KeyRound): number => row.round;

// A pool's summary

export const poolSummaryKey = (recipient: AccountId, morning: Instant): PlannedNotification => ({
  kind: 'notice',
  step: 0,
  round: morning,
  recipient,
});

export const summaryMorning = (row: KeyRound): Instant => row.round;
