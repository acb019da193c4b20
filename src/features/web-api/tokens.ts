import { createHash, timingSafeEqual } from 'node:crypto';
import * as z from 'zod/mini';
import { createLease } from '../../base/ledger/lease';
import type { TokenUse } from '../../base/ledger/outbox';
import type { Ports } from '../../base/ports';
import { type AccountId, isFormer, toAccountId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';

/**
 * Stores all tokens of the web API in one secret. A secret can't be written conditionally, so every change holds a
 * lease. Ordinary tokens are in `named`. A site can also have one unnamed token, in `token`, which has the fixed
 * `unnamedScopes` and never expires.
 */

export const MAX_TOKENS = 50;
/** The ID under which the unnamed token is listed. */
export const UNNAMED = 'unnamed';

const KEY = 'api';
const BEARER = /^Bearer +(baton_[\w-]{20,100}) *$/i;

const issued = z.object({
  sha256: z.string(),
  createdAt: z.number(),
  createdBy: z.pipe(z.string(), z.transform(toAccountId)),
  /** True if Jira last reported that the creator is not an admin. */
  isOrphaned: z.optional(z.boolean()),
});
const named = z.extend(issued, {
  id: z.string(),
  name: z.string(),
  scopes: z.array(z.string()),
  expiresAt: z.optional(z.number()),
  /** When someone was warned of `expiresAt`. Set once by the daily job, and never cleared. */
  warnedAt: z.optional(z.number()),
});
/** `isLimited` means limited to what its creator can see. Only tokens issued by an earlier version lack it. */
const unnamed = z.extend(issued, { isLimited: z.optional(z.literal(true)) });
const stored = z.object({ v: z.literal(1), token: z.optional(unnamed), named: z._default(z.array(named), []) });
type StoredTokens = DeepReadonly<z.output<typeof stored>>;
type StoredToken = StoredTokens['named'][number] & {
  /**
   * Set for an unnamed token issued by an earlier version. Such a token belongs to the site: it can see everything that
   * Baton can, and is never stopped.
   */
  readonly seesAll?: true;
};

/** The token itself is shown once, and only its hash is stored. */
export type ApiToken = Omit<StoredToken, 'sha256'>;
export type TokenRefusal = 'name-taken' | 'too-many';
type AddResult = Result<{ id: string; secret: string }, TokenRefusal>;

export type ApiTokens = {
  /** The key of the secret, for the erasure of closed accounts. */
  readonly key: string;
  /**
   * Runs `work` while blocking other changes to tokens. Erasure uses this when it rewrites the stored tokens, so that
   * it can't restore one that was just revoked.
   */
  exclusively<T>(work: () => Promise<T>): Promise<T>;
  /** Lists all tokens, oldest first, including expired ones. */
  list(): Promise<readonly ApiToken[]>;
  add(draft: Omit<ApiToken, 'id' | 'createdAt'>): Promise<AddResult>;
  /** Returns the new token's secret. */
  replaceUnnamed(createdBy: AccountId): Promise<string>;
  /** Returns the revoked token, or undefined if it didn't exist. */
  revoke(id: string): Promise<ApiToken | undefined>;
  /** Sets `isOrphaned` on all of a creator's tokens, and returns the tokens that changed. */
  setOrphaned(creator: AccountId, isOrphaned: boolean): Promise<readonly ApiToken[]>;
  /** Notes that someone was warned of a token's expiry. Does nothing if the token has been revoked. */
  markWarned(id: string): Promise<void>;
  /** Returns the token that matches the Authorization header, even if it has expired. */
  identify(authorization: readonly string[]): Promise<ApiToken | undefined>;
};

export function createApiTokens(
  { store, clock, ids, log }: Pick<Ports, 'store' | 'clock' | 'ids' | 'log'>,
  unnamedScopes: readonly string[],
): ApiTokens {
  const withLease = createLease({ store, clock, log });

  const load = async (): Promise<StoredTokens> =>
    readOrThrow(stored, (await store.getSecret(KEY)) ?? { v: 1 }, 'stored API tokens');

  function tokensIn({ token, named }: StoredTokens): readonly StoredToken[] {
    if (token === undefined) return named;
    const { isLimited, ...rest } = token;
    return [
      { ...rest, id: UNNAMED, name: 'Unnamed token', scopes: unnamedScopes, seesAll: !isLimited || undefined },
      ...named,
    ];
  }

  const change = <T>(decide: (current: StoredTokens) => { next?: StoredTokens; result: T }): Promise<T> =>
    withLease(KEY, async ({ assertHeld }) => {
      const { next, result } = decide(await load());
      assertHeld();
      if (next !== undefined) await store.setSecret(KEY, next);
      return result;
    });

  function issue(createdBy: AccountId): z.output<typeof issued> & { secret: string } {
    const secret = `baton_${sha256Of(ids.next('token') + ids.next('token')).toString('base64url')}`;
    return { secret, sha256: sha256Of(secret).toString('base64url'), createdAt: clock.now(), createdBy };
  }

  return {
    key: KEY,
    exclusively: (work) => withLease(KEY, work),
    list: async () => tokensIn(await load()).map(withoutHash),

    add: (draft) =>
      change<AddResult>((current) => {
        const tokens = tokensIn(current);
        if (tokens.length >= MAX_TOKENS) return { result: err('too-many') };
        if (tokens.some(({ name }) => isSameName(name, draft.name))) return { result: err('name-taken') };
        const { secret, ...token } = { ...draft, ...issue(draft.createdBy), id: ids.next('tok') };
        return { next: { ...current, named: [...current.named, token] }, result: ok({ id: token.id, secret }) };
      }),

    replaceUnnamed(createdBy) {
      const { secret, ...token } = issue(createdBy);
      return change((current) => ({ next: { ...current, token: { ...token, isLimited: true } }, result: secret }));
    },

    revoke: (id) =>
      change((current) => {
        const revoked = tokensIn(current).find((token) => token.id === id);
        const next = {
          ...current,
          token: id === UNNAMED ? undefined : current.token,
          named: current.named.filter((token) => token.id !== id),
        };
        return { next, result: revoked && withoutHash(revoked) };
      }),

    setOrphaned: (creator, isOrphaned) =>
      change((current) => {
        const changed = tokensIn(current).filter(
          (token) => token.createdBy === creator && !token.seesAll && isStopped(token) !== isOrphaned,
        );
        const named = current.named.map((token) => (changed.includes(token) ? { ...token, isOrphaned } : token));
        const isUnnamedChanged = changed.some(({ id }) => id === UNNAMED);
        const unnamedToken = current.token && isUnnamedChanged ? { ...current.token, isOrphaned } : current.token;
        return { next: { ...current, token: unnamedToken, named }, result: changed.map(withoutHash) };
      }),

    markWarned: (id) =>
      change((current) => {
        const named = current.named.map((token) => (token.id === id ? { ...token, warnedAt: clock.now() } : token));
        return { next: { ...current, named }, result: undefined };
      }),

    async identify(authorization) {
      const [, secret] = BEARER.exec(authorization[0] ?? '') ?? [];
      if (secret === undefined || authorization.length > 1) return undefined;
      const sentHash = sha256Of(secret);
      const found = tokensIn(await load()).find(({ sha256 }) => {
        const storedHash = Buffer.from(sha256, 'base64url');
        return storedHash.length === sentHash.length && timingSafeEqual(storedHash, sentHash);
      });
      return found && withoutHash(found);
    },
  };
}

/** A token acts as its creator, so it stops working when the creator is no longer an admin. */
export const isStopped = ({ seesAll, createdBy, isOrphaned = false }: ApiToken): boolean =>
  !seesAll && (isOrphaned || isFormer(createdBy));

/** Returns the token's label in the audit log. */
export const labelOf = (name?: string): string => (name === undefined ? 'API token' : `API token “${name}”`);

export const toTokenUse = ({ id, name, createdBy }: ApiToken): TokenUse => ({ id, name, owner: createdBy });

const withoutHash = ({ sha256: _, ...token }: StoredToken): ApiToken => token;
const sha256Of = (text: string): Buffer => createHash('sha256').update(text).digest();
