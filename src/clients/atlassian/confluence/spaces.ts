import * as z from 'zod/mini';
import { readableEntries } from '../../../base/outside-lists';
import type { ProductRequest } from '../../../base/ports';
import { NotConnectedError, PermanentError } from '../../../base/shared/errors';
import { inChunks, inParallel } from '../../../base/shared/parallel';
import { readOrThrow } from '../../../base/shared/parse';
import { getConfluence, type ProductCalls } from '../calls';
import { readPagedList } from './pages';

const space = z.object({ id: z.string(), key: z.string(), name: z.string() });
const spaces = z.object({ results: readableEntries(space) });
const permitted = z.object({
  operations: z._default(readableEntries(z.object({ operation: z.string(), targetType: z.string() })), []),
});

type Space = z.infer<typeof space>;

type SpaceFilter = { readonly type: string } | { readonly keys: string };

type SendRequest = (request: ProductRequest) => Promise<unknown>;

const MAX_SPACE_PAGES = 4;
/** The keys of one request must fit into its URL. */
const SPACES_PER_CALL = 50;

export function confluenceSpaces(calls: ProductCalls) {
  /** The key can be an alias, in which case the returned space has a different key. */
  async function find(send: SendRequest, by: 'id' | 'key', value: string): Promise<Space | undefined> {
    const body = await send(getConfluence(['spaces'], { [`${by}s`]: value }));
    if (body === undefined) return undefined;
    const { results } = readOrThrow(spaces, body, 'confluence spaces');
    const exactMatch = results.find((result) => result[by] === value);
    if (exactMatch !== undefined) return exactMatch;
    // A single key that finds a space with another key is its alias. That doesn't hold for a list, such as `A,B`.
    const isOneKey = by === 'key' && /^[^,\s]+$/.test(value);
    return isOneKey ? results[0] : undefined;
  }

  /** The spaces endpoint always exists in Confluence, so a 404 means that the site doesn't have Confluence. */
  const isConnected = async (): Promise<boolean> =>
    (await calls.asAppIfFound(getConfluence(['spaces'], { limit: 1 }))) !== undefined;

  /** Whether the current person administers the space. */
  async function administers(spaceId: string): Promise<boolean> {
    const body = await calls.asUserIfVisible(getConfluence(['spaces', spaceId, 'operations']));
    if (body === undefined) return false;
    const { operations } = readOrThrow(permitted, body, 'confluence operations');
    return operations.some(({ operation, targetType }) => operation === 'administer' && targetType === 'space');
  }

  return {
    isConnected,
    administers,

    /** What Baton may add to a space, such as `page` and `comment`. Undefined if Confluence lists nothing that it may do. */
    async fetchCreatableTypes(spaceId: string): Promise<readonly string[] | undefined> {
      const body = await calls.asAppIfFound(getConfluence(['spaces', spaceId, 'operations']));
      const { operations } = readOrThrow(permitted, body ?? {}, 'confluence operations');
      if (operations.length === 0) return undefined;
      return operations.filter(({ operation }) => operation === 'create').map(({ targetType }) => targetType);
    },

    /** Returns undefined if the space is deleted or hidden from Baton. */
    async findSpace(by: 'id' | 'key', value: string): Promise<Space | undefined> {
      return await find(calls.asAppIfFound, by, value);
    },

    /** Like `findSpace`, for many. A space that is found by an alias has a key that wasn't asked for. */
    async findSpaces(by: 'id' | 'key', values: readonly string[]): Promise<readonly Space[]> {
      const bodies = await inParallel(inChunks(SPACES_PER_CALL, values), (some) =>
        calls.asAppIfFound(getConfluence(['spaces'], { [`${by}s`]: some, limit: SPACES_PER_CALL })),
      );
      return bodies.flatMap((body) =>
        body === undefined ? [] : readOrThrow(spaces, body, 'confluence spaces').results,
      );
    },

    /** Up to 1,000 spaces that the current person can see, at a REST point each. */
    listSpaces: (filter: SpaceFilter): Promise<readonly Space[]> =>
      readPagedList(
        calls.asUser,
        getConfluence(['spaces'], { ...filter, status: 'current' }),
        { item: space, what: 'confluence spaces' },
        MAX_SPACE_PAGES,
      ).then(
        ({ entries }) => entries,
        async (error: unknown) => {
          throw error instanceof PermanentError && !(await isConnected()) ? new NotConnectedError() : error;
        },
      ),

    /** Only in format 2 and earlier, an approval has no `spaceId`. The space is then looked up by its key. */
    async isSpaceAdmin(spaceKey: string, spaceId?: string): Promise<boolean> {
      if (spaceId !== undefined) return administers(spaceId);
      const found = await find(calls.asUserIfVisible, 'key', spaceKey);
      return found !== undefined && (await administers(found.id));
    },
  };
}
