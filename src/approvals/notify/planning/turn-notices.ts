import { isShownInSlack, type Notification, ownTopicOf, type PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { isReaderDropped } from '../../../messaging/core/obsolete';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { changeRequestIn } from '../../core/steps/steps';
import { subjectTurnsOf } from '../../core/turns/closed-turns';
import { lastCheckOf } from '../../core/turns/passing-on';
import type { ApprovalTurn } from '../../core/turns/turn';
import { turnsOf } from '../../core/turns/turns';
import { firstUnusedTurnKey, passedOnKey, passedTurnKey, turnKeyOf, turnNoticeKey } from '../keys';
import { noticeTypeOf, topicOfTask } from '../notices';
import { isNoticeOfTurn } from '../turn-notice';
import { mayChangeOpenQuestions } from './questions';

/**
 * Makes sure that a person is told once when it becomes their turn, by comparing the approval's open turns with its
 * stored notices. A turn with a `key`, such as one question, has one notice for good. Any other turn can get a new one.
 *
 * A stored row can be planned as `created` again, which has delivery send it if it still needs sending. A `suppressed`
 * row is one that delivery chose not to send, and an `isCopy` row is the email copy of a Slack message.
 */

type TimedEvent = { readonly at?: number; readonly event: ApprovalEvent };
type TurnNotice = { readonly turn: ApprovalTurn; readonly notice: PlannedNotification };

/** The open turns that call for a notice, each with that notice's key. */
export const turnNoticesOf = (approval: Approval): readonly TurnNotice[] =>
  turnsOf(approval).flatMap((turn) => {
    const { task, isSilent } = turn;
    const topic = topicOfTask(task);
    if (topic === undefined || isSilent) return [];
    if (turn.passed) return [{ turn, notice: passedTurnKey(topic, turn) }];
    // The event that closes an approval sends its outcome.
    return topic === 'outcome' ? [] : [{ turn, notice: turnNoticeKey(topic, turn) }];
  });

/** Plans a notice for each turn that has none among the `stored` ones. Delivery resolves those whose turn has gone. */
export function planTurns(
  approval: Approval,
  events: readonly TimedEvent[],
  stored: readonly Notification[],
): NotificationPlan {
  const created: PlannedNotification[] = [];
  const updated: PlannedNotification[] = [];
  const changesText = events.some(
    ({ event: { type } }) => type === 'content.changed' || type === 'steps.missing' || type === 'turns.changed',
  );
  for (const { turn, notice } of turnNoticesOf(approval)) {
    const ofTopic = stored.filter((row) => row.topic === notice.topic && !row.isCopy);
    const [existing, ...reminders] = ofTopic.filter(
      (row) => isNoticeOfTurn(row, turn) && coversTurn(approval, row, turn),
    );
    if (existing === undefined) {
      if (mayCreate(approval, turn, events))
        created.push({ ...firstUnusedTurnKey(notice, ofTopic), ...batchingOf(turn, events) });
      continue;
    }
    if (mayNeedSending(existing, turn, events)) created.push(existing);
    else if (existing.progress.status !== 'suppressed') updated.push(existing);
    updated.push(...reminders.filter(({ isKept }) => isKept));
  }
  created.push(...endedChangeRequests(approval, events, stored));
  created.push(...events.flatMap(({ event }) => passedOnFaults(approval, event, stored)));
  return { created, updated: changesText ? updated : [] };
}

/** The notices that ask for a new request follow what prevents one, even those that are otherwise sent only once. */
export function requestNoticesToRedraw(
  approval: Approval,
  events: readonly TimedEvent[],
  stored: readonly Notification[],
): readonly Notification[] {
  const mayChangeOffer = ({ event: { type } }: TimedEvent): boolean =>
    type === 'turns.changed' || (type === 'content.changed' && approval.startObstacle !== undefined);
  if (approval.status === 'pending' || !events.some(mayChangeOffer)) return [];
  // Once it is kept up to date, a notice about an archived approval would say only that.
  if (approval.shelved !== undefined) return [];
  const asking = turnNoticesOf(approval).filter(({ turn }) => turn.task === 'replace-lapsed' || turn.task === 'revise');
  return stored
    .filter((row) => !row.isKept && isShownInSlack(row))
    .filter((row) => asking.some(({ turn, notice }) => row.topic === notice.topic && isNoticeOfTurn(row, turn)));
}

/** Turns of all kinds that pass on after they began wait for each other, and form one list. */
function batchingOf(turn: ApprovalTurn, events: readonly TimedEvent[]): Partial<PlannedNotification> {
  const isLate = turn.passed && events.some(isHandover) && !events.some((entry) => beginsTurn(turn, entry));
  return isLate ? { isHandover: true, isOneOfMany: true, isDaily: true } : {};
}

export const isHandover = ({ event }: TimedEvent): boolean =>
  (event.type === 'turns.changed' && event.isHandover === true) ||
  event.type === 'requester.deactivated' ||
  event.type === 'person.replaced';

/** Only in format 1 and earlier of notifications: delivery doesn't track these notices, so the plan names them. */
function endedChangeRequests(
  approval: Approval,
  events: readonly TimedEvent[],
  stored: readonly Notification[],
): readonly Notification[] {
  return events.some(({ event }) => endsChangeRequest(approval, event)) ? stored.filter(isOpenChangeRequest) : [];
}

/** Whether `planTurns` needs the stored notices even if no turn is open. */
export const concernsStoredNotices = (approval: Approval, event: ApprovalEvent): boolean =>
  event.type === 'person.replaced' || endsChangeRequest(approval, event) || mayChangeOpenQuestions(approval, event);

const endsChangeRequest = ({ steps }: Approval, { type }: ApprovalEvent): boolean =>
  type === 'step.resubmitted' || (type === 'approval.closed' && steps.some(changeRequestIn));

const isOpenChangeRequest = (row: Notification): boolean =>
  ownTopicOf(row) === 'changes-requested' && isShownInSlack(row) && !row.isResolved;

/** Whether the stored notice is enough, so that the turn needs no new one. */
function coversTurn(approval: Approval, row: Notification, { key, who }: ApprovalTurn): boolean {
  if (key !== undefined) return turnKeyOf(row) === key;
  if (row.progress.status !== 'suppressed') return true;
  // A dropped notice has told no one. If its reader was the reason, a new one is of use only once they can act again.
  return isReaderDropped(row.progress.reason) && row.createdAt >= (lastCheckOf(approval, who)?.backAt ?? 0);
}

function mayNeedSending(row: Notification, turn: ApprovalTurn, events: readonly TimedEvent[]): boolean {
  // An earlier relay of these events may have stored the row, and stopped before sending it.
  if (events.some(({ at = 0 }) => at <= row.createdAt)) return true;
  // A turn with a key gets no second row, so delivery has to revive a suppressed one.
  return turn.key !== undefined && row.progress.status === 'suppressed';
}

/**
 * An open approval may always create a missing notice. A closed one may only if these events begin the turn or bring it
 * back, because otherwise the notice may have been sent long ago, and deleted by retention.
 */
function mayCreate(approval: Approval, turn: ApprovalTurn, events: readonly TimedEvent[]): boolean {
  if (approval.status === 'pending') return true;
  const mayBeNewToReader = turn.passed !== undefined || lastCheckOf(approval, turn.who)?.backAt !== undefined;
  if (mayBeNewToReader && events.some(isHandover)) return true;
  const isAboutSubject = subjectTurnsOf(approval).some(({ task }) => task === turn.task);
  return events.some((entry) => beginsTurn(turn, entry) || (isAboutSubject && bringsTurnsBack(entry.event)));
}

function beginsTurn({ task, since }: ApprovalTurn, { at = 0, event }: TimedEvent): boolean {
  // The `replace-` tasks ask for a new approval, and `revise` asks to improve an edit that wasn't approved.
  if (event.type === 'approval.renewing' && task === 'replace-ending') return true;
  if (event.type === 'approval.lapsed' && task === 'replace-lapsed') return true;
  // A lapse isn't reported while the subject is out of Baton's reach.
  if (event.type === 'subject.readable' && task === 'replace-lapsed') return true;
  // After a deadline, this turn can begin a moment before its event is written, so the times below don't match.
  if (event.type === 'approval.closed' && task === 'revise') return true;
  return at <= since;
}

/** Whether turns that had ended apply again. `as: 'none'` means that the approval is no longer archived or deleted. */
const bringsTurnsBack = (event: ApprovalEvent): boolean =>
  (event.type === 'turns.changed' && event.isBack === true) ||
  (event.type === 'approval.shelved' && event.as === 'none');

/**
 * When a person is replaced, their successor gets their unresolved notices about failures, such as a failed action. The
 * approval has no turn for those, so they are found among the stored notices.
 */
function passedOnFaults(
  approval: Approval,
  event: ApprovalEvent,
  stored: readonly Notification[],
): readonly PlannedNotification[] {
  if (event.type !== 'person.replaced') return [];
  const isOpenFault = (row: Notification): boolean => {
    const { task, end, asks, isObsolete } = noticeTypeOf(row) ?? {};
    // A failure's notice stands for no turn (`task`), but can be resolved (`end`), and `asks` people to act.
    const isFault = task === undefined && end !== undefined && asks?.(approval, row).includes(event.to) === true;
    return isFault && !row.isResolved && !isObsolete?.(approval, row);
  };
  return stored
    .filter((row) => row.recipient === event.from && !row.isCopy && isOpenFault(row))
    .map((row) => passedOnKey(row, event.to));
}
