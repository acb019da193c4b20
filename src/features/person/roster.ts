import { type AccountId, isExternal } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import type { AccountKinds } from '../../clients/atlassian/jira/people';
import type { Notification } from '../../messaging/core/model';
import { MISSES } from '../../site/people/person-cache';
import type { Profile } from '../../site/people/profiles';
import type { SlackViews } from '../linked-accounts/slack-views';
import type { Services } from '../module';
import type { PeopleAttention, PeopleFilter, PeoplePage, PeopleRow } from './contract';
import {
  type Account,
  alphabetically,
  byPerson,
  countPlaces,
  cursorAt,
  isAfter,
  isInactive,
  isServedBy,
  matches,
  toAccount,
} from './core/roster';
import type { Mentions } from './engine';

type Deps = Pick<Services, 'clock' | 'profiles' | 'notifications' | 'people' | 'jira'> & {
  listMentions: () => Promise<Mentions>;
  fetchSlackViews: SlackViews;
};

type Search = { readonly text?: string; readonly filter?: PeopleFilter; readonly cursor?: string };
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
  rows.flatMap(({ recipient }) => (recipient === undefined || isExternal(recipient) ? [] : [recipient]));

/** Lists the people whom Baton knows. Jira's search leaves out deactivated accounts, so this starts from the records. */
export function createRoster({ clock, profiles, notifications, people, jira, listMentions, fetchSlackViews }: Deps) {
  async function lookUp(ids: readonly AccountId[], maxAgeMs?: number): Promise<ReadonlyMap<AccountId, Profile>> {
    try {
      return await profiles.fetchByIds(ids, maxAgeMs);
    } catch (error) {
      if (error instanceof PermanentError) return new Map();
      throw error;
    }
  }

  /** If too many accounts need a lookup, only the first `MAX_LOOKUPS` are looked up. */
  async function fetchAccounts(wanted: readonly AccountId[], rechecked: readonly AccountId[] = []): Promise<Accounts> {
    if (rechecked.length <= MAX_RECHECKED) await lookUp(rechecked, 0);
    const ids = [...new Set(wanted)];
    const cached = new Map((await profiles.loadCached(ids)).map((each) => [each.accountId, each]));
    const missing = ids.filter((id) => !cached.has(id));
    const asked = missing.slice(0, MAX_LOOKUPS);
    const found = await lookUp(asked);
    const accounts = [...cached.keys(), ...asked].map((id) => toAccount(id, cached.get(id) ?? found.get(id)));
    return { accounts: accounts.sort(alphabetically), isCut: missing.length > asked.length };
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
    const isMiss = ({ progress }: Notification): boolean =>
      progress.status === 'fallen-back' && MISSES.some((each) => each === progress.reason && each !== 'not-connected');
    return recipientsOf(page.rows.filter((row) => isMiss(row) && clock.now() - row.createdAt < RECENT_MS));
  }

  /** Combines the people known to Baton with Jira's search results for the text. */
  async function search(text: string, isRechecked: boolean, kinds?: AccountKinds) {
    const inJira = text === '' ? [] : await jira.searchAccounts(text, 'asUser', kinds);
    const [known, links, recent, missed] = await Promise.all([
      listMentions(),
      loadLinkedAccounts(),
      notifications.list({ limit: RECENT_MESSAGES }),
      loadEmailedAccounts(),
    ]);
    const mentions = byPerson(known.mentions);
    const { accounts, isCut } = await fetchAccounts(
      [...inJira, ...mentions.keys(), ...missed, ...recipientsOf(recent.rows), ...links.ids],
      isRechecked ? [...mentions.keys()] : [],
    );
    return {
      accounts: accounts.filter((each) => matches(each, text) || inJira.includes(each.accountId)),
      mentions,
      missed,
      recent: recent.rows,
      isCut: isCut || known.isCut || links.isCut,
    };
  }

  async function list({ text = '', filter, cursor }: Search): Promise<PeoplePage> {
    const { accounts, mentions, isCut } = await search(text, text === '' && cursor === undefined);
    const left = accounts.filter(
      (each) =>
        (cursor === undefined || isAfter(cursor, each)) &&
        (filter === undefined || isInactive(each) === (filter === 'deactivated')),
    );
    const page = left.slice(0, filter === 'no-slack' ? MAX_LOOKUPS : PAGE_SIZE);
    const slackOf = await fetchSlackViews(page.map(({ accountId }) => accountId));
    const found = page.map(
      (each): PeopleRow => ({
        ...each,
        ...countPlaces(each, mentions.get(each.accountId)),
        slack: slackOf(each.accountId),
      }),
    );
    const last = left.length > page.length ? page.at(-1) : undefined;
    return {
      rows: filter === 'no-slack' ? found.filter(({ slack }) => slack.slack === undefined) : found,
      cursor: last && cursorAt(last),
      isCut,
    };
  }

  /**
   * A deactivated member of a pool's group needs no attention: routing skips them, and they can only be removed in
   * Jira. With `only`, Baton looks up just those people, and the ones who were inactive before.
   */
  async function findNeedingAttention(only?: readonly string[]): Promise<PeopleAttention> {
    const [known, missed] = await Promise.all([listMentions(), loadEmailedAccounts()]);
    const mentions = byPerson(known.mentions.filter(({ kind }) => kind !== 'pool-group'));
    const named = [...mentions.keys()];
    const gone = (await profiles.loadCached(only ? named : [])).flatMap(({ accountId, active }) =>
      active ? [] : [accountId],
    );
    const checked = named.filter((id) => only === undefined || only.includes(id) || gone.includes(id));
    const unchecked = only && named.filter((id) => !checked.includes(id));
    const { accounts, isCut } = await fetchAccounts([...checked, ...missed], checked);
    const inactive = accounts.filter(isInactive).flatMap((each) => {
      const own = mentions.get(each.accountId)?.filter((mention) => !isServedBy(each, mention)) ?? [];
      const stopped = own.flatMap(({ id, isEssential }) => (isEssential ? [id] : []));
      return own.length === 0 ? [] : [{ ...each, ...countPlaces(each, own), stopped }];
    });
    const active = accounts.filter(({ accountId, status }) => status === 'active' && missed.includes(accountId));
    const inSlack = await people.directory.find(active.map(({ accountId }) => accountId));
    const withoutSlack = active.filter(({ accountId }) => inSlack.get(accountId)?.slack.type === 'none');
    return { inactive, withoutSlack, unchecked, isCut: isCut || known.isCut };
  }

  return {
    search,
    list,
    findNeedingAttention,
    /** Always asks Jira. */
    fetchAccount: async (id: AccountId): Promise<Account> => toAccount(id, (await lookUp([id], 0)).get(id)),
  };
}

export type PeopleRoster = ReturnType<typeof createRoster>;
