import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Absence } from '../../../site/people/core/absence';
import type { RankedCandidate } from '../../schema/event-schema';
import type { Worker } from '../../schema/worker-schema';
import type { Candidate, HeadStart } from './route';

/** A pool at one instant, for work in one space. */
export type Team = {
  readonly id: string;
  readonly name: string;
  /** The ID of the space that owns the pool. */
  readonly space?: string;
  readonly lead: AccountId;
  /** The lead is away or deactivated. */
  readonly isLeadOut?: boolean;
  /** The people who get the lead's questions while the lead is out. Only the router looks them up. */
  readonly standIns?: readonly AccountId[];
  readonly standInsChangeAt?: Instant;
  /** Whether the stand-ins are the lead's delegates, rather than the site's contacts. */
  readonly hasDelegates?: boolean;
  readonly members: readonly (Omit<Candidate, 'open' | 'turnAt' | 'lap' | 'headStart' | 'topics'> & {
    /** The current or next absence of a day or more. */
    readonly leave?: Absence;
    readonly isAddedByLead?: true;
    /** The rule never asks them, so waiting for them is pointless. */
    readonly isNeverAsked?: boolean;
  })[];
  /** Set if the pool has Jira groups: their IDs, and the members who are in the pool only through them. */
  readonly groups?: { readonly ids: readonly string[]; readonly members: ReadonlySet<AccountId> };
  /** The schedule has someone on call who has left the pool. */
  readonly hasEmptiedShift?: boolean;
  /** When the next shift begins or the next absence ends. */
  readonly changesAt: Instant;
  /** Adds `minutes` of the person's working time to the team's instant. */
  after(person: AccountId, minutes: number): Instant;
  /** The minutes of the person's working time from the team's instant until `at`. */
  minutesUntil(person: AccountId, at: Instant): number;
  /**
   * When the person's duty ends: at the end of their current working hours or, for on-call duty, when the rotation
   * changes.
   */
  dutyEndsAt(person: AccountId, isOnCall: boolean): Instant;
  /** When the person's first working day after `from` begins. */
  nextDay(person: AccountId, from: Instant): Instant;
  /** One person's situation at any instant, and when it can next change. This is far cheaper than `later`. */
  dutyAt(person: AccountId, at: Instant): { isWorking: boolean; isOnCall: boolean; isAway: boolean; until: Instant };
  /** Everyone with an on-call shift ahead, the next one first. */
  rotation(): readonly AccountId[];
  /** The same pool for work that must wake no one: people are on call only in their working hours, or else by day. */
  inDaytime(): Team;
  /** The same pool once these people have left it. */
  without(people: readonly AccountId[]): Team;
  /** The same pool at a later instant. */
  later(at: Instant): Team;
};

/** The team's instant if the person is within their working hours, or else when those next begin. */
export const nextAtWork = (team: Team, person: AccountId): Instant => team.after(person, 0);

/** Whether an on-call shift is running, even if its person is away or has left the pool. */
export const isShiftRunning = ({ members, hasEmptiedShift = false }: Team): boolean =>
  hasEmptiedShift || members.some(({ layer }) => layer !== undefined);

export type Workers = ReadonlyMap<AccountId, Worker>;

/** Records that a person was chosen. `queue` is the pool's id, prefixed in shadow mode, which has separate turns. */
export type Turn = {
  readonly person: AccountId;
  readonly queue: string;
  readonly at: Instant;
  /** Set only if the members' shares differ: Ada, full-time, gets a turn every lap, and Ben, half-time, every other. */
  readonly lap?: number;
  /** Imaginary load for a person who has just joined or returned, so that they don't get every new work item. */
  readonly headStart?: HeadStart;
  /** What the work is about, such as `component:<name>`, for rules that prefer people who have had similar work. */
  readonly topics?: readonly string[];
};

export const IDLE: Worker = { open: [], turns: {}, topics: {} };

const KEPT_TOPICS = 50;

/** The members with their load, not counting the work item in question. */
export function candidatesOf(team: Team, workers: Workers, itemId: string): readonly Candidate[] {
  return team.members.map((member) => {
    const { open, declined, turns, topics } = workers.get(member.id) ?? IDLE;
    const { at: turnAt = 0, lap, headStart } = turns[team.id] ?? {};
    // A decline counts like open work, unless it is for this work item, or for one that they now have anyway.
    const declinedUntil =
      declined && Object.entries(declined).flatMap(([id, until]) => (id === itemId || open.includes(id) ? [] : until));
    return {
      ...member,
      open: open.length - Number(open.includes(itemId)),
      declinedUntil,
      turnAt,
      lap,
      headStart,
      topics,
    };
  });
}

/** A lead can add anyone to a pool, so the explanation of a choice must not reveal that such a member is away. */
export const withoutPrivateAbsences = (
  candidates: readonly RankedCandidate[],
  { members }: Team,
): readonly RankedCandidate[] =>
  candidates.map((candidate) => {
    const [person, open, capacity, exclusion] = candidate;
    const isPrivate = exclusion === 'away' && members.some(({ id, isAddedByLead }) => id === person && isAddedByLead);
    return isPrivate ? [person, open, capacity, 'not-available'] : candidate;
  });

/** The member to whom a work item is offered or assigned. */
export const memberWith = ({ members }: Team, workers: Workers, itemId: string | undefined): AccountId | undefined =>
  itemId === undefined ? undefined : members.find(({ id }) => workers.get(id)?.open.includes(itemId))?.id;

/**
 * Returns a time later than everyone's last turn (`turnAt`) and than when they joined or returned (`backAt`), so that
 * turns within the same millisecond keep their order.
 */
export const nextTurnAt = (candidates: readonly Candidate[], at: Instant): Instant =>
  Math.max(at, ...candidates.map(({ turnAt, backAt }) => Math.max(turnAt, backAt) + 1));

export function withTurn(worker: Worker, { queue, at, lap, headStart, topics = [] }: Turn): Worker {
  const topicTimes = Object.entries({ ...worker.topics, ...Object.fromEntries(topics.map((topic) => [topic, at])) });
  return {
    ...worker,
    turns: { ...worker.turns, [queue]: { at, lap, headStart } },
    topics: Object.fromEntries(topicTimes.sort(([, a], [, b]) => b - a).slice(0, KEPT_TOPICS)),
  };
}

/** Open work is tracked by id, so adding the same work item twice has no effect. */
export function withWork(worker: Worker, itemId: string, isOpen: boolean): Worker {
  const others = worker.open.filter((id) => id !== itemId);
  return { ...worker, open: isOpen ? [...others, itemId] : others };
}

/** Also drops the declines that no longer count at `at`. */
export function withDecline(worker: Worker, itemId: string, until: Instant, at: Instant): Worker {
  const declines = Object.entries({ ...worker.declined, [itemId]: until });
  return { ...worker, declined: Object.fromEntries(declines.filter(([, countsUntil]) => countsUntil > at)) };
}

/** Outside their working hours, and not on call. */
export const isOffShift = ({ isWorking, layer }: Team['members'][number]): boolean => !isWorking && layer === undefined;
