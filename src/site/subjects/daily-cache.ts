import * as z from 'zod/mini';
import type { Clock, Store } from '../../base/ports';
import { DAY_MS } from '../../base/shared/durations';

/** The store accepts values up to 240 KiB. A larger value is read from Jira each time. */
const MAX_CACHED_BYTES = 200_000;

const entry = z.object({ v: z.literal(1), expiresAt: z.number(), list: z.unknown() });

/** Keeps facts about the site that rarely change, so that reading them costs REST points only once a day. */
export const createDailyCache =
  (
    { store, clock }: { store: Pick<Store, 'getMany' | 'setMany'>; clock: Clock },
    readRows = (key: string) => store.getMany([{ key }]),
  ) =>
  async <T>(key: string, schema: z.ZodMiniType<T>, read: () => Promise<T>): Promise<T> => {
    const known = entry.safeParse((await readRows(key)).get(key)).data;
    const cached = schema.safeParse(known?.list);
    if (known !== undefined && known.expiresAt > clock.now() && cached.success) return cached.data;

    const value = { v: 1, expiresAt: clock.now() + DAY_MS, list: await read() };
    const fits = Buffer.byteLength(JSON.stringify(value)) <= MAX_CACHED_BYTES;
    if (fits) await store.setMany([{ key, value }], DAY_MS / 1_000);
    return value.list;
  };
