import * as z from 'zod/mini';
import type { ProductRequest } from '../../../base/ports';
import { type AccountId, toAccountId } from '../../../base/shared/brand';
import { NotConnectedError, PermanentError } from '../../../base/shared/errors';
import { readOrThrow } from '../../../base/shared/parse';
import { getConfluence, type ProductCalls } from '../calls';
import { readAllPages } from './pages';

const space = z.object({ id: z.string(), key: z.string(), name: z.string() });
const spaces = z.object({ results: z.array(space) });
const operation = z.object({ key: z.string(), targetType: z.string() });
const assignment = z.object({ principal: z.object({ type: z.string(), id: z._default(z.string(), '') }), operation });
const permitted = z.object({
  operations: z._default(z.array(z.object({ operation: z.string(), targetType: z.string() })), []),
});

/** Space permissions. Definitions can use all of them except the first. */
const OPERATIONS = {
  'read-space': { key: 'read', targetType: 'space' },
  'administer-space': { key: 'administer', targetType: 'space' },
  'create-page': { key: 'create', targetType: 'page' },
  'delete-page': { key: 'delete', targetType: 'page' },
} as const;

type Space = z.infer<typeof space>;

/**
 * The holders of a permission. `others` are the IDs of access classes, roles and teams, whose members Confluence
 * doesn't list.
 */
export type Principals = {
  readonly users: readonly AccountId[];
  readonly groups: readonly string[];
  readonly others?: readonly string[];
  readonly isCut?: boolean;
};

type SpaceFilter = { readonly type: string } | { readonly keys: string };

type SendRequest = (request: ProductRequest) => Promise<unknown>;

const MAX_SPACE_PAGES = 4;

export function confluenceSpaces(calls: ProductCalls) {
  /** The key can be an alias, in which case the returned space has a different key. */
  async function find(ask: SendRequest, by: 'id' | 'key', value: string): Promise<Space | undefined> {
    const body = await ask(getConfluence(['spaces'], { [`${by}s`]: value }));
    if (body === undefined) return undefined;
    const { results } = readOrThrow(spaces, body, 'confluence spaces');
    const isOneKey = by === 'key' && /^[^,\s]+$/.test(value);
    return results.find((each) => each[by] === value) ?? (isOneKey ? results[0] : undefined);
  }

  async function principalsOf(spaceId: string, permission: keyof typeof OPERATIONS): Promise<Principals> {
    const { key, targetType } = OPERATIONS[permission];
    const path = ['wiki', 'api', 'v2', 'spaces', spaceId, 'permissions'];
    const parse = { item: assignment, what: 'confluence space permissions' };
    // Read all results, because a truncated list would wrongly deny some people access.
    const allowed = (await readAllPages(calls.asApp, { path }, parse, Number.POSITIVE_INFINITY))
      .filter((each) => each.operation.key === key && each.operation.targetType === targetType)
      .map(({ principal }) => principal);
    return {
      users: allowed.flatMap(({ type, id }) => (type === 'user' ? [toAccountId(id)] : [])),
      groups: allowed.flatMap(({ type, id }) => (type === 'group' ? [id] : [])),
      others: allowed.flatMap(({ type, id }) => (type === 'user' || type === 'group' ? [] : [id])),
    };
  }

  /** The spaces endpoint always exists in Confluence, so a 404 means that the site doesn't have Confluence. */
  const isConnected = async (): Promise<boolean> =>
    (await calls.asAppIfFound(getConfluence(['spaces'], { limit: 1 }))) !== undefined;

  /** Whether the current person administers the space. */
  async function administers(spaceId: string): Promise<boolean> {
    const body = await calls.asUserIfVisible(getConfluence(['spaces', spaceId, 'operations']));
    if (body === undefined) return false;
    const { operations } = readOrThrow(permitted, body, 'confluence operations');
    return operations.some((each) => each.operation === 'administer' && each.targetType === 'space');
  }

  return {
    isConnected,
    administers,

    /** Returns undefined if the space is deleted or hidden from Baton. */
    async findSpace(by: 'id' | 'key', value: string): Promise<Space | undefined> {
      return await find(calls.asAppIfFound, by, value);
    },

    /** Up to 1,000 spaces that the current person can see, at a REST point each. */
    spaces: (filter: SpaceFilter): Promise<readonly Space[]> =>
      readAllPages(
        calls.asUser,
        getConfluence(['spaces'], { ...filter, status: 'current' }),
        { item: space, what: 'confluence spaces' },
        MAX_SPACE_PAGES,
      ).catch(async (error: unknown) => {
        throw error instanceof PermanentError && !(await isConnected()) ? new NotConnectedError() : error;
      }),

    /**
     * Returns empty lists if the space does not exist. Confluence does not list people who have the permission through
     * a role.
     */
    async allowedIn(
      spaceKey: string,
      permission: keyof typeof OPERATIONS,
      spaceId?: string,
    ): Promise<{ readonly users: readonly AccountId[]; readonly groups: readonly string[] }> {
      const found = await find(calls.asAppIfFound, spaceId === undefined ? 'key' : 'id', spaceId ?? spaceKey);
      if (found === undefined) return { users: [], groups: [] };
      const { users, groups } = await principalsOf(found.id, permission);
      return { users, groups };
    },

    readersOf: (spaceId: string): Promise<Principals> => principalsOf(spaceId, 'read-space'),

    async isSpaceAdmin(spaceKey: string): Promise<boolean> {
      const found = await find(calls.asUserIfVisible, 'key', spaceKey);
      return found !== undefined && (await administers(found.id));
    },
  };
}
