import type { Block } from '@slack/types';
import type { SlackBehavior } from '../core/delivery';

/**
 * To show progress at once, Baton sends the clicked message or App Home back to Slack. With the setting "Titles only",
 * it does so only if that was drawn under the setting, and so has no content. A block ID says so.
 */

const MARK = 'titles-only';

export function markIfTitlesOnly<T extends { readonly blocks: readonly Block[] }>(
  drawn: T,
  { titlesOnly }: SlackBehavior,
): T {
  if (!titlesOnly) return drawn;
  const unnamed = drawn.blocks.findIndex(({ block_id }) => block_id === undefined);
  return {
    ...drawn,
    blocks: drawn.blocks.map((block, index) => (index === unnamed ? { ...block, block_id: MARK } : block)),
  };
}

export const maySendBack = (blocks: readonly Block[], { titlesOnly }: SlackBehavior): boolean =>
  !titlesOnly || blocks.some(({ block_id }) => block_id === MARK);
