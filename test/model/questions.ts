/** Approvers' questions, and who answers them. */
import { isMember, type Person } from './company';
import { type Approval, isGone, type Memory, seatOf } from './memory';
import type { Question, Step } from './step';

export const QUESTIONS_PER_PERSON = 3;

export const countQuestionsOf = ({ steps }: Approval, who: Person): number =>
  steps.flatMap(({ questions = [] }) => questions).filter(({ by }) => by === who).length;

/** The editors whose edits a request is about share the requester's turn. */
export const answerersOf = ({ requester, editors = [] }: Approval): Person[] => [
  ...new Set([requester, ...editors.filter(isMember)]),
];

/** A question needs an answer only while its asker can decide. */
export function awaitsAnswer(memory: Memory, step: Step, { by, isAnswered }: Question): boolean {
  const seat = seatOf(memory, step, by);
  return !isAnswered && seat !== undefined && seat.answer === undefined && !isGone(memory, by);
}

export const hasOpenQuestion = (memory: Memory, step: Step): boolean =>
  step.questions?.some((question) => awaitsAnswer(memory, step, question)) === true;

export const isWaitingForAnswer = ({ questions }: Step, who: Person): boolean =>
  questions?.some(({ by, isAnswered }) => by === who && !isAnswered) === true;
