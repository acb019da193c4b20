import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Config } from '../../base/config';
import type { Ports, ProductApi, ProductResponse } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import type { Instant } from '../../base/shared/brand';
import { hourOf, MINUTE_MS } from '../../base/shared/durations';
import { describeError, NotSentError, PausedError, TransientError } from '../../base/shared/errors';
import { CATCH_UP_MS } from '../../base/shared/pause';
import { type QuotaSignal, quotaSignalOf, siteQuotaOf } from './quota-headers';
import { createShare, type NewWork, type ShareRoom, type ShareUse } from './share';
import { trackRecord } from './track-record';
import { reportPoints } from './usage';

/**
 * Atlassian gives the app an hourly quota of REST points, and its responses say when the quota is low or empty. This
 * file stores those signals for the site's other invocations. While the quota is low, bulk and routine work waits, and
 * once it is known to be empty, no request is sent until the reset: that time is called a pause.
 *
 * Bulk work also waits when it has used up the site's share, a budget that Baton sets for itself in `share.ts`.
 */

type BulkStep = {
  /** The expected cost in points. Only set for a step that can cost a hundred or more. */
  readonly needed?: number;
  /** A person is waiting for the result, as for an export, so the step may run as soon as a pause ends. */
  readonly isWatched?: boolean;
};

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
  /** How many automatic starts, or newly routed work items, may begin now. Report those that do with `spend`. */
  loadRoom(kind: NewWork): Promise<ShareRoom>;
  /** Counts work toward the site's share. */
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
    /** The site's own hourly quota, or 0 if it shares one with other sites, and the hour in which that last changed. */
    site: z.optional(z.object({ points: z.number(), hour: z.number() })),
    /** Written by `tracking.ts`. It is kept here because this row is read before every call anyway. */
    operations: z.optional(trackRecord),
  }),
  initial: { v: 1, emptySince: 0, emptyUntil: 0, lowUntil: 0 },
});

type Levels = ReturnType<typeof quotaDocument.from>['data'];
type Deps = Pick<Ports, 'store' | 'clock' | 'wait' | 'log' | 'correlation' | 'hasLicensing'>;

/** Retries are spread over these times after the reset, so that they don't all hit the store and Jira at once. */
const RESUME_SPREAD_MS = 2 * MINUTE_MS;
const BACKGROUND_RESUME_SPREAD_MS = 10 * MINUTE_MS;

/**
 * Returns `quota`, which says what may run, and `guard`, through which product calls are sent. `readRows` returns rows
 * that include `quotaDocument`, and reads them only once.
 */
export function createQuota(
  deps: Deps,
  readRows: () => Promise<ReadonlyMap<string, unknown>>,
  config: Pick<Config, 'sitePoints'>,
) {
  const { store, clock, log, correlation } = deps;
  const share = createShare(deps, config, async () => (await loadLevels()).site?.points ?? 0);
  /**
   * The stored levels plus what this invocation's responses have reported. Check it again after an `await`, because a
   * concurrent call may have changed it.
   */
  let updatedLevels: Levels | undefined;
  let stoppedUntil: Instant | undefined;
  /**
   * The write of the latest signal. Every blocked call awaits it before throwing, because Forge freezes a function when
   * it returns, which would leave the write unfinished.
   */
  let signalWrite: Promise<unknown> | undefined;

  async function sendUnlessPaused(call: () => Promise<ProductResponse>): Promise<ProductResponse> {
    const { emptyUntil } = await loadLevels().catch((cause: unknown) => {
      if (!(cause instanceof TransientError)) throw cause;
      // The store failed before anything was sent, so even a request that must not be repeated can be retried.
      throw new NotSentError(cause.message, { cause, retryAfterMs: cause.retryAfterMs });
    });
    if (clock.now() < emptyUntil) return throwPaused(emptyUntil);
    const response = await call();
    const signal = quotaSignalOf(response, clock.now());
    if (signal !== undefined) await rememberSignal(signal);
    const siteQuota = siteQuotaOf(response);
    if (siteQuota !== undefined) await rememberSiteQuota(siteQuota);
    return signal?.level === 'empty' ? throwPaused(signal.until) : response;
  }

  async function bulkWaitsUntil({ needed, isWatched }: BulkStep = {}): Promise<Instant> {
    const { lowUntil, emptyUntil } = await loadLevels();
    // After a pause, the messages and writes that it held up get a head start. Otherwise, a job that compares Baton's
    // records with Jira would mistake them for lost work.
    const resumesAt = isWatched ? emptyUntil : emptyUntil + CATCH_UP_MS;
    return Math.max(lowUntil, resumesAt, await share.usedUpUntil(needed));
  }

  async function loadLevels(): Promise<Levels> {
    const rows = await readRows();
    return updatedLevels ?? quotaDocument.from(rows).data;
  }
  const ifInFuture = (at: Instant | undefined) => (at !== undefined && clock.now() < at ? at : undefined);

  /** Each invocation resumes at a different time within `spreadMs` after the reset. */
  function delayAfter(reset: Instant, spreadMs: number): number {
    const fraction = createHash('sha256').update(correlation).digest().readUInt16BE() / 2 ** 16;
    return reset - clock.now() + Math.round(fraction * spreadMs);
  }

  async function throwPaused(until: Instant): Promise<never> {
    await signalWrite;
    stoppedUntil = until;
    throw new PausedError(until, {
      retryAfterMs: delayAfter(until, RESUME_SPREAD_MS),
      backgroundRetryAfterMs: delayAfter(until, BACKGROUND_RESUME_SPREAD_MS),
    });
  }

  /** If the write fails, the next invocation gets the same signal from the product and tries again. */
  async function rememberSignal(signal: QuotaSignal): Promise<void> {
    const loadedLevels = await loadLevels();
    if (includesSignal(updatedLevels ?? loadedLevels, signal)) return;
    updatedLevels = applySignal(updatedLevels ?? loadedLevels, signal, clock.now());
    signalWrite = retryOnConflict('quota', () => tryToSaveSignal(signal)).catch((error: unknown) =>
      log.warn('quota-not-noted', describeError(error)),
    );
    await signalWrite;
  }

  /** Returns undefined if another write came first. */
  async function tryToSaveSignal(signal: QuotaSignal): Promise<true | undefined> {
    const { version, data } = await quotaDocument.load(store);
    if (includesSignal(data, signal)) return true;
    const isSaved = await quotaDocument.save(store, { version, data: applySignal(data, signal, clock.now()) });
    if (!isSaved) return undefined;
    if (signal.level === 'empty') log.warn('quota-empty', { until: signal.until });
    else log.info('quota-low', { until: signal.until });
    return true;
  }

  /** If the write fails or loses a race, the next invocation tries again. */
  async function rememberSiteQuota(points: number): Promise<void> {
    const loadedLevels = await loadLevels();
    if (!changesSiteQuota(updatedLevels ?? loadedLevels, points, clock.now())) return;
    const site = { points, hour: hourOf(clock.now()) };
    updatedLevels = { ...(updatedLevels ?? loadedLevels), site };
    try {
      const { version, data } = await quotaDocument.load(store);
      if (changesSiteQuota(data, points, clock.now()))
        await quotaDocument.save(store, { version, data: { ...data, site } });
    } catch (error) {
      log.warn('quota-not-noted', describeError(error));
    }
  }

  const quota: Quota = {
    pausedUntil: async () => ifInFuture((await loadLevels()).emptyUntil),
    lowUntil: async () => ifInFuture((await loadLevels()).lowUntil),
    bulkWaitsUntil,
    spend: share.spend,
    estimateDoneAt: share.estimateDoneAt,
    async loadRoom(kind) {
      const room = await share.loadRoom(kind);
      const isLow = (await quota.lowUntil()) !== undefined;
      // A low quota leaves only the hour's free allowance.
      return isLow ? { ...room, shared: 0 } : room;
    },
    async admitBulk(step) {
      await reportPoints((points) => share.spend({ points }));
      const until = ifInFuture(await bulkWaitsUntil(step));
      if (until === undefined) return undefined;
      const retryAfterMs = delayAfter(until, BACKGROUND_RESUME_SPREAD_MS);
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
    asApp: (request) => sendUnlessPaused(() => api.asApp(request)),
    asUser: (request) => sendUnlessPaused(() => api.asUser(request)),
  });
  return { quota, guard };
}

const includesSignal = (levels: Levels, { level, until }: QuotaSignal): boolean =>
  until <= (level === 'empty' ? levels.emptyUntil : levels.lowUntil);

function applySignal(levels: Levels, { level, until }: QuotaSignal, now: Instant): Levels {
  const beginsPause = level === 'empty' && levels.emptyUntil <= now;
  return {
    ...levels,
    emptySince: beginsPause ? now : levels.emptySince,
    emptyUntil: Math.max(levels.emptyUntil, level === 'empty' ? until : 0),
    lowUntil: Math.max(levels.lowUntil, until),
  };
}

/**
 * A lower quota is stored at once, and a higher one only in a later hour than the last change. Otherwise, every call
 * could cause a write if Jira and Confluence report different quotas.
 */
function changesSiteQuota({ site = { points: 0, hour: 0 } }: Levels, points: number, now: Instant): boolean {
  if (points < site.points) return true;
  return points > site.points && site.hour < hourOf(now);
}
