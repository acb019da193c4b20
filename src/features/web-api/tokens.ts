import { createHash, timingSafeEqual } from 'node:crypto';
import * as z from 'zod/mini';
import { createLease } from '../../base/ledger/lease';
import type { TokenUse } from '../../base/ledger/outbox';
import type { Ports } from '../../base/ports';
import { type AccountId, isFormer, toAccountId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';

export const MAX_TOKENS = 50;
/** The ID of the single token that has no name, scopes or expiry. */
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
});
/** An unnamed token without `isLimited` was issued by an earlier version. */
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
  /** Returns the token that matches the Authorization header, even if it has expired. */
  identify(authorization: readonly string[]): Promise<ApiToken | undefined>;
};

export function createApiTokens(
  { store, clock, ids, log }: Pick<Ports, 'store' | 'clock' | 'ids' | 'log'>,
  unnamedScopes: readonly string[],
): ApiTokens {
  const hold = createLease({ store, clock, log });

  const read = async (): Promise<StoredTokens> =>
    readOrThrow(stored, (await store.getSecret(KEY)) ?? { v: 1 }, 'stored API tokens');

  function allIn({ token, named }: StoredTokens): readonly StoredToken[] {
    if (token === undefined) return named;
    const { isLimited, ...rest } = token;
    return [
      { ...rest, id: UNNAMED, name: 'Unnamed token', scopes: unnamedScopes, seesAll: !isLimited || undefined },
      ...named,
    ];
  }

  const change = <T>(decide: (present: StoredTokens) => { next?: StoredTokens; result: T }): Promise<T> =>
    hold(KEY, async ({ assertHeld }) => {
      const { next, result } = decide(await read());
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
    exclusively: (work) => hold(KEY, work),
    list: async () => allIn(await read()).map(withoutHash),

    add: (draft) =>
      change<AddResult>((present) => {
        const all = allIn(present);
        if (all.length >= MAX_TOKENS) return { result: err('too-many') };
        if (all.some(({ name }) => isSameName(name, draft.name))) return { result: err('name-taken') };
        const { secret, ...token } = { ...draft, ...issue(draft.createdBy), id: ids.next('tok') };
        return { next: { ...present, named: [...present.named, token] }, result: ok({ id: token.id, secret }) };
      }),

    replaceUnnamed(createdBy) {
      const { secret, ...token } = issue(createdBy);
      return change((present) => ({ next: { ...present, token: { ...token, isLimited: true } }, result: secret }));
    },

    revoke: (id) =>
      change((present) => {
        const found = allIn(present).find((each) => each.id === id);
        const token = id === UNNAMED ? undefined : present.token;
        const next = { ...present, token, named: present.named.filter((each) => each.id !== id) };
        return { next, result: found && withoutHash(found) };
      }),

    setOrphaned: (creator, isOrphaned) =>
      change((present) => {
        const changed = allIn(present).filter(
          (each) => each.createdBy === creator && !each.seesAll && isStopped(each) !== isOrphaned,
        );
        const named = present.named.map((each) => (changed.includes(each) ? { ...each, isOrphaned } : each));
        const token =
          present.token && changed.some(({ id }) => id === UNNAMED) ? { ...present.token, isOrphaned } : present.token;
        return { next: { ...present, token, named }, result: changed.map(withoutHash) };
      }),

    async identify(authorization) {
      const [, secret] = BEARER.exec(authorization[0] ?? '') ?? [];
      if (secret === undefined || authorization.length > 1) return undefined;
      const given = sha256Of(secret);
      const found = allIn(await read()).find(({ sha256 }) => {
        const expected = Buffer.from(sha256, 'base64url');
        return expected.length === given.length && timingSafeEqual(expected, given);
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
