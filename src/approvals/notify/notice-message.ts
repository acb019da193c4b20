import { type Instant, isExternal } from '../../base/shared/brand';
import { ownTopicOf } from '../../messaging/core/model';
import type { Phrase } from '../../messaging/templates/phrase';
import { may } from '../core/authority';
import { REMINDER_INTERVAL_MS, type Step } from '../core/model';
import { type ActionOffer, reminderOffer, requestAgainOffer } from '../core/offers/offers';
import { actingRequester } from '../core/steps/stand-in';
import { isUndecided } from '../core/steps/steps';
import type { TurnTask } from '../core/turns/turn';
import { eventSequence, isForwarded } from './keys';
import { endedEditNotice } from './messages/edit-notices';
import { type ApprovalMessage, type MessageSource, say } from './messages/message';
import { resolved, withStandInNote } from './messages/notice';
import { endCheckOf, type NoticeType, theRequester } from './notice-type';
import { noticeTypeOf, OUTCOME_NOTICE } from './notices';
import type { OfferedActions } from './slack/buttons';
import { adviceOnOptions } from './words/advice';
import { obstacleText } from './words/renewal';

/** Builds a notice's message for its reader: its type's content with their advice and buttons, or how it has ended. */

/** The turns that a definition's owner gets in their own right, and not as the requester's stand-in. */
const TASKS_IN_OWN_RIGHT: readonly TurnTask[] = ['unblock', 'lift-hold', 'close-vote'];

export function noticeMessage(source: MessageSource, step: Step): ApprovalMessage {
  const { approval, row } = source;
  const type = noticeTypeOf(row) ?? OUTCOME_NOTICE;
  const about = subjectOrName(type, source);
  const undone = undoneOutcome(source);
  if (undone !== undefined) return { ...undone, about };
  if (row.isResolved) return { ...(endedEditNotice(source) ?? resolved(source)), about };

  const content = withAdvice(source, withObstacleAfterRejection(source, type.content(source, step)));
  const offers = { remind: reminderIn(type, source, step), restart: restartAfterRejection(source), ...content.offers };
  const message = { ...content, offers, about };
  return isForRequester(type, source) ? withStandInNote(approval, message) : message;
}

function withAdvice(source: MessageSource, message: ApprovalMessage): ApprovalMessage {
  const isResting = !source.isEmail && reminderReturnsAt(source) !== undefined;
  const options = message.options?.filter((option) => option !== 'remind' || !isResting);
  const advice = adviceIn(source, { ...message, options });
  return advice.length === 0 ? message : { ...message, notes: [...(message.notes ?? []), ...advice] };
}

/** The advice of the single notice, for its line in a list. */
export function adviceOfNotice(source: MessageSource): readonly Phrase[] {
  const step = source.approval.steps[source.row.step];
  const message = step && noticeTypeOf(source.row)?.content(source, step);
  return message === undefined ? [] : adviceIn(source, message);
}

/** A forwarded notice is worded for its original reader, so the options of its real one are added last. */
const adviceIn = (
  { approval, row }: MessageSource,
  { advice = [], options = [] }: ApprovalMessage,
): readonly Phrase[] => [...advice, ...adviceOnOptions(approval, row, options)];

/** The notices of an outcome that was undone, and of that undo, never repeat a later outcome. */
function undoneOutcome(source: MessageSource): ApprovalMessage | undefined {
  const { approval, row } = source;
  const { reopenedIn = 0, reopenedBy } = approval;
  if (ownTopicOf(row) !== 'outcome' || eventSequence(row) > reopenedIn || reopenedIn === 0) return undefined;
  return eventSequence(row) === reopenedIn ? say(source, 'reopened', { person: reopenedBy }) : say(source, 'undone');
}

/** A notice names its subject. If Baton can't open that either, a name replaces "a page you can't open". */
function subjectOrName(
  { isOutOfReach }: NoticeType,
  { approval, row, knownName }: MessageSource,
): ApprovalMessage['about'] {
  if (row.hidden && isOutOfReach?.(approval, row)) return knownName ?? approval.definition.name;
  return approval.subject;
}

/** The requester can remind undecided approvers, but only from a notice with an `end`, which removes the button. */
function reminderIn(
  type: NoticeType,
  { approval, row }: MessageSource,
  step: Step,
  at?: Instant,
): ActionOffer<'remind'> | undefined {
  const requester = actingRequester(approval);
  if (row.recipient !== requester || isForwarded(row) || endCheckOf(type, approval) === undefined) return undefined;
  if (outlastsStep(type) || !step.approvers.some(isUndecided)) return undefined;
  return reminderOffer(approval, { id: requester }, { step: row.step, at });
}

/** When Remind comes back to a notice that lacks it only because a reminder has just gone out. */
export function reminderReturnsAt(source: MessageSource): Instant | undefined {
  const { approval, row } = source;
  const step = approval.steps[row.step];
  if (row.kind !== 'notice' || row.isResolved || row.hidden || step?.status !== 'open') return undefined;
  const type = noticeTypeOf(row);
  if (type === undefined || step.remindedAt === undefined || reminderIn(type, source, step)) return undefined;
  const at = step.remindedAt + REMINDER_INTERVAL_MS;
  const hasOwnButtons = 'remind' in (type.content(source, step).offers ?? {});
  return at > step.staffedAt && !hasOwnButtons && reminderIn(type, source, step, at) ? at : undefined;
}

/** A rejected edit has a notice of its own about the next request. */
const isAboutRejection = ({ approval, row }: MessageSource): boolean =>
  ownTopicOf(row) === 'outcome' && approval.status === 'rejected' && approval.afterEdit === undefined && !row.hidden;

function restartAfterRejection(source: MessageSource): OfferedActions['restart'] {
  const offer = isAboutRejection(source) ? requestAgainOffer(source.approval, source.row.recipient) : undefined;
  return offer && { ...offer, endsEarlier: false };
}

/** Tells a reader who would have had Request again what to do instead. */
function withObstacleAfterRejection(source: MessageSource, message: ApprovalMessage): ApprovalMessage {
  const { approval, row } = source;
  const id = row.recipient;
  if (!isAboutRejection(source) || id === undefined || isExternal(id)) return message;
  const obstacle = may(approval, { id }, 'restart') ? obstacleText(approval) : undefined;
  return obstacle === undefined ? message : { ...message, advice: [...(message.advice ?? []), [obstacle]] };
}

/** A fault that holds up no step, such as a refused write, stands until it is repaired. */
const outlastsStep = ({ asks, task, holdsUpStep }: NoticeType): boolean =>
  asks !== undefined && task === undefined && !holdsUpStep;

/** Whether the notice asks the requester to act, so that an owner who gets it instead has to be told why. */
function isForRequester({ asks, task }: NoticeType, { approval, row }: MessageSource): boolean {
  const isRequestersTurn = task !== undefined && !TASKS_IN_OWN_RIGHT.includes(task);
  const isExpiry = row.topic === 'outcome' && approval.status === 'expired';
  return asks === theRequester || isRequestersTurn || isExpiry;
}
