import { inSequence } from '../../base/shared/parallel';
import type { Pools } from '../definition/pools';
import type { Pool, PoolDraft } from '../schema/pool-schema';
import { poolsOf, type RoutingWarning, type TableDraft } from '../schema/table-schema';

/** What people are told before they connect a space with a pool's channel. */

/** The channel may be private, so only those who may edit the pool learn its name. */
export function channelNoteOf({ name, channel }: PoolDraft, { mayEdit }: { mayEdit: boolean }): string | undefined {
  if (channel === undefined) return undefined;
  const place = mayEdit ? `#${channel.name}` : 'a Slack channel';
  return `${name} gets its offers in ${place}. Everyone there can read the titles of the work items, even without access to their space.`;
}

/** Warns at each rule that names a pool with a channel, unless the space's published rules already use that pool. */
export async function findNewChannelWarnings(
  pools: Pick<Pools, 'list' | 'loadMany'>,
  spaceId: string,
  { rules }: TableDraft,
  mayEditPool: (pool: Pool) => Promise<boolean>,
): Promise<readonly RoutingWarning[]> {
  const named = poolsOf(rules);
  const added = (await pools.list()).filter(({ id, spaces }) => named.includes(id) && !spaces.includes(spaceId));
  const withChannel = (await pools.loadMany(added.map(({ id }) => id))).filter(({ channel }) => channel !== undefined);
  const notes = new Map(
    await inSequence(withChannel, async (pool) => {
      const mayEdit = await mayEditPool(pool);
      return [pool.id, channelNoteOf(pool, { mayEdit })] as const;
    }),
  );
  return rules.flatMap(({ pool, fallbackPool }, index) =>
    Object.entries({ pool, fallbackPool }).flatMap(([property, id]) => {
      const text = id && notes.get(id);
      return text ? [{ field: `rules[${index}].${property}`, text }] : [];
    }),
  );
}
