import { isExternal } from '../../base/shared/brand';
import { reminderKey, reminderNumber, requestKey, slackCopyKey } from './keys';
import type { Notification, PlannedNotification } from './model';

/**
 * A reminder in Slack takes over the buttons of the request and of earlier reminders, which then link to it. These
 * functions find the messages that it replaces.
 *
 * A reminder's `round` is its own number, and its `asking` is the round of the request that it repeats. A replaced row
 * stores in `replaced` the Slack timestamp of its own message (`ts`), and the link to the reminder (`by`).
 */

type Row = PlannedNotification & Partial<Notification>;

/**
 * The round of requests that a message belongs to. Undefined for a reminder that isn't to one of the step's readers.
 * Only in format 1 and earlier, any reminder can lack it.
 */
export const requestRoundOf = ({ kind, round, asking }: Row): number | undefined =>
  kind === 'reminder' ? asking : round;

/**
 * The link to the reminder that has taken over this message's buttons. Undefined if the message was reposted since
 * then.
 */
export const replacementOf = ({ replaced, slack }: Row): string | undefined =>
  replaced !== undefined && replaced.ts === slack?.posted?.ts ? replaced.by : undefined;

/**
 * Whether a replaced message has nothing but its link, and so needs no updates. A request shows the outcome once there
 * is one, and a message that hides its subject always shows the record's state.
 */
export function showsOnlyLink(row: Row, { hasOutcome }: { readonly hasOutcome?: boolean }): boolean {
  if (replacementOf(row) === undefined || row.hidden) return false;
  return row.kind === 'reminder' || !hasOutcome;
}

/** Only this many recent reminders are updated or replaced. */
export const MAX_REMINDERS = 10;

/** The request and reminders that precede this reminder. Empty unless the reminder was posted in Slack with buttons. */
export function messagesBefore(reminder: Notification): readonly PlannedNotification[] {
  const { step, recipient, asking, hidden, slack } = reminder;
  if (asking === undefined || hidden || slack?.posted === undefined) return [];
  const earlierCount = reminderNumber(reminder) - 1;
  const reminders = Array.from({ length: Math.min(earlierCount, MAX_REMINDERS) }, (_, index) =>
    reminderKey({ step, recipient, number: earlierCount - index }),
  );
  const request = requestKey({ step, recipient, round: asking });
  const copies = recipient !== undefined && isExternal(recipient) ? [slackCopyKey(request)] : [];
  return [request, ...copies, ...reminders];
}

/** Whether the message is idle, is in the reminder's conversation and round, and hasn't been replaced yet. */
export const isReplaceableBy = (row: Notification, reminder: Notification): boolean =>
  row.claim === undefined &&
  row.slack?.posted?.channel === reminder.slack?.posted?.channel &&
  requestRoundOf(row) === reminder.asking &&
  replacementOf(row) === undefined;
