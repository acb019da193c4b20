import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { Notification } from '../../core/model';
import type { ListEntry, Snapshot } from '../../core/notifier';
import { isUnsent } from '../../core/quiet';
import { type OutageVerdict, waitsForService } from '../../core/waiting';

/**
 * The rules for when a notification's row may wait for a list, one message that replaces many.
 *
 * A waiting row says why in `waitsFor`. The list's task normally sends it, so its `retryAt` is only a backstop.
 * `listTries` counts how often it was held, and `goesAlone` keeps it out of further lists.
 */

/** After this long, the list's task counts as lost, and the sweep picks the row up. */
const LOST_MS = 7 * MINUTE_MS;
/** A row goes alone after its list has failed or got lost this often. */
const MAX_LIST_TRIES = 4;
/** A row whose deadline is this close doesn't wait for a list. */
const URGENT_MS = 15 * MINUTE_MS;

/** The line that the row would have in a list, or undefined if it has to be a message of its own. */
export function listEntryOf(row: Notification, snapshot: Snapshot, at: Instant): ListEntry | undefined {
  const { goesAlone, attempts, listTries = 0, isCopy, unanswered: hasUnconfirmedEmail } = row;
  if (!isUnsent(row) || goesAlone || listTries >= MAX_LIST_TRIES) return undefined;

  // `lost` messages can't be updated any more, and `former` ones went to the wrong Slack user.
  const hadEarlierMessage = row.lost !== undefined || row.former !== undefined;
  const wasTriedAlone = attempts > 0 || hasUnconfirmedEmail || hadEarlierMessage;
  if (wasTriedAlone) return undefined;
  // The email copy of a single Slack message is single too. Only a copy that was already held for a list joins one.
  if (isCopy && listTries === 0) return undefined;
  if (snapshot.obsoleteReason(row) !== undefined) return undefined;

  const entry = snapshot.listEntryOf?.(row);
  const isUrgent = entry?.dueAt !== undefined && at <= entry.dueAt && entry.dueAt <= at + URGENT_MS;
  return isUrgent ? undefined : entry;
}

export const holdForList = (row: Notification, at: Instant): Notification => ({
  ...row,
  waitsFor: 'list',
  retryAt: at + LOST_MS,
  listTries: (row.listTries ?? 0) + 1,
});

/**
 * Holds a renewal or lapse until the others of that day arrive. Their list usually takes it along. Otherwise the sweep
 * picks it up at `until`.
 */
export const holdForRestOfDay = (row: Notification, until: Instant): Notification => ({
  ...row,
  waitsFor: 'rest-of-day',
  retryAt: until,
  listTries: undefined,
});

/**
 * Keeps the row for a later list while a service is down, which uses up none of its tries. At the end of the wait,
 * ordinary delivery stores the failure.
 */
export function holdDuringOutage(row: Notification, verdict: OutageVerdict, at: Instant): Notification {
  if (verdict.type === 'give-up') return releaseFromList(row, at);
  return {
    ...row,
    waitsFor: verdict.waitsFor,
    waitingSince: row.waitingSince ?? at,
    retryAt: verdict.dueAt,
    listTries: 1,
  };
}

/** Whether the next list may take the row. */
export function awaitsList(row: Notification, at: Instant): boolean {
  const isBeingSent = row.claim !== undefined;
  if (!isUnsent(row) || isBeingSent) return false;
  const isHeldByOutage = waitsForService(row) && row.listTries !== undefined && !row.goesAlone;
  if (row.waitsFor === 'quiet-hours' || isHeldByOutage) return row.retryAt <= at;
  return row.waitsFor === 'list' || row.waitsFor === 'rest-of-day';
}

export const releaseFromList = (row: Notification, at: Instant): Notification => ({
  ...row,
  goesAlone: true,
  waitsFor: undefined,
  retryAt: at,
});
