import * as z from 'zod/mini';
import type { Clock, Log, Store } from '../../base/ports';
import { keyPart } from '../../base/runtime/document';
import type { AccountId, Instant, SlackTeamId, SlackUserId } from '../../base/shared/brand';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { inParallelUpTo, inSequence, MANY_AT_ONCE } from '../../base/shared/parallel';
import { mismatchOf, slackUserKey, unlessLinkedElsewhere } from './core/identity';
import type { SlackLookup, SlackMember, SlackPair } from './core/model';
import type { Links } from './links';
import { fetchMemberList, type MemberList, type SearchedWorkspace } from './slack-members';

export type Lookup = { readonly accountId: AccountId; readonly email: string };
/** Undefined if the lookup failed without saying when to retry. */
export type SlackLookups = ReadonlyMap<AccountId, SlackLookup | undefined>;
type UserLookups = ReadonlyMap<string, SlackLookup | undefined>;

/** The number of individual lookups that Slack allows per minute. */
export const MAX_LOOKUPS = 50;
const DEACTIVATED: SlackLookup = { type: 'none', reason: 'slack-deactivated' };

type Deps = { store: Pick<Store, 'getMany' | 'setMany'>; clock: Clock; log: Log; links: Pick<Links, 'loadByUsers'> };

/**
 * Finds people in Slack, by email or by ID. A few people are looked up one by one. For larger groups, it searches the
 * member list (one call per 200 members), unless that list is too long.
 */
export function createSlackUserSearch({ store, clock, log, links }: Deps) {
  const listState = createMemberListState({ store, clock });
  /** The time zones of the users that this invocation has found. */
  const zones = new Map<string, string | undefined>();

  /** Accepts or rejects a member whose email matches, and notes their time zone for `zoneOf`. */
  function toLookup(member: SlackMember | undefined, { team }: SearchedWorkspace): SlackLookup {
    if (member === undefined) return { type: 'none', reason: 'no-slack-user' };
    zones.set(slackUserKey({ team, user: member.id }), member.timeZone);
    const reason = mismatchOf(member, team);
    return reason === undefined ? { type: 'user', team, user: member.id } : { type: 'none', reason };
  }

  /**
   * Looks up users who are known by ID, such as linked ones, because Slack accepts a post to a deactivated user. The
   * results are keyed by `slackUserKey`.
   */
  async function findById(workspaces: readonly SearchedWorkspace[], pairs: readonly SlackPair[]): Promise<UserLookups> {
    const found = await inSequence(workspaces, async (workspace) => {
      const users = new Set(pairs.filter(({ team }) => team === workspace.team).map(({ user }) => user));
      return findUsersIn(workspace, [...users]);
    });
    return new Map(found.flat());
  }

  async function findUsersIn(workspace: SearchedWorkspace, users: readonly SlackUserId[]) {
    const list = await fetchListWith(workspace, users);
    return inParallelUpTo(MANY_AT_ONCE, users, async (user): Promise<[string, SlackLookup | undefined]> => {
      const pair = { team: workspace.team, user };
      const key = slackUserKey(pair);
      if (list !== undefined && 'failure' in list) return [key, list.failure];
      try {
        const member = list?.byId(user) ?? (await workspace.fetchUser(user));
        zones.set(key, member?.timeZone);
        // Slack itself refuses a post to a user whom it doesn't know.
        return [key, member?.deleted ? DEACTIVATED : { type: 'user', ...pair }];
      } catch (error) {
        log.warn('slack-user-lookup-failed', { team: workspace.team, ...describeError(error) });
        return [key, toFailedLookup(error)];
      }
    });
  }

  /** Undefined if the users are better looked up one by one. */
  async function fetchListWith(workspace: SearchedWorkspace, users: readonly SlackUserId[]) {
    if (!(await prefersList(workspace, users.length))) return undefined;
    const hasAll = (list: MemberList) => users.every((user) => list.byId(user) !== undefined);
    const list = await fetchMembers(workspace, users.length, hasAll);
    if (!('failure' in list) && !list.complete && !hasAll(list)) await listState.markTooLarge(workspace.team);
    return list;
  }

  /** Returns those whom Slack reports as deactivated, or undefined after a passing error. A refusal is an answer. */
  async function findDeactivated(workspaces: readonly SearchedWorkspace[], pairs: readonly SlackPair[]) {
    const found = await findById(workspaces, pairs);
    if ([...found.values()].some((lookup) => lookup === undefined || lookup.type === 'unresolved')) return undefined;
    return pairs.filter((pair) => found.get(slackUserKey(pair)) === DEACTIVATED);
  }

  const zoneOf = (found: SlackLookup): string | undefined =>
    found.type === 'user' ? zones.get(slackUserKey(found)) : undefined;

  /** Returns how long to wait before calling Slack, or undefined if there is no need to wait. */
  async function loadWaitMs(workspace: SearchedWorkspace): Promise<number | undefined> {
    const [{ readingUntil }, limitedMs] = await Promise.all([listState.load(workspace.team), workspace.waitMs()]);
    const waitMs = Math.max(readingUntil - clock.now(), limitedMs);
    return waitMs > 0 ? waitMs : undefined;
  }

  async function findByEmail(workspace: SearchedWorkspace, wanted: readonly Lookup[]): Promise<SlackLookups> {
    const results = await search(workspace, wanted);
    const found = [...results.values()].flatMap((result) => (result?.type === 'user' ? [result] : []));
    if (found.length === 0) return results;
    const linked = await links.loadByUsers(found);
    return new Map([...results].map(([id, result]) => [id, unlessLinkedElsewhere(id, result, linked)]));
  }

  async function search(workspace: SearchedWorkspace, wanted: readonly Lookup[]): Promise<SlackLookups> {
    const usesList = await prefersList(workspace, wanted.length);
    return usesList ? searchMemberList(workspace, wanted) : lookUpEach(workspace, wanted);
  }

  const prefersList = async ({ team }: SearchedWorkspace, people: number): Promise<boolean> =>
    people > MAX_LOOKUPS && (await listState.load(team)).largeUntil <= clock.now();

  async function searchMemberList(workspace: SearchedWorkspace, wanted: readonly Lookup[]): Promise<SlackLookups> {
    await listState.markReading(workspace.team);
    const hasAll = (roster: MemberList) =>
      wanted.every(({ email }) => toLookup(roster.byEmail(email), workspace).type === 'user');
    const list = await fetchMembers(workspace, wanted.length, hasAll);
    if ('failure' in list) return new Map(wanted.map(({ accountId }) => [accountId, list.failure]));

    const { team } = workspace;
    const found = new Map(wanted.map((person) => [person.accountId, list.byEmail(person.email)]));
    const missing = wanted.filter(({ accountId }) => found.get(accountId) === undefined);
    const isIncomplete = !list.complete && missing.length > 0;
    if (isIncomplete) await listState.markTooLarge(team);
    const lookedUp = isIncomplete ? await lookUpEach(workspace, missing) : [];
    const listed = wanted.map(({ accountId }) => [accountId, toLookup(found.get(accountId), workspace)] as const);
    return new Map([...listed, ...lookedUp]);
  }

  async function fetchMembers(
    workspace: SearchedWorkspace,
    people: number,
    hasAll: (list: MemberList) => boolean,
  ): Promise<MemberList | { failure: SlackLookup | undefined }> {
    try {
      return await fetchMemberList(workspace, hasAll);
    } catch (error) {
      log.warn('slack-member-list-failed', { people, ...describeError(error) });
      return { failure: toFailedLookup(error) };
    }
  }

  async function lookUpEach(workspace: SearchedWorkspace, wanted: readonly Lookup[]): Promise<SlackLookups> {
    const found = await inParallelUpTo(MANY_AT_ONCE, wanted, async ({ accountId, email }) => {
      try {
        return [accountId, toLookup(await workspace.fetchUserByEmail(email), workspace)] as const;
      } catch (error) {
        log.warn('slack-user-lookup-failed', { account: accountId, ...describeError(error) });
        return [accountId, toFailedLookup(error)] as const;
      }
    });
    return new Map(found);
  }

  return { findByEmail, findById, findDeactivated, loadWaitMs, zoneOf };
}

/** Returns undefined if the error does not say when to retry. */
function toFailedLookup(error: unknown): SlackLookup | undefined {
  if (error instanceof PermanentError) return { type: 'none', reason: error.code };
  if (!(error instanceof TransientError) || error.retryAfterMs === undefined) return undefined;
  return { type: 'unresolved', retryAfterMs: error.retryAfterMs };
}

const storedListState = z.object({
  v: z.literal(1),
  readingUntil: z._default(z.number(), 0),
  largeUntil: z._default(z.number(), 0),
});

/** How long other invocations wait while the list is being read. */
const READING_MS = 5_000;
const TOO_LARGE_FOR_MS = 24 * 3_600_000;
const DAY_SECONDS = 24 * 3_600;

const listStateKey = (team: SlackTeamId) => `people-pause:${keyPart(team)}`;

/** The state of a workspace's member list, shared between invocations. */
export type MemberListState = {
  /** Until this time, another invocation is reading the list. */
  readonly readingUntil: Instant;
  /** Until this time, the list counts as too long to read. */
  readonly largeUntil: Instant;
};

export function createMemberListState({ store, clock }: { store: Pick<Store, 'getMany' | 'setMany'>; clock: Clock }) {
  const put = (team: SlackTeamId, state: Partial<MemberListState>) =>
    store.setMany([{ key: listStateKey(team), value: { v: 1, ...state } }], DAY_SECONDS);

  return {
    async load(team: SlackTeamId): Promise<MemberListState> {
      const parsed = storedListState.safeParse(
        (await store.getMany([{ key: listStateKey(team) }])).get(listStateKey(team)),
      );
      return parsed.success ? parsed.data : { readingUntil: 0, largeUntil: 0 };
    },

    /** Also clears `largeUntil`. That is safe, because the list is read only after that time has passed. */
    markReading: (team: SlackTeamId): Promise<void> => put(team, { readingUntil: clock.now() + READING_MS }),
    markTooLarge: (team: SlackTeamId): Promise<void> => put(team, { largeUntil: clock.now() + TOO_LARGE_FOR_MS }),
  };
}
