import { z } from 'zod';
import type { Documents } from '../documents';
import type { Manifest } from './manifest';

const MAX_GROUPS = 10;
const MAX_DOMAINS = 10;
const BACKEND = 'FETCH_BACKEND_SIDE';

const group = z.strictObject({
  key: z.string().min(1),
  description: z.string().min(1),
  configured: z
    .array(z.strictObject({ domain: z.string().min(1), type: z.array(z.literal(BACKEND)).min(1) }))
    .max(MAX_DOMAINS),
});
type Group = z.infer<typeof group>;
const groups = z.strictObject({ egresses: z.array(group) });
const configurable = z.object({ configurable: z.object({ enabled: z.literal(true) }) });

/** The hosts that admins have allowed: https://developer.atlassian.com/platform/forge/customer-managed-egress-and-remotes/ */
export type EgressGrants = {
  /** Takes the payload of `permissions.egress.set`. A group replaces any existing group with the same key. */
  set(payload: unknown): Group[];
  /** Allows a domain, as if an admin had agreed in the dialog. */
  allow(key: string, domain: string): void;
  revoke(key: string): void;
  all(): Group[];
  domains(): string[];
  clear(): void;
};

export function createEgressGrants({
  documents,
  manifest,
}: {
  documents: Documents;
  manifest: Manifest;
}): EgressGrants {
  const stored = documents.collection<Group>('egress-group');

  function set(payload: unknown): Group[] {
    if (!configurable.safeParse(manifest.external).success)
      throw new Error('manifest.yml does not enable permissions.external.configurable.');
    const { egresses } = groups.parse(payload);
    const keys = new Set([...stored.all(), ...egresses].map(({ key }) => key));
    if (keys.size > MAX_GROUPS) throw new Error(`Status 400: an installation can have ${MAX_GROUPS} egress groups.`);
    for (const each of egresses) stored.put(each.key, each);
    return egresses;
  }

  return {
    set,
    allow: (key, domain) =>
      void set({ egresses: [{ key, description: key, configured: [{ domain, type: [BACKEND] }] }] }),
    revoke: (key) => void stored.delete(key),
    all: stored.all,
    domains: () => stored.all().flatMap(({ configured }) => configured.map(({ domain }) => domain)),
    clear: stored.clear,
  };
}
