import type { Store } from '../../../src/base/ports';
import { type AccountId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import { isSamePair, slackUserKey } from '../../../src/site/people/core/identity';
import type { Link, SlackMember } from '../../../src/site/people/core/model';
import { createDirectory } from '../../../src/site/people/directory';
import type { Profile } from '../../../src/site/people/profiles';
import type { SearchedWorkspace } from '../../../src/site/people/slack-members';
import { fakeClock, fakeLog } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

export const emailOf = (id: string) => `${id}@lighthouse.example`;
export const userOf = (id: string) => toSlackUserId(`U-${id}`);

/** A workspace member whose id is derived from the email. */
export const member = (email: string, more: Partial<SlackMember> = {}): SlackMember => ({
  id: userOf(email.split('@')[0] ?? ''),
  team: undefined,
  kind: 'member',
  deleted: false,
  stranger: false,
  email,
  emailConfirmed: true,
  enterprise: undefined,
  ...more,
});

export type Setting = {
  teams?: readonly string[];
  /** The organization of all workspaces. */
  enterprise?: string;
  /** Accounts without an email in Jira. */
  withoutEmail?: readonly AccountId[];
  /** Emails that differ from the default. */
  emails?: ReadonlyMap<AccountId, string>;
  /** Accounts that no workspace has. `onlyIn` maps an account to the only workspace that has it. */
  notInSlack?: readonly AccountId[];
  onlyIn?: ReadonlyMap<AccountId, string>;
  members?: ReadonlyMap<AccountId, Partial<SlackMember>>;
  /** Overrides for all members of a workspace, by workspace ID. */
  membersIn?: Readonly<Record<string, Partial<SlackMember>>>;
  jira?: Error;
  /** Jira refuses to give this app any emails. */
  emailsRefused?: boolean;
  /** An error that Slack returns for one account. */
  slack?: readonly [AccountId, Error];
  /** An error that Slack returns for the member list. */
  list?: Error;
  /** The accounts in Slack's member list. All of them are on its first page. */
  listed?: readonly AccountId[];
  pages?: number;
  links?: readonly Link[];
  waiting?: readonly AccountId[];
  /** Runs during a lookup. */
  meanwhile?: () => void;
  /** Lookups that succeed before Slack starts rate limiting. */
  lookups?: { left: number; error: Error };
};

/** Each directory represents one invocation. The data in Jira and Slack can change during a test. */
export function givenDirectory(first: Setting = {}) {
  const clock = fakeClock();
  const log = fakeLog();
  const written: { key: string; value: unknown; ttlSeconds: number }[] = [];
  const asked = {
    emails: [] as number[],
    names: [] as number[],
    slack: [] as string[],
    lists: 0,
    links: [] as number[],
  };
  let setting = first;
  /** When the current rate limit ends. All invocations share this value. */
  let pausedUntil = 0;
  const refuse = (error: Error | undefined): never => {
    if (error instanceof TransientError) pausedUntil = clock.now() + (error.retryAfterMs ?? 0);
    throw error;
  };

  const memory = createMemoryStore({ clock });
  const store: Store = {
    ...memory,
    async setMany(entries, ttlSeconds) {
      written.push(...entries.map((entry) => ({ ...entry, ttlSeconds })));
      await memory.setMany(entries, ttlSeconds);
    },
  };
  const addressOf = (id: AccountId) => setting.emails?.get(id) ?? emailOf(id);
  const isKnownIn = (team: string, id: AccountId) =>
    !setting.notInSlack?.includes(id) && (setting.onlyIn?.get(id) ?? team) === team;

  function workspace(team: string): SearchedWorkspace {
    const memberOf = (id: AccountId) =>
      member(emailOf(id), { ...setting.members?.get(id), ...setting.membersIn?.[team] });
    return {
      team: toSlackTeamId(team),
      enterprise: setting.enterprise,
      waitMs: async () => Math.max(pausedUntil - clock.now(), 0),
      async fetchUserByEmail(email) {
        asked.slack.push(email);
        setting.meanwhile?.();
        const [id, error] = setting.slack ?? [];
        const whose = email.toLowerCase().split('@')[0] as AccountId;
        if (id === whose) refuse(error);
        if (setting.lookups !== undefined && --setting.lookups.left < 0) refuse(setting.lookups.error);
        return isKnownIn(team, whose) ? memberOf(whose) : undefined;
      },
      fetchUser: async () => undefined,
      async listUsers(cursor) {
        asked.lists += 1;
        if (setting.list !== undefined) throw setting.list;
        const page = Number(cursor ?? 1);
        const items = page === 1 ? (setting.listed ?? []).filter((id) => isKnownIn(team, id)).map(memberOf) : [];
        return { items, cursor: page < (setting.pages ?? 1) ? String(page + 1) : undefined };
      },
    };
  }

  const directory = () =>
    createDirectory({
      store,
      clock,
      log,
      wait: async () => {},
      jira: {
        async fetchEmails(ids) {
          asked.emails.push(ids.length);
          if (setting.jira !== undefined) throw setting.jira;
          if (setting.emailsRefused) return undefined;
          return new Map(ids.filter((id) => !setting.withoutEmail?.includes(id)).map((id) => [id, addressOf(id)]));
        },
      },
      profiles: {
        async fetchByIds(ids) {
          asked.names.push(ids.length);
          if (setting.jira !== undefined) throw setting.jira;
          return new Map(
            ids.map((id): [AccountId, Profile] => [id, { accountId: id, name: `Name of ${id}`, active: true }]),
          );
        },
      },
      links: {
        loadByAccounts: async (ids) =>
          new Map(
            (setting.links ?? []).filter(({ account }) => ids.includes(account)).map((each) => [each.account, each]),
          ),
        async loadByUsers(pairs) {
          asked.links.push(pairs.length);
          return new Map(
            (setting.links ?? [])
              .filter((link) => pairs.some((pair) => isSamePair(pair, link)))
              .map((each) => [slackUserKey(each), each]),
          );
        },
      },
      workspaces: async () => (setting.teams ?? ['T1']).map(workspace),
      ...(first.waiting === undefined ? {} : { pendingRecipients: async () => setting.waiting ?? [] }),
    });

  return {
    clock,
    log,
    store,
    written,
    asked,
    directory,
    change(next: Setting) {
      setting = next;
    },
    people: (...ids: AccountId[]) => directory().find(ids),
    complete: (ids: readonly AccountId[], values: ReadonlyMap<string, unknown>) => directory().complete(ids, values),
  };
}
