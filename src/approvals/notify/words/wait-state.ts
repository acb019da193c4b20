import { peopleText, type TextWithPeople } from '../../../base/shared/text/with-people';
import type { Approval } from '../../core/model';
import type { HoldUp, StuckCause, WaitState } from '../../core/turns/wait-state';
import { stuckStepText } from '../../core/words';
import { itemOf } from './status';

/** The words for where an open approval stands. Each surface formats the people in them in its own way. */

export const HOLD_UP_LABELS: Record<HoldUp, string> = {
  'on-hold': 'Approval on hold',
  stuck: 'Approval stuck',
  outdated: 'Approval outdated',
  returned: 'Changes requested',
  question: 'Waiting for an answer',
  overdue: 'Approval overdue',
  waiting: 'Waiting for approval',
};

const UNREADABLE = { 'work-item': 'Baton can’t open this work item', page: 'Baton can’t open this page' };

type Obstacle = Pick<WaitState, 'holdUp' | 'cause'>;

/** Why the approval is on hold or stuck, without a period. Only for readers who can open the subject. */
export function namedCauseOf(approval: Approval, obstacle: Obstacle): TextWithPeople | undefined {
  const text = unnamedCauseOf(approval, obstacle);
  if (text === undefined) return undefined;
  return (obstacle.cause && missingPeopleText(approval, obstacle.cause)) ?? [text];
}

/** The same cause, without anyone's name. */
export function unnamedCauseOf(approval: Approval, { holdUp, cause }: Obstacle): string | undefined {
  if (holdUp === 'on-hold') return UNREADABLE[approval.subject.kind];
  if (cause === undefined) return undefined;
  if (cause.type === 'step') return stuckStepText(approval, cause.step, cause.reason);
  return `The ${approval.ownerStandsIn ? 'definition’s owner' : 'requester'} is deactivated`;
}

/** Undefined if the approval is stuck for another reason than a leaver or an editor, such as a tie. */
export function missingPeopleText({ subject }: Approval, cause: StuckCause): TextWithPeople | undefined {
  const { deactivated } = cause;
  if (deactivated.length > 0)
    return [...peopleText(deactivated), ` ${deactivated.length === 1 ? 'is' : 'are'} deactivated`];
  if (cause.type === 'requester' || cause.editors.length === 0) return undefined;
  return [...peopleText(cause.editors), ` edited the ${itemOf(subject)}, so their approval doesn’t count`];
}
