import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { createCache } from '../../../base/runtime/cache';
import { DAY_MS } from '../../../base/shared/durations';
import { unlessTransient } from '../../../base/shared/errors';

export const spaceNames = z.object({ name: z.optional(z.string()), key: z.string() });
export type SpaceNames = z.output<typeof spaceNames>;

/** Returns the key and name of a page's space, from the cache or else from `read`. */
export type KnownSpaces = (
  page: { readonly spaceId: string; readonly path: string },
  read: () => Promise<SpaceNames | undefined>,
) => Promise<SpaceNames | undefined>;

/**
 * Saves the read of a space that follows each read of a page. An entry is stored under the space's ID and the key in
 * the page's address, so a move or a new key is a miss. Use it only for what is read as the app.
 */
export function createKnownSpaces(deps: Parameters<typeof createCache>[0]): KnownSpaces {
  const cache = createCache(deps, spaceNames, DAY_MS);
  return async ({ spaceId, path }, read) => {
    const keyInAddress = /^\/spaces\/([^/]+)/.exec(path)?.[1];
    if (keyInAddress === undefined) return read();
    const key = `known-space:${createHash('sha256').update(`${spaceId} ${keyInAddress}`).digest('hex')}`;
    // A page can be read without the cache.
    const [known] = (await unlessTransient(cache.get([key]))) ?? [];
    if (known !== undefined) return known;
    const space = await read();
    if (space !== undefined) await unlessTransient(cache.put([[key, space]]));
    return space;
  };
}
