import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Clock, Store } from '../../base/ports';
import { createCache } from '../../base/runtime/cache';
import {
  type AccountId,
  type SlackTeamId,
  type SlackUserId,
  toAccountId,
  toSlackUserId,
} from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { inChunks, inParallelUpTo } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { SlackClient } from '../../clients/slack/client';
import { type AccountSearch, findAccountsByEmails } from './account-search';
import { normalizeEmail, slackUserKey } from './core/identity';
import type { SlackMember } from './core/model';
import type { Links } from './links';
import { createPersonCache } from './person-cache';

export type MemberAccountDeps = {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  jira: Pick<Jira, 'fetchEmails' | 'searchAccounts' | 'mayBrowseUsers'>;
  people: { readonly links: Pick<Links, 'loadByUsers'> };
};

type Client = Pick<SlackClient, 'fetchUser'>;
export type MemberAccount = { readonly user: SlackUserId; readonly account: AccountId };

/** The code of the error that says that Baton isn't allowed to find out who the members are. */
export const MEMBERS_HIDDEN = 'members-hidden';
/** Each group is cached by itself, so a retry after a rate limit has less to do. */
const GROUP_SIZE = 10;
const GROUPS_AT_ONCE = 3;

const cacheEntry = z.object({
  members: z.array(
    z.object({
      user: z.pipe(z.string(), z.transform(toSlackUserId)),
      account: z.pipe(z.string(), z.transform(toAccountId)),
    }),
  ),
});

/**
 * Finds the Atlassian accounts of a channel's members, and leaves out bots and people without one. A guest or an
 * unconfirmed address counts here, although neither may act in Slack, because such a member still reads the channel.
 */
export function createMemberAccounts({ store, clock, jira, people }: MemberAccountDeps) {
  const cache = createCache<{ members: readonly MemberAccount[] }>({ store, clock }, cacheEntry, DAY_MS);
  const matches = createPersonCache({ store, clock });
  const search: AccountSearch = {
    searchAccounts: (text) => jira.searchAccounts(text, 'asApp'),
    async fetchEmails(ids) {
      const emails = await jira.fetchEmails(ids);
      if (emails === undefined) throw new PermanentError(MEMBERS_HIDDEN);
      return emails;
    },
  };

  return async function findAccounts(
    client: Client,
    team: SlackTeamId,
    users: readonly SlackUserId[],
  ): Promise<readonly MemberAccount[]> {
    const groups = inChunks(GROUP_SIZE, users);
    return (await inParallelUpTo(GROUPS_AT_ONCE, groups, (group) => findInGroup(client, team, group))).flat();
  };

  /** All spaces share the result for a day. */
  async function findInGroup(
    client: Client,
    team: SlackTeamId,
    users: readonly SlackUserId[],
  ): Promise<readonly MemberAccount[]> {
    const hash = createHash('sha256')
      .update([team, ...users].join())
      .digest('hex');
    const found = await cache.getOrLoad(`channel-members:${hash}`, async () => {
      const fetchMember = (user: SlackUserId): Promise<SlackMember | undefined> => client.fetchUser(user);
      const members = await inParallelUpTo(GROUP_SIZE, users, fetchMember);
      return { members: await matchAccounts(team, members.filter(isActivePerson)) };
    });
    return found.members;
  }

  async function matchAccounts(team: SlackTeamId, members: readonly SlackMember[]): Promise<readonly MemberAccount[]> {
    const links = await people.links.loadByUsers(members.map(({ id }) => ({ team, user: id })));
    const linkOf = ({ id }: SlackMember): AccountId | undefined => links.get(slackUserKey({ team, user: id }))?.account;
    const unlinked = members.filter((member) => linkOf(member) === undefined);
    const byEmail = await searchByEmail(unlinked);
    const searchResultOf = ({ email }: SlackMember) => (email ? byEmail.get(normalizeEmail(email)) : undefined);

    // Jira's search can miss a hidden address that Baton has matched from the other side, for a message.
    const missed = unlinked.filter((member) => searchResultOf(member) === undefined);
    const earlier = await store.getMany(missed.map(({ id }) => matches.refOfUser({ team, user: id })));
    return members.flatMap((member) => {
      const user = member.id;
      const accounts = [linkOf(member) ?? searchResultOf(member) ?? matches.lastMatch({ team, user }, earlier) ?? []];
      return accounts.flat().map((account) => ({ user, account }));
    });
  }

  /** Throws where a search would find no one, so that the members don't pass for people without an account. */
  async function searchByEmail(members: readonly SlackMember[]): Promise<ReadonlyMap<string, readonly AccountId[]>> {
    if (members.length === 0) return new Map();
    const wanted = members.flatMap(({ email, fullName }) =>
      email ? [{ address: normalizeEmail(email), fetchSlackName: async () => fullName }] : [],
    );
    // Slack can withhold the address of a guest or of a person from another company, but not that of everyone.
    const areEmailsHidden = wanted.length === 0 && members.some(({ kind, stranger }) => kind === 'member' && !stranger);
    if (areEmailsHidden || !(await jira.mayBrowseUsers())) throw new PermanentError(MEMBERS_HIDDEN);
    return findAccountsByEmails(search, wanted);
  }
}

const isActivePerson = (member: SlackMember | undefined): member is SlackMember =>
  member !== undefined && member.kind !== 'bot' && !member.deleted;
