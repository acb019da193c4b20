import type { Ports } from '../../../base/ports';
import type { CommandId } from '../../../base/runtime/record';
import { isTimeUp } from '../../../base/runtime/time-left';
import type { AccountId, Instant } from '../../../base/shared/brand';
import { lazilyFor } from '../../../base/shared/lazily';
import { inParallel, inSequence } from '../../../base/shared/parallel';
import { err, type Result } from '../../../base/shared/result';
import { type Absence, longAbsencesIn } from '../../../site/people/core/absence';
import type { Delegations } from '../../../site/people/delegations';
import type { RightsCheck } from '../../../site/subjects/access/rights';
import { assignmentId, isStarted, subjectOf } from '../../core/assignment';
import { refusalOf } from '../../core/decide';
import { poolThatChose } from '../../core/execute';
import type { ScheduleRefusal } from '../../core/on-call/command';
import { availableAmong } from '../../core/on-call/coverage';
import { leaveNoticesIn } from '../../core/on-call/leaves';
import { LOOKAHEAD_DAYS } from '../../core/on-call/rotation';
import { daysFrom, joinBy, spanOf } from '../../core/on-call/spans';
import { applySwitches, positionOf } from '../../core/switches';
import { adoptingPoolOf } from '../../core/waiting/outside-rules';
import type { Pools } from '../../definition/pools';
import type { Tables } from '../../definition/tables';
import type { AssignmentCommands } from '../../router/commands';
import type { Assignment } from '../../schema/assignment-schema';
import type { Pool } from '../../schema/pool-schema';
import type { Schedule, ScheduleNotice, TimeSpan } from '../../schema/schedule-schema';
import type { Schedules } from '../../store/schedules';
import type { AssignmentQueries } from '../../store/store';
import type { ScheduleChanges } from '../schedule-changes';

type Deps = Pick<Ports, 'clock'> & {
  pools: Pick<Pools, 'loadAll' | 'list'>;
  tables: Pick<Tables, 'loadSpace' | 'loadRules'>;
  delegations: Pick<Delegations, 'loadAbsences'>;
  schedules: Schedules;
  changes: Pick<ScheduleChanges, 'apply' | 'handle' | 'loadCrew' | 'refresh'>;
  queries: Pick<AssignmentQueries, 'loadHeldWork'>;
  commands: Pick<AssignmentCommands, 'handle'>;
  rights: Pick<RightsCheck, 'checkRights'>;
};

/** The unstarted work and the shifts that a person has in one pool during an absence of a day or more. */
export type LeaveDuties = {
  readonly pool: Pool;
  readonly leave: Absence;
  /** Includes work items that the person can't open. Filled in only for their next absence. */
  readonly work: readonly Assignment[];
  readonly shifts: readonly TimeSpan[];
};

/** A work item, and the pool whose lead hears of it if it stays with a person who is away. */
type PooledWork = { readonly assignment: Assignment; readonly pool: string | undefined };

type LeaveNotice = Extract<ScheduleNotice, { topic: 'going-away' }>;

/** `hasCover` says whether a colleague is available for all of the shifts. */
type ListedDuties = LeaveDuties & { readonly hasCover: boolean };

/** Identifies an absence by any instant within it. */
export type LeaveRef = { readonly person: AccountId; readonly pool: string; readonly during: Instant };

export type HandOverCounts = {
  readonly offered: number;
  /** The work items that the person keeps because they may lack access. Another try wouldn't help. */
  readonly withoutAccess: number;
  /** Those that they keep because of another refusal, or because there were too many. */
  readonly left: number;
};

/** How many work items and shifts the message names. */
export const LISTED_WORK = 10;
export const LISTED_SHIFTS = 5;
/** Each work item takes several calls to Jira, and a page waits for all of them. */
const MAX_HANDED_OVER = 25;
/** Colleagues see this text in their offer, so it doesn't reveal why the person is unavailable. */
const REASON = 'I’m not available.';

/** Helps a person hand over their work and shifts when they go away. */
export function createLeaveHandOver({
  clock,
  pools,
  tables,
  delegations,
  schedules,
  changes,
  queries,
  commands,
  rights,
}: Deps) {
  async function loadRulesOf(spaceId: string) {
    const space = await tables.loadSpace(spaceId);
    if (!space?.isOn) return undefined;
    const [published, positions] = await Promise.all([tables.loadRules(space), pools.list()]);
    const rules = applySwitches(published, { space: positionOf(space), pools: positions });
    return { rules, version: space.tableVersion, since: space.since };
  }

  /** Work that arrived with an assignee gets its pool only after their absence is saved, so the rules say which. */
  async function loadUnstartedWork(person: AccountId, allPools: readonly Pool[]): Promise<readonly PooledWork[]> {
    const held = (await queries.loadHeldWork(person)).map(({ state }) => state);
    const unstarted = held.filter((assignment) => canHandOver(assignment, person, allPools));
    const loadRulesOnce = lazilyFor(loadRulesOf);
    return inParallel(unstarted, async (assignment) => {
      if (assignment.routing !== undefined) return { assignment, pool: assignment.routing.pool };
      const table = await loadRulesOnce(assignment.item.space);
      return { assignment, pool: table && adoptingPoolOf(assignment, table) };
    });
  }

  async function loadShifts(person: AccountId, pool: Pool, { from, until }: Absence): Promise<readonly TimeSpan[]> {
    const ahead = daysFrom(Math.max(from, clock.now()), LOOKAHEAD_DAYS);
    const duties = (await schedules.loadRota(pool.id))?.duties({ ...ahead, until: Math.min(until, ahead.until) }) ?? [];
    // The first of a duty's people is on call, and the others are backups.
    const shifts = duties.filter(({ people }) => people[0] === person).map(spanOf);
    return joinBy(shifts);
  }

  async function loadDuties(person: AccountId): Promise<readonly LeaveDuties[]> {
    const allPools = await pools.loadAll();
    const unstarted = await loadUnstartedWork(person, allPools);
    const dutiesByPool = await inParallel(allPools, (pool) => loadDutiesInPool(person, pool, unstarted));
    return dutiesByPool.flat().filter(({ work, shifts }) => work.length + shifts.length > 0);
  }

  async function loadDutiesInPool(
    person: AccountId,
    pool: Pool,
    unstarted: readonly PooledWork[],
  ): Promise<readonly LeaveDuties[]> {
    const work = workIn(pool.id, unstarted);
    if (work.length === 0 && !pool.members.some(({ id }) => id === person)) return [];
    const absences = await delegations.loadAbsences([person], pool.id);
    const leaves = longAbsencesIn(absences.get(person), clock.now());
    const [nextLeave] = leaves;
    return inSequence(leaves, async (leave) => ({
      pool,
      leave,
      work: leave === nextLeave ? work : [],
      shifts: await loadShifts(person, pool, leave),
    }));
  }

  async function find({ person, pool: poolId, during }: LeaveRef): Promise<LeaveDuties | undefined> {
    const duties = await loadDuties(person);
    return duties.find(({ pool, leave }) => pool.id === poolId && leave.from <= during && during < leave.until);
  }

  async function handOverOne(
    person: AccountId,
    assignment: Assignment,
    cause: CommandId,
  ): Promise<keyof HandOverCounts> {
    const caller = await rights.checkRights(subjectOf(assignment), person);
    if (!caller.ok) return 'withoutAccess';
    const call = { caller: caller.value, command: handOverBy(person), cause };
    return (await commands.handle(assignmentId(assignment.item.id), call)).ok ? 'offered' : 'left';
  }

  /** The members who are available from the first of the shifts to the last. */
  async function findAvailableColleagues({ pool, shifts }: LeaveDuties): Promise<readonly AccountId[]> {
    const span = overallSpanOf(shifts);
    if (span === undefined) return [];
    const crew = await changes.loadCrew(pool);
    return availableAmong([...crew.members], crew, span);
  }

  async function checkCover(duties: LeaveDuties): Promise<ListedDuties> {
    return { ...duties, hasCover: (await findAvailableColleagues(duties)).length > 0 };
  }

  async function loadListedDuties(pool: string, { to, until }: LeaveNotice): Promise<ListedDuties | undefined> {
    // The notice expires when the absence ends, so the millisecond before lies within the absence.
    const duties = await find({ person: to, pool, during: until - 1 });
    return duties && checkCover(duties);
  }

  return {
    loadDuties,
    find,
    findAvailableColleagues,

    /** Sends the person one message for each pool and absence. Safe to repeat. */
    async announce(who: AccountId): Promise<void> {
      for (const duties of await loadDuties(who)) {
        const { pool, leave } = duties;
        const summary = summaryOf(await checkCover(duties), clock.now());
        await changes.handle(pool.id, { type: 'announce-leave', who, leave, summary });
      }
    },

    /**
     * Returns what the notice's message is about to list, and stores its summary if that has changed. Otherwise, work
     * that arrives just before the message is drawn, and is gone by the next review, would stay listed.
     */
    async prepareMessage(pool: string, notice: LeaveNotice): Promise<ListedDuties | undefined> {
      const duties = await loadListedDuties(pool, notice);
      const summary = summaryOf(duties, clock.now());
      if (summary !== notice.summary) await changes.handle(pool, { type: 'correct-leave', id: notice.id, summary });
      return duties;
    },

    /** Compares the schedule's messages with the work and shifts that are left. The caller relays the corrections. */
    async correctNotices({ pool, notices }: Schedule): Promise<void> {
      for (const notice of leaveNoticesIn(notices)) {
        const summary = summaryOf(await loadListedDuties(pool, notice), clock.now());
        if (summary !== notice.summary) await changes.apply(pool, { type: 'correct-leave', id: notice.id, summary });
      }
    },

    /** Offers the person's unstarted work to the pool. They keep each work item until a colleague accepts it. */
    async handOver(person: AccountId, pool: string, cause: CommandId): Promise<HandOverCounts> {
      const work = workIn(pool, await loadUnstartedWork(person, await pools.loadAll()));
      const results = await inParallel(work.slice(0, MAX_HANDED_OVER), async (assignment) =>
        isTimeUp(clock) ? 'left' : handOverOne(person, assignment, cause),
      );
      const offered = results.filter((result) => result === 'offered').length;
      const withoutAccess = results.filter((result) => result === 'withoutAccess').length;
      if (offered > 0) await changes.refresh(pool);
      return { offered, withoutAccess, left: work.length - offered - withoutAccess };
    },

    /** Asks a colleague to take all of the person's shifts in the absence, as one swap. */
    async askToCover(leave: LeaveRef, to: AccountId, cause: CommandId): Promise<Result<unknown, ScheduleRefusal>> {
      const span = overallSpanOf((await find(leave))?.shifts ?? []);
      if (span === undefined) return err('not-your-shift');
      return changes.handle(leave.pool, { type: 'request-swap', by: leave.person, to, span }, cause);
    },
  };
}

export type LeaveHandOver = ReturnType<typeof createLeaveHandOver>;

const workIn = (pool: string, work: readonly PooledWork[]): readonly Assignment[] =>
  work.filter((each) => each.pool === pool).map(({ assignment }) => assignment);

const handOverBy = (person: AccountId) => ({ type: 'reassign', by: person, reason: REASON }) as const;

/** Unstarted work can be handed over, unless Baton is already looking for someone else, or would refuse the command. */
function canHandOver(assignment: Assignment, person: AccountId, allPools: readonly Pool[]): boolean {
  if (isStarted(assignment) || assignment.search !== undefined) return false;
  // Baton can't check anyone's access to a work item that is hidden from it.
  if (assignment.postponed?.isHidden) return false;
  const source = allPools.find(({ id }) => id === poolThatChose(assignment, person));
  const hasLeftPool = source !== undefined && !source.members.some(({ id }) => id === person);
  return refusalOf(assignment, { ...handOverBy(person), hasLeftPool }) === undefined;
}

/** Differs whenever the message would have other work items, times, counts, or buttons. */
function summaryOf(duties: ListedDuties | undefined, now: Instant): string {
  if (duties === undefined) return '';
  const listed = duties.work.slice(0, LISTED_WORK).map(({ item }) => item.id);
  // Shifts are cut off at the present and at the end of the lookahead. Those times move with the clock, and don't count.
  const ahead = daysFrom(now, LOOKAHEAD_DAYS - 1);
  const times = duties.shifts
    .slice(0, LISTED_SHIFTS)
    .flatMap(({ from, until }) => [from, until])
    .filter((time) => ahead.from < time && time < ahead.until);
  return [duties.work.length, duties.shifts.length, duties.hasCover, ...listed.toSorted(), ...times].join();
}

function overallSpanOf(shifts: readonly TimeSpan[]): TimeSpan | undefined {
  const first = shifts[0];
  const last = shifts.at(-1);
  return first && last && { from: first.from, until: last.until };
}
