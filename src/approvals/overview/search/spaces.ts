import type { Product } from '../../../base/ports';
import { NotConnectedError, PermanentError } from '../../../base/shared/errors';
import { lazily, lazilyFor } from '../../../base/shared/lazily';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { findSpace } from '../../../site/subjects/reading/find-space';
import type { Viewer } from '../../../site/subjects/viewer';
import { locationOf } from '../../core/owning-space';
import { type Space, spaceRef } from '../../core/verdict/listing';
import type { ListedSpace } from '../all/contract';

export type SpaceDeps = {
  jira: Pick<Jira, 'fetchProject' | 'listProjects' | 'mayBrowse' | 'mayBrowseUsers'>;
  confluence: Pick<Confluence, 'fetchSpacesAsUser' | 'findSpacesAsUser' | 'findSpace'>;
};

export type KnownSpace = {
  readonly product: Product;
  readonly id: string;
  readonly key: string;
  readonly name: string;
  /** Whether a Jira space is team-managed. */
  readonly simplified?: boolean;
};

/** How many spaces of each product a search returns. */
const MAX_FOUND = 6;

export const toListedSpace = (space: KnownSpace): ListedSpace => ({
  ref: spaceRef(locationOf(space)),
  product: space.product,
  key: space.key,
  name: space.name,
});

/** The spaces that the viewer can open, for the filters of a list. Create one instance per call. */
export function createViewerSpaces({ jira, confluence }: SpaceDeps, viewer: Viewer) {
  const { accountId, product: viewerProduct = 'jira' } = viewer;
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

  async function fetchJiraSpaces(wanted: { keys?: string; text?: string }): Promise<readonly KnownSpace[]> {
    const as = viewerProduct === 'jira' ? 'asUser' : 'asApp';
    const projects = (await unlessDenied('jira', jira.listProjects(as, { limit: MAX_FOUND, ...wanted }))) ?? [];
    const spaces = await inParallelUpTo(MANY_AT_ONCE, projects, async (project) =>
      as === 'asUser' || (await mayBrowse(project.key)) ? [{ ...project, product: 'jira' as const }] : [],
    );
    return spaces.flat();
  }

  async function fetchConfluenceSpaces(wanted: { keys: string }): Promise<readonly KnownSpace[]> {
    const spaces = (await unlessDenied('confluence', confluence.fetchSpacesAsUser(wanted))) ?? [];
    return spaces.map((space) => ({ ...space, product: 'confluence' }));
  }

  async function fetchByKey(kind: Space['kind'], key: string): Promise<KnownSpace | undefined> {
    const found = kind === 'page' ? await fetchConfluenceSpaces({ keys: key }) : await fetchJiraSpaces({ keys: key });
    return found.find((space) => space.key === key);
  }

  return {
    unlessDenied,
    mayBrowse,
    /** The products where Baton has so far been unable to check the viewer's access. */
    unchecked: (): readonly Product[] => [...unchecked].sort(),

    /** The first few spaces of each product that match the text. */
    async search(text: string): Promise<readonly ListedSpace[]> {
      const [projects, spaces = []] = await Promise.all([
        fetchJiraSpaces({ text: text || undefined }),
        unlessDenied('confluence', confluence.findSpacesAsUser(text, MAX_FOUND)),
      ]);
      return [
        ...projects.map(toListedSpace),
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
      const found = await fetchByKey(kind, container);
      if (found !== undefined) return found;
      const current = await findSpace({ jira, confluence }, kind, 'key', container);
      const hasNewKey = current !== undefined && current.key !== container;
      return hasNewKey ? fetchByKey(kind, current.key) : undefined;
    },
  };
}

export type ViewerSpaces = ReturnType<typeof createViewerSpaces>;
