import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { plural, shortListParts } from '../../base/shared/format';
import { loadWorkingTime } from '../../base/time/calendar';
import type { Profiles } from '../../site/people/profiles';
import { assignmentId, isStopped, nomineeOf, pagesIn } from '../core/assignment';
import { effectOfLeaving, type LeavingEffect, wakesIfTakenBack } from '../core/choose/leaving';
import { isPassedOn } from '../core/choose/resolve';
import { availableAmong } from '../core/on-call/coverage';
import { type Duty, type Rota, SHOWN_DAYS } from '../core/on-call/rotation';
import { daysFrom, joinBy } from '../core/on-call/spans';
import type { Assignment } from '../schema/assignment-schema';
import type { Pool } from '../schema/pool-schema';
import type { Schedules } from '../store/schedules';
import { type AssignmentQueries, OPEN_LISTS, type StoredAssignment } from '../store/store';
import { loadWorkers } from '../store/workers';
import type { Tables } from './tables';
import { teamAt } from './teams';

/** Says what it will do to open work and to on-call shifts if members leave a pool, or if it is archived. */

export type EffectDeps = Pick<Ports, 'store' | 'clock'> & {
  queries: Pick<AssignmentQueries, 'listIds' | 'loadListed'>;
  schedules: Schedules;
  profiles: Pick<Profiles, 'fetchByIds' | 'fetchActiveStatus'>;
};

/** `work` and `shifts` are sentences. Both are empty if nothing is affected. */
export type PoolEffects = {
  readonly work: readonly string[];
  readonly shifts: readonly string[];
  /** The IDs of the assignments that have to stay with their holders, so that no one is woken. */
  readonly kept: readonly string[];
};

type Fate = LeavingEffect | 'kept';
type AffectedWork = StoredAssignment & { readonly fate: Fate };
type NameList = (ids: readonly AccountId[]) => string;

/** The most work items that are read from each list. */
const MAX_COUNTED = 500;
const MORE_WORK = 'The pool has more open work than Baton can count here, so more may be affected.';

/** `members` are the pool's members after the change. With `wakesNoOne`, urgent work stays with its holder. */
export async function previewLeaving(
  deps: EffectDeps,
  pool: Pool,
  members: readonly AccountId[],
  { wakesNoOne = false } = {},
): Promise<PoolEffects> {
  const staying = pool.members.filter(({ id }) => members.includes(id));
  const leavers = pool.members.map(({ id }) => id).filter((id) => !members.includes(id));
  if (leavers.length === 0) return { work: [], shifts: [], kept: [] };
  const [{ found, isCut }, rota, active, profiles, time] = await Promise.all([
    loadOpenWork(deps, pool.id, leavers),
    deps.schedules.loadRota(pool.id),
    deps.profiles.fetchActiveStatus(pool.members.map(({ id }) => id)),
    deps.profiles.fetchByIds(leavers),
    loadWorkingTime(),
  ]);
  const at = deps.clock.now();
  const facts = { rota, active, time, assignable: new Set(members), absences: new Map() };
  const team = teamAt({ ...facts, pool: { ...pool, members: staying } }, at);
  const leaving = { team, leavers: new Set(leavers), at };
  const affected = found.flatMap((stored): readonly AffectedWork[] => {
    const effect = effectOfLeaving(stored.state, leaving);
    if (effect === undefined) return [];
    const isKept = wakesNoOne && effect !== 'offer-ended' && wakesIfTakenBack(stored.state);
    return [{ ...stored, fate: isKept ? 'kept' : effect }];
  });

  // The order is fixed, because a confirmation applies only to the same sentences.
  const namesOf: NameList = (ids) =>
    shortListParts(leavers.filter((id) => ids.includes(id)).map((id) => profiles.get(id)?.name ?? 'someone')).join('');
  // The shifts of a deactivated member are empty already.
  const activeLeavers = leavers.filter((id) => active.get(id));
  const scheduled = activeLeavers.length === 0 ? [] : activeLeavers.filter((id) => team.rotation().includes(id));
  const crew = { members: new Set(members.filter((id) => active.get(id) !== false)), absences: new Map() };
  return {
    work: [...workSentences(affected, namesOf), ...(isCut ? [MORE_WORK] : [])],
    shifts: rota === undefined || scheduled.length === 0 ? [] : shiftSentences({ rota, scheduled, crew, at }, namesOf),
    kept: affected.filter(({ fate }) => fate === 'kept').map(({ id }) => id),
  };
}

/** No rule uses a pool that can be archived, but it may have work from earlier rules, or work that was sent to it. */
export async function previewArchiving(
  deps: EffectDeps & { tables: Pick<Tables, 'loadSpaces'> },
  pool: Pool,
): Promise<readonly string[]> {
  const [{ found, isCut }, rota, spaces] = await Promise.all([
    loadOpenWork(deps, pool.id),
    deps.schedules.loadRota(pool.id),
    deps.tables.loadSpaces(),
  ]);
  const versions = new Map(spaces.map(({ id, tableVersion }) => [id, tableVersion]));
  const open = found.map(({ state }) => state).filter((state) => state.closed === undefined && !isStopped(state));
  const held = open.filter(({ holder }) => holder !== undefined);
  const searching = open
    .filter(({ holder, search }) => holder === undefined && search !== undefined)
    .filter((state) => !isLeavingForNewRules(state, versions.get(state.item.space)));
  const offered = searching.filter((state) => nomineeOf(state) !== undefined);
  const duties = rota?.duties(daysFrom(deps.clock.now(), SHOWN_DAYS)) ?? [];
  const shifts = shiftsOf(
    duties,
    pool.members.map(({ id }) => id),
  );
  return [
    ...ifAny(held.length, '# work item stays with its assignee.', '# work items stay with their assignees.'),
    ...ifAny(
      offered.length,
      '# offer stays open. If it isn’t accepted, the routing rules choose again.',
      '# offers stay open. If they aren’t accepted, the routing rules choose again.',
    ),
    ...ifAny(
      searching.length - offered.length,
      '# waiting work item goes back to the routing rules.',
      '# waiting work items go back to the routing rules.',
    ),
    ...(isCut ? [MORE_WORK] : []),
    ...ifAny(
      shifts.length,
      'The on-call schedule ends, with # shift in the next four weeks.',
      'The on-call schedule ends, with # shifts in the next four weeks.',
    ),
  ];
}

/**
 * The router applies new rules a moment after they are saved. As they don't use the pool, it then takes every search
 * out of it, archived or not, except those that a person has passed on.
 */
function isLeavingForNewRules({ search, matched, routing }: Assignment, version: number | undefined): boolean {
  if (search === undefined || isPassedOn(search)) return false;
  return (matched ?? routing)?.table !== version;
}

/** The index lags behind, so the people's loads add the work that they have just got. */
async function loadOpenWork(
  { store, queries }: EffectDeps,
  pool: string,
  people: readonly AccountId[] = [],
): Promise<{ found: readonly StoredAssignment[]; isCut: boolean }> {
  const [workers, ...listed] = await Promise.all([
    loadWorkers(store, people),
    ...OPEN_LISTS.map((list) => queries.listIds(list, { pool }, MAX_COUNTED + 1)),
  ]);
  const lists = [[...workers.values()].flatMap(({ open }) => open.map(assignmentId)), ...listed];
  const ids = new Set(lists.flatMap((list) => list.slice(0, MAX_COUNTED)));
  return { found: await queries.loadListed([...ids]), isCut: lists.some(({ length }) => length > MAX_COUNTED) };
}

const ifAny = (count: number, one: string, other: string): readonly string[] =>
  count === 0 ? [] : [plural(count, one, other)];

const holderOf = ({ holder }: Assignment): readonly AccountId[] => (holder ? [holder.id] : []);
const askedIn = (assignment: Assignment): readonly AccountId[] =>
  [nomineeOf(assignment) ?? [], pagesIn(assignment).map(({ to }) => to)].flat();

function workSentences(affected: readonly AffectedWork[], namesOf: NameList): readonly string[] {
  function workWith(wanted: Fate, peopleOf = holderOf): { states: readonly Assignment[]; names: string } {
    const states = affected.filter(({ fate }) => fate === wanted).map(({ state }) => state);
    return { states, names: namesOf(states.flatMap(peopleOf)) };
  }
  const takenBack = workWith('taken-back');
  const started = workWith('lead-asked');
  const kept = workWith('kept');
  const offers = workWith('offer-ended', askedIn);
  return [
    ...ifAny(
      takenBack.states.length,
      `Baton takes # unstarted work item back from ${takenBack.names}, and routes it again. Jira keeps its assignee until someone else has it.`,
      `Baton takes # unstarted work items back from ${takenBack.names}, and routes them again. Jira keeps their assignees until someone else has them.`,
    ),
    ...ifAny(
      takenBack.states.filter(wakesIfTakenBack).length,
      'That includes # urgent work item, which can wake someone, like a new one.',
      'That includes # urgent work items, which can wake someone, like new ones.',
    ),
    ...ifAny(
      started.states.length,
      `# started work item stays with ${started.names}, and the lead is asked who continues.`,
      `# started work items stay with ${started.names}, and the lead is asked who continues.`,
    ),
    ...ifAny(
      kept.states.length,
      `# urgent work item stays with ${kept.names}, because an import wakes no one.`,
      `# urgent work items stay with ${kept.names}, because an import wakes no one.`,
    ),
    ...ifAny(
      offers.states.length,
      `# open offer to ${offers.names} ends, and Baton looks for someone else.`,
      `# open offers to ${offers.names} end, and Baton looks for someone else.`,
    ),
  ];
}

/** `scheduled` are the leavers who have shifts ahead, and `crew` has those who stay. */
type EmptiedShifts = {
  readonly rota: Rota;
  readonly scheduled: readonly AccountId[];
  readonly crew: Parameters<typeof availableAmong>[1];
  readonly at: Instant;
};

/** The spans in which these people are on call or a backup. */
const shiftsOf = (duties: readonly Duty[], people: readonly AccountId[]): readonly Duty[] =>
  people.flatMap((person) => joinBy(duties.filter((duty) => duty.people.includes(person))));

function shiftSentences({ rota, scheduled, crew, at }: EmptiedShifts, namesOf: NameList): readonly string[] {
  const duties = rota.duties(daysFrom(at, SHOWN_DAYS));
  const { length } = shiftsOf(duties, scheduled);
  const isUncovered = (duty: Duty): boolean =>
    duty.people.some((id) => scheduled.includes(id)) && availableAmong(duty.people, crew, duty).length === 0;
  const onCallNow = rota.at(at).people.slice(0, 1);
  const count = length === 0 ? 'no shift' : plural(length, '# on-call shift', '# on-call shifts');
  const have = scheduled.length === 1 ? 'has' : 'have';
  return [
    ...(onCallNow.some((id) => scheduled.includes(id)) ? [`${namesOf(onCallNow)} is on call now.`] : []),
    `${namesOf(scheduled)} ${have} ${count} in the next four weeks. Until you change the schedule, their shifts count as those of someone who is away.`,
    ...(duties.some(isUncovered)
      ? ['Where no backup steps in, nobody is on call, and the lead is asked about urgent work.']
      : []),
  ];
}
