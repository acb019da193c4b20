import type { AccountId } from '../../shared/brand';
import type { Assignment, AssignmentEvent } from '../assignment-schema';
import { spaceKeyOf } from '../core/assignment';
import { standing } from './asks';
import type { Statement } from './content';
import { phrase } from './phrase';
import { departureText, forbiddenText, quoted } from './words';

/** The topics of notices, with their names in the notification history. */
export const NOTICE_LABEL = {
  reassigned: 'Reassigned',
  'holder-gone': 'Reassigned',
  'not-accepted': 'Still assigned to you',
  refused: 'Not assigned',
  forbidden: 'Access needed',
} as const;

export type Notice = { readonly topic: keyof typeof NOTICE_LABEL; readonly to: AccountId };

type Of<Type> = Extract<AssignmentEvent, { type: Type }>;

/** Who hears of an event. People are not told of their own action, nor of one that already asks them for something. */
export function noticeOf({ routing, holder }: Assignment, event: AssignmentEvent): Notice | undefined {
  const notice = (topic: Notice['topic'], to: AccountId | undefined, except?: AccountId): Notice | undefined =>
    to === undefined || to === except ? undefined : { topic, to };
  if (event.type === 'assignment.reassigned') return notice('reassigned', event.from, event.by);
  if (event.type === 'assignment.resolved' && event.gone) return notice('holder-gone', routing?.lead, event.to);
  if (event.type === 'assignment.rejected' && event.because !== 'declined') return notice('refused', event.by);
  const isBack = event.type === 'assignment.withdrawn' && event.because === 'not-accepted';
  return isBack ? notice('not-accepted', holder?.id) : undefined;
}

/** Whether a notice that had to wait is no longer worth sending. */
export function isOutdated({ closed, holder, search }: Assignment, topic: string | undefined, reader: string): boolean {
  if (topic === 'forbidden') return false;
  if (topic === 'not-accepted' && (holder?.id !== reader || search !== undefined)) return true;
  return closed !== undefined || (topic === 'reassigned' && holder?.id === reader);
}

/** What the notice of an event says. */
export function noticeStatement(assignment: Assignment, event: AssignmentEvent, reader: AccountId): Statement {
  if (event.type === 'assignment.reassigned') return reassigned(assignment, event, reader);
  if (event.type === 'assignment.rejected') return refused(assignment, event, reader);
  if (event.type === 'assignment.forbidden')
    return { label: NOTICE_LABEL.forbidden, body: [[forbiddenText(assignment)]] };
  if (event.type === 'assignment.resolved' && event.gone !== undefined && event.to !== undefined) {
    const left = phrase`${{ person: event.gone.who }} ${departureText(event.gone.because, assignment)}`;
    const body = [phrase`${left}, so Baton ${event.outcome} this work item to ${{ person: event.to }}.`];
    return { label: NOTICE_LABEL['holder-gone'], body };
  }
  return { label: NOTICE_LABEL['not-accepted'], body: [['Nobody has accepted this work item yet.']] };
}

function reassigned(assignment: Assignment, event: Of<'assignment.reassigned'>, reader: AccountId): Statement {
  const { routing, holder, write } = assignment;
  const { how, by, reason } = event;
  const to = { person: event.to };
  if (holder?.id !== event.to || write?.status === 'forbidden')
    return { label: NOTICE_LABEL.reassigned, body: [standing(assignment, reader)] };
  if (how === 'taken-back' && routing !== undefined) {
    const body = [phrase`The rule “${routing.ruleName}” changed the assignee from you to ${to}.`];
    return { label: 'Assignee changed', body };
  }
  if (by === undefined) return { label: NOTICE_LABEL.reassigned, body: [phrase`${to} is now the assignee.`] };
  return by === event.to
    ? { label: 'Taken over', body: [phrase`${to} is now the assignee.${quoted(reason)}`] }
    : { label: NOTICE_LABEL.reassigned, body: [phrase`${{ person: by }} made ${to} the assignee.${quoted(reason)}`] };
}

function refused(assignment: Assignment, { who, because }: Of<'assignment.rejected'>, reader: AccountId): Statement {
  const problems: Partial<Record<typeof because, string>> = {
    'not-assignable': `can’t be assigned in ${spaceKeyOf(assignment.item)}`,
    'cannot-see': 'can’t open this work item',
    inactive: 'was deactivated',
  };
  const problem = phrase`${who === reader ? 'You' : { person: who }} ${problems[because] ?? 'isn’t available'}.`;
  const next = assignment.search === undefined ? 'Choose someone else.' : standing(assignment, reader);
  return { label: NOTICE_LABEL.refused, body: [phrase`${problem} ${next}`] };
}
