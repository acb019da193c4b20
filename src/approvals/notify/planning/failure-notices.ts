import { isMissedRequest } from '../../../messaging/core/failure';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import { accessIn, readsFromOutside } from '../../../messaging/core/stored-access';
import type { Approval } from '../../core/model';
import { customerCommentOf } from '../customer-comments';
import { actionFailedKey, cannotEditKey, failedMessageKey, notDeliveredKey, wrongMarkKey } from '../keys';
import { accessNoticeFor } from './access-notices';

/** Every start writes the page's property, which shows at no extra cost whether Baton may edit the page. */
const isRefusedEdit = ({ status }: Approval, { kind, progress }: Notification): boolean =>
  (status === 'pending' || status === 'approved') &&
  kind === 'state-property' &&
  'reason' in progress &&
  progress.reason === 'confluence-403';

/**
 * Tells the requester about a person who wasn't reached or a page that Baton may not edit, and also the definition's
 * owner about a failed action, a failed comment for or from the customer, or a `mark` that wrongly says "approved".
 */
export function planFailureNotices(
  approval: Approval,
  failed: Notification,
  mark?: string,
): readonly PlannedNotification[] {
  const { requester, definition } = approval;
  if (mark !== undefined) return [requester, definition.owner].map((recipient) => wrongMarkKey(failed, recipient));
  if (isRefusedEdit(approval, failed)) return [cannotEditKey(requester)];
  if (failed.kind === 'effect') return actionNoticesFor(approval, failed);
  const comment = customerCommentOf(failed);
  if (comment !== undefined) {
    const topic = comment.isReply ? 'reply-not-added' : 'customer-not-told';
    return [failedMessageKey(topic, failed, definition.owner)];
  }
  if (!isMissedRequest(failed)) return [];
  if (failed.topic === 'vote-turn') return [failedMessageKey('moderator-not-reached', failed, requester)];
  const notice = causesAccessNotice(failed) ? undefined : accessNoticeFor(approval, failed);
  return notice === undefined ? [] : [notDeliveredKey(notice)];
}

function actionNoticesFor(approval: Approval, failed: Notification): readonly PlannedNotification[] {
  const { requester, definition, subjectDeleted } = approval;
  if (subjectDeleted || ('reason' in failed.progress && failed.progress.reason === 'outcome-taken-back')) return [];
  return [requester, definition.owner].map((recipient) => actionFailedKey(failed, recipient, failed.replayed?.at));
}

const causesAccessNotice = (row: Notification): boolean => accessIn(row) === 'no' && !readsFromOutside(row);
