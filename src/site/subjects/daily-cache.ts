import * as z from 'zod/mini';
import { createCache } from '../../base/runtime/cache';
import { DAY_MS } from '../../base/shared/durations';

/** Keeps facts about the site that rarely change, so that reading them costs REST points only once a day. */
export const createDailyCache =
  (deps: Parameters<typeof createCache>[0]) =>
  async <T>(key: string, schema: z.ZodMiniType<T>, read: () => Promise<T>): Promise<T> => {
    const cache = createCache(deps, z.object({ list: schema }) as z.ZodMiniType<{ list: T }>, DAY_MS);
    return (await cache.getOrLoad(key, async () => ({ list: await read() }))).list;
  };
