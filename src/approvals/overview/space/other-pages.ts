import type { Store } from '../../../base/ports';
import type { ApprovalId } from '../../../base/shared/brand';
import { withoutNewer } from '../../../base/shared/newer-rows';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { ConfluenceSpace, PageLink } from '../../../clients/atlassian/confluence/lists';
import type { Approval } from '../../core/model';
import { listedSubject, rankedStageOf } from '../../core/verdict/listing';
import type { ApprovalQueries } from '../../store/store';
import { entryRef, parseEntry } from '../../store/subject-index';
import type { CatchUp } from '../search/catch-up';
import type { OtherPages } from './contract';

export type OtherPageDeps = {
  store: Pick<Store, 'getMany'>;
  queries: Pick<ApprovalQueries, 'loadListed'>;
  confluence: Pick<Confluence, 'fetchSpacePagesAsUser' | 'findPagesAsUser'>;
  catchUp: CatchUp;
};

type Request = { readonly search?: string; readonly cursor?: string };

/** Each page costs a REST point, whether or not it has an approval. */
const PER_REQUEST = 25;
const MAX_REQUESTS = 4;
const ENOUGH_PAGES = 15;

/** Lists a space's pages that the viewer can open and that aren't in the list of pages with approvals. */
export function createOtherPages({ store, queries, confluence, catchUp }: OtherPageDeps, space: ConfluenceSpace) {
  /** Loads the approvals, and keeps those that have a row on a space's Approvals page. */
  const loadListed = async (ids: readonly ApprovalId[]): Promise<readonly Approval[]> =>
    (await queries.loadListed(ids))
      .map(({ state }) => state)
      .filter((approval) => rankedStageOf(approval) !== undefined);

  /** The newest approval of a page nearly always has a row, so older ones are read only if it doesn't. */
  async function loadListedOnPages(pages: readonly PageLink[]): Promise<readonly Approval[]> {
    const refs = pages.map(({ id }) => entryRef({ kind: 'page', id }));
    const values = await store.getMany(refs);
    const idsByPage = withoutNewer(refs, ({ key }) => parseEntry(values.get(key)).approvals);
    const newest = await loadListed(idsByPage.flatMap((ids) => ids.slice(-1)));
    const idsOfRemainingPages = idsByPage.filter((ids) => !newest.some(({ id }) => id === ids.at(-1)));
    return [...newest, ...(await loadListed(idsOfRemainingPages.flatMap((ids) => ids.slice(0, -1))))];
  }

  async function findUnlistedPages(pages: readonly PageLink[]): Promise<readonly PageLink[]> {
    const rows = await loadListedOnPages(pages);
    const unlisted: PageLink[] = [];
    for (const { id, title, url } of pages) {
      const rowsOfPage = rows.filter(({ subject }) => subject.id === id);
      if (rowsOfPage.length === 0) unlisted.push({ id, title, url });
      // A page whose row is in another space's list was moved here, and Baton missed the event.
      const isListedElsewhere = rowsOfPage.some((approval) => listedSubject(approval).containerId !== space.id);
      if (isListedElsewhere) await catchUp({ kind: 'page', id });
    }
    return unlisted;
  }

  return async function find({ search = '', cursor: startCursor }: Request): Promise<OtherPages> {
    const pages: PageLink[] = [];
    let cursor = startCursor;
    let requestCount = 0;
    do {
      const paging = { limit: PER_REQUEST, cursor };
      const found = await (search.trim() === ''
        ? confluence.fetchSpacePagesAsUser(space.id, paging)
        : confluence.findPagesAsUser(space.key, search, paging));
      pages.push(...(await findUnlistedPages(found.pages)));
      cursor = found.cursor;
      requestCount += 1;
    } while (cursor !== undefined && pages.length < ENOUGH_PAGES && requestCount < MAX_REQUESTS);
    return { pages, cursor, isCut: cursor !== undefined && pages.length < ENOUGH_PAGES };
  };
}
