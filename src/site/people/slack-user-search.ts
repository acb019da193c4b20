import * as z from 'zod/mini';
import { keyPart } from '../../base/ledger/document';
import type { Clock, Log, Store } from '../../base/ports';
import type { AccountId, Instant, SlackTeamId } from '../../base/shared/brand';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { TIMEOUT_MS } from '../../clients/slack/timeouts';
import { mismatchOf, slackUserKey, unlessLinkedElsewhere } from './core/identity';
import type { SlackLookup, SlackMember, SlackPair } from './core/model';
import type { Links } from './links';
import { fetchMemberList, type MemberList, type SearchedWorkspace } from './slack-members';

export type Lookup = { readonly accountId: AccountId; readonly email: string };
/** Undefined if the lookup failed without saying when to retry. */
export type SlackLookups = ReadonlyMap<AccountId, SlackLookup | undefined>;

/** The number of individual lookups that Slack allows per minute. */
export const MAX_LOOKUPS = 50;
const LOOKUPS_AT_ONCE = 10;

type Deps = { store: Pick<Store, 'getMany' | 'setMany'>; clock: Clock; log: Log; links: Pick<Links, 'loadByUsers'> };

/**
 * Finds people by email in one workspace. A few people are looked up one by one. For larger groups, it searches the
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
   * Fetches the time zones of linked users, who aren't searched by email. Does nothing for a large group, because those
   * calls would use up a rate limit in Slack that clicks depend on.
   */
  async function fetchZones(workspaces: readonly SearchedWorkspace[], users: readonly SlackPair[]): Promise<void> {
    if (users.length > LOOKUPS_AT_ONCE) return;
    await inParallel(LOOKUPS_AT_ONCE, users, async (pair) => {
      try {
        const member = await workspaces.find(({ team }) => team === pair.team)?.fetchUser(pair.user, TIMEOUT_MS.modal);
        zones.set(slackUserKey(pair), member?.timeZone);
      } catch (error) {
        log.info('slack-time-zone-unknown', describeError(error));
      }
    });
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
    if (wanted.length <= MAX_LOOKUPS) return lookUpEach(workspace, wanted);
    const { largeUntil } = await listState.load(workspace.team);
    return largeUntil > clock.now() ? lookUpEach(workspace, wanted) : searchMemberList(workspace, wanted);
  }

  async function searchMemberList(workspace: SearchedWorkspace, wanted: readonly Lookup[]): Promise<SlackLookups> {
    await listState.markReading(workspace.team);
    const list = await fetchMembers(workspace, wanted);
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
    wanted: readonly Lookup[],
  ): Promise<MemberList | { failure: SlackLookup | undefined }> {
    const isFound = (roster: MemberList, { email }: Lookup) =>
      toLookup(roster.byEmail(email), workspace).type === 'user';
    try {
      return await fetchMemberList(workspace, (roster) => wanted.every((person) => isFound(roster, person)));
    } catch (error) {
      log.warn('slack-member-list-failed', { people: wanted.length, ...describeError(error) });
      return { failure: toFailedLookup(error) };
    }
  }

  async function lookUpEach(workspace: SearchedWorkspace, wanted: readonly Lookup[]): Promise<SlackLookups> {
    const found = await inParallel(LOOKUPS_AT_ONCE, wanted, async ({ accountId, email }) => {
      try {
        return [accountId, toLookup(await workspace.fetchUserByEmail(email), workspace)] as const;
      } catch (error) {
        log.warn('slack-user-lookup-failed', { account: accountId, ...describeError(error) });
        return [accountId, toFailedLookup(error)] as const;
      }
    });
    return new Map(found);
  }

  return { findByEmail, loadWaitMs, fetchZones, zoneOf };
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
