import { isExternal, type PersonId } from '../../../base/shared/brand';
import { isDenial } from '../../../site/subjects/core/rights';
import { isApprovedQuietly, olderContentOf } from '../../core/approval';
import { internalQuestionsOf } from '../../core/commands/questions';
import { withOwner } from '../../core/customer';
import { awaitsRevision } from '../../core/editors/edit-state';
import type { ApprovalEvent } from '../../core/event';
import type { Approval, Step } from '../../core/model';
import { problemContactOf } from '../../core/turns/closed-turns';
import type { Topic } from '../topics';
import { isAskedAgain } from './edit-news';

/**
 * Says for each type of event which steps' messages it changes, and which notice reports it. `plan.ts` turns that into
 * notifications. An event with an empty rule can still cause a notice by beginning a turn: see `turn-notices.ts`.
 */

/** A notice informs people of an event without asking them for a decision. */
type Notice = {
  readonly topic: Topic;
  /** 0 if the notice is about the whole approval. */
  readonly step: number;
  readonly to: readonly PersonId[];
  /** Set if several events share one notice. By default, each event gets a separate notice. */
  readonly sequence?: number;
};

/** How one type of event affects the notifications of its approval. */
type EventRule<E> = {
  /** The steps whose messages change. */
  readonly steps?: (event: E, approval: Approval) => readonly number[];
  /**
   * Whether anyone in the step may get a new request, so that the messages of the round before are updated too. Adding
   * Ben as an approver counts, because he may have an old request from when he was a delegate.
   */
  readonly startsNewRound?: (event: E, step: number) => boolean;
  /** Whether the step stops or resumes accepting decisions. Only used to update the notices to a vote's moderator. */
  readonly opensOrCloses?: (event: E) => boolean;
  /** Reports the event itself. What it asks of people follows from their turns. */
  readonly notice?: (event: E, approval: Approval) => Notice | undefined;
};

type StepRef = { readonly step: number };
const ownStep = ({ step }: StepRef) => [step];
/** The event's step and all open steps, because the requests of open steps show who has rejected. */
const withParallelSteps = ({ step }: StepRef, { steps }: Approval) =>
  steps.flatMap(({ status }, index) => (index === step || status === 'open' ? [index] : []));
/** The requests of all open steps quote a colleague's questions. */
const stepsQuoting = (asker: PersonId, event: StepRef, approval: Approval) =>
  internalQuestionsOf(approval).some(({ by }) => by === asker) ? withParallelSteps(event, approval) : [];
const isOwnStep = (event: StepRef, step: number) => event.step === step;
const allOpened = (_event: unknown, approval: Approval) => openedSteps(approval);
const always = () => true;

const EVENT_RULES: { readonly [T in ApprovalEvent['type']]: EventRule<Extract<ApprovalEvent, { type: T }>> } = {
  'approval.started': {},
  'approval.restarted': {},
  'step.reached': {},
  'step.opened': { steps: ownStep },
  'step.staffed': { steps: ownStep },
  'step.deadlocked': { steps: ownStep },
  'decision.made': {
    steps: (event, approval) => (event.kind === 'reject' ? withParallelSteps(event, approval) : ownStep(event)),
    notice({ kind, step, by }, approval) {
      const reader = outcomeReaderOf(approval);
      const continuesAfterRejection = kind === 'reject' && approval.status === 'pending';
      return continuesAfterRejection && by !== reader ? { topic: 'one-rejection', step, to: [reader] } : undefined;
    },
  },
  'decision.withdrawn': {
    steps: withParallelSteps,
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
  'question.asked': { steps: (event, approval) => stepsQuoting(event.by, event, approval) },
  'question.answered': {
    steps: (event, approval) => stepsQuoting(event.to, event, approval),
    notice: ({ step, to, question }) => ({ topic: 'answer', step, to: [to], sequence: question }),
  },
  'step.returned': { steps: ownStep, opensOrCloses: always },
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
    notice: ({ step, from, by }) => seatTaken(step, from, by),
  },
  'person.replaced': {
    steps: ({ steps }, approval) => steps.filter((index) => approval.steps[index]?.status === 'open'),
  },
  'approver.added': { steps: ownStep, startsNewRound: isOwnStep },
  'approver.removed': {
    steps: ownStep,
    startsNewRound: isOwnStep,
    notice: ({ step, who, by }) => seatTaken(step, who, by),
  },
  'due-date.moved': { steps: allOpened },
  // See reminders.ts.
  'step.reminded': {},
  // Tells the owner for the first time of a question that a customer hasn't answered.
  'requester.reminded': {
    notice({ step, question }, approval) {
      if (question === undefined) return undefined;
      return { topic: 'question', step, to: withOwner(approval, approval.requester), sequence: question };
    },
  },
  'requester.access-changed': {},
  'requester.deactivated': {},
  'step.unavailable': {},
  'step.escalated': { steps: ownStep, startsNewRound: isOwnStep },
  'step.overdue': { steps: ownStep },
  'step.reminders-ended': {},
  'step.extended': { steps: ownStep },
  'undo.extended': { steps: ownStep },
  'step.undo-ended': { steps: ownStep },
  'step.asked-again': { steps: ownStep, startsNewRound: isOwnStep },
  'content.changed': {
    steps: allOpened,
    startsNewRound: ({ meaning }) => meaning === 'ask-again',
    // 'tell' only reports an edit. No changes means that the edit was undone, which can let decisions resume.
    opensOrCloses: ({ meaning, changes }) => meaning !== 'tell' || changes.length === 0,
  },
  'sharing.stopped': { steps: allOpened },
  'sharing.resumed': { steps: allOpened },
  'subject.closed': { steps: allOpened },
  'subject.reopened': { steps: allOpened },
  'attachments.listed': { steps: allOpened },
  'fields.changed': { steps: (_event, approval) => (approval.status === 'pending' ? openedSteps(approval) : []) },
  // The relay redraws every message.
  'quotes.removed': {},
  'steps.left-out': {},
  'steps.joined': {},
  // Several approvals share one notice: see unchecked-notices.ts.
  'step.unchecked': {},
  'step.dropped': { steps: ownStep, startsNewRound: isOwnStep, opensOrCloses: always },
  'row.changed': { steps: ownStep, startsNewRound: isOwnStep, opensOrCloses: always },
  'steps.moved': {
    steps: ({ steps }) => steps,
    startsNewRound: ({ steps }, step) => steps.includes(step),
    opensOrCloses: always,
  },
  'steps.missing': { steps: allOpened },
  'conditions.unknown': {},
  'subject.unreadable': {
    // The subject may have become confidential, so redraw the messages that quote it to outsiders.
    steps: (_event, approval) => (approval.sharing ? openedSteps(approval) : []),
  },
  'subject.readable': { steps: allOpened, opensOrCloses: always },
  'approval.closed': {
    steps: allOpened,
    opensOrCloses: always,
    notice: (event, approval) => ({ topic: 'outcome', step: 0, to: outcomeRecipients(event, approval) }),
  },
  // Tells the requester that the outcome is no longer valid, unless it was never announced (`wasUntold`).
  'approval.reopened': {
    steps: allOpened,
    opensOrCloses: always,
    notice({ by, wasUntold }, approval) {
      const reader = outcomeReaderOf(approval);
      const needsNoCorrection = by === reader || approval.subjectDeleted || wasUntold;
      return needsNoCorrection ? undefined : { topic: 'outcome', step: 0, to: [reader] };
    },
  },
  // Removes the buttons that withdraw a decision.
  'approval.settled': { steps: (_event, approval) => (approval.terms.undoMinutes === 0 ? [] : openedSteps(approval)) },
  'approval.renewing': {},
  'approval.lapsed': { steps: allOpened },
  'turns.changed': {},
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

/**
 * Whether the event undoes an outcome, ends a rejection's Request again, or can make an approved approval stop
 * counting, or count again.
 */
export function mayChangeHeading({ status, terms }: Approval, { type }: ApprovalEvent): boolean {
  if (type === 'approval.reopened') return true;
  if (status === 'rejected') return type === 'turns.changed';
  if (status !== 'approved') return false;
  if (type === 'content.changed') return terms.changes.onChange !== 'tell';
  return type === 'steps.missing' || type === 'approval.lapsed' || type === 'line.changed';
}

/** An expiry's notice also has Request again, and that of an unanswered renewal says whether the last approval holds. */
export function mayChangeOutcomeNotice(approval: Approval, event: ApprovalEvent): boolean {
  if (mayChangeHeading(approval, event)) return true;
  const { status, listing } = approval;
  if (event.type !== 'turns.changed' || status === 'pending') return false;
  return status === 'expired' || listing?.renews !== undefined;
}

export const noticeFor = (approval: Approval, event: ApprovalEvent): Notice | undefined =>
  ruleOf(event).notice?.(event, approval);

/** Steps that have sent requests to their approvers, including steps that have since gone back to waiting. */
export const openedSteps = ({ steps }: Approval): readonly number[] =>
  steps.flatMap((step, index) =>
    isOpened(step) || step.approvers.some(({ round, left }) => round > 0 || left) ? [index] : [],
  );

/** Whether the requests for the current round have been sent. */
export const isOpened = (step: Step) => 'openedAt' in step && step.openedAt !== undefined;

/**
 * Tells an approver that another person took their seat away, because the update of their request is silent. External
 * approvers find out from their closing email.
 */
const seatTaken = (step: number, holder: PersonId, by: PersonId): Notice | undefined =>
  holder === by || isExternal(holder) ? undefined : { topic: 'place-taken', step, to: [holder] };

/**
 * Who is told of the outcome: the requester, except that a renewal may have another contact. `ownerStandsIn` means that
 * the definition's owner acts for a requester who can't open the work item. An outcome needs no action, so it is still
 * addressed to the requester.
 */
export const outcomeReaderOf = (approval: Approval): PersonId =>
  approval.ownerStandsIn ? approval.requester : problemContactOf(approval);

type ClosedEvent = Extract<ApprovalEvent, { type: 'approval.closed' }>;

function outcomeRecipients(event: ClosedEvent, approval: Approval): readonly PersonId[] {
  const { outcome } = event;
  if (closedBy(event, approval) === approval.requester) return [];
  // "Approved" isn't announced if an edit started the approval, or an admin's run over a space's existing pages.
  if (outcome === 'approved' && isApprovedQuietly(approval)) return [];
  // An edit that wasn't approved gets the notice 'not-approved' instead.
  if (awaitsRevision(approval)) return [];
  const reader = outcomeReaderOf(approval);
  return outcome === 'expired' ? withOwner(approval, reader) : [reader];
}

/** The person who ended the approval, either directly or by undoing the edit that it was about. */
function closedBy({ by }: ClosedEvent, approval: Approval): PersonId | undefined {
  if (approval.status === 'cancelled' && approval.cancelled === 'edit-undone') return approval.editors?.at(-1)?.id;
  return by.type === 'account' ? by.accountId : undefined;
}

/** Approvers whose decisions still count even though the content has changed. */
const decidersOnOlderContent = (approval: Approval): readonly PersonId[] =>
  approval.steps.flatMap(({ approvers }) =>
    approvers.flatMap(({ id, decision }) =>
      decision === undefined || olderContentOf(approval, decision) === undefined ? [] : [decision.by ?? id],
    ),
  );
