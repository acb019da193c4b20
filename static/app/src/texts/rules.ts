import { list } from '../../../../src/base/shared/format';
import { formatNumber } from '../ui/locale';
import { plural } from './plural';

export const rulesTexts = {
  label: 'Rules',
  add: 'Add rule',
  catchAll: 'Everything else',
  members: (names: readonly string[], size: number) =>
    `${list(size > names.length ? [...names, plural(size - names.length, '# other', '# others')] : names) || 'No members'}.`,
  edit: 'Edit',
  editPool: (pool: string) => `Edit the pool ${pool}`,
  checkFailed: 'Couldn’t check the rules.',
  retry: 'Try again',
  rule: (number: number) => `Rule ${number}`,
  moved: (from: number, to: number) => `Rule ${from} is now rule ${to}`,
  move: (number: number) => `Move rule ${number}`,
};

export const ruleCardTexts = {
  openPool: (pool: string) => `Open the pool ${pool}`,
  rename: 'Rename',
  changeMode: 'Change mode',
  up: 'Move up',
  down: 'Move down',
  duplicate: 'Duplicate',
  remove: 'Remove',
  count: (count: number, day: string) => `${formatNumber(count)} since ${day}`,
  countHint: 'Work items that this rule applied to under its present name. Those with a security level aren’t counted.',
  choices: {
    open: 'Recorded choices',
    what: 'the recorded choices',
    about: (tested: number) =>
      `Of the latest ${plural(tested, 'work item', '# work items')} that you can open. Nobody was asked. The rule’s count also includes older work, and work from outside shadow mode.`,
    none: 'This rule recorded no choice for the latest work items that you can open.',
  },
  menu: (number: number) => `rule ${number}`,
  moveAbove: (number: number) => `Move above rule ${number}`,
};

type RuleParts<Part> = { condition?: Part; strategy: Part; pool?: Part; acceptance?: Part };

/** “If Work type is Bug, ask the person on call in Checkout. Each person has 15 minutes to accept.” */
export function ruleSentence<Part>(
  { notYet, needsAcceptance, isFirst }: { notYet?: boolean; needsAcceptance: boolean; isFirst: boolean },
  { condition, strategy, pool, acceptance }: RuleParts<Part>,
): (string | Part)[] {
  const start = condition ? ['If ', condition] : [isFirst ? 'For all work' : 'For everything else'];
  if (notYet) return [...start, ', ', strategy, '.'];
  const action = [...start, needsAcceptance ? ', ask ' : ', assign ', strategy, ...(pool ? [' in ', pool] : [])];
  if (!acceptance) return [...action, '.'];
  return [
    ...action,
    ...(needsAcceptance ? ['. Each person has ', acceptance, ' to accept.'] : [', ', acceptance, '.']),
  ];
}

export const approveThenAssignTexts = {
  title: 'Approve, then assign',
  about:
    'Adds a first rule that holds a work item until it’s approved. Then your other rules route it. Rejected work goes to nobody.',
  approval: 'Approval definition',
  choose: 'Choose',
  types: 'Types that need this approval',
  typesHint: 'If you leave this empty, every new work item in the space waits for the approval.',
  allTypes: 'All types',
  confirm: 'Add rule',
};

export const ruleModes = {
  automatic: { label: 'Automatic', hint: 'Baton chooses the person.' },
  suggest: {
    label: 'Suggests first',
    hint: 'The lead confirms each choice. After 8 working hours, or the time to accept if on call, Baton offers the work itself.',
  },
  shadow: {
    label: 'Shadow',
    hint: 'Baton only records its choice. Nobody gets the work, not even from the rules below.',
  },
  off: { label: 'Off', hint: 'Work items skip this rule.' },
};

export const ruleLabels = {
  name: 'Name',
  when: 'Condition',
  pool: 'Pool',
  strategy: 'Who gets it',
  mode: 'Mode',
  skills: 'Required skills',
  skillsFrom: 'Skills from a field',
  acceptMinutes: 'Time to accept',
  fallbackPool: 'Fallback pool',
  waitSeconds: 'Time to wait',
  startMinutes: 'Time to start',
};

export const ruleFormTexts = {
  type: 'Work type',
  priority: 'Priority',
  components: 'Components',
  label: 'Labels',
  status: 'Status',
  strategies: {
    'least-loaded': 'The least busy person',
    'round-robin': 'Each person in turn',
    'on-call': 'The person on call',
    'not-yet': 'Nobody yet',
  },
  strategyWords: {
    'least-loaded': 'the least busy person',
    'round-robin': 'the next person',
    'on-call': 'the person on call',
    'not-yet': 'don’t assign it yet',
  },
  archivedPool: 'an archived pool',
  withoutAsking: 'without asking',
  notYetHint: 'The work item waits until another rule matches.',
  onCallHint: 'An assignee set by hand has to accept too, or the first colleague who accepts replaces them.',
  needsAcceptance: 'The person accepts before Baton assigns them',
  tellLeadAfter: 'Tell the lead about waiting work after',
  allHours: 'Every minute counts, also at night.',
  workingHours: 'Only working hours count.',
  nameHint: 'People read it on the work item.',
  whatPool: 'the pool',
  load: (pool: string) => `Open work in ${pool}`,
};

export const ruleOptionTexts = {
  skills: (names: readonly string[]) => `Must know ${list(names) || '…'}`,
  skillsFrom: (field = '…') => `Must know its ${field}`,
  field: 'Field',
  skillsFromHint: 'Each of its values is a required skill.',
  prefer: 'Who to prefer',
  preferWho: 'Within capacity, prefer a person who',
  preferences: {
    parent: 'Works on the parent item',
    component: 'Knows the component',
    reporter: 'Has helped the reporter',
  },
  prefers: (reasons: readonly string[]) =>
    `Prefers someone who ${list(reasons, { conjunction: 'or' }).toLowerCase() || '…'}`,
  excludesReporter: {
    label: 'Never choose the reporter',
    words: 'Never the reporter',
    hint: 'Baton skips the person who reported the work item.',
  },
  keepsCapacity: {
    label: 'Respect capacity on call',
    words: 'Respects capacity',
    hint: 'Baton skips the person on call if they’re at capacity.',
  },
  wait: {
    label: 'Wait before choosing someone',
    words: (seconds: number) => `Waits ${plural(seconds, '# second', '# seconds')}`,
  },
  waitHint: 'Gives automation time to set the priority and other fields.',
  seconds: 'seconds',
  fallback: (pool: string) => `Then try ${pool}`,
  fallbackHint: 'If nobody accepts, Baton tries this pool before the lead decides.',
  coverHint: 'If nobody can take the work in time, Baton tries this pool.',
  start: (time: string) => `${time} to start`,
  startHint: 'Then Baton reminds the assignee. After twice this time, it tells the lead.',
  takesBack: {
    label: 'Replace an assignee',
    words: 'Replaces an assignee',
    hint: 'Baton replaces an assignee who was chosen in Jira.',
  },
  handsOver: {
    label: 'Hand over unstarted work',
    words: 'Hands over unstarted work',
    hint: 'If an on-call rule or another pool’s rule matches, Baton hands the work over without asking.',
  },
  comments: {
    label: 'Explain the choice',
    words: 'Explains the choice',
    hint: 'An internal comment says why Baton chose the person.',
  },
};

export const ruleFaultTexts = {
  rules: 'Rules',
  statusMap: 'Statuses',
  space: 'Space',
  at: (field: string | undefined, problem: string) => (field === undefined ? problem : `${field}: ${problem}`),
};

export const publishTexts = {
  publish: 'Publish',
  published: 'The rules are published',
  failed: 'Couldn’t publish the rules',
  discard: 'Discard',
  changes: (count: number) => plural(count, '# change', '# changes'),
  faulty: (count: number) => `Not published yet. Fix ${plural(count, '# problem', '# problems')} in the rules first.`,
};

export const routingSwitchTexts = {
  stopped: (space: string) => `Routing in ${space} is off`,
  stoppedHint: 'New work items aren’t offered to anyone. You can still edit, test, and publish the rules.',
  resume: 'Turn on routing',
  stop: 'Turn off routing',
  onHint: 'New work items follow the first rule that matches.',
};

export const statusMapTexts = {
  title: 'Statuses',
  hint: 'Work that is closed, or waiting for others such as a customer, doesn’t count toward capacity. Flagged work counts as blocked.',
  proposal: (statuses: readonly string[]) =>
    `Baton suggests treating ${list(statuses.map((name) => `“${name}”`))} as waiting for others. People keep that work, but it doesn’t count toward their capacity.`,
  useProposal: 'Use suggestion',
  toDo: 'Not started',
  inProgress: 'In progress',
  blocked: 'Blocked',
  waiting: 'Waiting for others',
  closed: 'Closed',
  standard: 'Follow Jira’s categories',
  except: (statuses: string) => `Follow Jira’s categories, except ${statuses}`,
};

export const versionsTexts = {
  title: 'Versions',
  hint: 'To go back to a version, open it as a draft and publish it.',
  what: 'the versions',
  version: 'Version',
  published: 'Published',
  by: 'By',
  action: 'Action',
  current: 'Current',
  replaceDraft: 'Replace my draft',
  open: 'Open as draft',
  failed: 'Couldn’t load the version',
  latest: (version: number, name: string) => `Version ${version}, published by ${name}`,
};
