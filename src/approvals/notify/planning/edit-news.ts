import type { PersonId } from '../../../base/shared/brand';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { contactOf } from '../../core/editors/edit-state';
import { mayVouch } from '../../core/editors/vouching';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { getsNextRequest } from '../../core/steps/round';
import { seatOf } from '../../core/steps/seat';
import { currentApprovers } from '../../core/steps/steps';
import { editNoticeKey } from '../keys';

type Edit = { readonly sequence: number; readonly event: ApprovalEvent };

/**
 * Plans the notices about an edit. Not every edit gets its own: the core records in `approval.editNews` the last one
 * that is worth a message. That edit creates the notices, and any other only updates them.
 *
 * The event's `meaning` is what the edit does: 'tell' keeps the decisions, 'ask-again' begins a new round, and 'mark'
 * makes the approval outdated.
 */
export function planEditNews(
  approval: Approval,
  { sequence, event }: Edit,
  relayedWith: readonly ApprovalEvent[] = [],
): NotificationPlan {
  const nothing = { created: [], updated: [] };
  const isQuietEdit = event.type === 'turns.changed' && approval.editNews?.sequence === sequence;
  if (isQuietEdit)
    return {
      ...nothing,
      created: newRoundRecipients(approval).map((who) => editNoticeKey('asked-again', who, sequence)),
    };
  if (event.type !== 'content.changed') return nothing;
  // An edit that marks the approval as outdated begins a turn, which `turn-notices.ts` reports.
  if (event.meaning === 'mark') return nothing;

  const reportedSequence = approval.editNews?.sequence;
  if (reportedSequence === undefined) return nothing;

  const keepsDecisions = event.meaning === 'tell';
  const topic = keepsDecisions ? 'content-changed' : 'asked-again';
  const readers = keepsDecisions ? changeRecipients(approval, relayedWith) : newRoundRecipients(approval);
  const rows = [...new Set(readers)].map((recipient) => editNoticeKey(topic, recipient, reportedSequence));
  const isNews = reportedSequence === sequence && event.changes.length > 0;
  return isNews ? { created: rows, updated: [] } : { created: [], updated: rows };
}

function changeRecipients(approval: Approval, events: readonly ApprovalEvent[]): readonly PersonId[] {
  if (approval.status !== 'pending') return [contactOf(approval)];
  // A table's row that starts over sends new requests, which describe the change. An objection stays, and gets none.
  const restarted = events.flatMap((event) =>
    event.type === 'row.changed' && event.how === 'restarted' ? [event.step] : [],
  );
  const approvers = approval.steps.flatMap((step, index) =>
    step.status === 'open'
      ? currentApprovers(step).filter(({ decision }) => decision !== undefined || !restarted.includes(index))
      : [],
  );
  // Only the log of edits says who was asked about what. Only in format 1 and earlier: no log, so all are told.
  if (approval.edits === undefined) return [approval.requester, ...approvers.map(({ id }) => id)];
  // An approver whom the edit itself brought in, as by a corrected address, reads the new content in their request.
  const askedBefore = approvers.filter(
    ({ askedAbout, decision }) => askedAbout !== undefined || decision !== undefined,
  );
  return [approval.requester, ...askedBefore.map(({ id }) => id)];
}

/** A requester who has to vouch reads of the edit in the notice that the approval is stuck. */
const newRoundRecipients = (approval: Approval): readonly PersonId[] =>
  isAskedAgain(approval, approval.requester) || mayVouch(approval, approval.requester) ? [] : [approval.requester];

/** Whether the person gets a new request. That request describes the change, so they need no notice. */
export function isAskedAgain(approval: Approval, person: PersonId): boolean {
  const seat = seatOf(approval, person);
  if (!seat.ok) return false;
  const { step, approver } = seat.value;
  // `nextRequest` is set while the new requests are delayed. Once they are sent, the approver is in a later round.
  return step.nextRequest === undefined ? approver.round > 0 : getsNextRequest(step, approver);
}
