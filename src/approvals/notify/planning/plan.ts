import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { range } from '../../../base/shared/range';
import { channelRequestKey, reminderKey, requestKey } from '../../../messaging/core/keys';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { awaitsRestore, effectsOf, isRenewal } from '../../core/approval';
import { isSecondCause } from '../../core/content/outdated';
import { isShownToCustomer } from '../../core/customer';
import type { ApprovalEvent } from '../../core/event';
import type { Approval, Step } from '../../core/model';
import { decisionOf, readerSeat } from '../../core/steps/seat';
import { readersOf, roundOf } from '../../core/steps/steps';
import { lastAnswerIn } from '../../core/steps/vote';
import { labelsOf } from '../../core/verdict/label-state';
import { customerCommentsFor } from '../customer-comments';
import {
  actionKey,
  CUSTOMER_OUTCOME_COMMENT,
  eventNoticeKey,
  LABELS_WRITE,
  moderatorReminderKey,
  OUTCOME_COMMENT,
  PROPERTY_WRITE,
  voteTurnKey,
} from '../keys';
import { planEditNews } from './edit-news';
import { isOpened, noticeFor, opensOrCloses, startsNewRound, stepsChangedBy } from './event-rules';
import { withStandIn } from './forwarding';
import { questionUpdates } from './questions';
import { olderReminders, recentReminders } from './reminder-rounds';
import { planReplies, sentRounds } from './replies';
import { planTurns } from './turn-notices';

/** An event with its sequence number. */
export type NumberedEvent = {
  readonly sequence: number;
  readonly at?: Instant;
  readonly isBulk?: boolean;
  readonly event: ApprovalEvent;
};

/**
 * Returns the notifications that these events affect. Each shows the current state of the approval when it is rendered.
 * `stored` has the approval's notices so far.
 */
export function plan(
  approval: Approval,
  events: readonly NumberedEvent[],
  stored: readonly Notification[] = [],
): NotificationPlan {
  if (events.length === 0) return { created: [], updated: [] };
  const steps = new Set(events.flatMap(({ event }) => stepsChangedBy(approval, event)));
  // What follows from a bulk action, such as a step that is stuck from the start, is relayed along with it.
  const bulk = events.filter(({ isBulk }) => isBulk);
  const notices = events.flatMap((each) =>
    markForBatching(approval, [each, ...bulk], [...remindersOf(approval, each.event), ...noticesOf(approval, each)]),
  );
  const turns = planTurns(approval, events, stored);
  const news = events.filter((each) => !isSecondCause(each, events)).map((each) => planEditNews(approval, each));
  const requests = [...steps].flatMap((index) => requestsOf(approval, index, events));
  const renewed = events.filter(({ event }) => isRenewalStep(approval, event));
  const questions = questionUpdates(
    approval,
    events.map(({ event }) => event),
  );
  const isLate = areAfterOutcome(approval, events);
  return {
    created: [
      ...(isLate ? [] : markForBatching(approval, [...renewed, ...bulk], requests)),
      ...planReplies(approval, events),
      ...notices,
      ...markForBatching(approval, events, turns.created),
      ...news.flatMap(({ created }) => created),
      ...subjectUpdates(approval, events),
      ...events.flatMap((each) => customerCommentsFor(approval, each)),
      ...labelUpdates(approval, events),
    ],
    updated: [
      ...(isLate ? requests : []),
      ...[...steps].flatMap((index) => earlierRequestsOf(approval, index)),
      ...[...steps].flatMap((index) => requestsOfLeavers(approval, index)),
      ...deciderUpdates(approval, steps),
      ...questions,
      ...turns.updated,
      ...news.flatMap(({ updated }) => updated),
      // The outcome's comment may have been held back by an edit that is now undone.
      ...(isLate && isShownToCustomer(approval) ? [CUSTOMER_OUTCOME_COMMENT] : []),
      ...approval.steps.flatMap((step, index) => updatesOf(approval, { step, index }, events)),
    ],
  };
}

/** Marks the rows that wait for others of their kind, going by the events that caused them. */
function markForBatching(
  approval: Approval,
  causes: readonly NumberedEvent[],
  rows: readonly PlannedNotification[],
): readonly PlannedNotification[] {
  const isDaily = causes.some(({ event }) => endsValidity(event) || isRenewalStep(approval, event));
  if (!isDaily && !causes.some(({ isBulk, event }) => isBulk || isScheduled(event))) return rows;
  return rows.map((each) => ({
    ...each,
    isOneOfMany: true,
    isDaily: (isDaily && !isDueWithinADay(approval, each)) || undefined,
  }));
}

const endsValidity = ({ type }: ApprovalEvent): boolean => type === 'approval.renewing' || type === 'approval.lapsed';

const isScheduled = (event: ApprovalEvent): boolean =>
  event.type === 'step.reminders-ended' || (event.type === 'step.reminded' && event.by.type === 'system');

function isDueWithinADay({ steps }: Approval, { step }: PlannedNotification): boolean {
  const found = steps[step];
  return found?.status === 'open' && found.clock?.dueAt !== undefined && found.clock.dueAt - found.openedAt < DAY_MS;
}

/** A day's renewals reach their steps together, also if an outage delays the lookup of their approvers. */
const isRenewalStep = (approval: Approval, { type }: ApprovalEvent): boolean =>
  isRenewal(approval) && (type === 'step.opened' || type === 'step.staffed' || type === 'step.deadlocked');

/**
 * Detects events that follow the final outcome. Retention may have deleted the requests by then, and they must not be
 * recreated.
 */
const areAfterOutcome = (approval: Approval, events: readonly NumberedEvent[]): boolean =>
  approval.status !== 'pending' &&
  approval.settled &&
  events.every(
    ({ event }) =>
      event.type === 'content.changed' ||
      event.type === 'steps.missing' ||
      event.type === 'subject.readable' ||
      event.type === 'subject.unreadable' ||
      event.type === 'sharing.stopped' ||
      event.type === 'sharing.resumed' ||
      event.type === 'approval.shelved' ||
      stepsChangedBy(approval, event).length === 0,
  );

/** One request for the channel and one per reader, for each round whose messages may change. */
function requestsOf(
  approval: Approval,
  index: number,
  events: readonly NumberedEvent[],
): readonly PlannedNotification[] {
  const step = approval.steps[index];
  if (step === undefined || step.approvers.length === 0) return [];
  const olderRounds = countOlderRounds(events, index);
  const inChannel = sentRounds(step, roundOf(step), olderRounds).map((round) =>
    channelRequestKey({ step: index, round }),
  );
  const direct = [...readersOf(step)].flatMap(([recipient, newest]) =>
    sentRounds(step, newest, olderRounds).map((round) => requestKey({ step: index, recipient, round })),
  );
  return [...inChannel, ...direct];
}

/** A line in a list goes on following its approval after its reader was asked again. */
const earlierRequestsOf = ({ steps }: Approval, step: number): readonly PlannedNotification[] =>
  [...readersOf(steps[step] ?? { approvers: [] })].flatMap(([recipient, newest]) =>
    range(0, newest - 1).map(
      (round): PlannedNotification => ({ ...requestKey({ step, recipient, round }), isOnlyForList: true }),
    ),
  );

/** The messages of people who decided in a closed step say who is awaited now, so they follow the other steps. */
function deciderUpdates(approval: Approval, changed: ReadonlySet<number>): readonly PlannedNotification[] {
  if (approval.status !== 'pending' || changed.size === 0) return [];
  return approval.steps.flatMap((step, index) =>
    changed.has(index) || !('closedAt' in step)
      ? []
      : [
          ...requestsOf(approval, index, []),
          ...earlierRequestsOf(approval, index),
          ...sentReminders({ step, index }),
        ].filter(({ recipient }) => recipient !== undefined && !isExternal(recipient) && decisionOf(step, recipient)),
  );
}

/**
 * An approver who left gets no new round. In a step that has gone back to waiting, their latest round was sent, also to
 * the channel.
 */
function requestsOfLeavers(approval: Approval, index: number): readonly PlannedNotification[] {
  const step = approval.steps[index];
  if (step === undefined || isOpened(step)) return [];
  const approvers = step.approvers.filter(({ left }) => left !== undefined);
  const direct = [...readersOf({ approvers })].map(([recipient, round]) =>
    requestKey({ step: index, recipient, round }),
  );
  const hasLatestRound = approvers.some(({ round }) => round === roundOf(step));
  return hasLatestRound ? [...direct, channelRequestKey({ step: index, round: roundOf(step) })] : direct;
}

/**
 * The number of earlier rounds that may have messages to update. All rounds are included when the approval closes,
 * becomes final or reopens, because the newest round may never have been sent. They are also included after an approver
 * lookup, because a new delegate may stand in for an approver who has been through more rounds, and after an edit,
 * because an approver who kept their request has skipped some.
 */
function countOlderRounds(events: readonly NumberedEvent[], step: number): number {
  const needsAllRounds = events.some(
    ({ event }) =>
      event.type === 'approval.closed' ||
      event.type === 'approval.settled' ||
      event.type === 'approval.reopened' ||
      event.type === 'approval.shelved' ||
      ((event.type === 'step.staffed' || event.type === 'step.asked-again') && event.step === step),
  );
  return needsAllRounds ? Number.POSITIVE_INFINITY : events.filter(({ event }) => startsNewRound(event, step)).length;
}

const isSettledBy = ({ status }: Approval, events: readonly NumberedEvent[]): boolean =>
  status !== 'pending' && events.some(({ event }) => event.type === 'approval.settled');

function remindersOf(approval: Approval, event: ApprovalEvent): readonly PlannedNotification[] {
  if (event.type !== 'step.reminded' || approval.outdatedAt !== undefined) return [];
  const step = approval.steps[event.step];
  // A manual reminder is sent even if the person is away, because the sender has seen the absence.
  const isManual = event.by.type === 'account';
  return [...(step === undefined ? [] : readersOf(step).keys())]
    .filter((recipient) => event.by.type !== 'account' || event.by.accountId !== recipient)
    .filter((recipient) => readerSeat(approval, recipient, event.step).ok)
    .filter((recipient) => isManual || !approval.away?.some(({ id }) => id === recipient))
    .map((recipient) => reminderKey({ step: event.step, recipient, number: event.number }));
}

function noticesOf(approval: Approval, { sequence, event }: NumberedEvent): readonly PlannedNotification[] {
  const notice = noticeFor(approval, event);
  if (notice === undefined) return [];
  const { topic, step, to, reminder } = notice;
  const keyFor = (recipient: PersonId) =>
    reminder === undefined
      ? eventNoticeKey(topic, { step, recipient, sequence: notice.sequence ?? sequence })
      : moderatorReminderKey({ step, recipient, number: reminder });
  return withStandIn(approval, [...new Set(to)].map(keyFor));
}

/** A deleted subject gets no updates. */
function subjectUpdates(approval: Approval, events: readonly NumberedEvent[]): readonly PlannedNotification[] {
  if (awaitsRestore(approval) || areOnlyAboutTurns(approval, events)) return [];
  // A page that is restored before its cancellation is relayed gets no comment either.
  if (!isSettledBy(approval, events) || (approval.status === 'cancelled' && approval.subjectRestored))
    return [PROPERTY_WRITE];

  // Changed content was not approved, so no effects follow.
  const effects = approval.outdatedAt === undefined ? effectsOf(approval) : [];
  return [PROPERTY_WRITE, OUTCOME_COMMENT, ...effects.map((_, index) => actionKey(index))];
}

const ONLY_FOR_MESSAGES: readonly ApprovalEvent['type'][] = ['turns.changed', 'step.undo-ended', 'quotes.removed'];

/** Such events change no verdict, and Baton can't write to a subject that it can't read. */
const areOnlyAboutTurns = ({ status }: Approval, events: readonly NumberedEvent[]): boolean =>
  events.every(
    ({ event: { type } }) =>
      ONLY_FOR_MESSAGES.includes(type) || (type === 'subject.unreadable' && status !== 'pending'),
  );

/** The labels are first added by effects. After that, every event that changes the state updates them. */
function labelUpdates(approval: Approval, events: readonly NumberedEvent[]): readonly PlannedNotification[] {
  if (approval.status !== 'approved' || approval.subjectDeleted || labelsOf(approval).size === 0) return [];
  if (areOnlyAboutTurns(approval, events)) return [];
  const isValid = approval.outdatedAt === undefined && approval.validity !== 'lapsed';
  const isJustApproved = isValid && events.at(-1)?.event.type === 'approval.settled';
  return isJustApproved ? [] : [LABELS_WRITE];
}

type IndexedStep = { readonly step: Step; readonly index: number };

function sentReminders({ step, index }: IndexedStep): readonly PlannedNotification[] {
  const readers = [...readersOf(step).keys()];
  const toReaders = (number: number, isOnlyForList?: true): readonly PlannedNotification[] =>
    readers.map((recipient) => ({ ...reminderKey({ step: index, recipient, number }), isOnlyForList }));
  return [
    ...olderReminders(step).flatMap((number) => toReaders(number, true)),
    ...recentReminders(step).flatMap((number) => toReaders(number)),
  ];
}

/**
 * Reminders are updated along with requests. The moderator’s notice is updated when the vote starts or stops waiting
 * for them.
 */
function updatesOf(
  approval: Approval,
  { step, index }: IndexedStep,
  events: readonly NumberedEvent[],
): readonly PlannedNotification[] {
  const changing = events.filter(({ event }) => stepsChangedBy(approval, event).includes(index));
  if (changing.length === 0) return [];

  const reminded = sentReminders({ step, index });
  const moderator = step.vote?.moderator;
  if (moderator === undefined || !changing.some(({ event }) => mayChangeTurn(event))) return reminded;
  const ended = changing.flatMap(({ event }) => turnsEndedBy(event));
  const turns = [...new Set([...ended, lastAnswerIn(step)])];
  // A replacement isn't in `changing` if the step is no longer open.
  const former = events.flatMap(({ event }) =>
    event.type === 'person.replaced' && event.steps.includes(index) ? [event.from] : [],
  );
  const notices = [moderator, ...former].flatMap((recipient) => [
    ...turns.map((lastAnswer) => voteTurnKey({ step: index, recipient, lastAnswer })),
    ...recentReminders(step).map((number) => moderatorReminderKey({ step: index, recipient, number })),
  ]);
  return [...reminded, ...notices];
}

function turnsEndedBy(event: ApprovalEvent): readonly number[] {
  if (event.type === 'content.changed' || event.type === 'steps.moved') return event.turns ?? [];
  return 'turn' in event && event.turn !== undefined ? [event.turn] : [];
}

const EVENTS_THAT_NEED_MORE_VOTES: readonly ApprovalEvent['type'][] = [
  'decision.withdrawn',
  'approver.added',
  'step.staffed',
  'step.escalated',
];

const mayChangeTurn = (event: ApprovalEvent): boolean =>
  opensOrCloses(event) || EVENTS_THAT_NEED_MORE_VOTES.includes(event.type) || event.type === 'person.replaced';
