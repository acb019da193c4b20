import type { Instant } from '../../../base/shared/brand';
import type { Notification } from '../../core/model';
import { isUpdateWaiting } from '../../core/next-action';
import type { Snapshot } from '../../core/notifier';
import { belongsInInbox } from '../../core/obsolete';
import { waitsForService } from '../../core/waiting';
import { mayNeedClosingEmail } from './closing-emails';

/**
 * Each decision in a large step changes every approver's message, but Slack takes only about 50 updates a minute. A task
 * and a write for each message and decision would use up the store's limit for the whole site. So a change leaves a row
 * (a stored notification) alone while its update waits. That is safe for two reasons:
 * - The row stays due, so the sweep finds it if its task is lost.
 * - An update that has waited reads the record again after it has claimed the row. A later change sees that claim.
 */

/** Whether the row's waiting update will do all that this snapshot calls for, so that the row needs no new task. */
export function isCoveredByWaitingUpdate(row: Notification | undefined, snapshot: Snapshot, at: Instant): boolean {
  if (row === undefined || !isPostedRequestOrReminder(row) || !isUpdateWaiting(row, at)) return false;
  // A new event suggests that the outage is over, so its task ends the wait.
  if (waitsForService(row)) return false;
  // "My work" and emails don't wait for Slack.
  const entersOrLeavesInbox = row.asks !== belongsInInbox(row, snapshot);
  return !entersOrLeavesInbox && !mayNeedClosingEmail(row, snapshot);
}

/** Whether changes of the record may have left this row alone before it was claimed. */
export const mayHaveSkippedChanges = (claimed: Notification): boolean =>
  claimed.claim?.doing === 'update' && claimed.retryAt > 0 && isPostedRequestOrReminder(claimed);

const isPostedRequestOrReminder = ({ kind, slack, progress }: Notification): boolean =>
  (kind === 'request' || kind === 'reminder') && slack?.posted !== undefined && progress.status !== 'dead';
