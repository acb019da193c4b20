import * as z from 'zod/mini';
import type { Clock, Store } from '../../base/ports';
import { toAuditWrite } from '../../base/runtime/audit';
import { defineDocument, sequenceOf } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import { type AccountId, emailOf, isExternal, type PersonId } from '../../base/shared/brand';
import { PermanentError, TransientError } from '../../base/shared/errors';
import { err, ok, type Result } from '../../base/shared/result';
import type { AccountSearch } from './account-search';
import { aliasesOf, isSameSlackUser, mismatchOf, normalizeEmail, trustBetween } from './core/identity';
import { type KnownWorkspace, type Link, type SlackPair, TRUSTS, type Trust } from './core/model';
import type { Directory } from './directory';
import { accountKey, linkRef, parseEnd, parseUserEnds, userKey } from './links';
import type { PersonCache } from './person-cache';
import type { SearchedWorkspace } from './slack-members';

/**
 * Before a person acts from Slack, Baton finds their Atlassian account, and how sure it is of that: its "trust". From
 * strongest to weakest, the person linked the two (`verified`), an `admin` did, or there is an `email-match`.
 * `createSlackIdentity` works this out with the two parts below it: the site's minimum trust, and the email matcher.
 */

/** Kept low, because a person is waiting for the response to their click. */
const MAX_LOOKUPS = 10;

/**
 * How well a person has been identified, and the trust levels at which the settings let them act. `trust` is undefined
 * if the Slack user is not the account's owner.
 */
type ActingTrust = {
  readonly trust: Trust | undefined;
  readonly mayAct: readonly Trust[];
  /** The Slack user has links to different accounts in two workspaces of an organization. */
  readonly isLinkedTwice?: true;
};

/** `still-looking` means that Jira or Slack has not answered yet. */
type FoundAccount = Result<{ readonly account: AccountId; readonly link?: Link }, 'not-linked' | 'still-looking'>;

type Deps = {
  store: Pick<Store, 'getMany'>;
  cache: Pick<
    PersonCache,
    'refOfUser' | 'loadMatchedAccount' | 'lastMatch' | 'rememberMiss' | 'rememberCandidate' | 'isKnownMiss'
  >;
  find: Directory['find'];
  emailMatcher: EmailMatcher;
  setting: Pick<ActTrustStore, 'ref' | 'mayAct'>;
  knownWorkspaces: () => Promise<readonly KnownWorkspace[]>;
};

/** Identifies the person behind an action in Slack. */
export function createSlackIdentity({ store, cache, find, emailMatcher, setting, knownWorkspaces }: Deps) {
  /** The latest wait that Slack or Jira has asked for in this invocation. */
  let retryAfterMs: number | undefined;

  /** Tries the Slack user's link, then their cached match, and then a search. */
  async function findAccount(pair: SlackPair, among: readonly AccountId[] = []): Promise<FoundAccount> {
    const { found, values } = await loadStoredMatch(pair);
    return found ?? searchAccount(pair, values, among);
  }

  /** `found` is undefined if only a search can tell. */
  async function loadStoredMatch(
    pair: SlackPair,
  ): Promise<{ readonly found?: FoundAccount; readonly values: ReadonlyMap<string, unknown> }> {
    const aliases = aliasesOf(pair, await knownWorkspaces());
    const values = await store.getMany(aliases.flatMap((alias) => [linkRef(userKey(alias)), cache.refOfUser(alias)]));
    const { links, wasUnlinked } = parseUserEnds(aliases, values);
    if (links.length > 1) return { found: err('not-linked'), values };
    const [link] = links;
    if (link !== undefined) return { found: ok({ account: link.account, link }), values };
    const cachedAccount = wasUnlinked ? undefined : await cache.loadMatchedAccount(aliases, values);
    return { found: cachedAccount === undefined ? undefined : ok({ account: cachedAccount }), values };
  }

  /**
   * Checks the likely accounts first: the expired match if there is one, or else the caller's candidates. Then searches
   * Jira by email, unless that has recently found no one.
   */
  async function searchAccount(
    pair: SlackPair,
    values: ReadonlyMap<string, unknown>,
    among: readonly AccountId[],
  ): Promise<FoundAccount> {
    const lastMatch = cache.lastMatch(pair, values);
    const amongLikely = await searchAmong(pair, lastMatch === undefined ? among : [lastMatch]);
    if (amongLikely.ok || cache.isKnownMiss(pair, values)) return amongLikely;
    const mayStillConfirmLastMatch = lastMatch !== undefined && amongLikely.error === 'still-looking';
    if (mayStillConfirmLastMatch) return amongLikely;

    const byEmail = await searchByEmail(pair);
    if (byEmail.ok || byEmail.error === 'still-looking') return byEmail;
    // The first search may be unfinished, so its error counts.
    return amongLikely;
  }

  /** Looks up the Slack user of each candidate, and returns the candidate whose user is `pair`. */
  async function searchAmong(pair: SlackPair, candidates: readonly AccountId[]): Promise<FoundAccount> {
    if (candidates.length === 0 || candidates.length > MAX_LOOKUPS) return err('not-linked');
    const people = await find(candidates, pair.team);
    const workspaces = await knownWorkspaces();
    const found = [...people.values()].find(
      ({ slack }) => slack.type === 'user' && isSameSlackUser(slack, pair, workspaces),
    );
    if (found !== undefined) return ok({ account: found.accountId });
    for (const { slack } of people.values()) if (slack.type === 'unresolved') retryAfterMs = slack.retryAfterMs;
    const areAllAnswered = candidates.every((id) => (people.get(id)?.slack.type ?? 'unresolved') !== 'unresolved');
    return err(areAllAnswered ? 'not-linked' : 'still-looking');
  }

  /** Finds the account by the Slack user's email, then confirms that the account maps back to the same Slack user. */
  async function searchByEmail(pair: SlackPair): Promise<FoundAccount> {
    const found = await tryEmailMatch(pair);
    if (!found.ok) return found;
    const candidate = found.value;
    const outcome = await searchAmong(pair, candidate === undefined ? [] : [candidate]);
    if (outcome.ok) return outcome;
    if (candidate !== undefined && outcome.error === 'still-looking') await cache.rememberCandidate(pair, candidate);
    else await cache.rememberMiss(pair);
    return outcome;
  }

  /** Treats a permanent error as "no account", because a retry would fail too. */
  async function tryEmailMatch(pair: SlackPair): Promise<Result<AccountId | undefined, 'still-looking'>> {
    try {
      return ok(await emailMatcher.fetchAccount(pair));
    } catch (error) {
      if (error instanceof PermanentError) return ok(undefined);
      if (!(error instanceof TransientError)) throw error;
      retryAfterMs = error.retryAfterMs ?? retryAfterMs;
      return err('still-looking');
    }
  }

  /** Returns the account of a Slack user, found by link or by a recent email match. */
  async function resolveLink(team: SlackPair['team'], user: SlackPair['user']) {
    const found = await findAccount({ team, user });
    if (!found.ok) return undefined;
    const { account, link } = found.value;
    const trust = link?.trust ?? (await checkTrust(account, team, user)).trust;
    return trust === undefined ? undefined : { account, trust };
  }

  /**
   * Uses a single read, because a person is waiting. The caller must already have evidence that the account belongs to
   * the Slack user.
   */
  async function checkTrust(account: PersonId, team: SlackPair['team'], user: SlackPair['user']): Promise<ActingTrust> {
    const pair = { team, user };
    if (isExternal(account)) {
      const [stored, identity] = await Promise.all([store.getMany([setting.ref]), emailMatcher.fetchIdentity(pair)]);
      return {
        trust: identity?.email === emailOf(account) ? 'email-match' : undefined,
        mayAct: setting.mayAct(stored),
      };
    }
    const accountRowKey = accountKey(account);
    const aliases = aliasesOf(pair, await knownWorkspaces());
    const values = await store.getMany([setting.ref, linkRef(accountRowKey), ...aliases.map(userKey).map(linkRef)]);
    const mayAct = setting.mayAct(values);
    const { links, wasUnlinked } = parseUserEnds(aliases, values);
    if (links.length > 1) return { trust: undefined, mayAct, isLinkedTwice: true };
    const trust = trustBetween(account, aliases, {
      ofAccount: parseEnd(accountRowKey, values.get(accountRowKey)).link,
      ofUser: links[0],
      wasUnlinked,
    });
    if (trust !== 'address-only') return { trust, mayAct };
    // The Slack user's link was removed, so only their current email can confirm the account.
    return { trust: (await emailMatcher.matches(account, pair)) ? 'email-match' : undefined, mayAct };
  }

  return {
    resolveLink,
    /** `among` are the accounts to check if no match is cached. */
    async resolveAccount(team: SlackPair['team'], user: SlackPair['user'], among?: readonly AccountId[]) {
      const found = await findAccount({ team, user }, among);
      return found.ok ? ok(found.value.account) : found;
    },
    /** What `resolveAccount` would return, if that needs no search. Quick enough for a person who is waiting. */
    async loadKnownAccount(team: SlackPair['team'], user: SlackPair['user']): Promise<AccountId | undefined> {
      const { found } = await loadStoredMatch({ team, user });
      return found?.ok ? found.value.account : undefined;
    },
    checkTrust,
    /** After `still-looking`: how long Slack or Jira asked Baton to wait, if they did. */
    askedWaitMs: async (): Promise<number | undefined> => retryAfterMs,
  };
}

export type SlackIdentity = ReturnType<typeof createSlackIdentity>;

const actTrustSetting = defineDocument({
  entity: 'link',
  key: 'settings',
  schema: z.object({ v: z.literal(1), actTrust: z.enum(TRUSTS) }),
  initial: { v: 1, actTrust: 'email-match' },
  attributes: { list: 'none', since: 0 },
});

const AUDIT_RECORD = 'link-settings';

type ActTrustDeps = {
  store: Pick<Store, 'getEntity' | 'createEntity' | 'commit'>;
  clock: Clock;
  correlation: string;
};

/** The setting for how well people must be identified before they may act from Slack. */
export function createActTrustStore({ store, clock, correlation }: ActTrustDeps) {
  async function trySaving(actTrust: Trust, actor: AccountId): Promise<boolean> {
    const stored = await actTrustSetting.load(store);
    if (stored.data.actTrust === actTrust) return true;
    const event = { type: 'act-trust.changed', before: stored.data.actTrust, after: actTrust };
    const auditFields = { record: AUDIT_RECORD, sequence: sequenceOf(stored), at: clock.now(), actor, correlation };
    const entry = toAuditWrite({ ...auditFields, list: 'settings', event });
    return actTrustSetting.save(store, { ...stored, data: { v: 1, actTrust } }, [entry]);
  }

  return {
    loadActTrust: async (): Promise<Trust> => (await actTrustSetting.load(store)).data.actTrust,
    async setActTrust(actTrust: Trust, by: AccountId): Promise<void> {
      await retryOnConflict('setting of who may act', async () => (await trySaving(actTrust, by)) || undefined);
    },
    ref: actTrustSetting.ref,
    /** The minimum trust and all stronger levels. `values` must have been loaded with `ref`. */
    mayAct: (values: ReadonlyMap<string, unknown>): readonly Trust[] =>
      TRUSTS.slice(0, TRUSTS.indexOf(actTrustSetting.from(values).data.actTrust) + 1),
  };
}

export type ActTrustStore = ReturnType<typeof createActTrustStore>;

type EmailMatcherDeps = {
  /** Searches as the app, because people who click in Slack are not signed in to Jira. */
  jira: AccountSearch;
  workspaces: () => Promise<readonly Pick<SearchedWorkspace, 'team' | 'enterprise' | 'fetchUser'>[]>;
};

/** Matches accounts and Slack users by their current email, ignoring all caches. */
export function createEmailMatcher({ jira, workspaces }: EmailMatcherDeps) {
  /** Returns undefined unless the email identifies the Slack user. */
  async function fetchIdentity({
    team,
    user,
  }: SlackPair): Promise<{ email: string; name: string | undefined } | undefined> {
    const connected = await workspaces();
    const workspace = connected.find((candidate) => candidate.team === team);
    const member = await workspace?.fetchUser(user);
    const aliases = aliasesOf({ team, user }, connected);
    const isPerson = member !== undefined && aliases.some((alias) => mismatchOf(member, alias.team) === undefined);
    if (!isPerson || member.email === undefined) return undefined;
    return { email: normalizeEmail(member.email), name: member.fullName };
  }

  async function matches(account: AccountId, pair: SlackPair): Promise<boolean> {
    const [inSlack, emails] = await Promise.all([fetchIdentity(pair), jira.fetchEmails([account])]);
    const inJira = emails?.get(account);
    return inSlack !== undefined && inJira !== undefined && normalizeEmail(inJira) === inSlack.email;
  }

  async function fetchAccount(pair: SlackPair): Promise<AccountId | undefined> {
    const found = await fetchIdentity(pair);
    if (found === undefined) return undefined;
    const { findAccountByEmail } = await import('./account-search');
    return findAccountByEmail(jira, found.email, async () => found.name);
  }

  return { matches, fetchIdentity, fetchAccount };
}

export type EmailMatcher = ReturnType<typeof createEmailMatcher>;
