import { reminderNumber, requestKey } from '../../../messaging/core/keys';
import { type Notification, ownTopicOf } from '../../../messaging/core/model';
import { requestRoundOf } from '../../../messaging/core/replaced';
import { awaitsRestore, isSubjectGone } from '../../core/approval';
import type { Approval } from '../../core/model';
import { turnsOf } from '../../core/turns/turns';
import { noticeTypeOf, taskOfNotice } from '../notices';
import { isNoticeOfTurn } from '../turn-notice';
import { isAwaited, obsoleteReason } from './obsolete';
import { isLastCall, remindsOfTurn } from './reminder-rounds';

/**
 * Without an email service, a mention in a page's comment replaces an email. A comment is public and permanent, so
 * Baton doesn't repeat itself in one, and keeps each one true.
 */

/** Changes when the mention needs other words. Undefined while Baton can't reach the page. */
export function mentionStateOf(approval: Approval, row: Notification): string | undefined {
  if (awaitsRestore(approval) || isSubjectGone(approval) || approval.unreadable !== undefined) return undefined;
  if (hasMentionEnded(approval, row)) return 'ended';
  const step = approval.steps[row.step];
  const dueAt = row.kind !== 'notice' && step?.status === 'open' ? step.clock?.dueAt : undefined;
  return dueAt === undefined ? 'open' : `due-${dueAt}`;
}

export function hasMentionEnded(approval: Approval, row: Notification): boolean {
  const { kind, step, recipient, topic } = row;
  // Without a round, any request to the reader counts.
  const isAsked = (round = Number.POSITIVE_INFINITY): boolean =>
    isAwaited(approval, requestKey({ step, recipient, round }));
  if (kind !== 'notice') return !isAsked(requestRoundOf(row));
  // These two invite their reader to decide.
  if (topic === 'answer' || topic === 'decision-removed') return !isAsked();

  const task = noticeTypeOf(row)?.task;
  if (task !== undefined) return !turnsOf(approval).some((turn) => turn.task === task && isNoticeOfTurn(row, turn));
  return row.isResolved === true || obsoleteReason(approval, row) !== undefined;
}

/** Names the request or turn that a reminder repeats. Undefined for news, such as the last call before silence approves. */
export function reminderGroupOf(approval: Approval, row: Notification): string | undefined {
  const step = approval.steps[row.step];
  if (isLastCall(step, row)) return undefined;
  if (row.kind === 'reminder') {
    // After its own reminders, Baton advises the requester to send one, so that one has to arrive.
    const isByHand = step?.status === 'open' && step.remindedBy?.number === reminderNumber(row);
    return `${isByHand ? 'by-hand' : 'decide'}-${row.step}-${requestRoundOf(row)}`;
  }
  if (!remindsOfTurn(row)) return undefined;

  const task = ownTopicOf(row) === 'question-reminder' ? 'answer' : taskOfNotice(row);
  const turns = turnsOf(approval).filter((turn) => turn.task === task && turn.who === row.recipient);
  return `${task}-${row.step}-${Math.max(0, ...turns.map(({ since }) => since))}`;
}
