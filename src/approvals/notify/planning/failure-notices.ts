import { isMissedRequest } from '../../../messaging/core/failures/failure';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import { accessIn, readsFromOutside } from '../../../messaging/core/stored-access';
import { isPageEditForbidden } from '../../../site/subjects/core/writes/obstacles';
import type { Approval } from '../../core/model';
import { customerCommentOf } from '../customer-comments';
import { actionFailedKey, cannotEditKey, failedMessageKey, isMarkWrite, notDeliveredKey, wrongMarkKey } from '../keys';
import { accessNoticeFor } from './access-notices';

/**
 * Plans the notices about a message or write that has failed, for the people who can do something about it. `mark` is
 * set if the failure left a label or property on the subject that wrongly says "approved".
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
  if (causesAccessNotice(failed)) return [];
  // "Not delivered" follows the rules of an access notice: only about undecided approvers, and once for a large step.
  const accessNotice = accessNoticeFor(approval, failed);
  return accessNotice === undefined ? [] : [notDeliveredKey(accessNotice)];
}

function actionNoticesFor(approval: Approval, failed: Notification): readonly PlannedNotification[] {
  const { requester, definition, subjectDeleted } = approval;
  if (subjectDeleted || ('reason' in failed.progress && failed.progress.reason === 'outcome-taken-back')) return [];
  return [requester, definition.owner].map((recipient) => actionFailedKey(failed, recipient, failed.replayed?.at));
}

/** Whether the requester is already told that this reader has no access, which is enough. */
const causesAccessNotice = (row: Notification): boolean => accessIn(row) === 'no' && !readsFromOutside(row);

/** Whether Confluence refused to write the page's property, which means that Baton may not edit the page. */
const isRefusedEdit = ({ status }: Approval, { kind, topic, progress }: Notification): boolean =>
  (status === 'pending' || status === 'approved') &&
  isMarkWrite({ kind, topic }) &&
  'reason' in progress &&
  isPageEditForbidden(progress.reason);
