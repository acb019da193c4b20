import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { createCache } from '../../../base/runtime/cache';
import type { AccountId } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { Subject } from '../core/model';

/** A subject, and any further text that is shown with it. */
type DisplayedItem = { readonly subject: Subject; readonly text?: string };

/**
 * Returns whether the reader may see each item. `ask` checks with Jira and Confluence and returns one result per
 * subject, in the same order.
 */
export type PolledAccess = (
  reader: AccountId,
  items: readonly DisplayedItem[],
  ask: (subjects: readonly Subject[]) => Promise<readonly boolean[]>,
) => Promise<readonly boolean[]>;

const CACHE_MS = 5 * MINUTE_MS;
/** Entries have no fields, because all the information is in the key. */
const granted = z.object({});

/** Caches granted access for five minutes, because polling would use up the REST points that all sites share. */
export const createPolledAccess =
  ({ store, clock }: Pick<Ports, 'store' | 'clock'>): PolledAccess =>
  async (reader, items, ask) => {
    if (items.length === 0) return [];
    const subjectsByKey = new Map(items.map((item) => [keyOf(reader, item), item.subject]));
    const cache = createCache({ store, clock }, granted, CACHE_MS);
    const cacheEntries = await cache.get([...subjectsByKey.keys()]);
    const cachedKeys = [...subjectsByKey.keys()].filter((_, index) => cacheEntries[index] !== undefined);
    const unchecked = [...subjectsByKey].filter(([key]) => !cachedKeys.includes(key));
    const answers = await ask(unchecked.map(([, subject]) => subject));
    const grantedKeys = unchecked.filter((_, index) => answers[index]).map(([key]) => key);
    await cache.put(grantedKeys.map((key) => [key, {}]));
    const visibleKeys = new Set([...cachedKeys, ...grantedKeys]);
    return items.map((item) => visibleKeys.has(keyOf(reader, item)));
  };

/** The key includes the title, space and text, so that new content is never shown based on an earlier check. */
function keyOf(reader: AccountId, { subject: { kind, id, container, title }, text }: DisplayedItem): string {
  const keyParts = JSON.stringify([reader, kind, id, container, title, text]);
  return `visible:${createHash('sha256').update(keyParts).digest('hex')}`;
}
