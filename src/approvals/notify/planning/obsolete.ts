import type { PersonId } from '../../../base/shared/brand';
import { reminderNumber } from '../../../messaging/core/keys';
import type { PlannedNotification } from '../../../messaging/core/model';
import { isDeferred } from '../../../messaging/core/quiet';
import { requestRoundOf } from '../../../messaging/core/replaced';
import { CLOSED_SINCE } from '../../../site/subjects/core/closure';
import { stepOverdueSince } from '../../core/deadlines/overdue';
import { skipsReminder } from '../../core/deadlines/reminding';
import { shownReason } from '../../core/editors/editor-seats';
import type { Approval, OpenStep } from '../../core/model';
import { readerSeat } from '../../core/steps/seat';
import { exclusionReason, isUndecided, readersOf, roundOf } from '../../core/steps/steps';
import { customerCommentOf } from '../customer-comments';
import { isNews } from '../keys';
import { hasNothingToReport } from '../messages/thread';
import { obsoleteNewsReason } from '../news/plan';
import { noticeTypeOf } from '../notices';
import { isLastCall } from './reminder-rounds';

/**
 * Why an unsent notification is no longer needed, or undefined if it still is. The codes are stored, and History turns
 * them into words. 'settled-before-sent' is the general one, and doesn't imply a final outcome.
 */
export function obsoleteReason(approval: Approval, planned: PlannedNotification): string | undefined {
  const step = approval.steps[planned.step];
  switch (planned.kind) {
    case 'request':
    case 'reminder':
      return obsoleteReasonForReader(approval, planned);
    case 'channel-request':
      if (step?.status !== 'open') return 'settled-before-sent';
      if (planned.round < roundOf(step)) return 'asked-anew-before-sent';
      return step.approvers.some(isUndecided) ? undefined : 'nobody-left-to-ask';
    case 'notice':
    case 'outcome-comment':
      return obsoleteNoticeReason(approval, planned);
    case 'channel-outcome':
      return step && planned.topic && hasNothingToReport(approval, step, planned.topic)
        ? 'settled-before-sent'
        : undefined;
    case 'state-property':
    case 'effect':
    case 'webhook':
    case 'digest':
    case 'list':
      return undefined;
  }
}

function obsoleteNoticeReason(approval: Approval, planned: PlannedNotification): string | undefined {
  if (isNews(planned)) return obsoleteNewsReason(approval, planned);
  const type = customerCommentOf(planned) ?? noticeTypeOf(planned);
  return type?.isObsolete(approval, planned) ? 'settled-before-sent' : undefined;
}

function obsoleteReasonForReader(approval: Approval, planned: PlannedNotification): string | undefined {
  const { kind, step: index, recipient } = planned;
  const step = approval.steps[index];
  if (recipient === undefined) return undefined;
  if (step?.status !== 'open') return 'settled-before-sent';
  // An outdated approval still sends its request, but no reminder and no email copy of it.
  const repeatsRequest = kind === 'reminder' || planned.isCopy;
  if (repeatsRequest && approval.outdatedAt !== undefined) return 'outdated-before-sent';
  if (isSuperseded(step, planned, recipient)) return 'asked-anew-before-sent';

  const seat = readerSeat(approval, recipient, index);
  if (!seat.ok)
    return seat.error === 'already-decided' ? 'decided-before-sent' : notAskedReason(approval, index, recipient);
  if (kind !== 'reminder') return undefined;
  return isNowSkipped(approval, step, planned) ? 'spared-before-sent' : pausedReason(approval, step);
}

/** Whether the reader went away, or asked a question, while their scheduled reminder waited. */
function isNowSkipped(approval: Approval, step: OpenStep, reminder: PlannedNotification): boolean {
  const { step: index, recipient } = reminder;
  const isByHand = reminderNumber(reminder) === step.remindedBy?.number;
  return isDeferred(reminder) && !isByHand && recipient !== undefined && skipsReminder(approval, index, recipient);
}

/** Whether the reader has a newer request, or a newer reminder that would arrive together with this one. */
function isSuperseded(step: OpenStep, planned: PlannedNotification, recipient: PersonId): boolean {
  const round = requestRoundOf(planned);
  if (round !== undefined && round < (readersOf(step).get(recipient) ?? 0)) return true;
  if (planned.kind !== 'reminder' || isLastCall(step, planned)) return false;
  // A reminder is held up by its reader's hours or, in an overdue or extended step, by an outage.
  const mayPileUp = isDeferred(planned) || stepOverdueSince(step) !== undefined || step.clock?.extensions !== undefined;
  return mayPileUp && reminderNumber(planned) < step.reminders;
}

/** After the subject is closed, only reminders that a person sends by hand are delivered. */
function pausedReason(
  { subjectClosedAt }: Approval,
  { remindedAt: lastManualReminderAt = 0 }: OpenStep,
): string | undefined {
  return subjectClosedAt !== undefined && lastManualReminderAt < subjectClosedAt ? CLOSED_SINCE : undefined;
}

/** Names the rule that excludes the person, if there is one. */
export function notAskedReason(approval: Approval, index: number, person: PersonId): string {
  const step = approval.steps[index];
  if (step?.approvers.some(({ id, isEditor }) => id === person && isEditor)) return 'no-longer-asked';
  const because = step && shownReason(approval, person, exclusionReason(approval, step, person));
  return because === undefined ? 'no-longer-asked' : `excluded-${because}`;
}

/** Whether the notification still needs a response. An outdated approval needs none until its content is restored. */
export function isAwaited(approval: Approval, planned: PlannedNotification): boolean {
  const { kind } = planned;
  const isRequest = kind === 'request' || kind === 'channel-request';
  const asks = isRequest ? approval.outdatedAt === undefined : noticeTypeOf(planned)?.isAwaited?.(approval, planned);
  return asks === true && obsoleteReason(approval, planned) === undefined;
}
