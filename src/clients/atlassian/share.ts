import * as z from 'zod/mini';
import type { Config } from '../../base/config';
import type { Ports } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, hourOf } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';

/**
 * By default, all sites draw on one hourly quota of REST points. So that one site can't use it up, its bulk and routine
 * work has an hourly budget, called its share. Jobs are charged the points that they used. New work, which means
 * automatic starts and newly routed work items, is charged a fixed price, apart from a free allowance each hour.
 *
 * Against the share, a start counts as 15 points, or more if it asks many people, and a routed work item as 8. Together
 * they take at most four fifths of the share, so that other jobs keep moving. Finding out what is urgent can exceed the
 * share, by a point for each new work item and up to 60 a minute while starts wait.
 */

/**
 * What an automatic start with two approvers, and the routing of a work item, take from the share. These are estimates,
 * because later tasks spend most of the points.
 */
export const NEW_WORK_POINTS = { starts: 15, routing: 8 } as const;
export type NewWork = keyof typeof NEW_WORK_POINTS;

/** How many items of new work may begin now. */
export type ShareRoom = {
  /**
   * The rest of the free allowance. It is only for work that has just arrived, so that a backlog can't crowd that out.
   */
  readonly free: number;
  /** How many more items the rest of the share pays for. */
  readonly shared: number;
};

/**
 * `points` are charged in full. `starts` and `routing` count items that began without having waited, and are charged
 * only beyond the free allowance.
 */
export type ShareUse = Readonly<Partial<Record<NewWork | 'points', number>>>;

/** The share of a site with the Marketplace app, and of one whose company deploys its own copy of Baton. */
const DEFAULT_POINTS = { licensed: 3_000, ownCopy: 40_000 };
/** If Atlassian gives the site a quota of its own, the default share is at least this part of it. */
const PART_OF_SITE_QUOTA = 0.6;
/** The free allowance, in items of each kind of new work. */
const FREE_PER_HOUR = 50;
/**
 * The part of the share at which work stops. New work leaves some for jobs, which would otherwise stand still during a
 * long backlog. Jobs leave some for the steps that are already running.
 */
const STOPS_AT = { newWork: 0.8, jobs: 0.9 };
const ATTEMPTS = 10;
const RETRY_MS = 100;

const UNUSED = { v: 1, hour: 0, points: 0, starts: 0, routing: 0, usedUpUntil: 0 } as const;
const document = defineDocument({
  entity: 'lease',
  key: 'share',
  schema: z.object({
    v: z.literal(1),
    hour: z.number(),
    points: z.number(),
    starts: z.number(),
    routing: z.number(),
    /** The end of the latest earlier hour whose share was used up. */
    usedUpUntil: z.number(),
  }),
  initial: UNUSED,
});

export const nextHour = (at: Instant): Instant => hourOf(at) + HOUR_MS;

type HourUsage = ReturnType<typeof document.from>['data'];
type Deps = Pick<Ports, 'store' | 'clock' | 'wait' | 'log' | 'hasLicensing'>;

/** Keeps account of the REST points that this site's bulk and routine work has used in the current UTC hour. */
export function createShare(
  { store, clock, wait, log, hasLicensing }: Deps,
  { sitePoints }: Pick<Config, 'sitePoints'>,
  loadSiteQuota: () => Promise<number>,
) {
  let lastWrite: Promise<unknown> = Promise.resolve();

  async function loadSharePoints(): Promise<number> {
    if (sitePoints !== undefined) return sitePoints;
    const defaultPoints = (await hasLicensing()) ? DEFAULT_POINTS.licensed : DEFAULT_POINTS.ownCopy;
    return Math.max(defaultPoints, (await loadSiteQuota()) * PART_OF_SITE_QUOTA);
  }

  async function findEndOfUsedUpHour(usage: HourUsage, needed = 0): Promise<Instant> {
    const sharePoints = await loadSharePoints();
    // A step reserves at most half of the share, or one that is larger than the share would never run.
    const reservedPoints = Math.min(needed, sharePoints / 2);
    const isUsedUp = usage.points + reservedPoints >= sharePoints * STOPS_AT.jobs;
    return isUsedUp ? nextHour(usage.hour) : usage.usedUpUntil;
  }

  /** The counts start from zero if the stored ones are from an earlier hour. */
  async function loadCurrentHour(): ReturnType<typeof document.load> {
    const { version, data } = await document.load(store);
    const hour = hourOf(clock.now());
    if (data.hour >= hour) return { version, data };
    return { version, data: { ...UNUSED, hour, usedUpUntil: await findEndOfUsedUpHour(data) } };
  }

  /** Returns undefined if another write came first. */
  async function tryToAdd({ points = 0, starts = 0, routing = 0 }: ShareUse): Promise<true | undefined> {
    const { version, data } = await loadCurrentHour();
    const counts = { starts: data.starts + starts, routing: data.routing + routing };
    const next = {
      ...data,
      ...counts,
      points: data.points + points + priceBeyondAllowance(counts) - priceBeyondAllowance(data),
    };
    const isSaved = await document.save(store, { version, data: next });
    return isSaved ? true : undefined;
  }

  return {
    /** Never throws, because the work has been done. An invocation's writes take turns, so that they don't conflict. */
    async spend(use: ShareUse): Promise<void> {
      lastWrite = lastWrite
        .then(() => retryOnConflict('share', () => tryToAdd(use), { attempts: ATTEMPTS, pause: () => wait(RETRY_MS) }))
        .catch((error: unknown) => log.info('share-not-counted', describeError(error)));
      await lastWrite;
    },

    async loadRoom(kind: NewWork): Promise<ShareRoom> {
      const { data } = await loadCurrentHour();
      const pointsLeft = (await loadSharePoints()) * STOPS_AT.newWork - data.points;
      return {
        free: Math.max(0, FREE_PER_HOUR - data[kind]),
        shared: Math.max(0, Math.floor(pointsLeft / NEW_WORK_POINTS[kind])),
      };
    },

    /** The end of the latest hour in which jobs had no room for `needed` points. This can be in the past. */
    usedUpUntil: async (needed?: number): Promise<Instant> =>
      findEndOfUsedUpHour((await loadCurrentHour()).data, needed),

    async estimateDoneAt(waiting: Readonly<Record<NewWork, number>>): Promise<Instant> {
      // An hour takes only whole items, so up to one start's points stay unused.
      const perHour = (await loadSharePoints()) * STOPS_AT.newWork - NEW_WORK_POINTS.starts;
      const needed = waiting.starts * NEW_WORK_POINTS.starts + waiting.routing * NEW_WORK_POINTS.routing;
      return nextHour(clock.now()) + Math.ceil(needed / perHour) * HOUR_MS;
    },
  };
}

const priceBeyondAllowance = ({ starts, routing }: Readonly<Record<NewWork, number>>): number =>
  Math.max(0, starts - FREE_PER_HOUR) * NEW_WORK_POINTS.starts +
  Math.max(0, routing - FREE_PER_HOUR) * NEW_WORK_POINTS.routing;
