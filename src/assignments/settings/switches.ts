import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { call } from '../../features/call';
import { POSITIONS } from '../core/codes';
import { positionOf } from '../core/switches';
import { previewSwitch, type SwitchDeps } from './switch-preview';
import type { SwitchPreview, SwitchView } from './switches-contract';

const id = z.string().check(z.regex(/^[\w-]{1,64}$/, 'must be an ID'));
const target = z.object({ kind: z.enum(['space', 'pool']), id });
const switchInput = z.object({ id, position: z.enum(POSITIONS) });

/** The calls for Switches, where a Jira admin sets routing to on, off, or shadow mode for each space and pool. */
export function createSwitchCalls(deps: SwitchDeps) {
  const { pools, tables, assignments } = deps;
  return {
    'switches/list': call({
      access: 'admin',
      async run(): Promise<Answer<readonly SwitchView[]>> {
        const [stored, listed] = await Promise.all([tables.list(), pools.list()]);
        const spaces = stored.map(({ name, space }) => ({ id: space.id, name, position: positionOf(space) }));
        const sortedPools = listed
          .map((each) => ({ ...each, position: each.position ?? 'on' }))
          .sort((a, b) => a.name.localeCompare(b.name, 'en'));
        return answered([
          ...spaces.map(
            (space): SwitchView => ({
              ...space,
              kind: 'space',
              related: sortedPools.filter((pool) => pool.spaces.includes(space.id)),
            }),
          ),
          ...sortedPools.map(
            ({ spaces: spaceIds, ...pool }): SwitchView => ({
              ...pool,
              kind: 'pool',
              related: spaces.filter((space) => spaceIds.includes(space.id)),
            }),
          ),
        ]);
      },
    }),

    /** Previews the effect of a switch without changing anything. */
    'switches/preview': call({
      access: 'admin',
      input: target,
      run: async (input): Promise<Answer<SwitchPreview>> => answered(await previewSwitch(deps, input)),
    }),

    /** Switches a pool. Spaces are switched with `routing/switch`. */
    'pools/switch': call({
      access: 'admin',
      input: switchInput,
      async run({ id: pool, position }, { accountId }) {
        if (!(await pools.setSwitch(pool, position, accountId)))
          return refused('This pool was archived. Reload the page.');
        await assignments.queueReview({ pool });
        const spaces = await findSpacesToReview(deps, pool, position === 'on');
        await inParallelUpTo(MANY_AT_ONCE, spaces, (space) => assignments.queueReview({ space }));
        return answered(null);
      },
    }),
  };
}

export type SwitchCalls = ReturnType<typeof createSwitchCalls>;

/**
 * Finds the spaces with work that reviewing the pool would miss. Work that a "not yet" rule holds back belongs to no
 * pool. Work that arrived while the pool was off may wait in a later rule's pool.
 */
async function findSpacesToReview(
  { pools, tables }: SwitchDeps,
  pool: string,
  isOn: boolean,
): Promise<readonly string[]> {
  const spaceIds = (await pools.list()).find((each) => each.id === pool)?.spaces ?? [];
  if (isOn) return spaceIds;
  const found = await inParallelUpTo(MANY_AT_ONCE, spaceIds, async (spaceId) => {
    const space = await tables.loadSpace(spaceId);
    const saved = space && (await tables.loadVersion(spaceId, space.tableVersion));
    return saved?.table.rules.some(({ notYet }) => notYet) ? [spaceId] : [];
  });
  return found.flat();
}
