import { isExternal, type PersonId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { mayAnswer } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { isForCustomer } from '../customer';
import { type Approval, MAX_COMMENT_CHARS } from '../model';
import { hasOutsideSeat } from '../steps/outsiders';
import { seatOf } from '../steps/seat';
import { actingRequester } from '../steps/stand-in';
import type { ApprovalCommandTime, ApprovalTransition } from '../transition';

export type Question = NonNullable<Approval['questions']>[number];

export const MAX_QUESTION_CHARS = 500;
const MAX_PER_PERSON = 3;
const MAX_PER_APPROVAL = 20;

export const questionsLeft = ({ questions = [] }: Approval, person: PersonId): number =>
  Math.min(MAX_PER_PERSON - questions.filter(({ by }) => by === person).length, MAX_PER_APPROVAL - questions.length);

export const questionAt = ({ questions }: Approval, sequence: number | undefined): Question | undefined =>
  questions?.find((each) => each.sequence === sequence);

/** Older records don't say, because only the requester or their stand-in could answer. */
export const answererOf = (approval: Approval, question: Question | undefined): PersonId =>
  question?.answer?.by ?? actingRequester(approval);

/**
 * Whether the question is unanswered and the person who asked it can still decide. Otherwise, no answer is delivered.
 */
export function awaitsAnswer(approval: Approval, { step: only, by, answer }: Question): boolean {
  const step = approval.steps[only];
  return answer === undefined && step?.status === 'open' && seatOf(approval, by, { only, at: step.staffedAt }).ok;
}

/** Only for external approvers and outsiders, who can't comment on the subject. */
export function askQuestion(
  approval: Approval,
  { by, step, comment, isPublic }: Extract<ApprovalCommand, { type: 'ask' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const seat = seatOf(approval, by, { at, only: step });
  if (!seat.ok) return seat;
  if (!(isExternal(by) || hasOutsideSeat(approval, by, step)) || questionsLeft(approval, by) <= 0)
    return err('not-allowed');
  const refusal = textRefusal(comment, MAX_QUESTION_CHARS);
  if (refusal !== undefined) return err(refusal);
  const question = { step, by, at, sequence, isPublic: (isPublic && isForCustomer(approval, 'ask')) || undefined };
  const questions = [...(approval.questions ?? []), question];
  return ok({ next: { ...approval, questions }, events: [{ type: 'question.asked', step, by, comment }] });
}

export function answerQuestion(
  approval: Approval,
  { by, role, question: asked, comment, portalAsk }: Extract<ApprovalCommand, { type: 'answer' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (isExternal(by) || (portalAsk === undefined && !mayAnswer(approval, by, role))) return err('not-allowed');
  const question = questionAt(approval, asked);
  if (question === undefined || !awaitsAnswer(approval, question)) return err('no-answer-needed');
  const refusal = textRefusal(comment, MAX_COMMENT_CHARS);
  if (refusal !== undefined) return err(refusal);
  const questions = approval.questions?.map((each) =>
    each === question ? { ...each, answer: { at, sequence, by } } : each,
  );
  const { step, by: to } = question;
  const inPortal = portalAsk !== undefined || undefined;
  return ok({
    next: { ...approval, questions },
    events: [{ type: 'question.answered', step, by, to, question: asked, comment, inPortal }],
  });
}

function textRefusal(text: string, maxChars: number): ApprovalRefusal | undefined {
  if (text.trim() === '') return 'comment-required';
  return text.length > maxChars ? 'comment-too-long' : undefined;
}
