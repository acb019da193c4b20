import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { AssignObstacle, ChoiceReason } from '../core/codes';
import { changeClause, placementText } from '../notify/change-words';
import { theApprovals } from '../notify/deferral-words';
import type { AssignmentEvent } from '../schema/event-schema';

type EventOf<Name extends string> = Extract<AssignmentEvent, { type: `assignment.${Name}` }>;

const named = (person: string | undefined, otherwise = 'Someone'): TextWithPeople[number] =>
  person === undefined ? otherwise : { person };

const CHOSEN: Record<ChoiceReason, string> = {
  'round-robin': 'it was their turn',
  'least-loaded': 'they had the lightest load',
  'on-call': 'they were on call',
  parent: 'they worked on the parent item',
  component: 'they knew the component',
  reporter: 'they had helped the reporter',
  before: 'they had worked on it before',
  named: 'they were chosen by name',
  assignee: 'they were its assignee, and hadn’t said yes',
};
const REFUSED: Record<EventOf<'refused'>['because'], string> = {
  closed: 'the work item was closed',
  'too-late': 'the request had ended',
  'offer-expired': 'it came after the deadline',
  'not-asked': 'the offer was for someone else',
  'not-allowed': 'they weren’t allowed to change the assignee',
  'in-progress': 'the work was in progress',
  'reason-required': 'it had no reason',
  'reason-too-long': 'its reason was too long',
  'same-person': 'the chosen person already had the work item',
  'person-unknown': 'the chosen person had no known account',
  inactive: 'they were deactivated',
  'no-access': 'they couldn’t open the work item',
  'access-unknown': 'Jira didn’t confirm their access',
  'left-pool': 'they had left the pool',
  'pool-off': 'the chosen pool was off or in shadow mode',
};
const REJECTED: Record<EventOf<'rejected'>['because'], string> = {
  declined: 'declined',
  'timed-out': 'didn’t accept by the deadline',
  away: 'wasn’t available',
  'off-shift': 'had finished their shift, so the offer moved on',
  'left-pool': 'left the pool',
  inactive: 'was deactivated',
  'cannot-see': 'couldn’t open the work item',
  'not-assignable': 'couldn’t be assigned in Jira',
};
const ESCALATED: Record<EventOf<'escalated'>['because'], string> = {
  unavailable: 'no member was available for it',
  'not-accepted': 'no member accepted',
  'lacks-skill': 'no member had the required skills',
  'cannot-see': 'no member could open the work item',
  'not-assignable': 'no member could be assigned',
  'no-members': 'no member could take the work item',
  'holder-gone': 'the assignee couldn’t continue',
  'holder-away': 'the assignee wasn’t available',
  emptied: 'the assignee was removed in Jira',
};
type NonBlockingReason = 'unconfirmed' | 'changed' | 'lead-changed' | 'holder-back' | 'kept';
const WITHDRAWN: Record<Exclude<EventOf<'withdrawn'>['because'], NonBlockingReason>, string> = {
  'turned-off': 'routing was turned off',
  shadow: 'it was in shadow mode',
  'no-rule': 'no rule applied',
  'not-licensed': 'its license had ended',
  'not-accepted': 'no one accepted',
  started: 'the work had started',
  hidden: 'it couldn’t open the work item',
  moved: 'the work item moved to another space',
  'not-yet': 'the work item wasn’t ready',
  archived: 'the work item was archived',
  'space-archived': 'the space was archived',
};

const FORBIDDEN_BECAUSE: Record<AssignObstacle, string> = {
  'may-not-assign': 'Baton needs the “Assign issues” permission',
  'status-denies-assign': 'Baton has the permission in the space, but not on this work item in that status',
  'status-locked': 'The status allows no edits',
};

const forbiddenText = (obstacle: AssignObstacle | undefined): string =>
  `Jira didn’t let Baton change the assignee${obstacle === undefined ? '' : `. ${FORBIDDEN_BECAUSE[obstacle]}`}`;

const REPAIRED: Record<EventOf<'repaired'>['cause'], string> = {
  'missed-event': 'Baton caught up with a change that Jira hadn’t reported',
  'late-write': 'Baton restored the assignee, because Jira had applied an earlier write late',
  'property-changed': 'Baton restored the values for JQL, which had been changed in Jira',
  'stale-message': 'Baton retried a message that was out of date in Slack',
};

function adoptionSentence({
  ruleName,
  poolName,
  to,
}: Extract<AssignmentEvent, { type: 'assignment.adopted' }>): TextWithPeople {
  const applies = `The rule “${ruleName}” of ${poolName} now applies`;
  return to === undefined ? [applies] : [`${applies}, and `, named(to), ' keeps the work item'];
}

/** Describes an event for the audit log, without including any work item content. */
export function sentenceOf(event: AssignmentEvent): TextWithPeople {
  switch (event.type) {
    case 'assignment.requested':
      return requested(event);
    case 'assignment.resolved':
      return resolved(event);
    case 'assignment.deferred':
      return [deferred(event)];
    case 'assignment.unstarted-approval':
      return ['Baton told ', named(event.to), ` that no one had started ${theApprovals(event.approvals)}`];
    case 'assignment.rechecked':
      return [
        `Baton checked the rules again because ${changeClause(event.change)}, and left the work item where it was`,
      ];
    case 'assignment.misplaced':
      return [
        'Baton told ',
        named(event.to),
        ` that the work item ${placementText(event)}, because ${changeClause(event.change)}`,
      ];
    case 'assignment.adopted':
      return adoptionSentence(event);
    case 'assignment.accepted':
      return [named(event.by), ' accepted'];
    case 'assignment.rejected':
      if (event.isUndelivered) return ['The offer didn’t reach ', named(event.who), ' in time'];
      return [named(event.who), ` ${REJECTED[event.because]}`];
    case 'assignment.reassigned':
      return reassigned(event);
    case 'assignment.released':
      return [named(event.by), ' released the work item'];
    case 'assignment.escalated':
      return escalated(event);
    case 'assignment.overridden':
      return event.to === undefined
        ? [named(event.by), ' removed the assignee in Jira']
        : [named(event.by), ' made ', named(event.to), ' the assignee in Jira'];
    case 'assignment.withdrawn':
      return withdrawalText(event);
    case 'assignment.started':
    case 'assignment.blocked':
    case 'assignment.stopped':
      return [named(event.by), progressed(event)];
    case 'assignment.reminded':
      return event.to === event.who
        ? ['Baton reminded ', named(event.who), ' to start the work']
        : ['Baton told ', named(event.to), ' that ', named(event.who), ' hadn’t started the work'];
    case 'assignment.warned':
      return warned(event);
    case 'assignment.paged':
      return paged(event);
    case 'assignment.page-ended':
      return ['Baton ended its earlier offer to ', named(event.to)];
    case 'assignment.closed':
      return [named(event.by), event.isDeleted ? ' deleted the work item' : ' closed the work item'];
    case 'assignment.refused':
      return ['Baton refused a decision by ', named(event.by), `, because ${REFUSED[event.because]}`];
    case 'assignment.extended':
      return ['Baton extended the time to decide, because Atlassian’s hourly API limit had paused it'];
    case 'assignment.repaired':
      return [REPAIRED[event.cause]];
    case 'assignment.written':
      return [
        event.refusal ? 'Jira refused to remove ' : 'Jira confirmed ',
        named(event.to, 'no one'),
        ' as the assignee',
      ];
    case 'assignment.forbidden':
      return [forbiddenText(event.refusal?.obstacle)];
  }
}

const warned = ({ to, ruleName }: EventOf<'warned'>): TextWithPeople => [
  'Baton told ',
  named(to),
  ruleName === undefined ? ' that an SLA was at risk' : ` that the rule “${ruleName}” still kept the work item waiting`,
];

const paged = ({ to, isFirst }: EventOf<'paged'>): TextWithPeople => [
  'No one had accepted, so Baton asked ',
  named(to),
  isFirst ? ' too, who is in the rotation' : ' again',
];

function progressed({ type, isWaiting, wasWaiting }: Extract<AssignmentEvent, { isWaiting?: true }>): string {
  if (isWaiting) return ' marked the work as waiting for others';
  if (wasWaiting) return ' ended the wait for others';
  if (type === 'assignment.started') return ' started the work';
  return type === 'assignment.blocked' ? ' marked the work as blocked' : ' moved the work back to do';
}

function escalated({ to, others = [], standsInFor, because }: EventOf<'escalated'>): TextWithPeople {
  return [
    'Baton asked ',
    named(to),
    ...others.flatMap((each) => [' and ', named(each)]),
    ' to choose an assignee',
    ...(standsInFor === undefined ? [] : [' for ', named(standsInFor)]),
    `, because ${ESCALATED[because]}`,
  ];
}

function requested({ cause, by, to, change }: EventOf<'requested'>): TextWithPeople {
  const target = to === undefined ? [] : [' to ', named(to)];
  const texts: Record<typeof cause, TextWithPeople> = {
    created: ['Baton received the new work item'],
    reopened: [named(by), ' reopened the work item'],
    moved: [named(by), ' moved the work item to another space'],
    asked: [named(by, 'Baton'), ' asked to route the work item', ...target],
    'hand-over': [named(by, 'Baton'), ' asked to reassign the work item', ...target],
    changed: [`Baton routed the work item again${change ? `, because ${changeClause(change)}` : ''}`],
    'holder-gone': ['Baton looked for a new assignee'],
    unattended: ['The assignee wasn’t available in time, so Baton looked for someone to take over'],
    emptied: ['The unassigned work item was for the person on call, so Baton routed it again'],
    urgent: ['The work item was urgent, and no one had said yes, so Baton began to page'],
    'new-round': ['No one had accepted or decided, so Baton began a new round'],
    'take-back': ['The rule takes back changes made in Jira, so Baton routed the work item again'],
  };
  return texts[cause];
}

function deferred({ ruleName, table, until, approvals }: EventOf<'deferred'>): string {
  const rule = `The rule “${ruleName}” (version ${table})`;
  if (until !== undefined) return `${rule} gave automation time to finish`;
  return approvals === undefined
    ? `${rule} said not yet`
    : `${rule} made the work item wait for ${theApprovals(approvals)}`;
}

function resolved({ occasions, outcome, to, why, isBackup, poolName }: EventOf<'resolved'>): TextWithPeople {
  if (outcome === 'shadow' && to === undefined)
    return [`In shadow mode, the work item would have waited in ${poolName}`];
  if (outcome === 'waiting' || why === undefined) return [`No member of ${poolName} could take the work item`];
  const verbs = {
    offered: 'Baton offered the work item to ',
    assigned: 'Baton assigned the work item to ',
    suggested: 'Baton suggested ',
    shadow: 'In shadow mode, Baton would have chosen ',
  };
  const cover = occasions?.includes('cover') ? ' and the first pool couldn’t take it in time' : '';
  return [verbs[outcome], named(to), `, because ${isBackup ? 'they were the backup' : CHOSEN[why]}${cover}`];
}

function reassigned({ from, to, how, by }: EventOf<'reassigned'>): TextWithPeople {
  const origin = from === undefined ? [] : [' from ', named(from)];
  if (how === 'chosen') return [named(by), ` ${from ? 're' : ''}assigned the work item`, ...origin, ' to ', named(to)];
  if (how === 'taken-over') return [named(to), ' took over', ...origin];
  if (how === 'accepted') return [named(to), ' accepted the hand-over', ...origin];
  return [`The work item ${how === 'taken-back' ? 'was taken back and went' : 'went'}`, ...origin, ' to ', named(to)];
}

export const ruleSentenceOf = ({ ruleName, table, poolName }: EventOf<'resolved'>): TextWithPeople => [
  `The rule “${ruleName}” (version ${table}) applied, with the pool ${poolName}`,
];

export const foundInJira = (person: string): TextWithPeople => [named(person), ' was already the assignee in Jira'];

function withdrawalText({ because }: EventOf<'withdrawn'>): TextWithPeople {
  if (because === 'changed') return ['Baton withdrew its choice, because it no longer fit the work item'];
  if (because === 'lead-changed')
    return ['Baton withdrew its suggestion, because someone else now decides for the pool'];
  if (because === 'kept') return ['Baton stopped asking, because the assignee keeps the work item'];
  if (because === 'holder-back') return ['The assignee was available again'];
  if (because === 'unconfirmed') return ['The suggestion ended without a decision by the lead'];
  return [`Baton stopped routing, because ${WITHDRAWN[because]}`];
}
