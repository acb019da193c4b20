import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { queryPages } from '../../base/ledger/paging';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/ledger/schema-parts';
import type { EntityQuery, EntityWrite, Store } from '../../base/ports';
import {
  type Instant,
  isExternal,
  type PersonId,
  toAccountId,
  toPersonId,
  toSlackTeamId,
  toSlackUserId,
} from '../../base/shared/brand';
import { ConflictError } from '../../base/shared/errors';
import { readOrThrow } from '../../base/shared/parse';
import { NEVER } from '../../base/time/instant';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';
import { requestKey } from '../core/keys';
import { ROUTES } from '../core/mechanism';
import {
  awaitsReport,
  isInOutbox,
  KINDS,
  LIST_KINDS,
  LIST_TOPICS,
  type ListRef,
  type Notification,
  OPERATIONS,
  ownTopicOf,
  type PlannedNotification,
  type Status,
} from '../core/model';
import { nextDueAt } from '../core/next-action';
import type { ReaderGroup } from '../core/notifier';
import { isUnsent } from '../core/quiet';
import { IN_OUTBOX } from './due';

const OPEN = 'open';
const DONE = 'done';
/** Digests and lists are kept apart, because their rows would crowd a person's decisions out of `DONE`. */
const DIGESTS = 'digests';
/** Each webhook has two lists in the inbox index, so that new events never wait behind events that keep failing. */
export const OUTBOXES = { fresh: 'unsent', tried: 'retried' } as const;
/** Reading a person's inbox stops after this many requests. */
const MAX_INBOX_ROWS = 1_000;
/**
 * The stored name of the kind `request`. It must not change: row keys, and thus the buttons of sent messages, are
 * derived from it.
 */
const REQUEST = 'approval-request';

export const kind = z.pipe(
  z.enum([...KINDS, REQUEST]),
  z.transform((each) => (each === REQUEST ? 'request' : each)),
);
const toStoredKind = (each: PlannedNotification['kind']) => (each === 'request' ? REQUEST : each);
const reason = anyText;
const posted = z.object({ channel: anyText, ts: anyText });
const posting = { team: z.pipe(anyText, z.transform(toSlackTeamId)), posted: z.optional(posted) };
const direct = z.object({ ...posting, user: z.pipe(anyText, z.transform(toSlackUserId)) });
const inChannel = z.object({
  ...posting,
  channel: z.object({ id: anyText, name: anyText }),
  thread: optionalText,
});
const accounts = z.array(z.pipe(anyText, z.transform(toAccountId)));
const transcript = z.object({
  text: z.array(z.union([anyText, z.object({ person: anyText })])),
  isCut: optionalTrue,
  isMention: optionalTrue,
  listed: z.optional(z.array(anyText)),
  mentioned: z.optional(accounts),
});
// Built on first use, because a form opens without reading a notification.
const data = z.lazy(() =>
  z.object({
    v: z.literal(1),
    kind,
    approvalId: anyText,
    subjectKey: anyText,
    step: anyNumber,
    recipient: z.optional(z.pipe(anyText, z.transform(toPersonId))),
    round: anyNumber,
    topic: optionalText,
    isKept: optionalTrue,
    isCopy: optionalTrue,
    isOneOfMany: optionalTrue,
    isDaily: optionalTrue,
    route: z.optional(z.enum(ROUTES)),
    mailRefused: z.optional(reason),
    directly: z.optional(reason),
    hidden: optionalTrue,
    isAccessUnknown: optionalTrue,
    outside: optionalTrue,
    cause: z.optional(z.object({ at: anyNumber, correlation: anyText })),
    updateCause: optionalText,
    retries: optionalNumber,
    rateLimits: optionalNumber,
    asks: z.boolean(),
    progress: z.discriminatedUnion('status', [
      z.object({ status: z.literal('pending'), fallback: z.optional(reason) }),
      z.object({ status: z.enum(['sent', 'updated']) }),
      z.object({ status: z.literal('fallen-back'), reason }),
      z.object({ status: z.enum(['suppressed', 'dead']), reason, fallback: z.optional(reason) }),
    ]),
    explanation: optionalText,
    slackExplanation: optionalText,
    failure: optionalLazy(() =>
      z.object({
        round: anyNumber,
        recipient: z.optional(z.pipe(anyText, z.transform(toPersonId))),
        reason,
        fallback: z.optional(reason),
        explanation: optionalText,
        mark: optionalText,
      }),
    ),
    reported: optionalLazy(() =>
      z.object({
        at: anyNumber,
        asks: z.boolean(),
        held: z.optional(accounts),
        mark: optionalText,
        concernsNoOne: optionalTrue,
      }),
    ),
    attempts: anyNumber,
    retryAt: anyNumber,
    waitsFor: z.optional(reason),
    listTries: optionalNumber,
    goesAlone: optionalTrue,
    list: optionalLazy(() => z.object({ size: anyNumber, posted: z.optional(posted) })),
    listedIn: optionalText,
    lines: optionalLazy(() =>
      z.object({
        kind: z.enum(LIST_KINDS),
        topic: z.optional(z.enum(LIST_TOPICS)),
        appId: anyText,
        members: z.array(z.tuple([anyText, z.boolean()])),
      }),
    ),
    slack: z.optional(z.union([direct, inChannel])),
    astray: optionalTrue,
    mayHaveCopy: optionalTrue,
    former: z.optional(z.array(direct)),
    lost: z.optional(z.array(posted)),
    asking: optionalNumber,
    replaced: z.optional(z.object({ ts: anyText, by: anyText })),
    isResolved: optionalTrue,
    audience: optionalLazy(() => z.object({ members: accounts, others: accounts })),
    webhook: optionalLazy(() =>
      z.object({
        name: anyText,
        type: anyText,
        subject: z.object({ kind: z.enum(SUBJECT_KINDS), id: anyText, container: anyText }),
        data: z.record(anyText, z.unknown()),
        isDeleted: optionalTrue,
      }),
    ),
    shown: anyNumber,
    wanted: anyNumber,
    digest: optionalText,
    redraw: z.optional(z.enum(['owed', 'begun', 'after-click'])),
    claim: z.optional(z.object({ doing: z.enum(OPERATIONS), until: anyNumber })),
    sent: z.optional(z.object({ ...transcript.shape, at: anyNumber, attempts: anyNumber })),
    shadow: z.optional(transcript),
    updatedAt: optionalNumber,
    revealedAt: optionalNumber,
    unanswered: optionalTrue,
    isOwedInSlack: optionalTrue,
    isDismissed: optionalTrue,
    replayed: z.optional(z.object({ at: anyNumber, by: anyText })),
  }),
);
const row = z.object({ version: anyNumber, createdAt: anyNumber, data });

/**
 * The key is derived from the planned notification, so planning it twice finds the same row. It is also the token on
 * the message's buttons. It starts with the record's ID, so that one read can load both row and record, and it doesn't
 * reveal the person.
 */
export function notificationKey(record: string, planned: PlannedNotification): string {
  const { kind: each, step, recipient, round, topic, isCopy } = planned;
  // A list's row must be found by its record alone.
  const reader = each === 'list' ? undefined : recipient;
  const name = [record, toStoredKind(each), step, reader ?? '', round, topic ?? '', ...(isCopy ? ['copy'] : [])];
  const digest = createHash('sha256').update(JSON.stringify(name));
  return `${record}:${digest.digest('hex').slice(0, 24)}`;
}

export function createNotificationStore(store: Store) {
  const ref = (key: string) => ({ entity: 'notification' as const, key });

  /** Missing rows are left out. */
  async function loadAll(keys: readonly string[]): Promise<readonly Notification[]> {
    const found = await store.getMany(keys.map(ref));
    return keys.flatMap((key) => (found.has(key) ? [parseRow(key, found.get(key))] : []));
  }

  return {
    ref,
    parse: (key: string, value: unknown) => parseRow(key, value),

    /** The distinct references to these rows, for a batch read. */
    refsTo: (record: string, all: readonly PlannedNotification[]) =>
      [...new Set(all.map((each) => notificationKey(record, each)))].map(ref),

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

    /** The reader's unsent rows of one kind that were created since `from`. The index can lag, so each is read again. */
    async loadUnsent(list: ListRef, from: Instant): Promise<readonly Notification[]> {
      const keys = new Set<string>();
      for (const inbox of [OPEN, DONE]) {
        const query = { entity: 'notification', index: 'by-inbox', partition: [list.reader, inbox] } as const;
        for await (const page of queryPages(store, { ...query, range: { from, to: NEVER } })) {
          const found = page.map(({ key, value }) => parseRow(key, value));
          for (const { key } of found.filter((each) => isOfList(each, list) && isUnsent(each))) keys.add(key);
        }
      }
      return loadAll([...keys]);
    },

    /** A record's notices. The index can lag, so each is read again, along with the `expected` ones. */
    async loadNotices(record: string, expected: readonly PlannedNotification[]): Promise<readonly Notification[]> {
      const keys = new Set(expected.map((each) => notificationKey(record, each)));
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
      const asked: Notification[] = [];
      const newest = {
        entity: 'notification',
        index: 'by-inbox',
        partition: [recipient, OPEN],
        descending: true,
      } as const;
      for await (const page of queryPages(store, newest)) {
        asked.push(...page.map(({ key, value }) => parseRow(key, value)));
        if (asked.length >= MAX_INBOX_ROWS) break;
      }
      return asked;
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
      return { records: page.rows.map(({ key, value }) => parseRow(key, value).record), cursor: page.cursor };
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
      const moved = { ...next, version: next.version + 1 };
      const outcome = await store.commit([{ ...toWrite(moved), ifVersion: next.version }, ...along]);
      return outcome === 'committed' ? moved : undefined;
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
      return { rows: page.rows.map(({ key, value }) => parseRow(key, value)), cursor: page.cursor };
    },
  };
}

const isOfList = (each: Notification, list: ListRef): boolean =>
  each.kind === list.kind && (each.kind !== 'notice' || ownTopicOf(each) === (list.topic ?? 'overdue'));

/** The account in whose "My work" this write may add or remove a task. */
export function inboxOwnerOf({ entity, value }: EntityWrite): string | undefined {
  if (entity !== 'notification') return undefined;
  const { recipient, kind: stored, isKept, asks } = Object(value.data);
  const mayHaveAsked = stored !== 'list' && (asks === true || stored === REQUEST || isKept === true);
  return mayHaveAsked && typeof recipient === 'string' && !isExternal(toPersonId(recipient)) ? recipient : undefined;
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
      recipient: (rest.kind === 'webhook' ? rest.topic : rest.recipient) ?? 'nobody',
      inbox: listOf(notification),
      step: `${record}#${rest.step}`,
      dueAt: dueAtOf(notification),
      data: { v: 1, ...rest, kind: toStoredKind(rest.kind), approvalId: record, astray: misdelivered },
    },
  };
}

function dueAtOf(each: Notification): number {
  if (isInOutbox(each)) return IN_OUTBOX;
  return awaitsReport(each) ? each.createdAt : (nextDueAt(each) ?? NEVER);
}

function listOf(each: Notification): string {
  if (isInOutbox(each)) return each.attempts === 0 ? OUTBOXES.fresh : OUTBOXES.tried;
  if (each.kind === 'digest' || each.kind === 'list') return DIGESTS;
  return each.asks ? OPEN : DONE;
}

function parseRow(key: string, value: unknown): Notification {
  const { version, createdAt, data: stored } = readOrThrow(row, value, `stored notification ${key}`);
  const { v: _, approvalId: record, astray: misdelivered, isKept, ...rest } = stored;
  // Rows from earlier versions have no `isKept`, so it is derived from the topic.
  return { key, version, createdAt, ...rest, record, misdelivered, isKept: isKept ?? legacyIsKept(stored.topic) };
}

const legacyIsKept = (topic: string | undefined) => (topic === 'vote-turn' ? true : undefined);

export type NotificationStore = ReturnType<typeof createNotificationStore>;
