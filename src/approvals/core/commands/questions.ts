import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { mayAnswer } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { isForCustomer } from '../customer';
import { respondingEditorsOf } from '../editors/edit-state';
import { type Approval, type Approver, MAX_COMMENT_CHARS, type Step } from '../model';
import { hasOutsideSeat } from '../steps/outsiders';
import { decisionOf, seatOf } from '../steps/seat';
import { actingRequester } from '../steps/stand-in';
import { currentApprovers, deciderOf, isDelegate, isUndecided } from '../steps/steps';
import type { ApprovalCommandTime, ApprovalTransition } from '../transition';

/**
 * An approver can ask the requester a question without stopping the step. A question is identified by the `sequence` of
 * the event that asked it. External approvers and outsiders ask behind their link. Colleagues ask in Slack or the panel,
 * and their questions are internal: no channel and no reader from outside gets them.
 */

export type Question = NonNullable<Approval['questions']>[number];

export const MAX_QUESTION_CHARS = 500;
const MAX_PER_PERSON = 3;
/** For all external approvers and outsiders together. */
const MAX_PER_APPROVAL = 20;

const ownQuestionsLeft = ({ questions = [] }: Approval, person: PersonId): number =>
  MAX_PER_PERSON - questions.filter(({ by }) => by === person).length;

/** How many more questions the person can ask behind their link. */
export function questionsLeft(approval: Approval, person: PersonId): number {
  const fromOutside = approval.questions?.filter(({ isInternal }) => !isInternal) ?? [];
  return Math.min(ownQuestionsLeft(approval, person), MAX_PER_APPROVAL - fromOutside.length);
}

export const internalQuestionsOf = ({ questions = [] }: Approval): readonly Question[] =>
  questions.filter(({ isInternal }) => isInternal);

export const questionAt = ({ questions }: Approval, sequence: number | undefined): Question | undefined =>
  questions?.find((question) => question.sequence === sequence);

/** When the question was answered, or ended for good without an answer. */
export const endOfQuestion = ({ answer, endedAt }: Question): Instant | undefined => answer?.at ?? endedAt;

/**
 * Whether the question hasn't ended and the person who asked it can still decide. Otherwise, no answer is delivered.
 * Without `at`, that is as of the step's last lookup.
 */
export function awaitsAnswer(approval: Approval, question: Question, at?: Instant): boolean {
  const { step: index, by } = question;
  const step = approval.steps[index];
  if (endOfQuestion(question) !== undefined || step?.status !== 'open') return false;
  return seatOf(approval, by, { only: index, at: at ?? step.staffedAt }).ok;
}

/** The question has no answer, and no one is asked for one. */
export const isQuestionDropped = (approval: Approval, question: Question): boolean =>
  question.answer === undefined && !awaitsAnswer(approval, question);

export const questionsIn = ({ questions = [] }: Approval, index: number): readonly Question[] =>
  questions.filter(({ step }) => step === index);

export const isWaitingForAnswer = (approval: Approval, index: number, person: PersonId): boolean =>
  questionsIn(approval, index).some((question) => question.by === person && awaitsAnswer(approval, question));

export const openQuestionsOf = (approval: Approval): readonly Question[] =>
  approval.questions?.filter((question) => awaitsAnswer(approval, question)) ?? [];

/** The questions that were still open when a deadline closed their step. */
export const questionsOpenAtDeadline = ({ questions = [], steps }: Approval): readonly Question[] =>
  questions.filter((question) => {
    const step = steps[question.step];
    if (step === undefined || !('closedAt' in step) || step.because !== 'expiry') return false;
    if (endOfQuestion(question) !== undefined || decisionOf(step, question.by) !== undefined) return false;
    return seatsOfAsker(step, question, step.clock?.dueAt ?? step.closedAt).some(isUndecided);
  });

/**
 * Runs after each command. A decision makes its asker's question needless. Undoing that decision brings the question
 * back, but if anything else clears it, the question ends for good.
 */
export function endClearedQuestions(before: Approval, transition: ApprovalTransition, at: Instant): ApprovalTransition {
  const { next, events } = transition;
  const isUndoneIn = (step: number) =>
    events.some((event) => event.type === 'decision.withdrawn' && event.step === step);
  const ending = (next.questions ?? [])
    .filter((question) => endOfQuestion(question) === undefined && !isUndoneIn(question.step))
    .filter((question) => isAskerDone(before, question) && !isAskerDone(next, question));
  if (ending.length === 0) return transition;
  const questions = next.questions?.map((question) =>
    ending.includes(question) ? { ...question, endedAt: at } : question,
  );
  return { ...transition, next: { ...next, questions } };
}

/** Whether the asker has decided, or the person who shares their seat has: their delegate, or their approver. */
function isAskerDone({ steps }: Approval, question: Question): boolean {
  const step = steps[question.step];
  if (step === undefined) return false;
  if (step.approvers.some((seat) => deciderOf(seat) === question.by)) return true;
  const seats = seatsOfAsker(step, question, question.at);
  return seats.length > 0 && seats.every(({ decision }) => decision !== undefined);
}

/** The asker's own seat, or else those for which they are a delegate at this time. */
function seatsOfAsker(step: Step, { by }: Question, at: Instant): readonly Approver[] {
  const seats = currentApprovers(step);
  const ownSeats = seats.filter(({ id }) => id === by);
  return ownSeats.length > 0 ? ownSeats : seats.filter((seat) => isDelegate(seat, by, at));
}

/** Approvers and their delegates can ask for as long as they can decide. */
export function askQuestion(
  approval: Approval,
  { by, step, comment, isPublic, viaLink }: Extract<ApprovalCommand, { type: 'ask' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (comment.trim() === '') return err('question-required');
  if (comment.length > MAX_QUESTION_CHARS) return err('question-too-long');
  const seat = seatOf(approval, by, { at, only: step });
  if (!seat.ok) return seat;
  const isInternal = !viaLink && !isExternal(by);
  const refusal = isInternal ? internalQuestionRefusal(approval, by) : outsideQuestionRefusal(approval, by, step);
  if (refusal !== undefined) return err(refusal);
  // A portal customer reads the question only if the approval is shown in the portal, and the form said so.
  const question = { step, by, at, sequence, isPublic: (isPublic && isForCustomer(approval, 'ask')) || undefined };
  const questions = [...(approval.questions ?? []), { ...question, isInternal: isInternal || undefined }];
  return ok({ next: { ...approval, questions }, events: [{ type: 'question.asked', step, by, comment }] });
}

/** Why a colleague can't ask, although they have a seat. */
export function internalQuestionRefusal(approval: Approval, by: PersonId): ApprovalRefusal | undefined {
  if (approval.outdatedAt !== undefined) return 'outdated';
  if (isQuestionToSelf(approval, by)) return 'question-to-self';
  return ownQuestionsLeft(approval, by) > 0 ? undefined : 'no-questions-left';
}

/** Those who answer questions ask none. An approver who edited may, if the requester or another editor can answer. */
function isQuestionToSelf(approval: Approval, by: PersonId): boolean {
  if (!hasEditorSeat(approval, by)) return by === approval.requester || mayAnswer(approval, by);
  return !hasOtherAnswerer(approval, by);
}

export const hasOtherAnswerer = (approval: Approval, asker: PersonId): boolean =>
  [actingRequester(approval), ...respondingEditorsOf(approval)].some((id) => id !== asker);

const hasEditorSeat = ({ steps }: Approval, person: PersonId): boolean =>
  steps.some(({ approvers }) => approvers.some(({ id, isEditor }) => id === person && isEditor));

function outsideQuestionRefusal(approval: Approval, by: PersonId, step: number): ApprovalRefusal | undefined {
  const isFromOutside = isExternal(by) || hasOutsideSeat(approval, by, step);
  return isFromOutside && questionsLeft(approval, by) > 0 ? undefined : 'not-allowed';
}

/** The requester can answer, as can the editors whose edits the request is about, and those who act for a customer. */
export function answerQuestion(
  approval: Approval,
  { by, role, question: questionSequence, comment, portalAsk }: Extract<ApprovalCommand, { type: 'answer' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  // `portalAsk` marks a reply in the customer portal. `execute.ts` has checked that it is from the current reporter.
  const isReporterInPortal = portalAsk !== undefined;
  if (isExternal(by) || (!isReporterInPortal && !mayAnswer(approval, by, role))) return err('not-allowed');
  const question = questionAt(approval, questionSequence);
  if (question === undefined || !awaitsAnswer(approval, question)) return err('no-answer-needed');
  if (question.by === by && hasOtherAnswerer(approval, by)) return err('not-allowed');
  if (comment.trim() === '') return err('comment-required');
  if (comment.length > MAX_COMMENT_CHARS) return err('comment-too-long');
  const questions = approval.questions?.map((stored) =>
    stored === question ? { ...stored, answer: { at, sequence, by } } : stored,
  );
  const { step, by: to } = question;
  const inPortal = isReporterInPortal || undefined;
  return ok({
    next: { ...approval, questions },
    events: [{ type: 'question.answered', step, by, to, question: questionSequence, comment, inPortal }],
  });
}
