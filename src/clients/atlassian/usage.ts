import { AsyncLocalStorage } from 'node:async_hooks';
import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Host, ProductApi, ProductRequest } from '../../base/ports';
import { HOUR_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { pointsOf } from './points';

const sample = z.object({ cause: z.enum(['panels', 'approvals', 'routing', 'background']), points: z.number() });
export type UsageCause = z.output<typeof sample>['cause'];

/** One sample is stored for about this many points. That estimates an hour of 1,600 points to about 11%. */
export const SAMPLE_POINTS = 20;
const KEPT_SECONDS = (2 * HOUR_MS) / 1_000;

const hourOf = (at: number): number => at - (at % HOUR_MS);
const prefixOf = (hour: number): string => `usage:${hour}:`;

type Charge = { readonly cause: UsageCause; readonly writes: Promise<void>[] };

/** Follows the work across `await`s, because one invocation can work for both engines at once. */
const charges = new AsyncLocalStorage<Charge>();

/**
 * Counts the product calls of `work` under a cause. Samples are stored while the work goes on, and only awaited at its
 * end, because Forge freezes a function when it returns. Calls outside of any cause aren't counted, so nothing is
 * written while Slack waits for its acknowledgement.
 */
export async function chargeTo<T>(cause: UsageCause, work: () => Promise<T>): Promise<T> {
  const outer = charges.getStore();
  if (outer !== undefined) return charges.run({ ...outer, cause }, work);
  const writes: Promise<void>[] = [];
  try {
    return await charges.run({ cause, writes }, work);
  } finally {
    await Promise.all(writes);
  }
}

/**
 * Returns a wrapper that counts an API's points. A call is stored with a chance that is proportional to its points, so
 * the samples add up to the true total on average. Each has its own key, so writers never compete.
 */
export function createCounter({ clock, ids, store, log }: Pick<Host, 'clock' | 'ids' | 'store' | 'log'>) {
  let calls = 0;

  /** A number from 0 to 1. It is a hash, so that a simulated day can be repeated. */
  function draw({ method, path, query }: ProductRequest): number {
    calls += 1;
    const seed = JSON.stringify([clock.now(), calls, method, path, query]);
    return createHash('sha256').update(seed).digest().readUInt32BE() / 2 ** 32;
  }

  async function save(cause: UsageCause, points: number): Promise<void> {
    const key = `${prefixOf(hourOf(clock.now()))}${ids.next('sample')}`;
    try {
      await store.setMany([{ key, value: { cause, points: Math.max(points, SAMPLE_POINTS) } }], KEPT_SECONDS);
    } catch (error) {
      log.info('usage-not-stored', describeError(error));
    }
  }

  const counting =
    (send: ProductApi['asApp']): ProductApi['asApp'] =>
    async (request) => {
      const response = await send(request);
      const charge = charges.getStore();
      const points = pointsOf(request, response);
      if (charge && draw(request) < points / SAMPLE_POINTS) charge.writes.push(save(charge.cause, points));
      return response;
    };

  return (api: ProductApi): ProductApi => ({
    asApp: counting((request) => api.asApp(request)),
    asUser: counting((request) => api.asUser(request)),
  });
}

/** Adds up the samples since the top of the UTC hour, when Atlassian resets the quota. */
export async function readUsage({ clock, store }: Pick<Host, 'clock' | 'store'>) {
  const since = hourOf(clock.now());
  const causes: Record<UsageCause, number> = { panels: 0, approvals: 0, routing: 0, background: 0 };
  for (let cursor: string | undefined, more = true; more; more = cursor !== undefined) {
    const page = await store.listPlain(prefixOf(since), cursor);
    for (const { cause, points } of page.rows.flatMap(({ value }) => sample.safeParse(value).data ?? [])) {
      causes[cause] += points;
    }
    cursor = page.cursor;
  }
  return { since, causes, points: Object.values(causes).reduce((all, points) => all + points) };
}
