import * as z from 'zod/mini';
import { outsideList, readableEntries } from '../../../base/outside-lists';
import { type AccountId, isFormer } from '../../../base/shared/brand';
import { PermanentError, TransientError } from '../../../base/shared/errors';
import { inChunks, inParallel } from '../../../base/shared/parallel';
import { readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls, postJira } from '../calls';
import { throwIfInvalid } from './jql';
import { accountsOrThrow, grantedIn, inProject } from './people';
import { changelog, toHistory, type WorkItem, type WorkItemHistory, workItem } from './work-items';

const fetched = z.object({ issues: outsideList(workItem), issueErrors: z._default(z.array(z.unknown()), []) });
const searchPage = z.object({
  issues: readableEntries(z.extend(workItem, { changelog: z.optional(changelog) })),
  names: workItem.shape.names,
  schema: workItem.shape.schema,
  nextPageToken: z.nullish(z.string()),
});
const user = z.object({ accountId: z.string() });
const siteFields = readableEntries(
  z.object({
    id: z.string(),
    name: z.string(),
    untranslatedName: z.optional(z.string()),
    schema: z.optional(z.object({ custom: z.optional(z.string()) })),
  }),
);
const project = z.object({
  id: z.string(),
  key: z.string(),
  name: z.string(),
  assigneeType: z.optional(z.string()),
  projectTypeKey: z.optional(z.string()),
});
const status = z.object({
  id: z.string(),
  name: z.string(),
  untranslatedName: z.nullish(z.string()),
  statusCategory: z.object({ key: z.string() }),
});
const statusesByType = readableEntries(z.object({ statuses: readableEntries(status) }));

/** The maximum number of work items that Jira returns with their fields in one call. */
const PAGE_SIZE = 100;
const SLA_FIELD_TYPE = 'com.atlassian.servicedesk:sd-sla-field';

const ROUTING_PERMISSIONS = ['BROWSE_PROJECTS', 'ASSIGN_ISSUES', 'EDIT_ISSUES'] as const;
const ASSIGN_REFUSALS: Readonly<Record<string, AssignOutcome>> = {
  'jira-400': 'not-assignable',
  'jira-404': 'not-found',
};

export type RoutingPermission = (typeof ROUTING_PERMISSIONS)[number];
type AssignOutcome = 'assigned' | 'not-assignable' | 'forbidden' | 'not-found';
type AssignResult = { readonly outcome: AssignOutcome; readonly refusal?: PermanentError };
export type Project = z.infer<typeof project>;
export type ProjectStatus = {
  readonly id: string;
  readonly name: string;
  readonly untranslatedName?: string;
  readonly category: 'new' | 'indeterminate' | 'done';
};

export type WorkItemSearch = {
  readonly jql: string;
  readonly fields: readonly string[];
  readonly limit: number;
  readonly cursor?: string;
  /** Adds `history` to each work item, and the `names` and `schema` that it takes to read it. */
  readonly changelog?: boolean;
  /** Finds only what the current person may see. */
  readonly as?: 'asUser';
};
export type FoundWorkItem = WorkItem & { readonly history?: WorkItemHistory };
/** `cursor` is undefined after the last work item. */
export type FoundWorkItems = { readonly items: readonly FoundWorkItem[]; readonly cursor?: string };

/** The calls that routing makes. They run as the app, unless their name says otherwise. */
export function jiraRouting(calls: ProductCalls) {
  async function fetchChunk(
    wanted: { issueIdsOrKeys: readonly string[]; fields: readonly string[]; properties?: readonly string[] },
    send = calls.asApp,
  ): Promise<readonly WorkItem[]> {
    const body = await send(postJira(['issue', 'bulkfetch'], wanted));
    const { issues, issueErrors } = readOrThrow(fetched, body, 'jira work items');
    // `issueErrors` lists only retriable failures. Throw, because omitting those work items, or odd ones, would
    // make them look deleted.
    if (issueErrors.length > 0 || !issues.isWhole) throw new TransientError('jira bulkfetch incomplete');
    return issues.entries;
  }

  async function searchOnce(search: WorkItemSearch): Promise<FoundWorkItems> {
    const request = postJira(['search', 'jql'], {
      jql: search.jql,
      fields: search.fields,
      maxResults: Math.min(search.limit, PAGE_SIZE),
      nextPageToken: search.cursor,
      expand: search.changelog ? 'names,schema,changelog' : undefined,
    });
    const { issues, names, schema, nextPageToken } = readOrThrow(
      searchPage,
      await calls[search.as ?? 'asApp'](request),
      'jira search',
    );
    if (issues.length === 0 && !nextPageToken) await throwIfInvalid(calls[search.as ?? 'asApp'], search.jql);
    return {
      items: issues.map(({ changelog: changes, ...item }) => ({
        names,
        schema,
        ...item,
        history: changes && toHistory(changes),
      })),
      cursor: nextPageToken ?? undefined,
    };
  }

  return {
    /** Returns work items in no particular order, omitting any that are deleted or hidden from Baton. */
    async fetchWorkItems(
      ids: readonly string[],
      fields: readonly string[],
      properties?: readonly string[],
    ): Promise<readonly WorkItem[]> {
      const chunks = inChunks(PAGE_SIZE, [...new Set(ids)]);
      return (await inParallel(chunks, (chunk) => fetchChunk({ issueIdsOrKeys: chunk, fields, properties }))).flat();
    },

    /** Takes at most 100 ids. Omits work items that the current person may not see. */
    fetchWorkItemsAsUser: async (ids: readonly string[], fields: readonly string[]): Promise<readonly WorkItem[]> =>
      ids.length === 0 ? [] : fetchChunk({ issueIdsOrKeys: ids, fields }, calls.asUser),

    /** Reads as many pages as needed to reach `limit`. Jira's search index can lag behind recent changes. */
    async searchWorkItems(search: WorkItemSearch): Promise<FoundWorkItems> {
      const items: FoundWorkItem[] = [];
      let { cursor } = search;
      do {
        const page = await searchOnce({ ...search, cursor, limit: search.limit - items.length });
        items.push(...page.items);
        cursor = page.cursor;
      } while (cursor !== undefined && items.length < search.limit);
      return { items, cursor };
    },

    /** Checks one person at a time, because without an account id Jira only searches the site's first 1,000 users. */
    async isAssignable(projectKey: string, accountId: AccountId): Promise<boolean> {
      if (isFormer(accountId)) return false;
      const request = getJira(['user', 'assignable', 'search'], { project: projectKey, accountId });
      const body = (await calls.asAppIfFound(request)) ?? [];
      return accountsOrThrow(user, body, 'jira assignable users').some((each) => each.accountId === accountId);
    },

    /** Clears the assignee if `account` is undefined. An unknown refusal counts as `forbidden`. */
    async assign(id: string, account: AccountId | undefined): Promise<AssignResult> {
      const path = ['rest', 'api', '3', 'issue', id, 'assignee'];
      try {
        await calls.asApp({ method: 'PUT', path, body: { accountId: account ?? null } });
        return { outcome: 'assigned' };
      } catch (refusal) {
        if (!(refusal instanceof PermanentError)) throw refusal;
        return { outcome: ASSIGN_REFUSALS[refusal.code] ?? 'forbidden', refusal };
      }
    },

    /** Reports every routing permission as missing if the project is deleted or hidden from Baton. */
    async fetchMissingPermissions(idOrKey: string): Promise<readonly RoutingPermission[]> {
      const where = inProject(idOrKey);
      const permissions = ROUTING_PERMISSIONS.join(',');
      const granted = grantedIn(await calls.asAppIfFound(getJira(['mypermissions'], { permissions, ...where })));
      return ROUTING_PERMISSIONS.filter((each) => !granted.includes(each));
    },

    /** Returns undefined if the project is deleted or hidden from Baton. */
    async fetchProject(idOrKey: string): Promise<Project | undefined> {
      const body = await calls.asAppIfFound(getJira(['project', idOrKey]));
      return body === undefined ? undefined : readOrThrow(project, body, 'jira project');
    },

    /** Returns the ids of the "Flagged" field, which sites without boards don't have, and of the SLA fields. */
    async fetchRoutingFields(): Promise<{ readonly flagField?: string; readonly slaFields: readonly string[] }> {
      const all = readOrThrow(siteFields, await calls.asApp(getJira(['field'])), 'jira fields');
      return {
        flagField: all.find(({ name, untranslatedName = name }) => untranslatedName === 'Flagged')?.id,
        slaFields: all.filter(({ schema }) => schema?.custom === SLA_FIELD_TYPE).map(({ id }) => id),
      };
    },

    /** Returns the distinct statuses across all work types. Empty if the project is deleted or hidden from Baton. */
    async fetchStatuses(idOrKey: string): Promise<readonly ProjectStatus[]> {
      const body = (await calls.asAppIfFound(getJira(['project', idOrKey, 'statuses']))) ?? [];
      const all = readOrThrow(statusesByType, body, 'jira statuses').flatMap(({ statuses }) => statuses);
      return [...new Map(all.map((each) => [each.id, toStatus(each)])).values()];
    },
  };
}

/** Old sites can have statuses without a category. Such statuses are treated as not started. */
const toStatus = ({ id, name, untranslatedName, statusCategory: { key } }: z.infer<typeof status>): ProjectStatus => ({
  id,
  name,
  untranslatedName: untranslatedName ?? undefined,
  category: key === 'done' || key === 'indeterminate' ? key : 'new',
});
