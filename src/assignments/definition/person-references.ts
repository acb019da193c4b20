import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { withoutNewer } from '../../base/shared/newer-rows';
import { loadZones } from '../../base/time/zone';
import { scheduleId } from '../core/on-call/id';
import { LOOKAHEAD_DAYS, toRota } from '../core/on-call/rotation';
import { daysFrom, joinBy, spanOf } from '../core/on-call/spans';
import { type PoolRole, rolesIn } from '../core/person-references';
import type { Pool } from '../schema/pool-schema';
import type { Schedule, TimeSpan } from '../schema/schedule-schema';
import { scheduleCodec } from '../store/schedule-store';
import type { Pools } from './pools';

type Deps = Pick<Ports, 'store' | 'clock'> & { pools: Pick<Pools, 'loadAll' | 'loadEvery'> };

type ScheduledPool = { readonly pool: Pool; readonly schedule?: Schedule };

/** `nextShift` may have begun already. */
type ScheduleRow = { readonly pool: Pool; readonly value: unknown };
type PoolPlace = ScheduledPool & { readonly roles: readonly PoolRole[]; readonly nextShift?: TimeSpan };

/** Finds the pools and rotations that depend on people. It checks no one's access. */
export function createPoolReferences({ store, clock, pools }: Deps) {
  /** Sorted by name. */
  async function loadAll(): Promise<readonly ScheduledPool[]> {
    return (await loadScheduleRows(await pools.loadEvery())).map(parseScheduled);
  }

  /** Like `loadAll`, for a list. Leaves out a pool if it or its schedule is in a newer format. */
  async function loadListed(): Promise<readonly ScheduledPool[]> {
    return withoutNewer(await loadScheduleRows(await pools.loadAll()), parseScheduled);
  }

  async function loadScheduleRows(found: readonly Pool[]): Promise<readonly ScheduleRow[]> {
    const stored = await store.getMany(found.map(({ id }) => ({ entity: 'schedule', key: scheduleId(id) })));
    return found.map((pool) => ({ pool, value: stored.get(scheduleId(pool.id)) }));
  }

  async function findPools(person: AccountId): Promise<readonly PoolPlace[]> {
    const [found, zones] = await Promise.all([loadAll(), loadZones()]);
    const now = clock.now();
    return found.flatMap(({ pool, schedule }) => {
      const roles = rolesIn(pool, schedule, person, now);
      if (roles.length === 0) return [];
      const duties = schedule ? toRota(schedule, zones(schedule.timeZone)).duties(daysFrom(now, LOOKAHEAD_DAYS)) : [];
      const [nextShift] = joinBy(duties.filter(({ people }) => people.includes(person)).map(spanOf));
      return [{ pool, schedule, roles, nextShift }];
    });
  }

  return { loadAll, loadListed, findPools };
}

const parseScheduled = ({ pool, value }: ScheduleRow): ScheduledPool => ({
  pool,
  schedule: value === undefined ? undefined : scheduleCodec.parse(value).state,
});

export type PoolReferences = ReturnType<typeof createPoolReferences>;
