import * as z from 'zod/mini';
import { createCache } from '../../../base/ledger/cache';
import type { Clock, Product, Store } from '../../../base/ports';
import { HOUR_MS } from '../../../base/shared/durations';
import { NotConnectedError, PermanentError } from '../../../base/shared/errors';
import { lazily, lazilyFor } from '../../../base/shared/lazily';
import { inParallel } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { findSpace } from '../../../site/subjects/reading/find-space';
import type { Viewer } from '../../../site/subjects/viewer';
import { locationOf } from '../../core/owning-space';
import { type Space, spaceRef } from '../../core/verdict/listing';
import type { ListedSpace } from '../all/contract';

export type SpaceDeps = {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  jira: Pick<Jira, 'fetchProject' | 'listProjects' | 'mayBrowse' | 'mayBrowseUsers'>;
  confluence: Pick<Confluence, 'fetchSpacesAsUser' | 'findSpacesAsUser' | 'findSpace'>;
};

const spaceSchema = z.object({
  product: z.enum(['jira', 'confluence']),
  id: z.string(),
  key: z.string(),
  name: z.string(),
  /** Whether a Jira space is team-managed. */
  simplified: z.optional(z.boolean()),
});
const cacheEntry = z.object({ spaces: z.array(spaceSchema), isCut: z.boolean() });

export type KnownSpace = z.output<typeof spaceSchema>;
/** `isCut` means that the list stopped at a limit. */
type Spaces = { readonly spaces: readonly KnownSpace[]; readonly isCut: boolean };

const NONE: Spaces = { spaces: [], isCut: false };
/** In Confluence, each Jira space needs a separate access check. */
const MAX_PROJECTS: Readonly<Record<Product, number>> = { jira: 300, confluence: 50 };
/** Leaves out personal spaces, because a site has one per person. */
const SPACE_TYPES = ['global', 'collaboration', 'knowledge_base'] as const;
/** How many spaces of each product a search returns. */
const MAX_FOUND = 6;
const MAX_CONCURRENT = 8;

export const toListedSpace = (space: KnownSpace): ListedSpace => ({
  ref: spaceRef(locationOf(space)),
  product: space.product,
  key: space.key,
  name: space.name,
});

const pickByKey = (kind: Space['kind'], key: string, found: Spaces | undefined) =>
  found?.spaces.find((space) => locationOf(space).kind === kind && space.key === key);

/**
 * The spaces that the viewer can open, for the filters of a list. They may come from a cache, so the access to each row
 * is checked separately. Create one instance per call.
 */
export function createViewerSpaces({ store, clock, jira, confluence }: SpaceDeps, viewer: Viewer) {
  const { accountId, product: viewerProduct = 'jira' } = viewer;
  const cacheKey = `viewer-spaces:${viewerProduct}:${accountId}`;
  const cache = createCache<Spaces>({ store, clock }, cacheEntry, HOUR_MS);
  const unchecked = new Set<Product>();

  /**
   * Awaits a request, and returns undefined if the product refuses it. An outage still throws. A 401, 403, or 404 for
   * the viewer means that they have no access. Any other refusal leaves that open, so the product counts as unchecked.
   */
  async function unlessDenied<T>(product: Product, request: Promise<T>): Promise<T | undefined> {
    try {
      return await request;
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      const isAskedAsViewer = product === 'confluence' || viewerProduct === 'jira';
      const isViewerDenied = /-40[134]$/.test(error.code) && isAskedAsViewer;
      if (error instanceof NotConnectedError || !isViewerDenied) unchecked.add(product);
      return undefined;
    }
  }

  /** If Baton lacks the permission to browse users, Jira responds as if the person had no access. */
  const checkBatonsRights = lazily(async () => {
    if ((await unlessDenied('jira', jira.mayBrowseUsers())) === false) unchecked.add('jira');
  });

  /** For viewers in Confluence. Baton never calls Jira on their behalf. */
  const mayBrowse = lazilyFor(async (projectKey: string): Promise<boolean> => {
    const answer = await unlessDenied('jira', jira.mayBrowse(projectKey, accountId));
    if (answer === false) await checkBatonsRights();
    return answer === true;
  });

  async function fetchJiraSpaces(wanted?: Partial<Parameters<Jira['listProjects']>[1]>): Promise<Spaces> {
    const as = viewerProduct === 'jira' ? 'asUser' : 'asApp';
    const found = await unlessDenied('jira', jira.listProjects(as, { limit: MAX_PROJECTS[viewerProduct], ...wanted }));
    if (found === undefined) return NONE;
    const spaces = await inParallel(MAX_CONCURRENT, found.projects, async (project) =>
      as === 'asUser' || (await mayBrowse(project.key)) ? [{ ...project, product: 'jira' as const }] : [],
    );
    return { spaces: spaces.flat(), isCut: found.isCut && spaces.flat().length > 0 };
  }

  async function fetchConfluenceSpaces(wanted: Parameters<Confluence['fetchSpacesAsUser']>[0]): Promise<Spaces> {
    const { spaces = [], isCut = false } =
      (await unlessDenied('confluence', confluence.fetchSpacesAsUser(wanted))) ?? {};
    return { spaces: spaces.map((space) => ({ ...space, product: 'confluence' })), isCut };
  }

  async function fetchAll(): Promise<Spaces> {
    const lists = await Promise.all([
      fetchJiraSpaces(),
      ...SPACE_TYPES.map((type) => fetchConfluenceSpaces({ type, status: 'current' })),
    ]);
    const spaces = lists
      .flatMap((list) => list.spaces)
      .sort((left, right) => left.name.localeCompare(right.name, 'en'));
    return { spaces, isCut: lists.some(({ isCut }) => isCut) };
  }

  async function fetchByKey(kind: Space['kind'], key: string): Promise<KnownSpace | undefined> {
    const found = kind === 'page' ? await fetchConfluenceSpaces({ keys: key }) : await fetchJiraSpaces({ keys: key });
    return pickByKey(kind, key, found);
  }

  return {
    unlessDenied,
    mayBrowse,
    /** The products where Baton has so far been unable to check the viewer's access. */
    unchecked: (): readonly Product[] => [...unchecked].sort(),

    /** Sorted by name. Each space costs a REST point, so the list is cached for an hour. */
    list: (): Promise<Spaces> => cache.getOrLoad(cacheKey, fetchAll),

    /** The first few spaces of each product that match the text. */
    async search(text: string): Promise<readonly ListedSpace[]> {
      const [projects, spaces = []] = await Promise.all([
        fetchJiraSpaces({ text: text || undefined, limit: MAX_FOUND }),
        unlessDenied('confluence', confluence.findSpacesAsUser(text, MAX_FOUND)),
      ]);
      return [
        ...projects.spaces.map(toListedSpace),
        ...spaces.map(
          (space): ListedSpace => ({
            ...space,
            product: 'confluence',
            ref: spaceRef({ kind: 'page', container: space.key }),
          }),
        ),
      ];
    },

    /** Also finds a space by a former key. Undefined if it doesn't exist, or the viewer can't open it. */
    async find({ kind, container }: Space): Promise<KnownSpace | undefined> {
      const [cached] = await cache.get([cacheKey]);
      const found = pickByKey(kind, container, cached) ?? (await fetchByKey(kind, container));
      if (found !== undefined) return found;
      const current = await findSpace({ jira, confluence }, kind, 'key', container);
      const hasNewKey = current !== undefined && current.key !== container;
      return hasNewKey ? fetchByKey(kind, current.key) : undefined;
    },
  };
}

export type ViewerSpaces = ReturnType<typeof createViewerSpaces>;
