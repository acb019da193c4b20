import { createHash, timingSafeEqual } from 'node:crypto';
import type { Ports } from '../../base/ports';
import { createLease } from '../../base/runtime/lease';
import type { TokenUse } from '../../base/runtime/outbox';
import { loadSecretMaker } from '../../base/runtime/signing-key';
import { type AccountId, isFormer } from '../../base/shared/brand';
import { ConflictError } from '../../base/shared/errors';
import { isSameName } from '../../base/shared/names';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { type StoredToken, storedTokens, TOKENS_FORMAT } from './token-schema';
import { upgradeTokens } from './upgrade';

/**
 * Stores all tokens of the web API in one secret. A secret can't be written conditionally, so every change holds a
 * lease.
 */

export const MAX_TOKENS = 50;

const KEY = 'api';
const BEARER = /^Bearer +(baton_[\w-]{20,100}) *$/i;

/** The token itself is shown once, and only its hash is stored. */
export type ApiToken = Omit<StoredToken, 'sha256'>;
export type TokenRefusal = 'name-taken' | 'too-many';
type Tokens = readonly StoredToken[];
type AddResult = Result<{ id: string; secret: string; isRepeat?: true }, TokenRefusal>;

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
  /** A repeat with the same `requestId` adds nothing, and gets the same token. */
  add(draft: Omit<ApiToken, 'id' | 'createdAt'>, requestId?: string): Promise<AddResult>;
  /** Returns the revoked token, or undefined if it didn't exist. */
  revoke(id: string): Promise<ApiToken | undefined>;
  /** Sets `isOrphaned` on all of a creator's tokens, and returns the tokens that changed. */
  setOrphaned(creator: AccountId, isOrphaned: boolean): Promise<readonly ApiToken[]>;
  /** Notes that someone was warned of a token's expiry. Does nothing if the token has been revoked. */
  markWarned(id: string): Promise<void>;
  /** Returns the token that matches the Authorization header, even if it has expired. */
  identify(authorization: readonly string[]): Promise<ApiToken | undefined>;
};

export function createApiTokens({ store, clock, ids, log }: Pick<Ports, 'store' | 'clock' | 'ids' | 'log'>): ApiTokens {
  const withLease = createLease({ store, clock, log });

  async function read(): Promise<{ tokens: Tokens; mustBeStored: boolean }> {
    const secret = await store.getSecret(KEY);
    if (secret === undefined) return { tokens: [], mustBeStored: false };
    const { value, mustBeStored } = upgradeTokens(secret, clock.now());
    return { tokens: readOrThrow(storedTokens, value, 'stored API tokens').tokens, mustBeStored };
  }

  const change = <T>(decide: (current: Tokens) => { next?: Tokens; result: T }): Promise<T> =>
    withLease(KEY, async ({ assertHeld }) => {
      const { next, result } = decide((await read()).tokens);
      assertHeld();
      if (next !== undefined) await store.setSecret(KEY, { v: TOKENS_FORMAT, tokens: next });
      return result;
    });

  async function load(): Promise<Tokens> {
    const { tokens, mustBeStored } = await read();
    if (!mustBeStored) return tokens;
    try {
      return await change((current) => ({ next: current, result: current }));
    } catch (error) {
      // A request must not fail because another one holds the lease. That one stores the tokens, or the next read does.
      if (error instanceof ConflictError) return tokens;
      throw error;
    }
  }

  return {
    key: KEY,
    exclusively: (work) => withLease(KEY, work),
    list: async () => (await load()).map(withoutHash),

    async add(draft, requestId) {
      const makeSecret = await loadSecretMaker({ store, ids }, requestId);
      const secretFor = (id: string): string => `baton_${makeSecret(id).toString('base64url')}`;
      return change<AddResult>((tokens) => {
        const namesake = tokens.find(({ name }) => isSameName(name, draft.name));
        if (namesake?.createdBy === draft.createdBy && namesake.sha256 === hashOf(secretFor(namesake.id)))
          return { result: ok({ id: namesake.id, secret: secretFor(namesake.id), isRepeat: true }) };
        if (tokens.length >= MAX_TOKENS) return { result: err('too-many') };
        if (namesake !== undefined) return { result: err('name-taken') };
        const id = ids.next('tok');
        const secret = secretFor(id);
        const token = { ...draft, id, sha256: hashOf(secret), createdAt: clock.now() };
        return { next: [...tokens, token], result: ok({ id, secret }) };
      });
    },

    revoke: (id) =>
      change((tokens) => {
        const revoked = tokens.find((token) => token.id === id);
        return { next: tokens.filter((token) => token !== revoked), result: revoked && withoutHash(revoked) };
      }),

    setOrphaned: (creator, isOrphaned) =>
      change((tokens) => {
        const changed = tokens.filter((token) => token.createdBy === creator && isStopped(token) !== isOrphaned);
        const next = tokens.map((token) => (changed.includes(token) ? { ...token, isOrphaned } : token));
        return { next, result: changed.map(withoutHash) };
      }),

    markWarned: (id) =>
      change((tokens) => {
        const next = tokens.map((token) => (token.id === id ? { ...token, warnedAt: clock.now() } : token));
        return { next, result: undefined };
      }),

    async identify(authorization) {
      const [, secret] = BEARER.exec(authorization[0] ?? '') ?? [];
      if (secret === undefined || authorization.length > 1) return undefined;
      const sentHash = sha256Of(secret);
      const found = (await load()).find(({ sha256 }) => {
        const storedHash = Buffer.from(sha256, 'base64url');
        return storedHash.length === sentHash.length && timingSafeEqual(storedHash, sentHash);
      });
      return found && withoutHash(found);
    },
  };
}

/** A token acts as its creator, so it stops working when the creator is no longer an admin. */
export const isStopped = ({ createdBy, isOrphaned = false }: ApiToken): boolean => isOrphaned || isFormer(createdBy);

/** Returns the token's label in the audit log. */
export const labelOf = (name: string): string => `API token “${name}”`;

export const toTokenUse = ({ id, name, createdBy }: ApiToken): TokenUse => ({ id, name, owner: createdBy });

const withoutHash = ({ sha256: _, ...token }: StoredToken): ApiToken => token;
const sha256Of = (text: string): Buffer => createHash('sha256').update(text).digest();
const hashOf = (secret: string): string => sha256Of(secret).toString('base64url');
