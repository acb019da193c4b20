import type { AuditEntry } from '../../base/runtime/audit';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Lazy } from '../module';
import type { AuditLine, Holding } from './contract';

/**
 * The part of an audit line that the entry's own module supplies. `text` never quotes the subject, because the reader
 * may not have access to it.
 */
export type Description = Omit<AuditLine, 'id' | 'at' | 'type' | 'correlation' | 'subject' | 'actor'> & {
  readonly on?: SubjectKey;
  /** Appended to `text` for readers who can open the subject. */
  readonly quote?: AuditLine['text'];
};

/** A record with its last sequence number and the entries that the relay hasn't written yet. */
export type AuditedRecord = {
  readonly id: string;
  readonly sequence: number;
  readonly outbox: readonly AuditEntry[];
  /** Computes who held the subject and when, from the record's latest entries (oldest first). */
  holdingsFrom?(entries: readonly AuditEntry[]): readonly Holding[];
};

/** Returns undefined for an entry that belongs to another module. */
export type EntryDescriber = (entry: AuditEntry) => Description | undefined;

/** Loads the data that is needed to describe these entries. */
export type DescriberFor = (entries: readonly AuditEntry[]) => Promise<EntryDescriber>;

export type AuditedRecordType = {
  /** Null if this record type's events produce no audit entries. */
  readonly auditWords: Lazy<DescriberFor> | null;
};

export type EngineAudit = {
  /** Returns the records on a subject, oldest first. */
  loadAuditedRecords(subject: SubjectKey): Promise<readonly AuditedRecord[]>;
  /** Whether the subject may have had earlier records than those. Omitted by an engine that never drops any. */
  mayLackRecords?(subject: SubjectKey): Promise<boolean>;
  /** Lets an export be limited to one pool. */
  readonly pools?: PoolAudit;
};

export type AuditedEngine = { readonly records: readonly AuditedRecordType[]; readonly audit: Lazy<EngineAudit> };

export type MessageRef = { readonly key: string; readonly record: string; readonly round: number };

export type PoolAudit = {
  findPool(id: string): Promise<{ id: string; name: string } | undefined>;
  isOfPool(entry: AuditEntry, id: string): boolean;
  /** Returns the keys of the messages that belong to the pool. */
  findPoolMessages(messages: readonly MessageRef[], id: string): Promise<readonly string[]>;
};
