/** The messages about work that is for another pool, or on call, after a change. `catalog.ts` has their variables. */
export const CHANGE_ENTRIES = {
  misplaced: {
    name: 'Work belongs to another pool',
    reader: 'Assignee',
    variables: ['change', 'pool'],
    label: 'Work item changed',
    body: '{{change}}, so this work item now belongs to {{pool}}. You can hand it over, or keep it.',
    example: { buttons: ['Hand over', 'Open in Jira'], link: 'Hand over in Jira' },
  },
  'now-on-call': {
    name: 'Work is now for the person on call',
    reader: 'Assignee',
    variables: ['change', 'pool'],
    label: 'Work item changed',
    body: '{{change}}, so this work item is now for the person on call. You can hand it over, or keep it.',
    example: { buttons: ['Hand over', 'Open in Jira'], link: 'Hand over in Jira' },
  },
  'misplaced-ended': {
    name: 'Work belongs to another pool, ended',
    reader: 'Assignee',
    variables: ['status'],
    label: 'No action needed',
    body: '{{status}}',
    only: 'slack',
    example: { buttons: ['Open in Jira'] },
  },
  'list-misplaced': {
    name: 'List of work that belongs to other pools',
    reader: 'Assignee',
    variables: [],
    label: 'Work items changed',
    body: 'Another routing rule now applies to these work items. You can hand them over, or keep them.',
    example: { about: '12 work items', buttons: ['Hand over all', 'Open in Jira'] },
  },
} as const;
