import { inChunks, inParallelUpTo } from '../../base/shared/parallel';

/** Finding this few matches by halving would cost about as much as reading them. */
const FEW = 6;

/**
 * Returns the items that are proven to match a search, by halving a group until `count` finds all of it. A count costs
 * one REST point, while a read costs one for each item. The other items may match too, so the caller has to read them.
 */
export async function confirmByCounts<Item>(
  items: readonly Item[],
  count: (group: readonly Item[]) => Promise<number | undefined>,
  maxConcurrent = 1,
): Promise<readonly Item[]> {
  if (items.length === 0) return [];
  const matchCount = await count(items);
  if (matchCount === items.length) return items;
  // Without a count, any of the items may match.
  const possibleMatches = Math.min(matchCount ?? items.length, items.length);
  if (possibleMatches <= FEW) return [];
  const halves = inChunks(Math.ceil(items.length / 2), items);
  return (
    await inParallelUpTo(maxConcurrent, halves, (half) => confirmByCounts(half, count, Math.ceil(maxConcurrent / 2)))
  ).flat();
}
