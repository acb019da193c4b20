import * as z from 'zod/mini';
import type { Store, StoreRef } from '../../../base/ports';
import { markOutOfDate } from '../../core/clicked';
import { isShownInSlack, type Notification, type PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { belongsInInbox } from '../../core/obsolete';
import { type NotificationStore, notificationKey } from '../store';
import { withMentionState, withRedrawTime } from './apply-snapshot';

/**
 * Some notices report a state that can end, such as a step that is stuck. When it ends or comes back, the notice is
 * redrawn to say so. An engine marks such a notice by returning a check from `snapshot.endCheckOf`.
 */

type Deps = { store: Pick<Store, 'setMany'>; notifications: NotificationStore };

/** Holds the keys of a record's latest state notices, because the record doesn't know them, and queries lag. */
const trackingKey = (record: string): string => `state-notices:${record}`;
const storedKeys = z.array(z.string());
/** Enough for two notices to each of a page's editors. */
const MAX_TRACKED = 120;
const TTL_SECONDS = 365 * 86_400;

export const stateNoticeRefs = ({ record, endCheckOf }: Snapshot): readonly StoreRef[] =>
  endCheckOf === undefined ? [] : [{ key: trackingKey(record) }];

/** The record's latest state notices. For a record that has none, this takes one read. */
export async function loadStateNotices(
  { store, notifications }: { store: Pick<Store, 'getMany'>; notifications: Pick<NotificationStore, 'loadAll'> },
  record: string,
): Promise<readonly Notification[]> {
  const key = trackingKey(record);
  const tracked = storedKeys.safeParse((await store.getMany([{ key }])).get(key)).data ?? [];
  return tracked.length === 0 ? [] : notifications.loadAll(tracked);
}

type StateNotices = {
  /** The notices that have to be redrawn. They are already due, so the sweep finds them after a crash. */
  readonly changed: readonly Notification[];
  /** The keys of the notices that need a second look, because another invocation may have interfered. */
  readonly unsure: readonly string[];
};

/**
 * Starts tracking the state notices among `delivered`, and marks the tracked ones whose state has ended or come back.
 * `values` comes from a read that included `stateNoticeRefs`.
 */
export async function syncStateNotices(
  { store, notifications }: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
  values: ReadonlyMap<string, unknown>,
): Promise<StateNotices> {
  const { record, endCheckOf } = snapshot;
  const tracked = storedKeys.safeParse(values.get(trackingKey(record))).data ?? [];
  const isVisibleStateNotice = (row: Notification): boolean =>
    ((isShownInSlack(row) || row.asks) && endCheckOf?.(row) !== undefined) || isNoticeInComment(row);
  const added = delivered.flatMap((row) =>
    row && isVisibleStateNotice(row) && !tracked.includes(row.key) ? [row.key] : [],
  );
  const keys = [...tracked, ...added].slice(-MAX_TRACKED);
  if (keys.length === 0) return { changed: [], unsure: [] };
  if (added.length > 0) await store.setMany([{ key: trackingKey(record), value: keys }], TTL_SECONDS);

  const loadRows = (plan: readonly PlannedNotification[]) =>
    notifications.loadAll(plan.map((planned) => notificationKey(record, planned)));
  const changed: Notification[] = [];
  // The write above is unconditional, so a concurrent one may overwrite the added keys.
  const unsure = [...added];
  const notices = await notifications.loadAll(keys);
  // A snapshot that is older than a notice can't tell whether its state has ended.
  for (const row of notices.filter(({ wanted }) => wanted <= snapshot.sequence)) {
    const hasStateEnded = endCheckOf?.(row);
    const isResolved = (await hasStateEnded?.(row, loadRows)) || undefined;
    const next = withRedrawTime(withMentionState(withState(row, isResolved, snapshot), snapshot), snapshot);
    if (next === row) continue;

    const isBeingSent = row.claim !== undefined;
    const stored = isBeingSent ? undefined : await notifications.replace(next);
    if (stored === undefined) unsure.push(row.key);
    else changed.push(stored);
  }
  return { changed, unsure };
}

/** Any notice in a page's comment is tracked, because all of the page's readers go on seeing it. */
export const isNoticeInComment = ({ kind, mentionState }: Notification): boolean =>
  kind === 'notice' && mentionState !== undefined;

function withState(row: Notification, isResolved: true | undefined, snapshot: Snapshot): Notification {
  if (isResolved === row.isResolved) return row;
  // Delivery updates a notice only if it has `isKept`.
  const next: Notification = { ...row, isResolved, isKept: true };
  // Without a message to redraw, the row isn't due, so after a crash nothing would take it out of the inbox.
  return isShownInSlack(row) ? markOutOfDate(next) : { ...next, asks: row.asks && belongsInInbox(next, snapshot) };
}
