import type { NotificationPlan } from '../../../messaging/core/notifier';
import { awaitsAnswer, type Question } from '../../core/commands/questions';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { noticeRow } from '../notices';
import { stepsChangedBy, toldAtOnce } from './event-rules';
import { withStandIn } from './forwarding';

/**
 * An open question goes to whoever has to answer it now, unless they have it already. Its messages lose their button
 * when it is answered, when its approver can no longer decide, or when their reader is replaced.
 */
export function planQuestions(approval: Approval, events: readonly ApprovalEvent[]): NotificationPlan {
  const changed = (approval.questions ?? []).filter((each) => events.some((event) => affects(event, each, approval)));
  const former = events.flatMap((event) => (event.type === 'person.replaced' ? [event.from] : []));
  const readers = [...new Set([approval.requester, approval.definition.owner, ...former])];
  const rowsOf = ({ step, sequence: round }: Question, people: ReturnType<typeof toldAtOnce>) =>
    [...new Set(people)].map((recipient) => noticeRow('question', { step, recipient, round }));
  return {
    created: changed
      .filter((each) => awaitsAnswer(approval, each))
      .flatMap((each) => withStandIn(approval, rowsOf(each, toldAtOnce(approval, each.isPublic === true)))),
    updated: changed.flatMap((each) => rowsOf(each, readers)),
  };
}

function affects(event: ApprovalEvent, { step, sequence }: Question, approval: Approval): boolean {
  if (event.type === 'question.answered') return event.question === sequence;
  const changesWhoAnswers = event.type === 'person.replaced' || event.type === 'requester.access-changed';
  return changesWhoAnswers || stepsChangedBy(approval, event).includes(step);
}
