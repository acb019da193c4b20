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
  const [from, to, now] = [quietHours.from, quietHours.to, wallClock].map(minutesOf);
  if (from === undefined || to === undefined || now === undefined) return undefined;

  const length = (to - from + DAY_MINUTES) % DAY_MINUTES;
  const passed = (now - from + DAY_MINUTES) % DAY_MINUTES;
  return passed < length ? Math.floor(at / MINUTE_MS) * MINUTE_MS + (length - passed) * MINUTE_MS : undefined;
}

/** Ignores quiet hours if waiting would leave the reader less than an hour before the deadline. */
export const unlessNearDeadline = (
  until: Instant | undefined,
  deadline = Number.POSITIVE_INFINITY,
): Instant | undefined => (until !== undefined && deadline - until >= HOUR_MS ? until : undefined);

/** Delays a first attempt until quiet hours end. If the notification is obsolete by then, nothing is sent. */
export function deferForQuietHours(row: Notification, until: Instant | undefined): Notification {
  // Stop waiting if quiet hours no longer apply, for example because a deadline has been set in the meantime.
  if (until === undefined && row.waitsFor === 'quiet-hours' && isUnsent(row)) {
    return { ...row, retryAt: row.createdAt, waitsFor: undefined };
  }
  if (until === undefined || row.claim !== undefined || row.attempts > 0 || row.retryAt >= until) return row;
  const { progress } = row;
  const isFallback = progress.status === 'pending' && progress.fallback !== undefined;
  const mayWait = isUnsent(row) && !isFallback && row.recipient !== undefined;
  return mayWait ? { ...row, retryAt: until, waitsFor: 'quiet-hours' } : row;
}

export const isUnsent = ({ progress, isOwedInSlack }: Notification): boolean =>
  progress.status === 'pending' || isOwedInSlack === true;

function minutesOf(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return hours * 60 + minutes;
}
