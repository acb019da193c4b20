import * as z from 'zod/mini';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { asRecord, readOrThrow } from '../../base/shared/parse';
import { type StoredToken, storedToken } from './token-schema';

/** Format 1 could hold one token without a name, scopes, or expiry, beside the named ones. */
const unnamedToken = z.pick(storedToken, { sha256: true, createdAt: true, createdBy: true, isOrphaned: true });
const format1 = z.object({ token: z.optional(unnamedToken), named: z._default(z.array(storedToken), []) });

const UNNAMED_TOKEN_DAYS = 90;

type Upgraded = {
  readonly value: unknown;
  /** True if `value` holds a date that counts from `now`. Unless it is stored at once, each read would move that date. */
  readonly mustBeStored: boolean;
};

/** Converts the secret that holds the tokens to the current format. Any other value is returned as it is. */
export function upgradeTokens(value: unknown, now: Instant): Upgraded {
  if (asRecord(value).v !== 1) return { value, mustBeStored: false };
  const { token, named } = readOrThrow(format1, value, 'stored API tokens');
  const tokens = token === undefined ? named : [toOrdinaryToken(token, now), ...named];
  return { value: { v: 2, tokens }, mustBeStored: token !== undefined };
}

const toOrdinaryToken = (token: z.output<typeof unnamedToken>, now: Instant): StoredToken => ({
  ...token,
  // The audit log and the stored idempotency keys know the token by this ID and name.
  id: 'unnamed',
  name: 'Unnamed token',
  // Exactly what it could do in format 1.
  scopes: ['approvals:read', 'approvals:write'],
  expiresAt: now + UNNAMED_TOKEN_DAYS * DAY_MS,
});
