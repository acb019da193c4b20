import type { AccountId, Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import type { DefinitionFaults } from '../../../base/shared/faults';
import { isSameName } from '../../../base/shared/names';
import { alongside, inChunks } from '../../../base/shared/parallel';
import { toIssues } from '../../../base/shared/parse';
import { err, ok, type Result } from '../../../base/shared/result';
import { loadWallClock } from '../../../base/time/wall-clock';
import { loadZones } from '../../../base/time/zone';
import type { Project } from '../../../clients/atlassian/jira/routing';
import { isUsableIn } from '../../core/choose/usable';
import { dutyDayOf } from '../../core/on-call/layer';
import { weekdayOf } from '../../core/on-call/spans';
import type { WarningOccasion } from '../../definition/check/warnings';
import type { Pool, PoolDraft } from '../../schema/pool-schema';
import type { Rotation } from '../../schema/schedule-schema';
import type { TableDraft } from '../../schema/table-schema';
import type { SettingsCaller, SettingsDeps } from '../deps';
import { checkRotation } from '../on-call/checks';
import { checkPoolInJira } from '../pool-check';
import { createTableAccess } from '../tables';
import { type RoutingSetup, setupDraft } from './contract';

type Check = { readonly space: Project; readonly caller: SettingsCaller; readonly occasion: WarningOccasion };
type Checked<T> = Promise<Result<T, DefinitionFaults>>;
/** Only a new pool has a `draft` or a `rotation`. */
type SetupPool = { readonly pool: Pool; readonly draft?: PoolDraft; readonly rotation?: Rotation };
export type CheckedSetup = SetupPool & { readonly table: TableDraft };

/** Leaves room for a number within the limit for a pool's name. */
const MAX_NAME_CHARS = 75;
const CHECKED_AT_ONCE = 10;

/** Builds the pool, rotation and rules of a setup, with the checks of their own editors. Saves nothing. */
export async function checkSetup(deps: SettingsDeps, input: unknown, check: Check): Checked<CheckedSetup> {
  const { data: setup, error } = setupDraft.safeParse(input);
  if (error) return err(toIssues(error.issues, input));
  const poolId = setup.pool ?? deps.ids.next('pool');
  const rules = setup.rules.map((rule) => ({ ...rule, pool: poolId }));
  // The members of a large pool take most of the call's time, so the rules are checked meanwhile.
  const checkingTable = createTableAccess(deps).checkTable(check.space, { rules }, { newPool: poolId });
  const setupPool = await alongside(
    setup.pool === undefined ? checkNewPool(deps, poolId, setup, check) : checkExistingPool(deps, poolId, check),
    checkingTable,
  );
  if (!setupPool.ok) return setupPool;
  const { pool, rotation } = setupPool.value;
  const onCallRule = setup.rules.findIndex(({ strategy }) => strategy === 'on-call');
  if (onCallRule >= 0 && (rotation ?? (await deps.schedules.loadRota(pool.id))) === undefined) {
    const problem = `can’t be the person on call, because ${pool.name} has no on-call schedule`;
    return err([{ field: `rules[${onCallRule}].strategy`, problem }]);
  }
  const table = await checkingTable;
  return table.ok ? ok({ ...setupPool.value, table: table.value }) : table;
}

async function checkExistingPool({ pools }: SettingsDeps, id: string, { space }: Check): Checked<SetupPool> {
  const pool = await pools.load(id);
  return pool !== undefined && isUsableIn(pool, space.id)
    ? ok({ pool })
    : err([{ field: 'pool', problem: 'must be an active pool. Choose one from the list' }]);
}

async function checkNewPool(deps: SettingsDeps, id: string, setup: RoutingSetup, check: Check): Checked<SetupPool> {
  const { space, caller } = check;
  const { people, groups, capacity, hours, lead = caller.accountId, onCall } = setup;
  const name = freeName(space.name.slice(0, MAX_NAME_CHARS), await deps.pools.list());
  const checked = await checkPoolInJira(deps, { name, lead, people, groups, capacity, hours }, check);
  if (!checked.ok) return checked;
  const { draft, members } = checked.value;
  if (!(await hasAssignable(deps, space, members)))
    return err([{ field: 'groups', problem: `must have a member who can be assigned in ${space.key}` }]);
  const inRotation = members.filter((member) => onCall?.people?.includes(member) ?? true);
  const rotation =
    onCall &&
    (await toRotation(onCall, await deps.assignable.filterAssignable(space.key, inRotation), deps.clock.now()));
  if (rotation?.ok === false) return rotation;
  const pool = {
    ...draft,
    id,
    space: space.id,
    members: members.map((member) => ({ id: member, joinedAt: 0 })),
  };
  return ok({ pool, draft, rotation: rotation?.value });
}

/** Jira checks one person per call, so this stops at the first few who can be assigned. */
async function hasAssignable(
  { assignable }: SettingsDeps,
  { key }: Project,
  members: readonly AccountId[],
): Promise<boolean> {
  for (const some of inChunks(CHECKED_AT_ONCE, members)) {
    if ((await assignable.filterAssignable(key, some)).size > 0) return true;
  }
  return false;
}

/** Numbers a name that is taken: "Support", "Support 2", and so on. */
function freeName(wanted: string, pools: readonly { readonly name: string }[], count = 1): string {
  const name = count === 1 ? wanted : `${wanted} ${count}`;
  return pools.some((each) => isSameName(each.name, name)) ? freeName(wanted, pools, count + 1) : name;
}

/** The rotation starts at the latest hand-over, so that its first person is on call now. */
async function toRotation(
  { timeZone, day, people, ...turns }: NonNullable<RoutingSetup['onCall']>,
  members: ReadonlySet<AccountId>,
  now: Instant,
): Checked<Rotation> {
  const layer = {
    ...turns,
    id: '1',
    people: people ?? [...members],
    days: [1, 2, 3, 4, 5, 6, 7],
    skipsHolidays: false,
  };
  const startingOn = (epochDay: number): Rotation => ({
    timeZone,
    holidays: [],
    layers: [{ ...layer, start: new Date(epochDay * DAY_MS).toISOString().slice(0, 10) }],
  });
  // The real start needs a valid time zone and hand-over time, so the check uses today's date in its place.
  const faults = checkRotation(startingOn(now / DAY_MS), members, (await loadWallClock()).isTimeZone);
  if (faults.length > 0)
    return err(faults.map((fault) => ({ ...fault, field: `onCall.${fault.field.replace('layers[0].', '')}` })));
  const today = dutyDayOf((await loadZones())(timeZone), turns.handOver, now);
  if (turns.unit === 'day') return ok(startingOn(today));
  const daysSinceHandOver = (weekdayOf(today) - day + 7) % 7;
  return ok(startingOn(today - daysSinceHandOver));
}
