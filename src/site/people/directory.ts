import type { Clock, Log, Store, Wait } from '../../base/ports';
import { createLease } from '../../base/runtime/lease';
import type { AccountId, SlackTeamId } from '../../base/shared/brand';
import {
  ConflictError,
  describeError,
  OutOfTimeError,
  TransientError,
  UnavailableError,
} from '../../base/shared/errors';
import { firstKnownZone } from '../../base/time/instant';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { aliasesOf, isSomeoneElse, slackUserKey } from './core/identity';
import type { People, Person, SlackLookup } from './core/model';
import type { Links } from './links';
import { createLookupTurns } from './lookup-turns';
import { createPersonCache, MISSES } from './person-cache';
import type { Profiles } from './profiles';
import type { SearchedWorkspace } from './slack-members';
import { createSlackUserSearch, MAX_LOOKUPS } from './slack-user-search';

type Deps = {
  store: Pick<Store, 'getMany' | 'setMany' | 'getEntity' | 'createEntity' | 'commit'>;
  clock: Clock;
  log: Log;
  wait: Wait;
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
  const { store, clock, log, jira, profiles, links, workspaces: loadWorkspaces } = deps;
  const cache = createPersonCache(deps);
  const { findByEmail, findById, loadWaitMs, zoneOf } = createSlackUserSearch(deps);
  const withLease = createLease({ store, clock, log });
  const runInTurn = createLookupTurns(deps);
  let takesTurns = false;
  /** People whose lookup failed in a turn. Each message that names them would otherwise wait for another turn. */
  const unanswered = new Set<AccountId>();
  /** People whose lookup failed in this invocation because Jira or the store was down, or the time was up. */
  const outages = new Map<AccountId, UnavailableError | OutOfTimeError>();
  /** Kept for this invocation only. */
  const emails = new Map<AccountId, string>();
  /** The workspaces that have refused a lookup in this invocation, as for a revoked token. */
  const refusing = new Set<SlackTeamId>();

  /**
   * Like `find`, for a caller that has already read the cache entries that `refs` names into `values`. People are
   * missing from the result if Jira or Slack did not answer.
   */
  async function complete(
    ids: readonly AccountId[],
    values: ReadonlyMap<string, unknown>,
    prefer?: SlackTeamId,
  ): Promise<People> {
    const order = toSearchOrder(await loadWorkspaces(), prefer);
    const cached = cache.read(ids, values, teamsOf(order.workspaces), order.prefer);
    const uncached = [...new Set(ids)].filter((id) => !cached.has(id) && !unanswered.has(id));
    if (uncached.length === 0) return cached;

    const needsTurn = takesTurns && order.workspaces.length > 0;
    const found = await (needsTurn ? lookUpInTurn(uncached, order) : lookUpUncached(uncached, order));
    return new Map([...cached, ...found].filter(([id]) => ids.includes(id)));
  }

  function lookUpInTurn(ids: readonly AccountId[], order: SearchOrder): Promise<People> {
    return runInTurn<People>(order.workspaces, {
      async lookUp(workspaces) {
        // The turn before this one may have found some of them.
        const cached = await loadCached(ids, order);
        const uncached = ids.filter((id) => !cached.has(id));
        if (uncached.length === 0) return cached;
        const found = await lookUpUncached(uncached, { ...order, workspaces });
        for (const id of uncached) if (!found.has(id)) unanswered.add(id);
        return new Map([...cached, ...found]);
      },
      async loadIfCached() {
        const cached = await loadCached(ids, order);
        return cached.size === ids.length ? cached : undefined;
      },
    });
  }

  async function lookUpUncached(ids: readonly AccountId[], order: SearchOrder): Promise<People> {
    try {
      const found = await searchAndCache(ids, order);
      const rateLimited = [...found.values()].filter(({ slack }) => slack.type === 'unresolved');
      // A search for this many people has already used the member list, if it could.
      const wasBulkSearch = found.size > MAX_LOOKUPS;
      if (rateLimited.length === 0 || wasBulkSearch) return found;
      return new Map([...found, ...(await retryWithMemberList(rateLimited, order))]);
    } catch (error) {
      return noteFailedLookup(ids, error);
    }
  }

  function noteFailedLookup(ids: readonly AccountId[], error: unknown): People {
    log.warn('people-lookup-failed', { people: ids.length, ...describeError(error) });
    if (error instanceof UnavailableError || error instanceof OutOfTimeError) {
      for (const id of ids) outages.set(id, error);
      return NO_PEOPLE;
    }
    return error instanceof TransientError ? toUnresolved(ids, error.retryAfterMs) : NO_PEOPLE;
  }

  /**
   * Retries rate-limited lookups through the member list when many people are waiting. Only one invocation reads the
   * list; the others retry later and use the cached result.
   */
  async function retryWithMemberList(rateLimited: readonly Person[], order: SearchOrder): Promise<People> {
    const { pendingRecipients } = deps;
    const [first] = order.workspaces;
    if (first === undefined || pendingRecipients === undefined) return NO_PEOPLE;
    try {
      return await withLease(`people-${first.team}`, async () => {
        const ids = rateLimited.map(({ accountId }) => accountId);
        const waiting = [...new Set([...ids, ...(await pendingRecipients())])];
        const cached = await loadCached(waiting, order);
        const uncached = waiting.filter((id) => !cached.has(id));
        const found =
          uncached.length > MAX_LOOKUPS ? await searchAndCache(uncached, order, { skipsWait: true }) : NO_PEOPLE;
        return new Map([...cached, ...found]);
      });
    } catch (error) {
      if (!(error instanceof ConflictError)) throw error;
      return new Map(rateLimited.map((person) => [person.accountId, { ...person, slack: LIST_BEING_READ }]));
    }
  }

  const loadCached = async (ids: readonly AccountId[], { workspaces, prefer }: SearchOrder): Promise<People> =>
    cache.read(ids, await store.getMany(cache.refs(ids, prefer)), teamsOf(workspaces), prefer);

  /** With `skipsWait`, this searches even while Slack limits lookups by email, as the member list has its own limit. */
  async function searchAndCache(
    ids: readonly AccountId[],
    { workspaces, prefer, isDefault }: SearchOrder,
    { skipsWait = false }: { skipsWait?: boolean } = {},
  ): Promise<People> {
    const [profilesById, linked] = await Promise.all([profiles.fetchByIds(ids), loadLinkedUsers(ids, workspaces)]);
    const unlinked = ids.filter((id) => !linked.has(id));
    const linkedElsewhere = [...linked].flatMap(([id, { team }]) =>
      prefer === undefined || team === prefer ? [] : [id],
    );
    const matched = await matchByEmail(unlinked, workspaces, skipsWait);
    const preferredOnly = workspaces.slice(0, 1);
    const preferredMatches =
      linkedElsewhere.length === 0 ? NO_LOOKUPS : await matchByEmail(linkedElsewhere, preferredOnly, skipsWait);
    const linkedUsers = await findById(workspaces, [...linked.values()]);
    // People may have linked themselves in the meantime.
    const newLinks = await loadLinkedUsers(unlinked, workspaces);
    const people = ids.flatMap((accountId): Person[] => {
      const link = linked.get(accountId) ?? newLinks.get(accountId);
      const chosen = chooseLookup(link, matched.get(accountId) ?? preferredMatches.get(accountId), {
        prefer,
        workspaces,
      });
      // A link says who the person is in Slack, but not whether that user is still active.
      const isEarlierLink = link !== undefined && chosen === linked.get(accountId);
      const slack = isEarlierLink ? linkedUsers.get(slackUserKey(link)) : chosen;
      if (slack === undefined) return [];
      const { name, timeZone } = profilesById.get(accountId) ?? {};
      return [{ accountId, slack, name: name || undefined, timeZone: firstKnownZone(zoneOf(slack), timeZone) }];
    });
    await cacheResults(people, { workspaces, prefer, isDefault }, preferredMatches);
    return new Map(people.map((person) => [person.accountId, person]));
  }

  /**
   * `preferredMatches` are the results for people who are linked in another workspace. These results are valid only for
   * this preferred workspace.
   */
  async function cacheResults(
    people: readonly Person[],
    { workspaces, prefer, isDefault }: SearchOrder,
    preferredMatches: SlackLookups,
  ) {
    const teams = teamsOf(workspaces);
    const others = people.filter(({ accountId }) => !preferredMatches.has(accountId));
    const withPreference = people.filter(({ accountId }) => isCacheable(preferredMatches.get(accountId)));
    await cache.remember(others, teams, isDefault ? undefined : prefer, [...refusing]);
    await cache.remember(withPreference, teams, prefer);
  }

  /** Ignores links to workspaces that are not connected. */
  async function loadLinkedUsers(
    ids: readonly AccountId[],
    workspaces: readonly SearchedWorkspace[],
  ): Promise<ReadonlyMap<AccountId, LinkedUser>> {
    if (ids.length === 0) return new Map();
    const teams = teamsOf(workspaces);
    return new Map(
      [...(await links.loadByAccounts(ids))].flatMap(([id, { team, user }]): [AccountId, LinkedUser][] =>
        teams.includes(team) ? [[id, { type: 'user', team, user }]] : [],
      ),
    );
  }

  async function matchByEmail(
    ids: readonly AccountId[],
    workspaces: readonly SearchedWorkspace[],
    skipsWait: boolean,
  ): Promise<SlackLookups> {
    const [first] = workspaces;
    if (first === undefined) return new Map(ids.map((id) => [id, NOT_CONNECTED]));
    const retryAfterMs = skipsWait ? undefined : await loadWaitMs(first);
    // Jira limits email lookups, so skip them while Baton has to wait for Slack anyway.
    if (retryAfterMs !== undefined) return new Map(ids.map((id) => [id, { type: 'unresolved', retryAfterMs }]));

    const accounts = await fetchEmails(ids);
    if (accounts === undefined) return new Map(ids.map((id) => [id, EMAILS_REFUSED]));
    return new Map([...ids.map((id) => [id, NO_EMAIL] as const), ...(await searchInSlack(accounts, workspaces))]);
  }

  /** Searches one workspace after the other, each for the people who have no user in the earlier ones. */
  async function searchInSlack(
    accounts: readonly AccountWithEmail[],
    workspaces: readonly SearchedWorkspace[],
  ): Promise<SlackLookups> {
    const lookups = new Map<AccountId, SlackLookup | undefined>(accounts.map(({ accountId }) => [accountId, NO_EMAIL]));
    let remaining = accounts;
    for (const workspace of workspaces) {
      const found = await findByEmail(workspace, remaining);
      if ([...found.values()].some(isRefusal)) refusing.add(workspace.team);
      for (const [id, lookup] of found) lookups.set(id, moreSpecific(lookups.get(id), lookup));
      remaining = remaining.filter(({ accountId }) => lookups.get(accountId)?.type === 'none');
    }
    return lookups;
  }

  /** Returns undefined if Jira refuses to provide any emails. */
  async function fetchEmails(ids: readonly AccountId[]): Promise<readonly AccountWithEmail[] | undefined> {
    const unfetched = ids.filter((id) => !emails.has(id));
    const fetched = unfetched.length === 0 ? new Map<string, string>() : await jira.fetchEmails(unfetched);
    if (fetched === undefined) return undefined;
    for (const id of unfetched) {
      const email = fetched.get(id)?.trim();
      if (email) emails.set(id, email);
    }
    return ids.flatMap((accountId) => {
      const email = emails.get(accountId);
      return email === undefined ? [] : [{ accountId, email }];
    });
  }

  return {
    refs: cache.refs,
    complete,
    /** Like Jira's, but without asking again for the addresses that this invocation's lookups have read. */
    async fetchEmails(ids: readonly AccountId[]): Promise<ReadonlyMap<string, string> | undefined> {
      const accounts = await fetchEmails(ids);
      return accounts && new Map(accounts.map(({ accountId, email }) => [accountId, email]));
    },
    /** Throws if one of these people is missing from `found` because of Jira, the store, or the time, and not Slack. */
    async throwIfUnavailable(ids: readonly AccountId[], found: People): Promise<void> {
      const missing = ids.find((id) => !found.has(id) && outages.has(id));
      if (missing !== undefined) throw outages.get(missing);
    },
    /** For bulk work: the later lookups of this invocation wait for their turn, and can throw `NoTurnError`. */
    async takeTurns(): Promise<void> {
      takesTurns = true;
    },
    find: async (ids: readonly AccountId[], prefer?: SlackTeamId) =>
      complete(ids, await store.getMany(cache.refs(ids, prefer)), prefer),
  };
}

export type Directory = ReturnType<typeof createDirectory>;

const toUnresolved = (ids: readonly AccountId[], retryAfterMs: number | undefined): People =>
  retryAfterMs === undefined
    ? NO_PEOPLE
    : new Map(ids.map((accountId) => [accountId, { accountId, slack: { type: 'unresolved', retryAfterMs } }]));

const teamsOf = (workspaces: readonly SearchedWorkspace[]) => workspaces.map(({ team }) => team);

function toSearchOrder(workspaces: readonly SearchedWorkspace[], prefer: SlackTeamId | undefined): SearchOrder {
  const preferred = workspaces.find(({ team }) => team === prefer);
  if (preferred === undefined) return { workspaces, isDefault: true };
  const others = workspaces.filter((workspace) => workspace !== preferred);
  return { workspaces: [preferred, ...others], prefer: preferred.team, isDefault: preferred === workspaces[0] };
}

/** A link wins over an email match, unless only the match is in the preferred workspace. */
function chooseLookup(
  link: LinkedUser | undefined,
  match: SlackLookup | undefined,
  { prefer, workspaces }: Omit<SearchOrder, 'isDefault'>,
): SlackLookup | undefined {
  if (link === undefined) return match;
  if (prefer === undefined || link.team === prefer) return link;
  if (match?.type !== 'user' || match.team !== prefer) return link;
  return isSomeoneElse(match, aliasesOf(link, workspaces)) ? link : match;
}

/** Whether Slack gave a definite answer that may be cached. */
const isCacheable = (lookup: SlackLookup | undefined): boolean =>
  lookup?.type === 'user' || (lookup?.type === 'none' && MISSES.some((miss) => miss === lookup.reason));

const isRefusal = (lookup: SlackLookup | undefined): boolean =>
  lookup?.type === 'none' && !isCacheable(lookup) && lookup.reason !== 'slack-user-taken';

/**
 * Keeps the more specific of two reasons. A Slack error takes precedence over any other reason, because it says nothing
 * about the person, so the result must not be cached.
 */
function moreSpecific(before: SlackLookup | undefined, next: SlackLookup | undefined): SlackLookup | undefined {
  if (before?.type !== 'none' || next?.type !== 'none') return next;
  return specificityOf(next.reason) > specificityOf(before.reason) ? next : before;
}

function specificityOf(reason: string): number {
  const isCacheableMiss = MISSES.some((miss) => miss === reason);
  if (!isCacheableMiss) return 3;
  if (reason === 'no-email') return 0;
  // A user who was found but rejected, such as a guest, says more than no user at all.
  return reason === 'no-slack-user' ? 1 : 2;
}
