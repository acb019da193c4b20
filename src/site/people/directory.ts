import { createLease } from '../../base/ledger/lease';
import type { Clock, Log, Store } from '../../base/ports';
import type { AccountId, SlackTeamId } from '../../base/shared/brand';
import { ConflictError, describeError, TransientError } from '../../base/shared/errors';
import { inChunks } from '../../base/shared/parallel';
import { firstKnownZone } from '../../base/time/instant';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { People, Person, SlackLookup } from './core/model';
import type { Links } from './links';
import { createPersonCache, MISSES } from './person-cache';
import type { Profiles } from './profiles';
import type { SearchedWorkspace } from './slack-members';
import { createSlackUserSearch, MAX_LOOKUPS } from './slack-user-search';

type Deps = {
  store: Pick<Store, 'getMany' | 'setMany' | 'getEntity' | 'createEntity' | 'commit'>;
  clock: Clock;
  log: Log;
  jira: Pick<Jira, 'fetchEmails'>;
  profiles: Pick<Profiles, 'fetchByIds'>;
  links: Pick<Links, 'loadByAccounts' | 'loadByUsers'>;
  /** Connected workspaces, the default first. */
  workspaces: () => Promise<readonly SearchedWorkspace[]>;
  /** Other recipients who have not been found yet. Looking them up together may justify reading the member list. */
  pendingRecipients?: () => Promise<readonly AccountId[]>;
};

type SlackLookups = ReadonlyMap<AccountId, SlackLookup | undefined>;
type AccountWithEmail = { readonly accountId: AccountId; readonly email: string };
type LinkedUser = Extract<SlackLookup, { type: 'user' }>;
/** Workspaces in search order. `isDefault` is true if there is no preference or it doesn't change the order. */
type SearchOrder = {
  readonly workspaces: readonly SearchedWorkspace[];
  readonly prefer?: SlackTeamId | undefined;
  readonly isDefault: boolean;
};

const BATCH_SIZE = 50;
/** How long to wait while another invocation reads the member list. */
const READING_MS = 10_000;
const NOT_CONNECTED: SlackLookup = { type: 'none', reason: 'not-connected' };
/** This result is not cached, so that lookups work again as soon as Jira provides emails. */
const EMAILS_REFUSED: SlackLookup = { type: 'none', reason: 'emails-refused' };
const NO_EMAIL: SlackLookup = { type: 'none', reason: 'no-email' };
const LIST_BEING_READ: SlackLookup = { type: 'unresolved', retryAfterMs: READING_MS };
const NO_LOOKUPS: SlackLookups = new Map();
const NO_PEOPLE: People = new Map();

/**
 * Finds the Slack users of accounts, in bulk and cached: by link first, then by email, starting with the default
 * workspace. Email addresses are never stored. `prefer` names the workspace to reach people in if possible; it is
 * ignored if that workspace is not connected. People linked to a user of another workspace are looked up in the
 * preferred one by email, and the link remains the fallback.
 */
export function createDirectory(deps: Deps) {
  const { store, clock, log, jira, profiles, links, workspaces } = deps;
  const cache = createPersonCache(deps);
  const { findByEmail, loadWaitMs, fetchZones, zoneOf } = createSlackUserSearch(deps);
  const hold = createLease({ store, clock, log });
  /** Kept for this invocation only. */
  const emails = new Map<AccountId, string>();

  /** People are missing from the result if Jira or Slack did not answer. */
  async function complete(
    ids: readonly AccountId[],
    values: ReadonlyMap<string, unknown>,
    prefer?: SlackTeamId,
  ): Promise<People> {
    const present = toSearchOrder(await workspaces(), prefer);
    const known = cache.read(ids, values, teamsOf(present.workspaces), present.prefer);
    const unknown = [...new Set(ids)].filter((id) => !known.has(id));
    if (unknown.length === 0) return known;

    const found = await lookUp(unknown, present);
    return new Map([...known, ...found].filter(([id]) => ids.includes(id)));
  }

  async function lookUp(ids: readonly AccountId[], present: SearchOrder): Promise<People> {
    try {
      const found = await resolve(ids, present);
      const limited = [...found.values()].filter(({ slack }) => slack.type === 'unresolved');
      if (limited.length === 0 || found.size > MAX_LOOKUPS) return found;
      return new Map([...found, ...(await resolveTogether(limited, present))]);
    } catch (error) {
      log.warn('people-lookup-failed', { people: ids.length, ...describeError(error) });
      return error instanceof TransientError ? toUnresolved(ids, error.retryAfterMs) : NO_PEOPLE;
    }
  }

  /**
   * Retries rate-limited lookups through the member list when many people are waiting. Only one invocation reads the
   * list; the others retry later and use the cached result.
   */
  async function resolveTogether(limited: readonly Person[], present: SearchOrder): Promise<People> {
    const { pendingRecipients } = deps;
    const [first] = present.workspaces;
    if (first === undefined || pendingRecipients === undefined) return NO_PEOPLE;
    try {
      return await hold(`people-${first.team}`, async () => {
        const ids = limited.map(({ accountId }) => accountId);
        const all = [...new Set([...ids, ...(await pendingRecipients())])];
        const known = await loadCached(all, present);
        const uncached = all.filter((id) => !known.has(id));
        const found = uncached.length > MAX_LOOKUPS ? await resolve(uncached, present, { insist: true }) : NO_PEOPLE;
        return new Map([...known, ...found]);
      });
    } catch (error) {
      if (!(error instanceof ConflictError)) throw error;
      return new Map(limited.map((each) => [each.accountId, { ...each, slack: LIST_BEING_READ }]));
    }
  }

  const loadCached = async (ids: readonly AccountId[], { workspaces: all, prefer }: SearchOrder): Promise<People> =>
    cache.read(ids, await store.getMany(cache.refs(ids, prefer)), teamsOf(all), prefer);

  async function resolve(
    ids: readonly AccountId[],
    { workspaces: all, prefer, isDefault }: SearchOrder,
    { insist = false }: { insist?: boolean } = {},
  ): Promise<People> {
    const [profile, linked] = await Promise.all([profiles.fetchByIds(ids), loadLinkedUsers(ids, all)]);
    const unlinked = ids.filter((id) => !linked.has(id));
    const elsewhere = [...linked].flatMap(([id, { team }]) => (prefer === undefined || team === prefer ? [] : [id]));
    const matched = await matchByEmail(unlinked, all, insist);
    const preferredMatches =
      elsewhere.length === 0 ? NO_LOOKUPS : await matchByEmail(elsewhere, all.slice(0, 1), insist);
    await fetchZones(all, [...linked.values()]);
    // People may have linked themselves in the meantime.
    const newLinks = await loadLinkedUsers(unlinked, all);
    const people = ids.flatMap((accountId): Person[] => {
      const link = linked.get(accountId) ?? newLinks.get(accountId);
      const slack = chooseLookup(link, matched.get(accountId) ?? preferredMatches.get(accountId), prefer);
      if (slack === undefined) return [];
      const { name, timeZone } = profile.get(accountId) ?? {};
      return [{ accountId, slack, name: name || undefined, timeZone: firstKnownZone(zoneOf(slack), timeZone) }];
    });
    await remember(people, { workspaces: all, prefer, isDefault }, preferredMatches);
    return new Map(people.map((person) => [person.accountId, person]));
  }

  /**
   * `preferredMatches` are the results for people who are linked in another workspace. These results are valid only for
   * this preferred workspace.
   */
  async function remember(
    people: readonly Person[],
    { workspaces: all, prefer, isDefault }: SearchOrder,
    preferredMatches: SlackLookups,
  ) {
    const teams = teamsOf(all);
    const others = people.filter(({ accountId }) => !preferredMatches.has(accountId));
    const withPreference = people.filter(({ accountId }) => isCacheable(preferredMatches.get(accountId)));
    await cache.remember(others, teams, isDefault ? undefined : prefer);
    await cache.remember(withPreference, teams, prefer);
  }

  /** Ignores links to workspaces that are not connected. */
  async function loadLinkedUsers(
    ids: readonly AccountId[],
    present: readonly SearchedWorkspace[],
  ): Promise<ReadonlyMap<AccountId, LinkedUser>> {
    if (ids.length === 0) return new Map();
    const teams = teamsOf(present);
    return new Map(
      [...(await links.loadByAccounts(ids))].flatMap(([id, { team, user }]): [AccountId, LinkedUser][] =>
        teams.includes(team) ? [[id, { type: 'user', team, user }]] : [],
      ),
    );
  }

  async function matchByEmail(
    ids: readonly AccountId[],
    present: readonly SearchedWorkspace[],
    insist: boolean,
  ): Promise<SlackLookups> {
    const [first] = present;
    if (first === undefined) return new Map(ids.map((id) => [id, NOT_CONNECTED]));
    const retryAfterMs = insist ? undefined : await loadWaitMs(first);
    // Jira limits email lookups, so skip them while Baton has to wait for Slack anyway.
    if (retryAfterMs !== undefined) return new Map(ids.map((id) => [id, { type: 'unresolved', retryAfterMs }]));

    const known = await fetchEmails(ids);
    if (known === undefined) return new Map(ids.map((id) => [id, EMAILS_REFUSED]));
    return new Map([...ids.map((id) => [id, NO_EMAIL] as const), ...(await searchInSlack(known, present))]);
  }

  async function searchInSlack(
    known: readonly AccountWithEmail[],
    present: readonly SearchedWorkspace[],
  ): Promise<SlackLookups> {
    const reaches = new Map<AccountId, SlackLookup | undefined>(known.map(({ accountId }) => [accountId, NO_EMAIL]));
    let left = known;
    for (const workspace of present) {
      const found = await findByEmail(workspace, left);
      for (const [id, reach] of found) reaches.set(id, moreSpecific(reaches.get(id), reach));
      left = left.filter(({ accountId }) => reaches.get(accountId)?.type === 'none');
    }
    return reaches;
  }

  /** Returns undefined if Jira refuses to provide any emails. */
  async function fetchEmails(ids: readonly AccountId[]): Promise<readonly AccountWithEmail[] | undefined> {
    const unknown = ids.filter((id) => !emails.has(id));
    for (const chunk of inChunks(BATCH_SIZE, unknown)) {
      const fetched = await jira.fetchEmails(chunk);
      if (fetched === undefined) return undefined;
      for (const id of chunk) {
        const email = fetched.get(id)?.trim();
        if (email) emails.set(id, email);
      }
    }
    return ids.flatMap((accountId) => {
      const email = emails.get(accountId);
      return email === undefined ? [] : [{ accountId, email }];
    });
  }

  return {
    refs: cache.refs,
    complete,
    find: async (ids: readonly AccountId[], prefer?: SlackTeamId) =>
      complete(ids, await store.getMany(cache.refs(ids, prefer)), prefer),
  };
}

export type Directory = ReturnType<typeof createDirectory>;

const toUnresolved = (ids: readonly AccountId[], retryAfterMs: number | undefined): People =>
  retryAfterMs === undefined
    ? NO_PEOPLE
    : new Map(ids.map((accountId) => [accountId, { accountId, slack: { type: 'unresolved', retryAfterMs } }]));

const teamsOf = (present: readonly SearchedWorkspace[]) => present.map(({ team }) => team);

function toSearchOrder(present: readonly SearchedWorkspace[], prefer: SlackTeamId | undefined): SearchOrder {
  const first = present.find(({ team }) => team === prefer);
  if (first === undefined) return { workspaces: present, isDefault: true };
  const others = present.filter((each) => each !== first);
  return { workspaces: [first, ...others], prefer: first.team, isDefault: first === present[0] };
}

function chooseLookup(
  link: LinkedUser | undefined,
  match: SlackLookup | undefined,
  prefer: SlackTeamId | undefined,
): SlackLookup | undefined {
  if (link === undefined || prefer === undefined || link.team === prefer) return link ?? match;
  return match?.type === 'user' && match.team === prefer ? match : link;
}

/** Whether Slack gave a definite answer that may be cached. */
const isCacheable = (reach: SlackLookup | undefined): boolean =>
  reach?.type === 'user' || (reach?.type === 'none' && MISSES.some((each) => each === reach.reason));

/**
 * Keeps the more specific of two reasons. A Slack error takes precedence over any other reason, because it says nothing
 * about the person, so the result must not be cached.
 */
function moreSpecific(before: SlackLookup | undefined, next: SlackLookup | undefined): SlackLookup | undefined {
  if (before?.type !== 'none' || next?.type !== 'none') return next;
  return specificityOf(next.reason) > specificityOf(before.reason) ? next : before;
}

function specificityOf(reason: string): number {
  if (!MISSES.some((each) => each === reason)) return 3;
  if (reason === 'no-email') return 0;
  return reason === 'no-slack-user' ? 1 : 2;
}
