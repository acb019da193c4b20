import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { loadSecretMaker } from '../../base/runtime/signing-key';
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

/** The same `requestId` gets the same secret. */
export const makeSecret = async (deps: Deps, id: string, requestId: string | undefined): Promise<string> =>
  `whsec_${(await loadSecretMaker(deps, requestId))(id).toString('base64')}`;

/** Returns false if it is the current secret already. Storing it again would drop the one that the receiver still has. */
export async function storeSecret(deps: Deps, id: string, current: string): Promise<boolean> {
  const { store, clock } = deps;
  const [secret] = await loadSigningSecrets(deps, id);
  if (secret === current) return false;
  await store.setSecret(id, { v: 1, current, former: secret && { secret, until: clock.now() + OVERLAP_MS } });
  return true;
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
