import type { Clock } from '../../../base/ports';
import { type Answer, answered, refused } from '../../../base/shared/answer';
import type { AccountId } from '../../../base/shared/brand';
import { isSameName } from '../../../base/shared/names';
import { inSequence } from '../../../base/shared/parallel';
import { parseOrThrow } from '../../../base/shared/parse';
import { loadWallClock } from '../../../base/time/wall-clock';
import { loadZones } from '../../../base/time/zone';
import type { SiteItem } from '../../../features/site-file/file-schema';
import { swapIds } from '../../../features/site-file/replace-people';
import { isImportedEarlier, type PlanContext, type Section, turnsOnIf } from '../../../features/site-file/section';
import { continueRotation, lineUpOf } from '../../core/on-call/layer';
import type { PoolReferences } from '../../definition/person-references';
import type { Pools } from '../../definition/pools';
import type { ScheduleChanges } from '../../on-call/schedule-changes';
import type { Pool } from '../../schema/pool-schema';
import { type Rotation, type RotationDraft, rotationDraft } from '../../schema/schedule-schema';
import { POOL, SCHEDULE } from '../site-file';
import type { ScheduleCalls } from './calls';
import { checkRotation, throwIfAny } from './checks';

type Deps = {
  clock: Clock;
  pools: Pools;
  personReferences: Pick<PoolReferences, 'loadAll'>;
  changes: Pick<ScheduleChanges, 'load'>;
};

const NOTE = 'People are told about their shifts.';

export const onCallIn = ({ name }: SiteItem): string => `on-call shifts in ${name}`;

/**
 * Exports (`items`) and imports (`plan`) on-call rotations in the site file, which holds a site's settings. Each item
 * is named after its pool. Turns are counted from each layer's start, so even an old file puts the right person on
 * call.
 */
export function scheduleSection({ clock, pools, personReferences, changes }: Deps, calls: ScheduleCalls): Section {
  /** Removes everyone but `kept` without changing who is on call. Undefined if no layer is left. */
  async function restrictTo(kept: readonly { id: AccountId }[], draft: RotationDraft): Promise<Rotation | undefined> {
    const zones = await loadZones();
    const at = clock.now();
    const empty = { timeZone: draft.timeZone, holidays: draft.holidays, layers: [] };
    // First build the rotation with everyone, so that the smaller one can continue from its current turn.
    const fullRotation = continueRotation(empty, draft, zones, at);
    const layers = fullRotation.layers
      .map((layer) => ({ ...layer, people: layer.people.filter((person) => kept.some(({ id }) => id === person)) }))
      .filter(({ people }) => people.length > 0);
    return layers.length === 0 ? undefined : continueRotation(fullRotation, { ...empty, layers }, zones, at);
  }

  /** A stored rotation can still name people who have left the pool. */
  const loadRotation = async (pool: Pool): Promise<Rotation | undefined> =>
    restrictTo(pool.members, await changes.load(pool.id));

  /** Sets `current`, because saving would otherwise leave the turn with the person who has it on this site. */
  async function toDraft(rotation: Rotation): Promise<RotationDraft> {
    const zone = (await loadZones())(rotation.timeZone);
    const layers = rotation.layers.map((layer) => ({
      ...layer,
      current: lineUpOf(layer, rotation, zone, clock.now())[0],
    }));
    return { ...rotation, layers };
  }

  return {
    kind: SCHEDULE,

    async items() {
      const all = await inSequence(await personReferences.loadAll(), async ({ pool, schedule }) => {
        const value = schedule && (await restrictTo(pool.members, schedule));
        return value === undefined ? [] : [{ name: pool.name, value }];
      });
      return all.flat();
    },

    /** Someone who takes turns already gets no more. The rotation then goes on without the missing person. */
    replacePerson(item, swap) {
      const layers = rotationDraft.safeParse(item.value).data?.layers ?? [];
      return layers.some(({ people }) => people.includes(swap.to)) ? undefined : swapIds(item, swap);
    },

    async plan(item, context) {
      const draft = parseOrThrow(rotationDraft, item.value, 'schedule');
      const named = new Set(draft.layers.flatMap(({ people }) => people));
      // Everyone in the file passes as a member here. `findCrew` checks the real membership.
      throwIfAny(checkRotation(draft, named, (await loadWallClock()).isTimeZone));

      const crew = await findCrew(pools, item, [...named], context);
      if (!crew.ok) return crew;

      const { pool, active } = crew.value;
      const wanted = await restrictTo(active, draft);
      if (wanted === undefined) return refused('The rotation needs at least one person with an active account.');
      const present = pool && (await loadRotation(pool));
      return answered({
        present,
        wanted,
        notes: [NOTE],
        turnsOn: turnsOnIf(present === undefined, onCallIn(item)),
        save: async () => calls['schedule/save'](context.caller, { poolId: pool?.id, rotation: await toDraft(wanted) }),
      });
    },
  };
}

/**
 * Finds the pool that an item is named after, and which of the item's people have active accounts. They must be
 * members, unless the pool is about to be imported.
 */
export async function findCrew(
  pools: Pools,
  { name, names = {} }: SiteItem,
  people: readonly AccountId[],
  { references, earlier }: PlanContext,
): Promise<Answer<{ pool: Pool | undefined; active: readonly { id: AccountId }[] }>> {
  const listed = (await pools.list()).find((each) => isSameName(each.name, name));
  const pool = listed && (await pools.load(listed.id));
  const active = await references.keepActiveMembers([...new Set(people)].map((id) => ({ id })));
  if (isImportedEarlier(earlier, POOL, name)) return answered({ pool, active });
  // A missing reference blocks the item's import, so it needs no refusal.
  if (pool === undefined) references.missing.push({ kind: 'pool', name });
  const nonMembers = active.filter(({ id }) => pool?.members.every((each) => each.id !== id));
  if (nonMembers.length === 0) return answered({ pool, active });
  return refused(`Add ${nonMembers.map(({ id }) => names[id] ?? id).join(', ')} to the pool first.`);
}
