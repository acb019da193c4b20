import * as z from 'zod/mini';
import type { Config } from '../../base/config';
import { defineDocument } from '../../base/ledger/define-document';
import { retryOnConflict } from '../../base/ledger/document';
import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, hourOf } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';

/**
 * What an automatic start with two approvers, and the routing of a work item, take from the share. These are estimates,
 * because later tasks spend most of the points.
 */
export const NEW_WORK_POINTS = { starts: 14, routing: 8 } as const;
export type NewWork = keyof typeof NEW_WORK_POINTS;

/** How many items may begin now. `free` is only for work that has just arrived, so that a backlog can't crowd it out. */
export type ShareRoom = { readonly free: number; readonly shared: number };

/** Points, and the number of items that began without having waited. */
export type ShareUse = Readonly<Partial<Record<NewWork | 'points', number>>>;

const DEFAULT_POINTS = { licensed: 3_000, ownCopy: 40_000 };
/** The part of a site's own quota that bulk and routine work gets. An own copy gets about as much of the shared quota. */
const PART_OF_SITE_QUOTA = 0.6;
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

type Used = ReturnType<typeof document.from>['data'];
type Deps = Pick<Ports, 'store' | 'clock' | 'wait' | 'log' | 'hasLicensing'>;

/** Keeps account of the REST points that this site's bulk and routine work has used in the current UTC hour. */
export function createShare(
  { store, clock, wait, log, hasLicensing }: Deps,
  { sitePoints }: Pick<Config, 'sitePoints'>,
  siteQuota: () => Promise<number>,
) {
  let lastWrite: Promise<unknown> = Promise.resolve();

  const limit = async (): Promise<number> =>
    sitePoints ??
    Math.max(DEFAULT_POINTS[(await hasLicensing()) ? 'licensed' : 'ownCopy'], (await siteQuota()) * PART_OF_SITE_QUOTA);

  async function usedUpUntil(used: Used, needed = 0): Promise<Instant> {
    const points = await limit();
    // A step that is larger than the share must still get its turn.
    return used.points + Math.min(needed, points / 2) >= points * STOPS_AT.jobs
      ? nextHour(used.hour)
      : used.usedUpUntil;
  }

  async function load(): ReturnType<typeof document.load> {
    const { version, data } = await document.load(store);
    const hour = hourOf(clock.now());
    return { version, data: data.hour < hour ? { ...UNUSED, hour, usedUpUntil: await usedUpUntil(data) } : data };
  }

  async function add({ points = 0, starts = 0, routing = 0 }: ShareUse): Promise<true | undefined> {
    const { version, data } = await load();
    const counts = { starts: data.starts + starts, routing: data.routing + routing };
    const next = { ...data, ...counts, points: data.points + points + priceOf(counts) - priceOf(data) };
    return (await document.save(store, { version, data: next })) || undefined;
  }

  return {
    /** Never throws, because the work has been done. An invocation's writes take turns, so that they don't conflict. */
    async spend(use: ShareUse): Promise<void> {
      lastWrite = lastWrite
        .then(() => retryOnConflict('share', () => add(use), { attempts: ATTEMPTS, pause: () => wait(RETRY_MS) }))
        .catch((error: unknown) => log.info('share-not-counted', describeError(error)));
      await lastWrite;
    },

    async loadRoom(kind: NewWork): Promise<ShareRoom> {
      const { data } = await load();
      const left = (await limit()) * STOPS_AT.newWork - data.points;
      return {
        free: Math.max(0, FREE_PER_HOUR - data[kind]),
        shared: Math.max(0, Math.floor(left / NEW_WORK_POINTS[kind])),
      };
    },

    /** The end of the latest hour in which jobs had no room for `needed` points. This can be in the past. */
    usedUpUntil: async (needed?: number): Promise<Instant> => usedUpUntil((await load()).data, needed),

    async estimateDoneAt(waiting: Readonly<Record<NewWork, number>>): Promise<Instant> {
      const perHour = (await limit()) * STOPS_AT.newWork;
      const needed = waiting.starts * NEW_WORK_POINTS.starts + waiting.routing * NEW_WORK_POINTS.routing;
      return nextHour(clock.now()) + Math.ceil(needed / perHour) * HOUR_MS;
    },
  };
}

const priceOf = ({ starts, routing }: Readonly<Record<NewWork, number>>): number =>
  Math.max(0, starts - FREE_PER_HOUR) * NEW_WORK_POINTS.starts +
  Math.max(0, routing - FREE_PER_HOUR) * NEW_WORK_POINTS.routing;
