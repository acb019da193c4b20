import * as z from 'zod/mini';
import { toAccountId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';

export const storedToken = z.object({
  id: z.string(),
  name: z.string(),
  sha256: z.string(),
  scopes: z.array(z.string()),
  createdAt: z.number(),
  createdBy: z.pipe(z.string(), z.transform(toAccountId)),
  expiresAt: z.number(),
  /** True if Jira last reported that the creator is not an admin. */
  isOrphaned: z.optional(z.boolean()),
  /** When someone was warned of `expiresAt`. Set once by the daily job, and never cleared. */
  warnedAt: z.optional(z.number()),
});
export type StoredToken = DeepReadonly<z.output<typeof storedToken>>;

/** The format of the secret that holds all tokens. Raise it with each new member, and extend `upgrade.ts`. */
export const TOKENS_FORMAT = 2;
export const storedTokens = z.object({ v: z.literal(TOKENS_FORMAT), tokens: z.array(storedToken) });
