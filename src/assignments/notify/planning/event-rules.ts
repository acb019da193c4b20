import type { AccountId } from '../../../base/shared/brand';
import type { Assignment } from '../../schema/assignment-schema';
import type { AssignmentEvent, EventContext } from '../../schema/event-schema';
import type { AssignmentNotice } from '../notices';

/**
 * Returns the notice for an event. People get no notice about their own action, or about an event that already sends
 * them a request.
 */
export function noticeOf({ routing, holder }: Assignment, event: AssignmentEvent): AssignmentNotice | undefined {
  const notice = (
    topic: AssignmentNotice['topic'],
    to: AccountId | undefined,
    except?: AccountId,
  ): AssignmentNotice | undefined => (to === undefined || to === except ? undefined : { topic, to });
  const forLead = (topic: AssignmentNotice['topic']): AssignmentNotice | undefined =>
    routing && { topic, to: routing.lead, isForLead: true };
  if (event.type === 'assignment.reassigned' || event.type === 'assignment.released') {
    return notice('reassigned', event.from, event.by);
  }
  const reminder = reminderIn(event);
  if (reminder !== undefined) return reminder;
  if (event.type === 'assignment.resolved' && event.gone) return forLead('holder-gone');
  const refused = refusalIn(event);
  // If Jira refused a rule's choice, the lead is told why.
  if (refused !== undefined) return notice(refused.topic, refused.by) ?? forLead(refused.topic);
  if (event.type !== 'assignment.withdrawn') return undefined;
  return event.because === 'not-accepted' ? notice('not-accepted', holder?.id) : notice('moved', event.formerHolder);
}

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
  return (event.by ?? event.refusal) && { topic: 'refused', by: event.by };
}

/**
 * Notifies a holder who lost the work item in Jira or can't keep it, because Slack doesn't notify people of message
 * edits. `since` is set if the holder was assigned in Jira, and so never got a message from Baton.
 */
export function lossNoticeOf(
  event: AssignmentEvent,
  { holders, since }: EventContext = {},
): AssignmentNotice | undefined {
  const former = since === undefined ? holders?.[0] : undefined;
  if (former == null) return undefined;
  // A rejection with `by` means that Jira refused that person's choice, so the work never reached the holder.
  const isLost =
    (event.type === 'assignment.overridden' && event.by !== former) ||
    (event.type === 'assignment.rejected' &&
      event.who === former &&
      event.by === undefined &&
      event.because !== 'inactive');
  return isLost ? { topic: 'reassigned', to: former } : undefined;
}
