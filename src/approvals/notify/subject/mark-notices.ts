import type { Ports } from '../../../base/ports';
import { toApprovalId } from '../../../base/shared/brand';
import { list } from '../../../base/shared/format';
import { markOutOfDate } from '../../../messaging/core/clicked';
import { ALREADY_MADE, isFailedWrite } from '../../../messaging/core/failures/failed-writes';
import { detailsOf, mayGetNotices } from '../../../messaging/core/failures/failure';
import {
  type FailureDetails,
  type Notification,
  ownTopicOf,
  type PlannedNotification,
  type Reason,
} from '../../../messaging/core/model';
import { isUnreachable } from '../../../messaging/core/next-action';
import type { Snapshot } from '../../../messaging/core/notifier';
import { revive } from '../../../messaging/core/progress';
import { recordOfToken } from '../../../messaging/delivery/due';
import { loadStateNotices } from '../../../messaging/delivery/sending/state-notices';
import { type NotificationStore, notificationKey } from '../../../messaging/delivery/store';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { isSameObstacle } from '../../../site/subjects/core/writes/obstacles';
import { effectsOf, isDeleted, isTrial } from '../../core/approval';
import type { Approval } from '../../core/model';
import { hasActionEnded } from '../../core/verdict/action-end';
import { isLabelMark } from '../../core/verdict/label-state';
import { voidReasonOf } from '../../core/verdict/verdict';
import { createApprovalQueries } from '../../store/store';
import { createSubjectIndex, type RefusedWrite } from '../../store/subject-index';
import { actionIndex, actionKey, failedWriteOf, isMarkWrite, LABELS_WRITE, PROPERTY_WRITE } from '../keys';
import { isDone } from '../planning/notice-ends';
import { retryRefusedWrites, toRefusedWrite } from './refused-writes';

/**
 * One obstacle stops all marks of a subject, in all its approvals, and people should read of it once. So the first
 * refused mark claims the notice in the subject's entry. If that notice ends while another mark is still refused, that
 * mark claims a new one at its next try. A mark that turns wrong is news, so only another warning covers it.
 */

type Deps = Pick<Ports, 'store' | 'wait' | 'clock' | 'queue'> & { notifications: NotificationStore };

type Source = { readonly approval: Approval; readonly snapshot: Snapshot };

/** The marks that a copy has inherited belong to no `approval` of its own. */
type MarkSource = { readonly subject: SubjectKey; readonly snapshot: Snapshot; readonly approval?: Approval };

/** `mark` is set if the failure has left a mark that wrongly says "approved". */
type Failure = { readonly row: Notification; readonly mark: string | undefined };

/** Plans the notices about a failed row. Those about a mark are left out if the subject already has one. */
export async function planNoticesOncePerSubject(
  deps: Deps,
  { approval, snapshot }: Source,
  { row, mark }: Failure,
): Promise<readonly PlannedNotification[]> {
  const planned = (await snapshot.planFailureNotices?.(row, mark)) ?? [];
  if (!writesMark(approval, row) || isTrial(approval)) return planned;
  return planMarkNotices(deps, { subject: approval.subject, snapshot, approval }, { row, mark }, planned);
}

/** Returns the `planned` notices about a refused mark, unless the subject already has one. */
export async function planMarkNotices(
  deps: Deps,
  source: MarkSource,
  { row, mark }: Failure,
  planned: readonly PlannedNotification[],
): Promise<readonly PlannedNotification[]> {
  const { subject, snapshot, approval } = source;
  // A person who has selected Try again waits for the result.
  const isAnswer = row.kind === 'effect' && row.replayed !== undefined;
  const wantsNotice = planned.length > 0 && mayGetNotices(row);
  const isTeller = wantsNotice && (isAnswer || (await claimNotice(deps, source, { row, mark })));
  const { refusedWrites: listed = [] } = await createSubjectIndex(deps).load(subject);
  const failure = {
    ...detailsOf(row),
    mark: mark && (await describeWrongMarks(deps, snapshot, { row, mark }, listed)),
  };
  await reviseNotices(deps, row, failure, { planned, isTeller });
  if (approval && mark === undefined && row.reported === undefined) await recheckWarnings(deps, approval, listed);
  if (!isTeller) return [];
  await reviveUnsent(deps, row.record, planned, failure);
  return planned.map((notice) => ({ ...notice, failure }));
}

const writesMark = (approval: Approval, row: Notification): boolean =>
  row.kind === 'effect' ? isLabelMark(approval, effectsOf(approval)[actionIndex(row)]) : isMarkWrite(row);

/** Returns whether the notice about the row's obstacle is this row's to send. */
async function claimNotice(deps: Deps, { subject, approval }: MarkSource, { row, mark }: Failure): Promise<boolean> {
  const claim = mark === undefined ? 'hasNotice' : 'hasWarning';
  const isOwn = (write: RefusedWrite): boolean => write.row === row.key;
  const result = await createSubjectIndex(deps).updateRefusedWrites(subject, async (listed) => {
    const own = listed.find(isOwn) ?? toRefusedWrite(row, approval && effectsOf(approval)[actionIndex(row)]);
    const others = listed.filter((write) => !isOwn(write));
    const isTeller = !(await isCovered(deps, { row, mark }, others));
    return isTeller === (own[claim] === true) ? listed : [...others, { ...own, [claim]: isTeller || undefined }];
  });
  return result.find(isOwn)?.[claim] === true;
}

/** Whether one of the `others` has an open notice that says all that this failure's would. */
async function isCovered(deps: Deps, { row, mark }: Failure, others: readonly RefusedWrite[]): Promise<boolean> {
  const claims = others.filter(({ hasNotice, hasWarning }) => hasNotice || hasWarning);
  for (const other of await loadFailedAlike(deps, row, claims)) {
    const { hasNotice, hasWarning } = claims.find((write) => write.row === other.key) ?? {};
    // A row that is being reported doesn't say yet whether its mark is wrong.
    const mayBeWrong = other.reported === undefined || other.reported.mark !== undefined;
    if (hasWarning && mayBeWrong) return true;
    if (hasNotice && mark === undefined && !(await isEndedAction(deps, other))) return true;
  }
  return false;
}

/** "Action failed" is resolved once its outcome no longer counts, even if the row is still dead. */
async function isEndedAction({ store }: Deps, row: Notification): Promise<boolean> {
  if (row.kind !== 'effect') return false;
  const [stored] = await createApprovalQueries(store).loadMany([toApprovalId(row.record)]);
  return stored === undefined || hasActionEnded(stored.state, actionIndex(row));
}

/** The rows of those `writes` that the same obstacle stops. */
async function loadFailedAlike(
  { notifications }: Deps,
  row: Notification,
  writes: readonly RefusedWrite[],
): Promise<readonly Notification[]> {
  const keys = writes.map((write) => write.row).filter((key) => key !== row.key);
  const rows = keys.length === 0 ? [] : await notifications.loadAll(keys);
  return rows.filter((other) => isFailedWrite(other) && isSameObstacle(detailsOf(other).reason, detailsOf(row).reason));
}

/** The subject's one warning also names the marks of the rows that it covers. */
async function describeWrongMarks(
  deps: Deps,
  snapshot: Snapshot,
  { row, mark: ownMark }: Failure & { readonly mark: string },
  listed: readonly RefusedWrite[],
): Promise<string> {
  const coversOthers = listed.some((write) => write.row === row.key && write.hasWarning);
  const marks = new Set([ownMark]);
  for (const other of await loadFailedAlike(deps, row, coversOthers ? listed : [])) {
    const isReportedAlongside = other.reported === undefined && other.record === row.record;
    const mark = isReportedAlongside ? await snapshot.describeWrongMark?.(other) : other.reported?.mark;
    if (mark !== undefined) marks.add(mark);
  }
  return list([...marks]);
}

/**
 * Keeps the row's sent notices true, because each try can meet another obstacle, or find that a mark is no longer wrong.
 * A warning without a mark is resolved, and stays so unless this row is the one to tell.
 */
async function reviseNotices(
  deps: Deps,
  row: Notification,
  failure: FailureDetails,
  { planned, isTeller }: { planned: readonly PlannedNotification[]; isTeller: boolean },
): Promise<void> {
  // An outage says nothing about the obstacle.
  if (isUnreachable(failure.reason)) return;
  const revised: string[] = [];
  for (const notice of await loadStateNotices(deps, row.record)) {
    const isCurrent = planned.some(({ topic, round }) => topic === ownTopicOf(notice) && round === notice.round);
    const isAboutRow = isCurrent || isWarningAbout(notice, row);
    const staysResolved = notice.isResolved && !(isTeller && isCurrent);
    if (!isAboutRow || staysResolved || notice.claim !== undefined || saysTheSame(notice.failure, failure)) continue;
    const stored = await deps.notifications.replace(markOutOfDate({ ...notice, failure, isKept: true }));
    if (stored !== undefined) revised.push(stored.key);
  }
  if (revised.length > 0) await deps.queue.push('delivery', { record: row.record, rows: revised });
}

const isWarningAbout = (notice: Notification, row: Notification): boolean =>
  ownTopicOf(notice) === 'wrong-mark' && notificationKey(row.record, failedWriteOf(notice)) === row.key;

const saysTheSame = (shown: FailureDetails | undefined, { reason, explanation, mark }: FailureDetails): boolean =>
  shown?.reason === reason && shown.explanation === explanation && shown.mark === mark;

/** A new approval makes marks true that an older one couldn't take back, so their warning shouldn't wait for a day. */
async function recheckWarnings(deps: Deps, approval: Approval, listed: readonly RefusedWrite[]): Promise<void> {
  const isVoid =
    voidReasonOf(approval) !== undefined || approval.listing?.setAside !== undefined || isDeleted(approval);
  if (approval.status !== 'approved' || isVoid) return;
  const ofOthers = listed.filter(({ row }) => recordOfToken(row) !== approval.id);
  if (ofOthers.some(({ hasWarning }) => hasWarning)) await retryRefusedWrites(deps, approval.subject, ofOthers);
}

/** A notice has one row. If that was dropped because its write had recovered in time, a new refusal needs it again. */
async function reviveUnsent(
  { notifications }: Deps,
  record: string,
  planned: readonly PlannedNotification[],
  failure: FailureDetails,
): Promise<void> {
  for (const notice of await notifications.loadAll(planned.map((each) => notificationKey(record, each)))) {
    const wasDropped = notice.progress.status === 'suppressed' && notice.progress.reason === ALREADY_MADE;
    if (wasDropped) await notifications.replace({ ...revive(notice), failure });
  }
}

/** A notice can wait for its reader's quiet hours, and an email can't be resolved later. So it is checked once more. */
export async function findReasonToWithholdFailure(
  { notifications }: Pick<Deps, 'notifications'>,
  notice: Notification,
): Promise<Reason | undefined> {
  const keys = failedWritesOf(notice).map((write) => notificationKey(notice.record, write));
  const writes = keys.length === 0 ? [] : await notifications.loadAll(keys);
  return writes.length > 0 && writes.every(isDone) ? ALREADY_MADE : undefined;
}

/** Empty unless the notice is about a mark or an action. */
function failedWritesOf(notice: Notification): readonly PlannedNotification[] {
  const topic = ownTopicOf(notice);
  if (topic === 'cannot-edit') return [PROPERTY_WRITE, LABELS_WRITE];
  if (topic === 'wrong-mark') return [failedWriteOf(notice)];
  return topic === 'action-failed' && notice.failure ? [actionKey(actionIndex(notice.failure))] : [];
}
