import * as z from 'zod/mini';
import type { Ports, Store } from '../../../base/ports';
import { listPlainValues, queryPages } from '../../../base/runtime/paging';
import { DAY_MS } from '../../../base/shared/durations';
import { isPropertyLate } from '../../core/next-action';
import { markDelivered } from '../../core/progress';
import { createNotificationStore } from '../store';

const refusedWrite = z.object({ at: z.number(), record: z.string(), subjectKey: z.string() });

/** A change of assignee that Jira refused. It has no notification row, so the contacts' summary reads it from here. */
export type RefusedAssignee = z.output<typeof refusedWrite>;

const PREFIX = 'refused-write:';
const TTL_SECONDS = (7 * DAY_MS) / 1_000;
const MAX_PAGES = 20;

/** Keeps the latest refusal of each record, so saving it twice is harmless. */
export async function saveRefusedWrite(
  { store, clock }: Pick<Ports, 'store' | 'clock'>,
  about: Omit<RefusedAssignee, 'at'>,
): Promise<void> {
  await store.setMany([{ key: `${PREFIX}${about.record}`, value: { ...about, at: clock.now() } }], TTL_SECONDS);
}

export async function loadRefusedWrites(store: Pick<Store, 'listPlain'>): Promise<readonly RefusedAssignee[]> {
  const values = await listPlainValues(store, PREFIX, MAX_PAGES);
  return values.flatMap((value) => refusedWrite.safeParse(value).data ?? []);
}

/** Takes a record's failed property writes off Health, once the comparison with Jira has written the property. */
export async function endPropertyFailures({ store }: Pick<Ports, 'store'>, record: string): Promise<void> {
  const notifications = createNotificationStore(store);
  for await (const page of queryPages(store, { entity: 'notification', index: 'by-key', prefix: `${record}:` })) {
    const failed = page.map(({ key, value }) => notifications.parse(key, value)).filter(isPropertyLate);
    for (const row of failed) await notifications.replace(markDelivered(row, { shown: row.wanted, asks: false }));
  }
}
