import type { Ports } from '../../../base/ports';
import type { AccountId, Instant } from '../../../base/shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS } from '../../../base/shared/durations';
import { PermanentError } from '../../../base/shared/errors';
import { lazilyFor } from '../../../base/shared/lazily';
import { inChunks, inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import { type Calendar, loadWorkingTime } from '../../../base/time/calendar';
import { addDays, dateFormatterFor, mondayOf } from '../../../base/time/dates';
import type { Quota } from '../../../clients/atlassian/quota';
import type { Notifier, Notify, Snapshot } from '../../../messaging/core/notifier';
import { joinPhrases, type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Directory } from '../../../site/people/directory';
import { positionOf } from '../../core/switches';
import type { Pools } from '../../definition/pools';
import type { SharedWorkDeps } from '../../definition/shared-work';
import { findStandIns, type StandInDeps } from '../../definition/stand-ins';
import { workCatalog } from '../../notify/catalog';
import { poolSummaryKey, summaryMorning } from '../../notify/keys';
import type { WorkContent } from '../../notify/messages/content';
import { describeStalledWork, describeWaitingWork, type UnroutedTally } from '../../notify/messages/waiting';
import { textsOf } from '../../notify/texts';
import { capacityOf, type Pool } from '../../schema/pool-schema';
import type { AssignmentQueries } from '../../store/store';
import { loadWorkers } from '../../store/workers';
import { type FindDeps, findUnrouted } from '../../unrouted/find';
import type { Metrics } from '../metrics';
import type { Dates } from '../store';
import { acceptedOffersText, exceptionsText, timingText } from './figure-words';
import { SUMMARY_PREFIX, summaryId } from './id';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue'> &
  StandInDeps &
  SharedWorkDeps &
  UnroutedDeps & {
    notify: Notify;
    directory: Pick<Directory, 'find'>;
    pools: Pick<Pools, 'loadAll' | 'load'>;
    queries: Pick<AssignmentQueries, 'loadWaiting' | 'loadOffered' | 'countNotYet' | 'countOverdue'>;
    metrics: Pick<Metrics, 'loadFigures' | 'loadTimeZone'>;
    pageUrl: () => Promise<string>;
  };

export type Summaries = Notifier & {
  /** Runs every hour, and queues the summaries of pools whose working day has just begun. */
  queueDue(): Promise<void>;
};

/** The period that a summary covers. `morning` is when the pool's latest working day began. */
type Period = Dates & { readonly pool: Pool; readonly morning: Instant; readonly isWeek: boolean };

/** `standIns` get the summary while the lead is away. */
type PeriodWithStandIns = Period & { readonly standIns?: readonly AccountId[] };

const readersOf = (period: PeriodWithStandIns | undefined): readonly AccountId[] =>
  period === undefined ? [] : (period.standIns ?? [period.pool.lead]);

/** Covers two hourly runs, in case one is lost. Both runs produce the same notification key. */
const DUE_WINDOW_MS = 2 * 3_600_000;
const LOOK_BACK_MS = 8 * DAY_MS;
/** A summary reads its pool's open work, and most pools begin their day together, so the summaries are spread out. */
const PAUSE_SECONDS = 20;
const MAX_TASKS = MAX_DELAY_SECONDS / PAUSE_SECONDS;
const MAX_NAMED_MEMBERS = 10;
/** The default for a pool without working hours. It applies in the lead's time zone. */
const EVERY_MORNING = [1, 2, 3, 4, 5, 6, 7].map((day) => ({ day, from: '09:00', to: '17:00' }));

type UnroutedDeps = FindDeps & { quota: Pick<Quota, 'lowUntil'> };
/** Each search result costs a REST point, for every pool on every working day. */
const MAX_COUNTED = 20;
const MAX_SPACES = 5;
const MAX_CONCURRENT = 2;

/**
 * Sends the lead a summary for each working day with offered, waiting or overdue work. On the week's first working day, the
 * summary covers the previous week instead. It never names a work item.
 */
export function createSummaries(deps: Deps): Summaries {
  const { store, clock, queue, notify, directory, pools, queries, metrics, pageUrl } = deps;
  const loadFigures = lazilyFor((period: Period) => metrics.loadFigures(period.pool, period));
  const countUnroutedOnce = lazilyFor((pool: string) => countUnrouted(deps, pool));
  const describeStalledOnce = lazilyFor((pool: string) => describeStalledWork(queries, pool, clock.now()));
  const findMornings = lazilyFor((hours: Calendar) => recentWorkdayStarts(hours, clock.now()));

  /** The period of the pool's latest summary. Undefined if the pool gets none on that working day. */
  async function resolvePeriod(pool: Pool | undefined): Promise<Period | undefined> {
    if (pool === undefined || pool.summaries === 'off') return undefined;
    const hours = pool.hours ?? { timeZone: await metrics.loadTimeZone(pool), holidays: [], hours: EVERY_MORNING };
    const [morning, previousMorning] = await findMornings(hours);
    if (morning === undefined) return undefined;
    const dateOf = dateFormatterFor(hours.timeZone);
    const first = dateOf(previousMorning ?? morning - LOOK_BACK_MS);
    const last = dateOf(morning);
    const monday = mondayOf(last);
    const isFirstWorkdayOfWeek = first < monday;
    if (isFirstWorkdayOfWeek && pool.summaries !== 'daily') {
      return { pool, morning, isWeek: true, first: addDays(monday, -7), last: addDays(monday, -1) };
    }
    return pool.summaries === 'weekly' ? undefined : { pool, morning, isWeek: false, first, last };
  }

  async function loadPeriod(id: string): Promise<PeriodWithStandIns | undefined> {
    const period = await resolvePeriod(await pools.load(id.slice(SUMMARY_PREFIX.length)));
    return period && { ...period, standIns: (await findStandIns(deps, period.pool, clock.now())).standIns };
  }

  async function buildContent(period: PeriodWithStandIns): Promise<WorkContent<never>> {
    const { pool, first, last, isWeek } = period;
    const { total: figures, countedUntil } = await loadFigures(period);
    const commonValues = {
      pool: pool.name,
      waiting: await describeWaitingWork(
        deps,
        pool.id,
        await countUnroutedOnce(pool.id),
        await describeStalledOnce(pool.id),
      ),
      accepted: acceptedOffersText(figures),
      load: await describeWorkloads(store, pool),
    };
    const hasTimes = isWeek || figures.toAnswer !== undefined;
    const hasHours = pool.hours !== undefined || pool.people.some(({ hours }) => hours !== undefined);
    const statement = isWeek
      ? workCatalog.say('weekly-summary', {
          ...commonValues,
          toRoute: timingText(figures.toRoute),
          toAccept: timingText(figures.toAccept),
          toStart: timingText(figures.toStart),
          exceptions: exceptionsText(figures),
        })
      : workCatalog.say('summary', { ...commonValues, since: dayText(first) });
    return {
      ...statement,
      about: `${pool.name}, ${isWeek ? `week of ${dayText(first)}` : dayText(last)}`,
      notes: period.standIns && [phrase`You get this summary for ${{ person: pool.lead }}, who isn’t available.`],
      facts: [
        ...(hasHours && hasTimes ? [['Times are in working hours']] : []),
        ...(countedUntil === undefined ? [] : [phrase`Counted until ${{ at: countedUntil }}`]),
      ],
      link: { url: `${await pageUrl()}/load/${pool.id}`, name: pool.name, label: 'Open Team load' },
    };
  }

  /**
   * A summary isn't sent if its pool is archived, its day has passed, or its recipient is no longer the lead or a
   * stand-in.
   */
  const snapshotOf = (record: string, period: PeriodWithStandIns | undefined): Snapshot => ({
    record,
    sequence: 1,
    groupOf: () => undefined,
    // A summary is planned for the start of its pool's working day.
    workingHoursFor: () => undefined,
    obsoleteReason(row) {
      const isCurrent = period !== undefined && summaryMorning(row) === period.morning;
      const isStillReader = readersOf(period).some((id) => id === row.recipient);
      return isCurrent && isStillReader ? undefined : 'outdated-before-sent';
    },
    isAwaited: () => false,
    accountsIn: () => readersOf(period),
    texts: textsOf(directory, {}, async () => {
      if (period === undefined) throw new TypeError(`summary ${record} has no pool`);
      return buildContent(period);
    }),
  });

  /** Sends the summary, if there is anything to report. A summary isn't stored, so its ID only names the pool. */
  async function relay(id: string): Promise<void> {
    const period = await loadPeriod(id);
    if (period === undefined) return;
    const { pool, morning, isWeek } = period;
    const { offers, toRoute } = (await loadFigures(period)).total;
    const hasNews = offers > 0 || (isWeek && toRoute !== undefined) || (await describeStalledOnce(pool.id)).length > 0;
    if (!hasNews && (await queries.loadWaiting(pool.id, 1)).length === 0) return;
    const planned = readersOf(period).map((recipient) => poolSummaryKey(recipient, morning));
    try {
      await notify(snapshotOf(id, period), { created: planned, updated: [] });
    } catch (error) {
      // Have delivery finish what was planned. A retry of this task may find nothing to report, which would leave
      // the summary posted in Slack but never emailed.
      await queue.pushAll('delivery', [{ task: { record: id, planned } }]);
      throw error;
    }
  }

  return {
    prepareRelay: async () => relay,
    snapshot: async (id) => snapshotOf(id, await loadPeriod(id)),
    async queueDue() {
      const periods = await inParallelUpTo(MANY_AT_ONCE, await pools.loadAll(), resolvePeriod);
      const due = periods
        .filter((period) => period !== undefined)
        .filter(({ morning }) => clock.now() - morning < DUE_WINDOW_MS)
        .map(({ pool }) => summaryId(pool.id));
      const poolsPerTask = Math.max(1, Math.ceil(due.length / MAX_TASKS));
      await queue.pushAll(
        'relay',
        inChunks(poolsPerTask, due).map((ids, index) => ({ task: { id: ids }, delaySeconds: index * PAUSE_SECONDS })),
      );
    },
  };
}

const dayText = (date: string): string =>
  new Date(date).toLocaleDateString('en-US', { timeZone: 'UTC', weekday: 'short', month: 'short', day: 'numeric' });

/** The start times of the most recent working days, latest first. */
async function recentWorkdayStarts(hours: Calendar, now: Instant): Promise<readonly Instant[]> {
  const { after, dayContaining } = await loadWorkingTime();
  // Add a minute and subtract it again. Adding zero would treat a shift that ends at midnight as the next day's.
  const nextMorning = (at: Instant): Instant => after(hours, dayContaining(hours, at).end, 1) - 60_000;
  const found: Instant[] = [];
  for (let at = nextMorning(now - LOOK_BACK_MS); at <= now; at = nextMorning(at)) found.unshift(at);
  return found;
}

/** A line for each member's load, the busiest first. */
async function describeWorkloads(store: Deps['store'], pool: Pool): Promise<Phrase> {
  const ids = pool.members.map(({ id }) => id);
  const workers = await loadWorkers(store, ids);
  const loads = ids
    .map((person) => ({
      person,
      open: workers.get(person)?.open.length ?? 0,
      capacity: capacityOf(
        pool,
        pool.people.find(({ id }) => id === person),
      ),
    }))
    .sort((a, b) => b.open * a.capacity - a.open * b.capacity);
  if (loads.length === 0) return ['The pool has no members.'];
  if (loads.every(({ open }) => open === 0)) return ['Nobody has open work.'];
  const lines = loads
    .slice(0, MAX_NAMED_MEMBERS)
    .map(({ person, open, capacity }) => [{ person }, `: ${open} of ${capacity} open`]);
  return joinPhrases(
    loads.length > MAX_NAMED_MEMBERS ? [...lines, [`And ${loads.length - MAX_NAMED_MEMBERS} more`]] : lines,
    '\n',
  );
}

const UNKNOWN: UnroutedTally = { count: 0, isCut: true };

/** Counts the unassigned work that Baton doesn't route, in the spaces that use a pool. */
async function countUnrouted(deps: UnroutedDeps, pool: string): Promise<UnroutedTally> {
  if ((await deps.quota.lowUntil()) !== undefined) return UNKNOWN;
  const used = (await deps.pools.list()).find(({ id }) => id === pool)?.spaces ?? [];
  const spaces = (await deps.tables.loadSpaces()).filter((each) => used.includes(each.id) && positionOf(each) === 'on');
  try {
    const results = await inParallelUpTo(MAX_CONCURRENT, spaces.slice(0, MAX_SPACES), (space) =>
      findUnrouted(deps, space, { pool, limit: MAX_COUNTED, isForApp: true }),
    );
    return {
      count: results.reduce((sum, { found }) => sum + found.length, 0),
      isCut: spaces.length > MAX_SPACES || results.some(({ isCut }) => isCut),
    };
  } catch (error) {
    if (error instanceof PermanentError) return UNKNOWN;
    throw error;
  }
}
