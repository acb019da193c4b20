import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { readOrThrow } from '../../base/shared/parse';
import { loadWebhooks } from './store';
import { eraseUrl, movePlainUrls } from './urls';

type Deps = Pick<Ports, 'store' | 'clock' | 'ids'>;

/** How long events are also signed with the previous secret, so that the receiver can switch without losing events. */
const OVERLAP_MS = 24 * 3_600_000;

const stored = z._default(
  z.object({
    v: z.literal(1),
    current: z.optional(z.string()),
    former: z.optional(z.object({ secret: z.string(), until: z.number() })),
  }),
  { v: 1 },
);

/** Returns the secrets currently used to sign a webhook's events, newest first. */
export async function loadSigningSecrets({ store, clock }: Deps, id: string): Promise<readonly string[]> {
  const { current, former } = readOrThrow(stored, await store.getSecret(id), 'secret of a webhook');
  const secrets = current === undefined ? [] : [current];
  if (former && clock.now() < former.until) secrets.push(former.secret);
  return secrets;
}

export async function replaceSecret(deps: Deps, id: string): Promise<string> {
  const { store, clock, ids } = deps;
  const [secret] = await loadSigningSecrets(deps, id);
  const current = `whsec_${createHash('sha256')
    .update(ids.next('secret') + ids.next('secret'))
    .digest('base64')}`;
  await store.setSecret(id, { v: 1, current, former: secret && { secret, until: clock.now() + OVERLAP_MS } });
  return current;
}

export const eraseSigningSecrets = ({ store }: Deps, id: string): Promise<void> => store.setSecret(id, { v: 1 });

/**
 * Erases all signing secrets and URLs, because Forge keeps the store for weeks after an uninstall and receivers still
 * trust them.
 */
export async function eraseAllSecrets(deps: Deps): Promise<void> {
  for (const { id } of await loadWebhooks(deps.store)) await eraseSigningSecrets(deps, id);
  // Only a URL in the secret store can be erased, so first move those that are still in the webhooks' row.
  await movePlainUrls(deps);
  for (const webhook of await loadWebhooks(deps.store)) await eraseUrl(deps, webhook);
}
