import * as z from 'zod/mini';
import type { Store, StoreRef } from '../../../base/ports';
import { markOutOfDate } from '../../core/clicked';
import { isShownInSlack, type Notification, type PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { type NotificationStore, notificationKey } from '../store';

type Deps = { store: Pick<Store, 'setMany'>; notifications: NotificationStore };

/** A record doesn't know its notices, and queries lag, so the keys of its latest notices about a state are listed. */
const listKey = (record: string): string => `state-notices:${record}`;
const storedKeys = z.array(z.string());
/** Enough for two notices to each of a page's editors. */
const MAX_LISTED = 120;
const TTL_SECONDS = 365 * 86_400;

export const stateNoticeRefs = ({ record, endCheckOf }: Snapshot): readonly StoreRef[] =>
  endCheckOf === undefined ? [] : [{ key: listKey(record) }];

type StateNotices = {
  /** The notices that have to be redrawn. They are already due, so the sweep finds them after a crash. */
  readonly changed: readonly Notification[];
  /** The keys of the notices that need a second look, because another invocation may have interfered. */
  readonly unsure: readonly string[];
};

/** Lists the batch's notices about a state, and marks the listed ones whose state has ended or come back. */
export async function syncStateNotices(
  { store, notifications }: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
  values: ReadonlyMap<string, unknown>,
): Promise<StateNotices> {
  const { record, endCheckOf } = snapshot;
  const listed = storedKeys.safeParse(values.get(listKey(record))).data ?? [];
  const added = delivered.flatMap((row) =>
    row && (isShownInSlack(row) || row.asks) && endCheckOf?.(row) && !listed.includes(row.key) ? [row.key] : [],
  );
  const keys = [...listed, ...added].slice(-MAX_LISTED);
  if (keys.length === 0) return { changed: [], unsure: [] };
  if (added.length > 0) await store.setMany([{ key: listKey(record), value: keys }], TTL_SECONDS);

  const load = (all: readonly PlannedNotification[]) =>
    notifications.loadAll(all.map((each) => notificationKey(record, each)));
  const changed: Notification[] = [];
  const unsure = [...added];
  // A snapshot that is older than a notice can't tell whether its state has ended.
  for (const row of (await notifications.loadAll(keys)).filter(({ wanted }) => wanted <= snapshot.sequence)) {
    const isResolved = (await endCheckOf?.(row)?.(row, load)) || undefined;
    if (isResolved === row.isResolved) continue;
    const stored = row.claim
      ? undefined
      : await notifications.replace(markOutOfDate({ ...row, isResolved, isKept: true }));
    if (stored === undefined) unsure.push(row.key);
    else changed.push(stored);
  }
  return { changed, unsure };
}
