/** Approvers' questions, and who answers them. */
import { isMember, type Person } from './company';
import { type Approval, isGone, type Memory, seatOf } from './memory';
import type { Question, Seat, Step } from './step';

export const QUESTIONS_PER_PERSON = 3;

export const countQuestionsOf = ({ steps }: Approval, who: Person): number =>
  steps.flatMap(({ questions = [] }) => questions).filter(({ by }) => by === who).length;

/** The editors whose edits a request is about share the requester's turn. */
export const answerersOf = ({ requester, editors = [] }: Approval): Person[] => [
  ...new Set([requester, ...editors.filter(isMember)]),
];

/** A question needs an answer only while its asker can decide. */
export function awaitsAnswer(memory: Memory, step: Step, { by, isAnswered, hasEnded }: Question): boolean {
  const seat = seatOf(memory, step, by);
  return !isAnswered && !hasEnded && seat !== undefined && seat.answer === undefined && !isGone(memory, by);
}

export const hasOpenQuestion = (memory: Memory, step: Step): boolean =>
  step.questions?.some((question) => awaitsAnswer(memory, step, question)) === true;

export const isWaitingForAnswer = ({ questions }: Step, who: Person): boolean =>
  questions?.some(({ by, isAnswered, hasEnded }) => by === who && !isAnswered && !hasEnded) === true;

/** A new round is about to clear the seat's decision, which ends the questions that it had made needless. */
export function endQuestionsOf(memory: Memory, step: Step, seat: Seat): void {
  const isOfSeat = ({ by }: Question) => by === seat.answer?.by || seatOf(memory, step, by) === seat;
  step.questions = step.questions?.map((question) =>
    !question.isAnswered && isOfSeat(question) ? { ...question, hasEnded: true } : question,
  );
}
