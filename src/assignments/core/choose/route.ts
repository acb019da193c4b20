import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Demand } from '../../schema/assignment-schema';
import type { RankedCandidate } from '../../schema/event-schema';
import type { CandidateExclusion, ChoiceReason, Strategy } from '../codes';
import { hasSkill } from './skills';

/**
 * Ranks a pool's members for one work item: excludes those who can't take it, orders the rest by the rule's strategy,
 * and then moves preferred people to the front.
 */

/**
 * Imaginary load for a person who has just returned or joined, so that they don't get every new work item. It is how
 * far they were below the pool's median, as a share of capacity (`usage`) and in work items (`open`).
 */
export type HeadStart = { readonly from: Instant; readonly usage: number; readonly open: number };

/** A member of a pool at one instant. */
export type Candidate = {
  readonly id: AccountId;
  readonly isActive: boolean;
  readonly isAssignable: boolean;
  readonly isAway: boolean;
  /** When their next absence begins. */
  readonly leavesAt?: Instant;
  /** Whether they are within their working hours. */
  readonly isWorking: boolean;
  /** Set if they have no working hours in a pool with a rotation, so Baton doesn't know when they may be disturbed. */
  readonly isOnlyOnCall?: boolean;
  /** Set while they are on call; 0 is asked first. */
  readonly layer?: number;
  /** Normalized with `textKey`. */
  readonly skills: ReadonlySet<string>;
  readonly capacity: number;
  /** Their open work items in all pools, not counting the one being routed. */
  readonly open: number;
  /** For each offer that they declined, the time until which it counts as a turn. */
  readonly declinedUntil?: readonly Instant[];
  /** When they last got an offer in this pool. */
  readonly turnAt: Instant;
  /** The end of their last absence, or when they joined. */
  readonly backAt: Instant;
  readonly headStart?: HeadStart;
  /** 0.5 for half-time. */
  readonly share: number;
  /** The lap of their last turn. See `nextLapsIn`. */
  readonly lap?: number;
  /** When they last got work on a topic. */
  readonly topics: Readonly<Record<string, Instant>>;
};

export type RoutingRequest = Pick<Demand, 'skills' | 'formerSkills' | 'excluded' | 'topics'> & {
  readonly strategy: Strategy;
  /** Whether capacity limits also apply to people on call. */
  readonly keepsCapacity?: boolean;
  readonly asked?: readonly AccountId[];
  /** People who declined the work item in an earlier search. */
  readonly declined?: readonly AccountId[];
  readonly hiddenFrom?: readonly AccountId[];
  readonly parentHolder?: AccountId;
  /** The previous holder of a reopened work item. */
  readonly formerHolder?: AccountId;
  /** A person who has already used a turn on this work item without being asked. */
  readonly keepsTurn?: AccountId;
};

export type RoutingChoice = {
  readonly chosen?: { readonly id: AccountId; readonly why: ChoiceReason } & Pick<Candidate, 'headStart' | 'lap'>;
  /** Eligible candidates come first, ordered by rank, followed by the others. */
  readonly candidates: readonly RankedCandidate[];
  readonly declines?: readonly { readonly who: AccountId; readonly count: number }[];
};

/** A head start fades out over this period. Ending it abruptly would only postpone the flood of work. */
const HEAD_START_MS = 5 * 86_400_000;

/** A person stays preferred for a component or a reporter even with this many more open work items than the others. */
const PREFERRED_EXTRA = 2;

/** Chooses a person. The same facts always produce the same choice, regardless of the order of the pool's members. */
export function chooseCandidate(request: RoutingRequest, pool: readonly Candidate[], at: Instant): RoutingChoice {
  const { asked = [], declined = [], formerHolder, strategy } = request;
  // A person who declined is asked again only if no one else can be. On call, the schedule alone sets the order.
  const askedLast = strategy === 'on-call' ? [] : declined.filter((id) => id !== formerHolder && !asked.includes(id));
  if (askedLast.length === 0) return rankCandidates(request, pool, at);
  const amongOthers = rankCandidates({ ...request, asked: [...asked, ...askedLast] }, pool, at);
  return amongOthers.chosen === undefined ? rankCandidates(request, pool, at) : amongOthers;
}

function rankCandidates(request: RoutingRequest, pool: readonly Candidate[], at: Instant): RoutingChoice {
  const headStartOf = headStartsIn(pool, at);
  const judged = pool.map((candidate) => ({ candidate, exclusion: exclusionOf(candidate, request) }));
  const nextLapOf = nextLapsIn(pool, request);
  const inOrder = judged
    .filter(({ exclusion }) => exclusion === undefined)
    .map(({ candidate }) =>
      scoreCandidate({ ...candidate, headStart: headStartOf(candidate), lap: nextLapOf(candidate) }, request, at),
    )
    .sort((a, b) => compareScores(a.score, b.score) || compareIds(a.candidate, b.candidate));
  const ranked = withPreferences(inOrder, request);
  const excluded = judged
    .filter(({ exclusion }) => exclusion !== undefined)
    .sort((a, b) => compareIds(a.candidate, b.candidate));
  const [best] = ranked;
  const declines = ranked.flatMap(({ candidate, load }) =>
    load > candidate.open ? { who: candidate.id, count: load - candidate.open } : [],
  );
  return {
    declines: declines.length === 0 ? undefined : declines,
    chosen: best && {
      id: best.candidate.id,
      why: best.why,
      headStart: best.candidate.headStart,
      lap: best.candidate.lap,
    },
    candidates: [
      ...ranked.map(({ candidate }): RankedCandidate => [candidate.id, candidate.open, candidate.capacity]),
      ...excluded.map(
        ({ candidate, exclusion }): RankedCandidate => [candidate.id, candidate.open, candidate.capacity, exclusion],
      ),
    ],
  };
}

function exclusionOf(candidate: Candidate, request: RoutingRequest): CandidateExclusion | undefined {
  const { skills = [], formerSkills } = request;
  if (!candidate.isActive) return 'inactive';
  if (!candidate.isAssignable) return 'not-assignable';
  if (request.hiddenFrom?.includes(candidate.id)) return 'cannot-see';
  if (request.excluded === candidate.id) return 'reporter';
  if (request.asked?.includes(candidate.id)) return 'asked';
  if (!skills.every((skill) => hasSkill(candidate.skills, skill, formerSkills))) return 'lacks-skill';
  return candidate.isAway ? 'away' : dutyExclusionOf(candidate, request);
}

function dutyExclusionOf(
  candidate: Candidate,
  { strategy, keepsCapacity }: RoutingRequest,
): CandidateExclusion | undefined {
  if (strategy === 'on-call' ? candidate.layer === undefined : !candidate.isWorking) return 'off-shift';
  const isLimited = strategy !== 'on-call' || keepsCapacity;
  return isLimited && isFull(candidate) ? 'at-capacity' : undefined;
}

const isFull = ({ open, capacity }: Candidate): boolean => open >= capacity;

/** The lowest score wins. `load` is open work plus declined offers, which affect the order but take no capacity. */
type ScoredCandidate = {
  readonly candidate: Candidate;
  readonly load: number;
  readonly why: ChoiceReason;
  readonly score: readonly number[];
};

const PREFERENCES: readonly ChoiceReason[] = ['before', 'parent', 'component', 'reporter'];

function scoreCandidate(candidate: Candidate, request: RoutingRequest, at: Instant): ScoredCandidate {
  const { from = 0, usage = 0, open = 0 } = candidate.headStart ?? {};
  const headStartWeight = Math.max(0, 1 - (at - from) / HEAD_START_MS);
  const turnAt = candidate.id === request.keepsTurn ? 0 : Math.max(candidate.turnAt, candidate.backAt);
  const declined = request.strategy === 'on-call' ? undefined : candidate.declinedUntil?.filter((until) => until > at);
  const load = candidate.open + (declined?.length ?? 0);
  const byStrategy: Record<Strategy, number> = {
    'round-robin': candidate.lap ?? turnAt,
    // Rounded to thousandths, so that floating-point errors don't break ties.
    'least-loaded': Math.round(
      (usageOf({ open: load, capacity: candidate.capacity }) + usage * headStartWeight) * 1_000,
    ),
    'on-call': candidate.layer ?? 0,
  };
  const withinLap = request.strategy === 'round-robin' ? turnAt : 0;
  return {
    candidate,
    load,
    why: request.strategy,
    // Each later number only breaks ties: less open work wins, and then the longest wait for a turn.
    score: [byStrategy[request.strategy], withinLap, load + Math.round(open * headStartWeight), turnAt],
  };
}

/** Moves the preferred people to the front. The sort is stable, so the strategy's order breaks ties. */
function withPreferences(inOrder: readonly ScoredCandidate[], request: RoutingRequest): readonly ScoredCandidate[] {
  const maxLoad = (inOrder[0]?.load ?? 0) + PREFERRED_EXTRA;
  return inOrder
    .map(({ candidate, load, why }): ScoredCandidate => {
      const preference = isFull(candidate) ? undefined : preferenceFor(candidate, request, load > maxLoad);
      if (preference === undefined) return { candidate, load, why, score: [PREFERENCES.length, 0] };
      // Among people who know the topic, the one who got it most recently comes first.
      return {
        candidate,
        load,
        why: preference.why,
        score: [PREFERENCES.indexOf(preference.why), -(preference.at ?? 0)],
      };
    })
    .sort((a, b) => compareScores(a.score, b.score));
}

/** A lap is counted in thousandths, so that floating-point errors don't break ties. */
const LAP = 1_000;

/**
 * If shares differ, turns are counted in laps: a full-time member gets a turn every lap, and a half-time member every
 * other lap. A person who has fallen behind joins the current lap, so missed turns don't accumulate.
 */
function nextLapsIn(
  pool: readonly Candidate[],
  { keepsTurn }: RoutingRequest,
): (candidate: Candidate) => number | undefined {
  if (pool.every(({ share }) => share === pool[0]?.share)) return () => undefined;
  const lapAt = (at: Instant) =>
    Math.max(-LAP, ...pool.flatMap(({ lap, turnAt }) => (turnAt <= at ? (lap ?? []) : [])));
  const current = Math.max(0, lapAt(Number.POSITIVE_INFINITY));
  return ({ id, lap, share, turnAt, backAt }) => {
    if (id === keepsTurn) return current;
    // A person who returns or joins sits out the lap that was under way.
    if (backAt > turnAt) return Math.max(current, lapAt(backAt) + LAP);
    return lap === undefined ? current : Math.max(current, lap + Math.round(LAP / share));
  };
}

function preferenceFor(
  { id, topics }: Candidate,
  request: RoutingRequest,
  isMuchBusier: boolean,
): { why: ChoiceReason; at?: Instant } | undefined {
  if (id === request.formerHolder) return { why: 'before' };
  if (id === request.parentHolder) return { why: 'parent' };
  const topic = request.topics?.find((name) => Object.hasOwn(topics, name));
  if (topic === undefined || isMuchBusier) return undefined;
  return { why: topic.startsWith('component:') ? 'component' : 'reporter', at: topics[topic] };
}

/**
 * A head start is recalculated from the pool's load until the person is first chosen. After that, the stored value is
 * used.
 */
function headStartsIn(pool: readonly Candidate[], at: Instant): (candidate: Candidate) => HeadStart | undefined {
  const isNew = ({ backAt }: Candidate) => at - backAt < HEAD_START_MS;
  const regulars = pool.some(isNew)
    ? pool.filter((candidate) => candidate.isActive && !candidate.isAway && !isNew(candidate))
    : [];
  const usage = median(regulars.map(usageOf));
  const open = median(regulars.map((candidate) => candidate.open));
  return (candidate) => {
    if (!isNew(candidate)) return undefined;
    if (candidate.headStart?.from === candidate.backAt) return candidate.headStart;
    return {
      from: candidate.backAt,
      usage: Math.max(0, usage - usageOf(candidate)),
      open: Math.max(0, open - candidate.open),
    };
  };
}

export function isFirstAboveMedianLoad(candidates: readonly RankedCandidate[]): boolean {
  const usages = candidates.map(([, open, capacity]) => usageOf({ open, capacity }));
  return (usages[0] ?? 0) > median(usages);
}

const usageOf = ({ open, capacity }: Pick<Candidate, 'open' | 'capacity'>): number => open / Math.max(1, capacity);

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[(values.length - 1) >> 1] ?? 0;

function compareScores(a: readonly number[], b: readonly number[]): number {
  const index = a.findIndex((value, n) => value !== b[n]);
  return index === -1 ? 0 : (a[index] ?? 0) - (b[index] ?? 0);
}

/** Avoids `localeCompare`, because the locale differs between processes. */
const compareIds = (a: Candidate, b: Candidate): number => (a.id < b.id ? -1 : 1);
