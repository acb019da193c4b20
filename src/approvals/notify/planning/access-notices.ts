import type { PlannedNotification } from '../../../messaging/core/model';
import type { Approval } from '../../core/model';
import { actingRequester } from '../../core/steps/stand-in';
import { isUndecided } from '../../core/steps/steps';
import { lastAnswerIn } from '../../core/steps/vote';
import { noticeRow } from '../notices';

/** A step with more approvers than this gets one notice for all of them, so that the requester isn't flooded. */
const MAX_NOTICES = 5;
/** The round used for the combined notice. Individual notices use the approver's 1-based position. */
const WHOLE_STEP = 0;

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
    const turn = lastAnswerIn(current);
    const failure = { round: turn, recipient, reason: 'no-access' };
    return { ...noticeRow('moderator-no-access', { step, recipient: requester, round: turn }), failure };
  }
  const { approvers } = current;
  const index = approvers.findIndex((each) => each.id === recipient && isUndecided(each));
  if (kind !== 'request' || index < 0) return undefined;
  const round = approvers.length > MAX_NOTICES ? WHOLE_STEP : index + 1;
  return noticeRow('approver-no-access', { step, recipient: requester, round });
}
