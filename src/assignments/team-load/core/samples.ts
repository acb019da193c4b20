import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignmentEvent } from '../../schema/event-schema';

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
  | Milestone
  | 'offered'
  | 'accepted'
  | 'declined'
  | 'missed'
  | 'moved'
  | 'started-in-time'
  | 'started-late'
  | 'handed-over'
  | 'overridden'
  | 'repaired';

/** One measurement for the metrics. */
export type Sample = {
  readonly measure: Measure;
  readonly pool: string;
  readonly at: Instant;
  /** Set for an offer and for its outcome. */
  readonly offer?: { readonly to: AccountId; readonly at: Instant };
  /** The start time, for a measure that has a duration. */
  readonly since?: Instant;
  /** For on-call work, nights and weekends count toward the duration. */
  readonly isOnCall?: boolean;
};

export type TimedEvent = { readonly at: Instant; readonly event: AssignmentEvent };

/** The state carried over from a work item's earlier events, used to measure the next event. */
type ItemState = Pick<Sample, 'offer' | 'isOnCall'> & {
  readonly pool?: string;
  readonly milestonesLeft: readonly Milestone[];
};

/** The pool in which the holder got the work item, and whether their start was already counted as late. */
type Holding = { readonly pool?: string; readonly isLate?: true };

/** Expects the events of one work item, in order. Work that was never routed to a pool isn't counted. */
export function samplesOf(entries: readonly TimedEvent[], createdAt: Instant): readonly Sample[] {
  let state: ItemState = { milestonesLeft: [] };
  let holding: Holding = {};
  return entries.flatMap((entry): readonly Sample[] => {
    const { at, event } = entry;
    const reached = state.milestonesLeft.filter((milestone) => milestone === milestoneOf(event));
    const milestonesLeft = state.milestonesLeft.filter((milestone) => !reached.includes(milestone));
    state = stateAfter({ ...state, milestonesLeft }, entry);
    const { pool, isOnCall } = state;

    // A paged person's answer isn't the outcome of the open offer. It ends that offer only if they accept.
    const offer = answersPage(event, state) ? undefined : state.offer;
    const isOfferOver = event.type === 'assignment.accepted' || (offer !== undefined && endsOffer(event));
    if (isOfferOver) state = { ...state, offer: undefined };

    const holderMeasure = holderMeasureOf(event, holding);
    const holderPool = holding.pool;
    holding = holdingAfter(event, holding, pool);

    if (pool === undefined) return [];
    const milestones = reached.map((measure) => ({ measure, since: createdAt }));
    const samples = [...milestones, ...countsOf(event, offer)].map((sample) => ({ ...sample, pool, at, isOnCall }));
    if (holderMeasure === undefined) return samples;
    return [...samples, { measure: holderMeasure, pool: holderPool ?? pool, at }];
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

/** Whether the answer is from a paged person: someone on call who can still answer while a colleague has the offer. */
const answersPage = (event: AssignmentEvent, { offer }: ItemState): boolean =>
  (event.type === 'assignment.accepted' && event.by !== offer?.to) ||
  (event.type === 'assignment.rejected' && event.who !== offer?.to);

const endsOffer = ({ type }: AssignmentEvent): boolean =>
  type === 'assignment.accepted' || type === 'assignment.rejected' || type === 'assignment.withdrawn';

/** The causes that end an offer early, through no fault of its recipient. */
const BLAMELESS_CAUSES: readonly string[] = ['changed', 'not-yet', 'off-shift', 'away'];

function milestoneOf(event: AssignmentEvent): Milestone | undefined {
  if (event.type === 'assignment.accepted') return 'taken';
  if (event.type === 'assignment.started') return 'started';
  const isChoice = event.type === 'assignment.resolved' && ['offered', 'assigned'].includes(event.outcome);
  return isChoice || event.type === 'assignment.reassigned' ? 'routed' : undefined;
}

/** Counts an assignee who was changed in Jira, a new offer (`assignment.resolved`), or the way an offer ended. */
function countsOf(
  event: AssignmentEvent,
  offer: ItemState['offer'],
): readonly Pick<Sample, 'measure' | 'offer' | 'since'>[] {
  if (event.type === 'assignment.overridden') return [{ measure: 'overridden' }];
  if (offer === undefined) return [];
  if (event.type === 'assignment.resolved') return [{ measure: 'offered', offer }];
  if (event.type === 'assignment.accepted') return [{ measure: 'accepted', offer, since: offer.at }];
  if ('because' in event && endsOffer(event) && BLAMELESS_CAUSES.includes(event.because))
    return [{ measure: 'moved', offer }];
  if (event.type !== 'assignment.rejected') return [];
  if (event.isUndelivered) return [{ measure: 'moved', offer }];
  if (event.because === 'declined') return [{ measure: 'declined', offer }];
  return event.because === 'timed-out' ? [{ measure: 'missed', offer }] : [];
}

function stateAfter(state: ItemState, { at, event }: TimedEvent): ItemState {
  if (event.type === 'assignment.resolved') return afterChoice(state, event, at);
  if (event.type === 'assignment.reassigned' || event.type === 'assignment.overridden') return markHeld(state);
  if (event.type === 'assignment.closed' || event.type === 'assignment.released')
    return { ...state, milestonesLeft: [] };
  if (event.type === 'assignment.withdrawn' && event.because === 'moved') return { milestonesLeft: [] };
  if (event.type !== 'assignment.requested') return state;
  if (event.cause === 'created') return { milestonesLeft: MILESTONES };
  // Skip the milestones if the work item wasn't routed on creation, because its age says nothing about the pool.
  return state.pool === undefined ? { milestonesLeft: [] } : state;
}

function afterChoice(
  { milestonesLeft }: ItemState,
  { outcome, pool, to, why }: Extract<AssignmentEvent, { type: 'assignment.resolved' }>,
  at: Instant,
): ItemState {
  if (outcome === 'shadow') return { milestonesLeft: [] };
  const state = { milestonesLeft, pool, isOnCall: why === 'on-call' };
  if (outcome === 'offered') return { ...state, offer: to && { to, at } };
  return outcome === 'assigned' ? markHeld(state) : state;
}

/** Work that got a holder without an accepted offer has only its start left to measure. */
const markHeld = (state: ItemState): ItemState => ({
  ...state,
  milestonesLeft: state.milestonesLeft.filter((milestone) => milestone === 'started'),
});
