import type { AuditEntry } from '../../../base/ledger/audit';
import type { Instant } from '../../../base/shared/brand';
import { type MessageDeps, readPage, withoutRepeats } from '../messages/read';
import { inTimeOrder } from '../reader';
import type { ExportJob, ListPosition } from './job';

type Entity = 'notification' | 'audit';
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
  const before = job.lists ?? { notification: { from }, audit: { from, cursor: job.cursor } };
  // Rows come first, for the reason given at `readMessages`.
  const rows = await readAhead(deps, 'notification', before.notification, to);
  const entries = await readAhead(deps, 'audit', before.audit, to);
  const until = Math.min(reachOf(rows), reachOf(entries));
  const used = [...rows.items, ...entries.items].flatMap(({ at, entry }) => (entry && at <= until ? [entry] : []));
  // Forge's cursors aren't stable enough to store, so a part ends with a whole instant, and the next begins after it.
  const lists = { notification: { from: until + 1 }, audit: { from: until + 1 } };
  return {
    read: withoutRepeats(used).toSorted(inTimeOrder),
    chars: rows.chars + entries.chars,
    next: Number.isFinite(until) ? { lists } : undefined,
  };
}

/** Ends with all rows of its last instant, because more of them may follow the last page. */
async function readAhead(deps: MessageDeps, entity: Entity, position: ListPosition, to: Instant): Promise<ListChunk> {
  if (position.from > to) return { items: [], chars: 0 };
  const chunk = await readPages(deps, { entity, ...position, to }, PAGES_PER_LIST);
  if (chunk.cursor === undefined) return chunk;
  const end = reachOf(chunk);
  const last = await readPages(deps, { entity, from: end, to: end }, Number.POSITIVE_INFINITY);
  return { ...chunk, items: [...chunk.items, ...last.items], chars: chunk.chars + last.chars };
}

/** A page can be empty even though more follow, so this exceeds `maxPages` until it has a row. */
async function readPages(
  deps: MessageDeps,
  { entity, from, to, cursor }: ListPosition & { entity: Entity; to: Instant },
  maxPages: number,
): Promise<ListChunk> {
  let chunk: ListChunk = { items: [], chars: 0, cursor };
  for (let pages = 1; ; pages += 1) {
    const page = await readPage(deps, { entity, index: 'by-time', range: { from, to }, cursor: chunk.cursor });
    chunk = { items: [...chunk.items, ...page.items], chars: chunk.chars + page.chars, cursor: page.cursor };
    if (chunk.cursor === undefined || (pages >= maxPages && chunk.items.length > 0)) return chunk;
  }
}

const reachOf = ({ items, cursor }: ListChunk): Instant =>
  cursor === undefined ? Number.POSITIVE_INFINITY : (items.at(-1)?.at ?? 0);
