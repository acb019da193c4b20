import type { Clock, Store, TaskQueue } from '../../../base/ports';
import { isHeld } from '../../../base/runtime/claim';
import type { PersonId } from '../../../base/shared/brand';
import { TransientError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { NOT_MENTIONED, requireDirectMessage, unmentionedMembers } from '../../core/channel/membership';
import { requestKey } from '../../core/keys';
import { withoutLostList } from '../../core/list';
import type { Notification, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { toDeliveryTasks } from '../due';
import { type NotificationStore, notificationKey } from '../store';
import type { DeliveryContext } from './surfaces';

type Deps = { clock: Clock; store: Pick<Store, 'getMany'>; queue: TaskQueue; notifications: NotificationStore };

/**
 * Sends direct messages to people whom a channel request didn't reach. Marks each person's row, so that an invocation
 * with stale channel data can't treat them as already notified.
 */
export function createDirectFallback({ clock, store, queue, notifications }: Deps) {
  /** Replaces a failed channel request or list. Throws if any person's row doesn't exist yet. */
  async function sendDirectly({ snapshot, row }: DeliveryContext): Promise<void> {
    if (row.kind === 'list') return sendOpenLines(row);
    const keys = personalRequestKeys(snapshot, row);
    if (keys.length === 0) return;
    const stored = await store.getMany(keys.map(notifications.ref));
    if (keys.some((key) => !stored.has(key))) throw new TransientError('rows-not-written');
    await markAndQueue(
      keys.map((key) => notifications.parse(key, stored.get(key))),
      fallbackReasonOf(row),
    );
  }

  /**
   * Each line of a list stands for a row. When the list fails, the rows that are still open are sent again without it.
   */
  async function sendOpenLines(list: Notification): Promise<void> {
    const openKeys = (list.lines?.members ?? []).filter(([, isOpen]) => isOpen).map(([key]) => key);
    const open = await notifications.loadAll(openKeys);
    const released = await inParallel(open, async (row) => {
      // Try again later if the row is being updated, because the end of that update would mark it as sent.
      if (isHeld(row.claim, clock.now())) throw new TransientError('row-held');
      return replaceOrThrow(row, withoutLostList(row, list, fallbackReasonOf(list), clock.now()));
    });
    await queuePending(released);
  }

  /**
   * A channel post notifies only the members that it mentions. Its text is known only after people have been routed to
   * the channel, so those that it left out get their direct message now.
   */
  async function askUnmentioned(snapshot: Snapshot, request: Notification): Promise<void> {
    const members = new Set<PersonId>(unmentionedMembers(request));
    const keys = personalRequestKeys(snapshot, request, (reader) => members.has(reader));
    if (keys.length === 0) return;
    const unasked = (await notifications.loadAll(keys)).filter((row) => row.asks && !isMarkedDirect(row));
    await markAndQueue(unasked, NOT_MENTIONED);
  }

  async function markAndQueue(rows: readonly Notification[], reason: string): Promise<void> {
    const marked = await inParallel(rows, (row) => replaceOrThrow(row, requireDirectMessage(row, reason, clock.now())));
    await queuePending(marked.filter(isMarkedDirect));
  }

  async function queuePending(rows: readonly Notification[]): Promise<void> {
    const pending = rows.filter(({ progress }) => progress.status === 'pending');
    await queue.pushAll(
      'delivery',
      toDeliveryTasks(pending).map((task) => ({ task })),
    );
  }

  async function replaceOrThrow(row: Notification, next: Notification): Promise<Notification> {
    if (next === row) return row;
    const stored = await notifications.replace(next);
    if (stored === undefined) throw new TransientError('row-changed');
    return stored;
  }

  return { sendDirectly, askUnmentioned };
}

/** The keys of the readers' own requests. Empty for a superseded request, because the newer one covers its readers. */
function personalRequestKeys(
  { record, groupOf }: Snapshot,
  { step, round }: PlannedNotification,
  isIncluded: (reader: PersonId) => boolean = () => true,
): readonly string[] {
  const group = groupOf(step);
  if (group === undefined || round !== group.round) return [];
  return [...group.readers]
    .filter(([recipient]) => isIncluded(recipient))
    .map(([recipient, readerRound]) => notificationKey(record, requestKey({ step, recipient, round: readerRound })));
}

const fallbackReasonOf = ({ progress }: Notification): string => {
  if (progress.status === 'pending' && progress.fallback !== undefined) return progress.fallback;
  return 'reason' in progress ? progress.reason : 'not-asked-in-channel';
};

/** `directly` holds the reason why the channel message wasn't enough for this person. */
const isMarkedDirect = ({ directly }: Notification): boolean => directly !== undefined;
