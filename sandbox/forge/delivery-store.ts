import { cacheStatements, type Documents } from '../documents';
import type { Faults } from '../faults';

/** A stored delivery to a queue consumer or product trigger. */
export type Delivery = {
  position: number;
  kind: 'consumer' | 'trigger';
  /** Key of the receiving module. */
  module: string;
  eventId: string;
  job: string | undefined;
  body: Record<string, unknown>;
  lineage: string | undefined;
  pushedAt: number;
  dueAt: number;
  attempts: number;
  retry: Retry | undefined;
  concurrency: { key: string; limit: number } | undefined;
  cancelled: boolean;
};

export type Retry = { retryCount: number; retryReason: string; retryData: unknown };

export type NewDelivery = Pick<Delivery, 'kind' | 'module' | 'eventId' | 'body' | 'pushedAt' | 'dueAt'> &
  Partial<Pick<Delivery, 'job' | 'lineage' | 'concurrency'>> & {
    /** Delivered after everything else, including work that is queued later. */
    last?: boolean;
    /** A duplicate delivery, which isn't counted. */
    duplicate?: boolean;
  };

export type Failure = Pick<Delivery, 'module' | 'eventId' | 'body' | 'pushedAt' | 'attempts'> & { failure: string };

export type DeliveryStore = ReturnType<typeof createDeliveryStore>;

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS forge_work (
    position INTEGER PRIMARY KEY AUTOINCREMENT,
    turn INTEGER NOT NULL DEFAULT 0, kind TEXT NOT NULL, module TEXT NOT NULL, event_id TEXT NOT NULL,
    job TEXT, copy INTEGER NOT NULL, body TEXT NOT NULL, lineage TEXT,
    pushed_at INTEGER NOT NULL, due_at INTEGER NOT NULL, attempts INTEGER NOT NULL DEFAULT 0, retry TEXT,
    concurrency_key TEXT, concurrency_limit INTEGER,
    status TEXT NOT NULL DEFAULT 'waiting', cancelled INTEGER NOT NULL DEFAULT 0, failure TEXT
  );
  CREATE INDEX IF NOT EXISTS forge_work_turn ON forge_work (status, turn);
  CREATE INDEX IF NOT EXISTS forge_work_job ON forge_work (job);
  CREATE INDEX IF NOT EXISTS forge_work_pushed ON forge_work (pushed_at);
  CREATE TABLE IF NOT EXISTS forge_lineage (id TEXT PRIMARY KEY, pushes INTEGER NOT NULL);
`;
const LAST = 2 ** 50;
const RETENTION_MS = 24 * 60 * 60_000;

export function createDeliveryStore({ database }: Pick<Documents, 'database'>) {
  database.exec(SCHEMA);
  // Work that was running when the process died is delivered again.
  database.exec(`UPDATE forge_work SET status = 'waiting' WHERE status = 'running'`);

  const insert = database.prepare(
    `INSERT INTO forge_work (kind, module, event_id, job, copy, body, lineage, pushed_at, due_at, concurrency_key, concurrency_limit)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
  );
  const order = database.prepare('UPDATE forge_work SET turn = position + ? WHERE position = ?');
  // By the index of statuses, which SQLite prefers, each push would go through a whole day's finished work.
  const prune = database.prepare(
    `DELETE FROM forge_work INDEXED BY forge_work_pushed WHERE status IN ('done', 'cancelled') AND pushed_at < ?`,
  );
  // Avoid a bare `LIMIT ?`, which makes SQLite recompile the statement on every run.
  const due = database.prepare(
    `SELECT * FROM forge_work WHERE status = 'waiting' AND due_at <= ?
     AND (concurrency_key IS NULL OR concurrency_limit > (SELECT count(*) FROM forge_work AS other
       WHERE other.status = 'running' AND other.concurrency_key = forge_work.concurrency_key))
     ORDER BY turn LIMIT ? + 0`,
  );
  const read = database.prepare('SELECT * FROM forge_work WHERE position = ?');
  const mark = database.prepare('UPDATE forge_work SET status = ?, failure = ? WHERE position = ?');
  const reschedule = database.prepare(
    `UPDATE forge_work SET status = 'waiting', due_at = ?, retry = ?, attempts = attempts + 1 WHERE position = ?`,
  );
  const pushes = database.prepare(
    'INSERT INTO forge_lineage (id, pushes) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET pushes = pushes + 1 RETURNING pushes',
  );
  const prepare = cacheStatements(database);
  const queryNumber = (sql: string, ...values: (string | number)[]) => prepare(sql).get(...values)?.n;

  return {
    add(delivery: NewDelivery): void {
      prune.run(delivery.pushedAt - RETENTION_MS);
      const { lastInsertRowid } = insert.run(
        delivery.kind,
        delivery.module,
        delivery.eventId,
        delivery.job ?? null,
        delivery.duplicate ? 1 : 0,
        JSON.stringify(delivery.body),
        delivery.lineage ?? null,
        delivery.pushedAt,
        delivery.dueAt,
        delivery.concurrency?.key ?? null,
        delivery.concurrency?.limit ?? null,
      );
      order.run(delivery.last ? LAST : 0, lastInsertRowid);
    },
    due: (now: number, limit: number): Delivery[] => due.all(now, limit).map(toDelivery),
    reload(position: number): Delivery | undefined {
      const row = read.get(position);
      return row === undefined ? undefined : toDelivery(row);
    },
    start: (position: number) => void mark.run('running', null, position),
    finish: (position: number, status: 'done' | 'failed' | 'cancelled', failure?: string) =>
      void mark.run(status, failure ?? null, position),
    reschedule: (position: number, { dueAt, retry }: { dueAt: number; retry: Retry | undefined }) =>
      void reschedule.run(dueAt, retry === undefined ? null : JSON.stringify(retry), position),
    jobCounts(module: string, job: string) {
      const rows = prepare(
        'SELECT status, count(*) AS n FROM forge_work WHERE module = ? AND job = ? AND copy = 0 GROUP BY status',
      ).all(module, job);
      return new Map(rows.map((row) => [String(row.status), Number(row.n)]));
    },
    cancel(module: string, job: string): void {
      prepare('UPDATE forge_work SET cancelled = 1 WHERE module = ? AND job = ?').run(module, job);
      prepare(`UPDATE forge_work SET status = 'cancelled' WHERE module = ? AND job = ? AND status = 'waiting'`).run(
        module,
        job,
      );
    },
    pushedSince: (at: number): number =>
      Number(
        queryNumber(
          `SELECT count(*) AS n FROM forge_work WHERE pushed_at > ? AND kind = 'consumer' AND copy = 0`,
          at,
        ) ?? 0,
      ),
    /** Counts a push, and returns the total for its lineage. */
    countPush: (lineage: string): number => Number(pushes.get(lineage)?.pushes ?? 0),
    counts(): Record<string, { waiting: number; running: number; failed: number }> {
      const rows = prepare('SELECT module, status, count(*) AS n FROM forge_work GROUP BY module, status').all();
      return countsByModule(rows);
    },
    waiting: (): number => Number(queryNumber(`SELECT count(*) AS n FROM forge_work WHERE status = 'waiting'`)),
    failures: (): Failure[] =>
      prepare(`SELECT * FROM forge_work WHERE status = 'failed' ORDER BY position DESC LIMIT 100`)
        .all()
        .map((row) => {
          const { module, eventId, body, pushedAt, attempts } = toDelivery(row);
          return { module, eventId, body, pushedAt, attempts, failure: String(row.failure) };
        }),
    nextDueAt(): number | undefined {
      const next = queryNumber(`SELECT min(due_at) AS n FROM forge_work WHERE status = 'waiting'`);
      return next === null || next === undefined ? undefined : Number(next);
    },
    clear: () => database.exec('DELETE FROM forge_work; DELETE FROM forge_lineage;'),
  };
}

type Row = Record<string, unknown>;

function toDelivery(row: Row): Delivery {
  const text = (name: string) => (row[name] === null ? undefined : String(row[name]));
  const key = text('concurrency_key');
  return {
    position: Number(row.position),
    kind: row.kind === 'trigger' ? 'trigger' : 'consumer',
    module: String(row.module),
    eventId: String(row.event_id),
    job: text('job'),
    body: JSON.parse(String(row.body)),
    lineage: text('lineage'),
    pushedAt: Number(row.pushed_at),
    dueAt: Number(row.due_at),
    attempts: Number(row.attempts),
    retry: row.retry === null ? undefined : JSON.parse(String(row.retry)),
    concurrency: key === undefined ? undefined : { key, limit: Number(row.concurrency_limit) },
    cancelled: Number(row.cancelled) === 1,
  };
}

function countsByModule(rows: readonly Row[]) {
  const counts: Record<string, { waiting: number; running: number; failed: number }> = {};
  for (const row of rows) {
    const module = String(row.module);
    const count = counts[module] ?? { waiting: 0, running: 0, failed: 0 };
    counts[module] = count;
    if (row.status === 'waiting' || row.status === 'running' || row.status === 'failed')
      count[row.status] = Number(row.n);
  }
  return counts;
}

/** Applies an injected fault to a delivery: duplicated, delayed, lost, or moved to the end of the queue. */
export function applyFault(faults: Faults, at: string, delivery: NewDelivery): NewDelivery[] {
  const fault = faults.take(at, ['duplicate', 'reorder', 'delay', 'lost']);
  switch (fault?.kind) {
    case 'duplicate':
      return [delivery, { ...delivery, duplicate: true }];
    case 'lost':
      return [];
    case 'reorder':
      return [{ ...delivery, last: true }];
    case 'delay':
      return [{ ...delivery, dueAt: delivery.dueAt + fault.delayMs }];
    default:
      return [delivery];
  }
}
