import { isExternal, type PersonId } from '../../../base/shared/brand';
import { isDenial } from '../../../site/subjects/core/rights';
import { olderContentOf } from '../../core/approval';
import { questionAt } from '../../core/commands/questions';
import { isPutOff } from '../../core/commands/renewal';
import { customerOf, withOwner } from '../../core/customer';
import type { ApprovalEvent } from '../../core/event';
import type { Approval, Step } from '../../core/model';
import { seatOf } from '../../core/steps/seat';
import { changeRequestIn, currentApprovers, deciderOf } from '../../core/steps/steps';
import { awaitsModerator, lastAnswerIn } from '../../core/steps/vote';
import type { Topic } from '../notices';
import { moderatorReminderRound } from './reminder-rounds';

/** A notice informs people of an event without asking them for a decision. */
type Notice = {
  readonly topic: Topic;
  readonly step: number;
  readonly to: readonly PersonId[];
  /** Set if several events share one notice. By default, each event gets a separate notice. */
  readonly round?: number;
};

/** How one type of event affects the notifications of its approval. */
type EventRule<E> = {
  /** The steps whose messages change. */
  readonly steps?: (event: E, approval: Approval) => readonly number[];
  /** Whether the event starts a new round in the step, so that older messages are out of date. */
  readonly startsNewRound?: (event: E, step: number) => boolean;
  /** Whether the step stops or resumes accepting decisions. */
  readonly opensOrCloses?: (event: E) => boolean;
  readonly notice?: (
    event: E,
    approval: Approval,
    sequence: number,
  ) => Notice | undefined | readonly (Notice | undefined)[];
};

type StepRef = { readonly step: number };
const ownStep = ({ step }: StepRef) => [step];
const isOwnStep = (event: StepRef, step: number) => event.step === step;
const allOpened = (_event: unknown, approval: Approval) => openedSteps(approval);
const always = () => true;

const EVENT_RULES: { readonly [T in ApprovalEvent['type']]: EventRule<Extract<ApprovalEvent, { type: T }>> } = {
  'approval.started': {},
  'approval.restarted': {},
  'step.reached': {},
  'step.opened': { steps: ownStep },
  'step.staffed': {
    steps: ownStep,
    // The lookup may have removed the last approver who had not voted.
    notice: ({ step }, approval) => voteTurn(approval, step),
  },
  'step.deadlocked': { steps: ownStep, notice: ({ step }, approval) => deadlock(approval, step) },
  'decision.made': {
    steps: ownStep,
    notice: ({ step }, approval) => voteTurn(approval, step),
  },
  'decision.withdrawn': {
    steps: ownStep,
    // Later steps may have been reset.
    startsNewRound: (event, step) => event.step < step,
  },
  'decision.received': { steps: ownStep },
  'command.refused': {
    steps({ step, because }, approval) {
      if (because === 'content-changed') return [step];
      // A person without access may have messages in other steps too.
      return isDenial(because) ? openedSteps(approval) : [];
    },
    // Clicks stored by an earlier app version don't say where to send the reply, so send a notice instead.
    notice: ({ step, by, submission }) =>
      submission?.answerTo === undefined ? { topic: 'decision-removed', step, to: [by] } : undefined,
  },
  'question.asked': {
    notice: ({ step }, approval, sequence) => ({
      topic: 'question',
      step,
      to: toldAtOnce(approval, questionAt(approval, sequence)?.isPublic === true),
    }),
  },
  'question.answered': { notice: ({ step, to, question }) => ({ topic: 'answer', step, to: [to], round: question }) },
  'step.returned': {
    steps: ownStep,
    opensOrCloses: always,
    notice({ step }, approval) {
      const asked = changeRequestIn(approval.steps[step]);
      if (asked && deciderOf(asked) === approval.requester) return undefined;
      return { topic: 'changes-requested', step, to: toldAtOnce(approval, asked?.decision.isPublic === true) };
    },
  },
  'step.resubmitted': {
    steps: ownStep,
    startsNewRound: isOwnStep,
    opensOrCloses: always,
    notice: ({ by }, approval) => ({
      topic: 'content-changed',
      step: 0,
      to: decidersOnOlderContent(approval).filter((id) => id !== by && !isAskedAgain(approval, id)),
    }),
  },
  'step.closed': { steps: ownStep, opensOrCloses: always },
  'step.reopened': { steps: allOpened, opensOrCloses: always },
  'approver.reassigned': {
    steps: ownStep,
    startsNewRound: isOwnStep,
    notice: ({ step, from, by }) => placeTaken(step, from, by),
  },
  'person.replaced': {
    steps: ({ steps }, approval) => steps.filter((index) => approval.steps[index]?.status === 'open'),
    // Several votes may be waiting for their new moderator.
    notice: ({ steps, to, asRequester }, approval) => [
      ...steps.map((step) => voteTurn(approval, step)).filter((turn) => turn?.to.includes(to)),
      ...(asRequester ? requesterTasks(approval) : []),
    ],
  },
  'approver.added': { steps: ownStep, startsNewRound: isOwnStep },
  'approver.removed': {
    steps: ownStep,
    startsNewRound: isOwnStep,
    // The vote may have been waiting only for this person.
    notice: ({ step, who, by }, approval) => [placeTaken(step, who, by), voteTurn(approval, step)],
  },
  'due-date.moved': { steps: allOpened },
  // Each reminder to the moderator is a separate notice.
  'step.reminded': {
    notice({ step, number }, approval) {
      const turn = voteTurn(approval, step);
      return turn && { ...turn, round: moderatorReminderRound(number) };
    },
  },
  'requester.reminded': {
    notice({ step, question }, approval) {
      const to = withOwner(approval, approval.requester);
      if (question !== undefined) return { topic: 'question', step, to, round: question };
      return approval.steps[step]?.status === 'returned' ? { topic: 'changes-requested', step, to } : undefined;
    },
  },
  // Delivery passes these on to those who stand in for the requester.
  'requester.access-changed': { notice: (_event, approval) => requesterTasks(approval) },
  'requester.deactivated': { notice: (_event, approval) => requesterTasks(approval) },
  'step.unavailable': {
    notice({ step, people }, { requester, away }) {
      const round = away?.find(({ id }) => people.includes(id))?.toldAt;
      return round === undefined ? undefined : { topic: 'unavailable', step, to: [requester], round };
    },
  },
  'step.escalated': {
    steps: ownStep,
    startsNewRound: isOwnStep,
    // Earlier approvers can still answer, but no one else will be asked.
    notice: ({ step, to }, approval) => (to === undefined ? deadlock(approval, step) : undefined),
  },
  'step.overdue': { steps: ownStep },
  'step.reminders-ended': { notice: ({ step }, { requester }) => ({ topic: 'overdue', step, to: [requester] }) },
  'step.extended': { steps: ownStep },
  'undo.extended': { steps: ownStep },
  'step.asked-again': { steps: ownStep, startsNewRound: isOwnStep },
  'content.changed': {
    steps: allOpened,
    startsNewRound: ({ meaning }) => meaning === 'ask-again',
    opensOrCloses: ({ meaning, changes }) => meaning !== 'tell' || changes.length === 0,
    notice: contentChanged,
  },
  'sharing.stopped': { steps: allOpened },
  'sharing.resumed': { steps: allOpened },
  'subject.closed': { steps: allOpened },
  'subject.reopened': { steps: allOpened },
  'attachments.listed': { steps: allOpened },
  'fields.changed': { steps: (_event, approval) => (approval.status === 'pending' ? openedSteps(approval) : []) },
  'steps.left-out': {},
  'steps.joined': {},
  // Several approvals share one notice: see unchecked-notices.ts.
  'step.unchecked': {},
  'steps.moved': {
    steps: ({ steps }) => steps,
    startsNewRound: ({ steps }, step) => steps.includes(step),
    opensOrCloses: always,
  },
  'steps.missing': {
    steps: allOpened,
    notice: ({ steps }, approval) =>
      steps.length === 0 ? undefined : { topic: 'outdated', step: 0, to: toldOfStandstill(approval) },
  },
  'conditions.unknown': {},
  'subject.unreadable': {
    // A security level may be the cause, so outsiders lose their quotes.
    steps: (_event, approval) => (approval.sharing ? openedSteps(approval) : []),
    notice: (_event, { requester, definition }) => ({ topic: 'no-access', step: 0, to: [requester, definition.owner] }),
  },
  'subject.readable': { steps: allOpened, opensOrCloses: always },
  'approval.closed': {
    steps: allOpened,
    opensOrCloses: always,
    // The admin of a run gets one message at its end, instead of one for each approved page.
    notice({ by, outcome }, approval) {
      const { requester, runBy } = approval;
      if ((by.type === 'account' && by.accountId === requester) || (runBy !== undefined && outcome === 'approved'))
        return undefined;
      return { topic: 'outcome', step: 0, to: outcome === 'expired' ? toldOfStandstill(approval) : [requester] };
    },
  },
  // Notify the requester, because the outcome they were sent is no longer valid.
  'approval.reopened': {
    steps: allOpened,
    opensOrCloses: always,
    notice: ({ by, wasUntold }, { requester, subjectDeleted }) =>
      by === requester || subjectDeleted || wasUntold ? undefined : { topic: 'outcome', step: 0, to: [requester] },
  },
  // Removes the buttons that withdraw a decision.
  'approval.settled': { steps: (_event, approval) => (approval.terms.undoMinutes === 0 ? [] : openedSteps(approval)) },
  'approval.renewing': {
    notice: (_event, approval) =>
      approval.status !== 'pending' && approval.notRenewed !== undefined
        ? { topic: 'renewing', step: 0, to: affectedRequester(approval) }
        : undefined,
  },
  'approval.lapsed': { notice: (_event, approval) => ({ topic: 'lapsed', step: 0, to: affectedRequester(approval) }) },
  // Notify the owner, because only they can fix the definition.
  'approval.loop-stopped': {
    notice: (_event, { definition }) => ({ topic: 'loop-stopped', step: 0, to: [definition.owner] }),
  },
  'line.changed': { steps: allOpened },
  'approval.shelved': { steps: allOpened },
};

/** The cast is needed because TypeScript can't match a union of events to their rules. */
const ruleOf = ({ type }: ApprovalEvent) => EVENT_RULES[type] as EventRule<ApprovalEvent>;

export const stepsChangedBy = (approval: Approval, event: ApprovalEvent): readonly number[] =>
  ruleOf(event).steps?.(event, approval) ?? [];

export const startsNewRound = (event: ApprovalEvent, step: number): boolean =>
  ruleOf(event).startsNewRound?.(event, step) === true;

export const opensOrCloses = (event: ApprovalEvent): boolean => ruleOf(event).opensOrCloses?.(event) === true;

export const noticesFor = (approval: Approval, event: ApprovalEvent, sequence: number): readonly Notice[] =>
  [ruleOf(event).notice?.(event, approval, sequence)].flat().filter((each) => each !== undefined);

/** Steps that have sent requests to their approvers, including steps that have since gone back to waiting. */
export const openedSteps = ({ steps }: Approval): readonly number[] =>
  steps.flatMap((step, index) =>
    isOpened(step) || step.approvers.some(({ round, left }) => round > 0 || left) ? [index] : [],
  );

/** Whether the requests for the current round have been sent. */
export const isOpened = (step: Step) => 'openedAt' in step && step.openedAt !== undefined;

const deadlock = ({ requester, definition }: Approval, step: number): Notice => ({
  topic: 'deadlock',
  step,
  to: [requester, definition.owner],
});

/** Updating a request notifies no one. External approvers find out from their closing email. */
const placeTaken = (step: number, holder: PersonId, by: PersonId): Notice | undefined =>
  holder === by || isExternal(holder) ? undefined : { topic: 'place-taken', step, to: [holder] };

const toldOfStandstill = (approval: Approval): readonly PersonId[] => withOwner(approval, approval.requester);

/** A customer who gets the words as a comment has a working day to respond before the owner is told. */
export function toldAtOnce(approval: Approval, isPublic: boolean): readonly PersonId[] {
  if (isPublic) return approval.ownerStandsIn ? [] : [approval.requester];
  // If the customer is the requester, delivery finds out whether the owner has to stand in.
  return customerOf(approval) === approval.requester ? [approval.requester] : toldOfStandstill(approval);
}

const changesRequested = ({ requester }: Approval, step: number): Notice => ({
  topic: 'changes-requested',
  step,
  to: [requester],
});

/** What a pending approval needs from its requester now. */
function requesterTasks(approval: Approval): readonly Notice[] {
  const { status, outdatedAt, requester, steps } = approval;
  if (status !== 'pending') return [];
  const returned = steps.flatMap((step, index) =>
    step.status === 'returned' ? [changesRequested(approval, index)] : [],
  );
  return outdatedAt === undefined ? returned : [{ topic: 'outdated', step: 0, to: [requester] }];
}

/** One notice per turn: withdrawing a vote and voting again starts a new turn. */
function voteTurn(approval: Approval, index: number): Notice | undefined {
  const step = approval.steps[index];
  const moderator = step?.vote?.moderator;
  if (step === undefined || moderator === undefined || !awaitsModerator(approval, step)) return undefined;
  return { topic: 'vote-turn', step: index, to: [moderator], round: lastAnswerIn(step) };
}

/** Sends no notice when content is restored, because the existing messages show that. */
function contentChanged(
  { meaning, changes }: Extract<ApprovalEvent, { type: 'content.changed' }>,
  approval: Approval,
): Notice | undefined {
  const { requester } = approval;
  if (changes.length === 0) return undefined;
  switch (meaning) {
    case 'mark':
      return { topic: 'outdated', step: 0, to: toldOfStandstill(approval) };
    case 'ask-again':
      return isAskedAgain(approval, requester) ? undefined : { topic: 'asked-again', step: 0, to: [requester] };
    case 'tell':
      return { topic: 'content-changed', step: 0, to: [requester, ...openApprovers(approval)] };
  }
}

/** Whether the person gets a new request. That request describes the change, so they need no notice. */
function isAskedAgain(approval: Approval, person: PersonId): boolean {
  const seat = seatOf(approval, person);
  return seat.ok && (seat.value.approver.round > 0 || seat.value.step.nextRequest !== undefined);
}

const openApprovers = (approval: Approval): readonly PersonId[] =>
  approval.steps.flatMap((step) => (step.status === 'open' ? currentApprovers(step).map(({ id }) => id) : []));

/** Approvers whose decisions still count even though the content has changed. */
const decidersOnOlderContent = (approval: Approval): readonly PersonId[] =>
  approval.steps.flatMap(({ approvers }) =>
    approvers.flatMap(({ id, decision }) =>
      decision === undefined || olderContentOf(approval, decision) === undefined ? [] : [decision.by ?? id],
    ),
  );

/** The requester isn't told that an approval is ending if a newer one has superseded it, or its page is archived. */
const affectedRequester = (approval: Approval): readonly PersonId[] =>
  approval.status !== 'pending' && isPutOff(approval.notRenewed) ? [] : toldOfStandstill(approval);
