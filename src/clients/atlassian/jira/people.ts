import * as z from 'zod/mini';
import {
  findOrRuleOut,
  outsideList,
  readableEntries,
  readableMembers,
  wholeOrThrow,
} from '../../../base/outside-lists';
import type { ProductApi, ProductRequest, ProductResponse } from '../../../base/ports';
import { type AccountId, isFormer, toAccountId } from '../../../base/shared/brand';
import { inChunks, inParallel } from '../../../base/shared/parallel';
import { asRecord, readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls, postJira } from '../calls';

/**
 * Reads accounts and their permissions. When Baton erases a closed account, it replaces the ID with a placeholder,
 * which `isFormer` recognizes. Jira doesn't know such IDs, so they are answered here without a request.
 */

/**
 * The answer about some accounts, in which a deleted or unknown one is `null`. Any other odd entry may be a person who
 * would pass for gone, so it makes the answer unknown.
 */
export function accountsOrThrow<T>(account: z.ZodMiniType<T>, list: unknown, what: string): readonly T[] {
  return wholeOrThrow(readOrThrow(outsideList(z.nullable(account)), list, what)).flatMap((each) => each ?? []);
}

const email = z.object({ accountId: z.string(), email: z.nullish(z.string()) });
const myself = z.object({ accountId: z.pipe(z.string(), z.transform(toAccountId)) });
const user = z.object({
  accountId: z.pipe(z.string(), z.transform(toAccountId)),
  displayName: z.catch(z.string(), ''),
  active: z.optional(z.boolean()),
  accountType: z._default(z.string(), 'atlassian'),
  timeZone: z.catch(z.nullish(z.string()), undefined),
});
const licensed = z.object({ applicationRoles: z.object({ size: z.number() }) });
const grants = z.object({ globalPermissions: outsideList(z.string()) });
const projectGrants = z.object({
  projectPermissions: readableEntries(z.object({ projects: readableEntries(z.number()) })),
});
const permissions = z.object({ permissions: readableMembers(z.object({ havePermission: z.boolean() })) });

/** Returns the permissions granted in a `mypermissions` response, or none if Jira refused the request. */
export function grantedIn(body: unknown): readonly string[] {
  if (body === undefined) return [];
  const byKey = readOrThrow(permissions, body, 'jira permissions').permissions;
  return Object.keys(byKey).filter((key) => byKey[key]?.havePermission);
}

/**
 * Wraps Jira's API, and calls `onNoAdmin` whenever a `mypermissions` response shows that the current person is not a
 * Jira admin, whichever feature asked. A failed or refused request doesn't count.
 */
export const reportingNoAdmin = (api: ProductApi, onNoAdmin: () => Promise<void>): ProductApi => ({
  asApp: (request) => api.asApp(request),
  async asUser(request) {
    const response = await api.asUser(request);
    if (deniesAdmin(request, response)) await onNoAdmin();
    return response;
  },
});

function deniesAdmin({ path }: ProductRequest, { status, body }: ProductResponse): boolean {
  if (path.at(-1) !== 'mypermissions' || status !== 200) return false;
  return permissions.safeParse(body).data?.permissions.ADMINISTER?.havePermission === false;
}

/** Builds the `mypermissions` query for one project. */
export const inProject = (idOrKey: string): Readonly<Record<string, string>> =>
  /^\d+$/.test(idOrKey) ? { projectId: idOrKey } : { projectKey: idOrKey };

/** The permissions that decide what a space's admin may put into a definition. */
const SPACE_PERMISSIONS = [
  'ADMINISTER',
  'ADMINISTER_PROJECTS',
  'USER_PICKER',
  'EDIT_ISSUES',
  'ASSIGN_ISSUES',
  'TRANSITION_ISSUES',
  'ADD_COMMENTS',
] as const;
export type ProjectPermission = (typeof SPACE_PERMISSIONS)[number];

/** Jira Service Management customers see only the portal, so they can't open work items or pages. */
const NOT_MEMBERS = ['app', 'customer'];

/**
 * Customer accounts are normally left out. Set `withCustomers` if the person doesn't have to open the work item or
 * page, such as a requester.
 */
export type AccountKinds = { readonly withCustomers?: boolean };

/** Jira returns 400 if the app is not approved to read emails, and 503 if the feature is not enabled. */
const refusesEmails = ({ status, body }: ProductResponse): boolean =>
  [400, 401, 403].includes(status) || (status === 503 && /not (currently )?enabled/i.test(JSON.stringify(body) ?? ''));

/** The account ids of one bulk request must fit into its URL. */
const MAX_BULK_ACCOUNTS = 50;
const MAX_RESULTS = 20;
const MAX_CHECKED_PROJECTS = 1_000;

export function jiraPeople(calls: ProductCalls) {
  function bulkRequest(path: readonly string[], ids: readonly AccountId[]): ProductRequest {
    if (ids.length > MAX_BULK_ACCOUNTS)
      throw new RangeError(`at most ${MAX_BULK_ACCOUNTS} people in one lookup, not ${ids.length}`);
    const { query = [], ...request } = getJira(path, { maxResults: MAX_BULK_ACCOUNTS });
    return {
      ...request,
      query: [...ids.filter((id) => !isFormer(id)).map((id) => ['accountId', id] as const), ...query],
    };
  }

  /** Finds active people whose name or email resembles the text, among those that the caller may see. */
  async function search(text: string, as: 'asUser' | 'asApp', { withCustomers }: AccountKinds = {}) {
    const types = withCustomers ? ['atlassian', 'customer'] : ['atlassian'];
    const body = await calls[as](getJira(['user', 'search'], { query: text, maxResults: MAX_RESULTS }));
    return readOrThrow(readableEntries(user), body, 'jira users')
      .filter(({ accountType, active }) => active !== false && types.includes(accountType))
      .map(({ accountId, displayName }) => ({ accountId, name: displayName }));
  }

  async function isReader(where: Readonly<Record<string, string>>, accountId: AccountId): Promise<boolean | undefined> {
    if (isFormer(accountId)) return false;
    const body = await calls.asAppIfFound(getJira(['user', 'viewissue', 'search'], { ...where, accountId }));
    if (body === undefined) return undefined;
    return accountsOrThrow(user, body, 'jira readers').some(
      (reader) => reader.accountId === accountId && reader.active !== false,
    );
  }

  /** Whether the current person has a permission. */
  async function hasPermission(permission: string, where: Readonly<Record<string, string>> = {}): Promise<boolean> {
    const body = await calls.asUserIfVisible(getJira(['mypermissions'], { permissions: permission, ...where }));
    return grantedIn(body).includes(permission);
  }

  return {
    /**
     * Returns emails regardless of profile visibility, or undefined if Jira refuses to give this app any. Accounts
     * without an email are omitted. Never store or log the result.
     */
    async fetchEmails(ids: readonly AccountId[]): Promise<ReadonlyMap<string, string> | undefined> {
      const chunks = inChunks(
        MAX_BULK_ACCOUNTS,
        ids.filter((id) => !isFormer(id)),
      );
      const bodies = await inParallel(chunks, (chunk) =>
        calls.asAppUnless(refusesEmails, bulkRequest(['user', 'email', 'bulk'], chunk)),
      );
      if (bodies.includes(undefined)) return undefined;
      // Jira documents a single object but returns a list.
      const found = bodies.flatMap((body) => accountsOrThrow(email, [body].flat(), 'jira email addresses'));
      return new Map(found.flatMap((entry) => (entry.email ? [[entry.accountId, entry.email]] : [])));
    },

    /** The account that Baton itself acts as. */
    async fetchOwnAccount(): Promise<AccountId> {
      return readOrThrow(myself, await calls.asApp(getJira(['myself'])), 'jira account of this app').accountId;
    },

    /** Accepts at most 50 ids. Omits unknown accounts, and reports apps and customers as inactive. */
    async fetchProfiles(ids: readonly AccountId[]) {
      const former = ids.filter(isFormer).map((accountId) => ({ accountId, name: 'Former user', active: false }));
      if (former.length === ids.length) return former;
      const body = await calls.asApp(bulkRequest(['user', 'bulk'], ids));
      const values = accountsOrThrow(user, asRecord(body).values, 'jira users');
      const profiles = values.map(({ accountId, displayName, active, accountType, timeZone }) => ({
        accountId,
        name: displayName,
        timeZone: timeZone ?? undefined,
        active: active === true && !NOT_MEMBERS.includes(accountType),
        isCustomer: (active === true && accountType === 'customer') || undefined,
      }));
      return [...profiles, ...former];
    },

    /** Whether Baton has "Browse users and groups". Without it, searches for people find no one. */
    async mayBrowseUsers(): Promise<boolean> {
      const body = await calls.asApp(getJira(['mypermissions'], { permissions: 'USER_PICKER' }));
      return grantedIn(body).includes('USER_PICKER');
    },

    /** Whether Jira lists a person as active and able to see a work item. Undefined if Baton can't find the key. */
    mayView: (issueKey: string, accountId: AccountId): Promise<boolean | undefined> =>
      isReader({ issueKey }, accountId),

    /** Like `mayView`, but for a project. Individual work items can still be hidden. */
    mayBrowse: (projectKey: string, accountId: AccountId): Promise<boolean | undefined> =>
      isReader({ projectKey }, accountId),

    /** Whether a person has a license for any of Jira's products. Undefined if Jira doesn't say. */
    async hasLicense(accountId: AccountId): Promise<boolean | undefined> {
      if (isFormer(accountId)) return undefined;
      const request = getJira(['user'], { accountId, expand: 'applicationRoles' });
      const body = await calls.asAppUnless(({ status }) => status === 403 || status === 404, request);
      const roles = licensed.safeParse(body).data?.applicationRoles;
      return roles === undefined ? undefined : roles.size > 0;
    },

    findPeople: (text: string) => search(text, 'asUser'),
    searchAccounts: async (
      text: string,
      as: 'asUser' | 'asApp' = 'asUser',
      kinds?: AccountKinds,
    ): Promise<readonly AccountId[]> => (await search(text, as, kinds)).map(({ accountId }) => accountId),

    /**
     * Returns the current person's permissions on a work item. `isAdmin` is true for Jira admins and for admins of its
     * project.
     */
    async fetchWorkItemRights(issueId: string): Promise<{ isAdmin: boolean; mayAssign: boolean }> {
      const permissions = 'ADMINISTER,ADMINISTER_PROJECTS,ASSIGN_ISSUES';
      const granted = grantedIn(await calls.asUserIfVisible(getJira(['mypermissions'], { permissions, issueId })));
      return {
        isAdmin: granted.some((permission) => permission.startsWith('ADMINISTER')),
        mayAssign: granted.includes('ASSIGN_ISSUES'),
      };
    },
    /**
     * Whether the given account is a Jira admin. Works only if the current person is an admin or is checking
     * themselves. Jira never allows the app itself to check.
     */
    async isOtherAdmin(accountId: AccountId): Promise<boolean> {
      if (isFormer(accountId)) return false;
      const body = await calls.asUser(
        postJira(['permissions', 'check'], { accountId, globalPermissions: ['ADMINISTER'] }),
      );
      const { globalPermissions } = readOrThrow(grants, body, 'jira permissions');
      return findOrRuleOut(globalPermissions, (permission) => permission === 'ADMINISTER') !== undefined;
    },

    /** The current person's permissions in a project. Empty if they can't see it. */
    async fetchProjectPermissions(projectId: string): Promise<readonly ProjectPermission[]> {
      const request = getJira(['mypermissions'], { permissions: SPACE_PERMISSIONS.join(','), projectId });
      const granted = grantedIn(await calls.asUserIfVisible(request));
      return SPACE_PERMISSIONS.filter((permission) => granted.includes(permission));
    },

    /** Those of the projects that the current person administers. */
    async fetchAdministeredProjects(ids: readonly string[]): Promise<readonly string[]> {
      const bodies = await inParallel(inChunks(MAX_CHECKED_PROJECTS, ids), (chunk) => {
        const projectPermissions = [{ permissions: ['ADMINISTER_PROJECTS'], projects: chunk.map(Number) }];
        return calls.asUserIfVisible(postJira(['permissions', 'check'], { projectPermissions }));
      });
      const granted = bodies.flatMap((body) =>
        body === undefined ? [] : readOrThrow(projectGrants, body, 'jira permissions').projectPermissions,
      );
      return granted.flatMap(({ projects }) => projects.map(String));
    },

    isAdmin: () => hasPermission('ADMINISTER'),
    /** If no project is given, checks whether the person administers any project. */
    isProjectAdmin: (idOrKey?: string) =>
      hasPermission('ADMINISTER_PROJECTS', idOrKey === undefined ? {} : inProject(idOrKey)),
  };
}
