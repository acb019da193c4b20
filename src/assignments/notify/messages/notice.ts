import type { AccountId } from '../../../base/shared/brand';
import type { Planned } from '../../../messaging/core/model';
import { failureLines } from '../../../messaging/delivery/failure-text';
import { type Part, type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Assignment, AssignmentEvent } from '../../assignment-schema';
import { spaceKeyOf } from '../../core/assignment';
import { workCatalog } from '../catalog';
import { departureText, poolNameOf } from '../words';
import { statusText } from './asks';
import type { WorkContent } from './content';

/** Notices are never updated, so they say what happened, not who has the work item. `../notices.ts` lists them all. */

const { say } = workCatalog;

/** A fallback that only describes the work item's current state, so it is correct after any event. */
const currentStateMessage = (assignment: Assignment, reader: AccountId): WorkContent =>
  say('reassigned', { status: statusText(assignment, reader) });

export function holderGone(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
  if (event.type !== 'assignment.resolved' || event.gone === undefined) return currentStateMessage(assignment, reader);
  const left = departureText(event.gone.because, assignment);
  return say('holder-gone', { holder: event.gone.who, left, routed: event.outcome, to: event.to });
}

export function reassigned(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
  const loss = lossText(assignment, event);
  if (loss !== undefined) return say('unassigned', { loss });
  if (event.type === 'assignment.overridden' && event.to !== undefined) {
    if (event.by === event.to) return say('taken-over', { to: event.to });
    const status = phrase`${actorOf(event.by)} made ${{ person: event.to }} the assignee in Jira.`;
    return say('reassigned', { status });
  }
  if (event.type !== 'assignment.reassigned') return currentStateMessage(assignment, reader);
  const { routing, holder, write } = assignment;
  const { how, by, to, reason } = event;
  if (holder?.id === to && write?.status === 'forbidden') {
    const status = phrase`This work item went to ${{ person: to }}, but Jira didn’t let Baton change the assignee.`;
    return say('reassigned', { status });
  }
  if (how === 'taken-back' && routing !== undefined) return say('taken-back', { rule: routing.ruleName, to });
  if (by === undefined) return say('reassigned', { status: phrase`${{ person: to }} took over from you.` });
  return say(by === to ? 'taken-over' : 'reassigned-by', { person: by, to, reason });
}

const actorOf = (by: AccountId | undefined): Part => (by === undefined ? 'Someone' : { person: by });

/** Says why the reader lost the work item, unless the event names their successor. */
function lossText(assignment: Assignment, event: AssignmentEvent): Phrase | undefined {
  if (event.type === 'assignment.released' || (event.type === 'assignment.overridden' && event.to === undefined)) {
    return phrase`${actorOf(event.by)} removed you as the assignee.`;
  }
  if (event.type !== 'assignment.rejected') return undefined;
  const causes: Partial<Record<typeof event.because, string>> = {
    'left-pool': ` because you left ${poolNameOf(assignment)}`,
    'cannot-see': ' because you couldn’t open it',
    'not-assignable': ` because Jira didn’t allow you as an assignee in ${spaceKeyOf(assignment.item)}`,
  };
  return [`Baton took this work item back${causes[event.because] ?? ''}.`];
}

export function refused(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
  if (event.type !== 'assignment.rejected') return currentStateMessage(assignment, reader);
  const { who, because } = event;
  const problems: Partial<Record<typeof because, string>> = {
    'not-assignable': `can’t be assigned in ${spaceKeyOf(assignment.item)}`,
    'cannot-see': 'can’t open this work item',
    inactive: 'was deactivated',
  };
  const next = assignment.search === undefined ? 'Choose someone else.' : 'Baton started looking for someone else.';
  return say('refused', { to: who === reader ? ['You'] : who, obstacle: problems[because] ?? 'isn’t available', next });
}

export const notReached = ({ failure }: Planned): WorkContent<never> => ({
  ...say('not-reached', { to: failure?.recipient }),
  ...failureLines(failure),
});
