import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignmentEvent } from '../../schema/event-schema';
import { followOffers, NO_OFFERS, type OfferMeasure, type OfferStep } from './offers';

/**
 * Replays the events of one work item, and turns them into samples for Team load. It measures three things: how long
 * new work takes to reach each milestone, how each offer ends, and what the holder does with the work.
 */

/**
 * A new work item is `routed` to a person, `taken` when someone accepts it, and `started`. Each happens at most once.
 */
const MILESTONES = ['routed', 'taken', 'started'] as const;
type Milestone = (typeof MILESTONES)[number];

export type Measure =
  Milestone | OfferMeasure | 'started-in-time' | 'started-late' | 'handed-over' | 'overridden' | 'repaired';

/** One measurement for the metrics. */
export type Sample = {
  readonly measure: Measure;
  readonly pool: string;
  readonly at: Instant;
  /** Set for an offer and for its outcome. */
  readonly offer?: { readonly to: AccountId; readonly at: Instant };
  /** The start time, for a measure that has a duration. */
  readonly since?: Instant;
  /** The person whose working hours the duration counts: the one who got, accepted, or started the work. */
  readonly worker?: AccountId;
  /** For on-call work, nights and weekends count toward the duration. */
  readonly isOnCall?: boolean;
};

export type TimedEvent = { readonly at: Instant; readonly event: AssignmentEvent };

type ResolvedEvent = Extract<AssignmentEvent, { type: 'assignment.resolved' }>;

/** The state carried over from a work item's earlier events, used to measure the next event. */
type ItemState = Pick<Sample, 'isOnCall'> & {
  readonly pool?: string;
  readonly milestonesLeft: readonly Milestone[];
};

/** The pool in which the holder got the work item, and whether their start was already counted as late. */
type Holding = { readonly pool?: string; readonly isLate?: true };

/** Expects the events of one work item, in order. Work that was never routed to a pool isn't counted. */
export function samplesOf(entries: readonly TimedEvent[], createdAt: Instant): readonly Sample[] {
  let state: ItemState = { milestonesLeft: [] };
  let holding: Holding = {};
  let holder: AccountId | undefined;
  let offers = NO_OFFERS;
  return entries.flatMap(({ at, event }): readonly Sample[] => {
    const reached = state.milestonesLeft.filter((milestone) => milestone === milestoneOf(event));
    const milestonesLeft = state.milestonesLeft.filter((milestone) => !reached.includes(milestone));
    state = stateAfter({ ...state, milestonesLeft }, event);
    const step = followOffers(offers, event, { ...state, at });
    offers = step.offers;
    // The search may have gone on to another pool since the person was asked.
    if (step.counted?.measures.includes('accepted')) state = { ...state, pool: step.counted.offer.pool };
    const { pool, isOnCall } = state;

    const holderMeasure = holderMeasureOf(event, holding);
    const holderPool = holding.pool;
    holding = holdingAfter(event, holding, pool);
    holder = holderAfter(event, holder);
    const worker = event.type === 'assignment.resolved' ? event.to : holder;

    if (pool === undefined) return [];
    return [
      ...reached.map((measure) => ({ measure, pool, at, since: createdAt, worker, isOnCall })),
      ...offerSamplesOf(step, at),
      ...(event.type === 'assignment.overridden' ? [{ measure: 'overridden', pool, at } as const] : []),
      ...(holderMeasure === undefined ? [] : [{ measure: holderMeasure, pool: holderPool ?? pool, at }]),
    ];
  });
}

function offerSamplesOf({ counted }: OfferStep, at: Instant): readonly Sample[] {
  if (counted === undefined) return [];
  const { pool, isOnCall, ...offer } = counted.offer;
  return counted.measures.map((measure) => {
    const since = measure === 'accepted' ? offer.at : undefined;
    return { measure, pool, at, offer, since, worker: offer.to, isOnCall };
  });
}

/** A start counts once per holder. The reminder says that the time to start has run out, so it counts as late. */
function holderMeasureOf(event: AssignmentEvent, { isLate }: Holding): Measure | undefined {
  if (event.type === 'assignment.reassigned') return event.from && 'handed-over';
  if (isLate) return undefined;
  if (event.type === 'assignment.reminded') return 'started-late';
  if (event.type !== 'assignment.started' || event.isInTime === undefined) return undefined;
  return event.isInTime ? 'started-in-time' : 'started-late';
}

/** A hand-over ends with `assignment.reassigned`, so the choice and the acceptance before it don't change the pool. */
function holdingAfter(event: AssignmentEvent, holding: Holding, pool: string | undefined): Holding {
  if (event.type === 'assignment.reminded') return { ...holding, isLate: true };
  if (['assignment.reassigned', 'assignment.overridden', 'assignment.adopted'].includes(event.type)) return { pool };
  if (event.type === 'assignment.released' || event.type === 'assignment.closed') return {};
  const isTaken =
    event.type === 'assignment.accepted' || (event.type === 'assignment.resolved' && event.outcome === 'assigned');
  return isTaken ? { pool: holding.pool ?? pool } : holding;
}

function holderAfter(event: AssignmentEvent, holder: AccountId | undefined): AccountId | undefined {
  if (event.type === 'assignment.accepted') return event.by;
  if (event.type === 'assignment.resolved') return event.outcome === 'assigned' ? event.to : holder;
  const hasNewHolder =
    event.type === 'assignment.reassigned' ||
    event.type === 'assignment.overridden' ||
    event.type === 'assignment.adopted';
  return hasNewHolder ? event.to : holder;
}

function milestoneOf(event: AssignmentEvent): Milestone | undefined {
  if (event.type === 'assignment.accepted') return 'taken';
  if (event.type === 'assignment.started') return 'started';
  const isChoice = event.type === 'assignment.resolved' && ['offered', 'assigned'].includes(event.outcome);
  return isChoice || event.type === 'assignment.reassigned' ? 'routed' : undefined;
}

function stateAfter(state: ItemState, event: AssignmentEvent): ItemState {
  if (event.type === 'assignment.resolved') return afterChoice(state, event);
  if (event.type === 'assignment.paged') return { ...state, isOnCall: true };
  if (event.type === 'assignment.reassigned' || event.type === 'assignment.overridden') return markHeld(state);
  if (event.type === 'assignment.closed' || event.type === 'assignment.released')
    return { ...state, milestonesLeft: [] };
  if (event.type === 'assignment.withdrawn' && event.because === 'moved') return { milestonesLeft: [] };
  if (event.type !== 'assignment.requested') return state;
  if (event.cause === 'created') return { milestonesLeft: MILESTONES };
  // Skip the milestones if the work item wasn't routed on creation, because its age says nothing about the pool.
  return state.pool === undefined ? { milestonesLeft: [] } : state;
}

function afterChoice(before: ItemState, { outcome, pool, why, isOnCall }: ResolvedEvent): ItemState {
  // A dry run gives the work to no pool, and takes it from none.
  if (outcome === 'shadow') return before.pool === undefined ? { milestonesLeft: [] } : before;
  // Only in format 3 and earlier of an assignment, an event under an on-call rule lacks `isOnCall`.
  const state = { milestonesLeft: before.milestonesLeft, pool, isOnCall: isOnCall ?? why === 'on-call' };
  return outcome === 'assigned' ? markHeld(state) : state;
}

/** Work that got a holder without an accepted offer has only its start left to measure. */
const markHeld = (state: ItemState): ItemState => ({
  ...state,
  milestonesLeft: state.milestonesLeft.filter((milestone) => milestone === 'started'),
});
