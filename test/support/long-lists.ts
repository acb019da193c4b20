import type { ProductRequest, ProductResponse } from '../../src/base/ports';
import { asRecord } from '../../src/base/shared/parse';
import { createConfluence } from '../../src/clients/atlassian/confluence/confluence';
import { createJira } from '../../src/clients/atlassian/jira/jira';
import { pointsOf } from '../../src/clients/atlassian/points';

/** The length of each list, by the last segment of its path. Other lists are empty. */
export type ListLengths = Readonly<Record<string, number>>;

const CREATED = '2026-03-02T09:00:00Z';
const VERSION = { number: 1, createdAt: CREATED };
const PAGE = {
  status: 'current',
  spaceId: '1',
  createdAt: CREATED,
  body: { storage: { value: '' } },
  labels: { results: [], meta: { hasMore: true } },
  _links: { webui: '', base: '' },
};

/** One shape that passes for an entry of any list. */
const entryOf = (id: string) => ({
  id,
  accountId: id,
  key: `KEY-${id}`,
  name: id,
  title: id,
  version: VERSION,
  fields: { created: CREATED },
  url: `/pages/${id}`,
  content: {
    id,
    title: id,
    space: { key: 'KEY' },
    history: { createdDate: CREATED },
    metadata: { labels: { results: [] } },
  },
});

function bodyOf({ path, query = [], body }: ProductRequest, lengths: ListLengths): object {
  const name = path.at(-1) ?? '';
  if (/^\d+$/.test(name)) return { ...entryOf(name), ...PAGE };
  const asked = { ...Object.fromEntries(query), ...asRecord(body) };
  const total = lengths[name] ?? 0;
  const from = Number(asked.startAt ?? asked.start ?? asked.cursor ?? asked.nextPageToken ?? 0);
  const to = Math.min(total, from + Number(asked.maxResults ?? asked.limit ?? 50));
  const results = Array.from({ length: to - from }, (_, n) => entryOf(`${asked.groupId ?? ''}${from + n}`));
  const next = to < total ? `${to}` : undefined;
  if (name === 'restriction')
    return { results: [{ operation: 'read', restrictions: { user: { results }, group: { results: [] } } }] };
  if (name === 'jql') return { issues: results, nextPageToken: next };
  return path[0] === 'wiki'
    ? { results, _links: { next: next && `?cursor=${next}` } }
    : { values: results, total, isLast: next === undefined };
}

/** Baton's clients on a site whose lists are as long as asked. */
export function withLongLists(lengths: ListLengths) {
  let points = 0;
  async function send(request: ProductRequest): Promise<ProductResponse> {
    const response = { status: 200, body: bodyOf(request, lengths) };
    points += pointsOf(request, response);
    return response;
  }
  const api = { asApp: send, asUser: send };
  return { jira: createJira(api), confluence: createConfluence(api), points: (): number => points };
}
