import { type AuditEntry, auditKey } from '../../../base/runtime/audit';
import { comparedCharsOf } from '../../../base/runtime/change-log';
import { evidenceIn } from '../../../messaging/delivery/history/evidence';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { loadReplays } from '../../history/replay-log';
import type { PoolAudit } from '../engine';
import { type MessageDeps, readMessages } from '../messages/read';
import { type AuditReader, type EntryRef, inTimeOrder, refsOf } from '../reader';
import type { ExportJob } from './job';
import { readPeriod } from './period';

export type BatchDeps = MessageDeps & {
  reader: AuditReader;
  pools: PoolAudit;
  /** The records that have messages about a subject, oldest first. */
  listMessageRecords(subject: SubjectKey): Promise<readonly string[]>;
};

/** `read` holds every entry that was read, and `entries` holds those that belong in the file. */
type Batch = {
  readonly read: readonly AuditEntry[];
  readonly entries: readonly AuditEntry[];
  /** The size of the rows that were read. */
  readonly chars: number;
  /** Where the next batch starts. Omitted in the last batch. */
  readonly next?: Pick<ExportJob, 'cursor' | 'lists' | 'messages'>;
};

const ENTRIES_PER_BATCH = 300;

/** The entries for the next part of a file, oldest first. */
export async function loadNextBatch(deps: BatchDeps, job: ExportJob): Promise<Batch> {
  const { subject, pool, person, from = 0, to } = job.scope;
  const batch = await (subject === undefined ? readPeriod(deps, job) : readSubject(deps, subject, job));
  const inScope = batch.read.filter(
    (entry) => entry.at >= from && entry.at <= to && (person === undefined || mayMentionPerson(entry, person)),
  );
  const entries = pool === undefined ? inScope : await filterByPool(deps.pools, inScope, pool.id);
  return { ...batch, entries, chars: entries.reduce((chars, entry) => chars + comparedCharsOf(entry), batch.chars) };
}

/**
 * Each event type stores people in different fields, so this searches all values for the ID. Whom a saved version
 * names is known only after it has been compared.
 */
const mayMentionPerson = (entry: AuditEntry, person: string): boolean =>
  entry.actor === person || JSON.stringify(entry.event).includes(JSON.stringify(person)) || comparedCharsOf(entry) > 0;

/** Keeps the pool's events and messages. A message's entry (its evidence) names no pool, so the engine looks it up. */
async function filterByPool(
  pools: PoolAudit,
  entries: readonly AuditEntry[],
  id: string,
): Promise<readonly AuditEntry[]> {
  const messages = entries.flatMap((entry) => {
    const message = evidenceIn(entry);
    return message === undefined ? [] : [{ key: entry.record, record: message.of, round: message.round }];
  });
  const poolMessageKeys = new Set(await pools.findPoolMessages(messages, id));
  return entries.filter((entry) => poolMessageKeys.has(entry.record) || pools.isOfPool(entry, id));
}

/** Reads a subject's events, and then its messages. The batch with the last events also has the first messages. */
async function readSubject(deps: BatchDeps, subject: SubjectKey, job: ExportJob): Promise<Omit<Batch, 'entries'>> {
  const hasEventsLeft = job.messages === undefined;
  const { events, cursor } = hasEventsLeft ? await readEvents(deps, subject, job.cursor) : NO_EVENTS;
  const chars = JSON.stringify(events).length;
  if (cursor !== undefined) return { read: events, chars, next: { cursor } };
  const messages = await readMessages(deps, await deps.listMessageRecords(subject), { from: job.messages });
  return {
    read: [...events, ...messages.entries].sort(inTimeOrder),
    chars: chars + messages.chars,
    next: messages.next && { messages: messages.next },
  };
}

type Events = { readonly events: readonly AuditEntry[]; readonly cursor?: string };
const NO_EVENTS: Events = { events: [] };

/**
 * Reads a subject's events from `cursor`, the key of the next entry. If that entry's record was dropped from the
 * subject, all earlier records were dropped too, so reading starts at the first remaining entry.
 */
async function readEvents({ reader, store }: BatchDeps, subject: SubjectKey, cursor?: string): Promise<Events> {
  const keyOf = ({ record, sequence }: EntryRef): string => auditKey(record.id, sequence);
  const refs = refsOf(await reader.loadAuditedRecords(subject));
  const cursorIndex = refs.findIndex((ref) => keyOf(ref) === cursor);
  const start = Math.max(0, cursorIndex);
  const end = start + ENTRIES_PER_BATCH;
  const nextRef = refs[end];
  // The entries about resent messages belong to no record, and go with the last events.
  const replays = nextRef === undefined ? await loadReplays(store, subject) : [];
  const events = [...(await reader.read(refs.slice(start, end))), ...replays].sort(inTimeOrder);
  return { events, cursor: nextRef && keyOf(nextRef) };
}
