import * as z from 'zod/mini';
import type { Clock, Log, Store, StoreRef } from '../ports';
import type { Instant } from '../shared/brand';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../shared/durations';
import { describeError, NotConnectedError, PermanentError } from '../shared/errors';

/**
 * Evidence for the site check, which tells admins whether Baton works on their site. Real work leaves two kinds:
 * - An observation says when something last happened, such as an event from Jira or a late answer to Slack.
 * - A refusal says that the site rejects an optional call, whose failure no person would otherwise see.
 */

export const OBSERVED = [
  'jira-event',
  'confluence-event',
  'transition',
  'task',
  'slack-click',
  'slack-event',
  'late-slack-answer',
  'late-router',
] as const;
export type ObservationKind = (typeof OBSERVED)[number];

const observation = z.object({
  at: z.number(),
  ms: z.optional(z.number()),
  /** Events before this time aren't recorded, so that a burst causes one write. */
  quietUntil: z.optional(z.number()),
  /** The invocation that was observed. */
  correlation: z.optional(z.string()),
  /** The names of a payload's members, without their values. */
  members: z.optional(z.array(z.string())),
});

/** How the platform behaved during real work. The site check uses it as evidence. */
export type Observation = z.output<typeof observation>;
export type Observations = Partial<Record<ObservationKind, Observation>>;
export type ObservationDeps = { store: Pick<Store, 'getMany' | 'setMany'>; log: Log };

const TTL_SECONDS = (30 * DAY_MS) / 1_000;

export const observationRef = (name: ObservationKind): StoreRef => ({ key: `observed:${name}` });

/** Extracts the observations from rows that were read with `observationRef`. An unreadable one counts as missing. */
export const observationsIn = (rows: ReadonlyMap<string, unknown>): Observations =>
  Object.fromEntries(OBSERVED.map((name) => [name, observation.safeParse(rows.get(observationRef(name).key)).data]));

/** Never throws, because the real work must not depend on it. */
export async function observe(
  { store, log }: ObservationDeps,
  name: ObservationKind,
  latest: Observation,
): Promise<void> {
  try {
    await store.setMany([{ ...observationRef(name), value: { v: 1, ...latest } }], TTL_SECONDS);
  } catch (error) {
    log.info('observation-lost', { name, ...describeError(error) });
  }
}

/** Like `observe`, but keeps a stored observation unless `shouldReplace` returns true for it. */
export async function observeIf(
  deps: ObservationDeps,
  name: ObservationKind,
  latest: Observation,
  shouldReplace: (last: Observation) => boolean,
): Promise<void> {
  try {
    const last = observationsIn(await deps.store.getMany([observationRef(name)]))[name];
    if (last === undefined || shouldReplace(last)) await observe(deps, name, latest);
  } catch (error) {
    deps.log.info('observation-lost', { name, ...describeError(error) });
  }
}

type RefusalTiming = {
  /** Admins hear of a refusal only once it has gone on for this long. */
  readonly lastingMs: number;
  /**
   * A refusal is over once it hasn't recurred for this long, because a successful call stores nothing. It must be
   * longer than the time between two calls.
   */
  readonly overAfterMs: number;
};

const EACH_SWEEP: RefusalTiming = { lastingMs: 30 * MINUTE_MS, overAfterMs: 20 * MINUTE_MS };
const HOURLY: RefusalTiming = { lastingMs: 30 * MINUTE_MS, overAfterMs: 80 * MINUTE_MS };
const DAILY: RefusalTiming = { lastingMs: 12 * HOUR_MS, overAfterMs: 27 * HOUR_MS };
/**
 * A call without a schedule may simply not have been made again. So its refusal stays, and the site check repeats the
 * call itself.
 */
const ON_DEMAND: RefusalTiming = { lastingMs: 30 * MINUTE_MS, overAfterMs: 30 * DAY_MS };

/** The optional calls, by how often they are made. If one fails, Baton goes on without it. */
const TIMING_BY_CALL = {
  sweep: EACH_SWEEP,
  portal: HOURLY,
  'work-item-search': HOURLY,
  'page-search': HOURLY,
  'start-search': HOURLY,
  'routing-search': HOURLY,
  'hourly-job': HOURLY,
  'page-comparison': DAILY,
  'copy-correction': DAILY,
  'routing-refresh': DAILY,
  'routing-property': DAILY,
  'personal-data': DAILY,
  'daily-job': DAILY,
  realtime: ON_DEMAND,
  'field-names': ON_DEMAND,
  'owner-check': ON_DEMAND,
};
export type OptionalCall = keyof typeof TIMING_BY_CALL;
export const OPTIONAL_CALLS = Object.keys(TIMING_BY_CALL) as readonly OptionalCall[];

/** A call that is refused all the time causes one write in this time. */
const REFUSAL_QUIET_MS = 5 * MINUTE_MS;

/** `since` is the first refusal in a row, and `at` the latest. `about` names its definition or job. */
const refusal = z.object({ since: z.number(), at: z.number(), code: z.string(), about: z.optional(z.string()) });

export type ObservedRefusal = z.output<typeof refusal> & { readonly call: OptionalCall; readonly isLasting: boolean };
export type RefusedCallDeps = ObservationDeps & { clock: Clock };

export const refusalRef = (call: OptionalCall): StoreRef => ({ key: `refused:${call}` });

/** Extracts the refusals that aren't over from rows that were read with `refusalRef`. */
export const refusalsIn = (rows: ReadonlyMap<string, unknown>, now: Instant): readonly ObservedRefusal[] =>
  OPTIONAL_CALLS.flatMap((call) => {
    const stored = refusal.safeParse(rows.get(refusalRef(call).key)).data;
    const { lastingMs, overAfterMs } = TIMING_BY_CALL[call];
    if (stored === undefined || now - stored.at >= overAfterMs) return [];
    return [{ ...stored, call, isLasting: stored.at - stored.since >= lastingMs }];
  });

/** Notes for the site check that the site refused a call. Ignores outages and rate limits, and never throws. */
export async function observeRefusal(
  { store, clock, log }: RefusedCallDeps,
  call: OptionalCall,
  error: unknown,
  about?: string,
): Promise<void> {
  if (!(error instanceof PermanentError) || error instanceof NotConnectedError) return;
  try {
    const at = clock.now();
    const [last] = refusalsIn(await store.getMany([refusalRef(call)]), at);
    if (last !== undefined && at - last.at < REFUSAL_QUIET_MS) return;
    const value = { v: 1, since: last?.since ?? at, at, code: error.code, about };
    await store.setMany([{ ...refusalRef(call), value }], TTL_SECONDS);
  } catch (cause) {
    log.info('observation-lost', { name: call, ...describeError(cause) });
  }
}
