import { createHash } from 'node:crypto';
import type { EntityPage, EntityQuery, EntityWrite, Store } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import { type Instant, isExternal, type PersonId, toPersonId } from '../../base/shared/brand';
import { ConflictError } from '../../base/shared/errors';
import { withoutNewer } from '../../base/shared/newer-rows';
import { NEVER } from '../../base/time/instant';
import { hasOnlyOldMessage } from '../core/cut-off';
import { isFailedWrite } from '../core/failures/failed-writes';
import { requestKey } from '../core/keys';
import {
  awaitsReport,
  isInOutbox,
  isMissedEvent,
  type ListRef,
  type Notification,
  ownTopicOf,
  type PlannedNotification,
  type Status,
} from '../core/model';
import { nextDueAt } from '../core/next-action';
import type { ReaderGroup } from '../core/notifier';
import { WHEN_CONNECTED } from '../core/progress';
import { isUnsent } from '../core/quiet';
import { IN_OUTBOX } from './due';
import { parseRow, STORED_REQUEST_KIND, toStoredKind } from './row-schema';

/**
 * Stores notifications, one row each, and finds them by key or through the indexes of the entity `notification`.
 * `toWrite` computes the indexed attributes, and `row-schema.ts` reads a stored row.
 */

/** The index `by-inbox` splits a person's rows into those that they can still respond to (`asks`), and the rest. */
const OPEN = 'open';
const DONE = 'done';
/** Digests and lists are kept apart, because their rows would crowd a person's decisions out of `DONE`. */
const DIGESTS = 'digests';
/** Each webhook has two lists in the inbox index, so that new events never wait behind events that keep failing. */
export const OUTBOXES = { fresh: 'unsent', tried: 'retried' } as const;
/** A third list has the events that a webhook missed, so that they can be counted without reading the others. */
export const MISSED_EVENTS = 'missed';
/** Reading a person's inbox stops after this many requests. */
const MAX_INBOX_ROWS = 1_000;
/** What the index by recipient holds for channel messages and for writes on the subject. */
export const NO_RECIPIENT = 'nobody';

/**
 * The key is derived from the planned notification, so planning it twice finds the same row. It is also the token on
 * the message's buttons. It starts with the record's ID, so that one read can load both row and record, and it doesn't
 * reveal the person.
 */
export function notificationKey(record: string, planned: PlannedNotification): string {
  const { kind, step, recipient, round, topic, isCopy } = planned;
  // A list's row must be found by its record alone.
  const reader = kind === 'list' ? undefined : recipient;
  const identity = [record, toStoredKind(kind), step, reader ?? '', round, topic ?? '', ...(isCopy ? ['copy'] : [])];
  const digest = createHash('sha256').update(JSON.stringify(identity));
  return `${record}:${digest.digest('hex').slice(0, 24)}`;
}

/** Parses the rows of a list, which goes on without those in a newer format. */
const parseListed = (rows: EntityPage['rows']): Notification[] =>
  withoutNewer(rows, ({ key, value }) => parseRow(key, value));

export function createNotificationStore(store: Store) {
  const ref = (key: string) => ({ entity: 'notification' as const, key });

  /** Missing rows are left out. */
  async function loadAll(keys: readonly string[]): Promise<readonly Notification[]> {
    const found = await store.getMany(keys.map(ref));
    return keys.flatMap((key) => (found.has(key) ? [parseRow(key, found.get(key))] : []));
  }

  return {
    ref,
    parse: parseRow,
    parseListed,

    /** The distinct references to these rows, for a batch read. */
    refsTo: (record: string, all: readonly PlannedNotification[]) =>
      [...new Set(all.map((planned) => notificationKey(record, planned)))].map(ref),

    /** Finds rows in values that were loaded with `refsTo`. */
    existing: (record: string, values: ReadonlyMap<string, unknown>) => (planned: PlannedNotification) => {
      const key = notificationKey(record, planned);
      return values.has(key) ? parseRow(key, values.get(key)) : undefined;
    },

    async load(key: string): Promise<Notification | undefined> {
      const value = await store.getEntity('notification', key);
      return value === undefined ? undefined : parseRow(key, value);
    },

    loadAll,

    /** Like `loadAll`, for a list. Also leaves out rows in a newer format. */
    async loadListed(keys: readonly string[]): Promise<readonly Notification[]> {
      const found = await store.getMany(keys.map(ref));
      return parseListed(keys.filter((key) => found.has(key)).map((key) => ({ key, value: found.get(key) })));
    },

    /** The reader's unsent rows of one kind that were created since `from`. The index can lag, so each is read again. */
    async loadUnsent(list: ListRef, from: Instant): Promise<readonly Notification[]> {
      const keys = new Set<string>();
      for (const inbox of [OPEN, DONE]) {
        const query = { entity: 'notification', index: 'by-inbox', partition: [list.reader, inbox] } as const;
        for await (const page of queryPages(store, { ...query, range: { from, to: NEVER } })) {
          const found = parseListed(page);
          for (const { key } of found.filter((row) => belongsToList(row, list) && isUnsent(row))) keys.add(key);
        }
      }
      return loadAll([...keys]);
    },

    /** A record's notices. The index can lag, so each is read again, along with the `expected` ones. */
    async loadNotices(record: string, expected: readonly PlannedNotification[]): Promise<readonly Notification[]> {
      const keys = new Set(expected.map((planned) => notificationKey(record, planned)));
      for await (const page of queryPages(store, { entity: 'notification', index: 'by-key', prefix: `${record}:` }))
        for (const { key, value } of page) if (parseRow(key, value).kind === 'notice') keys.add(key);
      return loadAll([...keys]);
    },

    /** Loads the existing requests to the people of a record's steps. */
    async loadRequests(
      record: string,
      steps: readonly Pick<ReaderGroup, 'readers'>[],
    ): Promise<(step: number, to: PersonId) => Notification | undefined> {
      const keys = new Map(
        steps.flatMap(({ readers }, step) =>
          [...readers].map(([recipient, round]) => {
            const key = notificationKey(record, requestKey({ step, recipient, round }));
            return [`${step}:${recipient}`, key] as const;
          }),
        ),
      );
      const found = await store.getMany([...keys.values()].map(ref));
      return (step, to) => {
        const key = keys.get(`${step}:${to}`);
        return key !== undefined && found.has(key) ? parseRow(key, found.get(key)) : undefined;
      };
    },

    /** A person's open requests, newest first. The index can lag, so callers must check each one against its record. */
    async loadOpenRequests(recipient: PersonId): Promise<readonly Notification[]> {
      const requests: Notification[] = [];
      const newest = {
        entity: 'notification',
        index: 'by-inbox',
        partition: [recipient, OPEN],
        descending: true,
      } as const;
      for await (const page of queryPages(store, newest)) {
        requests.push(...parseListed(page));
        if (requests.length >= MAX_INBOX_ROWS) break;
      }
      return requests;
    },

    /**
     * The records behind one page of a person's notifications, newest first. Covers only notifications that need no
     * response.
     */
    async listDoneRecords(
      recipient: PersonId,
      limit: number,
      cursor?: string,
    ): Promise<{ records: readonly string[]; cursor?: string }> {
      const newest = { entity: 'notification', index: 'by-inbox', descending: true } as const;
      const page = await store.query({ ...newest, partition: [recipient, DONE], limit, cursor });
      return { records: parseListed(page.rows).map(({ record }) => record), cursor: page.cursor };
    },

    create: (notification: Notification) =>
      store.createEntity('notification', notification.key, toWrite(notification).value),

    /** Throws unless the row exists afterwards: a conflict alone does not prove that another write succeeded. */
    async ensure(notification: Notification): Promise<void> {
      const { entity, key, value } = toWrite(notification);
      if ((await store.createEntity(entity, key, value)) === 'created') return;
      if ((await store.getEntity(entity, key)) === undefined)
        throw new ConflictError(`notification ${key} is not stored`);
    },

    /** Writes the next version of a row. Returns undefined if another invocation wrote it first. */
    async replace(next: Notification, along: readonly EntityWrite[] = []): Promise<Notification | undefined> {
      const nextVersion = { ...next, version: next.version + 1 };
      const outcome = await store.commit([{ ...toWrite(nextVersion), ifVersion: next.version }, ...along]);
      return outcome === 'committed' ? nextVersion : undefined;
    },

    /** Newest first. */
    async list({ status, cursor, limit }: { status?: Status; cursor?: string; limit: number }) {
      const query: EntityQuery = {
        entity: 'notification',
        ...(status === undefined ? { index: 'by-time' } : { index: 'by-status', partition: [status] }),
        descending: true,
        limit,
        ...(cursor === undefined ? {} : { cursor }),
      };
      const page = await store.query(query);
      return { rows: parseListed(page.rows), cursor: page.cursor };
    },
  };
}

function belongsToList(row: Notification, list: ListRef): boolean {
  if (row.kind !== list.kind) return false;
  if (row.kind !== 'notice') return true;
  // Notices have a list for each topic. The list without a topic is that of overdue notices.
  if (row.isHandover) return list.topic === 'handover';
  return ownTopicOf(row) === (list.topic ?? 'overdue');
}

/** The account in whose "My work" this write may add or remove a task. */
export function inboxOwnerOf({ entity, value }: EntityWrite): string | undefined {
  if (entity !== 'notification') return undefined;
  const { recipient, kind: storedKind, isKept, asks } = Object(value.data);
  if (storedKind === 'list') return undefined;
  // A request, or a notice that is kept up to date, may have been a task until this write.
  const isOrWasTask = asks === true || storedKind === STORED_REQUEST_KIND || isKept === true;
  if (!isOrWasTask || typeof recipient !== 'string') return undefined;
  return isExternal(toPersonId(recipient)) ? undefined : recipient;
}

export function toWrite(notification: Notification): EntityWrite {
  const { key, version, createdAt, record, misdelivered, ...rest } = notification;
  return {
    entity: 'notification',
    key,
    value: {
      version,
      createdAt,
      status: rest.progress.status,
      // The topic of a webhook event is the webhook's ID.
      recipient: (rest.kind === 'webhook' ? rest.topic : rest.recipient) ?? NO_RECIPIENT,
      inbox: inboxPartitionOf(notification),
      step: `${record}#${rest.step}`,
      dueAt: dueAtOf(notification),
      // `approvalId` is the stored name for the ID of any record.
      data: { v: 4, ...rest, kind: toStoredKind(rest.kind), approvalId: record, astray: misdelivered },
    },
  };
}

/** When the sweep picks the row up. A failure that hasn't been reported yet is due at once. */
function dueAtOf(row: Notification): number {
  if (isInOutbox(row)) return IN_OUTBOX;
  if (awaitsReport(row)) return row.createdAt;
  if (hasOnlyOldMessage(row)) return WHEN_CONNECTED;
  // A failed action has no next operation, but Baton comes back to it: see `failures/recovery.ts`.
  return nextDueAt(row) ?? (isFailedWrite(row) ? row.retryAt : NEVER);
}

function inboxPartitionOf(row: Notification): string {
  if (isInOutbox(row)) return row.attempts === 0 ? OUTBOXES.fresh : OUTBOXES.tried;
  if (isMissedEvent(row)) return MISSED_EVENTS;
  if (row.kind === 'digest' || row.kind === 'list') return DIGESTS;
  return row.asks ? OPEN : DONE;
}

export type NotificationStore = ReturnType<typeof createNotificationStore>;
