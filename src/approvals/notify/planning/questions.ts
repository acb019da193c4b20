import type { NotificationPlan } from '../../../messaging/core/notifier';
import { internalQuestionsOf, type Question } from '../../core/commands/questions';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { respondingEditorsOf } from '../../core/turns/edit-state';
import { eventNoticeKey } from '../keys';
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

function affects(event: ApprovalEvent, { step, sequence }: Question, approval: Approval): boolean {
  if (event.type === 'question.asked') return false;
  if (event.type === 'question.answered') return event.question === sequence;
  const changesWhoAnswers = event.type === 'person.replaced' || event.type === 'requester.access-changed';
  return changesWhoAnswers || stepsChangedBy(approval, event).includes(step);
}
