import * as z from 'zod/mini';
import type { Clock, Store, StoreRef } from '../../base/ports';
import { keyPart } from '../../base/runtime/document';
import {
  type AccountId,
  type Instant,
  type SlackTeamId,
  toAccountId,
  toSlackTeamId,
  toSlackUserId,
} from '../../base/shared/brand';
import { isSomeoneElse } from './core/identity';
import type { Person, SlackPair } from './core/model';

/**
 * Caches who is who, in both directions, and stores no email addresses.
 * - `person:<account>` has an account's name and Slack user, or why it has none (a "miss"). Messages are sent by it.
 * - `slack-user:<workspace and user>` has the account that a Slack user was matched to. It identifies who is acting.
 */

const FOUND_SECONDS = 24 * 3_600;
const NOT_FOUND_SECONDS = 3_600;
/** How long the account matched to a Slack user is trusted. */
const TRUSTED_MATCH_SECONDS = 7 * 24 * 3_600;
/** How long an expired match is kept, so that its account can be looked up again. */
const LAST_MATCH_SECONDS = 90 * 24 * 3_600;

/**
 * The reasons for a miss that are about the person and may be cached. Slack errors are not cached, and neither is
 * `slack-user-taken`, which stops applying when the other link is removed.
 */
export const MISSES = [
  'no-email',
  'no-slack-user',
  'not-connected',
  'slack-deactivated',
  'slack-bot',
  'slack-elsewhere',
  'slack-guest',
  'slack-email-unconfirmed',
] as const;

const cachedPerson = z.lazy(() =>
  z.object({
    v: z.literal(2),
    accountId: z.pipe(z.string(), z.transform(toAccountId)),
    name: z.optional(z.string()),
    timeZone: z.optional(z.string()),
    pair: z.optional(
      z.object({
        team: z.pipe(z.string(), z.transform(toSlackTeamId)),
        user: z.pipe(z.string(), z.transform(toSlackUserId)),
      }),
    ),
    /** The workspaces that came before the pair's in the search, and had no user for the person. */
    passedOver: z._default(z.array(z.string()), []),
    missing: z.optional(z.object({ reason: z.enum(MISSES), workspaces: z.string() })),
    /** Checked on every read, because the store may keep expired values for two days. */
    expiresAt: z.number(),
  }),
);
const cachedAccount = z.lazy(() =>
  z.object({
    v: z.literal(1),
    account: z.pipe(z.string(), z.transform(toAccountId)),
    expiresAt: z.number(),
  }),
);
const cachedMiss = z.lazy(() => z.object({ v: z.literal(1), nobody: z.literal(true), expiresAt: z.number() }));
/** Overwrites an entry in place of deleting it. No schema accepts this value, so it reads as not cached. */
const FORGOTTEN = { v: 0 };

/** Results that depend on a preferred workspace have their own key. */
const personKey = (id: AccountId, prefer?: SlackTeamId) =>
  prefer === undefined ? `person:${keyPart(id)}` : `person:${keyPart(id)}#${prefer}`;
const MATCH_PREFIX = 'slack-user:';
const matchKey = ({ team, user }: SlackPair) => `${MATCH_PREFIX}${keyPart(`${team}:${user}`)}`;

/**
 * In every method, `prefer` is the workspace to reach people in if possible, and `teams` are workspace IDs in the order
 * of the search.
 */
export function createPersonCache({ store, clock }: { store: Pick<Store, 'getMany' | 'setMany'>; clock: Clock }) {
  /**
   * If a workspace is preferred, this also includes the general entry, which may already name a user in that workspace.
   */
  const refs = (ids: readonly AccountId[], prefer?: SlackTeamId): readonly StoreRef[] => [
    ...ids.map((id) => ({ key: personKey(id) })),
    ...(prefer === undefined ? [] : ids.map((id) => ({ key: personKey(id, prefer) }))),
  ];

  /**
   * Reads values that were loaded with `refs`. A match is valid while its workspace is connected, and no
   * unsearched one comes before it, such as a new default. A miss is valid while the set of workspaces is unchanged.
   */
  function read(
    ids: readonly AccountId[],
    values: ReadonlyMap<string, unknown>,
    teams: readonly string[],
    prefer?: SlackTeamId,
  ) {
    const at = clock.now();
    const people = ids.flatMap((id) => {
      const general = fromCache(values.get(personKey(id)), teams, at);
      if (prefer === undefined) return general;
      const preferred = fromCache(values.get(personKey(id, prefer)), teams, at);
      if (preferred.length > 0) return preferred;
      // A miss comes from a search in every workspace, so it holds for any preference.
      return general.filter(({ slack }) => slack.type !== 'user' || slack.team === prefer);
    });
    return new Map(people.map((person) => [person.accountId, person]));
  }

  /** `refusing` are the workspaces that answered with an error, and so may have these people after all. */
  async function remember(
    people: readonly Person[],
    teams: readonly string[],
    prefer?: SlackTeamId,
    refusing: readonly string[] = [],
  ): Promise<void> {
    const at = clock.now();
    const hits = people.filter(({ slack }) => slack.type === 'user');
    const misses = people.filter(({ slack }) => slack.type === 'none' && isMiss(slack.reason));
    const toEntries = (group: readonly Person[], seconds: number) =>
      group.map((person) => ({
        key: personKey(person.accountId, prefer),
        value: toCached(person, { teams, refusing }, at + seconds * 1_000),
      }));
    const expiresAt = at + TRUSTED_MATCH_SECONDS * 1_000;
    const matches = people.flatMap(({ accountId, slack }) =>
      slack.type === 'user' ? [{ key: matchKey(slack), value: { v: 1, account: accountId, expiresAt } }] : [],
    );
    await Promise.all([
      write(FOUND_SECONDS, toEntries(hits, FOUND_SECONDS)),
      write(NOT_FOUND_SECONDS, toEntries(misses, NOT_FOUND_SECONDS)),
      write(LAST_MATCH_SECONDS, matches),
    ]);
  }

  const refOfUser = (pair: SlackPair): StoreRef => ({ key: matchKey(pair) });

  /**
   * Returns the account matched to a Slack user by email, unless that account is now known to have a different Slack
   * user. Load `values` with `refOfUser` for each alias.
   */
  async function loadMatchedAccount(
    aliases: readonly SlackPair[],
    values: ReadonlyMap<string, unknown>,
  ): Promise<AccountId | undefined> {
    const matches = aliases.flatMap((pair) => cachedAccount.safeParse(values.get(matchKey(pair))).data ?? []);
    const account = matches.find(({ expiresAt }) => expiresAt > clock.now())?.account;
    if (account === undefined) return undefined;
    const personEntry = cachedPerson.safeParse((await store.getMany(refs([account]))).get(personKey(account)));
    if (!personEntry.success || personEntry.data.expiresAt <= clock.now()) return account;
    const currentUser = personEntry.data.pair;
    if (currentUser === undefined) return undefined;
    return isSomeoneElse(currentUser, aliases) ? undefined : account;
  }

  /** The last account matched to a Slack user, even if expired. Look it up again before trusting it. */
  function lastMatch(pair: SlackPair, values: ReadonlyMap<string, unknown>): AccountId | undefined {
    const found = cachedAccount.safeParse(values.get(matchKey(pair)));
    return found.success ? found.data.account : undefined;
  }

  /** Remembers that no account was found for a Slack user. */
  const rememberMiss = (pair: SlackPair): Promise<void> => {
    const expiresAt = clock.now() + NOT_FOUND_SECONDS * 1_000;
    return write(NOT_FOUND_SECONDS, [{ key: matchKey(pair), value: { v: 1, nobody: true, expiresAt } }]);
  };

  /** Stores an unconfirmed match as an expired one, so that the next try only has to confirm it. */
  const rememberCandidate = (pair: SlackPair, account: AccountId): Promise<void> =>
    write(NOT_FOUND_SECONDS, [{ key: matchKey(pair), value: { v: 1, account, expiresAt: 0 } }]);

  function isKnownMiss(pair: SlackPair, values: ReadonlyMap<string, unknown>): boolean {
    const found = cachedMiss.safeParse(values.get(matchKey(pair)));
    return found.success && found.data.expiresAt > clock.now();
  }

  /**
   * Forgets these people and the accounts that were matched to these Slack users. `teams` lists every workspace that
   * may have been preferred.
   */
  async function forget(
    ids: readonly AccountId[],
    pairs: readonly SlackPair[],
    teams: readonly SlackTeamId[],
  ): Promise<void> {
    const values = await store.getMany(pairs.map(refOfUser));
    const matched = pairs.flatMap((pair) => lastMatch(pair, values) ?? []);
    const people = [...new Set([...ids, ...matched])];
    const personKeys = people.flatMap((id) => [personKey(id), ...teams.map((team) => personKey(id, team))]);
    const entries = [...personKeys, ...pairs.map(matchKey)].map((key) => ({ key, value: FORGOTTEN }));
    await write(NOT_FOUND_SECONDS, entries);
  }

  async function write(ttlSeconds: number, entries: readonly { key: string; value: unknown }[]): Promise<void> {
    if (entries.length > 0) await store.setMany(entries, ttlSeconds);
  }

  return {
    refs,
    read,
    remember,
    refOfUser,
    loadMatchedAccount,
    lastMatch,
    rememberMiss,
    rememberCandidate,
    isKnownMiss,
    forget,
  };
}

export type PersonCache = ReturnType<typeof createPersonCache>;

/**
 * Forgets which Slack users were matched to these accounts. All other cached data about people expires within a day.
 */
export async function forgetMatches(
  store: Pick<Store, 'listPlain' | 'setMany'>,
  accounts: readonly string[],
): Promise<void> {
  let cursor: string | undefined;
  do {
    const page = await store.listPlain(MATCH_PREFIX, cursor);
    const matches = page.rows.filter(({ value }) =>
      accounts.includes(cachedAccount.safeParse(value).data?.account ?? ''),
    );
    await store.setMany(
      matches.map(({ key }) => ({ key, value: FORGOTTEN })),
      NOT_FOUND_SECONDS,
    );
    cursor = page.cursor;
  } while (cursor !== undefined);
}

const isMiss = (reason: string) => MISSES.some((miss) => miss === reason);
const workspaceSetKey = (teams: readonly string[]) => [...teams].sort().join(' ');
const teamsBefore = ({ team }: SlackPair, teams: readonly string[]) => teams.slice(0, teams.indexOf(team));

/** Returns the cached person as a list of one, or an empty list if the entry is unreadable or no longer valid. */
function fromCache(value: unknown, teams: readonly string[], at: Instant): readonly Person[] {
  const parsed = cachedPerson.safeParse(value);
  if (!parsed.success || parsed.data.expiresAt <= at) return [];
  const { accountId, name, timeZone, pair, passedOver, missing } = parsed.data;
  const person = { accountId, name, timeZone };
  if (pair !== undefined) {
    const isFirstChoice =
      teams.includes(pair.team) && teamsBefore(pair, teams).every((team) => passedOver.includes(team));
    return isFirstChoice ? [{ ...person, slack: { type: 'user', ...pair } }] : [];
  }
  if (missing === undefined || missing.workspaces !== workspaceSetKey(teams)) return [];
  return [{ ...person, slack: { type: 'none', reason: missing.reason } }];
}

const toCached = (
  { accountId, name, timeZone, slack }: Person,
  { teams, refusing }: { teams: readonly string[]; refusing: readonly string[] },
  expiresAt: Instant,
) => ({
  v: 2,
  accountId,
  expiresAt,
  name,
  timeZone,
  ...(slack.type === 'user'
    ? {
        pair: { team: slack.team, user: slack.user },
        passedOver: teamsBefore(slack, teams).filter((team) => !refusing.includes(team)),
      }
    : {}),
  ...(slack.type === 'none' ? { missing: { reason: slack.reason, workspaces: workspaceSetKey(teams) } } : {}),
});
