import { isShownInSlack, type Notification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { endOfQuestion, internalQuestionsOf, type Question } from '../../core/commands/questions';
import { respondingEditorsOf } from '../../core/editors/edit-state';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { actingRequester } from '../../core/steps/stand-in';
import { eventNoticeKey } from '../keys';
import { endCheckOf } from '../notice-type';
import { noticeTypeOf } from '../notices';
import { stepsChangedBy } from './event-rules';

/** A question's messages lose their button when it is answered, its approver can't decide, or their reader is replaced. */
export function questionUpdates(approval: Approval, events: readonly ApprovalEvent[]): NotificationPlan['updated'] {
  const changed = (approval.questions ?? []).filter((each) => events.some((event) => affects(event, each, approval)));
  const former = events.flatMap((event) => (event.type === 'person.replaced' ? [event.from] : []));
  const readers = [
    ...new Set([approval.requester, approval.definition.owner, ...respondingEditorsOf(approval), ...former]),
  ];
  return changed.flatMap(({ step, sequence }) =>
    readers.map((recipient) => eventNoticeKey('question', { step, recipient, sequence })),
  );
}

/** The answer to a colleague leads back to the request only for as long as they can decide. */
export const answerUpdates = (approval: Approval, changedSteps: readonly number[]): NotificationPlan['updated'] =>
  internalQuestionsOf(approval)
    .filter(({ step, answer }) => answer !== undefined && changedSteps.includes(step))
    .map(({ step, by, sequence }) => eventNoticeKey('answer', { step, recipient: by, sequence }));

/** The sent notices to redraw, because they may name open questions, or offer Remind. */
export function noticesToRedraw(
  approval: Approval,
  events: readonly { readonly event: ApprovalEvent }[],
  stored: readonly Notification[],
): readonly Notification[] {
  const changesQuestions = events.some(({ event }) => mayChangeOpenQuestions(approval, event));
  const changedSteps = events.flatMap(({ event }) => stepsChangedBy(approval, event));
  return stored.filter((row) => {
    const type = noticeTypeOf(row);
    if (type === undefined || endCheckOf(type, approval) === undefined || type.isObsolete(approval, row)) return false;
    if (!isShownInSlack(row) || row.isResolved) return false;

    const step = approval.steps[row.step];
    const mayOfferRemind = row.recipient === actingRequester(approval) && step?.status === 'open';
    if (changesQuestions) return type.quotes === 'open-questions' || mayOfferRemind;
    // A stuck step stays open after its last approver has decided or left, and then has no one to remind.
    return mayOfferRemind && step.deadlock !== undefined && changedSteps.includes(row.step);
  });
}

export function mayChangeOpenQuestions(approval: Approval, event: ApprovalEvent): boolean {
  const { status, questions = [] } = approval;
  if (status !== 'pending') return false;
  if (event.type === 'question.asked' || event.type === 'question.answered') return true;
  return questions.some((question) => endOfQuestion(question) === undefined && affects(event, question, approval));
}

function affects(event: ApprovalEvent, { step, sequence }: Question, approval: Approval): boolean {
  if (event.type === 'question.asked') return false;
  if (event.type === 'question.answered') return event.question === sequence;
  const changesWhoAnswers = event.type === 'person.replaced' || event.type === 'requester.access-changed';
  return changesWhoAnswers || stepsChangedBy(approval, event).includes(step);
}
