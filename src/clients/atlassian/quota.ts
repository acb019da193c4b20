import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Config } from '../../base/config';
import { defineDocument } from '../../base/ledger/define-document';
import { retryOnConflict } from '../../base/ledger/document';
import type { Ports, ProductApi, ProductResponse } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { hourOf, MINUTE_MS } from '../../base/shared/durations';
import { describeError, NotSentError, PausedError, TransientError } from '../../base/shared/errors';
import { CATCH_UP_MS } from '../../base/shared/pause';
import { type QuotaSignal, quotaSignalOf, siteQuotaOf } from './quota-headers';
import { createShare, type NewWork, type ShareRoom, type ShareUse } from './share';
import { reportPoints } from './usage';

/** `needed` is for a step that can cost many hundred points. `isWatched` work resumes as soon as a pause ends. */
type BulkStep = { readonly needed?: number; readonly isWatched?: boolean };

/** A task that throws this runs again soon after `until`. */
type BulkWait = TransientError & { readonly until: Instant };

/** The state of Atlassian's hourly quota of REST points, and of this site's share of it. Asking calls no product. */
export type Quota = {
  /** The end of the pause, if the quota is used up. Until then, every product call throws a `PausedError`. */
  pausedUntil(): Promise<Instant | undefined>;
  /**
   * The time of the reset, if the quota is nearly or completely used up. Work that no one is waiting for should be put
   * off until then, so that the remaining points go to decisions.
   */
  lowUntil(): Promise<Instant | undefined>;
  /** The time until which bulk and routine work must wait, or last had to. This can be in the past. */
  bulkWaitsUntil(step?: BulkStep): Promise<Instant>;
  /**
   * Counts the points of the running task or call toward the site's share, and returns why its next step must wait, if
   * it must. `app/tasks.ts` calls this for a task that is declared as bulk work.
   */
  admitBulk(step?: BulkStep): Promise<BulkWait | undefined>;
  /** The same limits for automatic starts and new routing. The caller reports what it begins with `spend`. */
  loadRoom(kind: NewWork): Promise<ShareRoom>;
  spend(use: ShareUse): Promise<void>;
  /** Estimates when this much waiting work will be done. */
  estimateDoneAt(waiting: Readonly<Record<NewWork, number>>): Promise<Instant>;
  /** The current or latest pause. `since` is when Baton learned of it. */
  loadLastPause(): Promise<{ readonly since: Instant; readonly until: Instant } | undefined>;
  /** The end of the pause, if it blocked any call in this invocation, even if the error was caught. */
  stoppedUntil(): Promise<Instant | undefined>;
};

/** An empty quota also counts as low. */
export const quotaDocument = defineDocument({
  entity: 'lease',
  key: 'quota',
  schema: z.object({
    v: z.literal(1),
    emptySince: z.number(),
    emptyUntil: z.number(),
    lowUntil: z.number(),
    /** What `siteQuotaOf` last changed to, and in which hour. */
    site: z.optional(z.object({ points: z.number(), hour: z.number() })),
  }),
  initial: { v: 1, emptySince: 0, emptyUntil: 0, lowUntil: 0 },
});

type Levels = ReturnType<typeof quotaDocument.from>['data'];
type Deps = Pick<Ports, 'store' | 'clock' | 'wait' | 'log' | 'correlation' | 'hasLicensing'>;

/** Retries are spread over these times after the reset, so that they don't all hit the store and Jira at once. */
const RESUME_MS = 2 * MINUTE_MS;
const BACKGROUND_RESUME_MS = 10 * MINUTE_MS;

const covers = (levels: Levels, { level, until }: QuotaSignal): boolean =>
  until <= (level === 'empty' ? levels.emptyUntil : levels.lowUntil);

const applySignal = (levels: Levels, { level, until }: QuotaSignal, now: Instant): Levels => ({
  ...levels,
  emptySince: level === 'empty' && levels.emptyUntil <= now ? now : levels.emptySince,
  emptyUntil: Math.max(levels.emptyUntil, level === 'empty' ? until : 0),
  lowUntil: Math.max(levels.lowUntil, until),
});

/** It rises at most once an hour, so that products that report different quotas don't cause a write for each call. */
const changesSiteQuota = ({ site = { points: 0, hour: 0 } }: Levels, points: number, now: Instant): boolean =>
  points < site.points || (points > site.points && site.hour < hourOf(now));

/** `readRows` returns rows that include `quotaDocument`, and reads them only once. */
export function createQuota(
  deps: Deps,
  readRows: () => Promise<ReadonlyMap<string, unknown>>,
  config: Pick<Config, 'sitePoints'>,
) {
  const { store, clock, log, correlation } = deps;
  const share = createShare(deps, config, async () => (await loadLevels()).site?.points ?? 0);
  let learned: Levels | undefined;
  let stoppedUntil: Instant | undefined;
  /** Every blocked call awaits this, because Forge freezes a function when it returns, leaving the write unfinished. */
  let storing: Promise<unknown> | undefined;

  async function loadLevels(): Promise<Levels> {
    const rows = await readRows();
    return learned ?? quotaDocument.from(rows).data;
  }
  const ifAhead = (at: Instant | undefined) => (at !== undefined && clock.now() < at ? at : undefined);

  /** Each invocation resumes at a different time within `spreadMs` after the reset. */
  function delayAfter(reset: Instant, spreadMs: number): number {
    const fraction = createHash('sha256').update(correlation).digest().readUInt16BE() / 2 ** 16;
    return reset - clock.now() + Math.round(fraction * spreadMs);
  }

  async function stop(until: Instant): Promise<never> {
    await storing;
    stoppedUntil = until;
    throw new PausedError(until, {
      retryAfterMs: delayAfter(until, RESUME_MS),
      backgroundRetryAfterMs: delayAfter(until, BACKGROUND_RESUME_MS),
    });
  }

  /** If the write fails, the next invocation gets the same signal from the product and tries again. */
  async function remember(signal: QuotaSignal): Promise<void> {
    const known = await loadLevels();
    if (covers(learned ?? known, signal)) return;
    learned = applySignal(learned ?? known, signal, clock.now());
    storing = retryOnConflict('quota', async () => {
      const { version, data } = await quotaDocument.load(store);
      if (covers(data, signal)) return true;
      if (!(await quotaDocument.save(store, { version, data: applySignal(data, signal, clock.now()) })))
        return undefined;
      if (signal.level === 'empty') log.warn('quota-empty', { until: signal.until });
      else log.info('quota-low', { until: signal.until });
      return true;
    }).catch((error: unknown) => log.warn('quota-not-noted', describeError(error)));
    await storing;
  }

  /** If the write fails or loses a race, the next invocation tries again. */
  async function rememberSiteQuota(points: number): Promise<void> {
    const known = await loadLevels();
    if (!changesSiteQuota(learned ?? known, points, clock.now())) return;
    const site = { points, hour: hourOf(clock.now()) };
    learned = { ...(learned ?? known), site };
    try {
      const { version, data } = await quotaDocument.load(store);
      if (changesSiteQuota(data, points, clock.now()))
        await quotaDocument.save(store, { version, data: { ...data, site } });
    } catch (error) {
      log.warn('quota-not-noted', describeError(error));
    }
  }

  async function send(call: () => Promise<ProductResponse>): Promise<ProductResponse> {
    const { emptyUntil } = await loadLevels().catch((cause: unknown) => {
      if (!(cause instanceof TransientError)) throw cause;
      throw new NotSentError(cause.message, { cause, retryAfterMs: cause.retryAfterMs });
    });
    if (clock.now() < emptyUntil) return stop(emptyUntil);
    const response = await call();
    const signal = quotaSignalOf(response, clock.now());
    if (signal !== undefined) await remember(signal);
    const siteQuota = siteQuotaOf(response);
    if (siteQuota !== undefined) await rememberSiteQuota(siteQuota);
    return signal?.level === 'empty' ? stop(signal.until) : response;
  }

  async function bulkWaitsUntil({ needed, isWatched }: BulkStep = {}): Promise<Instant> {
    const { lowUntil, emptyUntil } = await loadLevels();
    // Work that a pause held up goes first, or a comparison with Jira would mistake it for lost work.
    return Math.max(lowUntil, emptyUntil + (isWatched ? 0 : CATCH_UP_MS), await share.usedUpUntil(needed));
  }

  const quota: Quota = {
    pausedUntil: async () => ifAhead((await loadLevels()).emptyUntil),
    lowUntil: async () => ifAhead((await loadLevels()).lowUntil),
    bulkWaitsUntil,
    spend: share.spend,
    estimateDoneAt: share.estimateDoneAt,
    async loadRoom(kind) {
      const room = await share.loadRoom(kind);
      return (await quota.lowUntil()) === undefined ? room : { ...room, shared: 0 };
    },
    async admitBulk(step) {
      await reportPoints((points) => share.spend({ points }));
      const until = ifAhead(await bulkWaitsUntil(step));
      if (until === undefined) return undefined;
      const retryAfterMs = delayAfter(until, BACKGROUND_RESUME_MS);
      return Object.assign(new TransientError('quota-low', { retryAfterMs }), { until });
    },
    async loadLastPause() {
      const { emptySince: since, emptyUntil: until } = await loadLevels();
      return since === 0 ? undefined : { since, until };
    },
    stoppedUntil: async () => stoppedUntil,
  };
  /** Wraps a product's API, so that its responses update the quota and no request is sent during a pause. */
  const guard = (api: ProductApi): ProductApi => ({
    asApp: (request) => send(() => api.asApp(request)),
    asUser: (request) => send(() => api.asUser(request)),
  });
  return { quota, guard };
}
