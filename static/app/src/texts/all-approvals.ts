import { list } from '../../../../src/base/shared/format';
import { isUnnamedStep } from '../../../../src/base/shared/steps/step-names';
import { formatNumber } from '../ui/locale';
import { plural } from './plural';

const PRODUCTS = { jira: 'Jira', confluence: 'Confluence' };

type Product = keyof typeof PRODUCTS;

export const allApprovalsTexts = {
  tabs: { label: 'Views', list: 'List', time: 'Where time goes' },
  what: 'approvals',

  show: 'Show',
  counts: { open: 'Open', overdue: 'Overdue', stuck: 'Stuck', outdated: 'Outdated', closed: 'Closed' },
  countsIgnoreFilters: (hasSpace: boolean) =>
    `These counts are for ${hasSpace ? 'the whole space' : 'all approvals'}. Your ${hasSpace ? 'other ' : ''}filters narrow only the list.`,

  search: 'Search by key or title',
  space: {
    label: 'Space',
    any: 'Any space',
    name: ({ product, key, name }: { product: Product; key: string; name: string }) =>
      `${name} (${product === 'jira' ? key : PRODUCTS.confluence})`,
    typeForOthers: 'Type a name to find other spaces.',
    keepTyping: 'Keep typing if your space isn’t listed.',
    noMatch: 'No spaces match.',
    failed: 'Couldn’t search the spaces. Type to try again.',
  },
  definition: {
    label: 'Definition',
    any: 'Any definition',
    archived: (name: string) => `${name} (archived)`,
    unknown: 'Unknown',
  },
  step: { label: 'Step', any: 'Any step' },
  approver: { label: 'Approver', any: 'Any approver' },
  requester: { label: 'Requester', any: 'Any requester' },
  age: {
    label: 'Age',
    any: 'Any age',
    under: (days: number) => plural(days, 'Less than # day', 'Less than # days'),
    over: (days: number) => plural(days, 'More than # day', 'More than # days'),
  },
  closedAge: {
    label: 'Closed',
    any: 'Any time',
    under: (days: number) => plural(days, 'In the last 24 hours', 'In the last # days'),
    over: (days: number) => plural(days, 'More than # day ago', 'More than # days ago'),
  },
  loadingOptions: 'Loading…',
  optionsFailed: 'Couldn’t load all choices. Open the list again to retry.',
  clearFilters: 'Clear filters',

  columns: {
    select: 'Select',
    subject: 'Work item or page',
    waitingFor: 'Waiting for',
    decidedBy: 'Decided by',
    age: 'Age',
    closed: 'Closed',
    state: 'State',
    outcome: 'Outcome',
    actions: 'Actions',
  },
  reverse: { oldest: 'Show the newest first', newest: 'Show the oldest first' },
  page: 'Page',
  nobody: 'Nobody',
  stepName: (index: number, name: string) => (isUnnamedStep(name) ? name : `Step ${index + 1}: ${name}`),
  tasks: {
    'close-vote': 'Moderator, to close the vote',
    restart: 'Requester, to request again',
    resubmit: 'Requester, to submit again',
    'cancel-needless': 'Requester, to cancel',
    answer: 'To answer a question',
    unblock: 'To fix what is stuck, not to decide',
    'lift-hold': 'To give Baton access',
  },
  sinceApproval: 'since approval',
  sinceEnd: 'since it closed',
  waiting: 'Waiting',
  overdueSince: (date: string) => `Overdue since ${date}`,
  due: (date: string) => `Due ${date}`,
  wasDue: (date: string) => `Was due ${date}`,
  noDueDate: 'No due date',
  replace: 'Replace',
  replaceName: (name: string) => `Replace ${name}`,
  replaced: 'A newer approval replaces it',
  overruled: 'Another approval was rejected',
  validUntil: (date: string) => `Valid until ${date}`,
  wasValidUntil: (date: string) => `Was valid until ${date}`,
  noDecision: 'No decision by the deadline',
  archived: 'Archived',
  open: { 'work-item': 'Open work item', page: 'Open page' },

  shownOf: (shown: number, all: string) => `${formatNumber(shown)} of ${all}`,
  shown: (shown: number, hasMore: boolean) =>
    hasMore ? `First ${formatNumber(shown)}` : plural(shown, '# approval', '# approvals'),
  notSearched: (found: number) =>
    `${found === 0 ? 'None' : formatNumber(found)} found so far. Baton hasn’t searched all approvals yet.`,
  unchecked: (products: readonly Product[]) =>
    `Some approvals are left out, because ${list(products.map((each) => PRODUCTS[each]))} didn’t tell Baton what you can open.`,
  countedInConfluence:
    'In Confluence, figures can leave out restricted work items. In Jira, they include all that you can open.',
  empty: { title: 'No approvals yet', text: 'Request one from any work item or page.' },
  noneIn: {
    open: { title: 'No open approvals', text: 'Earlier ones are under Closed.' },
    overdue: {
      title: 'Nothing is overdue',
      text: 'Approvals appear here when they pass their due date.',
    },
    stuck: { title: 'Nothing is stuck', text: 'Approvals appear here when they can’t continue without help.' },
    outdated: { title: 'Nothing is outdated', text: 'Approvals appear here when their content changes.' },
    closed: { title: 'No closed approvals', text: 'Approvals appear here when they end.' },
  },
  noMatch: { title: 'No approvals match', text: 'Try different words or fewer filters.' },
  noKnownMatch: {
    title: 'No approvals match',
    text: 'Baton may have missed a move, a new title, or a new space key. Search further to check.',
  },
  hiddenSpace: { title: 'You can’t open this space', text: 'Ask one of its admins for access, or choose another.' },

  evidence: {
    definition: (name: string, version: number) => `${name}, version ${version}`,
    originalRequester: (name: string) => `first requested by ${name}`,
    pageVersion: (version: number) => `Page version ${version}`,
    step: (name: string, version: number | undefined) => (version ? `${name}, from version ${version}` : name),
    decider: (name: string, delegateOf: string | undefined) => (delegateOf ? `${name} for ${delegateOf}` : name),
  },
  csv: {
    fileName: 'approvals',
    columns: [
      'Key',
      'Title',
      'Space',
      'Definition',
      'Requester',
      'State',
      'Details',
      'Step',
      'Waiting for',
      'Started at (UTC)',
      'Due at (UTC)',
      'Closed at (UTC)',
      'Decided by',
      'Valid until (UTC)',
      'Link',
      'Approval ID',
      'Definition version',
      'Original requester',
      'Shown values',
      'Page version',
      'Decided by step',
      'Vote result',
      'Final at (UTC)',
    ] as const,
  },
  period: {
    start: 'Export a period…',
    title: 'Export a period',
    selects: 'The file has the approvals that closed on these days, and those that started on them and are still open.',
    firstDay: 'First day',
    lastDay: 'Last day',
    timeZone: (zone: string) => `The days are in your time zone, ${zone.replaceAll('_', ' ')}.`,
    oneDefinition: 'Only the definition in the list’s filter is exported.',
    oneSpace: 'Only the space in the list’s filter is exported, without deleted or hidden work items and pages.',
    enterDate: 'Enter a complete date.',
    reversed: 'Choose a last day that isn’t before the first.',
    confirm: 'Export',
    saved: (rows: number) => plural(rows, 'Exported # approval.', 'Exported # approvals.'),
    hiddenRows: (rows: number) =>
      rows === 0
        ? ''
        : `${plural(rows, '# row has', '# rows have')} no key or title, because the work item or page is deleted or hidden from you.`,
    onlyVisible:
      'The file has only the work items and pages that you can open. For all of them, a Jira admin exports the period in Jira, without a Space filter.',
    deleted: 'Approvals that an admin deleted are only in the audit export.',
    rightsChanged: 'Your admin rights changed during the export, so some hidden work items and pages have no row.',
    unchecked: (products: readonly Product[]) =>
      `Some rows have no key or title, because ${list(products.map((each) => PRODUCTS[each]))} didn’t tell Baton what you can open.`,
    rest: (day: string) => `To get the rest, select Continue export later, or export the period from ${day}.`,
    open: 'Open',
    hiddenDetails: 'Deleted or hidden work item or page. State is how the approval ended, without later changes.',
  },
};

export const bulkTexts = {
  selection: 'Selected approvals',
  selectAll: (count: number) => `Select all ${formatNumber(count)} shown`,
  select: (name: string) => `Select ${name}`,
  selected: (count: number) => `${formatNumber(count)} selected`,
  onlyShown: 'The list has more. Only the rows that are shown are selected.',
  remind: 'Remind',
  reassign: 'Reassign…',
  clear: 'Clear',
  dismiss: 'Dismiss',
  notWaiting: 'There is no approver to remind or replace right now.',
  cannotAct: 'Ask the requester or an admin of the space to remind or reassign.',
  cannotRemind: 'Only the requester and admins of the space can remind.',
  cannotReassign: 'Only the approver and admins of the space can reassign.',
  progress: (done: number, all: number) => `${formatNumber(done)} of ${formatNumber(all)} done`,

  reminded: (count: number) =>
    count === 0 ? 'Sent no reminders.' : plural(count, 'Sent # reminder.', 'Sent # reminders.'),
  reassigned: (count: number, name: string) =>
    count === 0
      ? 'No approvals were reassigned.'
      : `${plural(count, 'Reassigned # approval', 'Reassigned # approvals')} to ${name}.`,
  hadReminder: (name: string, ago: string | undefined) => `${name} had one ${ago ? `${ago} ago` : 'just now'}.`,
  hadReminders: (names: string) => `${names} each had one in the last hour.`,
  skipped: (names: string, why: string) => `Skipped ${names}. ${why}`,
  partlyReassigned: (names: string, why: string) => `Couldn’t reassign every step of ${names}. ${why}`,
  failed: (names: string, why: string) => `Couldn’t finish ${names}. ${why}`,
  quoted: (title: string) => `“${title}”`,
  more: (count: number) => `${formatNumber(count)} more`,

  dialog: {
    title: (count: number, name: string) =>
      count === 1 ? `Reassign ${name}` : `Reassign ${formatNumber(count)} approvals`,
    confirm: 'Reassign',
    from: 'From',
    each: 'Each approval’s current approver',
    share: (name: string, count: number, all: number) =>
      count === all ? name : `${name} (${formatNumber(count)} of ${formatNumber(all)})`,
    chooseFrom: 'Choose the approver to replace.',
    to: 'To',
  },
};
