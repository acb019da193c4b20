import * as z from 'zod/mini';
import type { EntityQuery, EntityWrite, Store } from '../ports';
import type { Instant } from '../shared/brand';
import { withoutNewer } from '../shared/newer-rows';
import { readOrThrow } from '../shared/parse';
import type { OutboxEntry } from './record';

type AuditList = 'settings' | 'export' | 'assignment' | 'repair' | 'replay' | 'message';

/** One event with everything needed to explain it later. Kept forever. */
export type AuditEntry = {
  readonly record: string;
  readonly sequence: number;
  readonly at: Instant;
  /** An account id or `system`. */
  readonly actor: string;
  /** Entries in the same list can be queried together, across records. */
  readonly list?: AuditList;
  readonly correlation: string;
  /** Includes the versions of the rules that applied. */
  readonly event: { readonly type: string } & Readonly<Record<string, unknown>>;
  readonly context?: unknown;
};

export type AuditQuery = Omit<EntityQuery, 'entity' | 'index'> & {
  readonly index: 'by-list' | 'by-correlation' | 'by-person' | 'by-actor' | 'by-time' | 'by-key';
};
export type AuditPage = { readonly entries: readonly AuditEntry[]; readonly cursor?: string };

const row = z.lazy(() =>
  z.object({
    record: z.string(),
    sequence: z.number(),
    at: z.number(),
    actor: z.string(),
    data: z.object({
      v: z.literal(1),
      correlation: z.string(),
      event: z.looseObject({ type: z.string() }),
      context: z.optional(z.unknown()),
    }),
  }),
);

/** The key is derived from the event, so relaying an event twice writes the same entry. */
export const auditKey = (record: string, sequence: number) => `${record}#${String(sequence).padStart(6, '0')}`;

export function toAuditWrite(entry: AuditEntry): EntityWrite {
  const { record, sequence, at, actor, list = 'none', correlation, event, context } = entry;
  return {
    entity: 'audit',
    key: auditKey(record, sequence),
    value: {
      record,
      sequence,
      at,
      actor,
      list,
      correlation,
      person: personIn(entry) ?? actor,
      day: new Date(at).toISOString().slice(0, 10),
      data: { v: 1, correlation, event, context },
    },
  };
}

/** Event fields that name the person the event is about, if that is not the actor. */
const PERSON_MEMBERS = ['inPlaceOf', 'to', 'who', 'account', 'from'] as const;

const personIn = ({ event, actor }: AuditEntry): string | undefined =>
  PERSON_MEMBERS.map((name) => event[name]).find(
    (value): value is string => typeof value === 'string' && value !== actor,
  );

export function toEntry<E extends { type: string }>(
  record: string,
  { sequence, at, correlation, token, event, context }: OutboxEntry<E>,
  actor: string,
): AuditEntry {
  return { record, sequence, at, actor, correlation, event: { ...event, token }, context };
}

export function createAudit({ store }: { store: Store }) {
  /** Reads entries of one record by sequence number. Reads by key, so the result is never stale. */
  async function read(record: string, sequences: readonly number[]): Promise<ReadonlyMap<number, AuditEntry>> {
    const refs = sequences.map((sequence) => ({ entity: 'audit' as const, key: auditKey(record, sequence) }));
    const found = await store.getMany(refs);
    const entries = [...found.values()].map(parseEntry);
    return new Map(entries.map((entry) => [entry.sequence, entry]));
  }

  /** Queries an index, so the newest entries may be missing. */
  async function loadPage(query: AuditQuery): Promise<AuditPage> {
    const { rows, cursor } = await store.query({ ...query, entity: 'audit' });
    return { entries: withoutNewer(rows, ({ value }) => parseEntry(value)), cursor };
  }

  const loadLatest = (list: AuditList, limit: number, cursor?: string): Promise<AuditPage> =>
    loadPage({ index: 'by-list', partition: [list], descending: true, limit, cursor });

  return { read, loadPage, loadLatest };
}

export type Audit = ReturnType<typeof createAudit>;

export function parseEntry(value: unknown): AuditEntry {
  const { record, sequence, at, actor, data } = readOrThrow(row, value, 'audit entry');
  return { record, sequence, at, actor, correlation: data.correlation, event: data.event, context: data.context };
}
