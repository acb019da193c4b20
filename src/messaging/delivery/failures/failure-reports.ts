import * as z from 'zod/mini';
import { keyPart } from '../../../base/ledger/document';
import type { Clock, Store } from '../../../base/ports';
import { type AccountId, isExternal, isFormer } from '../../../base/shared/brand';
import { HOUR_MS } from '../../../base/shared/durations';
import { detailsOf, isMissed, isMissedRequest } from '../../core/failure';
import { awaitsReport, type Notification, type PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { type NotificationStore, notificationKey } from '../store';

type Deps = { clock: Clock; store: Pick<Store, 'getMany' | 'setMany'>; notifications: NotificationStore };

type Reports = {
  readonly notices: readonly PlannedNotification[];
  /** Call it once the notices are stored. Until then, the failed rows stay due. */
  markReported(): Promise<void>;
};

/** A person gets notices about this many records an hour. The rest follow in one bundle. */
const RECORDS_PER_HOUR = 3;
const notifiedRecords = z.array(z.string());

/** Plans the notices about the rows that have failed since they were last reported. */
export async function planFailureReports(
  deps: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
  unconfirmed: ReadonlySet<string>,
): Promise<Reports> {
  const { clock, notifications } = deps;
  const failed = delivered.flatMap((row) =>
    row !== undefined && (awaitsReport(row) || mayMatterNow(row)) ? [row] : [],
  );
  const judgments = await Promise.all(
    failed.map(async (row) => {
      const mark = await snapshot.describeWrongMark?.(row);
      // If the reader has just been given access, no notice about access reports this failure.
      const judged: Notification = unconfirmed.has(row.key) ? { ...row, isAccessUnknown: true } : row;
      return { row, mark, notices: await planNotices(judged, snapshot, mark) };
    }),
  );
  const reports = judgments.filter(({ row, notices }) => awaitsReport(row) || notices.length > 0);
  // Several rows may share a notice.
  const distinct = new Map(
    reports.flatMap(({ notices }) => notices.map((each) => [notificationKey(snapshot.record, each), each])),
  );
  const flooded = await countTowardLimits(deps, snapshot.record, [...distinct.values()]);
  return {
    notices: [...distinct.values()].filter(({ recipient }) => !flooded.includes(recipient)),
    async markReported() {
      for (const { row, mark, notices } of reports) {
        const held = flooded.filter((reader) => notices.some(({ recipient }) => recipient === reader));
        // If this write loses a race, the row stays due and the sweep marks it.
        await notifications.replace({
          ...row,
          reported: {
            at: clock.now(),
            asks: row.asks,
            held: held.length > 0 ? held : undefined,
            mark,
            concernsNoOne: (row.asks && notices.length === 0) || undefined,
          },
        });
      }
    },
  };
}

/** The record may have come to depend on the reader, for example if a delegate has been given a seat of their own. */
const mayMatterNow = (row: Notification): boolean => isMissedRequest(row) && row.reported?.concernsNoOne === true;

type Notice = PlannedNotification & { readonly recipient: AccountId };

/** A notice about a failure causes no further notice. If it fails too, the contacts' daily summary reports it. */
async function planNotices(row: Notification, snapshot: Snapshot, mark?: string): Promise<readonly Notice[]> {
  if (!isMissed(row) || row.failure !== undefined) return [];
  return ((await snapshot.planFailureNotices?.(row, mark)) ?? []).flatMap(({ recipient, ...notice }) =>
    recipient === undefined || recipient === row.recipient || isExternal(recipient) || isFormer(recipient)
      ? []
      : [{ ...notice, recipient, failure: { ...detailsOf(row), mark } }],
  );
}

/**
 * Counts the record toward each reader's limit, and returns the readers who are over it. At worst, a race lets an extra
 * notice through.
 */
async function countTowardLimits(
  { clock, store, notifications }: Deps,
  record: string,
  notices: readonly Notice[],
): Promise<readonly AccountId[]> {
  if (notices.length === 0) return [];
  const hour = Math.floor(clock.now() / HOUR_MS);
  const keyOf = (reader: AccountId): string => `failure-notices:${hour}:${keyPart(reader)}`;
  const readers = [...new Set(notices.map(({ recipient }) => recipient))];
  const values = await store.getMany([
    ...notifications.refsTo(record, notices),
    ...readers.map((each) => ({ key: keyOf(each) })),
  ]);
  const recordsOf = (reader: AccountId): readonly string[] =>
    notifiedRecords.safeParse(values.get(keyOf(reader))).data ?? [];
  const hasNews = (reader: AccountId): boolean =>
    notices.some((each) => each.recipient === reader && !values.has(notificationKey(record, each)));

  const uncounted = readers.filter((each) => hasNews(each) && !recordsOf(each).includes(record));
  const counted = uncounted.filter((each) => recordsOf(each).length < RECORDS_PER_HOUR);
  const entries = counted.map((each) => ({ key: keyOf(each), value: [...recordsOf(each), record] }));
  if (entries.length > 0) await store.setMany(entries, HOUR_MS / 1_000);
  return uncounted.filter((each) => !counted.includes(each));
}
