import { retryOnConflict } from '../../base/runtime/document';
import { isTimeUp } from '../../base/runtime/time-left';
import type { AccountId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { OutOfTimeError } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { inChunks, inParallelUpTo } from '../../base/shared/parallel';
import type { PlaceName, ReplacementObstacle } from '../../features/replacement/contract';
import type { Replacement, Replacer } from '../../features/replacement/engine';
import type { PlaceResult } from '../../features/replacement/kinds';
import { canLeave, isScheduled, wouldServeTwice } from '../core/on-call/replace';
import type { PoolRole } from '../core/person-references';
import {
  isMember,
  namedEntryOf,
  skillsToPassOn,
  withKeptSettings,
  withMember,
  withReplacedMember,
} from '../core/replace-member';
import { previewLeaving } from '../definition/effects';
import type { StoredPool } from '../definition/pools';
import { MAX_MEMBERS } from '../schema/limits';
import type { Pool, PoolDraft } from '../schema/pool-schema';
import type { RoutedSpace } from '../schema/table-schema';
import type { AssignmentServices } from '../services';

const SPACES_AT_ONCE = 8;

/** Whether the person is the lead, or a member who was added by name rather than through a group. */
const namesPerson = (pool: Pool, person: AccountId): boolean =>
  pool.lead === person || namedEntryOf(pool, person) !== undefined;

/**
 * The assignments' part of "Replace everywhere", which gives the places of one person (`from`) to another (`to`). A
 * place is a pool or its rotation; assigned work follows the routing rules instead. The result 'gone' means that `from`
 * no longer has the place. Undefined means that another write came first, so `retryOnConflict` tries again.
 */
export function createAssignmentReplacers(services: AssignmentServices): readonly Replacer[] {
  const {
    clock,
    correlation,
    pools,
    personReferences,
    tables,
    assignable,
    assignments,
    changes: scheduleChanges,
  } = services;

  const finderForRoles =
    (...wanted: readonly PoolRole[]): Replacer['find'] =>
    async (person) => ({
      places: (await personReferences.findPools(person))
        .filter(({ roles }) => roles.some((role) => wanted.includes(role)))
        .map(({ pool: { id, name } }) => ({ id, name })),
    });

  const findNames = async (ids: readonly string[]): Promise<ReadonlyMap<string, PlaceName>> =>
    new Map((await pools.list()).flatMap(({ id, name }) => (ids.includes(id) ? [[id, { name }] as const] : [])));

  /** A member who can't be assigned in any of the pool's spaces would never get work. */
  async function findObstacleToWork(
    pool: Pool,
    draft: PoolDraft,
    person: AccountId,
  ): Promise<ReplacementObstacle | undefined> {
    // Members from groups always stay. Those added by name stay if the draft still names them.
    const staying = pool.members.filter(({ id }) => !namedEntryOf(pool, id) || namedEntryOf(draft, id));
    if (!isMember(pool, person) && staying.length >= MAX_MEMBERS) return 'full';
    const spaceIds = (await pools.list()).find(({ id }) => id === pool.id)?.spaces ?? [];
    const spaces =
      spaceIds.length === 0 ? [] : (await tables.loadEverySpace()).filter(({ id }) => spaceIds.includes(id));
    return spaces.length === 0 || (await isAssignableInAny(spaces, person)) ? undefined : 'no-access';
  }

  /** Throws if the time runs out, because the spaces that are left may have the answer. */
  async function isAssignableInAny(spaces: readonly RoutedSpace[], person: AccountId): Promise<boolean> {
    for (const [index, some] of inChunks(SPACES_AT_ONCE, spaces).entries()) {
      if (index > 0 && isTimeUp(clock)) throw new OutOfTimeError();
      const found = await inParallelUpTo(SPACES_AT_ONCE, some, ({ key }) => isAssignableIn(key, person));
      if (found.includes(true)) return true;
    }
    return false;
  }

  /** Pools often share a space, so Jira is asked once in each invocation. */
  const isAssignableIn = lazilyFor(async (spaceKey: string, person: AccountId) =>
    (await assignable.filterAssignable(spaceKey, [person], SKIP_CACHE)).has(person),
  );

  async function fetchMembersAfter(pool: Pool, draft: PoolDraft): Promise<readonly AccountId[]> {
    const found = await pools.fetchMembers(draft);
    // Groups over the size limit are only partly read, so the pool keeps its existing members from those groups.
    const groupMembers = pool.members.flatMap(({ id }) => (namedEntryOf(pool, id) ? [] : [id]));
    const named = draft.people.flatMap(({ id, viaGroup }) => (viaGroup ? [] : [id]));
    return found ?? [...new Set([...named, ...groupMembers])];
  }

  /** Leaves out the person's shifts, which are a place of their own. */
  async function describeWorkLeftBehind(
    pool: Pool,
    swap: Pick<Replacement, 'from' | 'to'>,
  ): Promise<readonly string[] | undefined> {
    if (namedEntryOf(pool, swap.from) === undefined) return undefined;
    const { work } = await previewLeaving(
      services,
      pool,
      await fetchMembersAfter(pool, withReplacedMember(pool, swap)),
    );
    return work.length === 0 ? undefined : work;
  }

  /** Returns false if someone else saved the pool first. */
  async function save({ pool, revision }: StoredPool, draft: PoolDraft, by: AccountId): Promise<boolean> {
    const members = await fetchMembersAfter(pool, draft);
    return (
      await pools.save({
        draft: withKeptSettings(draft, pool, members),
        members,
        by,
        opened: { id: pool.id, revision },
      })
    ).ok;
  }

  /**
   * Has the pool's work and schedule reviewed. A retry does this too, because the first attempt may have died after its
   * save.
   */
  async function finishReplacement(pool: string): Promise<'replaced'> {
    await assignments.queueReview({ pool });
    await scheduleChanges.refresh(pool);
    return 'replaced';
  }

  /** The new person must be able to take work only if they replace a member, and not if they just become the lead. */
  const findObstacleInPool = (pool: Pool, { from, to }: Pick<Replacement, 'from' | 'to'>) =>
    namedEntryOf(pool, from) && findObstacleToWork(pool, withReplacedMember(pool, { from, to }), to);

  async function replaceInPool(id: string, replacement: Replacement): Promise<PlaceResult | undefined> {
    const stored = await pools.find(id);
    if (stored === undefined) return 'gone';
    const { pool } = stored;
    if (!namesPerson(pool, replacement.from)) {
      const isAlreadyReplaced = namesPerson(pool, replacement.to);
      return isAlreadyReplaced ? finishReplacement(id) : 'gone';
    }
    const obstacle = await findObstacleInPool(pool, replacement);
    if (obstacle !== undefined) return obstacle;
    return (await save(stored, withReplacedMember(pool, replacement), replacement.by))
      ? finishReplacement(id)
      : undefined;
  }

  async function findObstacleInRotation(pool: Pool, swap: Pick<Replacement, 'from' | 'to'>) {
    const schedule = await scheduleChanges.load(pool.id);
    if (!isScheduled(schedule, swap.from, clock.now())) return 'gone';
    if (wouldServeTwice(schedule, swap, clock.now())) return 'has-place';
    return findObstacleToWork(pool, withMember(pool, swap.to), swap.to);
  }

  async function replaceInRotation(id: string, replacement: Replacement): Promise<PlaceResult | undefined> {
    const stored = await pools.find(id);
    if (stored === undefined) return 'gone';
    const obstacle = await findObstacleInRotation(stored.pool, replacement);
    if (obstacle === undefined) return passShiftsOn(stored, replacement);
    if (obstacle !== 'gone') return obstacle;
    const isAlreadyReplaced = isScheduled(await scheduleChanges.load(id), replacement.to, clock.now());
    return isAlreadyReplaced ? finishReplacement(id) : 'gone';
  }

  /** Only a member can be on call, so the new person joins the pool first. */
  async function passShiftsOn(stored: StoredPool, { id, ...handover }: Replacement): Promise<PlaceResult | undefined> {
    const { pool } = stored;
    const { to, by } = handover;
    if (!isMember(pool, to)) {
      const hasJoined = await save(stored, withMember(pool, to), by);
      if (!hasJoined) return undefined;
    }
    const applied = await scheduleChanges.handle(pool.id, { type: 'replace-person', ...handover }, { id, correlation });
    if (applied.ok) return finishReplacement(pool.id);
    // Anything else means that the pool or its schedule has just changed.
    return applied.error === 'inactive' || applied.error === 'account-unknown' ? 'failed' : undefined;
  }

  const pool: Replacer = {
    kind: 'pool',
    find: finderForRoles('lead', 'member'),
    findNames,
    async check(id, handover) {
      const { from, to } = handover;
      const found = await pools.load(id);
      if (found === undefined || !namesPerson(found, from)) return { obstacle: 'gone' };
      return {
        obstacle: await findObstacleInPool(found, handover),
        joins: namedEntryOf(found, from) !== undefined && !isMember(found, to),
        leads: found.lead === from,
        skills: skillsToPassOn(found, handover),
        effects: await describeWorkLeftBehind(found, handover),
      };
    },
    async describeEffects(id, handover) {
      const found = await pools.load(id);
      return found && describeWorkLeftBehind(found, handover);
    },
    apply: (id, replacement) => retryOnConflict(`pool ${id}`, () => replaceInPool(id, replacement)),
  };

  const rotation: Replacer = {
    kind: 'rotation',
    find: finderForRoles('rotation', 'shifts'),
    findNames,
    async check(id, handover) {
      const place = (await personReferences.findPools(handover.from)).find((each) => each.pool.id === id);
      if (place === undefined) return { obstacle: 'gone' };
      return {
        obstacle: await findObstacleInRotation(place.pool, handover),
        joins: !isMember(place.pool, handover.to),
        leaves: place.schedule !== undefined && canLeave(place.schedule, handover),
        onCallFrom: place.nextShift?.from,
        isOnCallNow: place.nextShift !== undefined && place.nextShift.from <= clock.now(),
      };
    },
    apply: (id, replacement) => retryOnConflict(`schedule of ${id}`, () => replaceInRotation(id, replacement)),
  };

  return [pool, rotation];
}
