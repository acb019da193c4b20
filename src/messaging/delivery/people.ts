import type { Ports } from '../../base/ports';
import { type AccountId, isExternal, type PersonId, type SlackTeamId } from '../../base/shared/brand';
import { type LoadersFor, lazyServices, onDemand } from '../../base/shared/lazily';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { AccountSearch } from '../../site/people/account-search';
import type { People, SlackPair } from '../../site/people/core/model';
import type { Directory } from '../../site/people/directory';
import { createPersonCache } from '../../site/people/person-cache';
import type { SlackNames } from '../../site/people/slack-names';
import { isUsable } from '../workspaces/model';
import type { SlackLookupDeps } from './slack-lookups';
import type { NotificationStore } from './store';

type Deps = SlackLookupDeps & { jira: Jira; notifications: NotificationStore };

const LAZY_SERVICES = {
  profiles: async () => (await import('../../site/people/profiles')).createProfiles,
  scheduleRelink: async () => (await import('../../site/people/links')).createRelinkScheduler,
  codes: async () => (await import('../../site/people/link-codes')).createLinkCodes,
};

/**
 * Wires up the services of `site/people/`: accounts, their Slack users, and the links between them. They need the Slack
 * connections, which that layer can't import. `onDemand` and `lazyServices` import a service's code on its first call.
 */
export function createPeople(ports: Ports, deps: Deps) {
  const { jira, connections, notifications } = deps;
  const { workspaces, workspacesAtClick, fetchMember, fetchNameInSlack, findConfirmedUser } = onDemand(async () =>
    (await import('./slack-lookups')).createSlackLookups(ports, deps),
  );
  const pendingRecipients = () => loadPendingRecipients(notifications);
  const knownWorkspaces = async () => (await connections.all()).connections;
  const cache = createPersonCache(ports);
  const { profiles, scheduleRelink, codes } = lazyServices(LAZY_SERVICES, (): object => services);
  const links = onDemand(async () => {
    const { createLinks } = await import('../../site/people/links');
    return createLinks({
      ...ports,
      scheduleRelink,
      knownWorkspaces,
      forget: async (ids, pairs) => {
        const { connections: all } = await connections.all();
        await cache.forget(
          ids,
          pairs,
          all.map(({ team }) => team),
        );
      },
    });
  });
  const services = { ...ports, jira, links, profiles, scheduleRelink, codes };
  // Checks at compile time that `services` has everything that the lazy factories need.
  LAZY_SERVICES satisfies LoadersFor<typeof services>;

  const lazyDirectory = onDemand(async () => {
    const { createDirectory } = await import('../../site/people/directory');
    const { complete, fetchEmails, find, takeTurns, throwIfUnavailable } = createDirectory({
      ...ports,
      jira,
      profiles,
      links,
      workspaces,
      pendingRecipients,
    });
    return { complete, fetchEmails, find, takeTurns, throwIfUnavailable };
  });
  const directory: Directory = {
    refs: cache.refs,
    complete: lazyDirectory.complete,
    fetchEmails: lazyDirectory.fetchEmails,
    find: lazyDirectory.find,
    takeTurns: lazyDirectory.takeTurns,
    throwIfUnavailable: lazyDirectory.throwIfUnavailable,
  };

  /** Asks Slack now, without the cache. Undefined if Slack doesn't answer. */
  async function findDeactivated(users: readonly SlackPair[]): Promise<readonly SlackPair[] | undefined> {
    const { createSlackUserSearch } = await import('../../site/people/slack-user-search');
    return createSlackUserSearch({ ...ports, links }).findDeactivated(await workspaces(), users);
  }

  /** Which of these workspaces were removed, or have lost their access. */
  async function findDisconnected(teams: readonly SlackTeamId[]): Promise<readonly SlackTeamId[]> {
    const usable = (await knownWorkspaces()).filter(isUsable);
    return teams.filter((team) => !usable.some((connection) => connection.team === team));
  }

  /** Reads only the cache, for callers that cannot wait for a lookup. */
  async function loadKnown(ids: readonly AccountId[]): Promise<People> {
    const teams = (await workspaces()).map(({ team }) => team);
    return cache.read(ids, await ports.store.getMany(cache.refs(ids)), teams);
  }

  /** The site's setting for whether a matching email address lets a Slack user act for an account. */
  const actTrust = onDemand(async () => {
    const { createActTrustStore } = await import('../../site/people/trust');
    const { loadActTrust, setActTrust } = createActTrustStore(ports);
    return { loadActTrust, setActTrust };
  });

  /** Returns undefined if administrators don't trust email addresses to identify people. */
  const findSlackUserByEmail = async (email: string, isMemberNeeded = false) =>
    (await actTrust.loadActTrust()) === 'email-match' ? findConfirmedUser(email, isMemberNeeded) : undefined;

  const workspaceNames = async () => {
    const { connections: all } = await connections.all();
    return new Map(all.map(({ team, name }) => [team as string, name]));
  };
  /** Handles the mapping file, with which admins link accounts to Slack users. */
  const mapping = onDemand(async () => {
    const { createMapping } = await import('../../site/people/mapping');
    return createMapping({
      store: ports.store,
      jira: { fetchEmails: jira.fetchEmails, searchAccounts: (text) => jira.searchAccounts(text) },
      profiles,
      links,
      workspaces: async () => {
        const { connections: all } = await connections.all();
        const namesByTeam = new Map(all.map(({ team, name, teamName }) => [team, [name, teamName]]));
        return (await workspaces()).map((workspace) => ({
          ...workspace,
          names: namesByTeam.get(workspace.team) ?? [],
        }));
      },
    });
  });

  const slackNames: SlackNames = async (teams) => {
    const { createSlackNames } = await import('../../site/people/slack-names');
    return createSlackNames({ ...ports, workspaces })(teams);
  };

  /** Searches as the app, because the acting user may not be allowed to see other people. */
  const searchedByApp: AccountSearch = {
    fetchEmails: jira.fetchEmails,
    searchAccounts: (text, kinds) => jira.searchAccounts(text, 'asApp', kinds),
  };
  const resolvePerson = onDemand(async () => {
    const { createPersonResolver } = await import('../../site/people/account-search');
    return createPersonResolver({ store: ports.store, jira: searchedByApp, profiles, fetchNameInSlack });
  });
  /** Finds the account that a Slack user may act for. */
  const trust = onDemand(async () => {
    const { createActTrustStore, createEmailMatcher, createSlackIdentity } = await import('../../site/people/trust');
    const emailMatcher = createEmailMatcher({ jira: searchedByApp, workspaces: workspacesAtClick });
    return createSlackIdentity({
      store: ports.store,
      cache,
      find: directory.find,
      emailMatcher,
      knownWorkspaces,
      setting: createActTrustStore(ports),
    });
  });

  return {
    profiles,
    links,
    directory,
    findDeactivated,
    findDisconnected,
    loadKnown,
    mapping,
    resolvePerson,
    workspaceNames,
    fetchMember,
    fetchNameInSlack,
    findSlackUserByEmail,
    slackNames,
    codes,
    actTrust,
    trust,
  };
}

export type PeopleServices = ReturnType<typeof createPeople>;

/** Enough pages for 1,000 people. The rest are picked up after the first 1,000 have been notified. */
const MAX_PENDING_PAGES = 10;

const isAccount = (id: PersonId | undefined): id is AccountId => id !== undefined && !isExternal(id);

/** People with pending notifications. If there are many, the directory reads Slack's whole member list at once. */
async function loadPendingRecipients(notifications: NotificationStore): Promise<readonly AccountId[]> {
  const recipients: AccountId[] = [];
  let cursor: string | undefined;
  for (let pageNumber = 1; pageNumber <= MAX_PENDING_PAGES; pageNumber += 1) {
    const page = await notifications.list({ status: 'pending', limit: 100, cursor });
    recipients.push(...page.rows.flatMap(({ recipient }) => (isAccount(recipient) ? [recipient] : [])));
    cursor = page.cursor;
    if (cursor === undefined) break;
  }
  return [...new Set(recipients)];
}
