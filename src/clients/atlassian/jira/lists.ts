import * as z from 'zod/mini';
import { outsideList } from '../../../base/outside-lists';
import type { ProductRequest } from '../../../base/ports';
import { PermanentError } from '../../../base/shared/errors';
import { readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls, postJira } from '../calls';
import { throwIfInvalid } from './jql';
import type { AccountKinds } from './people';
import { searchProjects } from './pickers';

const counted = z.object({ count: z.number() });
const totaled = z.object({ total: z.number() });
const project = z.object({ id: z.string(), key: z.string(), name: z.string(), simplified: z.optional(z.boolean()) });
const projectPage = z.object({ values: outsideList(project) });
const managementType = z.object({ simplified: z.optional(z.boolean()) });
/** An odd grant could be one that differs between work items, so it makes the whole scheme unknown. */
const scheme = z.object({
  permissions: z._default(
    z.array(z.object({ permission: z.optional(z.string()), holder: z.optional(z.object({ type: z.string() })) })),
    [],
  ),
});

type AuthMode = 'asUser' | 'asApp';
type ListedProject = z.output<typeof project>;

type CountRequest = {
  readonly as: AuthMode;
  /** At most 1,000. */
  readonly ids: readonly string[];
  readonly projectKeys?: readonly string[];
  /** Leaves out work items that have a security level. */
  readonly isUnrestricted?: boolean;
};

/**
 * `missing` lists the IDs that Jira reported as deleted or hidden. Others may have been silently left out of the count.
 */
export type WorkItemCount = { readonly count: number; readonly missing: readonly string[] };

type CountAttempt = { readonly count: number } | { readonly rejectedIds: readonly string[] };

const COUNT_ATTEMPTS = 3;
/** Permission holder types that are the same for every work item, unlike the reporter or a user field. */
const FIXED_HOLDERS = ['anyone', 'applicationRole', 'group', 'projectLead', 'projectRole', 'user'];
/** Shows a service space's customers their own requests, and only in the portal. */
const PORTAL_HOLDER = 'sd.customer.portal.only';

const toJql = ({ projectKeys, isUnrestricted }: CountRequest, ids: readonly string[]): string =>
  [
    `id in (${ids.join(',')})`,
    ...(projectKeys ? [`project in (${projectKeys.map((key) => JSON.stringify(key)).join(',')})`] : []),
    ...(isUnrestricted ? ['level is EMPTY'] : []),
  ].join(' AND ');

/** The calls behind lists that cover many work items and projects. */
export function jiraLists(calls: ProductCalls) {
  /** If Jira rejects the query, returns the IDs in the error. The messages are localized, but the numbers aren't. */
  async function tryToCount(request: CountRequest, ids: readonly string[]): Promise<CountAttempt> {
    if (ids.length === 0) return { count: 0 };
    try {
      const body = await calls[request.as](postJira(['search', 'approximate-count'], { jql: toJql(request, ids) }));
      const matchCount = readOrThrow(counted, body, 'jira count').count;
      // Jira can also answer an invalid query with zero. This turns that into the 400 that is handled below.
      if (matchCount === 0) await throwIfInvalid(calls[request.as], toJql(request, ids));
      return { count: matchCount };
    } catch (error) {
      if (!(error instanceof PermanentError && error.code === 'jira-400')) throw error;
      const numbers = new Set<string>(error.explanation?.match(/\b\d+\b/g));
      return { rejectedIds: ids.filter((id) => numbers.has(id)) };
    }
  }

  return {
    /**
     * Counting costs one REST point in total, while reading costs one per work item. Jira can reject a query that names
     * a deleted or hidden work item, so it is retried without the rejected IDs. Undefined if that doesn't help.
     */
    async countWorkItems(request: CountRequest): Promise<WorkItemCount | undefined> {
      const missing: string[] = [];
      for (let attempt = 0; attempt < COUNT_ATTEMPTS; attempt += 1) {
        const answer = await tryToCount(
          request,
          request.ids.filter((id) => !missing.includes(id)),
        );
        if ('count' in answer) return { count: answer.count, missing };
        if (answer.rejectedIds.length === 0) break;
        missing.push(...answer.rejectedIds);
      }
      return undefined;
    },

    /** Counts as the app. Undefined if Jira rejects the query, as it can if that names a deleted or hidden work item. */
    async countMatches(jql: string): Promise<number | undefined> {
      const body = await calls.asAppUnless(
        ({ status }) => status === 400,
        postJira(['search', 'approximate-count'], { jql }),
      );
      return body === undefined ? undefined : readOrThrow(counted, body, 'jira count').count;
    },

    /**
     * Whether everyone who can browse the project can see all its work items that have no security level. That is so if
     * the permission goes to groups or roles, for example, but not if it goes to each work item's reporter. False if
     * Baton can't read the permission scheme. Passing the project's entry from `listProjects` saves a request.
     */
    async isBrowsedAsWhole(
      projectKey: string,
      listed?: Pick<ListedProject, 'simplified'>,
      { withCustomers }: AccountKinds = {},
    ): Promise<boolean> {
      const fetchUnlessRefused = (request: ProductRequest) =>
        calls.asAppUnless(({ status }) => status >= 400 && status <= 404, request);
      const simplified =
        listed?.simplified ??
        managementType.safeParse(await fetchUnlessRefused(getJira(['project', projectKey]))).data?.simplified;
      // `simplified` is Jira's word for a team-managed project, which restricts work items in other ways.
      if (simplified !== false) return false;
      const body = await fetchUnlessRefused(
        getJira(['project', projectKey, 'permissionscheme'], { expand: 'permissions' }),
      );
      const grants =
        scheme.safeParse(body).data?.permissions.filter(({ permission }) => permission === 'BROWSE_PROJECTS') ?? [];
      // The portal's grant matters only if the caller asks about customers too: Jira may list one among those who can
      // browse the project, although they see only their own requests.
      const holders = grants
        .map(({ holder }) => holder?.type ?? '')
        .filter((type) => withCustomers || type !== PORTAL_HOLDER);
      return holders.length > 0 && holders.every((type) => FIXED_HOLDERS.includes(type));
    },

    /** Counts the projects that Baton can browse. Costs two REST points. */
    async countProjects(): Promise<number> {
      const body = await searchProjects(calls.asApp, { maxResults: 1 });
      return readOrThrow(totaled, body, 'jira projects').total;
    },

    /** The first projects that the caller can browse, by key, at a REST point each. `text` is part of a key or name. */
    async listProjects(
      as: AuthMode,
      { limit, keys, text }: { readonly limit: number; readonly keys?: string; readonly text?: string },
    ): Promise<readonly ListedProject[]> {
      const body = await searchProjects(calls[as], { keys, query: text, maxResults: limit });
      return readOrThrow(projectPage, body, 'jira projects').values.entries;
    },
  };
}
