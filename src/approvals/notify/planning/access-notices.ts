import { isExternal } from '../../../base/shared/brand';
import { requestKey } from '../../../messaging/core/keys';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { Approval } from '../../core/model';
import { actingRequester } from '../../core/steps/stand-in';
import { isUndecided, readersOf } from '../../core/steps/steps';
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
  { kind, topic, step: stepIndex, recipient }: PlannedNotification,
): PlannedNotification | undefined {
  const requester = actingRequester(approval);
  const step = approval.steps[stepIndex];
  if (step === undefined || recipient === requester) return undefined;
  if (topic === 'vote-turn') {
    // The key holds the vote's last answer, so that reminders to the moderator cause no further notices.
    return moderatorNoAccessKey({ step: stepIndex, recipient: requester, lastAnswer: lastAnswerIn(step) }, recipient);
  }
  const index = step.approvers.findIndex((approver) => approver.id === recipient && isUndecided(approver));
  if (kind !== 'request' || index < 0) return undefined;
  if (step.approvers.length > MAX_NOTICES) return stepNoAccessKey(stepIndex, requester);
  return approverNoAccessKey({ step: stepIndex, recipient: requester, index });
}

/** The requests of the approvers with an account who have yet to decide in an open step. */
export const awaitedRequestsOf = ({ steps }: Approval): readonly PlannedNotification[] =>
  steps.flatMap((step, index) => {
    if (step.status !== 'open') return [];
    const rounds = readersOf(step);
    return step.approvers
      .filter((approver) => isUndecided(approver) && !isExternal(approver.id))
      .map(({ id }) => requestKey({ step: index, recipient: id, round: rounds.get(id) ?? 0 }));
  });

/**
 * The notice about a request that hides its subject. An email address has no access of its own, so its request is
 * hidden whenever Baton can't share the subject. If that is because Baton can't read it, the hold has its own notice.
 */
export function hiddenRequestNoticeFor(
  approval: Approval,
  request: PlannedNotification,
): PlannedNotification | undefined {
  const isAddress = request.recipient !== undefined && isExternal(request.recipient);
  if (isAddress && (approval.sharing === undefined || approval.unreadable !== undefined)) return undefined;
  return accessNoticeFor(approval, request);
}
