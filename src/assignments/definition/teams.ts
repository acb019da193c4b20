import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { textKey } from '../../base/shared/names';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { type Calendar, loadWorkingTime, type WorkingTime } from '../../base/time/calendar';
import { NEVER } from '../../base/time/instant';
import { type Absence, longAbsencesIn } from '../../site/people/core/absence';
import type { Delegations } from '../../site/people/delegations';
import type { Profiles } from '../../site/people/profiles';
import type { Team } from '../core/choose/team';
import type { Rota } from '../core/on-call/rotation';
import { capacityOf, type Pool } from '../schema/pool-schema';
import type { Schedules } from '../store/schedules';
import type { AssignabilityCheck } from './assignable';
import { groupMembersOf } from './group-lists';
import type { Pools } from './pools';

/**
 * A pool is a stored setting. A team is that pool at one instant, as the router needs it: who is working, away, on
 * call, and assignable. `core/choose/team.ts` describes its properties. The facts are loaded once, so a team can be
 * computed for any instant without further reads.
 */

type Deps = {
  pools: Pick<Pools, 'load' | 'loadMany'>;
  schedules: Pick<Schedules, 'loadRota'>;
  assignable: Pick<AssignabilityCheck, 'filterAssignable' | 'findUnassignable'>;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  delegations: Pick<Delegations, 'loadAbsences'>;
};

export type Presence = Pick<Team['members'][number], 'id' | 'isActive' | 'isAway' | 'leave' | 'leavesAt'>;

/** `isIncomplete` means that the time ran out, so members count as assignable although Jira wasn't asked. */
export type PreviewTeams = {
  readonly teams: ReadonlyMap<string, (at: Instant) => Team>;
  readonly isIncomplete?: true;
};

export type Teams = {
  /** Returns the pool, with today's settings, as a function of time. Returns undefined if the pool doesn't exist. */
  load(poolId: string, spaceKey: string): Promise<((at: Instant) => Team) | undefined>;
  /** Like `load`, for a preview. Leaves out the pools that don't exist. */
  loadForPreview(poolIds: readonly string[], spaceKey: string): Promise<PreviewTeams>;
  /** Looks up a person who isn't in a pool. */
  fetchPresence(id: AccountId, at: Instant): Promise<Presence>;
};

type Facts = {
  readonly pool: Pool;
  readonly rota: Rota | undefined;
  readonly active: ReadonlyMap<AccountId, boolean>;
  readonly assignable: ReadonlySet<AccountId>;
  readonly absences: ReadonlyMap<AccountId, readonly Absence[]>;
  readonly time: WorkingTime;
  /** See `inDaytime` of a team. */
  readonly isDaytimeOnly?: true;
};

/** A pool with what Baton has stored about its members' time. */
export type StoredFacts = Pick<Facts, 'pool' | 'rota' | 'absences'>;

/** Builds teams from pools, schedules, absences and Jira's data about people. */
export function createTeams(deps: Deps): Teams {
  const { pools, schedules, profiles, delegations } = deps;
  return {
    async load(poolId, spaceKey) {
      const pool = await pools.load(poolId);
      if (pool === undefined) return undefined;
      const ids = pool.members.map(({ id }) => id);
      const [rota, active, assignable, absences, time] = await Promise.all([
        schedules.loadRota(poolId),
        profiles.fetchActiveStatus([...ids, pool.lead]),
        deps.assignable.filterAssignable(spaceKey, ids),
        delegations.loadAbsences([...ids, pool.lead], poolId),
        loadWorkingTime(),
      ]);
      return (at) => teamAt({ pool, rota, active, assignable, absences, time }, at);
    },

    async loadForPreview(poolIds, spaceKey) {
      const stored = await inParallelUpTo(MANY_AT_ONCE, await pools.loadMany(poolIds), async (pool) => {
        const [rota, absences] = await Promise.all([
          schedules.loadRota(pool.id),
          delegations.loadAbsences([...pool.members.map(({ id }) => id), pool.lead], pool.id),
        ]);
        return { pool, rota, absences };
      });
      return buildPreviewTeams(deps, stored, spaceKey);
    },

    async fetchPresence(id, at) {
      const [active, absences] = await Promise.all([profiles.fetchActiveStatus([id]), delegations.loadAbsences([id])]);
      const [leave] = longAbsencesIn(absences.get(id), at);
      const isAway = absenceAt(absences.get(id), at) !== undefined;
      return { id, isActive: active.get(id) === true, isAway, leave, leavesAt: nextAbsenceAt(absences.get(id), at) };
    },
  };
}

/** Asks Jira about the members of all pools together. A preview assigns no one, so it can do without some answers. */
export async function buildPreviewTeams(
  deps: Pick<Deps, 'profiles' | 'assignable'>,
  stored: readonly StoredFacts[],
  spaceKey: string,
): Promise<PreviewTeams> {
  const ids = stored.flatMap(({ pool }) => pool.members.map(({ id }) => id));
  const active = await deps.profiles.fetchActiveStatus([...ids, ...stored.map(({ pool }) => pool.lead)]);
  const { people: unassignable, isIncomplete } = await deps.assignable.findUnassignable(spaceKey, ids);
  const assignable = new Set(ids.filter((id) => !unassignable.has(id)));
  const time = await loadWorkingTime();
  const teams = stored.map((facts) => {
    let latest: { readonly at: Instant; readonly team: Team } | undefined;
    function teamOfPoolAt(at: Instant): Team {
      if (latest?.at !== at) latest = { at, team: teamAt({ ...facts, active, assignable, time }, at) };
      return latest.team;
    }
    return [facts.pool.id, teamOfPoolAt] as const;
  });
  return { teams: new Map(teams), isIncomplete };
}

const absenceAt = (absences: readonly Absence[] | undefined, at: Instant): Absence | undefined =>
  absences?.find(({ from, until }) => from <= at && at < until);

/** For people without working hours. */
const DAYTIME = [1, 2, 3, 4, 5, 6, 7].map((day) => ({ day, from: '08:00', to: '20:00' }));

const nextAbsenceAt = (absences: readonly Absence[] | undefined, at: Instant): Instant | undefined =>
  absences?.find(({ from }) => from > at)?.from;

export function teamAt(facts: Facts, at: Instant): Team {
  const { pool, rota, active, assignable, absences, time } = facts;
  const people = new Map(pool.people.map((each) => [each.id, each]));
  const addWorkingMinutes = createWorkingTimeAdder(time, at);
  const daytime = facts.isDaytimeOnly && rota && { timeZone: rota.timeZone, hours: DAYTIME, holidays: [] };
  function hoursOf(id: AccountId): Calendar | undefined {
    const own = people.get(id)?.hours ?? pool.hours;
    return own?.hours.length ? own : (daytime ?? own);
  }
  const after: Team['after'] = (id, minutes) => addWorkingMinutes(hoursOf(id), minutes);
  const nextAtWork = (id: AccountId): Instant => after(id, 0);
  const onCall = rota?.at(at);
  const leavesAt = (id: AccountId): Instant | undefined => nextAbsenceAt(absences.get(id), at);
  /** 0 for the person on call, and higher for their backups. */
  function layerOf(id: AccountId): number | undefined {
    const layer = facts.isDaytimeOnly && nextAtWork(id) > at ? undefined : onCall?.people.indexOf(id);
    return layer === -1 ? undefined : layer;
  }

  const members = pool.members.map(({ id, joinedAt, isAddedByLead }): Team['members'][number] => {
    const { skills = [], sharePercent = 100 } = people.get(id) ?? {};
    const pastReturns = (absences.get(id) ?? []).map(({ until }) => until).filter((until) => until <= at);
    return {
      id,
      isActive: active.get(id) === true,
      isAssignable: assignable.has(id),
      isAway: absenceAt(absences.get(id), at) !== undefined,
      leave: longAbsencesIn(absences.get(id), at)[0],
      isAddedByLead,
      leavesAt: leavesAt(id),
      isWorking: nextAtWork(id) <= at,
      isOnlyOnCall: rota !== undefined && !hoursOf(id)?.hours.length,
      layer: layerOf(id),
      skills: new Set(skills.map(textKey)),
      capacity: capacityOf(pool, people.get(id)),
      share: sharePercent / 100,
      // When the member joined or last came back from an absence, whichever is later.
      backAt: Math.max(joinedAt <= at ? joinedAt : 0, ...pastReturns),
    };
  });
  const nextAvailableTimes = members.map(({ id }) => absenceAt(absences.get(id), at)?.until ?? nextAtWork(id));
  const changesAt = Math.min(onCall?.until ?? NEVER, ...nextAvailableTimes.filter((each) => each > at));
  const rotationFrom = memoize((from: Instant) => [
    ...new Set(rota?.duties({ from, until: from + ROTATION_MS }).flatMap((duty) => duty.people)),
  ]);
  const stopsAt = memoize((hours: Calendar | undefined) => time.stopsAt(hours, at));
  return {
    id: pool.id,
    name: pool.name,
    space: pool.space,
    lead: pool.lead,
    isLeadOut: active.get(pool.lead) !== true || absenceAt(absences.get(pool.lead), at) !== undefined,
    standInsChangeAt: leavesAt(pool.lead),
    members,
    groups:
      pool.groups.length === 0 ? undefined : { ids: pool.groups.map(({ id }) => id), members: groupMembersOf(pool) },
    hasEmptiedShift: onCall?.people.some((id) => layerOf(id) !== undefined && !members.some((each) => each.id === id)),
    changesAt,
    after,
    minutesUntil: (id, then) => time.between(hoursOf(id), at, then) / 60_000,
    dutyEndsAt: (id, isOnCall) => (isOnCall ? (onCall?.until ?? NEVER) : stopsAt(hoursOf(id))),
    nextDay: (id, from) => time.nextDay(hoursOf(id), from),
    dutyAt: createDutyLookup(facts, hoursOf),
    rotation: () => rotationFrom(at),
    inDaytime() {
      // The router adds the lead's stand-ins to a copy of this team.
      const { standIns, hasDelegates, standInsChangeAt } = this;
      return { ...teamAt({ ...facts, isDaytimeOnly: true }, at), standIns, hasDelegates, standInsChangeAt };
    },
    without(leavers) {
      const { standIns, hasDelegates, standInsChangeAt } = this;
      const smaller = { ...pool, members: pool.members.filter(({ id }) => !leavers.includes(id)) };
      return { ...teamAt({ ...facts, pool: smaller }, at), standIns, hasDelegates, standInsChangeAt };
    },
    later: memoize((then: Instant) => teamAt(facts, then)),
  };
}

/** Long enough for 26 people with weekly turns. */
const ROTATION_MS = 182 * DAY_MS;

/** Returns a function that says whether a person is working, on call, or away at an instant, and until when. */
function createDutyLookup(
  { rota, absences, time }: Facts,
  hoursOf: (id: AccountId) => Calendar | undefined,
): Team['dutyAt'] {
  const onCallAt = memoize((at: Instant) => rota?.at(at));
  const workStatusFor = memoize((hours: Calendar | undefined) =>
    memoize((at: Instant) => {
      const startsAt = createWorkingTimeAdder(time, at)(hours, 0);
      return startsAt <= at
        ? { isWorking: true, until: time.stopsAt(hours, at) }
        : { isWorking: false, until: startsAt };
    }),
  );
  return (id, at) => {
    const work = workStatusFor(hoursOf(id))(at);
    const onCall = onCallAt(at);
    const absence = absences.get(id)?.find(({ until }) => until > at);
    const changes = [work.until, onCall?.until, absence?.from, absence?.until].map((each) => each ?? NEVER);
    return {
      isWorking: work.isWorking,
      isOnCall: onCall?.people.includes(id) === true,
      isAway: absence !== undefined && absence.from <= at,
      until: Math.min(NEVER, ...changes.filter((each) => each > at)),
    };
  };
}

/** A run asks the same questions for hundreds of work items, and calendar arithmetic is slow. */
function memoize<K, V>(compute: (key: K) => V): (key: K) => V {
  const cache = new Map<K, V>();
  return (key) => {
    const value = cache.get(key) ?? compute(key);
    cache.set(key, value);
    return value;
  };
}

/**
 * Returns a function that adds working minutes to `at`. It caches results, because most members have the same hours.
 */
function createWorkingTimeAdder(
  time: WorkingTime,
  at: Instant,
): (hours: Calendar | undefined, minutes: number) => Instant {
  const answersFor = memoize((hours: Calendar | undefined) =>
    memoize((minutes: number) =>
      minutes === 0 ? nextWorkingInstant(time, hours, at) : time.after(hours, at, minutes),
    ),
  );
  return (hours, minutes) => answersFor(hours)(minutes);
}

/** Returns `at` during working hours, and otherwise the time when they next begin. */
function nextWorkingInstant(time: WorkingTime, hours: Calendar | undefined, at: Instant): Instant {
  // Add a millisecond and subtract it again, because adding zero would treat the end of a working day as working time.
  const oneMsInMinutes = 1 / 60_000;
  return Math.round(time.after(hours, at, oneMsInMinutes)) - 1;
}
