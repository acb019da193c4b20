import { isHeld } from '../../../base/ledger/claim';
import type { Clock, Store, TaskQueue } from '../../../base/ports';
import type { PersonId } from '../../../base/shared/brand';
import { TransientError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { NOT_MENTIONED, requireDirectMessage, unmentionedMembers } from '../../core/channel';
import { requestKey } from '../../core/keys';
import { withoutLostList } from '../../core/list';
import type { Notification, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { toDeliveryTasks } from '../due';
import { type NotificationStore, notificationKey } from '../store';
import type { DeliveryContext } from './surfaces';

type Deps = { clock: Clock; store: Pick<Store, 'getMany'>; queue: TaskQueue; notifications: NotificationStore };

const MAX_CONCURRENT = 4;

/**
 * Sends direct messages to people whom a channel request didn't reach. Marks each person's row, so that an invocation
 * with stale channel data can't treat them as already notified.
 */
export function createDirectFallback({ clock, store, queue, notifications }: Deps) {
  /** Replaces a failed channel request or list. Throws if any person's row doesn't exist yet. */
  async function sendDirectly({ snapshot, row }: DeliveryContext): Promise<void> {
    if (row.kind === 'list') return sendOpenLines(row);
    const keys = keysOf(snapshot, row, () => true);
    if (keys.length === 0) return;
    const stored = await store.getMany(keys.map(notifications.ref));
    if (keys.some((key) => !stored.has(key))) throw new TransientError('rows-not-written');
    await markAndQueue(
      keys.map((key) => notifications.parse(key, stored.get(key))),
      reasonOf(row),
    );
  }

  async function sendOpenLines(list: Notification): Promise<void> {
    const open = await notifications.loadAll(
      (list.lines?.members ?? []).flatMap(([key, isOpen]) => (isOpen ? [key] : [])),
    );
    const released = await inParallel(MAX_CONCURRENT, open, async (row) => {
      // The outcome of a running update would mark the row as sent.
      if (isHeld(row.claim, clock.now())) throw new TransientError('row-held');
      return replace(row, withoutLostList(row, list, reasonOf(list), clock.now()));
    });
    await queuePending(released);
  }

  /** Covers people who were routed to the channel before the post's text was known. */
  async function askUnmentioned(snapshot: Snapshot, request: Notification): Promise<void> {
    const members = new Set<PersonId>(unmentionedMembers(request));
    const keys = keysOf(snapshot, request, (reader) => members.has(reader));
    if (keys.length === 0) return;
    const unasked = (await notifications.loadAll(keys)).filter(({ asks, directly }) => asks && directly === undefined);
    await markAndQueue(unasked, NOT_MENTIONED);
  }

  async function markAndQueue(all: readonly Notification[], reason: string): Promise<void> {
    const marked = await inParallel(MAX_CONCURRENT, all, (each) =>
      replace(each, requireDirectMessage(each, reason, clock.now())),
    );
    await queuePending(marked.filter(({ directly }) => directly !== undefined));
  }

  async function queuePending(all: readonly Notification[]): Promise<void> {
    const pending = all.filter(({ progress }) => progress.status === 'pending');
    await queue.pushAll(
      'delivery',
      toDeliveryTasks(pending).map((task) => ({ task })),
    );
  }

  async function replace(row: Notification, next: Notification): Promise<Notification> {
    if (next === row) return row;
    const stored = await notifications.replace(next);
    if (stored === undefined) throw new TransientError('row-changed');
    return stored;
  }

  return { sendDirectly, askUnmentioned };
}

/** The keys of the readers' own requests. Empty for a superseded request, because the newer one covers its readers. */
function keysOf(
  { record, groupOf }: Snapshot,
  { step, round }: PlannedNotification,
  isMeant: (reader: PersonId) => boolean,
) {
  const group = groupOf(step);
  if (group === undefined || round !== group.round) return [];
  return [...group.readers]
    .filter(([recipient]) => isMeant(recipient))
    .map(([recipient, own]) => notificationKey(record, requestKey({ step, recipient, round: own })));
}

const reasonOf = ({ progress }: Notification): string => {
  if (progress.status === 'pending' && progress.fallback !== undefined) return progress.fallback;
  return 'reason' in progress ? progress.reason : 'not-asked-in-channel';
};
