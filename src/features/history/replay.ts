import type { Ports } from '../../base/ports';
import { INDEX_LAG_SECONDS } from '../../base/runtime/alarm';
import type { AccountId } from '../../base/shared/brand';
import { isExternal } from '../../base/shared/brand';
import { lazily, lazilyFor } from '../../base/shared/lazily';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { arrivalStatusOf, MAX_SINGLE_MESSAGES, type Notification } from '../../messaging/core/model';
import { isPropertyLate } from '../../messaging/core/next-action';
import type { Notifier } from '../../messaging/core/notifier';
import {
  findReplayObstacle,
  isAfterSlackFailure,
  isMissingInSlack,
  isStillNeeded,
  type MissingPost,
  markForSlackReplay,
  markReplayed,
  missingPostOf,
  type ReplayObstacle,
} from '../../messaging/core/replay';
import { toDeliveryTasks } from '../../messaging/delivery/due';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { Directory } from '../../site/people/directory';
import type { SubjectKey } from '../../site/subjects/core/model';
import { loadWebhooks } from '../webhooks/store';
import { webhooksTask } from '../webhooks/tasks';
import { toReplayWrite } from './replay-log';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log' | 'correlation'> & {
  notifications: Pick<NotificationStore, 'loadAll' | 'replace'>;
  loadSnapshot: Notifier['snapshot'];
  people: { directory: Pick<Directory, 'find'> };
};

export type ReplayCheck = {
  readonly row: Notification;
  /** Why the row can't be resent. Undefined if it can. */
  readonly obstacle: ReplayObstacle | undefined;
  /** Set for an open request that was emailed and can now be sent to Slack. An `unconfirmed` post may have arrived. */
  readonly missingPost: MissingPost | undefined;
  /** Whether the row is a message that a person missed, and no longer needs. */
  readonly isOutdated: boolean;
  readonly on?: SubjectKey;
};

export type Replay = {
  /** Reads the rows by key, because the index that listed them may be out of date. */
  check(keys: readonly string[]): Promise<readonly ReplayCheck[]>;
  /** Returns the number of notifications that were handed back to delivery. */
  send(keys: readonly string[], by: AccountId): Promise<number>;
  /** Like `send`, but for open requests and offers that were emailed because they couldn't be posted. */
  sendToSlack(keys: readonly string[], by: AccountId, withUnconfirmed?: boolean): Promise<number>;
  /** Like `send`, but for a failed label or search property. It writes the present state, so it is never outdated. */
  rewrite(key: string, by: AccountId): Promise<number>;
};

export const canSendToSlack = ({ missingPost }: ReplayCheck, withUnconfirmed = false): boolean =>
  missingPost === 'refused' || (missingPost === 'unconfirmed' && withUnconfirmed);

/** Whether the row is a message to a person that failed on every route. Digests and lists have no record. */
export const isUndelivered = (row: Notification): boolean =>
  row.recipient !== undefined && row.kind !== 'digest' && row.kind !== 'list' && arrivalStatusOf(row) === 'dead';

/**
 * Hands failed rows back to delivery. If two replays race, only one can write a row. The sweep recovers a lost task.
 */
export function createReplay({
  store,
  clock,
  queue,
  log,
  correlation,
  notifications,
  loadSnapshot,
  people,
}: Deps): Replay {
  async function check(keys: readonly string[]): Promise<readonly ReplayCheck[]> {
    const loadSnapshotOnce = lazilyFor(loadSnapshot);
    const loadWebhooksOnce = lazily(() => loadWebhooks(store));
    async function findDeletedWebhook({ kind, topic: webhookId }: Notification): Promise<ReplayObstacle | undefined> {
      if (kind !== 'webhook') return undefined;
      return (await loadWebhooksOnce()).some(({ id }) => id === webhookId) ? undefined : 'webhook-deleted';
    }

    return inParallelUpTo(MANY_AT_ONCE, await notifications.loadAll([...new Set(keys)]), async (row) => {
      const mayBeResent = row.progress.status === 'dead' || isMissingInSlack(row);
      const snapshot = mayBeResent ? await loadSnapshotOnce(row.record) : undefined;
      const missingPost = missingPostOf(row, snapshot);
      const obstacle = findReplayObstacle(row, snapshot) ?? (await findDeletedWebhook(row));
      // If Slack itself didn't fail, Baton couldn't find the reader there, and a new post helps only if it now can.
      const canPostNow = missingPost !== undefined && (isAfterSlackFailure(row) || (await isFoundInSlack(row)));
      return {
        row,
        obstacle,
        missingPost: canPostNow ? missingPost : undefined,
        isOutdated: isUndelivered(row) && !isStillNeeded(row, snapshot),
        on: row.webhook?.subject ?? snapshot?.subject,
      };
    });
  }

  async function isFoundInSlack({ recipient }: Notification): Promise<boolean> {
    if (recipient === undefined || isExternal(recipient)) return false;
    return (await people.directory.find([recipient])).get(recipient)?.slack.type === 'user';
  }

  async function send(keys: readonly string[], by: AccountId): Promise<number> {
    const missed = (await check(keys)).filter(({ obstacle }) => obstacle === undefined);
    return requeue(missed, markReplayed, by);
  }

  async function sendToSlack(keys: readonly string[], by: AccountId, withUnconfirmed?: boolean): Promise<number> {
    const emailed = (await check(keys)).filter((checked) => canSendToSlack(checked, withUnconfirmed));
    return requeue(emailed, markForSlackReplay, by);
  }

  async function rewrite(key: string, by: AccountId): Promise<number> {
    // A row with a claim is being written right now.
    const failed = (await check([key])).filter(({ row }) => isPropertyLate(row) && row.claim === undefined);
    return requeue(failed, markReplayed, by);
  }

  async function requeue(missed: readonly ReplayCheck[], mark: typeof markReplayed, by: AccountId): Promise<number> {
    const written = await inParallelUpTo(MANY_AT_ONCE, missed, ({ row, on }) => {
      const at = clock.now();
      // A reader who would get many messages at once gets one list instead.
      const toSameReader = missed.filter((checked) => checked.row.recipient === row.recipient);
      const isOneOfMany = toSameReader.length > MAX_SINGLE_MESSAGES;
      const marked = { ...mark(row, by, at), isOneOfMany: isOneOfMany || undefined };
      return notifications.replace(marked, [toReplayWrite(marked, on, { at, actor: by, correlation })]);
    });
    const replayed = written.filter((row) => row !== undefined);
    log.info('notifications-replayed', { notifications: replayed.map(({ key }) => key) });
    const messages = replayed.filter(({ kind }) => kind !== 'webhook');
    const hasWebhookEvents = messages.length < replayed.length;
    if (hasWebhookEvents) await queue.push('commands', webhooksTask.of({ type: 'webhooks' }), INDEX_LAG_SECONDS);
    await queue.pushAll(
      'delivery',
      toDeliveryTasks(messages).map((task) => ({ task })),
    );
    return replayed.length;
  }

  return { check, send, sendToSlack, rewrite };
}
