import * as z from 'zod/mini';
import type { Clock, Store } from '../../../base/ports';
import { keyPart } from '../../../base/runtime/document';
import { type AccountId, isExternal, isFormer } from '../../../base/shared/brand';
import { HOUR_MS } from '../../../base/shared/durations';
import { inSequence } from '../../../base/shared/parallel';
import { isFailedWrite, nextTryAt } from '../../core/failures/failed-writes';
import { detailsOf, isMissed, isMissedRequest, mayGetNotices } from '../../core/failures/failure';
import { awaitsReport, type Notification, type PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { type NotificationStore, notificationKey } from '../store';

/**
 * When a notification fails on every route, the people who can act on that get a notice. The engine says who they are.
 * The failed row then records in `reported` that this was done.
 */

type Deps = { clock: Clock; store: Pick<Store, 'getMany' | 'setMany'>; notifications: NotificationStore };

type Reports = {
  readonly notices: readonly PlannedNotification[];
  /** Call it once the notices are stored. Until then, the failed rows stay due. */
  markReported(): Promise<void>;
};

type Notice = PlannedNotification & { readonly recipient: AccountId };

/** `mark` describes anything misleading that the failure left on the subject, such as a label that should be gone. */
type Report = { readonly row: Notification; readonly mark: string | undefined; readonly notices: readonly Notice[] };

/** A person gets notices about this many records an hour. The rest follow in one bundle. */
const RECORDS_PER_HOUR = 3;
const notifiedRecords = z.array(z.string());

/**
 * Plans the notices about the rows that have failed since they were last reported. `unconfirmed` has the keys of the
 * requests that hid their subject, but whose readers may have access after all.
 */
export async function planFailureReports(
  deps: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
  unconfirmed: ReadonlySet<string>,
): Promise<Reports> {
  const failed = delivered
    .filter((row) => row !== undefined)
    .filter((row) => awaitsReport(row) || mayMatterNow(row) || hasFailedAgain(row));
  const marked = await Promise.all(failed.map(async (row) => ({ row, mark: await snapshot.describeWrongMark?.(row) })));
  // One at a time, and wrong marks first, because the engine leaves out a notice that an earlier one covers.
  const wrongMarksFirst = marked.toSorted((first, second) => Number(!first.mark) - Number(!second.mark));
  const candidates = await inSequence(wrongMarksFirst, (failure) => planReport(failure, snapshot, unconfirmed));
  const reports = candidates.filter(
    ({ row, mark, notices }) => awaitsReport(row) || notices.length > 0 || mark !== row.reported?.mark,
  );

  // Several rows may share a notice.
  const allNotices = reports.flatMap(({ notices }) => notices);
  const distinctNotices = [
    ...new Map(allNotices.map((notice) => [notificationKey(snapshot.record, notice), notice])).values(),
  ];
  const readersOverLimit = await countTowardLimits(deps, snapshot.record, distinctNotices);
  return {
    notices: distinctNotices.filter(({ recipient }) => !readersOverLimit.includes(recipient)),
    async markReported() {
      for (const report of reports) await storeReport(deps, report, readersOverLimit);
    },
  };
}

/**
 * A failed request about which there was no one to tell is looked at again. The record may depend on its reader by now,
 * for example if a delegate has been given a seat of their own.
 */
const mayMatterNow = (row: Notification): boolean => isMissedRequest(row) && row.reported?.concernsNoOne === true;

/** Each try of a write can meet another obstacle, or find that its mark has stopped being wrong. */
const hasFailedAgain = (row: Notification): boolean =>
  isFailedWrite(row) && row.claim === undefined && row.waitsFor === undefined;

async function planReport(
  { row, mark }: Omit<Report, 'notices'>,
  snapshot: Snapshot,
  unconfirmed: ReadonlySet<string>,
): Promise<Report> {
  // Missing access has a notice of its own. None was sent for an unconfirmed row, so its failure is reported here.
  const failedRow: Notification = unconfirmed.has(row.key) ? { ...row, isAccessUnknown: true } : row;
  return { row, mark, notices: await planNotices(failedRow, snapshot, mark) };
}

/** A notice about a failure causes no further notice. If it fails too, the contacts' daily summary reports it. */
async function planNotices(row: Notification, snapshot: Snapshot, mark?: string): Promise<readonly Notice[]> {
  const isFailureNotice = row.failure !== undefined;
  if (!isMissed(row) || isFailureNotice) return [];
  const planned = (await snapshot.planFailureNotices?.(row, mark)) ?? [];
  if (!mayGetNotices(row)) return [];
  return planned.flatMap(({ recipient, ...notice }) => {
    const hasAccount = recipient !== undefined && !isExternal(recipient) && !isFormer(recipient);
    if (!hasAccount || recipient === row.recipient) return [];
    return [{ ...notice, recipient, failure: notice.failure ?? { ...detailsOf(row), mark } }];
  });
}

/** If this write loses a race, the row stays due and the sweep marks it. */
async function storeReport(
  { clock, notifications }: Deps,
  { row, mark, notices }: Report,
  readersOverLimit: readonly AccountId[],
): Promise<void> {
  const heldForBundle = readersOverLimit.filter((reader) => notices.some(({ recipient }) => recipient === reader));
  const at = clock.now();
  const mayConcernSomeoneLater = row.asks || isFailedWrite(row);
  const newReport = {
    at,
    asks: row.asks,
    held: heldForBundle.length > 0 ? heldForBundle : undefined,
    concernsNoOne: (mayConcernSomeoneLater && notices.length === 0) || undefined,
  };
  const earlierReport = awaitsReport(row) || notices.length > 0 ? undefined : row.reported;
  const reportedRow = { ...row, reported: { ...(earlierReport ?? newReport), mark } };
  // A wrong mark is tried sooner, and a new failure has its own 30 days.
  const retryAt = isFailedWrite(row) ? Math.min(row.retryAt, nextTryAt(reportedRow, at)) : row.retryAt;
  await notifications.replace({ ...reportedRow, retryAt });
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
  const counterKeyOf = (reader: AccountId): string => `failure-notices:${hour}:${keyPart(reader)}`;
  const readers = [...new Set(notices.map(({ recipient }) => recipient))];
  const values = await store.getMany([
    ...notifications.refsTo(record, notices),
    ...readers.map((reader) => ({ key: counterKeyOf(reader) })),
  ]);
  const recordsThisHour = (reader: AccountId): readonly string[] =>
    notifiedRecords.safeParse(values.get(counterKeyOf(reader))).data ?? [];
  const hasNewNotice = (reader: AccountId): boolean =>
    notices.some((notice) => notice.recipient === reader && !values.has(notificationKey(record, notice)));

  const uncounted = readers.filter((reader) => hasNewNotice(reader) && !recordsThisHour(reader).includes(record));
  const withinLimit = uncounted.filter((reader) => recordsThisHour(reader).length < RECORDS_PER_HOUR);
  const entries = withinLimit.map((reader) => ({
    key: counterKeyOf(reader),
    value: [...recordsThisHour(reader), record],
  }));
  if (entries.length > 0) await store.setMany(entries, HOUR_MS / 1_000);
  return uncounted.filter((reader) => !withinLimit.includes(reader));
}
