import type { HealthSample } from '../../../base/runtime/samples';
import type { Instant } from '../../../base/shared/brand';
import { HOUR_MS, hourOf, MINUTE_MS } from '../../../base/shared/durations';
import { mergeHistograms, percentile } from '../../../base/shared/histogram';
import { WORKSPACE_GONE } from '../../../messaging/core/cut-off';
import { isMessage } from '../../../messaging/core/delivery';
import { arrivalStatusOf, type Notification, type RowArrival } from '../../../messaging/core/model';
import type { CallsView, Counts, PeriodView } from '../contract';

/** Each latency bucket is this many times as wide as the previous one, so percentiles are accurate to within 10%. */
const GROWTH = 1.2;

/** Figures for the messages created in one hour. `latencies` holds the number of messages in each latency bucket. */
export type Hour = Counts & { at: Instant; latencies: Record<string, number>; isCut?: boolean };
/** Figures for the writes to Jira, the repeated requests to the web API, and the store's limit in one hour. */
export type CallHour = Pick<Hour, 'at' | 'retries' | 'rateLimits' | 'latencies'> & {
  apiRepeats: number;
  storeLimitMinutes?: number;
};
export type CountedRow = Pick<Notification, 'kind' | 'createdAt' | 'cause' | 'retries' | 'rateLimits'> &
  Pick<Notification, 'replayed' | 'directly' | 'lost' | 'former'> &
  RowArrival & {
    readonly sent?: { readonly at: Instant };
  };

const bucketOf = (ms: number): number => Math.round(Math.log(Math.max(1, ms)) / Math.log(GROWTH));
const sum = <T>(all: readonly T[], of: (item: T) => number): number => all.reduce((total, item) => total + of(item), 0);

/** Groups rows by hour. Hours without messages are left out. */
export function toHours(rows: readonly CountedRow[]): readonly Hour[] {
  const messages = rows.filter(isMessage);
  const starts = new Set(messages.map(({ createdAt }) => hourOf(createdAt)));
  return [...starts].map((at) =>
    toHour(
      at,
      messages.filter(({ createdAt }) => hourOf(createdAt) === at),
    ),
  );
}

/** Adds up the figures that belong to the same hour. */
export const addUpHours = (parts: readonly Hour[]): Hour[] =>
  [...Map.groupBy(parts, ({ at }) => at)].map(([at, sameHour]) => {
    return { at, ...totalOf(sameHour), latencies: mergeHistograms(sameHour.map(({ latencies }) => latencies)) };
  });

function toHour(at: Instant, rows: readonly CountedRow[]): Hour {
  const count = (status: Notification['progress']['status']): number =>
    rows.filter((row) => arrivalStatusOf(row) === status).length;
  const latencies: Hour['latencies'] = {};
  for (const { kind, sent, cause, createdAt } of rows.filter((row) => !wasSentAgain(row))) {
    // A digest isn't caused by an event, so it has no latency.
    if (sent === undefined || kind === 'digest') continue;
    const bucket = bucketOf(sent.at - (cause?.at ?? createdAt));
    latencies[bucket] = (latencies[bucket] ?? 0) + 1;
  }
  return {
    at,
    sent: count('sent') + count('updated'),
    fallenBack: count('fallen-back'),
    failed: count('dead'),
    retries: sum(rows, ({ retries = 0 }) => retries),
    rateLimits: sum(rows, ({ rateLimits = 0 }) => rateLimits),
    latencies,
  };
}

/** Whether `sent` has the time of a second delivery, which says nothing about how fast Baton answered the event. */
function wasSentAgain({ sent, progress, replayed, directly, lost, former }: CountedRow): boolean {
  // Send to Slack keeps the time of the earlier email.
  const wasResent = replayed !== undefined && sent !== undefined && sent.at >= replayed.at;
  const hasLostWorkspace = directly === WORKSPACE_GONE || ('reason' in progress && progress.reason === WORKSPACE_GONE);
  const replacesEarlierPost = (lost ?? former) !== undefined;
  return wasResent || hasLostWorkspace || replacesEarlierPost;
}

export function toCallHour(at: Instant, samples: readonly HealthSample[]): CallHour {
  const writes = samples.flatMap(({ jiraWrites = [] }) => jiraWrites);
  const refusalTimes = samples.flatMap(({ storeLimitAt }) => storeLimitAt ?? []);
  return {
    at,
    retries: writes.filter(({ setback }) => setback !== undefined).length,
    rateLimits: writes.filter(({ setback }) => setback === 'rate-limit').length,
    // Writes are sampled, so each counts as `weight` writes.
    latencies: mergeHistograms(writes.map(({ ms, weight }) => ({ [bucketOf(ms)]: weight }))),
    apiRepeats: sum(samples, ({ apiRepeats = 0 }) => apiRepeats),
    storeLimitMinutes: new Set(refusalTimes.map((time) => Math.floor(time / MINUTE_MS))).size,
  };
}

const toCallsView = (hours: readonly CallHour[]): CallsView => ({
  retries: sum(hours, ({ retries }) => retries),
  rateLimits: sum(hours, ({ rateLimits }) => rateLimits),
  medianMs: percentileMs(hours, 0.5),
  p90Ms: percentileMs(hours, 0.9),
  apiRepeats: sum(hours, ({ apiRepeats }) => apiRepeats),
  storeLimitMinutes: sum(hours, ({ storeLimitMinutes = 0 }) => storeLimitMinutes) || undefined,
});

const totalOf = (hours: readonly Hour[]): Counts => ({
  sent: sum(hours, ({ sent }) => sent),
  fallenBack: sum(hours, ({ fallenBack }) => fallenBack),
  failed: sum(hours, ({ failed }) => failed),
  retries: sum(hours, ({ retries }) => retries),
  rateLimits: sum(hours, ({ rateLimits }) => rateLimits),
});

function percentileMs(hours: readonly Pick<Hour, 'latencies'>[], share: number): number | undefined {
  const bucket = percentile(mergeHistograms(hours.map(({ latencies }) => latencies)), share);
  return bucket === undefined ? undefined : Math.round(GROWTH ** bucket);
}

/** Groups hours into the bars of a chart. The last bar ends with the current hour. */
export function toPeriod(
  all: { hours: readonly Hour[]; calls: readonly CallHour[] },
  now: Instant,
  { bars, hoursEach }: { bars: number; hoursEach: number },
): PeriodView {
  const barMs = hoursEach * HOUR_MS;
  const from = hourOf(now) + HOUR_MS - bars * barMs;
  const hours = all.hours.filter(({ at }) => at >= from);
  const starts = Array.from({ length: bars }, (_, nth) => from + nth * barMs);
  return {
    bars: starts.map((start) => ({
      at: start,
      ...totalOf(hours.filter(({ at }) => at >= start && at < start + barMs)),
    })),
    total: totalOf(hours),
    medianMs: percentileMs(hours, 0.5),
    p90Ms: percentileMs(hours, 0.9),
    isCut: hours.some(({ isCut }) => isCut),
    calls: toCallsView(all.calls.filter(({ at }) => at >= from)),
  };
}
