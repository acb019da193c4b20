import type { RoutingObstacle } from '../core/codes';
import type { AssignmentView } from '../panel/contract';
import type { PoolView } from '../settings/contract';

/** Measured in the working hours of the person who got the work, except for on-call work, which is measured around the clock. */
export type Timing = { count: number; medianSeconds: number; p90Seconds: number };

export type RoutingFigures = {
  /** Measured from the creation of each new work item, and counted on the day it reached the milestone. */
  toRoute?: Timing;
  toAccept?: Timing;
  toStart?: Timing;
  /** The time from an offer to its acceptance. */
  toAnswer?: Timing;
  /** Includes each person whom paging adds. An offer's outcome is counted on the day the offer was made. */
  offers: number;
  accepted: number;
  declined: number;
  missed: number;
  /** Offers that ended because the work item changed, or the person's shift ended or absence began. */
  moved: number;
  /** Work with a time to start, counted once per holder: when it starts, or when that time runs out. */
  startedInTime: number;
  startedLate: number;
  /** Work that went from one holder to another through Baton, counted for the pool that had it. */
  handOvers: number;
  overrides: number;
  repairs: number;
};

export type PeriodFigures = {
  timeZone: string;
  /** Set if later events are not counted yet. */
  countedUntil?: number;
  total: RoutingFigures;
  /** Every day of the period, as `YYYY-MM-DD`. */
  days: readonly (RoutingFigures & { date: string })[];
  people: readonly (RoutingFigures & { id: string })[];
};

export type WaitingItem = {
  id: string;
  key: string;
  title: string;
  url: string;
  ageMs: number;
  view: AssignmentView;
  offerEndsAt?: number;
  /** Why no one has an offer. */
  obstacle?: RoutingObstacle;
  /** Says who is busy or not available, if that is the obstacle. */
  busy?: string;
};

export type LoadView = {
  pool: PoolView;
  /** The members' open work items. One that is being handed over is in two members' loads, but counts once here. */
  openCount: number;
  /** Keyed by member. Omitted if the pool has too much open work to read it all. */
  progress?: Record<string, { inProgress: number; blocked: number }>;
  /** Only work items that the viewer may see, the oldest first. */
  waiting: readonly WaitingItem[];
  isWaitingCut: boolean;
  /** The work that waits under a "not yet" rule and is likely to come to this pool, if there is any. */
  notYet?: {
    count: number;
    oldestSince: number;
    isCut: boolean;
    /** The oldest ones that the viewer may see. */
    items: readonly WaitingItem[];
  };
};
