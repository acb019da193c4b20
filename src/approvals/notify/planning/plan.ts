import type { Instant, PersonId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { isRenewal } from '../../core/approval';
import { isSecondCause } from '../../core/content/outdated';
import { isShownToCustomer } from '../../core/customer';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { customerCommentsFor } from '../customer-comments';
import { CUSTOMER_OUTCOME_COMMENT, eventNoticeKey } from '../keys';
import { planEditNews } from './edit-news';
import { noticeFor, stepsChangedBy } from './event-rules';
import { withStandIn } from './forwarding';
import { answerUpdates, questionUpdates } from './questions';
import { remindersOf } from './reminders';
import { planReplies } from './replies';
import { returnUpdates } from './returns';
import {
  closableVoteNotices,
  deciderUpdates,
  earlierRequestsOf,
  reminderAndModeratorUpdates,
  requestsOf,
  requestsOfLeavers,
} from './step-messages';
import { labelUpdates, subjectUpdates } from './subject-writes';
import { planTurns } from './turn-notices';
import { planVoidComments } from './void-comments';

/** An event with its sequence number. */
export type NumberedEvent = {
  readonly sequence: number;
  readonly at?: Instant;
  readonly isBulk?: boolean;
  readonly event: ApprovalEvent;
};

/**
 * Returns the notifications that these events affect. A `created` row is sent if it is new and updated otherwise, while
 * an `updated` row is only touched if it exists. Rows hold no text: each shows the current state of the approval when
 * it is rendered. `stored` has the approval's notices so far.
 */
export function plan(
  approval: Approval,
  events: readonly NumberedEvent[],
  stored: readonly Notification[] = [],
): NotificationPlan {
  if (events.length === 0) return { created: [], updated: [] };
  const plainEvents = events.map(({ event }) => event);
  const changedSteps = [...new Set(plainEvents.flatMap((event) => stepsChangedBy(approval, event)))];
  // A bulk action counts as a cause of everything that is relayed with it, such as a step that is stuck from the start.
  const bulkEvents = events.filter(({ isBulk }) => isBulk);
  const renewalEvents = events.filter(({ event }) => isRenewalStep(approval, event));

  const remindersAndNotices = events.flatMap((entry) => {
    const rows = [...remindersOf(approval, entry, events), ...noticesOf(approval, entry)];
    return markForBatching(approval, [entry, ...bulkEvents], rows);
  });
  const turnNotices = planTurns(approval, events, stored);
  // One edit can cause two events, and is reported only once.
  const editNotices = events
    .filter((entry) => !isSecondCause(entry, events))
    .map((entry) => planEditNews(approval, entry, plainEvents));
  const voidComments = planVoidComments(approval, events);
  const requests = changedSteps.flatMap((index) => requestsOf(approval, index, plainEvents));
  // After the final outcome, requests are only updated, so that those that retention has deleted don't come back.
  const isAfterOutcome = areAfterOutcome(approval, plainEvents);

  return {
    created: [
      ...(isAfterOutcome ? [] : markForBatching(approval, [...renewalEvents, ...bulkEvents], requests)),
      ...planReplies(approval, events),
      ...remindersAndNotices,
      ...changedSteps.flatMap((index) => closableVoteNotices(approval, index)),
      ...markForBatching(approval, events, turnNotices.created),
      ...editNotices.flatMap(({ created }) => created),
      ...subjectUpdates(approval, plainEvents),
      ...events.flatMap((entry) => customerCommentsFor(approval, entry)),
      ...labelUpdates(approval, plainEvents),
      ...voidComments.created,
    ],
    updated: [
      ...(isAfterOutcome ? requests : []),
      ...changedSteps.flatMap((index) => earlierRequestsOf(approval, index)),
      ...changedSteps.flatMap((index) => requestsOfLeavers(approval, index)),
      ...deciderUpdates(approval, changedSteps),
      ...questionUpdates(approval, plainEvents),
      ...answerUpdates(approval, changedSteps),
      ...turnNotices.updated,
      ...returnUpdates(approval, changedSteps, plainEvents),
      ...voidComments.updated,
      ...editNotices.flatMap(({ updated }) => updated),
      // The outcome's comment may have been held back by an edit that is now undone.
      ...(isAfterOutcome && isShownToCustomer(approval) ? [CUSTOMER_OUTCOME_COMMENT] : []),
      ...approval.steps.flatMap((step, index) => reminderAndModeratorUpdates(approval, { step, index }, plainEvents)),
    ],
  };
}

/** The events that change requests, and can happen long after the outcome. */
const LATE_EVENTS: readonly ApprovalEvent['type'][] = [
  'content.changed',
  'steps.missing',
  'subject.readable',
  'subject.unreadable',
  'sharing.stopped',
  'sharing.resumed',
  'approval.shelved',
  'approval.lapsed',
  'line.changed',
];

function areAfterOutcome(approval: Approval, events: readonly ApprovalEvent[]): boolean {
  if (approval.status === 'pending' || !approval.settled) return false;
  return events.every((event) => LATE_EVENTS.includes(event.type) || stepsChangedBy(approval, event).length === 0);
}

function noticesOf(approval: Approval, { sequence, event }: NumberedEvent): readonly PlannedNotification[] {
  const notice = noticeFor(approval, event);
  if (notice === undefined) return [];
  const { topic, step, to } = notice;
  const keyFor = (recipient: PersonId) =>
    eventNoticeKey(topic, { step, recipient, sequence: notice.sequence ?? sequence });
  return withStandIn(approval, [...new Set(to)].map(keyFor));
}

/**
 * Marks rows that are likely to come in numbers, so that delivery lets them wait and join a list. `isOneOfMany` is for
 * all rows caused by a schedule or a bulk action. Renewals and lapses also get `isDaily`, and wait for the rest of that
 * day's, unless their step leaves less than a day to decide.
 */
function markForBatching(
  approval: Approval,
  causes: readonly NumberedEvent[],
  rows: readonly PlannedNotification[],
): readonly PlannedNotification[] {
  const isDaily = causes.some(({ event }) => endsValidity(event) || isRenewalStep(approval, event));
  const isOneOfMany = isDaily || causes.some(({ isBulk, event }) => isBulk || isScheduled(event));
  if (!isOneOfMany) return rows;
  return rows.map((row) => ({
    ...row,
    isOneOfMany: true,
    isDaily: (isDaily && !isDueWithinADay(approval, row)) || row.isDaily,
  }));
}

const endsValidity = ({ type }: ApprovalEvent): boolean => type === 'approval.renewing' || type === 'approval.lapsed';

const isScheduled = (event: ApprovalEvent): boolean =>
  event.type === 'step.reminders-ended' || (event.type === 'step.reminded' && event.by.type === 'system');

function isDueWithinADay({ steps }: Approval, row: PlannedNotification): boolean {
  const step = steps[row.step];
  return step?.status === 'open' && step.clock?.dueAt !== undefined && step.clock.dueAt - step.openedAt < DAY_MS;
}

/** Whether a renewal's step has opened, found its approvers (which an outage can delay), or got stuck. */
const isRenewalStep = (approval: Approval, { type }: ApprovalEvent): boolean =>
  isRenewal(approval) && (type === 'step.opened' || type === 'step.staffed' || type === 'step.deadlocked');
