import type { AccountId } from '../../../base/shared/brand';
import type { Assignment } from '../../schema/assignment-schema';
import type { AssignmentEvent, EventContext } from '../../schema/event-schema';
import type { AssignmentNotice } from '../notices';

/**
 * Returns the notice for an event. People get no notice about their own action, or about an event that already sends
 * them a request.
 */
export function noticeOf({ routing, holder }: Assignment, event: AssignmentEvent): AssignmentNotice | undefined {
  if (event.type === 'assignment.reassigned' || event.type === 'assignment.released') {
    const isOwnAction = event.from === event.by;
    return isOwnAction ? undefined : noticeTo(event.from, 'reassigned');
  }
  if (event.type === 'assignment.resolved' && event.gone) return noticeToLead(routing, 'holder-gone');
  if (event.type === 'assignment.withdrawn') {
    if (event.because === 'not-accepted') return noticeTo(holder?.id, 'not-accepted');
    return noticeTo(event.formerHolder, 'moved');
  }
  const refusal = refusalIn(event);
  // The person who made the choice is told. If a rule made it, the lead is.
  if (refusal !== undefined) return noticeTo(refusal.by, refusal.topic) ?? noticeToLead(routing, refusal.topic);
  return reminderIn(event);
}

const noticeTo = (to: AccountId | undefined, topic: AssignmentNotice['topic']): AssignmentNotice | undefined =>
  to === undefined ? undefined : { topic, to };

const noticeToLead = (
  routing: Assignment['routing'],
  topic: AssignmentNotice['topic'],
): AssignmentNotice | undefined => (routing === undefined ? undefined : { topic, to: routing.lead, isForLead: true });

function reminderIn(event: AssignmentEvent): AssignmentNotice | undefined {
  if (event.type === 'assignment.reminded') return { topic: 'not-started', to: event.to };
  if (event.type === 'assignment.unstarted-approval') return { topic: 'unstarted-approval', to: event.to };
  if (event.type !== 'assignment.warned') return undefined;
  return { topic: event.ruleName === undefined ? 'sla-warning' : 'still-waiting', to: event.to };
}

/** The notice about a choice that couldn't be carried out, and the person who made that choice. */
function refusalIn(event: AssignmentEvent): { topic: AssignmentNotice['topic']; by?: AccountId } | undefined {
  if (event.type === 'assignment.written') return event.refusal && { topic: 'not-released', by: event.releasedBy };
  if (event.type !== 'assignment.rejected' || event.because === 'declined') return undefined;
  const wasChosenByPerson = event.by !== undefined;
  const wasRefusedByJira = event.refusal !== undefined;
  return wasChosenByPerson || wasRefusedByJira ? { topic: 'refused', by: event.by } : undefined;
}

/**
 * Notifies a holder who lost the work item in Jira or can't keep it, because Slack doesn't notify people of message
 * edits. `since` is set if the holder was assigned in Jira, and so never got a message from Baton.
 */
export function lossNoticeOf(
  event: AssignmentEvent,
  { holders, since }: EventContext = {},
): AssignmentNotice | undefined {
  const [formerHolder] = holders ?? [];
  if (formerHolder == null || since !== undefined) return undefined;
  return isLossToReport(event, formerHolder) ? { topic: 'reassigned', to: formerHolder } : undefined;
}

function isLossToReport(event: AssignmentEvent, formerHolder: AccountId): boolean {
  if (event.type === 'assignment.overridden') return event.by !== formerHolder;
  if (event.type !== 'assignment.rejected' || event.who !== formerHolder) return false;
  // A rejection with `by` means that Jira refused that person's choice, so the work never reached the holder.
  return event.by === undefined && event.because !== 'inactive';
}
