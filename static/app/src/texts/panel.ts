import { plural } from './plural';

export const panelTexts = {
  title: 'Approvals and routing',
  loading: { panel: 'the panel', approvals: 'the approvals', assignment: 'the assignment' },
  approvals: 'Approvals',
  archived: 'Archived',
  count: (count: number) => plural(count, '# approval', '# approvals'),
  start: 'Start approval',
  empty: 'No approvals yet',
  emptyHint: 'Start one to notify the approvers.',
  noDefinition: {
    'work-item': 'No approval definition for this work item yet',
    page: 'No approval definition for this page yet',
  },
  noDefinitionHint: 'Ask a Jira admin to create one in Jira’s settings, under Apps → Baton.',
  noSlack: 'Slack isn’t connected, so approvers get email. A Jira admin can connect it.',
};
