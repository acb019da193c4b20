import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Clock, Ids, Store } from '../../base/ports';
import { keyPart, retryOnConflict, writeNext } from '../../base/runtime/document';
import { type AccountId, type Instant, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { ConflictError } from '../../base/shared/errors';
import { normalizeUnicode } from '../../base/shared/names';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import type { CodeRefusal } from './core/identity';
import type { Link, SlackPair } from './core/model';
import type { Links } from './links';

const storedCode = z.object({
  v: z.literal(1),
  team: z.pipe(z.string(), z.transform(toSlackTeamId)),
  user: z.pipe(z.string(), z.transform(toSlackUserId)),
  used: z.boolean(),
  expiresAt: z.number(),
});

const CODE_TTL_MS = 10 * 60_000;
const CODE_LENGTH = 8;
/** Leaves out characters that are easily confused: 0, O, 1, I and L. */
export const CODE_LETTERS = '23456789ABCDEFGHJKMNPQRSTUVWXYZ';
/** Byte values at or above this would make some letters more likely than others. */
const UNBIASED_BYTES = Math.floor(256 / CODE_LETTERS.length) * CODE_LETTERS.length;

const codeKey = (code: string) => `link-code:${code}`;

type Deps = {
  store: Store;
  clock: Clock;
  ids: Ids;
  links: Pick<Links, 'link'>;
};

/**
 * A code is shown to only one Slack user, so entering it while signed in proves that the account and the Slack user are
 * the same person.
 */
export function createLinkCodes({ store, clock, ids, links }: Deps) {
  const attempts = createCodeAttempts({ store, clock });

  async function issue(pair: SlackPair): Promise<{ code: string; expiresAt: Instant }> {
    const code = codeFrom(ids.next('code'));
    const expiresAt = clock.now() + CODE_TTL_MS;
    await put(code, pair, { used: false, expiresAt });
    return { code, expiresAt };
  }

  const put = (code: string, { team, user }: SlackPair, rest: { used: boolean; expiresAt: Instant }) =>
    store.setMany([{ key: codeKey(code), value: { v: 1, team, user, ...rest } }], CODE_TTL_MS / 1_000);

  /** Shows which Slack user a code belongs to, for confirmation. Does not use up the code. */
  async function peek(account: AccountId, typed: string): Promise<Result<SlackPair, CodeRefusal>> {
    const found = await checkCode(account, typed);
    if (!found.ok) return found;
    await attempts.removeLastAttempt(account);
    const { team, user } = found.value;
    return ok({ team, user });
  }

  /** The first redemption uses up the code, whatever its outcome. */
  async function redeem(account: AccountId, typed: string): Promise<Result<Link, CodeRefusal>> {
    const found = await checkCode(account, typed);
    if (!found.ok) return found;
    const { code, team, user, expiresAt } = found.value;
    await put(code, { team, user }, { used: true, expiresAt });
    await attempts.clear(account);
    const linked = await links.link({ account, team, user, trust: 'verified', by: account });
    return linked.ok ? ok(linked.value.link) : linked;
  }

  async function checkCode(account: AccountId, typed: string) {
    if (!(await attempts.recordAttempt(account))) return err('too-many-tries' as const);
    const code = toCode(typed);
    const found = code === undefined ? undefined : await load(code);
    return code === undefined || found === undefined ? err('no-such-code' as const) : ok({ ...found, code });
  }

  async function load(code: string): Promise<z.output<typeof storedCode> | undefined> {
    const parsed = storedCode.safeParse((await store.getMany([{ key: codeKey(code) }])).get(codeKey(code)));
    if (!parsed.success || parsed.data.used || parsed.data.expiresAt <= clock.now()) return undefined;
    return parsed.data;
  }

  return { issue, peek, redeem };
}

export type LinkCodes = ReturnType<typeof createLinkCodes>;

/** Accepts spaces, dashes, lower case and full-width letters; undefined if the text cannot be a code. */
export function toCode(typed: string): string | undefined {
  const code = normalizeUnicode(typed, 'NFKC')
    .replace(/[\s\p{Pd}\p{Cf}]/gu, '')
    .toUpperCase();
  return code.length === CODE_LENGTH && [...code].every((letter) => CODE_LETTERS.includes(letter)) ? code : undefined;
}

/** Reveals about 40 bits of the random id. */
function codeFrom(id: string): string {
  const bytes = createHash('sha256').update(id).digest();
  const fair = [...bytes].filter((byte) => byte < UNBIASED_BYTES).slice(0, CODE_LENGTH);
  if (fair.length < CODE_LENGTH) return codeFrom(`${id}+`);
  return fair.map((byte) => CODE_LETTERS[byte % CODE_LETTERS.length]).join('');
}

const storedTries = z.object({ version: z.number(), data: z.object({ v: z.literal(1), tries: z.array(z.number()) }) });

const MAX_ATTEMPTS = 5;
const WINDOW_MS = 10 * 60_000;
const WRITE_ATTEMPTS = 4;

const triesKey = (account: AccountId) => `tries:${keyPart(account)}`;

/**
 * Counts an account's recent attempts to enter a code. Each attempt is stored before the code is checked, so parallel
 * attempts count too.
 */
function createCodeAttempts({ store, clock }: Pick<Deps, 'store' | 'clock'>) {
  async function loadTries(account: AccountId): Promise<{ version: number; tries: readonly Instant[] }> {
    const value = await store.getEntity('link', triesKey(account));
    if (value === undefined) return { version: 0, tries: [] };
    const { version, data } = readOrThrow(storedTries, value, 'stored tries of a code');
    return { version, tries: data.tries };
  }

  function putTries(account: AccountId, version: number, tries: readonly Instant[]): Promise<boolean> {
    const value = { list: 'none', since: 0, data: { v: 1, tries } };
    return writeNext(store, { entity: 'link', key: triesKey(account), version }, value);
  }

  /**
   * Records an attempt. Returns false if there have been too many, or if every write conflicted with parallel attempts
   * by the same account.
   */
  async function recordAttempt(account: AccountId): Promise<boolean> {
    const attempt = async () => {
      const { version, tries } = await loadTries(account);
      const at = clock.now();
      const recent = tries.filter((triedAt) => at - triedAt < WINDOW_MS);
      if (recent.length >= MAX_ATTEMPTS) return false;
      return (await putTries(account, version, [...recent, at])) || undefined;
    };
    try {
      return await retryOnConflict('tries of a code', attempt, { attempts: WRITE_ATTEMPTS });
    } catch (error) {
      if (error instanceof ConflictError) return false;
      throw error;
    }
  }

  /** Removes the last attempt after a successful preview. Earlier attempts still count. */
  async function removeLastAttempt(account: AccountId): Promise<void> {
    const { version, tries } = await loadTries(account);
    if (version > 0) await putTries(account, version, tries.slice(0, -1));
  }

  /** Best effort: a parallel attempt may still be counted. */
  async function clear(account: AccountId): Promise<void> {
    const { version } = await loadTries(account);
    await putTries(account, version, []);
  }

  return { recordAttempt, removeLastAttempt, clear };
}
