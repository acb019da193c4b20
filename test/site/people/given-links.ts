import { type AccountId, type SlackUserId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import type { KnownWorkspace, People, SlackMember, SlackPair } from '../../../src/site/people/core/model';
import type { Directory } from '../../../src/site/people/directory';
import { createLinkCodes } from '../../../src/site/people/link-codes';
import { createLinks, createRelinkScheduler } from '../../../src/site/people/links';
import { createPersonCache } from '../../../src/site/people/person-cache';
import { createActTrustStore, createEmailMatcher, createSlackIdentity } from '../../../src/site/people/trust';
import { fakeClock, fakeLog, fakeQueue } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { member } from './given-directory';

export const T1 = toSlackTeamId('T1');
export const pairOf = (user: string, team = 'T1'): SlackPair => ({
  team: toSlackTeamId(team),
  user: toSlackUserId(user),
});

const memberWith = (id: SlackUserId, email: string | undefined): SlackMember | undefined =>
  email === undefined ? undefined : member(email, { id });

/** Creates the link, code and trust services on one shared store. */
export function givenLinks({
  find,
  workspaces = [],
}: {
  find?: Directory['find'];
  workspaces?: readonly KnownWorkspace[];
} = {}) {
  const knownWorkspaces = async () => workspaces;
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const queue = fakeQueue();
  const scheduleRelink = createRelinkScheduler({ store, clock, queue, log: fakeLog() });
  let made = 0;
  const ids = { next: (prefix: string) => `${prefix}-${++made}` };
  const cache = createPersonCache({ store, clock });
  const forget = (ids: readonly AccountId[], pairs: readonly SlackPair[]) => cache.forget(ids, pairs, [T1]);
  const links = createLinks({ store, clock, correlation: 'c-1', forget, scheduleRelink, knownWorkspaces });
  /** Slack users that are found by email. */
  const present = new Map<AccountId, SlackPair>();
  const findPresent = async (ids: readonly AccountId[]): Promise<People> =>
    new Map(
      ids.flatMap((accountId) => {
        const pair = present.get(accountId);
        return pair === undefined ? [] : [[accountId, { accountId, slack: { type: 'user', ...pair } }] as const];
      }),
    );
  const setting = createActTrustStore({ store, clock, correlation: 'c-1' });
  /** Current emails in Jira and Slack. */
  const addresses = { ofAccount: new Map<AccountId, string>(), ofUser: new Map<string, string>() };
  /** The Jira searches made to identify a Slack user who clicked. */
  const searched: string[] = [];
  const emailMatcher = createEmailMatcher({
    jira: {
      fetchEmails: async (ids) => new Map([...addresses.ofAccount].filter(([id]) => ids.includes(id))),
      async searchAccounts(text) {
        searched.push(text);
        return [...addresses.ofAccount].flatMap(([id, email]) => (email === text ? [id] : []));
      },
    },
    workspaces: async () => [{ team: T1, fetchUser: async (user) => memberWith(user, addresses.ofUser.get(user)) }],
  });
  const trust = createSlackIdentity({
    store,
    cache,
    find: find ?? findPresent,
    emailMatcher,
    setting,
    knownWorkspaces,
  });
  const codes = createLinkCodes({ store, clock, ids, links });

  return {
    clock,
    store,
    queue,
    scheduleRelink,
    cache,
    links,
    trust: { ...trust, ...setting },
    addresses,
    searched,
    codes,
    present,
    verify: (account: AccountId, pair: SlackPair) => links.link({ account, ...pair, trust: 'verified', by: account }),
    map: (account: AccountId, pair: SlackPair, by: AccountId) => links.link({ account, ...pair, trust: 'admin', by }),
    audited: () => [...store.all('audit').values()].map((value) => (value as { data: { event: unknown } }).data.event),
  };
}
