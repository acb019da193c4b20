import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { retryOnConflict, writeNext } from '../../base/runtime/document';
import { queryPages } from '../../base/runtime/paging';
import type { Instant } from '../../base/shared/brand';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';

/** For each measure, a histogram of durations in seconds. */
const tally = z.record(z.string(), z.record(z.string(), z.number()));
/**
 * One day's figures for a pool or a space's rules. `until` marks how far events have been counted, so that none is
 * counted twice.
 */
const day = z.object({ date: z.string(), until: z.number(), total: tally, people: z.record(z.string(), tally) });
const dayRow = z.object({ version: z.number(), data: z.object({ v: z.literal(1), day }) });

export type MetricsTally = DeepReadonly<z.output<typeof tally>>;
export type Day = DeepReadonly<z.output<typeof day>>;
/** Both dates are inclusive. */
export type Dates = { readonly first: string; readonly last: string };
/** All events before `until` have been added to their pools' days. */
type Progress = { readonly version: number; readonly until: Instant };

const progress = defineDocument({
  entity: 'metric',
  key: 'progress',
  schema: z.object({ v: z.literal(1), until: z.number() }),
  initial: { v: 1, until: 0 },
  attributes: { list: 'none', at: 0 },
});

/** An owner is the ID of a pool, or `rulesOwner(space)`. */
const listOf = (owner: string): string => `day:${owner}`;

export const rulesOwner = (space: string): string => `rules:${space}`;

export const emptyDay = (date: string): Day => ({ date, until: 0, total: {}, people: {} });

export async function loadProgress(store: Store): Promise<Progress> {
  const { version, data } = await progress.load(store);
  return { version, until: data.until };
}

/** False if another run came first. */
export const saveProgress = (store: Store, { version, until }: Progress): Promise<boolean> =>
  progress.save(store, { version, data: { v: 1, until } });

export async function changeDay(store: Store, owner: string, date: string, change: (day: Day) => Day): Promise<void> {
  const key = `${listOf(owner)}:${date}`;
  await retryOnConflict(`metric ${key}`, async () => {
    const row = readOrThrow(z.optional(dayRow), await store.getEntity('metric', key), 'metric');
    const value = {
      list: listOf(owner),
      at: Date.parse(date),
      data: { v: 1, day: change(row?.data.day ?? emptyDay(date)) },
    };
    return (await writeNext(store, { entity: 'metric', key, version: row?.version ?? 0 }, value)) || undefined;
  });
}

/** Omits days with no activity. */
export async function loadDays(store: Store, owner: string, { first, last }: Dates): Promise<readonly Day[]> {
  const range = { from: Date.parse(first), to: Date.parse(last) };
  const days: Day[] = [];
  for await (const rows of queryPages(store, {
    entity: 'metric',
    index: 'by-list',
    partition: [listOf(owner)],
    range,
  })) {
    days.push(...rows.map(({ value }) => readOrThrow(dayRow, value, 'metric').data.day));
  }
  return days;
}
