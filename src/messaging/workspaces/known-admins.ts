import * as z from 'zod/mini';
import type { ChangeLogPorts } from '../../base/runtime/change-log';
import { defineDocument } from '../../base/runtime/define-document';
import { type AccountId, type Instant, toAccountId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';
import type { Grant } from '../../site/people/former-admins';

/**
 * Jira doesn't list its admins for an app, and background work can't ask about anyone. So Baton remembers the admins
 * whom it has met, and the check in `former-admins.ts` marks those who lose their rights.
 */

/** Each known admin costs a call to Jira at every visit to the settings. */
const MAX_VISITORS = 5;

const knownAdmin = z.object({
  account: z.pipe(z.string(), z.transform(toAccountId)),
  /** When their last visit to the settings began. Unset for a possible contact who hasn't. */
  visitedAt: z.optional(z.number()),
  /** Set when Jira says that they aren't an admin, and cleared when it says that they are. */
  isFormer: z.optional(z.literal(true)),
});
export type KnownAdmin = DeepReadonly<z.output<typeof knownAdmin>>;

export const knownAdmins = defineDocument<{ readonly v: 1; readonly admins: readonly KnownAdmin[] }>({
  entity: 'lease',
  key: 'known-admins',
  schema: z.object({ v: z.literal(1), admins: z.array(knownAdmin) }),
  initial: { v: 1, admins: [] },
});

/** The admins who last opened the settings, the latest first. */
export const lastVisitorsOf = (admins: readonly KnownAdmin[]): readonly AccountId[] =>
  admins
    .filter(({ visitedAt, isFormer }) => visitedAt !== undefined && !isFormer)
    .toSorted((one, other) => (other.visitedAt ?? 0) - (one.visitedAt ?? 0))
    .slice(0, MAX_VISITORS)
    .map(({ account }) => account);

type Visit = {
  readonly visitor: AccountId;
  readonly at: Instant;
  /** Everyone who could become a contact without a visit, and who is or once was an admin. */
  readonly candidates: readonly AccountId[];
};

/** Adds the visitor and the candidates, and forgets everyone else except the last visitors. */
export function withVisit(admins: readonly KnownAdmin[], { visitor, at, candidates }: Visit): readonly KnownAdmin[] {
  const byAccount = new Map(admins.map((admin) => [admin.account, admin]));
  byAccount.set(visitor, { account: visitor, visitedAt: at });
  const kept = new Set([visitor, ...lastVisitorsOf([...byAccount.values()]), ...candidates]);
  return [...kept].map((account) => byAccount.get(account) ?? { account });
}

/** Hearing of the site's problems is a grant: it stops when its owner is no longer an admin. */
export async function loadContactGrants(ports: ChangeLogPorts): Promise<readonly Grant[]> {
  const { data } = await knownAdmins.load(ports.store);
  return data.admins.map(({ account, isFormer = false }) => ({
    owner: account,
    isStopped: isFormer,
    isContact: true,
    async setStopped(shouldStop) {
      const mark = (admin: KnownAdmin): KnownAdmin =>
        admin.account === account ? { ...admin, isFormer: shouldStop || undefined } : admin;
      await knownAdmins.update(ports, 'system', ({ admins }) => ({ v: 1, admins: admins.map(mark) }));
    },
  }));
}
