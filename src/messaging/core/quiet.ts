import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../base/shared/durations';
import type { Digest } from './digest/digest';
import type { Mechanism } from './mechanism';
import type { Notification } from './model';

/** `HH:MM` in the person's time zone. The hours may span midnight. */
export type QuietHours = { readonly from: string; readonly to: string };

/** A person's own settings. All times are in their time zone. */
export type Preferences = {
  readonly timeZone: string;
  readonly quietHours?: QuietHours;
  readonly digest?: Digest;
  readonly mechanism?: Mechanism;
};

const DAY_MINUTES = 1_440;

/** When the current quiet hours end; undefined outside quiet hours. `wallClock` is the person's local time of day. */
export function quietUntil({ quietHours }: Preferences, wallClock: string, at: Instant): Instant | undefined {
  if (quietHours === undefined) return undefined;
  const quietMinutes = minutesBetween(quietHours.from, quietHours.to);
  const minutesLeft = quietMinutes - minutesBetween(quietHours.from, wallClock);
  const startOfMinute = Math.floor(at / MINUTE_MS) * MINUTE_MS;
  return minutesLeft > 0 ? startOfMinute + minutesLeft * MINUTE_MS : undefined;
}

/** Ignores quiet hours if waiting would leave the reader less than an hour before the deadline. */
export const unlessNearDeadline = (
  until: Instant | undefined,
  deadline = Number.POSITIVE_INFINITY,
): Instant | undefined => (until !== undefined && deadline - until >= HOUR_MS ? until : undefined);

/**
 * Delays a first attempt until quiet hours end. For a scheduled message, the time outside working hours counts as
 * quiet. If the notification is obsolete by then, nothing is sent.
 */
export function deferForQuietHours(row: Notification, until: Instant | undefined, at: Instant): Notification {
  // Stop waiting if quiet hours no longer apply, for example because a deadline has been set in the meantime.
  if (until === undefined && row.waitsFor === 'quiet-hours' && isUnsent(row)) {
    return { ...row, retryAt: row.createdAt, waitsFor: undefined, deferredUntil: Math.min(row.retryAt, at) };
  }
  if (until === undefined || row.retryAt >= until) return row;

  const hasStarted = row.claim !== undefined || row.attempts > 0 || hasFailedInSlack(row);
  const mayWait = isUnsent(row) && !hasStarted && row.recipient !== undefined;
  return mayWait ? { ...row, retryAt: until, waitsFor: 'quiet-hours', deferredUntil: until } : row;
}

/** When a message could first go out. An email shows the state at this time, so that a retry has the same text. */
export const readyAtOf = ({ deferredUntil, createdAt }: Partial<Notification>): Instant | undefined =>
  deferredUntil ?? createdAt;

/** Whether the message has had to wait for its reader, and hasn't gone out since. */
export const isDeferred = ({ deferredUntil, sent }: Partial<Notification>): boolean =>
  deferredUntil !== undefined && sent === undefined;

/** The email to a person without a Slack user is a fallback too, but it is their first attempt. */
export const hasFailedInSlack = ({ progress, slack }: Notification): boolean =>
  progress.status === 'pending' && progress.fallback !== undefined && slack !== undefined;

/**
 * Whether a request that was held back has yet to be tried. When quiet hours end, it first waits to see whether it
 * joins a list, and is then released with `goesAlone`.
 */
export const isStillHeld = (request: Notification): boolean =>
  request.progress.status === 'pending' &&
  request.attempts === 0 &&
  (request.waitsFor === 'quiet-hours' || request.waitsFor === 'list' || request.goesAlone === true);

/** Whether a new message is still to go out. That includes an emailed request that an admin has sent to Slack. */
export const isUnsent = ({ progress, isOwedInSlack }: Notification): boolean =>
  progress.status === 'pending' || isOwedInSlack === true;

/** Counts forward, across midnight if needed: from 23:00 to 01:00 is 120 minutes. */
const minutesBetween = (from: string, to: string): number =>
  (minutesOf(to) - minutesOf(from) + DAY_MINUTES) % DAY_MINUTES;

function minutesOf(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return hours * 60 + minutes;
}
