import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { sizeOf } from '../../base/shared/histogram';
import { lazily } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import { loadWorkingTime } from '../../base/time/calendar';
import { addDays, dateFormatterFor, datesBetween } from '../../base/time/dates';
import { createPreferences } from '../../messaging/delivery/preferences';
import type { Pools } from '../definition/pools';
import type { Pool } from '../schema/pool-schema';
import type { RuleCounts } from '../settings/contract';
import { metricsTask } from '../store/tasks';
import type { PeriodFigures } from './contract';
import { bucketOf, mergedByName, sumOf, toFigures } from './core/tally';
import { type Batch, findCompleteUntil, readSamples } from './read-log';
import { changeDay, type Dates, type Day, emptyDay, loadDays, loadProgress, rulesOwner, saveProgress } from './store';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue'> & { pools: Pick<Pools, 'load'> };

export type Metrics = {
  /** Adds new entries of the audit log to the stored days. A run may be skipped, repeated, or cut short. */
  update(): Promise<void>;
  /** Returns the figures of the stored days, plus the events since the last run. */
  loadFigures(pool: Pool, dates: Dates): Promise<PeriodFigures>;
  /** Counts the work items that each rule of a space has applied to. */
  loadRuleCounts(space: string): Promise<RuleCounts>;
  /** The time zone that defines the pool's days. It comes from the pool's working hours, or else from its lead. */
  loadTimeZone(pool: Pool): Promise<string>;
};

/** The contribution of one sample to its day. */
type Addition = Omit<Day, 'until'> & { readonly at: Instant };

const MAX_LOG_ENTRIES = { perRun: 300, perView: 100 };
const PAUSE_SECONDS = 20;
const RULE_DAYS = 30;
/** Prevents a rule named “constructor” from colliding with inherited object properties. */
const RULE_PREFIX = 'rule:';

/** Computes daily figures for each pool from the audit log, so that routing doesn't have to maintain counters. */
export function createMetrics(deps: Deps): Metrics {
  const { store, clock, queue, pools } = deps;
  const preferences = createPreferences(deps);

  const loadTimeZone: Metrics['loadTimeZone'] = async ({ hours, lead }) =>
    hours?.timeZone ?? (await preferences.load(lead))?.timeZone ?? 'UTC';

  const loadUncountedSamples = lazily(async () => {
    const span = { from: (await loadProgress(store)).until, until: clock.now() + 1 };
    const batch = await readSamples(store, span, MAX_LOG_ENTRIES.perView);
    return { ...batch, isCut: batch.until < span.until };
  });

  async function addToPool(id: string, batch: Batch): Promise<void> {
    const pool = await pools.load(id);
    if (pool === undefined) return;
    await addToDays(id, await buildAdditions(pool, await loadTimeZone(pool), batch), batch);
  }

  /** `owner` says whose days these are: a pool's, or those of a space's rules. */
  async function addToDays(owner: string, additions: readonly Addition[], { until }: Batch): Promise<void> {
    for (const date of new Set(additions.map((each) => each.date))) {
      await changeDay(store, owner, date, (day) => extendDay(day, additions, until));
    }
  }

  return {
    loadTimeZone,

    async update() {
      const [{ version, until: from }, until] = await Promise.all([
        loadProgress(store),
        findCompleteUntil(store, clock.now()),
      ]);
      const batch = await readSamples(store, { from, until }, MAX_LOG_ENTRIES.perRun);
      if (batch.isEmpty) return;
      await inParallel([...new Set(batch.samples.map(({ pool }) => pool))], (id) => addToPool(id, batch));
      await inParallel([...new Set(batch.matches.map(({ space }) => space))], (space) =>
        addToDays(rulesOwner(space), ruleAdditionsOf(space, batch), batch),
      );
      const isSaved = await saveProgress(store, { version, until: batch.until });
      const hasMore = batch.until < until;
      if (isSaved && hasMore) await queue.push('commands', metricsTask.of({ type: 'metrics' }), PAUSE_SECONDS);
    },

    async loadFigures(pool, dates) {
      // The log is read before the stored days, so that an update in between leaves no gap.
      const batch = await loadUncountedSamples();
      const [stored, timeZone] = await Promise.all([loadDays(store, pool.id, dates), loadTimeZone(pool)]);
      const days = everyDay(dates, stored, await buildAdditions(pool, timeZone, batch), batch);
      const { total, people } = mergeTallies(days);
      return {
        timeZone,
        countedUntil: batch.isCut ? batch.until : undefined,
        total: toFigures(total),
        days: days.map((day) => ({ date: day.date, ...toFigures(day.total) })),
        people: Object.entries(people).map(([id, tally]) => ({ id, ...toFigures(tally) })),
      };
    },

    async loadRuleCounts(space) {
      const batch = await loadUncountedSamples();
      const last = dateFormatterFor('UTC')(clock.now());
      const dates = { first: addDays(last, 1 - RULE_DAYS), last };
      const stored = await loadDays(store, rulesOwner(space), dates);
      const days = everyDay(dates, stored, ruleAdditionsOf(space, batch), batch);
      return {
        since: days.find(({ total }) => Object.keys(total).length > 0)?.date,
        rules: Object.entries(mergeTallies(days).total).map(([key, counted]) => ({
          name: key.slice(RULE_PREFIX.length),
          count: sizeOf(counted),
        })),
      };
    },
  };
}

/** Every figure is a histogram of durations. Something that is only counted has the duration 0. */
const histogramOfOne = (durationMs: number): Record<string, number> => ({ [bucketOf(durationMs)]: 1 });

/** Durations are in the worker's own hours, except for on-call work, which is measured around the clock. */
async function buildAdditions(pool: Pool, timeZone: string, { samples }: Batch): Promise<readonly Addition[]> {
  const { between } = await loadWorkingTime();
  const dateOf = dateFormatterFor(timeZone);
  return samples
    .filter((sample) => sample.pool === pool.id)
    .map(({ measure, at, since = at, offer, worker, isOnCall }) => {
      const hours = pool.people.find(({ id }) => id === worker)?.hours ?? pool.hours;
      const durationMs = between(isOnCall ? undefined : hours, since, at);
      const total = { [measure]: histogramOfOne(durationMs) };
      // An offer's outcome counts on the day the offer was made.
      return { at, date: dateOf(offer?.at ?? at), total, people: offer ? { [offer.to]: total } : {} };
    });
}

function ruleAdditionsOf(space: string, { matches }: Batch): readonly Addition[] {
  const dateOf = dateFormatterFor('UTC');
  return matches
    .filter((match) => match.space === space)
    .map(({ rule, at }) => ({
      at,
      date: dateOf(at),
      total: { [RULE_PREFIX + rule]: histogramOfOne(0) },
      people: {},
    }));
}

const everyDay = (dates: Dates, stored: readonly Day[], additions: readonly Addition[], batch: Batch): readonly Day[] =>
  datesBetween(dates.first, dates.last).map((date) =>
    extendDay(stored.find((each) => each.date === date) ?? emptyDay(date), additions, batch.until),
  );

/** A day has counted everything before its own `until` and skips it, so a repeated run counts nothing twice. */
function extendDay(day: Day, additions: readonly Addition[], until: Instant): Day {
  const uncounted = additions.filter(({ date, at }) => date === day.date && at >= day.until);
  return { date: day.date, until: Math.max(day.until, until), ...mergeTallies([day, ...uncounted]) };
}

const mergeTallies = (parts: readonly (Day | Addition)[]): Pick<Day, 'total' | 'people'> => ({
  total: sumOf(parts.map(({ total }) => total)),
  people: mergedByName(
    parts.map(({ people }) => people),
    sumOf,
  ),
});
