import { isExternal } from '../../../base/shared/brand';
import { calendarDay, NEVER } from '../../../base/time/instant';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { StepDoubt } from '../../../site/subjects/core/doubts';
import type { Effect } from '../../../site/subjects/core/model';
import { awaitsAnswer, type Question, questionAt } from '../../core/commands/questions';
import { uncheckedText } from '../../core/content/unchecked';
import { customerOf, isShownToCustomer } from '../../core/customer';
import { standingObjectionIn } from '../../core/deadlines/objections';
import { isDirect } from '../../core/direct';
import { isRespondingEditor, respondingEditorsOf } from '../../core/editors/edit-state';
import type { Approval, ClosedApproval, OpenStep, Step } from '../../core/model';
import { answerOffer, decisionOffer, requestAgainOffer } from '../../core/offers/offers';
import { currentDecisionsOf } from '../../core/steps/decisions';
import { type RemarkRef, remarksOfPastRounds } from '../../core/steps/remarks';
import type { ApproverAbsence } from '../../core/steps/stand-in';
import { changeRequestIn } from '../../core/steps/steps';
import { awaitedIn } from '../../core/steps/vote';
import { lastCheckOf } from '../../core/turns/passing-on';
import type { ApprovalTurn, TurnTask } from '../../core/turns/turn';
import { turnsOf } from '../../core/turns/turns';
import { awaitedWithoutAskers } from '../../core/turns/wait-state';
import { expectedEffects } from '../../core/verdict/action-end';
import { keepsEarlier, needsNewApproval } from '../../core/verdict/follow-up';
import { voidReasonOf } from '../../core/verdict/verdict';
import { inabilityOf, runningDelegatesOf } from '../../core/whom-to-ask/inability';
import { HOW_TO_GIVE_ACCESS } from '../../core/words';
import type { Values } from '../catalog';
import { absenceReportedAt, eventSequence, isForwarded } from '../keys';
import { remindsOfTurn } from '../planning/reminder-rounds';
import { awaitedAfterReturn } from '../planning/returns';
import { adviceWithoutRestart } from '../words/advice';
import { passedOnNote } from '../words/passed-on';
import { NOT_RENEWED, obstacleText } from '../words/renewal';
import { itemOf } from '../words/status';
import { type ApprovalMessage, definitionFact, listPhrase, type MessageSource, namesFor, say } from './message';
import { waitsOnlyForAnswers, withOpenQuestions } from './open-questions';
import { outcomeMessage } from './outcome';

/**
 * Notices whose text depends on the state of the approval. `../notices.ts` lists all notices.
 */

const closedApprovalIn = ({ approval }: MessageSource): ClosedApproval | undefined =>
  approval.status === 'pending' ? undefined : approval;

/** Says why a renewal didn't start. Only in format 1 and earlier of notifications, a notice can report one that did. */
export function renewing(source: MessageSource): ApprovalMessage {
  const { validUntil: until, notRenewed } = closedApprovalIn(source) ?? {};
  return say(source, notRenewed ? 'renewal-needed' : 'renewal-started', {
    until,
    why: notRenewed && NOT_RENEWED[notRenewed],
  });
}

export const lapsed = (source: MessageSource): ApprovalMessage => ({
  ...say(source, 'lapsed', {
    until: closedApprovalIn(source)?.validUntil,
    hasRenewal: source.approval.listing?.replacedBy !== undefined,
  }),
  howToRestart: 'Request approval again if you still need it.',
});

/** Passes on an approver's question, and later says what became of it. */
export function question(source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  const asked = questionAt(approval, eventSequence(row));
  const isOpen = asked !== undefined && awaitsAnswer(approval, asked);
  // A reader without access gets an approval that lists no editors.
  const mayBeEditor = row.hidden ? approval.afterEdit !== undefined : isRespondingEditor(approval, row.recipient);
  const mayAnswer = mayBeEditor || row.recipient === approval.requester || row.recipient === approval.definition.owner;
  if (isOpen && !mayAnswer && !isForwarded(row)) return resolved(source);

  const values = questionValues(source);
  const answerer = asked?.answer?.by;
  if (answerer !== undefined && answerer !== row.recipient)
    return say(source, 'question-answered-by', { ...values, person: answerer });
  if (isOpen)
    return {
      ...say(source, asked.isInternal ? 'question-colleague' : 'question', { ...values, isPassedOn: isForwarded(row) }),
      notes: [
        ...whereToAnswerNotes(source, asked),
        ...customerNotes(source, asked.isPublic),
        ...sharingNotes(source, 'answer'),
        ...silenceNotes(approval.steps[asked.step]),
      ],
      offers: { answer: answerOffer(approval, row.recipient, asked) },
    };
  const type = asked?.answer === undefined ? 'question-closed' : 'question-answered';
  return { ...say(source, type, values), notes: [] };
}

/** The reader's turns to answer the questions that were asked before this reminder. It is resolved once none is left. */
export const turnsRecalledBy = (approval: Approval, row: MessageSource['row']): readonly ApprovalTurn[] =>
  turnsOf(approval).filter(
    ({ task, who, key = 0 }) => task === 'answer' && who === row.recipient && key < eventSequence(row),
  );

export function questionReminder(source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  const [turn] = turnsRecalledBy(approval, row);
  // The row is about the whole approval, so the due date comes from the step of the oldest question.
  const inStep = { ...source, row: { ...row, step: turn?.step ?? row.step } };
  const notes = [
    ...customerNotes(source, questionAt(approval, turn?.key)?.isPublic),
    ...sharingNotes(inStep, 'answer'),
    ...silenceNotes(approval.steps[inStep.row.step]),
    ...(turn?.passed ? [passedOnNote(approval, turn)] : []),
  ];
  const message = { ...say(inStep, 'question-reminder'), notes, offers: { remind: undefined } };
  return withOpenQuestions(source, turn?.passed ? message : withStandInNote(approval, message));
}

function whereToAnswerNotes({ isEmail, row }: MessageSource, { isInternal }: Question): readonly Phrase[] {
  if (isForwarded(row)) return [['A new requester can answer it.']];
  // An email has no Answer button. The text for a question from outside says this itself.
  return isInternal && isEmail ? [['You can answer under Approvals.']] : [];
}

const silenceNotes = (step: Step | undefined): readonly Phrase[] =>
  step?.deadline?.onExpiry === 'approve' && standingObjectionIn(step) === undefined
    ? [['Until this is answered, Baton won’t approve automatically at the deadline.']]
    : [];

export function answer(source: MessageSource): ApprovalMessage {
  const { approval, row, comments } = source;
  const asked = questionAt(approval, eventSequence(row));
  const answerer = asked?.answer?.by;
  const review = asked && decisionOffer(approval, asked.by, { step: asked.step })?.step;
  const mayDecide = review !== undefined;
  if (!asked?.isInternal) return say(source, 'answer', { ...questionValues(source), requester: answerer, mayDecide });
  // The asker has lost access since, and the answer was written for people who can open the subject.
  if (readsFromOutside(row)) return say(source, 'answer-colleague', { person: answerer });

  const wholeAnswer = asked.answer && comments?.get(asked.answer.sequence);
  return {
    ...say(source, 'answer-colleague', { question: comments?.get(asked.sequence), person: answerer, wholeAnswer }),
    offers: { review },
  };
}

function questionValues({ approval, row, comments }: MessageSource): Values {
  const sequence = eventSequence(row);
  const { by, answer: reply } = questionAt(approval, sequence) ?? {};
  return { approver: by, question: comments?.get(sequence), answer: reply && comments?.get(reply.sequence) };
}

/** If there is time to undo the outcome, the small print says when it is final, and what Baton does then. */
export function outcome(source: MessageSource): ApprovalMessage {
  const approval = closedApprovalIn(source);
  if (approval === undefined) return say(source, 'reopened');
  const message = outcomeMessage(source, approval);
  if (approval.finalAt <= approval.closedAt || voidReasonOf(approval) !== undefined) return message;
  const effects = expectedEffects(approval);
  const effectList = listPhrase([...new Set(effects.map(effectText))].map((text) => [text]));
  const final = phrase`Can be undone until ${{ at: approval.finalAt }}`;
  return {
    ...message,
    facts: [definitionFact(approval), effects.length === 0 ? final : phrase`${final}, when Baton ${effectList}`],
  };
}

function effectText(effect: Effect): string {
  switch (effect.type) {
    case 'add-label':
      return `adds the label “${effect.label}”`;
    case 'transition':
      return `changes the status to ${effect.to}`;
    case 'set-field':
      return 'sets a field';
    case 'comment':
      return 'adds a comment';
  }
}

/** Without this, a reminder would read like a new request for changes. */
const reminderNotes = ({ row }: MessageSource, step: Step): readonly Phrase[] =>
  step.status === 'returned' && remindsOfTurn(row) ? [phrase`Still waiting since ${{ at: step.returnedAt }}.`] : [];

export function changesRequested(source: MessageSource, step: Step): ApprovalMessage {
  const changeRequest = changeRequestIn(step);
  const message = say(source, 'changes-requested', {
    isPassedOn: isForwarded(source.row),
    person: changeRequest?.decision.by ?? changeRequest?.id ?? ['An approver'],
    comment: changeRequest && source.comments?.get(changeRequest.decision.sequence),
  });
  const advice = isForwarded(source.row)
    ? [[`Once the ${itemOf(source.approval.subject)} is edited, an admin or a new requester can submit it again.`]]
    : [];
  return {
    ...message,
    notes: [
      ...reminderNotes(source, step),
      ...customerNotes(source, changeRequest?.decision.isPublic),
      ...sharingNotes(source, 'resubmit'),
    ],
    advice,
  };
}

/** Says who else can respond, so that a person who only fixed a typo can leave it to the author. */
function sharingNotes({ approval, row }: MessageSource, task: TurnTask): readonly Phrase[] {
  if (respondingEditorsOf(approval).length === 0) return [];
  const turns = turnsOf(approval).filter((turn) => turn.task === task && turn.step === row.step && !turn.isSilent);
  const able = turns.filter(({ who, passed }) => !passed && lastCheckOf(approval, who)?.obstacle === undefined);
  const others = [...new Set(able.map(({ who }) => who))].filter((who) => who !== row.recipient);
  return others.length === 0 ? [] : [phrase`${namesFor(row.recipient, others)} can do this too.`];
}

/** The rejection that a notice reports, unless it was undone. */
export const rejectionReportedBy = (approval: Approval, row: MessageSource['row']): RemarkRef | undefined =>
  [...currentDecisionsOf(approval), ...remarksOfPastRounds(approval)].find(
    ({ sequence }) => sequence === eventSequence(row),
  );

export function oneRejection(source: MessageSource): ApprovalMessage {
  const { approval, row, comments } = source;
  const person = rejectionReportedBy(approval, row)?.by ?? ['An approver'];
  // The notice only reports an event, so it has no Remind.
  return {
    ...say(source, 'one-rejection', { person, comment: comments?.get(eventSequence(row)) }),
    offers: { remind: undefined },
  };
}

/** On a request from the service portal, says whether the customer got the approver's words (`isPublic`). */
function customerNotes({ approval, row }: MessageSource, isPublic: boolean | undefined): readonly Phrase[] {
  if (!isShownToCustomer(approval) || row.recipient === customerOf(approval)) return [];
  return [
    [isPublic ? 'Baton asked the customer in the portal, and had no response yet.' : 'The customer wasn’t told.'],
  ];
}

/** Tells an approver that another person (`enteredBy`) has named delegates for them. */
export function delegateNamed(source: MessageSource, { approvers }: Step): ApprovalMessage {
  const { recipient } = source.row;
  const delegates = approvers.find(({ id }) => id === recipient)?.delegates ?? [];
  const person = delegates.find(({ enteredBy }) => enteredBy !== undefined)?.enteredBy;
  const named = delegates.flatMap(({ id, enteredBy }) => (person !== undefined && enteredBy === person ? [id] : []));
  return say(source, 'delegate-named', { person, delegates: namesFor(recipient, named) });
}

export function overdue(source: MessageSource, step: Step): ApprovalMessage {
  const waiting = awaitedWithoutAskers(source.approval, source.row.step);
  if (waitsOnlyForAnswers(source, step)) return withOpenQuestions(source, say(source, 'overdue-unanswered'));
  return withOpenQuestions(source, {
    ...say(source, 'overdue', { waiting: namesFor(source.row.recipient, waiting) }),
    options: ['remind', 'reassign', 'cancel'],
  });
}

/** The absences that a notice reports, limited to people the step is still waiting for. */
function unavailableIn(approval: MessageSource['approval'], row: MessageSource['row']): readonly ApproverAbsence[] {
  const step = approval.steps[row.step];
  const awaited = step?.status === 'open' ? awaitedIn(approval, step) : [];
  return approval.away?.filter(({ id, toldAt }) => toldAt === absenceReportedAt(row) && awaited.includes(id)) ?? [];
}

const MAX_ABSENCES = 5;

export function unavailable(source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  const absences = unavailableIn(approval, row);
  const lines = absences.slice(0, MAX_ABSENCES).map(({ id: person, until: at, timeZone }) => {
    if (at === NEVER) return phrase`${{ person }}: Not available.`;
    const day = timeZone === undefined ? { at, slackFormat: '{date_short}' } : calendarDay(at, timeZone);
    return phrase`${{ person }}: Not available, back on ${day}.`;
  });
  const step = approval.steps[row.step];
  const delegateLines = step?.status === 'open' ? delegatesWithoutAccessIn(approval, step, absences) : [];
  // The names begin a sentence, so the reader is named too, instead of being called "you".
  const waiting = namesFor(
    undefined,
    absences.map(({ id }) => id),
  );
  const message = say(source, 'unavailable', { waiting, isDirect: isDirect(approval.definition) });
  return withOpenQuestions(source, { ...message, notes: [...lines, ...delegateLines], options: ['reassign'] });
}

/** Names the delegates who would cover these absences if they had access. */
function delegatesWithoutAccessIn(
  approval: MessageSource['approval'],
  step: OpenStep,
  absences: readonly ApproverAbsence[],
): readonly Phrase[] {
  const delegates = absences.flatMap(({ id }) =>
    runningDelegatesOf(step, id).filter((delegate) => inabilityOf(approval, step, delegate, id) === 'no-access'),
  );
  return [...new Set(delegates)]
    .slice(0, MAX_ABSENCES)
    .map((person) => phrase`${{ person }} is a delegate, but couldn’t open this ${itemOf(approval.subject)}.`);
}

const CONDITION_REMEDIES: Record<Exclude<StepDoubt, 'empty'>, string> = {
  missing:
    'The field was deleted, or belonged to other spaces or work types. If that still holds, choose the right one in the definition.',
  unreadable: 'If the definition still tests that field, choose another.',
  'not-a-number': 'If the definition still tests that field, choose a number field.',
  'no-such-value': 'The value was deleted or mistyped. If the definition still has it, choose one that exists.',
  unconfirmed: 'Baton can’t look the value up. Check its spelling, or test the definition on a work item that has it.',
};

/** Says that a step is asked because Baton couldn't evaluate its condition. */
export function unchecked(source: MessageSource, { name }: Step): ApprovalMessage {
  const doubts = source.approval.unchecked?.filter(({ step }) => step === source.row.step) ?? [];
  const step = source.approval.steps.length === 1 ? 'The step' : `“${name}”`;
  const notes = doubts.flatMap(({ name: field, because }) =>
    because === 'empty'
      ? []
      : [phrase`${step} was asked, because ${uncheckedText({ name: field, because })}. ${CONDITION_REMEDIES[because]}`],
  );
  return { ...say(source, 'unchecked'), notes };
}

export const noAccess = (source: MessageSource): ApprovalMessage => ({
  ...say(source, 'no-access', {
    problem: `Baton couldn’t open this ${itemOf(source.approval.subject)}, which put the approval on hold.`,
  }),
  advice: [[HOW_TO_GIVE_ACCESS[source.approval.subject.kind]]],
});

/** Replaces a notice that no longer asks for anything. */
export function resolved(source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  if (row.topic === 'outcome' && approval.status === 'cancelled') return say(source, 'restored');
  const back = awaitedAfterReturn(approval, row);
  if (back.length === 0) return say(source, 'resolved');
  const verb = back.length === 1 ? 'is' : 'are';
  const note = phrase`${namesFor(undefined, back)} ${verb} back. The approval still waits for them.`;
  return { ...say(source, 'resolved'), notes: [note] };
}

export const standInNote = ({ requester }: Approval): Phrase =>
  phrase`You stand in for ${{ person: requester }}, who can’t open the work item.`;

export const withStandInNote = (approval: Approval, message: ApprovalMessage): ApprovalMessage =>
  approval.ownerStandsIn ? { ...message, notes: [...(message.notes ?? []), standInNote(approval)] } : message;

/** Offers the restart that the notice suggests, if its reader may restart. If it would fail, says what to do. */
export const withRestart =
  (content: (source: MessageSource) => ApprovalMessage) =>
  (source: MessageSource): ApprovalMessage => {
    const { approval, row } = source;
    const { howToRestart, ...message } = content(source);
    const advised = (more: Phrase | undefined): ApprovalMessage =>
      more === undefined ? message : { ...message, advice: [...(message.advice ?? []), more] };
    if (approval.startObstacle !== undefined) return advised(obstacleAdvice(source));
    const id = row.recipient;
    if (id === undefined || isExternal(id) || !needsNewApproval(approval)) return message;
    const offer = requestAgainOffer(approval, id);
    if (offer === undefined) return advised(whomToAsk(source));
    const restart = { ...offer, endsEarlier: keepsEarlier(approval), isEarly: row.topic === 'edit-waiting' };
    return { ...advised(howToRestart === undefined ? undefined : [howToRestart]), offers: { restart } };
  };

function whomToAsk({ approval, row }: MessageSource): Phrase | undefined {
  // No one has to ask for a renewal that Baton is about to start.
  const turn = turnsOf(approval).find(({ who, task }) => who === row.recipient && task !== 'renew');
  return turn && !row.hidden ? adviceWithoutRestart(approval, turn) : undefined;
}

function obstacleAdvice({ approval, row }: MessageSource): Phrase | undefined {
  const text = row.hidden ? undefined : obstacleText(approval);
  return text === undefined ? undefined : [text];
}
