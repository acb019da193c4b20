import { type CatalogEntries, defineCatalog } from '../../../messaging/templates/catalog';
import { variable } from '../../../messaging/templates/variables';

const VARIABLES = {
  person: variable.person('The colleague', 'Sam Reyes'),
  next: variable.person('Who is on call next', 'Ben Castle'),
  from: variable.time('When it starts'),
  until: variable.time('When it ends'),
  inReturn: variable.english('The shift offered in return', 'Oct 19, 9:00 AM to Oct 20, 9:00 AM'),
  changes: variable.english(
    'The changed shifts, a line each',
    'You’re on call from Oct 19, 9:00 AM to Oct 20, 9:00 AM.',
  ),
  gaps: variable.english('The gaps, a line each', 'Baton found a gap from Oct 19, 9:00 AM to Oct 20, 9:00 AM.'),
  shifts: variable.english('The shifts, a line each', 'You’re on call from Oct 19, 9:00 AM to Oct 20, 9:00 AM.'),
  work: variable.english('How much work the person hasn’t started', '2 work items'),
  more: variable.text('How many more aren’t listed', '2'),
  command: variable.text('The Slack app’s command', '/baton'),
  outcome: variable.english('How the swap ended, as a title', 'Swap cancelled'),
};

const OPEN = { about: 'Support', buttons: ['Open in Jira'] };

const ENTRIES = {
  'shift-started': {
    name: 'Shift starts',
    reader: 'Person on call',
    variables: ['until', 'next'],
    label: 'You’re on call',
    body: '{{#until}}Until {{until}}.{{#next}} Then {{next}} takes over.{{/next}}{{/until}}{{^until}}For the next five weeks at least.{{/until}}',
    example: OPEN,
  },
  'shift-ahead': {
    name: 'Shift is coming up',
    reader: 'Pool member',
    variables: ['shifts'],
    label: 'On-call reminder',
    body: '{{shifts}}\nIf you can’t make it, swap shifts with a colleague.',
    example: OPEN,
  },
  'shifts-changed': {
    name: 'Shifts changed',
    reader: 'Pool member',
    variables: ['changes', 'more'],
    label: 'On-call change',
    body: '{{changes}}\n{{#more}}See the schedule for {{more}} more.{{/more}}',
    example: OPEN,
  },
  gap: {
    name: 'Gap in the schedule',
    reader: 'Lead',
    variables: ['gaps', 'more'],
    label: 'Nobody on call',
    body: '{{gaps}}\n{{#more}}See the schedule for {{more}} more.{{/more}}\nIf that’s still so, add someone to the schedule.',
    example: OPEN,
  },
  'new-lead': {
    name: 'New lead of a space’s pool',
    reader: 'Lead',
    variables: [],
    label: 'You lead this pool',
    body: 'If nobody in the pool accepts a work item, Baton asks you to choose someone.',
    example: OPEN,
  },
  'set-away': {
    name: 'Marked as away',
    reader: 'Pool member',
    variables: ['person', 'until', 'command'],
    label: 'Marked as away',
    body: '{{person}} marked you as away, so Baton offers you no work from this pool before {{until}}.\nIf you return earlier, type {{command}} back in Slack.',
    example: OPEN,
  },
  'set-back': {
    name: 'Marked as back',
    reader: 'Pool member',
    variables: ['person'],
    label: 'Marked as back',
    body: '{{person}} marked you as back, so Baton offers you work again.',
    example: OPEN,
  },
  'going-away': {
    name: 'Work and shifts during an absence',
    reader: 'Pool member',
    variables: ['shifts', 'work'],
    label: 'While you’re away',
    body: '{{shifts}}\n{{#work}}You haven’t started {{work}}. Your lead hears of any work that stays with you.{{/work}}',
    example: { ...OPEN, buttons: ['Reassign unstarted work', 'Ask a colleague to cover…', 'Open in Jira'] },
  },
  'swap-request': {
    name: 'Swap request',
    reader: 'Person asked',
    variables: ['person', 'from', 'until', 'inReturn'],
    label: 'Swap requested',
    body: '{{person}} asks you to cover {{from}} to {{until}}.\n{{#inReturn}}In return, {{person}} covers {{inReturn}}.{{/inReturn}}',
    example: { ...OPEN, buttons: ['Accept', 'Decline', 'Open in Jira'] },
  },
  'swap-request-accepted': {
    name: 'Swap request, after accepting',
    reader: 'Person asked',
    variables: ['person', 'from', 'until', 'inReturn'],
    label: 'Swap accepted',
    body: 'You cover {{from}} to {{until}} for {{person}}.\n{{#inReturn}}In return, {{person}} covers {{inReturn}}.{{/inReturn}}',
    only: 'slack',
    example: OPEN,
  },
  'swap-request-ended': {
    name: 'Swap request, ended',
    reader: 'Person asked',
    variables: ['person', 'from', 'until', 'outcome'],
    label: '{{outcome}}',
    body: '{{person}} had asked you to cover {{from}} to {{until}}.',
    example: OPEN,
  },
  'swap-accepted': {
    name: 'Swap accepted',
    reader: 'Requester',
    variables: ['person', 'from', 'until', 'inReturn'],
    label: 'Swap accepted',
    body: '{{person}} covers {{from}} to {{until}}.\n{{#inReturn}}In return, you cover {{inReturn}}.{{/inReturn}}',
    example: OPEN,
  },
  'swap-declined': {
    name: 'Swap declined',
    reader: 'Requester',
    variables: ['person', 'from', 'until'],
    label: 'Swap declined',
    body: '{{person}} declined. You’re still on call from {{from}} to {{until}}.',
    example: OPEN,
  },
  'swap-ended': {
    name: 'Swap no longer applies',
    reader: 'Requester',
    variables: ['person', 'from', 'until', 'outcome'],
    label: '{{outcome}}',
    body: 'Your request to {{person}} for {{from}} to {{until}} no longer applies. See the schedule for who is on call.',
    example: OPEN,
  },
  outdated: {
    name: 'Message out of date',
    reader: 'Pool member',
    variables: [],
    label: 'On call',
    body: 'This message is out of date.',
    only: 'slack',
    example: OPEN,
  },
} satisfies CatalogEntries<typeof VARIABLES>;

/** The default texts of all messages about schedules and absences. */
export const onCallCatalog = defineCatalog('on-call', VARIABLES, ENTRIES, {
  main: ['shift-started'],
  variants: {
    'set-away': { 'set-back': 'Marked as back' },
    'swap-accepted': { 'swap-declined': 'Declined instead', 'swap-ended': 'No longer applies' },
  },
  endStates: {
    'swap-request': {
      'swap-request-accepted': 'After accepting',
      'swap-request-ended': 'Ended',
      outdated: 'Any message, once out of date',
    },
  },
});
