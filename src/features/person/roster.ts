import { type AccountId, accountsAmong } from '../../base/shared/brand';
import { DAY_MS, SKIP_CACHE } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import type { AccountKinds } from '../../clients/atlassian/jira/people';
import { WORKSPACE_GONE } from '../../messaging/core/cut-off';
import type { Notification } from '../../messaging/core/model';
import { MISSES } from '../../site/people/person-cache';
import type { Profile } from '../../site/people/profiles';
import type { SlackViews } from '../linked-accounts/slack-views';
import type { Services } from '../module';
import type { InactivePerson, PeopleAttention, PeopleFilter, PeoplePage, PeopleRow } from './contract';
import {
  type Account,
  alphabetically,
  byPerson,
  countPlaces,
  cursorAt,
  isAdmittedCustomer,
  isAfter,
  isInactive,
  matches,
  toAccount,
} from './core/roster';
import type { Mention, Mentions } from './engine';

/**
 * The roster is everyone Baton knows: people on whom an approval, definition, or pool depends (their `mentions`),
 * people with a link to Slack, and recent recipients. It starts from Baton's records, because Jira's search leaves out
 * deactivated accounts. `isCut` always means that a limit was reached, so the result may be incomplete.
 */

type Deps = Pick<Services, 'clock' | 'profiles' | 'notifications' | 'people' | 'jira'> & {
  listMentions: () => Promise<Mentions>;
  fetchSlackViews: SlackViews;
};

type Search = { readonly text?: string; readonly filter?: PeopleFilter; readonly cursor?: string };
/** With `recheck`, the people who have mentions bypass the cache, unless there are more than `MAX_RECHECKED`. */
type SearchOptions = { readonly recheck?: boolean; readonly kinds?: AccountKinds };
type Accounts = { readonly accounts: readonly Account[]; readonly isCut: boolean };

const PAGE_SIZE = 50;
/** Each account that isn't cached costs two REST points, and two more to find it in Slack. */
const MAX_LOOKUPS = 200;
/** Jira doesn't report deactivations. It is cheap enough to recheck up to this many people every time. */
const MAX_RECHECKED = 50;
const MAX_LINK_PAGES = 10;
const RECENT_MESSAGES = 100;
const RECENT_MS = 7 * DAY_MS;

const recipientsOf = (rows: readonly Notification[]): readonly AccountId[] =>
  accountsAmong(rows.map(({ recipient }) => recipient));

export function createRoster({ clock, profiles, notifications, people, jira, listMentions, fetchSlackViews }: Deps) {
  async function tryFetchProfiles(
    ids: readonly AccountId[],
    maxAgeMs?: number,
  ): Promise<ReadonlyMap<AccountId, Profile>> {
    return (await unlessRefused(profiles.fetchByIds(ids, maxAgeMs))) ?? new Map();
  }

  /** Returns the cached accounts and up to `MAX_LOOKUPS` others. First refreshes `rechecked`, if they are few. */
  async function fetchAccounts(wanted: readonly AccountId[], rechecked: readonly AccountId[] = []): Promise<Accounts> {
    if (rechecked.length <= MAX_RECHECKED) await tryFetchProfiles(rechecked, SKIP_CACHE);
    const ids = [...new Set(wanted)];
    const cached = new Map((await profiles.loadCached(ids)).map((profile) => [profile.accountId, profile]));
    const missing = ids.filter((id) => !cached.has(id));
    const idsToFetch = missing.slice(0, MAX_LOOKUPS);
    const found = await tryFetchProfiles(idsToFetch);
    const accounts = [...cached.keys(), ...idsToFetch].map((id) => toAccount(id, cached.get(id) ?? found.get(id)));
    return { accounts: accounts.sort(alphabetically), isCut: missing.length > idsToFetch.length };
  }

  async function loadLinkedAccounts(): Promise<{ readonly ids: readonly AccountId[]; readonly isCut: boolean }> {
    const ids: AccountId[] = [];
    let cursor: string | undefined;
    for (let pages = 0; pages === 0 || (cursor !== undefined && pages < MAX_LINK_PAGES); pages += 1) {
      const page = await people.links.list(cursor);
      ids.push(...page.links.map(({ account }) => account));
      cursor = page.cursor;
    }
    return { ids, isCut: cursor !== undefined };
  }

  /** People who were recently emailed because Baton couldn't find their Slack user. */
  async function loadEmailedAccounts(): Promise<readonly AccountId[]> {
    const page = await notifications.list({ status: 'fallen-back', limit: RECENT_MESSAGES });
    return recipientsOf(
      page.rows.filter((row) => wasEmailedForLackOfSlackUser(row) && clock.now() - row.createdAt < RECENT_MS),
    );
  }

  /** Combines the people known to Baton with Jira's search results for the text. */
  async function search(text: string, { recheck = false, kinds }: SearchOptions = {}) {
    const inJira = text === '' ? [] : await jira.searchAccounts(text, 'asUser', kinds);
    const [dependencies, links, recentMessages, notFoundInSlack] = await Promise.all([
      listMentions(),
      loadLinkedAccounts(),
      notifications.list({ limit: RECENT_MESSAGES }),
      loadEmailedAccounts(),
    ]);
    const mentions = byPerson(dependencies.mentions);
    const { accounts, isCut } = await fetchAccounts(
      [...inJira, ...mentions.keys(), ...notFoundInSlack, ...recipientsOf(recentMessages.rows), ...links.ids],
      recheck ? [...mentions.keys()] : [],
    );
    return {
      accounts: accounts.filter((account) => matches(account, text) || inJira.includes(account.accountId)),
      mentions,
      notFoundInSlack,
      recentMessages: recentMessages.rows,
      isCut: isCut || dependencies.isCut || links.isCut,
    };
  }

  async function list({ text = '', filter, cursor }: Search): Promise<PeoplePage> {
    const isInitialPage = text === '' && cursor === undefined;
    const { accounts, mentions, isCut } = await search(text, { recheck: isInitialPage });
    const remaining = accounts
      .filter((account) => cursor === undefined || isAfter(cursor, account))
      .filter((account) => hasStatusFor(filter, account));
    // The `no-slack` filter can only be applied after the lookup in Slack, so it starts from a larger page.
    const page = remaining.slice(0, filter === 'no-slack' ? MAX_LOOKUPS : PAGE_SIZE);
    const slackOf = await fetchSlackViews(page.map(({ accountId }) => accountId));
    const rows = page.map(
      (account): PeopleRow => ({
        ...account,
        ...countPlaces(account, mentions.get(account.accountId)),
        slack: slackOf(account.accountId),
      }),
    );
    const last = remaining.length > page.length ? page.at(-1) : undefined;
    return {
      rows: filter === 'no-slack' ? rows.filter(hasNoSlackUser) : rows,
      cursor: last && cursorAt(last),
      isCut,
    };
  }

  /**
   * Finds the inactive people on whom something depends, and the recent recipients whom Baton can't find in Slack.
   * `only` saves REST points: of the people with mentions, it checks just those listed and those cached as inactive.
   */
  async function findNeedingAttention(only?: readonly string[]): Promise<PeopleAttention> {
    const [dependencies, notFoundInSlack] = await Promise.all([listMentions(), loadEmailedAccounts()]);
    // A deactivated member of a pool's group needs no attention: routing skips them, and the group is Jira's.
    const mentions = byPerson(dependencies.mentions.filter(({ kind }) => kind !== 'pool-group'));
    const mentioned = [...mentions.keys()];
    const cached = await profiles.loadCached(only ? mentioned : []);
    const cachedAsInactive = cached.filter(({ active }) => !active).map(({ accountId }) => accountId);
    const checked = mentioned.filter((id) => only === undefined || only.includes(id) || cachedAsInactive.includes(id));
    const unchecked = only && mentioned.filter((id) => !checked.includes(id));
    const { accounts, isCut } = await fetchAccounts([...checked, ...notFoundInSlack], checked);
    const inactive = accounts
      .filter(isInactive)
      .flatMap((account) => toInactivePerson(account, mentions.get(account.accountId)) ?? []);

    const emailed = accounts.filter(
      ({ accountId, status }) => status === 'active' && notFoundInSlack.includes(accountId),
    );
    const inSlack = await people.directory.find(emailed.map(({ accountId }) => accountId));
    const withoutSlack = emailed.filter(({ accountId }) => {
      const slack = inSlack.get(accountId)?.slack;
      return slack?.type === 'none' && slack.reason !== 'not-connected';
    });
    return { inactive, withoutSlack, unchecked, isCut: isCut || dependencies.isCut };
  }

  return {
    search,
    list,
    findNeedingAttention,
    /** Always asks Jira. */
    fetchAccount: async (id: AccountId): Promise<Account> =>
      toAccount(id, (await tryFetchProfiles([id], SKIP_CACHE)).get(id)),
  };
}

export type PeopleRoster = ReturnType<typeof createRoster>;

function wasEmailedForLackOfSlackUser({ progress }: Notification): boolean {
  if (progress.status !== 'fallen-back' || progress.reason === 'not-connected') return false;
  return progress.reason === WORKSPACE_GONE || MISSES.some((reason) => reason === progress.reason);
}

function hasStatusFor(filter: PeopleFilter | undefined, account: Account): boolean {
  if (filter === undefined) return true;
  return filter === 'deactivated' ? isInactive(account) : !isInactive(account);
}

const hasNoSlackUser = ({ slack: view }: PeopleRow): boolean => view.slack === undefined || view.reason !== undefined;

/** Returns undefined if nothing needs the account to be active. */
function toInactivePerson(account: Account, mentions: readonly Mention[] = []): InactivePerson | undefined {
  const affected = mentions.filter((mention) => !isAdmittedCustomer(account, mention));
  if (affected.length === 0) return undefined;
  const stopped = affected.filter(({ isEssential }) => isEssential).map(({ id }) => id);
  return { ...account, ...countPlaces(account, affected), stopped };
}
