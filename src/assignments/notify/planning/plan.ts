import type { OutboxEntry } from '../../../base/runtime/record';
import type { AccountId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { RETENTION_DAYS } from '../../../features/retention/period';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { leadsOf } from '../../core/assignment';
import type { Ask, Assignment } from '../../schema/assignment-schema';
import { type AssignmentEvent, eventContext } from '../../schema/event-schema';
import { askKey, channelOfferKey, eventNoticeKey, holderCommentKey } from '../keys';
import type { AssignmentNotice } from '../notices';
import { lossNoticeOf, noticeOf } from './event-rules';

export type Events = readonly Pick<OutboxEntry<AssignmentEvent>, 'sequence' | 'at' | 'event' | 'context'>[];

/** The notifications that these events create or may update. A bundle plans its own message. */
export function plan(assignment: Assignment, events: Events): NotificationPlan {
  const unbundledAsks = assignment.asks.filter(({ bundle }) => bundle === undefined);
  // An ask's round is the sequence number of the event that caused it.
  const isNew = ({ round }: Ask): boolean => events.some(({ sequence }) => sequence === round);
  const isNewAssignment = events[0]?.sequence === 1;
  return {
    created: [
      ...unbundledAsks.filter(isNew).flatMap(notificationsOf),
      ...noticesOf(assignment, events),
      ...commentsOf(assignment, events),
    ],
    updated: unbundledAsks.filter((ask) => !isNew(ask)).flatMap(notificationsOf),
    // Any event but a write to Jira may resolve an earlier notice, such as "Work not started".
    mayEndNotices: !isNewAssignment && events.some(({ event }) => event.type !== 'assignment.written'),
  };
}

/** An offer is planned for the pool's channel and for the person. Delivery decides which of them to send. */
const notificationsOf = (ask: Ask): readonly PlannedNotification[] =>
  ask.kind === 'offer' ? [channelOfferKey(ask), askKey(ask)] : [askKey(ask)];

/** A person whose choice was refused gets only that notice, because the events that follow would repeat it. */
function noticesOf(assignment: Assignment, events: Events): readonly PlannedNotification[] {
  const notices = events.flatMap((entry) => noticesOfEvent(assignment, entry));
  const refusalReaders = notices.filter(({ topic }) => topic === 'refused').map(({ recipient }) => recipient);
  return notices.filter(({ topic, recipient }) => topic === 'refused' || !refusalReaders.includes(recipient));
}

function noticesOfEvent(
  assignment: Assignment,
  { sequence, event, context }: Events[number],
): readonly PlannedNotification[] {
  // A `relieved` ask already tells the former holder that the work was reassigned while they were off duty.
  if (assignment.asks.some(({ kind, round }) => kind === 'relieved' && round === sequence)) return [];
  return [noticeOf(assignment, event), lossNoticeOf(event, eventContext.safeParse(context).data)]
    .filter((notice) => notice !== undefined)
    .flatMap((notice) => readersOf(assignment, event, notice).map((to) => eventNoticeKey(notice.topic, to, sequence)));
}

/** A notice for the lead goes to them or their stand-ins, except one who was chosen and so gets their own message. */
function readersOf(
  { routing }: Assignment,
  event: AssignmentEvent,
  { to, isForLead }: AssignmentNotice,
): readonly AccountId[] {
  const chosen = event.type === 'assignment.resolved' ? event.to : undefined;
  return isForLead ? leadsOf(routing).filter((id) => id !== chosen) : [to];
}

/**
 * Plans one comment for each holder chosen by a rule. A much later write gets no comment, because it could be a
 * duplicate: retention may have deleted the first comment's row.
 */
function commentsOf({ routing, holder }: Assignment, events: Events): readonly PlannedNotification[] {
  if (!routing?.comments || holder?.round === undefined || holder.why === 'named') return [];
  const until = holder.since + RETENTION_DAYS.min * DAY_MS;
  const isAssigneeWritten = events.some(
    ({ at, event }) => event.type === 'assignment.written' && event.to === holder.id && at < until,
  );
  return isAssigneeWritten ? [holderCommentKey(holder.round)] : [];
}
