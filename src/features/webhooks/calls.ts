import * as z from 'zod/mini';
import { createAlarm } from '../../base/ledger/alarm';
import { logChange } from '../../base/ledger/change-log';
import type { Host } from '../../base/ports';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { err, ok } from '../../base/shared/result';
import type { OwnerCheck } from '../../site/people/former-admins';
import { call } from '../call';
import type { EventGroup, WebhookDraft, WebhooksView, WebhookView } from './contract';
import { afterAttempt } from './core/outcome';
import { checkDraft, draftInput, webhookIdInput } from './draft';
import { loadWebhookOutbox } from './outbox';
import { loadReceiver, saveReceiver } from './receivers';
import { eraseSigningSecrets, loadSigningSecrets, replaceSecret } from './secrets';
import { changeWebhook, loadWebhooks, type Webhook, type WebhookChange } from './store';
import { webhooksTask } from './tasks';
import { eraseUrl, loadFullUrl, loadWithFullUrls, storeUrl } from './urls';
import { webhookReason } from './words';

/** Forge lets admins allow at most ten groups of hosts. */
const MAX_WEBHOOKS = 10;
const RECENT_MS = 7 * DAY_MS;
const TOO_MANY = `A site can have ${MAX_WEBHOOKS} webhooks. Delete one first.`;
const GONE = 'This webhook was deleted. Reload the page.';
const EXISTS = 'This webhook was already added. If you didn’t get its secret, replace the secret.';
const LACKS_PATH = 'The import brought only the host. Select Edit, save the full URL, then resume the webhook.';

/**
 * `lacksPath` is true if the URL came from an import and has only a host. Such a webhook can't be resumed until it is
 * saved again.
 */
const saveInput = z.extend(draftInput, { lacksPath: z._default(z.boolean(), false) });
const createInput = z.extend(saveInput, { isPaused: z._default(z.boolean(), false) });
const pauseInput = z.extend(webhookIdInput, { isPaused: z.boolean() });
const reasonText = (reason: string): string => webhookReason(reason) ?? reason;

export function createWebhookCalls(
  ports: Host,
  groups: readonly EventGroup[],
  ownerCheck: Pick<OwnerCheck, 'checkOwners'>,
) {
  const { store, clock, ids } = ports;
  const alarm = createAlarm(ports, webhooksTask, 'webhooks');
  const known = groups.flatMap(({ events }) => Object.keys(events));

  async function buildView({ lacksPath: _, stoppedAt, ...webhook }: Webhook): Promise<WebhookView> {
    const [{ sentAt, withheldAt = 0, failure: last }, { rows, isCut }] = await Promise.all([
      loadReceiver(store, webhook.id),
      loadWebhookOutbox(store, webhook.id),
    ]);
    const isExplained = stoppedAt === undefined || last?.reason === 'webhook-owner-gone';
    const failure = isExplained ? last : { since: stoppedAt, reason: 'webhook-owner-not-admin' };
    return {
      ...webhook,
      sentAt,
      withheldAt: clock.now() - withheldAt < RECENT_MS ? withheldAt : undefined,
      failure: failure && { since: failure.since, reason: reasonText(failure.reason) },
      waiting: { count: rows.length, isCut },
    };
  }

  async function ifValid<T>(draft: WebhookDraft, use: () => Promise<Answer<T>>): Promise<Answer<T>> {
    const faults = checkDraft(draft, known);
    return faults.length > 0 ? refusedFor(faults) : use();
  }

  async function withWebhook<T>(id: string, use: (webhook: Webhook) => Promise<Answer<T>>): Promise<Answer<T>> {
    const webhook = (await loadWebhooks(store)).find((each) => each.id === id);
    return webhook === undefined ? refused(GONE) : use(webhook);
  }

  /** Applies a change, with a new `url` if one is given. Then erases the URL that is no longer in use. */
  async function save(id: string, by: AccountId, url: string | undefined, change: WebhookChange) {
    const stored = url === undefined ? undefined : await storeUrl(ports, url);
    let former: Webhook | undefined;
    const saved = await changeWebhook(ports, id, by, (before, others) => {
      former = before;
      const after = change(before, others);
      return after.ok ? ok(after.value && { ...after.value, ...stored }) : after;
    });
    const inUse = saved.ok ? saved.value : former;
    for (const each of [former, stored]) if (each?.urlKey !== inUse?.urlKey) await eraseUrl(ports, each);
    return saved;
  }

  async function update(id: string, by: AccountId, { url, ...members }: Partial<Webhook>): Promise<Answer<null>> {
    const changed = await save(id, by, url, (before) => {
      if (before === undefined) return err(GONE);
      const after = { ...before, ...members };
      return after.lacksPath && !after.isPaused ? err(LACKS_PATH) : ok(after);
    });
    if (!changed.ok) return refused(changed.error);
    await saveReceiver(store, id, { ...(await loadReceiver(store, id)), pausedUntil: 0 });
    await alarm.now([]);
    return answered(null);
  }

  return {
    'webhooks/list': call({
      access: 'admin',
      async run(): Promise<Answer<WebhooksView>> {
        await ownerCheck.checkOwners();
        const webhooks = await Promise.all((await loadWithFullUrls(ports)).map(buildView));
        return answered({
          webhooks: webhooks.sort((one, other) => one.name.localeCompare(other.name)),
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
          const others = (await loadWebhooks(store)).filter((each) => each.id !== draft.id);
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
      run: (draft, { accountId }) =>
        ifValid(draft, async () => {
          const added = await save(draft.id, accountId, draft.url, addWebhook({ ...draft, owner: accountId }));
          return added.ok ? answered({ secret: await replaceSecret(ports, draft.id) }) : refused(added.error);
        }),
    }),

    /** Saves the webhook and makes the caller its owner. */
    'webhooks/update': call({
      access: 'admin',
      input: saveInput,
      run: (draft, { accountId }) =>
        ifValid(draft, () =>
          withWebhook(draft.id, async (present) => {
            const url = draft.url === (await loadFullUrl(ports, present)) ? undefined : draft.url;
            return update(draft.id, accountId, { ...draft, url, owner: accountId, stoppedAt: undefined });
          }),
        ),
    }),

    'webhooks/pause': call({
      access: 'admin',
      input: pauseInput,
      run: async ({ id, isPaused }, { accountId }) => update(id, accountId, { isPaused }),
    }),

    'webhooks/replace-secret': call({
      access: 'admin',
      input: webhookIdInput,
      run: ({ id }, { accountId }) =>
        withWebhook(id, async ({ name }) => {
          const secret = await replaceSecret(ports, id);
          await logChange(ports, accountId, [{ what: `Webhook “${name}”: secret`, after: 'replaced' }]);
          return answered({ secret });
        }),
    }),

    /** Sends a test event. If it doesn't arrive, returns a refusal with the reason. */
    'webhooks/test': call({
      access: 'admin',
      input: webhookIdInput,
      run: ({ id }) =>
        withWebhook(id, async (webhook) => {
          const url = await loadFullUrl(ports, webhook);
          const { post } = await import('./post');
          const body = { type: 'webhook.tested', timestamp: new Date(clock.now()).toISOString(), data: { id } };
          const failure = await post(ports, {
            url,
            secrets: await loadSigningSecrets(ports, id),
            id: ids.next('test'),
            body,
          });
          await saveReceiver(store, id, afterAttempt(await loadReceiver(store, id), failure, clock.now()));
          if (failure !== undefined) return refused(reasonText(failure.reason));
          await alarm.now([]);
          return answered(null);
        }),
    }),

    'webhooks/delete': call({
      access: 'admin',
      input: webhookIdInput,
      async run({ id }, { accountId }) {
        await save(id, accountId, undefined, () => ok(undefined));
        await eraseSigningSecrets(ports, id);
        await alarm.now([id]);
        return answered(null);
      },
    }),
  };
}

export type WebhookCalls = ReturnType<typeof createWebhookCalls>;

const addWebhook =
  (webhook: Webhook): WebhookChange =>
  (before, others) => {
    if (before !== undefined) return err(EXISTS);
    return others.length < MAX_WEBHOOKS ? ok(webhook) : err(TOO_MANY);
  };
