import type { DatabaseSync, SQLInputValue, SQLOutputValue } from 'node:sqlite';
import { cacheStatements } from '../../documents';
import { prepareTables, scanSql } from './tables';

/** Plain keys, secrets, and each entity have separate key spaces. */
export type RowId = { installation: string; space: string; key: string };
/** `text` is the value's JSON. Most reads only pass it on, so it stays unparsed. */
export type Row = { key: string; text: string; createdAt: number; updatedAt: number; expiresAt?: number };
export type Entry = { index: string; partition: string; span: string | number };
export type ScannedRow = Row & { span: string | number };

/** When a row becomes visible to queries, and when it expires. */
export type Lifetime = { visibleFrom: number; removedAt: number | undefined };

export type Scan = {
  installation: string;
  space: string;
  index: string;
  partition: string;
  bounds: { sql: string; values: readonly (string | number)[] };
  order: 'ASC' | 'DESC';
  after: { span: string | number; key: string } | undefined;
  limit: number;
  now: number;
};

export type Rows = ReturnType<typeof openRows>;

export function openRows(database: DatabaseSync) {
  const statements = prepareTables(database);
  const prepare = cacheStatements(database);

  /** No row expires before this time. */
  let nextPurgeAt = Number.NEGATIVE_INFINITY;

  function retire({ installation, space, key }: RowId, goneAt: number) {
    statements.retire.run(installation, space, key, goneAt);
    nextPurgeAt = Math.min(nextPurgeAt, goneAt);
  }

  function addEntries(id: RowId, row: number, entries: readonly Entry[]) {
    for (const { index, partition, span } of entries) {
      statements.insertEntry.run(id.installation, id.space, index, partition, span, id.key, row);
    }
  }

  return {
    /** Deletes expired rows. Call this with the current time before using the methods below. */
    purge(now: number) {
      if (now < nextPurgeAt) return;
      statements.purge.run(now);
      nextPurgeAt = Number(statements.firstGone.get()?.gone_at ?? Number.POSITIVE_INFINITY);
    },

    find({ installation, space, key }: RowId): Row | undefined {
      const row = statements.find.get(installation, space, key);
      return row === undefined ? undefined : toRow(key, row);
    },

    /** Undefined if there is no such row. Unlike `find`, this doesn't copy the value. */
    createdAtOf({ installation, space, key }: RowId): number | undefined {
      const row = statements.createdAt.get(installation, space, key);
      return row === undefined ? undefined : Number(row.created_at);
    },

    put(id: RowId, row: Row, lifetime: Lifetime, entries: readonly Entry[]) {
      const { installation, space, key } = id;
      retire(id, lifetime.visibleFrom);
      nextPurgeAt = Math.min(nextPurgeAt, lifetime.removedAt ?? nextPurgeAt);
      const inserted = statements.insert.run(
        installation,
        space,
        key,
        row.text,
        row.createdAt,
        row.updatedAt,
        row.expiresAt ?? null,
        lifetime.visibleFrom,
        lifetime.removedAt ?? null,
      );
      addEntries(id, Number(inserted.lastInsertRowid), entries);
    },

    remove: retire,

    scan({ installation, space, index, partition, bounds, order, after, limit, now }: Scan): ScannedRow[] {
      const next = `AND (e.span, e.key) ${order === 'ASC' ? '>' : '<'} (?, ?)`;
      const statement = prepare(scanSql(`${bounds.sql} ${after === undefined ? '' : next}`, order));
      const values: SQLInputValue[] = [installation, space, index, partition, now, ...bounds.values];
      if (after !== undefined) values.push(after.span, after.key);
      return statement.all(...values, limit).map((row) => ({ ...toRow(String(row.key), row), span: toSpan(row.span) }));
    },

    dump: (installation: string, now: number) =>
      statements.dump.all(installation, now).map((row) => ({
        space: String(row.space),
        key: String(row.key),
        value: JSON.parse(String(row.value)) as unknown,
      })),

    dumpSpace: (installation: string, space: string, now: number) =>
      statements.dumpSpace
        .all(installation, space, now)
        .map((row) => ({ key: String(row.key), value: JSON.parse(String(row.value)) as unknown })),

    /** Rebuilds the index entries if the manifest's indexes changed since the database was written. */
    reindex(space: string, fingerprint: string, entriesOf: (key: string, value: unknown) => readonly Entry[]) {
      if (statements.fingerprint.get(space)?.fingerprint === fingerprint) return;
      statements.dropEntries.run(space);
      for (const row of statements.ofSpace.all(space)) {
        const id = { installation: String(row.installation), space, key: String(row.key) };
        addEntries(id, Number(row.id), entriesOf(id.key, JSON.parse(String(row.value))));
      }
      statements.setFingerprint.run(space, fingerprint);
    },

    /** Runs `work` atomically. Uses a savepoint because a transaction may already be open on this connection. */
    atomically<T>(work: () => T): T {
      statements.begin.run();
      try {
        const result = work();
        statements.commit.run();
        return result;
      } catch (error) {
        database.exec('ROLLBACK TO kvs; RELEASE kvs');
        throw error;
      }
    },

    clear: () => database.exec('DELETE FROM kvs_entry; DELETE FROM kvs_row;'),
  };
}

const toRow = (key: string, row: Record<string, SQLOutputValue>): Row => ({
  key,
  text: String(row.value),
  createdAt: Number(row.created_at),
  updatedAt: Number(row.updated_at),
  expiresAt: row.expires_at === null ? undefined : Number(row.expires_at),
});

const toSpan = (span: SQLOutputValue | undefined) => (typeof span === 'number' ? span : String(span));
