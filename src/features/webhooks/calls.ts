import * as z from 'zod/mini';
import type { Host } from '../../base/ports';
import { createAlarm } from '../../base/runtime/alarm';
import { logChange } from '../../base/runtime/change-log';
import { createLease, retryWhileBusy } from '../../base/runtime/lease';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { err, ok } from '../../base/shared/result';
import type { OwnerCheck } from '../../site/people/former-admins';
import { call, requestId } from '../call';
import type { EventGroup, WebhookDraft, WebhooksView, WebhookView } from './contract';
import { receiverAfterAttempt } from './core/outcome';
import { checkDraft, draftInput, webhookIdInput } from './draft';
import { countMissedEvents } from './missed-events';
import { loadWebhookOutbox } from './outbox';
import { loadReceiver, type Receiver, saveReceiver } from './receivers';
import { eraseSigningSecrets, loadSigningSecrets, makeSecret, storeSecret } from './secrets';
import { changeWebhook, loadWebhooks, type Webhook, type WebhookChange } from './store';
import { webhooksTask } from './tasks';
import { eraseUrl, loadFullUrl, loadWithFullUrls, storeUrl } from './urls';
import { reasonText } from './words';

/**
 * The calls with which admins manage webhooks. A webhook is stored in four parts: its settings (`store.ts`), its full
 * URL and its signing secrets (`urls.ts`, `secrets.ts`), and the outcome of its latest attempts (`receivers.ts`).
 */

/** Forge lets admins allow at most ten groups of hosts. */
const MAX_WEBHOOKS = 10;
const SHOW_WITHHELD_MS = 7 * DAY_MS;
const TOO_MANY = `A site can have ${MAX_WEBHOOKS} webhooks. Delete one first.`;
const GONE = 'This webhook was deleted. Reload the page.';
const EXISTS = 'This webhook was already added. If you didn’t get its secret, replace the secret.';
const LACKS_PATH = 'The import brought only the host. Select Edit, save the full URL, then resume the webhook.';

/**
 * `lacksPath` is true if the URL came from an import and has only a host. Such a webhook can't be tested or resumed
 * until it is saved again.
 */
const saveInput = z.extend(draftInput, { lacksPath: z._default(z.boolean(), false) });
const updateInput = z.partial(saveInput, { name: true, url: true, events: true });
/** A call that is repeated with the same `requestId` changes nothing more, and gets the same secret. */
const repeatable = { requestId: z.optional(requestId) };
const createInput = z.extend(saveInput, { ...repeatable, isPaused: z._default(z.boolean(), false) });
const replaceInput = z.extend(webhookIdInput, repeatable);
const pauseInput = z.extend(webhookIdInput, { isPaused: z.boolean() });

export function createWebhookCalls(
  ports: Host,
  groups: readonly EventGroup[],
  ownerCheck: Pick<OwnerCheck, 'checkOwners'>,
) {
  const { store, clock, ids } = ports;
  /** A secret can't be written conditionally. */
  const withLease = createLease(ports);
  const alarm = createAlarm(ports, webhooksTask, 'webhooks');
  /** Queues the task that sends waiting events, and discards those of deleted webhooks. */
  const wakeSender = (deletedIds: readonly string[] = []): Promise<void> => alarm.now(deletedIds);
  const eventTypes = groups.flatMap(({ events }) => Object.keys(events));

  async function buildView({ lacksPath: _, stoppedAt, ...webhook }: Webhook): Promise<WebhookView> {
    const [{ sentAt, withheldAt = 0, failure: lastFailure }, { rows, isCut }, missed] = await Promise.all([
      loadReceiver(store, webhook.id),
      loadWebhookOutbox(store, webhook.id),
      countMissedEvents(store, webhook.id),
    ]);
    const failure = failureToShow(lastFailure, stoppedAt);
    return {
      ...webhook,
      sentAt,
      withheldAt: clock.now() - withheldAt < SHOW_WITHHELD_MS ? withheldAt : undefined,
      failure: failure && { since: failure.since, reason: reasonText(failure.reason) },
      waiting: { count: rows.length, isCut },
      missed,
    };
  }

  async function ifValid<T>(draft: WebhookDraft, use: () => Promise<Answer<T>>): Promise<Answer<T>> {
    const faults = checkDraft(draft, eventTypes);
    return faults.length > 0 ? refusedFor(faults) : use();
  }

  async function withWebhook<T>(id: string, use: (webhook: Webhook) => Promise<Answer<T>>): Promise<Answer<T>> {
    const webhook = (await loadWebhooks(store)).find((candidate) => candidate.id === id);
    return webhook === undefined ? refused(GONE) : use(webhook);
  }

  /**
   * Applies a change, with a new `url` if one is given. Then erases the URL that isn't in use: the previous one if it
   * was replaced or deleted, or the new one if the change was refused.
   */
  async function save(id: string, by: AccountId, url: string | undefined, change: WebhookChange) {
    const newUrl = url === undefined ? undefined : await storeUrl(ports, url);
    let previous: Webhook | undefined;
    const saved = await changeWebhook(ports, id, by, (before, others) => {
      previous = before;
      const after = change(before, others);
      if (!after.ok || after.value === undefined) return after;
      return ok({ ...after.value, ...newUrl });
    });
    const inUse = saved.ok ? saved.value : previous;
    const unusedUrls = [previous, newUrl].filter((candidate) => candidate?.urlKey !== inUse?.urlKey);
    for (const unused of unusedUrls) await eraseUrl(ports, unused);
    return saved;
  }

  async function update(id: string, by: AccountId, { url, ...members }: Partial<Webhook>): Promise<Answer<null>> {
    const changed = await save(id, by, url, (before) => {
      if (before === undefined) return err(GONE);
      const after = { ...before, ...members };
      return after.lacksPath && !after.isPaused ? err(LACKS_PATH) : ok(after);
    });
    if (!changed.ok) return refused(changed.error);
    // The change may have fixed a failure, so end the backoff and try the waiting events now.
    await saveReceiver(store, id, { ...(await loadReceiver(store, id)), pausedUntil: 0 });
    await wakeSender();
    return answered(null);
  }

  /** Whether another attempt of the same request has added the webhook. It may not have stored the secret yet. */
  async function wasJustAdded(wanted: Webhook, secret: string): Promise<boolean> {
    const stored = (await loadWebhooks(store)).find(({ id }) => id === wanted.id);
    if (stored?.owner !== wanted.owner) return false;
    const [current] = await loadSigningSecrets(ports, wanted.id);
    if (current !== undefined) return current === secret;
    const url = await loadFullUrl(ports, stored);
    return url === wanted.url && stored.name === wanted.name && stored.events.join() === wanted.events.join();
  }

  return {
    'webhooks/list': call({
      access: 'admin',
      async run(): Promise<Answer<WebhooksView>> {
        // Stops the webhooks of former admins first, so that the list shows them as stopped.
        await ownerCheck.checkOwners();
        const webhooks = await Promise.all((await loadWithFullUrls(ports)).map(buildView));
        return answered({
          webhooks: webhooks.sort((first, second) => first.name.localeCompare(second.name)),
          groups,
          max: MAX_WEBHOOKS,
        });
      },
    }),

    /** Validates a draft without saving it, before Jira asks the admin to allow the host. */
    'webhooks/check': call({
      access: 'admin',
      input: draftInput,
      run: (draft) =>
        ifValid(draft, async () => {
          const others = (await loadWebhooks(store)).filter((candidate) => candidate.id !== draft.id);
          return others.length < MAX_WEBHOOKS ? answered(null) : refused(TOO_MANY);
        }),
    }),

    /**
     * Creates a webhook. The page chooses the ID, because the same ID identifies the permission to call the host. The
     * secret is returned only once.
     */
    'webhooks/create': call({
      access: 'admin',
      input: createInput,
      run: ({ requestId: request, ...draft }, { accountId }) =>
        ifValid(draft, async () => {
          const webhook = { ...draft, owner: accountId };
          const secret = await makeSecret(ports, draft.id, request);
          const added = await save(draft.id, accountId, draft.url, addWebhook(webhook));
          if (!added.ok && !(await wasJustAdded(webhook, secret))) return refused(added.error);
          await storeSecret(ports, draft.id, secret);
          return answered({ secret });
        }),
    }),

    /** Saves the webhook and makes the caller its owner. What is left out stays as it is. */
    'webhooks/update': call({
      access: 'admin',
      input: updateInput,
      run: ({ id, lacksPath, ...edit }, { accountId }) =>
        withWebhook(id, async (current) => {
          const currentUrl = await loadFullUrl(ports, current);
          const { name = current.name, url = currentUrl ?? current.url, events = current.events } = edit;
          const members = { name, events, lacksPath, owner: accountId, stoppedAt: undefined };
          return ifValid({ id, name, url, events }, () =>
            update(id, accountId, { ...members, url: url === currentUrl ? undefined : url }),
          );
        }),
    }),

    'webhooks/pause': call({
      access: 'admin',
      input: pauseInput,
      run: async ({ id, isPaused }, { accountId }) => update(id, accountId, { isPaused }),
    }),

    'webhooks/replace-secret': call({
      access: 'admin',
      input: replaceInput,
      run: ({ id, requestId: request }, { accountId }) =>
        withWebhook(id, async ({ name }) => {
          const secret = await makeSecret(ports, id, request);
          const isNew = await retryWhileBusy(ports.wait, () =>
            withLease('webhook-secrets', () => storeSecret(ports, id, secret)),
          );
          if (isNew) await logChange(ports, accountId, [{ what: `Webhook “${name}”: secret`, after: 'replaced' }]);
          return answered({ secret });
        }),
    }),

    /** Sends a test event. If it doesn't arrive, returns a refusal with the reason. */
    'webhooks/test': call({
      access: 'admin',
      input: webhookIdInput,
      run: ({ id }) =>
        withWebhook(id, async (webhook) => {
          if (webhook.lacksPath) return refused(LACKS_PATH);
          const url = await loadFullUrl(ports, webhook);
          const { post } = await import('./post');
          const { testEventBody } = await import('./body');
          const failure = await post(ports, {
            url,
            secrets: await loadSigningSecrets(ports, id),
            id: ids.next('test'),
            body: testEventBody(id, clock.now()),
          });
          await saveReceiver(store, id, receiverAfterAttempt(await loadReceiver(store, id), failure, clock.now()));
          if (failure !== undefined) return refused(reasonText(failure.reason));
          await wakeSender();
          return answered(null);
        }),
    }),

    'webhooks/delete': call({
      access: 'admin',
      input: webhookIdInput,
      async run({ id }, { accountId }) {
        await save(id, accountId, undefined, deleteWebhook);
        await eraseSigningSecrets(ports, id);
        await wakeSender([id]);
        return answered(null);
      },
    }),
  };
}

export type WebhookCalls = ReturnType<typeof createWebhookCalls>;

const deleteWebhook: WebhookChange = () => ok(undefined);

const addWebhook =
  (webhook: Webhook): WebhookChange =>
  (before, others) => {
    if (before !== undefined) return err(EXISTS);
    return others.length < MAX_WEBHOOKS ? ok(webhook) : err(TOO_MANY);
  };

/** A webhook is stopped when its owner is no longer an admin. That reason then replaces the last attempt's failure. */
function failureToShow(lastFailure: Receiver['failure'], stoppedAt: number | undefined): Receiver['failure'] {
  if (stoppedAt === undefined) return lastFailure;
  // That the owner was deactivated is the more precise reason.
  if (lastFailure?.reason === 'webhook-owner-gone') return lastFailure;
  return { since: stoppedAt, reason: 'webhook-owner-not-admin' };
}
