import type { PersonId } from '../../../base/shared/brand';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { getsNextRequest } from '../../core/steps/round';
import { seatOf } from '../../core/steps/seat';
import { currentApprovers } from '../../core/steps/steps';
import { contactOf } from '../../core/turns/edit-state';
import { editNoticeKey } from '../keys';

type Edit = { readonly sequence: number; readonly event: ApprovalEvent };

/** Reports the edit that `editNews` names, and updates that report after any other. An outdating edit is a turn instead. */
export function planEditNews(approval: Approval, { sequence, event }: Edit): NotificationPlan {
  // An event that an earlier version left in the outbox has no `editNews`.
  const { sequence: reported } = approval.editNews ?? { sequence };
  if (event.type !== 'content.changed' || event.meaning === 'mark' || reported === undefined)
    return { created: [], updated: [] };
  const topic = event.meaning === 'tell' ? 'content-changed' : 'asked-again';
  const readers = event.meaning === 'tell' ? changeRecipients(approval) : newRoundRecipients(approval);
  const rows = [...new Set(readers)].map((recipient) => editNoticeKey(topic, recipient, reported));
  const isNews = reported === sequence && event.changes.length > 0;
  return isNews ? { created: rows, updated: [] } : { created: [], updated: rows };
}

function changeRecipients(approval: Approval): readonly PersonId[] {
  if (approval.status !== 'pending') return [contactOf(approval)];
  const approvers = approval.steps.flatMap((step) => (step.status === 'open' ? currentApprovers(step) : []));
  return [approval.requester, ...approvers.map(({ id }) => id)];
}

const newRoundRecipients = (approval: Approval): readonly PersonId[] =>
  isAskedAgain(approval, approval.requester) ? [] : [approval.requester];

/** Whether the person gets a new request. That request describes the change, so they need no notice. */
export function isAskedAgain(approval: Approval, person: PersonId): boolean {
  const seat = seatOf(approval, person);
  if (!seat.ok) return false;
  const { step, approver } = seat.value;
  return step.nextRequest === undefined ? approver.round > 0 : getsNextRequest(step, approver);
}
