import type { Host } from '../../base/ports';
import { createAlarm } from '../../base/runtime/alarm';
import { createLease } from '../../base/runtime/lease';
import type { Instant } from '../../base/shared/brand';
import { ConflictError, describeError, TransientError } from '../../base/shared/errors';
import { inParallel, inParallelUpTo } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import type { Notification } from '../../messaging/core/model';
import { suppress } from '../../messaging/core/progress';
import { createNotificationStore } from '../../messaging/delivery/store';
import { createBodyBuilder, type Parts } from './body';
import {
  afterAccessProblem,
  afterFailure,
  afterSuccess,
  isOverdue,
  markFailed,
  type WebhookAttempt,
} from './core/outcome';
import { loadWebhookOutbox } from './outbox';
import { type Post, post } from './post';
import { loadReceiver, saveReceiver } from './receivers';
import { loadSigningSecrets } from './secrets';
import { loadWebhooks, type Webhook } from './store';
import { webhooksTask } from './tasks';
import { loadFullUrl } from './urls';

/** `ids` may include deleted webhooks that still have waiting events. */
export type WebhookSender = { run(ids?: readonly string[]): Promise<void> };

/** Forge allows 100 calls to other hosts per invocation. A lower limit leaves store capacity for users. */
const POSTS_PER_RUN = 50;
/** No new delivery starts after this long, so that the last one finishes before the lease expires. */
const START_WINDOW_MS = 12_000;
const DISCARD_PAUSE_SECONDS = 10;

/**
 * Sends the waiting events. Webhooks are served in parallel, and each webhook's events are sent one at a time. This
 * runs in a separate task from messages to people. If a response is lost, the event is sent again with the same ID.
 */
export function createSender(ports: Host, parts: Parts): WebhookSender {
  const { store, clock, log } = ports;
  const notifications = createNotificationStore(store);
  const withLease = createLease(ports);
  const buildBody = createBodyBuilder(store, parts);

  async function run(ids: readonly string[] = []): Promise<void> {
    const webhooks = await loadWebhooks(store);
    const postsPerWebhook = Math.floor(POSTS_PER_RUN / webhooks.length);
    const dueAts = await inParallelUpTo(webhooks.length, webhooks, (webhook) =>
      sendOrLeaveToSweep(webhook, postsPerWebhook),
    );
    // Queue the next run for the webhook that is due first.
    await createAlarm(ports, webhooksTask, 'webhooks').at(Math.min(NEVER, ...dueAts));
    const deletedIds = ids.filter((id) => !webhooks.some((webhook) => webhook.id === id));
    for (const id of deletedIds) await discardEvents(id);
  }

  /** Drops one page of a deleted webhook's events, and queues another task if there are more. */
  async function discardEvents(id: string): Promise<void> {
    const outbox = await loadWebhookOutbox(store, id);
    await inParallel(outbox.rows, (row) => notifications.replace(suppress(row, 'webhook-deleted')));
    if (outbox.isCut)
      await ports.queue.push('commands', webhooksTask.of({ type: 'webhooks', ids: [id] }), DISCARD_PAUSE_SECONDS);
  }

  /** If sending to one webhook throws, leaves that webhook for the sweep to retry, so that the others can continue. */
  async function sendOrLeaveToSweep(webhook: Webhook, postsPerWebhook: number): Promise<Instant> {
    try {
      return await sendDueEvents(webhook, postsPerWebhook);
    } catch (error) {
      // Another run is sending this webhook's events, so check again later.
      if (error instanceof ConflictError) return clock.now() + START_WINDOW_MS;
      log.error('left-to-sweep', { what: 'webhook', id: webhook.id, ...describeError(error) });
      return NEVER;
    }
  }

  /** Sends a webhook's due events, and returns when to check it again. */
  async function sendDueEvents(webhook: Webhook, postsPerWebhook: number): Promise<Instant> {
    // The receiver is the outcome of the webhook's latest attempts, including the backoff after a failure.
    const { pausedUntil } = await loadReceiver(store, webhook.id);
    if (clock.now() < pausedUntil) return pausedUntil;
    const outbox = await loadWebhookOutbox(store, webhook.id);
    const overdue = outbox.rows.filter((row) => isOverdue(row, clock.now()));
    await inParallel(overdue, (row) => notifications.replace(markFailed(row, 'webhook-gave-up', clock.now())));

    // Events stay in the outbox while an admin has paused the webhook, or its owner is no longer an admin.
    const isHeld = webhook.isPaused || webhook.stoppedAt !== undefined;
    const waiting = isHeld ? [] : outbox.rows.filter((row) => !overdue.includes(row));
    const due = waiting.filter(({ retryAt }) => retryAt <= clock.now()).slice(0, postsPerWebhook);
    const later = waiting.filter((row) => !due.includes(row));
    const nextAt = Math.min(NEVER, ...later.map(({ retryAt }) => retryAt));
    if (due.length === 0) return nextAt;
    return withLease(webhook.id, () => sendAll(webhook, due, nextAt));
  }

  async function sendAll(webhook: Webhook, listed: readonly Notification[], nextAt: Instant): Promise<Instant> {
    const startDeadline = clock.now() + START_WINDOW_MS;
    const [url, secrets] = await Promise.all([loadFullUrl(ports, webhook), loadSigningSecrets(ports, webhook.id)]);
    // The outbox comes from an index that lags, so read the rows again to skip those that were just sent.
    const currentRows = await notifications.loadAll(listed.map(({ key }) => key));
    const due = currentRows.filter(({ progress, retryAt }) => progress.status === 'pending' && retryAt <= clock.now());
    let receiver = await loadReceiver(store, webhook.id);
    const mustStop = (): boolean => clock.now() > startDeadline || clock.now() < receiver.pausedUntil;

    for (const row of due) {
      if (mustStop()) break;
      const after = await trySend(webhook, { url, secrets }, { row, receiver });
      await notifications.replace(after.row);
      receiver = after.receiver;
    }
    await saveReceiver(store, webhook.id, receiver);
    // If only the time ran out, `pausedUntil` is in the past, so the next run comes as soon as possible.
    return mustStop() ? receiver.pausedUntil : nextAt;
  }

  async function trySend(
    { owner }: Webhook,
    { url, secrets }: Pick<Post, 'url' | 'secrets'>,
    before: WebhookAttempt,
  ): Promise<WebhookAttempt> {
    try {
      const body = await buildBody(before.row, owner);
      if (!body.ok) return afterAccessProblem(before, body.error, clock.now());
      const failure = await post(ports, { url, secrets, id: before.row.key, body: body.value });
      return failure ? afterFailure(before, failure, clock.now()) : afterSuccess(before, body.value, clock.now());
    } catch (error) {
      if (!(error instanceof TransientError)) throw error;
      // `post` returns its failures, so this error comes from checking the owner's access.
      return afterFailure(before, { reason: 'webhook-access-unknown', waitMs: error.retryAfterMs }, clock.now());
    }
  }

  return { run };
}
