import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { Notification } from '../../core/model';
import type { ListEntry, Snapshot } from '../../core/notifier';
import { isUnsent } from '../../core/quiet';

/** After this long, the list's task counts as lost, and the sweep picks the row up. */
const LOST_MS = 7 * MINUTE_MS;
/** A row goes alone after its list has failed or got lost this often. */
const MAX_LIST_TRIES = 4;
const URGENT_MS = 15 * MINUTE_MS;

/** Undefined if the row has to be a message of its own. */
export function listEntryOf(row: Notification, snapshot: Snapshot, at: Instant): ListEntry | undefined {
  const { goesAlone, attempts, listTries = 0, isCopy, lost, former, unanswered } = row;
  const wasTried = attempts > 0 || unanswered || (lost ?? former) !== undefined;
  if (!isUnsent(row) || goesAlone || wasTried || listTries >= MAX_LIST_TRIES) return undefined;
  // An email copy follows its Slack message.
  if (isCopy && listTries === 0) return undefined;

  const entry = snapshot.obsoleteReason(row) === undefined ? snapshot.listEntryOf?.(row) : undefined;
  const isUrgent = entry?.dueAt !== undefined && at <= entry.dueAt && entry.dueAt <= at + URGENT_MS;
  return isUrgent ? undefined : entry;
}

export const holdForList = (row: Notification, at: Instant): Notification => ({
  ...row,
  waitsFor: 'list',
  retryAt: at + LOST_MS,
  listTries: (row.listTries ?? 0) + 1,
});

/** The rest usually release the row with their own list. At `until`, the sweep does. */
export const holdForRest = (row: Notification, until: Instant): Notification => ({
  ...row,
  waitsFor: 'rest-of-day',
  retryAt: until,
  listTries: undefined,
});

/** Whether the next list may take the row. */
export const awaitsList = (row: Notification, at: Instant): boolean =>
  isUnsent(row) &&
  row.claim === undefined &&
  (row.waitsFor === 'list' || row.waitsFor === 'rest-of-day' || (row.waitsFor === 'quiet-hours' && row.retryAt <= at));

export const releaseFromList = (row: Notification, at: Instant): Notification => ({
  ...row,
  goesAlone: true,
  waitsFor: undefined,
  retryAt: at,
});
