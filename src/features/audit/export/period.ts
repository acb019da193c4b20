import type { AuditEntry } from '../../../base/runtime/audit';
import type { Instant } from '../../../base/shared/brand';
import { countComparable } from '../changes';
import { type MessageDeps, readPage, withoutRepeatedEntries } from '../messages/read';
import { inTimeOrder } from '../reader';
import type { ExportJob, ListPosition } from './job';

type Entity = 'notification' | 'audit';
/** `entry` is missing for a notification that isn't a message, such as a webhook event. */
type Item = { readonly at: Instant; readonly entry?: AuditEntry };
/** The next rows of one list. `cursor` is missing at the end of the period. */
type ListChunk = { readonly items: readonly Item[]; readonly chars: number; readonly cursor?: string };

/** Kept small because each entry may need a request to Confluence, and a call is limited to 25 seconds. */
const PAGES_PER_LIST = 3;

/**
 * Merges the audit log with the messages still in the notification history. Reads ahead in both lists, but uses rows
 * only up to the time both have reached, so that the file is chronological and can be truncated.
 */
export async function readPeriod(deps: MessageDeps, job: ExportJob) {
  const { from = 0, to } = job.scope;
  const start = job.lists ?? { notification: { from }, audit: { from } };
  // Retention moves messages from the notifications to the audit log. In this order, a move can't hide one.
  const notifications = await readAhead(deps, 'notification', start.notification, to);
  const auditLog = await readAhead(deps, 'audit', start.audit, to);
  const until = Math.min(reachedTimeOf(notifications), reachedTimeOf(auditLog), comparableUntil(auditLog));
  const items = [...notifications.items, ...auditLog.items];
  const entries = items.flatMap(({ at, entry }) => (entry && at <= until ? [entry] : []));
  // Forge's cursors aren't stable enough to store, so a part ends with a whole instant, and the next begins after it.
  const lists = { notification: { from: until + 1 }, audit: { from: until + 1 } };
  return {
    read: withoutRepeatedEntries(entries).toSorted(inTimeOrder),
    chars: notifications.chars + auditLog.chars,
    next: Number.isFinite(until) ? { lists } : undefined,
  };
}

/**
 * Reads a few pages. They can end among rows with the same timestamp, so it then reads all rows with the last
 * timestamp. The caller drops the repeats.
 */
async function readAhead(deps: MessageDeps, entity: Entity, position: ListPosition, to: Instant): Promise<ListChunk> {
  if (position.from > to) return { items: [], chars: 0 };
  const chunk = await readPages(deps, { entity, ...position, to }, PAGES_PER_LIST);
  if (chunk.cursor === undefined) return chunk;
  const end = reachedTimeOf(chunk);
  const lastInstant = await readPages(deps, { entity, from: end, to: end }, Number.POSITIVE_INFINITY);
  return { ...chunk, items: [...chunk.items, ...lastInstant.items], chars: chunk.chars + lastInstant.chars };
}

/** A page can be empty even though more follow, so this exceeds `maxPages` until it has a row. */
async function readPages(
  deps: MessageDeps,
  { entity, from, to }: ListPosition & { entity: Entity; to: Instant },
  maxPages: number,
): Promise<ListChunk> {
  let chunk: ListChunk = { items: [], chars: 0 };
  for (let pages = 1; ; pages += 1) {
    const page = await readPage(deps, { entity, index: 'by-time', range: { from, to }, cursor: chunk.cursor });
    chunk = { items: [...chunk.items, ...page.items], chars: chunk.chars + page.chars, cursor: page.cursor };
    if (chunk.cursor === undefined || (pages >= maxPages && chunk.items.length > 0)) return chunk;
  }
}

/** The time up to which one part can compare the saved versions, or infinity if it can compare all. */
function comparableUntil({ items }: ListChunk): Instant {
  const entries = items.flatMap(({ entry }) => entry ?? []);
  const count = countComparable(entries);
  return count === entries.length ? Number.POSITIVE_INFINITY : (entries[count - 1]?.at ?? 0);
}

/** The time up to which a list has been read, or infinity if no rows are left. */
const reachedTimeOf = ({ items, cursor }: ListChunk): Instant =>
  cursor === undefined ? Number.POSITIVE_INFINITY : (items.at(-1)?.at ?? 0);
