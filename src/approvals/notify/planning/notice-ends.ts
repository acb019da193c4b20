import { requestKey } from '../../../messaging/core/keys';
import type { Notification } from '../../../messaging/core/model';
import type { EndCheck } from '../../../messaging/core/notifier';
import { ONLY_PORTAL } from '../../../messaging/core/obsolete';
import { mayLackAccess } from '../../../messaging/core/stored-access';
import { isPageEditForbidden } from '../../../site/subjects/core/writes/obstacles';
import { awaitsRestore, isSubjectGone } from '../../core/approval';
import { readerSeat } from '../../core/steps/seat';
import { isUndecided, readersOf } from '../../core/steps/steps';
import { awaitsModerator, lastAnswerIn } from '../../core/steps/vote';
import { hasActionEnded } from '../../core/verdict/action-end';
import { customerCommentOf } from '../customer-comments';
import {
  actionIndex,
  actionKey,
  approverIndex,
  customerCommentKeysOf,
  failedWriteOf,
  LABELS_WRITE,
  moderatorReminderKey,
  PROPERTY_WRITE,
  turnKeyOf,
  voteTurnKey,
} from '../keys';
import type { NoticeEnd, NoticePredicate } from '../notice-type';
import { turnNoticeRules } from '../turn-notice';
import { recentReminders } from './reminder-rounds';

/**
 * A notice about a problem changes to "No action needed" once the problem has ended. `ENDS` has those checks for outcomes and
 * failures. Each takes the approval, and then the notice and `load`, which reads the approval's other notifications.
 */

/** Ends when the vote stops waiting for its moderator, or the latest message to whoever moderates it now has arrived. */
const endsWithModeratorReached: NoticeEnd = (approval) => async (notice, load) => {
  const step = approval.steps[notice.step];
  if (step === undefined || !awaitsModerator(approval, step)) return true;
  const lastAnswer = lastAnswerIn(step);
  // A failure in a later turn gets a new notice. One in the same turn doesn't, so that notice has to come back.
  if (notice.isResolved && turnKeyOf(notice) !== lastAnswer) return true;
  const moderator = { step: notice.step, recipient: step.vote?.moderator };
  const reminders = recentReminders(step).map((number) => moderatorReminderKey({ ...moderator, number }));
  return newestOf(await load([voteTurnKey({ ...moderator, lastAnswer }), ...reminders]))?.sent !== undefined;
};

const newestOf = (rows: readonly Notification[]): Notification | undefined =>
  rows.toSorted((first, second) => first.createdAt - second.createdAt).at(-1);

/**
 * Ends when no one can decide in the step, or the request of each undecided approver whom the notice covers passes
 * `isFine`. Such a notice is sent only once, so it shows the problem again if that comes back.
 */
const endsWithRequests =
  (isFine: (request: Notification) => boolean): NoticeEnd =>
  ({ steps, outdatedAt }) =>
  async (notice, load) => {
    const step = steps[notice.step];
    if (step?.status !== 'open' || outdatedAt !== undefined) return true;
    const onlyIndex = approverIndex(notice);
    const rounds = readersOf(step);
    const requests = step.approvers
      .filter((approver, index) => isUndecided(approver) && (onlyIndex === undefined || onlyIndex === index))
      .map(({ id }) => requestKey({ step: notice.step, recipient: id, round: rounds.get(id) ?? 0 }));
    const rows = await load(requests);
    return rows.length === requests.length && rows.every(isFine);
  };

export const isDone = ({ progress: { status } }: Notification): boolean => status !== 'pending' && status !== 'dead';

/** Delivery checks the reader's access, and notes the result on their request. */
function hasReaderAccess(request: Notification): boolean {
  const { progress } = request;
  const hasOnlyPortal = progress.status === 'suppressed' && progress.reason === ONLY_PORTAL;
  return !mayLackAccess(request) && progress.status !== 'pending' && !hasOnlyPortal;
}

/** Whether the vote no longer waits for the moderator who got this notice. */
export const isTurnOver = turnNoticeRules('close-vote').isObsolete;

/** Each message to the moderator checks their access, so the latest one that was sent tells whether they have it. */
const endsWithModeratorAccess: NoticeEnd = (approval) => async (notice, load) => {
  const step = approval.steps[notice.step];
  const moderator = { step: notice.step, recipient: notice.failure?.recipient };
  const turn = voteTurnKey({ ...moderator, lastAnswer: turnKeyOf(notice) });
  if (step === undefined || isTurnOver(approval, turn)) return true;
  const reminders = recentReminders(step).map((number) => moderatorReminderKey({ ...moderator, number }));
  const checked = (await load([turn, ...reminders])).filter(({ sent, hidden }) => sent !== undefined || hidden);
  const latest = newestOf(checked);
  return latest !== undefined && !latest.hidden;
};

/** An expiry ends with a new request, and the deletion of a page with its restoration. Other outcomes stay. */
const endsWithOutcome: NoticeEnd = (approval) => {
  if (approval.status === 'expired') return turnNoticeRules('replace-expired').end(approval);
  if (approval.status !== 'cancelled') return undefined;
  const isPageDeleted = approval.cancelled === 'subject-deleted' && approval.subject.kind === 'page';
  return isPageDeleted ? () => approval.subjectRestored === true : undefined;
};

/** A deleted subject has no panel, and Try again is refused, because no one can open it. */
export const hasFailedActionEnded: NoticePredicate = (approval, { failure }) =>
  isSubjectGone(approval) || (failure !== undefined && hasActionEnded(approval, actionIndex(failure)));

/** Ends when the change is there, whoever made it, or the outcome no longer calls for it. */
const endsWithAction: NoticeEnd = (approval) => async (notice, load) => {
  if (hasFailedActionEnded(approval, notice)) return true;
  return notice.failure !== undefined && (await load([actionKey(actionIndex(notice.failure))])).some(isDone);
};

/** Ends when the comment has been added after all, or the customer no longer needs it. */
const endsWithCustomerComment: NoticeEnd = (approval) => async (notice, load) => {
  const comments = await load(customerCommentKeysOf(notice));
  const isMissed = (row: Notification): boolean => !isDone(row) && !customerCommentOf(row)?.isObsolete(approval, row);
  return comments.length > 0 && !comments.some(isMissed);
};

/** Ends when the reader has decided again, or no longer can. */
const endsWithOpenSeat: NoticeEnd =
  (approval) =>
  ({ isResolved, recipient, step }) =>
    isResolved ?? (recipient === undefined || !readerSeat(approval, recipient, step).ok);

/** Ends when the page's marks are written, or it is deleted. Only another refusal to edit it brings the notice back. */
const endsWithPageEdits: NoticeEnd = (approval) => async (notice, load) => {
  if (isSubjectGone(approval) || awaitsRestore(approval)) return true;
  const writes = await load([PROPERTY_WRITE, LABELS_WRITE]);
  const isForbidden = ({ progress }: Notification) =>
    progress.status === 'dead' && isPageEditForbidden(progress.reason);
  if (writes.some(isForbidden)) return false;
  return notice.isResolved ?? (writes.length > 0 && writes.every(isDone));
};

/** Ends when the mark is corrected, or has become true again. `subject/mark-notices.ts` then takes it off the notice. */
export const hasWrongMarkEnded: EndCheck = async (notice, load) =>
  notice.failure?.mark === undefined || (await load([failedWriteOf(notice)])).some(isDone);

export const ENDS = {
  outcome: endsWithOutcome,
  failedComment: endsWithCustomerComment,
  removedDecision: endsWithOpenSeat,
  moderatorMissed: endsWithModeratorReached,
  moderatorWithoutAccess: endsWithModeratorAccess,
  undelivered: endsWithRequests(isDone),
  withoutAccess: endsWithRequests(hasReaderAccess),
  failedAction: endsWithAction,
  refusedEdit: endsWithPageEdits,
  wrongMark: () => hasWrongMarkEnded,
} satisfies Record<string, NoticeEnd>;
