import type { PersonId } from '../../../base/shared/brand';
import { isWaitingForAnswer, type Question, questionAt } from '../commands/questions';
import type { Approval } from '../model';
import { readerSeat } from '../steps/seat';
import { readersOf } from '../steps/steps';
import { awaitedIn } from '../steps/vote';
import { turnsOf } from '../turns/turns';

/** Says who can be reminded, by hand or on schedule. No one reminds an approver who waits for their own answer. */

/** Whether the step waits for anyone whom the reader could remind. Says nothing of their right to do so. */
export function canRemindIn(approval: Approval, stepIndex: number, reader: PersonId): boolean {
  const step = approval.steps[stepIndex];
  if (step?.status !== 'open' || approval.outdatedAt !== undefined) return false;
  if (questionsOwedBy(approval, reader).length === 0) return awaitedIn(approval, step).length > 0;
  return peopleRemindedBy(approval, stepIndex, reader).length > 0;
}

/** The approvers, delegates, or moderator who get the sender's reminder. */
export function peopleRemindedBy(approval: Approval, stepIndex: number, sender: PersonId): readonly PersonId[] {
  const step = approval.steps[stepIndex];
  if (step === undefined) return [];
  const askers = questionsOwedBy(approval, sender).map(({ by }) => by);
  const people = new Set([...awaitedIn(approval, step), ...possibleDecidersIn(approval, stepIndex)]);
  return [...people].filter((person) => person !== sender && !askers.includes(person));
}

export const isAwayNow = ({ away = [] }: Approval, person: PersonId): boolean => away.some(({ id }) => id === person);

/** Whether a scheduled reminder would be of no use to this approver. */
export const skipsReminder = (approval: Approval, stepIndex: number, person: PersonId): boolean =>
  isAwayNow(approval, person) || isWaitingForAnswer(approval, stepIndex, person);

/** The approvers and delegates who can decide in the step. */
export const possibleDecidersIn = (approval: Approval, stepIndex: number): readonly PersonId[] =>
  [...readersOf(approval.steps[stepIndex] ?? { approvers: [] }).keys()].filter(
    (reader) => readerSeat(approval, reader, stepIndex).ok,
  );

/** The open questions of all steps that it is this person's turn to answer, oldest first. A stand-in can't answer. */
export function questionsOwedBy(approval: Approval, person: PersonId | undefined): readonly Question[] {
  if (approval.questions === undefined) return [];
  return turnsOf(approval)
    .filter(({ task, who, passed }) => task === 'answer' && who === person && !passed)
    .flatMap(({ key }) => questionAt(approval, key) ?? []);
}
