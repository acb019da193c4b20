import * as z from 'zod/mini';
import type { Store } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';

/** Earlier versions queued all pages of a check at once. They stored each page's size, and a key for each finished page. */
const check = z.object({
  startedAt: z.number(),
  pages: z.optional(z.array(z.number())),
  since: z.optional(z.number()),
});

const KEY = 'reconcile:check';
const KEPT_SECONDS = 7 * 86_400;

type Page = { readonly startedAt: Instant; readonly index: number };
const keyOf = ({ startedAt, index }: Page): string => `${KEY}:${startedAt}:${index}`;

export async function loadEarlierCheck(store: Store) {
  const { data } = check.safeParse((await store.getMany([{ key: KEY }])).get(KEY));
  if (data === undefined) return undefined;
  const { startedAt, since } = data;
  const pages = (data.pages ?? []).map((size, index) => ({ size, key: keyOf({ startedAt, index }) }));
  const results = await store.getMany(pages.map(({ key }) => ({ key })));
  const total = data.pages && sum(data.pages);
  const checked = sum(pages.map(({ key, size }) => (results.has(key) ? size : 0)));
  const unreadable = sum([...results.values()].map(Number));
  return { startedAt, advancedAt: startedAt, since, total, checked, unreadable };
}

export const finishEarlierPage = (store: Store, page: Page & { readonly unreadable: number }): Promise<void> =>
  store.setMany([{ key: keyOf(page), value: page.unreadable }], KEPT_SECONDS);

const sum = (all: readonly number[]): number => all.reduce((total, each) => total + each, 0);
