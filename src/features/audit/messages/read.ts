import * as z from 'zod/mini';
import type { EntityQuery, Store } from '../../../base/ports';
import { type AuditEntry, parseEntry } from '../../../base/runtime/audit';
import { evidencePrefix, toEvidenceEntry } from '../../../messaging/delivery/history/evidence';
import type { NotificationStore } from '../../../messaging/delivery/store';

export type MessageDeps = { store: Pick<Store, 'query'>; notifications: Pick<NotificationStore, 'parse'> };

/** A message is a `notification` row until that row is deleted, and an `audit` entry after that. */
const ENTITIES = ['notification', 'audit'] as const;
type Entity = (typeof ENTITIES)[number];

export const messagePosition = z.object({
  record: z.string(),
  entity: z.enum(ENTITIES),
  /** The last key that was read. Forge's cursors aren't stable enough to store. */
  after: z.optional(z.string()),
});
type Position = z.output<typeof messagePosition>;

/** `chars` is the size of the rows that were read. */
export type Messages = { readonly entries: readonly AuditEntry[]; readonly chars: number; readonly next?: Position };

const PAGE_SIZE = 100;
/** A call is limited to 25 seconds, and its response to 5 MB. */
const MAX_PAGES = 40;
const MAX_ENTRIES = 1_000;

/** Reads one page of either entity as audit entries. For rows that aren't messages, only the time is returned. */
export async function readPage({ store, notifications }: MessageDeps, query: Omit<EntityQuery, 'limit'>) {
  const page = await store.query({ ...query, limit: PAGE_SIZE });
  const items = page.rows.map(({ key, value }): { key: string; at: number; entry?: AuditEntry } => {
    if (query.entity === 'audit') {
      const entry = parseEntry(value);
      return { key, at: entry.at, entry };
    }
    const row = notifications.parse(key, value);
    return { key, at: row.createdAt, entry: toEvidenceEntry(row) };
  });
  return { items, chars: JSON.stringify(page.rows).length, cursor: page.cursor };
}

/**
 * Reads the messages of these records. A record's rows are read before its entries, because deletion writes the entry
 * first. In the other order, a message that moves meanwhile would be missed.
 */
export async function readMessages(
  deps: MessageDeps,
  records: readonly string[],
  { from, entities = ENTITIES }: { from?: Position; entities?: readonly Entity[] } = {},
): Promise<Messages> {
  const positions = remainingPositions(records, entities, from);
  let next = positions.shift();
  const entries: AuditEntry[] = [];
  let chars = 0;
  for (let pages = 0; next !== undefined && pages < MAX_PAGES && entries.length < MAX_ENTRIES; pages += 1) {
    const page = await readFrom(deps, next);
    entries.push(...page.entries);
    chars += page.chars;
    next = page.next ?? positions.shift();
  }
  return { entries: withoutRepeatedEntries(entries), chars, next };
}

/** One position for each record and entity, beginning with `from`. If its record isn't listed, all of them remain. */
function remainingPositions(records: readonly string[], entities: readonly Entity[], from?: Position): Position[] {
  const all = records.flatMap((record) => entities.map((entity): Position => ({ record, entity })));
  if (from === undefined) return all;
  const start = all.findIndex(({ record, entity }) => record === from.record && entity === from.entity);
  return start === -1 ? all : [from, ...all.slice(start + 1)];
}

/** Reads the next page that has any rows. */
async function readFrom(deps: MessageDeps, position: Position, cursor?: string): Promise<Messages> {
  const { record, entity, after } = position;
  const prefix = entity === 'audit' ? evidencePrefix(record) : `${record}:`;
  const page = await readPage(deps, {
    entity,
    index: 'by-key',
    cursor,
    ...(after === undefined ? { prefix } : { after }),
  });
  const lastKey = page.items.at(-1)?.key;
  if (lastKey === undefined && page.cursor !== undefined) return readFrom(deps, position, page.cursor);

  // A query with `after` has no prefix, so it can run on into the keys of the next record.
  const hasMore = page.cursor !== undefined && lastKey?.startsWith(prefix);
  return {
    entries: page.items.flatMap(({ key, entry }) => (entry && key.startsWith(prefix) ? [entry] : [])),
    chars: page.chars,
    next: hasMore ? { record, entity, after: lastKey } : undefined,
  };
}

/** Keeps the first version of each entry. A message is in both entities if its deletion was interrupted. */
export const withoutRepeatedEntries = (entries: readonly AuditEntry[]): readonly AuditEntry[] =>
  [...new Map(entries.toReversed().map((entry) => [`${entry.record}#${entry.sequence}`, entry])).values()].reverse();
