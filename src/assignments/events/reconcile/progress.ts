import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import type { CheckView } from './contract';

const check = z.object({
  startedAt: z.number(),
  pages: z.optional(z.array(z.number())),
  since: z.optional(z.number()),
});

const KEY = 'reconcile:check';
const KEPT_SECONDS = 7 * 86_400;
/** All pages are scheduled to run within the first 15 minutes. */
const LONGEST_CHECK_MS = 30 * 60_000;
/** A check can wait for the site's share for many hours, but Forge retries its tasks only for a day. */
const LATEST_RESUME_MS = DAY_MS;

export type ReconcilePage = { readonly startedAt: Instant; readonly index: number };
const keyOf = ({ startedAt, index }: ReconcilePage): string => `${KEY}:${startedAt}:${index}`;

export type ReconcileProgress = {
  /** `pages` holds the size of each page. Returns the start of the last complete check, if that is known. */
  begin(startedAt: Instant, pages?: readonly number[]): Promise<Instant | undefined>;
  finish(page: ReconcilePage, unreadable: number): Promise<void>;
  /** `heldUntil` is the end of the current or latest wait for the quota. */
  view(heldUntil: Instant): Promise<CheckView | undefined>;
};

/** Tracks the progress of the latest check. Each page has its own key, so pages can finish twice and in any order. */
export function createProgress({ store, clock }: Pick<Ports, 'store' | 'clock'>): ReconcileProgress {
  async function latest(): Promise<{ counts: Omit<CheckView, 'state'>; since?: Instant } | undefined> {
    const { data } = check.safeParse((await store.getMany([{ key: KEY }])).get(KEY));
    if (data === undefined) return undefined;
    const { startedAt, since } = data;
    const pages = (data.pages ?? []).map((size, index) => ({ size, key: keyOf({ startedAt, index }) }));
    const results = await store.getMany(pages.map(({ key }) => ({ key })));
    const total = data.pages && sum(data.pages);
    const checked = sum(pages.map(({ key, size }) => (results.has(key) ? size : 0)));
    const unreadable = sum([...results.values()].map(Number));
    return { counts: { startedAt, total, checked, unreadable }, since };
  }

  return {
    async begin(startedAt, pages) {
      const last = await latest();
      const since = last && last.counts.checked === last.counts.total ? last.counts.startedAt : last?.since;
      await store.setMany([{ key: KEY, value: { startedAt, pages, since } }], KEPT_SECONDS);
      return since;
    },
    finish: (page, unreadable) => store.setMany([{ key: keyOf(page), value: unreadable }], KEPT_SECONDS),

    async view(heldUntil) {
      const counts = (await latest())?.counts;
      if (counts === undefined) return undefined;
      const { startedAt, total, checked } = counts;
      return { ...counts, ...(checked === total ? { state: 'done' } : unfinished(startedAt, heldUntil, clock.now())) };
    },
  };
}

/** Time spent waiting for the quota doesn't count toward the check's time limit. */
function unfinished(startedAt: Instant, heldUntil: Instant, now: Instant): Pick<CheckView, 'state' | 'waitsUntil'> {
  const resumesAt = heldUntil - startedAt < LATEST_RESUME_MS ? Math.max(startedAt, heldUntil) : startedAt;
  if (now < resumesAt) return { state: 'running', waitsUntil: resumesAt };
  return { state: now - resumesAt < LONGEST_CHECK_MS ? 'running' : 'interrupted' };
}

const sum = (all: readonly number[]): number => all.reduce((total, each) => total + each, 0);
