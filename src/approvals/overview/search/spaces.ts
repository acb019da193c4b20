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

const space = z.object({
  product: z.enum(['jira', 'confluence']),
  id: z.string(),
  key: z.string(),
  name: z.string(),
  /** Whether a Jira space is team-managed. */
  simplified: z.optional(z.boolean()),
});
const cacheEntry = z.object({ spaces: z.array(space), isCut: z.boolean() });

export type KnownSpace = z.output<typeof space>;
type Spaces = { readonly spaces: readonly KnownSpace[]; readonly isCut: boolean };

const NONE: Spaces = { spaces: [], isCut: false };
/** In Confluence, each Jira space needs a separate access check. */
const MAX_PROJECTS: Readonly<Record<Product, number>> = { jira: 300, confluence: 50 };
/** Leaves out personal spaces, because a site has one per person. */
const SPACE_TYPES = ['global', 'collaboration', 'knowledge_base'] as const;
/** How many spaces of each product a search returns. */
const MAX_FOUND = 6;
const MAX_CONCURRENT = 8;

export const toListedSpace = (known: KnownSpace): ListedSpace => ({
  ref: spaceRef(locationOf(known)),
  product: known.product,
  key: known.key,
  name: known.name,
});

const withKey = (kind: Space['kind'], key: string, found: Spaces | undefined) =>
  found?.spaces.find((each) => locationOf(each).kind === kind && each.key === key);

/** The products and spaces that the viewer can open. No row relies on the cached list. Create one instance per call. */
export function createViewerSpaces({ store, clock, jira, confluence }: SpaceDeps, viewer: Viewer) {
  const { accountId, product: shownIn = 'jira' } = viewer;
  const key = `viewer-spaces:${shownIn}:${accountId}`;
  const cache = createCache<Spaces>({ store, clock }, cacheEntry, HOUR_MS);
  const unchecked = new Set<Product>();

  /** Returns undefined if the viewer or Baton has no access to the product. Still throws on an outage. */
  async function ask<T>(product: Product, request: Promise<T>): Promise<T | undefined> {
    try {
      return await request;
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      const isAboutViewer = /-40[134]$/.test(error.code) && (product === 'confluence' || shownIn === 'jira');
      if (error instanceof NotConnectedError || !isAboutViewer) unchecked.add(product);
      return undefined;
    }
  }

  /** If Baton lacks the permission to browse users, Jira responds as if the person had no access. */
  const checkOwnRights = lazily(async () => {
    if ((await ask('jira', jira.mayBrowseUsers())) === false) unchecked.add('jira');
  });

  /** For viewers in Confluence. Baton never calls Jira on their behalf. */
  const mayBrowse = lazilyFor(async (projectKey: string): Promise<boolean> => {
    const answer = await ask('jira', jira.mayBrowse(projectKey, accountId));
    if (answer === false) await checkOwnRights();
    return answer === true;
  });

  async function fetchJiraSpaces(wanted?: Partial<Parameters<Jira['listProjects']>[1]>): Promise<Spaces> {
    const as = shownIn === 'jira' ? 'asUser' : 'asApp';
    const found = await ask('jira', jira.listProjects(as, { limit: MAX_PROJECTS[shownIn], ...wanted }));
    if (found === undefined) return NONE;
    const spaces = await inParallel(MAX_CONCURRENT, found.projects, async (each) =>
      as === 'asUser' || (await mayBrowse(each.key)) ? [{ ...each, product: 'jira' as const }] : [],
    );
    return { spaces: spaces.flat(), isCut: found.isCut && spaces.flat().length > 0 };
  }

  async function fetchConfluenceSpaces(wanted: Parameters<Confluence['fetchSpacesAsUser']>[0]): Promise<Spaces> {
    const { spaces = [], isCut = false } = (await ask('confluence', confluence.fetchSpacesAsUser(wanted))) ?? {};
    return { spaces: spaces.map((each) => ({ ...each, product: 'confluence' })), isCut };
  }

  async function readAll(): Promise<Spaces> {
    const lists = await Promise.all([
      fetchJiraSpaces(),
      ...SPACE_TYPES.map((type) => fetchConfluenceSpaces({ type, status: 'current' })),
    ]);
    const spaces = lists.flatMap((each) => each.spaces).sort((one, other) => one.name.localeCompare(other.name, 'en'));
    return { spaces, isCut: lists.some(({ isCut }) => isCut) };
  }

  const lookUp = async (kind: Space['kind'], keys: string) =>
    withKey(kind, keys, await (kind === 'page' ? fetchConfluenceSpaces({ keys }) : fetchJiraSpaces({ keys })));

  return {
    ask,
    mayBrowse,
    /** The products where Baton has so far been unable to check the viewer's access. */
    unchecked: (): readonly Product[] => [...unchecked].sort(),

    /** Sorted by name. Each space costs a REST point, so the list is cached for an hour. */
    list: (): Promise<Spaces> => cache.getOrLoad(key, readAll),

    /** The first few spaces of each product that match the text. */
    async search(text: string): Promise<readonly ListedSpace[]> {
      const [projects, spaces = []] = await Promise.all([
        fetchJiraSpaces({ text: text || undefined, limit: MAX_FOUND }),
        ask('confluence', confluence.findSpacesAsUser(text, MAX_FOUND)),
      ]);
      return [
        ...projects.spaces.map(toListedSpace),
        ...spaces.map(
          (each): ListedSpace => ({
            ...each,
            product: 'confluence',
            ref: spaceRef({ kind: 'page', container: each.key }),
          }),
        ),
      ];
    },

    /** Also finds a space by a former key. Undefined if it doesn't exist, or the viewer can't open it. */
    async find({ kind, container }: Space): Promise<KnownSpace | undefined> {
      const [cached] = await cache.get([key]);
      const found = withKey(kind, container, cached) ?? (await lookUp(kind, container));
      if (found !== undefined) return found;
      const present = await findSpace({ jira, confluence }, kind, 'key', container);
      return present === undefined || present.key === container ? undefined : lookUp(kind, present.key);
    },
  };
}

export type ViewerSpaces = ReturnType<typeof createViewerSpaces>;
