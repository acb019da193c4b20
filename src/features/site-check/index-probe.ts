import type { Ports } from '../../base/ports';
import { INDEX_LAG_SECONDS } from '../../base/runtime/alarm';
import { retryOnConflict, writeNext } from '../../base/runtime/document';
import { asRecord } from '../../base/shared/parse';
import { failed, works } from './core/results';
import type { CheckResult } from './state';

type IndexDeps = Pick<Ports, 'store' | 'clock' | 'wait'>;
const PROBE_ROW = { entity: 'metric', key: 'site-check' } as const;
const ALLOWED_LAG_MS = INDEX_LAG_SECONDS * 1_000;
const POLL_MS = 400;
/** A wait lasts at least half of `POLL_MS`, so the last query starts after the allowed lag. */
const MAX_POLLS = 2 + (2 * ALLOWED_LAG_MS) / POLL_MS;

const versionOf = (row: unknown): number => Number(asRecord(row).version ?? 0);

/**
 * Tests that the store's indexes lag no more than Baton assumes: writes a row, and queries an index until it appears.
 * Returns undefined if the timing proves nothing.
 */
export async function probeIndex({ store, clock, wait }: IndexDeps): Promise<CheckResult | undefined> {
  const { entity, key } = PROBE_ROW;
  const previousVersion = await retryOnConflict(key, async () => {
    const version = versionOf(await store.getEntity(entity, key));
    const row = { list: key, at: clock.now(), data: { v: 1 } };
    return (await writeNext(store, { entity, key, version }, row)) ? version : undefined;
  });
  const writtenAt = clock.now();

  for (let polls = 0; polls < MAX_POLLS; polls += 1) {
    const lagMs = clock.now() - writtenAt;
    const { rows } = await store.query({ entity, index: 'by-list', partition: [key], limit: 1 });
    const isListed = rows.some(({ value }) => versionOf(value) > previousVersion);
    // A query that began too late can't tell whether the row appeared in time.
    const isQueryLate = lagMs > ALLOWED_LAG_MS + POLL_MS;
    if (isListed) return isQueryLate ? undefined : works(clock.now(), clock.now() - writtenAt);
    if (lagMs >= ALLOWED_LAG_MS) return failed('index-slow', clock.now(), lagMs);
    await wait(POLL_MS);
  }
  return undefined;
}
