import { type CommandId, createRecords } from '../../ledger/record';
import type { Delegations } from '../../people/delegations';
import type { Profiles } from '../../people/profiles';
import type { Ports } from '../../ports';
import type { AccountId, Instant } from '../../shared/brand';
import { describeError } from '../../shared/errors';
import { err, ok, type Result } from '../../shared/result';
import { loadZones } from '../../time/zone';
import type { Pool } from '../definition/pool-schema';
import type { Pools } from '../definition/pools';
import type { Command, Refusal } from './core/command';
import type { Crew } from './core/coverage';
import { decide, emptySchedule, retire } from './core/decide';
import type { Schedule } from './schedule-schema';
import { type StoredSchedule, scheduleCodec, scheduleId } from './store';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log' | 'ids' | 'correlation'> & {
  pools: Pick<Pools, 'load' | 'all'>;
  delegations: Pick<Delegations, 'absencesOf'>;
  profiles: Pick<Profiles, 'activeOf'>;
};

type Applied = Promise<Result<StoredSchedule, Refusal>>;

export type ScheduleChanges = {
  /** An empty schedule if none is stored. */
  load(poolId: string): Promise<Schedule>;
  /** Deactivated accounts don't count as members. */
  crewOf(pool: Pool): Promise<Crew>;
  /** Without an id, the command counts as a new one. */
  handle(poolId: string, command: Command, id?: CommandId): Applied;
  /** Does not queue the relay. */
  apply(poolId: string, command: Command, id?: CommandId): Applied;
  /** Tells a member that `by` has marked them as away or, without `until`, as back. */
  reportAbsence(poolId: string, absence: { who: AccountId; by: AccountId; until?: Instant }): Promise<void>;
  /** Makes a review due, after a change of the pool. */
  refresh(poolId: string): Promise<void>;
  /** The same for all pools of a person whose absences have changed. */
  refreshFor(person: string): Promise<void>;
  /** The same for all pools, which also restores Slack user groups that were edited by hand. */
  refreshAll(): Promise<void>;
};

export function createScheduleChanges(deps: Deps): ScheduleChanges {
  const { store, clock, queue, log, ids, correlation, pools, delegations, profiles } = deps;
  const records = createRecords({ store, clock, codec: scheduleCodec });
  const newCommand = (): CommandId => ({ id: ids.next('cmd'), correlation });

  async function crewOf({ lead, members }: Pool): Promise<Crew> {
    const accounts = members.map(({ id }) => id);
    const [absences, active] = await Promise.all([delegations.absencesOf(accounts), profiles.activeOf(accounts)]);
    return { lead, absences, members: new Set(accounts.filter((id) => active.get(id) === true)) };
  }

  async function apply(poolId: string, command: Command, commandId = newCommand()): Applied {
    const id = scheduleId(poolId);
    const [pool, stored, zones] = await Promise.all([pools.load(poolId), records.load(id), loadZones()]);
    if (pool === undefined) {
      await records.change(id, newCommand(), (schedule) => ok(retire(schedule)), { current: stored });
      return err('no-pool');
    }
    const crew = await crewOf(pool);
    const current =
      stored ?? (await records.create(id, newCommand(), { next: emptySchedule(poolId), events: [] })).stored;
    const applied = await records.change(
      id,
      commandId,
      (schedule, now) => decide(schedule, command, { ...now, zones, crew }),
      { current },
    );
    return applied?.ok ? ok(applied.value.stored) : err(applied?.error ?? 'no-pool');
  }

  async function handle(poolId: string, command: Command, commandId?: CommandId): Applied {
    const applied = await apply(poolId, command, commandId);
    if (applied.ok) await queueRelay(applied.value.id);
    return applied;
  }

  async function refresh(poolId: string): Promise<void> {
    const id = scheduleId(poolId);
    const marked = await records.change(id, newCommand(), (schedule, { at }) =>
      ok({ next: { ...schedule, reviewAt: at }, events: [] }),
    );
    if (marked !== undefined) await queueRelay(id);
  }

  /** If this fails, the change stands and the sweep takes over. */
  const queueRelay = (id: string): Promise<void> =>
    queue
      .push('relay', { id })
      .catch((error: unknown) => log.warn('relay-not-queued', { record: id, ...describeError(error) }));

  return {
    load: async (poolId) => (await records.load(scheduleId(poolId)))?.state ?? emptySchedule(poolId),
    crewOf,
    apply,
    handle,
    async reportAbsence(poolId, absence) {
      await handle(poolId, { type: 'report-absence', ...absence });
    },
    refresh,
    async refreshAll() {
      for (const { id } of await pools.all()) await refresh(id);
    },
    async refreshFor(person) {
      for (const { id, members } of await pools.all()) {
        if (members.some((member) => member.id === person)) await refresh(id);
      }
    },
  };
}
