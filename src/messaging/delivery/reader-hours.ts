import type { Instant } from '../../base/shared/brand';
import { loadWorkingTime } from '../../base/time/calendar';
import { firstKnownZone } from '../../base/time/instant';
import type { Notification, PlannedNotification } from '../core/model';
import type { Snapshot } from '../core/notifier';
import { type Preferences, unlessNearDeadline } from '../core/quiet';
import { quietHoursEnd } from './preferences';

/**
 * Says how long a new message waits for its reader. Their own quiet hours hold every message that isn't urgent. Without
 * any, a scheduled message waits for the working hours that its engine names, read in the reader's time zone.
 */

/** What delivery has loaded about a reader anyway. `profileZone` is from their Slack or Atlassian profile. */
export type ReaderHours = { readonly preferences?: Preferences; readonly profileZone?: string };

type Row = PlannedNotification & Pick<Notification, 'sent' | 'replayed'>;

/** Undefined if the message can go now. */
export async function computeQuietUntil(
  row: Row,
  snapshot: Snapshot,
  reader: ReaderHours,
  at: Instant,
): Promise<Instant | undefined> {
  if (snapshot.isUrgent?.(row)) return undefined;
  const { preferences } = reader;
  const until =
    preferences?.quietHours === undefined
      ? await computeStartOfWork(row, snapshot, reader, at)
      : quietHoursEnd(preferences, at);
  return unlessNearDeadline(until, snapshot.deadlineOf?.(row));
}

/** Undefined during working hours, and for a message that doesn't wait for them. */
async function computeStartOfWork(
  row: Row,
  snapshot: Snapshot,
  { preferences, profileZone }: ReaderHours,
  at: Instant,
): Promise<Instant | undefined> {
  const hours = isFirstMessageToPerson(row) ? snapshot.workingHoursFor(row) : undefined;
  if (hours === undefined) return undefined;
  const timeZone = firstKnownZone(preferences?.timeZone, profileZone) ?? hours.timeZone;
  const startsAt = (await loadWorkingTime()).after({ ...hours, timeZone }, Math.floor(at), 0);
  return startsAt > at ? startsAt : undefined;
}

/** An email copy follows its Slack message at once, and so does what an admin sends again. */
const isFirstMessageToPerson = ({ recipient, isCopy, sent, replayed }: Row): boolean =>
  recipient !== undefined && !isCopy && sent === undefined && replayed === undefined;
