import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { runChainStep } from '../../base/runtime/background/chain';
import { defineDocument } from '../../base/runtime/define-document';
import { queryPages } from '../../base/runtime/paging';
import { loadHealthSamples, SAMPLED_HOURS } from '../../base/runtime/samples';
import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, hourOf } from '../../base/shared/durations';
import type { Notification } from '../../messaging/core/model';
import { createNotificationStore } from '../../messaging/delivery/store';
import type { FiguresView } from './contract';
import { addUpHours, type CallHour, type Hour, toCallHour, toHours, toPeriod } from './core/hours';
import { figuresTask, hourSchema } from './tasks';

/**
 * Health's charts show a week of figures, stored by the hour. An hourly chain of tasks recounts the latest hours from
 * the notifications, newest first. The view does a short recount of its own, so that it is current.
 */

const WEEK_MS = 7 * 24 * HOUR_MS;
/** An hour's figures are recomputed for this long, because its messages may still be retried. */
const SETTLING_MS = 2 * HOUR_MS;
const MAX_ROWS = { view: 1_000, step: 400 };
const MAX_STEPS = 25;
const PAUSE_SECONDS = 20;

/** A chain began at `until`, has counted `hours` so far, and goes on with the messages created up to `to`. */
type Progress = z.output<typeof figuresTask.schema>;
/** `next` is when the newest message that wasn't counted was created. */
type Counted = { readonly hours: readonly Hour[]; readonly next?: Instant };

const callHour = z.extend(z.pick(hourSchema, { at: true, retries: true, rateLimits: true, latencies: true }), {
  apiRepeats: z.number(),
  storeLimitMinutes: z.optional(z.number()),
});
type Week = { hours: readonly Hour[]; calls: readonly CallHour[] };
/** `until` is when the stored count began. */
const figures = defineDocument<Week & { v: 1; until: Instant }>({
  entity: 'lease',
  key: 'delivery-figures',
  schema: z.object({
    v: z.literal(1),
    until: z.number(),
    hours: z.array(hourSchema),
    calls: z._default(z.array(callHour), []),
  }),
  initial: { v: 1, until: 0, hours: [], calls: [] },
});

export type HealthFigures = {
  /** Counts the next few messages of the latest hours, and stores the figures after the last. Safe to run twice. */
  update(progress?: Progress): Promise<void>;
  view(): Promise<FiguresView>;
};

/** Computes a week of figures from the stored notifications and samples, so that no one has to keep counters. */
export function createFigures(ports: Pick<Ports, 'store' | 'clock' | 'queue' | 'log'>): HealthFigures {
  const { store, clock } = ports;
  const { parseListed } = createNotificationStore(store);
  const oldestHour = (): Instant => hourOf(clock.now() - WEEK_MS);

  /** Counts backward from `to`. Messages of one instant stay together, so that the next step counts none twice. */
  async function countMessages(storedUntil: Instant, to: Instant, maxRows: number): Promise<Counted> {
    const firstUnsettledHour = Math.max(oldestHour(), hourOf(storedUntil) - SETTLING_MS);
    const range = { from: Math.min(to, firstUnsettledHour), to };
    const rows: Notification[] = [];
    for await (const page of queryPages(store, { entity: 'notification', index: 'by-time', range, descending: true })) {
      for (const row of parseListed(page)) {
        if (rows.length >= maxRows && row.createdAt !== rows.at(-1)?.createdAt)
          return { hours: toHours(rows), next: row.createdAt };
        rows.push(row);
      }
    }
    return { hours: toHours(rows) };
  }

  /** Hours without samples are left out. */
  async function loadRecentCalls(): Promise<readonly CallHour[]> {
    const starts = Array.from({ length: SAMPLED_HOURS }, (_, ago) => hourOf(clock.now()) - ago * HOUR_MS);
    const found = await Promise.all(starts.map(async (at) => ({ at, samples: await loadHealthSamples(store, at) })));
    return found.flatMap(({ at, samples }) => (samples.length === 0 ? [] : [toCallHour(at, samples)]));
  }

  /** Lays the recounted hours over the stored week. */
  async function buildWeek(data: Week & { until: Instant }, { hours: counted, next }: Counted) {
    const oldest = oldestHour();
    // If the count stopped early, its oldest hour is incomplete.
    const incompleteHour = next === undefined ? undefined : counted.at(-1)?.at;
    const hours = counted.map((hour) => (hour.at === incompleteHour ? { ...hour, isCut: true } : hour));
    // Prefer the stored figures of a finished hour to an incomplete recount.
    const fresh = hours.filter(({ at, isCut }) => !isCut || at >= hourOf(data.until));
    const calls = await loadRecentCalls();
    const week = { hours: replaceHours(data.hours, fresh, oldest), calls: replaceHours(data.calls, calls, oldest) };
    return { week, hasChanges: fresh.length + calls.length > 0 };
  }

  async function runStep(progress: Progress) {
    const { until, to, step } = progress;
    const { version, data } = await figures.load(store);
    const { hours: added, next } = await countMessages(data.until, to, MAX_ROWS.step);
    const hours = addUpHours([...progress.hours, ...added]);
    if (next !== undefined && step < MAX_STEPS) {
      const task = (queuedAt: Instant) => figuresTask.of({ ...progress, to: next, hours, step: step + 1, queuedAt });
      return { task, pauseSeconds: PAUSE_SECONDS };
    }
    const { week, hasChanges } = await buildWeek(data, { hours, next });
    // A duplicate of a chain's last step must not save: the first one moved `data.until`, so it counted fewer hours.
    const isDuplicate = step > 1 && data.until >= until;
    if (hasChanges && !isDuplicate) await figures.save(store, { version, data: { v: 1, until, ...week } });
    return undefined;
  }

  const firstStep = (): Progress => ({
    type: 'count-messages',
    until: clock.now(),
    to: clock.now(),
    hours: [],
    step: 1,
  });

  return {
    update: (progress = firstStep()) =>
      runChainStep(ports, { kind: 'delivery-figures', queuedAt: progress.queuedAt }, () => runStep(progress)),
    async view() {
      const { data } = await figures.load(store);
      const { week } = await buildWeek(data, await countMessages(data.until, clock.now(), MAX_ROWS.view));
      return {
        day: toPeriod(week, clock.now(), { bars: 24, hoursEach: 1 }),
        week: toPeriod(week, clock.now(), { bars: 28, hoursEach: 6 }),
      };
    },
  };
}

const replaceHours = <T extends { at: Instant }>(
  stored: readonly T[],
  fresh: readonly T[],
  oldest: Instant,
): readonly T[] => [...stored.filter(({ at }) => at >= oldest && !fresh.some((hour) => hour.at === at)), ...fresh];
