import type { EntityWrite, Ports } from '../../base/ports';
import { retryOnConflict } from '../../base/runtime/document';
import { type CommandId, createRecords } from '../../base/runtime/record';
import { hasSubmissions, isCheckDue } from '../../base/runtime/stored-clicks';
import type { AccountId, Instant } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import { loadWorkingTime } from '../../base/time/calendar';
import { officeHoursIn, withoutWholeDays } from '../../base/time/office-hours';
import { loadZones } from '../../base/time/zone';
import type { LateAnswers } from '../../messaging/bridge/clicks/late-answers';
import type { Delegations } from '../../site/people/delegations';
import type { Profiles } from '../../site/people/profiles';
import type { RightsCheck } from '../../site/subjects/access/rights';
import type { ScheduleCommand, ScheduleRefusal, WorkingHours } from '../core/on-call/command';
import type { Crew } from '../core/on-call/coverage';
import { decideScheduleCommand, emptySchedule, retire } from '../core/on-call/decide';
import { executeScheduleCommand, needsMembership } from '../core/on-call/execute';
import { scheduleId } from '../core/on-call/id';
import type { Membership } from '../definition/membership';
import type { Pools } from '../definition/pools';
import { findStandIns, type StandInDeps } from '../definition/stand-ins';
import type { Pool } from '../schema/pool-schema';
import type { Schedule } from '../schema/schedule-schema';
import { type StoredSchedule, scheduleCodec } from '../store/schedule-store';
import { postponeClicks, processClicks, reportNewDelays, type ScheduleDecider } from './clicks';

/**
 * Runs commands on a pool's on-call schedule: reads the facts, lets the core decide, and stores the result. A review is
 * the command that Baton gives itself at `reviewAt`, to do what is due, such as announcing a shift or a gap.
 */

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log' | 'ids' | 'correlation'> &
  StandInDeps & {
    pools: Pick<Pools, 'load' | 'loadAll'>;
    delegations: Pick<Delegations, 'loadAbsences'>;
    profiles: Pick<Profiles, 'fetchActiveStatus'>;
    rights: Pick<RightsCheck, 'checkAccountRights'>;
    membership: Membership;
    answers: LateAnswers;
  };

type ApplyResult = Promise<Result<StoredSchedule, ScheduleRefusal>>;

export type ScheduleChanges = {
  /** Returns an empty schedule if none is stored. */
  load(poolId: string): Promise<Schedule>;
  /** The pool's lead and members, with their absences. Deactivated accounts don't count as members. */
  loadCrew(pool: Pool): Promise<Crew>;
  /** Applies the command, and queues the relay. A command with an ID is applied only once. */
  handle(poolId: string, command: ScheduleCommand, id?: CommandId): ApplyResult;
  /** Like `handle`, but does not queue the relay. */
  apply(poolId: string, command: ScheduleCommand, id?: CommandId): ApplyResult;
  /** Builds the schedule of a new pool from its first command. The caller commits it together with the pool. */
  stage(pool: Pool, command: ScheduleCommand): Promise<Result<EntityWrite, ScheduleRefusal>>;
  /** Checks pending clicks and then brings the schedule up to date, each only if it is due. */
  reviewIfDue(stored: StoredSchedule): Promise<void>;
  /** Tells a member that `by` has marked them as away or, without `until`, as back. */
  reportAbsence(poolId: string, absence: { who: AccountId; by: AccountId; until?: Instant }): Promise<void>;
  /** Triggers a review after the pool has changed. */
  refresh(poolId: string): Promise<void>;
  /** Refreshes all pools of a person whose absences have changed. */
  refreshForPerson(person: string): Promise<void>;
  /** Refreshes these pools, which also restores Slack user groups that were edited by hand. */
  refreshAll(poolIds: readonly string[]): Promise<void>;
};

export function createScheduleChanges(deps: Deps): ScheduleChanges {
  const { store, clock, queue, log, ids, correlation, pools, delegations, profiles, membership } = deps;
  const records = createRecords({ store, clock, codec: scheduleCodec });
  const newCommand = (): CommandId => ({ id: ids.next('cmd'), correlation });

  async function loadCrew({ id: pool, lead, space, members }: Pool): Promise<Crew> {
    const accounts = members.map(({ id }) => id);
    const [absences, active] = await Promise.all([
      delegations.loadAbsences(accounts, pool),
      profiles.fetchActiveStatus(accounts),
    ]);
    return { lead, space, absences, members: new Set(accounts.filter((id) => active.get(id) === true)) };
  }

  async function buildDecider(pool: Pool | undefined): Promise<ScheduleDecider> {
    if (pool === undefined) return async () => err('no-pool');
    const [crew, zones] = await Promise.all([loadCrew(pool), loadZones()]);
    return async (schedule, command, now) => {
      const mayTellLead = command.type === 'review' || command.type === 'note-user-group';
      const { standIns } = mayTellLead ? await findStandIns(deps, pool, now.at) : {};
      const hours = command.type === 'review' ? await buildWorkingHours(pool, schedule) : undefined;
      const context = { ...now, zones, hours, crew: { ...crew, standIns } };
      // Baton's own commands have no `by`, and need no check of rights.
      if (!('by' in command)) return decideScheduleCommand(schedule, command, context);
      const rights = await deps.rights.checkAccountRights(command.by);
      const hasLeftPool = needsMembership(command) && !(await membership.isMember(pool, command.by));
      return executeScheduleCommand(schedule, command, { rights, hasLeftPool }, context);
    };
  }

  /** Processes pending clicks first, so that no command or expiry overtakes them. */
  function apply(poolId: string, command: ScheduleCommand, cause = newCommand()): ApplyResult {
    const id = scheduleId(poolId);
    return retryOnConflict<Awaited<ApplyResult>>(`schedule ${id}`, async () => {
      const [pool, loaded] = await Promise.all([pools.load(poolId), records.load(id)]);
      if (pool === undefined && loaded === undefined) return err('no-pool');
      const decide = await buildDecider(pool);
      const stored = await processClicks({ ...deps, records }, loaded ?? (await createEmpty(poolId)), decide);
      // Undefined means that another write came first, and makes `retryOnConflict` try again.
      if (stored === undefined) return undefined;
      return pool === undefined ? retireAndRefuse(stored) : decideAndSave(stored, decide, command, cause);
    });
  }

  /** The schedule of an archived pool ends too, and takes no more commands. */
  async function retireAndRefuse(stored: StoredSchedule): Promise<Awaited<ApplyResult> | undefined> {
    const saved = await records.save(stored, [{ ...retire(stored.state), cause: { correlation } }], clock.now());
    return saved === undefined ? undefined : err('no-pool');
  }

  const createEmpty = async (poolId: string): Promise<StoredSchedule> =>
    (await records.create(scheduleId(poolId), newCommand(), { next: emptySchedule(poolId), events: [] })).stored;

  async function decideAndSave(
    stored: StoredSchedule,
    decide: ScheduleDecider,
    command: ScheduleCommand,
    cause: CommandId,
  ) {
    const isAlreadyApplied = stored.commands.includes(cause.id);
    if (isAlreadyApplied) return ok(stored);
    const at = clock.now();
    const decision = await decide(stored.state, command, { at, sequence: stored.sequence + 1 });
    if (!decision.ok) return decision;
    const saved = await records.save(stored, [{ ...decision.value, cause }], at);
    return saved && ok(saved);
  }

  async function stage(pool: Pool, command: ScheduleCommand): ReturnType<ScheduleChanges['stage']> {
    const state = emptySchedule(pool.id);
    const decide = await buildDecider(pool);
    const decision = await decide(state, command, { at: clock.now(), sequence: 1 });
    if (!decision.ok) return decision;
    const blank = { id: scheduleId(pool.id), version: 0, sequence: 0, outbox: [], commands: [], state };
    return ok({ ...records.stage(blank, decision.value, correlation), ifVersion: undefined });
  }

  async function reviewIfDue(stored: StoredSchedule): Promise<void> {
    const { pool, reviewAt } = stored.state;
    const isDue = hasSubmissions(stored) ? isCheckDue(stored, clock.now()) : reviewAt <= clock.now();
    if (!isDue) return reportNewDelays({ ...deps, records }, stored);
    try {
      await apply(pool, { type: 'review' });
    } catch (error) {
      if (!hasSubmissions(stored)) throw error;
      await postponeClicks({ ...deps, records }, stored, error);
    }
  }

  async function handle(poolId: string, command: ScheduleCommand, commandId?: CommandId): ApplyResult {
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

  /** If this fails, the change is still stored and the sweep relays it. */
  const queueRelay = (id: string): Promise<void> =>
    queue
      .push('relay', { id })
      .catch((error: unknown) => log.warn('relay-not-queued', { record: id, ...describeError(error) }));

  return {
    load: async (poolId) => (await records.load(scheduleId(poolId)))?.state ?? emptySchedule(poolId),
    loadCrew,
    apply,
    handle,
    stage,
    reviewIfDue,
    async reportAbsence(poolId, absence) {
      await handle(poolId, { type: 'report-absence', ...absence });
    },
    refresh,
    async refreshAll(poolIds) {
      for (const id of poolIds) await refresh(id);
    },
    async refreshForPerson(person) {
      const ownPools = (await pools.loadAll()).filter(({ members }) => members.some(({ id }) => id === person));
      await inParallelUpTo(MANY_AT_ONCE, ownPools, ({ id }) => refresh(id));
    },
  };
}

/** People without working hours get office hours. The schedule's holidays count for everyone. */
async function buildWorkingHours(pool: Pool, schedule: Schedule): Promise<WorkingHours> {
  return {
    time: await loadWorkingTime(),
    of(person) {
      const configured = pool.people.find(({ id }) => id === person)?.hours ?? pool.hours;
      const calendar = configured?.hours.length
        ? withoutWholeDays(configured)
        : officeHoursIn(configured?.timeZone ?? schedule.timeZone);
      return { ...calendar, holidays: [...(configured?.holidays ?? []), ...schedule.holidays] };
    },
  };
}
