import { isExternal } from '../../../base/shared/brand';
import { range } from '../../../base/shared/range';
import { channelRequestKey, reminderKey, requestKey } from '../../../messaging/core/keys';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { ApprovalEvent } from '../../core/event';
import type { Approval, Step } from '../../core/model';
import { decisionOf } from '../../core/steps/seat';
import { readersOf, roundOf } from '../../core/steps/steps';
import { isClosableEarly, lastAnswerIn } from '../../core/steps/vote';
import { moderatorReminderKey, voteClosableKey, voteTurnKey } from '../keys';
import { isOpened, mayChangeHeading, opensOrCloses, startsNewRound, stepsChangedBy } from './event-rules';
import { olderReminders, recentReminders } from './reminder-rounds';
import { sentRounds } from './replies';

/**
 * Lists the messages of a step that events may change: requests, reminders, and the notices to a vote's moderator.
 * Their keys are derived from the approval, without reading the store, so an update may name a row that doesn't exist.
 *
 * A step's readers are its current and former approvers and delegates. Each approver has a round, counted from 0, which
 * their delegates share, and a request's key includes it. If an edit has Ben asked again, he gets a request for round
 * 1, and the one for round 0 needs an update to lose its buttons.
 */

/** One request for the channel and one per reader, for each round whose messages may change. */
export function requestsOf(
  approval: Approval,
  index: number,
  events: readonly ApprovalEvent[],
): readonly PlannedNotification[] {
  const step = approval.steps[index];
  if (step === undefined || step.approvers.length === 0) return [];
  const olderRounds = countOlderRounds(approval, events, index);
  const inChannel = sentRounds(step, roundOf(step), olderRounds).map((round) =>
    channelRequestKey({ step: index, round }),
  );
  const direct = [...readersOf(step)].flatMap(([recipient, newest]) =>
    sentRounds(step, newest, olderRounds).map((round) => requestKey({ step: index, recipient, round })),
  );
  return [...inChannel, ...direct];
}

/** The requests of earlier rounds. They need an update only as lines of a list, which a new request doesn't replace. */
export const earlierRequestsOf = ({ steps }: Approval, step: number): readonly PlannedNotification[] =>
  [...readersOf(steps[step] ?? { approvers: [] })].flatMap(([recipient, newest]) =>
    range(0, newest - 1).map(
      (round): PlannedNotification => ({ ...requestKey({ step, recipient, round }), isOnlyForList: true }),
    ),
  );

/** The messages of people who decided in a closed step say who is awaited now, so they change with the other steps. */
export function deciderUpdates(approval: Approval, changedSteps: readonly number[]): readonly PlannedNotification[] {
  if (approval.status !== 'pending' || changedSteps.length === 0) return [];
  return approval.steps.flatMap((step, index) => {
    if (changedSteps.includes(index) || !('closedAt' in step)) return [];
    const messages = [
      ...requestsOf(approval, index, []),
      ...earlierRequestsOf(approval, index),
      ...sentReminders({ step, index }),
    ];
    return messages.filter(
      ({ recipient }) => recipient !== undefined && !isExternal(recipient) && decisionOf(step, recipient),
    );
  });
}

/**
 * Fills a gap in `requestsOf`. When a step goes back to waiting, its approvers move on to a round that isn't sent yet,
 * which `requestsOf` skips. Those who have left keep their round, so its messages exist and need the update.
 */
export function requestsOfLeavers(approval: Approval, index: number): readonly PlannedNotification[] {
  const step = approval.steps[index];
  if (step === undefined || isOpened(step)) return [];
  const approvers = step.approvers.filter(({ left }) => left !== undefined);
  const direct = [...readersOf({ approvers })].map(([recipient, round]) =>
    requestKey({ step: index, recipient, round }),
  );
  const hasLatestRound = approvers.some(({ round }) => round === roundOf(step));
  return hasLatestRound ? [...direct, channelRequestKey({ step: index, round: roundOf(step) })] : direct;
}

/** How many earlier rounds may have messages to update: usually one for each round that these events started. */
function countOlderRounds(approval: Approval, events: readonly ApprovalEvent[], step: number): number {
  if (events.some((event) => affectsAllRounds(event, step) || mayChangeHeading(approval, event)))
    return Number.POSITIVE_INFINITY;
  return events.filter((event) => startsNewRound(event, step)).length;
}

const OUTCOME_EVENTS: readonly ApprovalEvent['type'][] = [
  'approval.closed',
  'approval.settled',
  'approval.reopened',
  'approval.shelved',
];

function affectsAllRounds(event: ApprovalEvent, step: number): boolean {
  // A lookup may find a new delegate for an approver who has been through more rounds.
  if (event.type === 'step.staffed') return event.step === step;
  // An approver who kept their request through earlier edits has skipped some rounds.
  if (event.type === 'step.asked-again') return event.step === step;
  // The newest round may never have been sent, so an older message has to show the outcome.
  return OUTCOME_EVENTS.includes(event.type);
}

type IndexedStep = { readonly step: Step; readonly index: number };

function sentReminders({ step, index }: IndexedStep): readonly PlannedNotification[] {
  const readers = [...readersOf(step).keys()];
  const toReaders = (
    number: number,
    { isOnlyForList }: { isOnlyForList?: true } = {},
  ): readonly PlannedNotification[] =>
    readers.map((recipient) => ({ ...reminderKey({ step: index, recipient, number }), isOnlyForList }));
  return [
    ...olderReminders(step).flatMap((number) => toReaders(number, { isOnlyForList: true })),
    ...recentReminders(step).flatMap((number) => toReaders(number)),
  ];
}

/**
 * Reminders are updated along with requests. A vote's moderator gets a notice once everyone has voted, and it is their
 * turn to close it. The notice is updated when the turn begins or ends, as when a voter undoes their vote.
 */
export function reminderAndModeratorUpdates(
  approval: Approval,
  { step, index }: IndexedStep,
  events: readonly ApprovalEvent[],
): readonly PlannedNotification[] {
  const stepEvents = events.filter((event) => stepsChangedBy(approval, event).includes(index));
  if (stepEvents.length === 0) return [];

  const reminders = sentReminders({ step, index });
  const moderator = step.vote?.moderator;
  if (moderator === undefined) return reminders;

  // A replacement isn't in `stepEvents` if the step is no longer open.
  const replacedPeople = events.flatMap((event) =>
    event.type === 'person.replaced' && event.steps.includes(index) ? [event.from] : [],
  );
  const moderators = [moderator, ...replacedPeople];
  // The notice that enough people have voted names a tie, so any vote can change it.
  const closable = moderators.flatMap((recipient) =>
    range(0, roundOf(step)).map((round) => voteClosableKey({ step: index, recipient, round })),
  );
  if (!stepEvents.some((event) => mayChangeModeratorTurn(event))) return [...reminders, ...closable];

  // A moderator's turn is identified by the sequence number of the vote's last answer.
  const endedTurns = stepEvents.flatMap((event) => moderatorTurnsEndedBy(event));
  const turns = [...new Set([...endedTurns, lastAnswerIn(step)])];
  const notices = moderators.flatMap((recipient) => [
    ...turns.map((lastAnswer) => voteTurnKey({ step: index, recipient, lastAnswer })),
    ...recentReminders(step).map((number) => moderatorReminderKey({ step: index, recipient, number })),
  ]);
  return [...reminders, ...closable, ...notices];
}

/** Tells the moderator that enough people have voted. Later votes plan the same key, and so send nothing more. */
export function closableVoteNotices(approval: Approval, index: number): readonly PlannedNotification[] {
  const step = approval.steps[index];
  if (step === undefined || !isClosableEarly(approval, step)) return [];
  return [voteClosableKey({ step: index, recipient: step.vote?.moderator, round: roundOf(step) })];
}

function moderatorTurnsEndedBy(event: ApprovalEvent): readonly number[] {
  if (event.type === 'content.changed' || event.type === 'steps.moved') return event.turns ?? [];
  return 'turn' in event && event.turn !== undefined ? [event.turn] : [];
}

const EVENTS_THAT_NEED_MORE_VOTES: readonly ApprovalEvent['type'][] = [
  'decision.withdrawn',
  'approver.added',
  'step.staffed',
  'step.escalated',
];

const mayChangeModeratorTurn = (event: ApprovalEvent): boolean =>
  opensOrCloses(event) || EVENTS_THAT_NEED_MORE_VOTES.includes(event.type) || event.type === 'person.replaced';
