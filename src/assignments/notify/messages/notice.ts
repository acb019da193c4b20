import type { AccountId } from '../../../base/shared/brand';
import { quoteRefusal } from '../../../messaging/core/explanation';
import type { PlannedNotification } from '../../../messaging/core/model';
import { failureLines } from '../../../messaging/delivery/failures/failure-text';
import { type Phrase, type PhrasePart, phrase } from '../../../messaging/templates/phrase';
import { deferralOf, isStandingEscalation, offerOf, spaceKeyOf } from '../../core/assignment';
import type { Assignment, WriteRefusal } from '../../schema/assignment-schema';
import type { AssignmentEvent } from '../../schema/event-schema';
import { briefFacts } from '../brief';
import { workCatalog } from '../catalog';
import { failedApprovalsText, theApprovals } from '../deferral-words';
import { lapsedAsksOf } from '../planning/closing';
import { assignObstacleText, departureText, poolNameOf } from '../words';
import { afterTimeout, endedTemplateOf } from './asks';
import type { WorkContent } from './content';
import { statusText } from './status';

/**
 * The content of each notice that `../notices.ts` lists, made from the event that caused it. Notices don't follow later
 * changes, so they say what happened, not who has the work item.
 */

const { say } = workCatalog;

/** A notice that asks its reader to step in has the facts of an offer, so that they can tell how urgent it is. */
export const withFacts = ({ attention }: Assignment, statement: WorkContent): WorkContent => ({
  ...statement,
  ...briefFacts(attention),
});

/** Describes the work item's latest event in wording that won't go out of date. */
function latestText(assignment: Assignment, reader: AccountId): Phrase {
  const { closed, search, holder, released } = assignment;
  if (closed !== undefined || offerOf(assignment) !== undefined) return statusText(assignment, reader);
  if (search?.phase.type === 'deferred') return ['A routing rule told this work item to wait.'];
  if (search !== undefined) return ['Baton started looking for someone else.'];
  if (holder?.id === reader) return ['You stayed the assignee.'];
  if (holder !== undefined) return phrase`This work item went to ${{ person: holder.id }}.`;
  return released === undefined ? ['Baton stopped routing this work item.'] : statusText(assignment, reader);
}

/** The last email to a person who was asked by email and didn't answer. */
export function closingEmail(assignment: Assignment, reader: AccountId): WorkContent {
  const ask = lapsedAsksOf(assignment, reader).at(-1);
  const status = latestText(assignment, reader);
  if (ask !== undefined && isStandingEscalation(assignment, ask.round, reader))
    return say('escalation-standing', { status });
  return say(endedTemplateOf(ask?.kind ?? 'offer'), { status: ask?.isTimedOut ? afterTimeout(status) : status });
}

export const movedNotice = (assignment: Assignment, _event: AssignmentEvent, reader: AccountId): WorkContent =>
  say('moved-away', { space: spaceKeyOf(assignment.item), status: latestText(assignment, reader) });

/** A fallback that doesn't depend on the event, so it is correct after any event. */
const currentStateMessage = (assignment: Assignment, reader: AccountId): WorkContent =>
  say('reassigned', { status: latestText(assignment, reader) });

export function holderGoneNotice(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
  if (event.type !== 'assignment.resolved' || event.gone === undefined) return currentStateMessage(assignment, reader);
  const left = departureText(event.gone.because, assignment);
  return say('holder-gone', { holder: event.gone.who, left, routed: event.outcome, to: event.to });
}

export function notStartedNotice(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
  if (event.type !== 'assignment.reminded') return currentStateMessage(assignment, reader);
  const values = { pool: poolNameOf(assignment), rule: assignment.routing?.ruleName, to: event.who };
  return withFacts(assignment, say(reader === event.who ? 'start-reminder' : 'not-started', values));
}

/** Warns of work that a rule keeps waiting, if the event names a rule, and otherwise of an SLA at risk. */
export function warningNotice(assignment: Assignment, event: AssignmentEvent): WorkContent {
  const rule = event.type === 'assignment.warned' ? event.ruleName : undefined;
  const statement =
    rule === undefined ? say('sla-warning', { pool: poolNameOf(assignment) }) : heldBackNotice(assignment, rule);
  return withFacts(assignment, statement);
}

function heldBackNotice(assignment: Assignment, rule: string): WorkContent {
  const deferred = deferralOf(assignment);
  const problem = failedApprovalsText(deferred);
  if (problem !== undefined) return say('not-approved', { rule, problem });
  return say('still-waiting', { rule, approvals: deferred?.approvals && theApprovals(deferred.approvals) });
}

/** Tells the former holder how they lost the work item. */
export function reassignedNotice(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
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

const actorOf = (by: AccountId | undefined): PhrasePart => (by === undefined ? 'Someone' : { person: by });

/** Says why the reader lost the work item, unless the event names their successor. */
function lossText(assignment: Assignment, event: AssignmentEvent): Phrase | undefined {
  const isUnassignedInJira = event.type === 'assignment.overridden' && event.to === undefined;
  if (event.type === 'assignment.released' || isUnassignedInJira) {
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

/** Says why the chosen person couldn't be assigned. `refusal` is set if Jira refused the change. */
export function choiceRefusedNotice(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
  if (event.type !== 'assignment.rejected') return currentStateMessage(assignment, reader);
  const { who, because, refusal } = event;
  const problems: Partial<Record<typeof because, string>> = {
    'not-assignable': `couldn’t be assigned in ${spaceKeyOf(assignment.item)}`,
    'cannot-see': 'couldn’t open this work item',
    inactive: 'was deactivated',
  };
  const obstacle = problems[because] ?? 'wasn’t available';
  return {
    ...say('refused', { to: who === reader ? ['You'] : who, obstacle, next: nextAfterRefusal(assignment, who) }),
    notes: refusal && [['To change that, ask a Jira admin to check the space’s “Assignable user” permission.']],
    quotes: quotesOf(refusal),
  };
}

function nextAfterRefusal({ search, holder }: Assignment, who: AccountId): Phrase {
  if (search !== undefined) return ['Baton started looking for someone else.'];
  const isReplaced = holder !== undefined && holder.how !== 'jira' && holder.id !== who;
  return isReplaced ? phrase`This work item went to ${{ person: holder.id }} instead.` : ['Choose someone else.'];
}

/** Says that Jira refused to leave the work item unassigned. */
export function notReleasedNotice(assignment: Assignment, event: AssignmentEvent, reader: AccountId): WorkContent {
  if (event.type !== 'assignment.written') return currentStateMessage(assignment, reader);
  const to = event.to === reader ? ['you'] : event.to;
  return {
    ...say('not-released', { to }),
    notes: [['Choose another assignee, or ask a Jira admin to allow unassigned work items.']],
    quotes: quotesOf(event.refusal),
  };
}

export function cannotAssignNotice({ item }: Assignment, event: AssignmentEvent): WorkContent {
  const refusal = event.type === 'assignment.forbidden' ? event.refusal : undefined;
  const problem = assignObstacleText(refusal?.obstacle);
  return { ...say('forbidden', { space: spaceKeyOf(item), problem }), quotes: quotesOf(refusal) };
}

function quotesOf(refusal: WriteRefusal): readonly Phrase[] {
  const quote = quoteRefusal({ reason: 'jira-refused', ...refusal });
  return quote === undefined ? [] : [[quote]];
}

export const unstartedApprovalNotice = (
  assignment: Assignment,
  event: AssignmentEvent,
  reader: AccountId,
): WorkContent =>
  event.type === 'assignment.unstarted-approval'
    ? withFacts(assignment, say('unstarted-approval', { approvals: theApprovals(event.approvals) }))
    : currentStateMessage(assignment, reader);

export const notReached = ({ failure }: PlannedNotification): WorkContent<never> => ({
  ...say('not-reached', { to: failure?.recipient }),
  ...failureLines(failure),
});
