import type { PlannedNotification } from '../../../messaging/core/model';
import type { Approval } from '../../core/model';
import { actingRequester } from '../../core/steps/stand-in';
import { isUndecided } from '../../core/steps/steps';
import { lastAnswerIn } from '../../core/steps/vote';
import { approverNoAccessKey, moderatorNoAccessKey, stepNoAccessKey } from '../keys';

/** A step with more approvers than this gets one notice for all of them, so that the requester isn't flooded. */
const MAX_NOTICES = 5;

/**
 * Tells the requester that an approver or a vote's moderator cannot open the subject. No notice is sent about a
 * delegate, because no step depends on one.
 */
export function accessNoticeFor(
  approval: Approval,
  { kind, topic, step, recipient }: PlannedNotification,
): PlannedNotification | undefined {
  const requester = actingRequester(approval);
  const current = approval.steps[step];
  if (current === undefined || recipient === requester) return undefined;
  if (topic === 'vote-turn') {
    // The moderator's reminders belong to the same turn, so they add no notice.
    return moderatorNoAccessKey({ step, recipient: requester, lastAnswer: lastAnswerIn(current) }, recipient);
  }
  const { approvers } = current;
  const index = approvers.findIndex((each) => each.id === recipient && isUndecided(each));
  if (kind !== 'request' || index < 0) return undefined;
  if (approvers.length > MAX_NOTICES) return stepNoAccessKey(step, requester);
  return approverNoAccessKey({ step, recipient: requester, index });
}
