import * as z from 'zod/mini';
import { isIncompleteList, type OutsideList, outsideList, wholeOrThrow } from '../../../base/outside-lists';
import type { ProductRequest } from '../../../base/ports';
import { type AccountId, type Instant, toAccountId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { readOrThrow } from '../../../base/shared/parse';
import { getConfluence, type ProductCalls } from '../calls';
import { type KnownSpaces, type SpaceNames, spaceNames } from './known-spaces';

const PAGE_SIZE = 250;
const MAX_PAGES = 20;

/** False if a page with this body neither embeds nor lists a file, which saves the call for its attachments. */
export const mayShowFiles = (body: string): boolean => /<ri:attachment|ac:name=["']attachments["']/.test(body);

const anyList = z.object({
  results: z.array(z.unknown()),
  _links: z._default(z.object({ next: z.optional(z.string()) }), {}),
});

/**
 * Reads a paginated list from the REST API v2, in at most `maxPages` requests. A longer list is cut off, or throws with
 * `mustBeWhole`. `what` names the list in errors.
 */
export async function readPagedList<T>(
  send: (request: ProductRequest) => Promise<unknown>,
  request: Pick<ProductRequest, 'path' | 'query'>,
  parse: { readonly item: z.ZodMiniType<T>; readonly what: string; readonly mustBeWhole?: boolean },
  maxPages = MAX_PAGES,
): Promise<OutsideList<T>> {
  const found: unknown[] = [];
  let cursor: string | undefined;
  for (let page = 0; page < maxPages; page += 1) {
    const paging = [
      ['limit', String(PAGE_SIZE)] as const,
      ...(cursor === undefined ? [] : [['cursor', cursor] as const]),
    ];
    const body = await send({ method: 'GET', path: request.path, query: [...(request.query ?? []), ...paging] });
    const { results, _links } = readOrThrow(anyList, body, parse.what);
    found.push(...results);
    cursor = cursorOf(_links.next);
    if (cursor === undefined) break;
  }
  if (cursor !== undefined && parse.mustBeWhole) throw new PermanentError('list-too-long');
  return readOrThrow(outsideList(parse.item), found, parse.what);
}

/** Like `readPagedList`, but throws if an entry is odd. */
export const readAllPages = async <T>(...list: Parameters<typeof readPagedList<T>>): Promise<readonly T[]> =>
  wholeOrThrow(await readPagedList(...list));

/** `next` is a URL without a host. */
export const cursorOf = (next: string | undefined): string | undefined =>
  next === undefined ? undefined : (new URLSearchParams(next.split('?')[1] ?? '').get('cursor') ?? undefined);

const label = z.object({ name: z.string() });
const account = z.pipe(z.string(), z.transform(toAccountId));
const version = z.pipe(
  z.object({
    number: z.number(),
    authorId: z.optional(account),
    createdAt: z.string(),
    minorEdit: z._default(z.boolean(), false),
  }),
  z.transform(({ authorId: author, minorEdit: minor, ...rest }) => ({ ...rest, author, minor })),
);
const versions = z.object({ results: z.array(version) });
const page = z.object({
  id: z.string(),
  status: z.string(),
  title: z.string(),
  spaceId: z.string(),
  subtype: z.nullish(z.string()),
  ownerId: z.nullish(account),
  authorId: z.optional(account),
  createdAt: z.string(),
  version,
  body: z.object({ storage: z.object({ value: z.string() }) }),
  labels: z.object({
    results: outsideList(label),
    meta: z._default(z.object({ hasMore: z._default(z.boolean(), false) }), { hasMore: false }),
  }),
  _links: z.object({ webui: z.string(), base: z.string() }),
});
const pageLocation = z.extend(z.pick(page, { status: true, spaceId: true, title: true, version: true }), {
  labels: z.catch(z.optional(page.shape.labels), undefined),
});
/** `null` is a deleted account. Any other odd entry may be a writer who is still there. */
const versionDetails = z.object({ collaborators: z.nullish(outsideList(z.nullable(z.string()))) });
const attachment = z.pipe(
  z.object({
    id: z.string(),
    title: z.string(),
    version: z.object({ number: z.number(), authorId: z.nullish(account), createdAt: z.nullish(z.string()) }),
  }),
  z.transform(
    ({ id, title, version: { number, authorId, createdAt } }): Attachment => ({
      id,
      name: title,
      version: number,
      uploadedBy: authorId ?? undefined,
      uploadedAt: createdAt ? Date.parse(createdAt) : undefined,
    }),
  ),
);

type PageVersion = Readonly<z.output<typeof version>>;

export type Attachment = {
  readonly id: string;
  readonly name: string;
  readonly version: number;
  readonly uploadedBy?: AccountId;
  readonly uploadedAt?: Instant;
};

export type ConfluencePage = {
  readonly id: string;
  readonly title: string;
  readonly spaceKey: string;
  readonly spaceName?: string;
  readonly spaceId: string;
  readonly url: string;
  readonly isArchived: boolean;
  readonly isLive?: boolean;
  readonly createdAt: Instant;
  readonly author?: AccountId;
  readonly owner?: AccountId;
  readonly version: PageVersion;
  /** In Confluence's storage format. */
  readonly body: string;
  readonly labels: readonly string[];
  /**
   * The current versions of the attachments. Each costs a REST point, so they are loaded only when reading as the app,
   * and only if the body embeds an attachment.
   */
  readonly attachments: readonly Attachment[];
};

type PageLocation = Pick<ConfluencePage, 'spaceKey' | 'spaceId' | 'title' | 'labels'> & {
  readonly version: number;
  readonly versionAt: Instant;
};

type SendRequest = (request: ProductRequest) => Promise<unknown>;

/** The space in which the caller expects the page. If the page is there, the space doesn't have to be fetched. */
type ExpectedSpace = { readonly id: string; readonly key: string };

/** Forge can't make calls as a guest or an anonymous reader, so the app reads for them. */
export type PageReader = 'viewer' | 'app';

export const EXISTING_STATUSES = ['current', 'archived'];
const DELETED_STATUSES = ['trashed', 'deleted'];

export function confluencePages(calls: ProductCalls, spaceCache?: KnownSpaces) {
  const sendAs = (reader: PageReader): SendRequest => (reader === 'app' ? calls.asAppIfFound : calls.asUserIfVisible);

  async function fetchPage(
    reader: PageReader,
    id: string,
    versionNumber?: number,
    expectedSpace?: ExpectedSpace,
  ): Promise<ConfluencePage | undefined> {
    const send = sendAs(reader);
    const body = await send(
      getConfluence(['pages', id], {
        'body-format': 'storage',
        'include-labels': 'true',
        version: versionNumber,
        status: versionNumber === undefined ? EXISTING_STATUSES : [...EXISTING_STATUSES, 'historical'],
      }),
    );
    if (body === undefined) return undefined;

    const { status, title, spaceId, labels, _links, ...found } = readOrThrow(page, body, 'confluence page');
    if (DELETED_STATUSES.includes(status)) return undefined;

    const space = await fetchSpaceOfPage(reader, { spaceId, path: _links.webui }, expectedSpace);
    if (space === undefined) return undefined;
    return {
      id: found.id,
      title,
      spaceKey: space.key,
      spaceName: space.name,
      spaceId,
      url: `${_links.base}${_links.webui}`,
      isArchived: status === 'archived',
      isLive: found.subtype === 'live' || undefined,
      createdAt: Date.parse(found.createdAt),
      author: found.authorId,
      owner: found.ownerId ?? undefined,
      version: found.version,
      body: found.body.storage.value,
      labels: (labels.meta.hasMore ? await fetchAllLabels(send, id) : wholeOrThrow(labels.results)).map(
        ({ name }) => name,
      ),
      attachments: [],
    };
  }

  /** Only the app's reads use the cache, because only Confluence can say whether a person may see the space. */
  function fetchSpaceOfPage(reader: PageReader, address: Parameters<KnownSpaces>[0], expectedSpace?: ExpectedSpace) {
    const readSpace = () => fetchSpace(sendAs(reader), address.spaceId, expectedSpace);
    const usesCache = spaceCache !== undefined && reader === 'app' && expectedSpace?.id !== address.spaceId;
    return usesCache ? spaceCache(address, readSpace) : readSpace();
  }

  async function fetchSpace(
    send: SendRequest,
    id: string,
    expectedSpace?: ExpectedSpace,
  ): Promise<SpaceNames | undefined> {
    const body = expectedSpace?.id === id ? expectedSpace : await send(getConfluence(['spaces', id]));
    return body === undefined ? undefined : readOrThrow(spaceNames, body, 'confluence space');
  }

  /** Newest first, so that a new upload is included even if the list is too long to read in full. */
  const fetchAllAttachments = (id: string, send: SendRequest = calls.asApp) =>
    readAllPages(send, getConfluence(['pages', id, 'attachments'], { sort: '-modified-date' }), {
      item: attachment,
      what: 'confluence attachments',
    });

  /** Fetches the labels separately, because a page response includes only the first 50. */
  const fetchAllLabels = (send: SendRequest, id: string) =>
    readAllPages(
      send,
      { path: ['wiki', 'api', 'v2', 'pages', id, 'labels'] },
      { item: label, what: 'confluence labels', mustBeWhole: true },
    );

  return {
    /** Reads as the current person; undefined if they can't see the page. */
    fetchPageAsUser: (id: string, expectedSpace?: ExpectedSpace): Promise<ConfluencePage | undefined> =>
      fetchPage('viewer', id, undefined, expectedSpace),

    /** Like `fetchPageAsUser`, but returns only the title, which takes a single small request. */
    async fetchPageTitleAsUser(id: string): Promise<string | undefined> {
      const body = await calls.asUserIfVisible(getConfluence(['pages', id], { status: EXISTING_STATUSES }));
      return body === undefined ? undefined : readOrThrow(z.pick(page, { title: true }), body, 'confluence page').title;
    },

    /**
     * Like `fetchPageAsUser`, but without the content, and with at most 50 labels. If the page is in the expected space, this takes a single
     * request.
     */
    async fetchPageLocationAsUser(id: string, expectedSpace?: ExpectedSpace): Promise<PageLocation | undefined> {
      const query = { 'include-labels': 'true', status: EXISTING_STATUSES };
      const body = await calls.asUserIfVisible(getConfluence(['pages', id], query));
      if (body === undefined) return undefined;
      const found = readOrThrow(pageLocation, body, 'confluence page');
      if (DELETED_STATUSES.includes(found.status)) return undefined;
      const spaceKey = (await fetchSpace(calls.asUserIfVisible, found.spaceId, expectedSpace))?.key;
      if (spaceKey === undefined) return undefined;
      return {
        spaceKey,
        spaceId: found.spaceId,
        title: found.title,
        labels: found.labels?.results.entries.map(({ name }) => name) ?? [],
        version: found.version.number,
        versionAt: Date.parse(found.version.createdAt),
      };
    },

    /**
     * The current version, or the given one. Undefined if the page is missing or in the trash, or if an odd label or
     * attachment keeps Baton from checking it.
     */
    async fetchPageAsApp(id: string, versionNumber?: number): Promise<ConfluencePage | undefined> {
      try {
        const found = await fetchPage('app', id, versionNumber);
        if (found === undefined || !mayShowFiles(found.body)) return found;
        return { ...found, attachments: await fetchAllAttachments(id) };
      } catch (error) {
        if (isIncompleteList(error)) return undefined;
        throw error;
      }
    },

    /** A version of a page, without its attachments. If the page is in `shown.space`, this takes a single request. */
    fetchPageAtVersion: (
      reader: PageReader,
      id: string,
      shown: { version?: number; space?: ExpectedSpace },
    ): Promise<ConfluencePage | undefined> => fetchPage(reader, id, shown.version, shown.space),

    fetchPageLabels: (reader: PageReader, id: string): Promise<readonly { name: string }[]> =>
      fetchAllLabels(sendAs(reader), id),

    /** Each attachment costs a REST point. */
    fetchPageAttachments: (reader: PageReader, id: string): Promise<readonly Attachment[]> =>
      fetchAllAttachments(id, reader === 'app' ? calls.asApp : calls.asUser),

    /** Returns the latest versions, newest first. Each costs a REST point. */
    async fetchPageVersions(id: string, count = PAGE_SIZE): Promise<readonly PageVersion[]> {
      const query = { sort: '-modified-date', limit: Math.min(count, PAGE_SIZE) };
      const body = await calls.asAppIfFound(getConfluence(['pages', id, 'versions'], query));
      return body === undefined ? [] : readOrThrow(versions, body, 'confluence versions').results;
    },

    /** When the version that now has this number was created. Undefined if there is none, or Baton can't see it. */
    async fetchPageVersionTime(id: string, number: number): Promise<Instant | undefined> {
      const body = await calls.asAppIfFound(getConfluence(['pages', id, 'versions', String(number)]));
      return body === undefined ? undefined : Date.parse(readOrThrow(version, body, 'confluence version').createdAt);
    },

    /** Who wrote in a version's shared draft, or in a live doc's session. Undefined if Baton can't see the version. */
    async fetchPageCollaborators(
      id: string,
      number: number,
    ): Promise<{ ids: readonly AccountId[]; isComplete: boolean } | undefined> {
      const body = await calls.asAppIfFound(getConfluence(['pages', id, 'versions', String(number)]));
      if (body === undefined) return undefined;
      const { collaborators } = readOrThrow(versionDetails, body, 'confluence version');
      const ids = (collaborators?.entries ?? []).filter((each) => each !== null).map(toAccountId);
      return { ids, isComplete: collaborators?.isWhole ?? true };
    },

    /** Does nothing if the label exists. Uses version 1 of the API, because version 2 cannot write labels. */
    async addPageLabel(id: string, name: string): Promise<void> {
      const path = ['wiki', 'rest', 'api', 'content', id, 'label'];
      await calls.asApp({ method: 'POST', path, body: [{ prefix: 'global', name }] });
    },

    /** The name goes in the query, because Confluence refuses a slash in the path. */
    async removePageLabel(id: string, name: string): Promise<void> {
      const path = ['wiki', 'rest', 'api', 'content', id, 'label'];
      await calls.asApp({ method: 'DELETE', path, query: [['name', name]] });
    },
  };
}
