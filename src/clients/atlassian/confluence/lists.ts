import * as z from 'zod/mini';
import { outsideList, readableEntries } from '../../../base/outside-lists';
import type { ProductRequest } from '../../../base/ports';
import { type AccountId, type Instant, toAccountId } from '../../../base/shared/brand';
import { readOrThrow } from '../../../base/shared/parse';
import { getConfluence, type ProductCalls } from '../calls';
import { cursorOf, EXISTING_STATUSES } from './pages';

const links = z._default(z.object({ next: z.optional(z.string()) }), {});
const space = z.object({ id: z.string(), key: z.string(), name: z.string() });
const spaces = z.object({ results: outsideList(space) });
const pages = z.object({
  results: readableEntries(
    z.object({
      id: z.string(),
      title: z.string(),
      spaceId: z.string(),
      version: z.object({ number: z.number(), authorId: z.optional(z.string()), createdAt: z.string() }),
      _links: z.object({ webui: z.string() }),
    }),
  ),
  _links: links,
});
const titles = z.object({ results: readableEntries(z.object({ id: z.string(), title: z.string() })) });
const found = z.object({
  results: readableEntries(z.object({ content: z.object({ id: z.string(), title: z.string() }), url: z.string() })),
  totalSize: z.number(),
  _links: links,
});
const foundSpaces = z.object({ results: readableEntries(z.object({ space: z.omit(space, { id: true }) })) });

export type ConfluenceSpace = Readonly<z.output<typeof space>>;

/** `url` is a path on the site. */
export type PageLink = { readonly id: string; readonly title: string; readonly url: string };

export type ListedPage = PageLink & {
  readonly spaceId: string;
  readonly version: number;
  readonly editedAt: Instant;
  readonly editedBy?: AccountId;
};

type Paging = { readonly limit: number; readonly cursor?: string };
type PageLinks = { readonly pages: readonly PageLink[]; readonly cursor?: string };

/** Reads many pages at once, as the current person. Pages that are archived or in the trash are left out. */
export function confluenceLists(calls: ProductCalls) {
  async function list(path: readonly string[], query: Parameters<typeof getConfluence>[1]) {
    const body = await calls.asUser(getConfluence(path, { ...query, status: 'current' }));
    const { results, _links } = readOrThrow(pages, body, 'confluence pages');
    return { pages: results.map(toListedPage), cursor: cursorOf(_links.next) };
  }

  async function search(spaceKey: string | undefined, clause: string, paging: Paging) {
    const inSpace = spaceKey === undefined ? '' : `space = ${JSON.stringify(spaceKey)} AND `;
    const body = await calls.asUser(searchRequest(`${inSpace}${clause}`, paging));
    return readOrThrow(found, body, 'confluence search');
  }

  return {
    /** Undefined if the person can't open the space. */
    async fetchSpaceAsUser(id: string): Promise<ConfluenceSpace | undefined> {
      const body = await calls.asUserIfVisible(getConfluence(['spaces', id]));
      return body === undefined ? undefined : readOrThrow(space, body, 'confluence space');
    },

    /** Those of the spaces that the person can open, at a REST point each. */
    async fetchSpacesAsUser({ keys }: { readonly keys: string }): Promise<readonly ConfluenceSpace[]> {
      const body = await calls.asUser(getConfluence(['spaces'], { keys, limit: 250 }));
      return readOrThrow(spaces, body, 'confluence spaces').results.entries;
    },

    /** Searches the names of spaces that are neither personal nor archived. Each result costs a REST point. */
    async findSpacesAsUser(text: string, limit: number): Promise<readonly Omit<ConfluenceSpace, 'id'>[]> {
      const clause = titleClause(text);
      if (text !== '' && clause === undefined) return [];
      const cql = ['type = space', 'space.type != personal', ...(clause ? [clause] : [])].join(' AND ');
      const query = Object.entries({ cql, excerpt: 'none', limit: String(limit) });
      const body = await calls.asUser({ method: 'GET', path: ['wiki', 'rest', 'api', 'search'], query });
      return readOrThrow(foundSpaces, body, 'confluence spaces').results.map((each) => each.space);
    },

    /** Takes up to 250 IDs and returns the pages that the person can open. Each costs a REST point. */
    fetchPagesAsUser: async (ids: readonly string[]): Promise<readonly ListedPage[]> =>
      ids.length === 0 ? [] : (await list(['pages'], { id: ids, limit: ids.length })).pages,

    /** Like `fetchPagesAsUser`, but includes archived pages, and finds none for a person without Confluence. */
    async fetchPageTitlesAsUser(ids: readonly string[]): Promise<readonly Omit<PageLink, 'url'>[]> {
      const query = { id: ids, limit: ids.length, status: EXISTING_STATUSES };
      const body = await calls.asUserIfVisible(getConfluence(['pages'], query));
      return body === undefined ? [] : readOrThrow(titles, body, 'confluence pages').results;
    },

    /** Sorted by title. Each page costs a REST point. */
    fetchSpacePagesAsUser: (spaceId: string, paging: Paging): Promise<PageLinks> =>
      list(['spaces', spaceId, 'pages'], { sort: 'title', ...paging }),

    /** Searches titles, matching each word of the text as a word prefix. */
    async findPagesAsUser(spaceKey: string, text: string, paging: Paging): Promise<PageLinks> {
      const clause = titleClause(text);
      return clause === undefined ? { pages: [] } : toPageLinks(await search(spaceKey, clause, paging));
    },

    /**
     * Like `findPagesAsUser`, but across all spaces. Finds nothing if the person has no Confluence access, or Baton
     * isn't connected to it.
     */
    async findPagesOnSiteAsUser(text: string, limit: number): Promise<PageLinks> {
      const clause = titleClause(text);
      const body = clause && (await calls.asUserIfVisible(searchRequest(clause, { limit })));
      return body === undefined ? { pages: [] } : toPageLinks(readOrThrow(found, body, 'confluence search'));
    },

    /** How many of these pages Confluence's search shows the person, in one space or in all. Costs one REST point. */
    countPagesAsUser: async (spaceKey: string | undefined, ids: readonly string[]): Promise<number> =>
      ids.length === 0 ? 0 : (await search(spaceKey, `id in (${ids.join(',')})`, { limit: 0 })).totalSize,
  };
}

const searchRequest = (clause: string, { limit, cursor }: Paging): ProductRequest => ({
  method: 'GET',
  path: ['wiki', 'rest', 'api', 'search'],
  query: [
    ['cql', `type = page AND ${clause}`],
    ['excerpt', 'none'],
    ['includeArchivedSpaces', 'true'],
    ['limit', String(limit)],
    ...(cursor === undefined ? [] : [['cursor', cursor] as const]),
  ],
});

/** Strips punctuation, which has special meaning in CQL. Returns undefined if the text has no words. */
const titleClause = (text: string): string | undefined =>
  text
    .match(/[\p{L}\p{M}\p{N}]+/gu)
    ?.map((each) => `title ~ "${each}*"`)
    .join(' AND ');

const toPageLinks = ({ results, _links }: z.output<typeof found>): PageLinks => ({
  pages: results.map(({ content, url }) => ({ ...content, url: `/wiki${url}` })),
  cursor: cursorOf(_links.next),
});

const toListedPage = ({
  id,
  title,
  spaceId,
  version,
  _links,
}: z.output<typeof pages>['results'][number]): ListedPage => ({
  id,
  title,
  url: `/wiki${_links.webui}`,
  spaceId,
  version: version.number,
  editedAt: Date.parse(version.createdAt),
  editedBy: version.authorId === undefined ? undefined : toAccountId(version.authorId),
});
