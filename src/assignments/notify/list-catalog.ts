const LIST = { about: '12 work items' };
const HELD_LIST = { ...LIST, buttons: ['Reassign…', 'Open in Jira'] };

/** The messages that list many work items for one person. `catalog.ts` has their variables. */
export const LIST_ENTRIES = {
  'list-offer': {
    name: 'List of offers',
    reader: 'Pool member',
    variables: ['due', 'note'],
    label: 'Work offered',
    body: '{{note}}\nPlease accept or reassign{{#due}} by {{due}}{{/due}}.',
    example: { ...LIST, buttons: ['Accept all', 'Choose…', 'Open in Jira'], link: 'Accept or reassign in Jira' },
  },
  'list-accepted': {
    name: 'List of offers, after accepting',
    reader: 'Assignee',
    variables: [],
    label: 'You accepted',
    body: '',
    only: 'slack',
    example: HELD_LIST,
  },
  'list-assigned': {
    name: 'List of assignments',
    reader: 'Assignee',
    variables: [],
    label: 'Assigned to you',
    body: '',
    example: HELD_LIST,
  },
  'list-suggestion': {
    name: 'List of suggestions',
    reader: 'Lead',
    variables: ['note'],
    label: 'Assignee suggested',
    body: '{{note}}\nPlease choose the assignees. Otherwise, Baton later offers these work items itself.',
    example: {
      ...LIST,
      buttons: ['Assign…', 'Open in Jira'],
      values: { note: 'Baton suggests Sam Reyes because it’s their turn.' },
    },
  },
  'list-escalation': {
    name: 'List of work without an assignee',
    reader: 'Lead',
    variables: ['note'],
    label: 'Assignee needed',
    body: '{{note}}\nPlease choose the assignees.',
    example: { ...LIST, buttons: ['Assign…', 'Open in Jira'], values: { note: 'Nobody in Support accepted.' } },
  },
  'list-ended': {
    name: 'List, ended',
    reader: 'Pool member, lead',
    variables: ['title'],
    label: '{{title}}',
    body: 'None of these work items is waiting for you now.',
    only: 'slack',
    example: LIST,
  },
  'list-closing': {
    name: 'Closing email for a list',
    reader: 'Pool member, lead',
    variables: ['title'],
    label: '{{title}}',
    body: 'Baton stopped waiting for your decision on these work items.',
    only: 'email',
    example: { ...LIST, link: 'Open in Jira' },
  },
  'list-hidden': {
    name: 'List without access',
    reader: 'Pool member, lead',
    variables: ['title'],
    label: '{{title}}',
    body: 'You can’t open these work items.',
    example: { ...LIST, buttons: ['Check again'] },
  },
} as const;
