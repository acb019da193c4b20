import type { Store } from '../../base/ports';
import { type AuditEntry, auditKey, parseEntry } from '../../base/runtime/audit';
import { queryPages } from '../../base/runtime/paging';
import type { Instant } from '../../base/shared/brand';
import { asRecord } from '../../base/shared/parse';
import { assignmentEvent } from '../schema/event-schema';
import { parseIfReadable } from '../store/store';
import { matchesOf, type RuleMatch } from './core/matches';
import { type Sample, samplesOf, type TimedEvent } from './core/samples';

/**
 * Reads a span of the audit log for Team load. It yields samples, which are measurements such as an offer's time to
 * accept, and matches, which say that a rule applied to a work item.
 */

/** Includes `from`, but not `until`. */
type Span = { readonly from: Instant; readonly until: Instant };
type Findings = { readonly samples: readonly Sample[]; readonly matches: readonly RuleMatch[] };
/** `until` is earlier than requested if there was more to read. */
export type Batch = Findings & { readonly until: Instant; readonly isEmpty: boolean };

/** How far back a work item's events are read. That reaches its creation even after a day of paging. */
const EARLIER_EVENTS = 400;
/** Gives running invocations time to finish, and the indexes time to catch up. */
const SETTLING_MS = 2 * 60_000;
/** A record that can't be relayed delays the metrics by at most this long. */
const LONGEST_WAIT_MS = 86_400_000;

/**
 * Returns the instant up to which the audit log is complete. An event is logged only when it leaves its outbox, so that
 * is the time of the oldest waiting outbox (`owedSince`), if there is one.
 */
export async function findCompleteUntil(store: Store, now: Instant): Promise<Instant> {
  const range = { from: now - LONGEST_WAIT_MS, to: now - SETTLING_MS };
  for await (const [oldest] of queryPages(store, { entity: 'assignment', index: 'by-owed', range })) {
    if (oldest !== undefined) return Number(asRecord(oldest.value).owedSince);
  }
  return range.to;
}

/** Reads about `maxEntries` entries of the audit log and returns their samples. */
export async function readSamples(store: Store, span: Span, maxEntries: number): Promise<Batch> {
  // Repairs have an audit list of their own. If either list is cut short, the batch ends there for both.
  const repairs = await readEntries(store, 'repair', span, maxEntries);
  const { entries, until } = await readEntries(store, 'assignment', { ...span, until: repairs.until }, maxEntries);
  const { samples, matches } = await loadFindings(store, entries);
  const isInSpan = ({ at }: { at: Instant }): boolean => at >= span.from && at < until;
  return {
    samples: [...samples, ...repairs.entries.flatMap(toRepair)].filter(isInSpan),
    matches: matches.filter(isInSpan),
    until,
    isEmpty: entries.length + repairs.entries.length === 0,
  };
}

const toRepair = ({ at, event: { pool } }: AuditEntry): readonly Sample[] =>
  typeof pool === 'string' ? [{ measure: 'repaired', pool, at }] : [];

/**
 * An event can be measured only with the earlier events of its work item, so this loads those too. The result includes
 * their findings, which the caller filters out.
 */
async function loadFindings(store: Store, entries: readonly AuditEntry[]): Promise<Findings> {
  const measured = entries.filter((entry) => !isRepeatedQuestion(entry));
  const records = [...new Set(measured.map(({ record }) => record))].map((key) => {
    const newEntries = entries.filter(({ record }) => record === key);
    return { key, newEntries, earlierKeys: keysBefore(key, Math.min(...newEntries.map(({ sequence }) => sequence))) };
  });
  const rows = await store.getMany([
    ...records.map(({ key }) => ({ entity: 'assignment', key }) as const),
    ...records.flatMap(({ earlierKeys }) => earlierKeys.map((key) => ({ entity: 'audit', key }) as const)),
  ]);
  const items = records.flatMap(({ key, newEntries, earlierKeys }) => {
    const all = [
      ...earlierKeys.filter((entryKey) => rows.has(entryKey)).map((entryKey) => parseEntry(rows.get(entryKey))),
      ...newEntries,
    ];
    const item = parseIfReadable(rows.get(key))[0]?.state.item;
    return item ? [{ item, events: all.sort((a, b) => a.sequence - b.sequence).flatMap(toEvent) }] : [];
  });
  return {
    samples: items.flatMap(({ item, events }) => samplesOf(events, item.createdAt)),
    matches: items.flatMap(({ item, events }) => matchesOf(events, item)),
  };
}

/** Paging logs these by the dozen. They count as nothing, so they are no reason to read a work item's earlier events. */
const isRepeatedQuestion = ({ event }: AuditEntry): boolean =>
  event.type === 'assignment.escalated' || (event.type === 'assignment.paged' && event.isFirst !== true);

/** Never stops between entries with the same timestamp, because the next batch starts at a timestamp. */
async function readEntries(
  store: Store,
  list: 'assignment' | 'repair',
  { from, until }: Span,
  maxEntries: number,
): Promise<{ entries: readonly AuditEntry[]; until: Instant }> {
  const entries: AuditEntry[] = [];
  if (until <= from) return { entries, until };
  const range = { from, to: until - 1 };
  for await (const rows of queryPages(store, { entity: 'audit', index: 'by-list', partition: [list], range })) {
    entries.push(...rows.map(({ value }) => parseEntry(value)));
    const lastAt = entries.at(-1)?.at ?? from;
    if (entries.length >= maxEntries && lastAt !== entries[0]?.at)
      return { entries: entries.filter(({ at }) => at < lastAt), until: lastAt };
  }
  return { entries, until };
}

const keysBefore = (record: string, sequence: number): readonly string[] =>
  Array.from({ length: Math.min(sequence - 1, EARLIER_EVENTS) }, (_, n) => auditKey(record, sequence - 1 - n));

/** Skips unrecognized events, so that a single one can't block the metrics forever. */
function toEvent({ at, event }: AuditEntry): readonly TimedEvent[] {
  const { data } = assignmentEvent.safeParse(event);
  return data === undefined ? [] : [{ at, event: data }];
}
