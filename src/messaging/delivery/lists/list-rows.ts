import type { Clock, TaskQueue } from '../../../base/ports';
import { retryOnConflict } from '../../../base/runtime/document';
import type { AccountId } from '../../../base/shared/brand';
import type { SlackMessageRef } from '../../../clients/slack/client';
import { LIST_MESSAGE } from '../../core/keys';
import { GATHER_MS, withChangedLine } from '../../core/list';
import type { ListLines, Notification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { type NotificationStore, notificationKey } from '../store';

type Deps = { clock: Clock; queue: Pick<TaskQueue, 'push'>; notifications: NotificationStore };

/** High, because all lines of a list may change at once, and only one write succeeds in each attempt. */
const ATTEMPTS = 25;

export const listKeyOf = (record: string): string => notificationKey(record, LIST_MESSAGE);

export const isOpenLine = (row: Notification, snapshot: Snapshot): boolean =>
  !row.isResolved && snapshot.listEntryOf?.(row) !== undefined;

/**
 * A list is one Slack message with a line for each notification that it replaces. Those keep their rows, which point to
 * the list in `listedIn`. The list has a row of its own too, which delivery updates like any other message.
 */
export function createListRows({ clock, queue, notifications }: Deps) {
  /** Returns the list's row as it was before the change. */
  async function change(
    key: string,
    transform: (list: Notification) => Notification,
  ): Promise<Notification | undefined> {
    const attempt = async (): Promise<{ before?: Notification } | undefined> => {
      const before = await notifications.load(key);
      if (before === undefined) return {};
      const next = transform(before);
      if (next === before) return { before };
      const stored = await notifications.replace(next);
      return stored === undefined ? undefined : { before };
    };
    return (await retryOnConflict(`notification ${key}`, attempt, { attempts: ATTEMPTS })).before;
  }

  return {
    /**
     * Stores the list's row. Call this before the post, so that a click finds the list even if Slack never confirms it.
     * The row starts as suppressed, so delivery doesn't send it.
     */
    async reserve(
      record: string,
      { reader, slack, lines }: { reader: AccountId; slack: Notification['slack']; lines: ListLines },
    ): Promise<Notification> {
      const row: Notification = {
        ...LIST_MESSAGE,
        key: listKeyOf(record),
        version: 1,
        record,
        recipient: reader,
        subjectKey: '',
        asks: false,
        createdAt: clock.now(),
        progress: { status: 'suppressed', reason: 'list-not-posted' },
        attempts: 0,
        retryAt: 0,
        shown: 1,
        wanted: 1,
        slack,
        lines,
      };
      await notifications.ensure(row);
      return row;
    },

    async markPosted(key: string, posted: SlackMessageRef): Promise<void> {
      await change(key, (list) => ({
        ...list,
        asks: true,
        progress: { status: 'sent' },
        slack: list.slack && { ...list.slack, posted },
      }));
    },

    /**
     * Queues an update of the list that shows this row. The list is made due first, so the sweep covers a lost task.
     */
    async syncLine(row: Notification, snapshot: Snapshot): Promise<void> {
      if (row.listedIn === undefined) return;
      const line = [row.key, isOpenLine(row, snapshot)] as const;
      const before = await change(row.listedIn, (list) => withChangedLine(list, line, clock.now()));
      if (before === undefined || before.progress.status === 'suppressed') return;
      // A change raises `wanted`, and an update raises `shown` to match. So a gap means that an earlier change is still
      // waiting for its update.
      const isUpdateQueued = before.shown < before.wanted && before.progress.status !== 'dead';
      if (!isUpdateQueued)
        await queue.push('delivery', { record: before.record, rows: [before.key] }, GATHER_MS / 1_000);
    },
  };
}
