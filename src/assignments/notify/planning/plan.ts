import type { OutboxEntry } from '../../../base/ledger/record';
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
  const own = assignment.asks.filter(({ bundle }) => bundle === undefined);
  const isNew = ({ round }: Ask): boolean => events.some(({ sequence }) => sequence === round);
  return {
    created: [
      ...own.filter(isNew).flatMap(rowsOf),
      ...noticesOf(assignment, events),
      ...commentsOf(assignment, events),
    ],
    updated: own.filter((ask) => !isNew(ask)).flatMap(rowsOf),
    // A new assignment has no notices yet, and a write to Jira ends none.
    mayEndNotices: events[0]?.sequence !== 1 && events.some(({ event }) => event.type !== 'assignment.written'),
  };
}

const rowsOf = (ask: Ask): readonly PlannedNotification[] =>
  ask.kind === 'offer' ? [channelOfferKey(ask), askKey(ask)] : [askKey(ask)];

/** A person whose choice was refused gets only that notice, because the events that follow would repeat it. */
function noticesOf(assignment: Assignment, events: Events): readonly PlannedNotification[] {
  const all = events.flatMap(({ sequence, event, context }) => {
    if (assignment.asks.some(({ kind, round }) => kind === 'relieved' && round === sequence)) return [];
    const notices = [noticeOf(assignment, event), lossNoticeOf(event, eventContext.safeParse(context).data)];
    return notices.flatMap((notice) =>
      notice === undefined
        ? []
        : readersOf(assignment, event, notice).map((to) => eventNoticeKey(notice.topic, to, sequence)),
    );
  });
  const refusals = all.filter(({ topic }) => topic === 'refused');
  return all.filter(
    (each) => refusals.includes(each) || !refusals.some(({ recipient }) => recipient === each.recipient),
  );
}

/** A lead or a stand-in who was chosen for the work item learns of it from their own message. */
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
  const isWritten = events.some(
    ({ at, event }) => event.type === 'assignment.written' && event.to === holder.id && at < until,
  );
  return isWritten ? [holderCommentKey(holder.round)] : [];
}
