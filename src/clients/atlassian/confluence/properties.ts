import * as z from 'zod/mini';
import { findOrRuleOut, outsideList } from '../../../base/outside-lists';
import type { ProductApi, ProductRequest } from '../../../base/ports';
import { readOrThrow } from '../../../base/shared/parse';
import { isSameJson } from '../../../base/shared/same-json';
import { type ProductCalls, throwIfFailed } from '../calls';

const properties = z.object({
  results: outsideList(
    z.object({ id: z.string(), key: z.string(), value: z.unknown(), version: z.object({ number: z.number() }) }),
  ),
});

const UNUSED_KEY = 'baton_none';
const MAX_ATTEMPTS = 3;
/** According to the docs, a concurrent write returns 400, but Confluence actually returns 409. */
const CONFLICT_STATUSES = [400, 409];

/** Page properties are versioned, so each write must specify the next version number. */
export function confluenceProperties(calls: ProductCalls, { asApp }: Pick<ProductApi, 'asApp'>) {
  const pathTo = (pageId: string, ...rest: readonly string[]) => [
    ...['wiki', 'api', 'v2', 'pages', pageId, 'properties'],
    ...rest,
  ];

  async function fetchProperty(pageId: string, key: string) {
    const body = await calls.asApp({ method: 'GET', path: pathTo(pageId), query: [['key', key]] });
    const { results } = readOrThrow(properties, body, 'confluence properties');
    return findOrRuleOut(results, (property) => property.key === key);
  }

  /** Undefined if the property has this value already. */
  function prepareWrite(
    pageId: string,
    { key, value }: { key: string; value: unknown },
    existing: Awaited<ReturnType<typeof fetchProperty>>,
  ): ProductRequest | undefined {
    if (existing !== undefined && isSameJson(existing.value, value)) return undefined;
    if (existing === undefined) return { method: 'POST', path: pathTo(pageId), body: { key, value } };
    const version = { number: existing.version.number + 1 };
    return { method: 'PUT', path: pathTo(pageId, existing.id), body: { key, value, version } };
  }

  return {
    /** Looks for a property that no page has, which costs half as much as reading the page. */
    isPageReadable: async (pageId: string): Promise<boolean> =>
      (await calls.asAppIfFound({ method: 'GET', path: pathTo(pageId), query: [['key', UNUSED_KEY]] })) !== undefined,

    async fetchPageProperty(pageId: string, key: string): Promise<unknown> {
      return (await fetchProperty(pageId, key))?.value;
    },

    /** Overwrites any concurrent write, so the caller must be sure that its value is the newest. Returns what it replaced. */
    async setPageProperty(pageId: string, key: string, value: unknown): Promise<unknown> {
      for (let attempt = 1; ; attempt += 1) {
        const existing = await fetchProperty(pageId, key);
        const request = prepareWrite(pageId, { key, value }, existing);
        if (request === undefined) return undefined;
        const response = await asApp(request);
        if (CONFLICT_STATUSES.includes(response.status) && attempt < MAX_ATTEMPTS) continue;
        throwIfFailed(response, 'confluence', 'property');
        return existing?.value;
      }
    },
  };
}
