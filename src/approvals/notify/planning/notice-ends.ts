import { requestKey } from '../../../messaging/core/keys';
import type { Notification } from '../../../messaging/core/model';
import { ONLY_PORTAL } from '../../../messaging/core/obsolete';
import type { Approval, Step } from '../../core/model';
import { isUndecided, readersOf } from '../../core/steps/steps';
import { awaitsModerator } from '../../core/steps/vote';
import {
  actionIndex,
  actionKey,
  approverIndex,
  failedWriteOf,
  moderatorReminderKey,
  PROPERTY_WRITE,
  turnKeyOf,
  voteTurnKey,
} from '../keys';
import type { NoticeEnd } from '../notice-type';
import { turnNoticeRules } from '../turn-notice';
import { recentReminders } from './reminder-rounds';

/** For a state that gets a new notice if it comes back, so that the old one stays resolved. */
const endsOnce =
  (hasEnded: (approval: Approval, step: Step | undefined) => boolean): NoticeEnd =>
  (approval) =>
  ({ isResolved, step }) =>
    isResolved ?? hasEnded(approval, approval.steps[step]);

/**
 * For a notice about one approver or the whole step. It is sent only once, so it shows the problem again if that
 * comes back.
 */
const endsWithRequests =
  (isFine: (request: Notification) => boolean): NoticeEnd =>
  ({ steps }) =>
  async (notice, load) => {
    const step = steps[notice.step];
    if (step?.status !== 'open') return true;
    const about = approverIndex(notice);
    const rounds = readersOf(step);
    const requests = step.approvers
      .filter((each, index) => isUndecided(each) && (about === undefined || about === index))
      .map(({ id }) => requestKey({ step: notice.step, recipient: id, round: rounds.get(id) ?? 0 }));
    const found = await load(requests);
    return found.length === requests.length && found.every(isFine);
  };

const isDone = ({ progress: { status } }: Notification): boolean => status !== 'pending' && status !== 'dead';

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
  const latest = checked.toSorted((one, other) => one.createdAt - other.createdAt).at(-1);
  return latest !== undefined && !latest.hidden;
};

/** An expiry ends with a new request, and the deletion of a page with its restoration. Other outcomes stay. */
const endsWithOutcome: NoticeEnd = (approval) => {
  if (approval.status === 'expired') return turnNoticeRules('replace-expired').end(approval);
  return approval.status === 'cancelled' && approval.cancelled === 'subject-deleted' && approval.subject.kind === 'page'
    ? () => approval.subjectRestored === true
    : undefined;
};

export const ENDS = {
  outcome: endsWithOutcome,
  moderatorMissed: endsOnce((approval, step) => step === undefined || !awaitsModerator(approval, step)),
  moderatorWithoutAccess: endsWithModeratorAccess,
  undelivered: endsWithRequests(isDone),
  withoutAccess: endsWithRequests(
    ({ hidden, progress }) =>
      !hidden &&
      progress.status !== 'pending' &&
      !(progress.status === 'suppressed' && progress.reason === ONLY_PORTAL),
  ),
  failedAction:
    () =>
    async ({ failure }, load) =>
      failure !== undefined && (await load([actionKey(actionIndex(failure))])).some(isDone),
  refusedEdit: () => async (_, load) => (await load([PROPERTY_WRITE])).some(isDone),
  wrongMark: () => async (notice, load) => (await load([failedWriteOf(notice)])).some(isDone),
} satisfies Record<string, NoticeEnd>;
