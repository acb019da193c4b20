import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignmentEvent } from '../../schema/event-schema';

/** The milestones of a new work item. Each is reached at most once. */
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
type ItemState = Pick<Sample, 'offer' | 'isOnCall'> & { readonly pool?: string; readonly ahead: readonly Milestone[] };

/** The pool in which the holder got the work item, and whether their start was already counted as late. */
type Holding = { readonly pool?: string; readonly isLate?: true };

/** Expects the events of one work item, in order. Work that was never routed to a pool isn't counted. */
export function samplesOf(entries: readonly TimedEvent[], createdAt: Instant): readonly Sample[] {
  let state: ItemState = { ahead: [] };
  let holding: Holding = {};
  return entries.flatMap((entry): readonly Sample[] => {
    const { at, event } = entry;
    const reached = state.ahead.filter((each) => each === milestoneOf(event));
    state = advance({ ...state, ahead: state.ahead.filter((each) => !reached.includes(each)) }, entry);
    const { pool, isOnCall } = state;
    const offer = answersPage(event, state) ? undefined : state.offer;
    const ofHolder = holderMeasureOf(event, holding);
    const heldIn = holding.pool;
    holding = holdingAfter(event, holding, pool);
    if (endsOffer(event) && (offer || event.type === 'assignment.accepted')) state = { ...state, offer: undefined };
    if (pool === undefined) return [];
    const found = [...reached.map((measure) => ({ measure, since: createdAt })), ...countsOf(event, offer)];
    return [
      ...found.map((each) => ({ ...each, pool, at, isOnCall })),
      ...(ofHolder === undefined ? [] : [{ measure: ofHolder, pool: heldIn ?? pool, at }]),
    ];
  });
}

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

/** A person who is paged can answer while a colleague has the offer. */
const answersPage = (event: AssignmentEvent, { offer }: ItemState): boolean =>
  (event.type === 'assignment.accepted' && event.by !== offer?.to) ||
  (event.type === 'assignment.rejected' && event.who !== offer?.to);

const endsOffer = ({ type }: AssignmentEvent): boolean =>
  type === 'assignment.accepted' || type === 'assignment.rejected' || type === 'assignment.withdrawn';

/** The causes that end an offer early, through no fault of its recipient. */
const MOVES: readonly string[] = ['changed', 'not-yet', 'off-shift', 'away'];

function milestoneOf(event: AssignmentEvent): Milestone | undefined {
  if (event.type === 'assignment.accepted') return 'taken';
  if (event.type === 'assignment.started') return 'started';
  const isChoice = event.type === 'assignment.resolved' && ['offered', 'assigned'].includes(event.outcome);
  return isChoice || event.type === 'assignment.reassigned' ? 'routed' : undefined;
}

function countsOf(
  event: AssignmentEvent,
  offer: ItemState['offer'],
): readonly Pick<Sample, 'measure' | 'offer' | 'since'>[] {
  if (event.type === 'assignment.overridden') return [{ measure: 'overridden' }];
  if (offer === undefined) return [];
  if (event.type === 'assignment.resolved') return [{ measure: 'offered', offer }];
  if (event.type === 'assignment.accepted') return [{ measure: 'accepted', offer, since: offer.at }];
  if ('because' in event && endsOffer(event) && MOVES.includes(event.because)) return [{ measure: 'moved', offer }];
  if (event.type !== 'assignment.rejected') return [];
  if (event.because === 'declined') return [{ measure: 'declined', offer }];
  return event.because === 'timed-out' ? [{ measure: 'missed', offer }] : [];
}

function advance(state: ItemState, { at, event }: TimedEvent): ItemState {
  if (event.type === 'assignment.resolved') return afterChoice(state, event, at);
  if (event.type === 'assignment.reassigned' || event.type === 'assignment.overridden') return markHeld(state);
  if (event.type === 'assignment.closed' || event.type === 'assignment.released') return { ...state, ahead: [] };
  if (event.type === 'assignment.withdrawn' && event.because === 'moved') return { ahead: [] };
  if (event.type !== 'assignment.requested') return state;
  if (event.cause === 'created') return { ahead: MILESTONES };
  // Skip the milestones if the work item wasn't routed on creation, because its age says nothing about the pool.
  return state.pool === undefined ? { ahead: [] } : state;
}

function afterChoice(
  { ahead }: ItemState,
  { outcome, pool, to, why }: Extract<AssignmentEvent, { type: 'assignment.resolved' }>,
  at: Instant,
): ItemState {
  if (outcome === 'shadow') return { ahead: [] };
  const state = { ahead, pool, isOnCall: why === 'on-call' };
  if (outcome === 'offered') return { ...state, offer: to && { to, at } };
  return outcome === 'assigned' ? markHeld(state) : state;
}

const markHeld = (state: ItemState): ItemState => ({
  ...state,
  ahead: state.ahead.filter((each) => each === 'started'),
});
