import type { AccountStatus, DefinitionRoleView, PlaceCounts, PoolPlaceView } from '../../../../src/app/contract';
import { capitalize, list } from '../../../../src/base/shared/format';
import { stepLabel } from '../../../../src/base/shared/steps/step-names';
import { plural } from './plural';

const approvals = (count: number): string => plural(count, '# open approval', '# open approvals');
const definitions = (count: number): string => plural(count, '# definition', '# definitions');
const pools = (count: number): string => plural(count, '# pool', '# pools');
const workItems = (count: number): string => plural(count, '# work item', '# work items');

/** Omits kinds with a count of zero. */
export const placeCounts = (counts: Omit<PlaceCounts, 'stuck'>): readonly string[] => [
  ...(counts.approvals > 0 ? [approvals(counts.approvals)] : []),
  ...(counts.definitions > 0 ? [definitions(counts.definitions)] : []),
  ...(counts.pools > 0 ? [pools(counts.pools)] : []),
];

export const stuckCount = (count: number, isCut: boolean): string =>
  `${isCut ? 'At least ' : ''}${plural(count, '# approval is stuck', '# approvals are stuck')}`;

export const STATUS_LABELS: Readonly<Record<AccountStatus, string | undefined>> = {
  active: undefined,
  deactivated: 'Deactivated',
  customer: 'Portal customer',
  unknown: 'Not found in Jira',
};

/** The texts of the list under "People". */
export const peopleListTexts = {
  what: 'people',
  list: 'List of people',
  search: 'Search people',
  filters: { deactivated: 'Deactivated', 'no-slack': 'Not linked to Slack' },
  columns: { person: 'Person', places: 'Named in', slack: 'In Slack' },
  places: (counts: PlaceCounts): string => placeCounts(counts).join(', '),
  stuck: (count: number): string => `${count} stuck`,
  empty: 'No people yet',
  emptyText: 'People appear once a definition, a pool, or an approval names them. Search to find anyone in Jira.',
  noMatch: 'No people match',
  noMatchText: 'Baton lists a deactivated person only while it has a record of them.',
  noneYet: 'No matches so far.',
  clear: 'Clear filters',
  more: 'Show more',
  cut: 'This site is large, so some people may be missing and counts may be too low. Search to find anyone with an active account.',
};

const ROLES: Record<PoolPlaceView['roles'][number], string> = {
  lead: 'lead',
  member: 'member',
  'group-member': 'member through a group',
  rotation: 'in the rotation',
  shifts: 'has individual shifts',
};

function definitionRole(place: DefinitionRoleView): string {
  switch (place.role) {
    case 'owner':
      return 'owner';
    case 'told':
      return 'told when it’s approved';
    case 'approver':
      return `${place.approvers === 1 ? 'the only approver' : `one of ${place.approvers} approvers`} in step ${stepLabel(place.stepName)}`;
    case 'row':
      return `approver in ${place.rows === 1 ? 'one row' : `${place.rows} rows`} of step ${stepLabel(place.stepName)}`;
    case 'instead':
      return `asked in step ${stepLabel(place.stepName)} if no one is left`;
    case 'required':
      return `must approve step ${stepLabel(place.stepName)}`;
    case 'escalation':
      return `step ${stepLabel(place.stepName)} escalates to them`;
    case 'moderator':
      return `moderator of step ${stepLabel(place.stepName)}`;
  }
}

/** The texts of a person's page. `who` is a first name, or "this person". */
export const personTexts = {
  what: 'this person',
  whatPlaces: 'what depends on this person',
  title: 'Person',
  people: 'People',
  someone: 'this person',
  history: 'View history',
  replace: 'Replace everywhere with…',
  allApprovals: 'Show in All approvals',
  notErased: (who: string): string =>
    `Baton keeps ${who}’s decisions and comments while the Atlassian account is only deactivated. To erase them, have the account closed. Baton checks for closed accounts once a week.`,
  lead: {
    stuck: (count: number, isCut: boolean, who: string): string =>
      `${stuckCount(count, isCut)} until someone replaces ${who}.`,
    places: (parts: readonly string[], isOne: boolean, isCut: boolean, who: string): string =>
      `${isCut ? 'At least ' : ''}${list(parts)} ${isOne ? 'depends' : 'depend'} on ${who}.`,
    rules: (count: number): string => plural(count, '# routing rule', '# routing rules'),
    workItems,
    nothing: (who: string): string => `Nothing in Baton depends on ${who}.`,
    nothingYet: (who: string): string => `So far, Baton has found nothing that depends on ${who}.`,
  },

  approvals: {
    waiting: (who: string): string => `Waiting for ${who}`,
    later: (who: string): string => `Approvals that may need ${who} later`,
    step: (definition: string, step: string): string => `${definition}, step ${stepLabel(step)}`,
    roles: {
      approver: '',
      later: '',
      again: '',
      told: '',
      owner: ', as the owner of the definition',
      requester: ', as the requester',
      delegate: ', as a delegate',
      escalation: ', if it escalates',
      moderator: ', as the moderator',
    },
    stuck: 'Stuck',
    willBeStuck: 'Will be stuck',
    notNeeded: (who: string): string => `Doesn’t depend on ${who}`,
    again: 'Only if the step asks again',
    owner: (who: string): string => `Problems go to ${who}`,
    requester: 'Only if it needs changes',
    told: 'Only told when it’s approved',
    stages: {
      returned: 'Waiting for changes',
      ahead: 'Step not reached yet',
      'left-out': 'Only if the step’s condition is met',
    },
    due: (time: string): string => `Due ${time}`,
    overdue: (time: string): string => `Overdue since ${time}`,
    needs: (who: string): string => `Needs ${who}`,
    reassign: 'Reassign…',
    reassignOf: (subject: string, step: string): string => `Reassign ${subject}, step ${stepLabel(step)}`,
    unsearched: 'Baton hasn’t searched all open approvals yet.',
    further: 'Search further',
  },

  reassign: {
    title: (subject: string): string => `Reassign ${subject}`,
    lead: (who: string, step: string): string => `The new approver takes over from ${who} in step ${stepLabel(step)}.`,
    to: 'New approver',
    choose: 'Choose a person.',
    reason: 'Reason',
    reasonHint: 'The new approver sees this, and it stays in the history.',
    enterReason: 'Enter a reason.',
    /** Omits the person's name, which would otherwise remain in the stored reason after the account is erased. */
    deactivated: 'The previous approver’s account is deactivated',
    confirm: 'Reassign',
    done: (name: string): string => `Reassigned to ${name}`,
    failed: 'Couldn’t reassign the approval',
  },

  definitions: {
    title: (who: string): string => `Definitions that name ${who}`,
    inSpace: (name: string, space: string): string => `${name} (${space})`,
    roles: (roles: readonly DefinitionRoleView[]): string => capitalize(list(roles.map(definitionRole))),
    willBeStuck: 'New approvals will be stuck',
    cannotStart: 'New approvals can’t start',
  },

  pools: {
    title: (who: string): string => `Pools that name ${who}`,
    roles: (roles: PoolPlaceView['roles']): string => capitalize(list(roles.map((role) => ROLES[role]))),
    nextShift: (day: string): string => `Next shift starts ${day}`,
    onCall: 'On call now',
    shiftNow: 'Scheduled on call now',
  },

  rules: {
    title: (who: string): string => `Routing rules that name ${who}`,
    condition: (space: string): string => `In a condition, in ${space}`,
  },

  work: {
    title: 'Assigned work',
    none: 'None',
    count: workItems,
    moved: (count: number, who: string, day: string): string =>
      `None. Baton offered ${who}’s ${workItems(count)} to others on ${day}`,
    empty: 'This lists open work in the spaces that Baton routes.',
    willMove: 'Baton offers this work to others, or asks the lead, within two days. You can also reassign it in Jira.',
    offered: 'Offered, not accepted yet',
    assigned: 'Assigned',
    more: (count: number): string => `And ${count} more`,
  },

  absences: {
    title: 'Absence and delegates',
    none: 'No delegate',
    away: (period: string): string => `Away, no delegate. ${period}`,
    delegates: (names: string, period: string): string => `${names} can decide. ${period}`,
    intro: (who: string): string => `While ${who} is away, new work goes to others, and a delegate can decide instead.`,
    inactive: 'No one can decide for a person without an active account. Replace them instead.',
    noDelegate: 'Away, no delegate',
    canDecide: (names: string): string => `${names} can decide`,
    only: (count: number): string => `Only for ${definitions(count)}`,
    add: 'Set absence or delegate…',
    edit: 'Edit',
    editOf: (period: string): string => `Edit absence: ${period}`,
    remove: 'Remove',
    removeOf: (period: string): string => `Remove absence: ${period}`,
    dialog: (name: string): string => `${name}’s absence`,
    zone: (who: string): string => `In ${who}’s time zone`,
    hint: (who: string): string => `${capitalize(who)} can still decide too. The audit log names you for this change.`,
  },

  slack: {
    title: 'Slack',
    linked: (user: string, workspace: string): string => `Linked to @${user} in ${workspace}`,
    deactivated: (user: string, workspace: string): string =>
      `Linked to @${user}, who is deactivated in ${workspace}. Gets email instead`,
    linkedTwice: (user: string): string =>
      `@${user} is also linked to another account, and can’t act for either. Remove the wrong link`,
    matched: (user: string, workspace: string): string => `Matched to @${user} in ${workspace}`,
    none: 'Gets email instead',
    byEmail: 'Baton matched the two accounts by their email address.',
    bySelf: (time: string): string => `They linked the accounts themselves on ${time}.`,
    byAdmin: (name: string, time: string): string => `${name} linked the accounts on ${time}.`,
    link: 'Link to Slack…',
    relink: 'Link to another Slack user…',
    dialog: (name: string): string => `Link ${name} to Slack`,
    user: 'Email address or member ID in Slack',
    hint: (who: string): string => `This Slack user gets ${who}’s messages, and may be able to decide as ${who}.`,
    confirm: 'Link account',
    confirmAnyway: 'Link anyway',
    changed: (user: string): string => `Nothing was linked yet. Confirm the link to ${user} again.`,
    done: 'Account linked',
    failed: 'Couldn’t link the account',
  },
};
