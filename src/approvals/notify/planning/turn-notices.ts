import { isShownInSlack, type Notification, ownTopicOf, type PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { isReaderDropped } from '../../../messaging/core/obsolete';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { actingRequester } from '../../core/steps/stand-in';
import { changeRequestIn } from '../../core/steps/steps';
import { subjectTurnsOf } from '../../core/turns/closed-turns';
import type { ApprovalTurn } from '../../core/turns/turn';
import { turnsOf } from '../../core/turns/turns';
import { firstUnusedTurnKey, passedOnKey, turnKeyOf, turnNoticeKey } from '../keys';
import { noticeTypeOf, topicOfTask } from '../notices';
import { isNoticeOfTurn } from '../turn-notice';

type TimedEvent = { readonly at?: number; readonly event: ApprovalEvent };
type TurnNotice = { readonly turn: ApprovalTurn; readonly notice: PlannedNotification };

/** The notice that each turn gets, unless it has one. */
export const turnNoticesOf = (approval: Approval): readonly TurnNotice[] =>
  turnsOf(approval).flatMap((turn) => {
    const { task, isSilent } = turn;
    const topic = topicOfTask(task);
    if (topic === undefined || isSilent) return [];
    return [{ turn, notice: turnNoticeKey(topic, turn) }];
  });

/** Plans a notice for each turn that has none among the `stored` ones. Delivery resolves those whose turn has gone. */
export function planTurns(
  approval: Approval,
  events: readonly TimedEvent[],
  stored: readonly Notification[],
): NotificationPlan {
  const created: PlannedNotification[] = [];
  const updated: PlannedNotification[] = [];
  const isEdited = events.some(({ event }) => event.type === 'content.changed' || event.type === 'steps.missing');
  for (const { turn, notice } of turnNoticesOf(approval)) {
    const ofTopic = stored.filter((row) => ownTopicOf(row) === notice.topic && !row.isCopy);
    const row = ofTopic.find((each) => isNoticeOfTurn(each, turn) && hasDoneItsJob(approval, each, turn));
    if (row === undefined) {
      if (mayCreate(approval, turn, events)) created.push(firstUnusedTurnKey(notice, ofTopic));
    } else if (isUnfinished(row, turn, events)) created.push(row);
    else if (isEdited && row.progress.status !== 'suppressed') updated.push(row);
  }
  // Delivery knows nothing of a request for changes that an earlier version sent.
  const answered = events.some(({ event }) => endsReturn(approval, event)) ? stored.filter(isOpenChangeRequest) : [];
  return {
    created: [...created, ...answered, ...events.flatMap(({ event }) => passedOnFaults(approval, event, stored))],
    updated,
  };
}

/** Whether `planTurns` needs the stored notices even if no turn is open. */
export const concernsStoredNotices = (approval: Approval, event: ApprovalEvent): boolean =>
  event.type === 'person.replaced' || endsReturn(approval, event);

const endsReturn = ({ steps }: Approval, { type }: ApprovalEvent): boolean =>
  type === 'step.resubmitted' || (type === 'approval.closed' && steps.some(changeRequestIn));

const isOpenChangeRequest = (row: Notification): boolean =>
  ownTopicOf(row) === 'changes-requested' && isShownInSlack(row) && !row.isResolved;

/** A notice that was dropped as obsolete has told no one. Neither has one whose reader has left since. */
function hasDoneItsJob(approval: Approval, row: Notification, { key, who }: ApprovalTurn): boolean {
  if (key !== undefined) return turnKeyOf(row) === key;
  if (row.progress.status === 'suppressed') return isReaderDropped(row.progress.reason);
  return who !== actingRequester(approval) || row.createdAt >= (approval.requesterCheck?.goneSince ?? 0);
}

/** An earlier relay of these events may have stopped halfway. A turn with a key has one row, which delivery revives. */
const isUnfinished = (
  { createdAt, progress }: Notification,
  { key }: ApprovalTurn,
  events: readonly TimedEvent[],
): boolean => events.some(({ at = 0 }) => at <= createdAt) || (key !== undefined && progress.status === 'suppressed');

/** Retention deletes the rows of a closed approval, so it creates a notice only in the change that begins the turn. */
function mayCreate(approval: Approval, turn: ApprovalTurn, events: readonly TimedEvent[]): boolean {
  if (approval.status === 'pending') return true;
  const isAboutSubject = subjectTurnsOf(approval).some(({ task }) => task === turn.task);
  return events.some(({ at = 0, event }) => {
    if (event.type === 'approval.renewing' && turn.task === 'replace-ending') return true;
    if (event.type === 'approval.lapsed' && turn.task === 'replace-lapsed') return true;
    // A deadline closes an approval as of the read, which can be a moment before its event is written.
    if (event.type === 'approval.closed' && turn.task === 'revise') return true;
    return at <= turn.since || (isAboutSubject && bringsTurnsBack(event));
  });
}

const bringsTurnsBack = (event: ApprovalEvent): boolean =>
  (event.type === 'turns.changed' && event.isBack === true) ||
  (event.type === 'approval.shelved' && event.as === 'none');

/** A fault of delivery is a turn that only its stored notice knows of. It passes to whoever replaces its reader. */
function passedOnFaults(
  approval: Approval,
  event: ApprovalEvent,
  stored: readonly Notification[],
): readonly PlannedNotification[] {
  if (event.type !== 'person.replaced') return [];
  const isOpenFault = (row: Notification): boolean => {
    const { task, end, asks, isObsolete } = noticeTypeOf(row) ?? {};
    const isFault = task === undefined && end !== undefined && asks?.(approval, row).includes(event.to) === true;
    return isFault && !row.isResolved && !isObsolete?.(approval, row);
  };
  return stored
    .filter((row) => row.recipient === event.from && !row.isCopy && isOpenFault(row))
    .map((row) => passedOnKey(row, event.to));
}
