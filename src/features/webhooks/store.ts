import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import type { ChangeLine, ChangeLogPorts } from '../../base/runtime/change-log';
import { defineDocument } from '../../base/runtime/define-document';
import { type DocumentStore, retryOnConflict } from '../../base/runtime/document';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';
import { ok, type Result } from '../../base/shared/result';

const webhookSchema = z.object({
  id: z.string(),
  name: z.string(),
  /** The URL's origin. The full URL is in the secret that `urlKey` names. */
  url: z.string(),
  /** Only in format 1 and earlier (no longer written), it is missing, and `url` is the full URL. */
  urlKey: z.optional(z.string()),
  events: z.array(z.string()),
  isPaused: z.boolean(),
  /** Set if an import brought only the origin. An admin must save the full URL before resuming the webhook. */
  lacksPath: z.optional(z.boolean()),
  /** When Baton learned that the webhook's owner is no longer an admin. */
  stoppedAt: z.optional(z.number()),
  /** The admin who last saved the webhook. Its events include only what this person can see. */
  owner: z.pipe(z.string(), z.transform(toAccountId)),
});
export type Webhook = DeepReadonly<z.output<typeof webhookSchema>>;

/** All webhooks of a site, in one row. */
const webhooks = defineDocument<{ v: 1; all: readonly Webhook[] }>({
  entity: 'lease',
  key: 'webhooks',
  schema: z.object({ v: z.literal(1), all: z.array(webhookSchema) }),
  initial: { v: 1, all: [] },
  auditLines(before, after) {
    const ids = new Set([...before.all, ...after.all].map(({ id }) => id));
    return [...ids].flatMap((id) => changeLines(findIn(before.all, id), findIn(after.all, id)));
  },
});

export const WEBHOOKS = webhooks.ref;

const findIn = (all: readonly Webhook[], id: string) => all.find((webhook) => webhook.id === id);

export const loadWebhooks = async (store: Pick<Store, 'getMany'>): Promise<readonly Webhook[]> =>
  webhooks.from(await store.getMany([WEBHOOKS])).data.all;

/** Returns the new state of the webhook, undefined to delete it, or the reason why it can't be changed. */
export type WebhookChange = (
  before: Webhook | undefined,
  others: readonly Webhook[],
) => Result<Webhook | undefined, string>;

/** Stores the change with its audit entry. */
export async function changeWebhook(
  ports: ChangeLogPorts,
  id: string,
  by: AccountId | 'system',
  change: WebhookChange,
): Promise<ReturnType<WebhookChange>> {
  const saved = await webhooks.updateOrRefuse(ports, by, ({ v, all }) => {
    const others = all.filter((webhook) => webhook.id !== id);
    const after = change(findIn(all, id), others);
    if (!after.ok) return after;
    return ok({ v, all: after.value ? [...others, after.value] : others });
  });
  return saved.ok ? ok(findIn(saved.value.all, id)) : saved;
}

export type StoredUrl = Pick<Webhook, 'url' | 'urlKey'>;

/**
 * Replaces the full URL in a row with the key of its secret. The URL stays the same, so this writes no audit
 * entry. Returns false if the webhook was deleted or already has a key.
 */
export const replacePlainUrl = (store: DocumentStore, id: string, stored: StoredUrl): Promise<boolean> =>
  retryOnConflict(WEBHOOKS.key, async () => {
    const { version, data } = await webhooks.load(store);
    const current = findIn(data.all, id);
    if (current === undefined || current.urlKey !== undefined) return false;
    const all = data.all.map((webhook) => (webhook === current ? { ...webhook, ...stored } : webhook));
    return (await webhooks.save(store, { version, data: { ...data, all } })) || undefined;
  });

/** The path of a URL can be a secret, so the audit log names only its host. */
function changeLines(before: Webhook | undefined, after: Webhook | undefined): readonly ChangeLine[] {
  const title = `Webhook “${(after ?? before)?.name}”`;
  const line = (what: string, describe: (webhook: Webhook) => string): ChangeLine => ({
    what: `${title}: ${what}`,
    before: before && describe(before),
    after: after && describe(after),
  });
  const host = line('host', ({ url }) => new URL(url).host);
  const events = line('events', (webhook) => [...webhook.events].sort().join(', '));
  if (after === undefined) return before ? [{ what: title, before: host.before, after: 'deleted' }] : [];
  if (before === undefined) return [host, events];
  const isOnlyPathChanged = host.before === host.after && before.urlKey !== after.urlKey;
  return [
    line('name', ({ name }) => name),
    isOnlyPathChanged ? { what: `${title}: path`, after: 'changed' } : host,
    events,
    line('sending', ({ isPaused }) => (isPaused ? 'paused' : 'on')),
    line('state', ({ stoppedAt }) => (stoppedAt === undefined ? 'active' : 'stopped: its owner is no longer an admin')),
    { ...line('owner', ({ owner }) => owner), arePeople: true },
  ];
}
