import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { readOrThrow } from '../../base/shared/parse';
import { loadWebhooks, replacePlainUrl, type StoredUrl, type Webhook } from './store';

type Deps = Pick<Ports, 'store' | 'ids'>;

const secret = z.optional(z.object({ v: z.literal(1), url: z.optional(z.string()) }));

/**
 * A URL's path often holds a secret. Secrets can't be part of a transaction, so each URL gets a new key, and takes effect
 * only when the webhook's row names that key.
 */
export async function storeUrl({ store, ids }: Deps, url: string): Promise<StoredUrl> {
  const urlKey = ids.next('webhook-url');
  await store.setSecret(urlKey, { v: 1, url });
  return { url: new URL(url).origin, urlKey };
}

/** Undefined if the URL was erased, by an uninstall or by a save since the row was read. */
export const loadFullUrl = async ({ store }: Deps, { url, urlKey }: StoredUrl): Promise<string | undefined> =>
  urlKey === undefined ? url : readOrThrow(secret, await store.getSecret(urlKey), 'URL of a webhook')?.url;

export async function eraseUrl({ store }: Deps, stored: StoredUrl | undefined): Promise<void> {
  if (stored?.urlKey !== undefined) await store.setSecret(stored.urlKey, { v: 1 });
}

/** The webhooks as admins edit them. If a full URL was erased, its origin takes its place. */
export const loadWithFullUrls = async (deps: Deps): Promise<readonly Webhook[]> =>
  Promise.all(
    (await loadWebhooks(deps.store)).map(async (webhook) => ({
      ...webhook,
      url: (await loadFullUrl(deps, webhook)) ?? webhook.url,
      urlKey: undefined,
    })),
  );

/** Only in format 1 and earlier (no longer written), a webhook's row has its URL. This moves it to the secret store. */
export async function movePlainUrls(deps: Deps): Promise<void> {
  for (const { id, url, urlKey } of await loadWebhooks(deps.store)) {
    if (urlKey !== undefined) continue;
    const stored = await storeUrl(deps, url);
    if (!(await replacePlainUrl(deps.store, id, stored))) await eraseUrl(deps, stored);
  }
}
