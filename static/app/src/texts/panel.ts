import { plural } from './plural';

export const panelTexts = {
  title: 'Approvals and routing',
  loading: { panel: 'the panel', approvals: 'the approvals', assignment: 'the assignment' },
  approvals: 'Approvals',
  trialOver: 'That was only a test',
  trialOverHint: 'It approves nothing, so it isn’t listed here. Go back to Get started in Baton’s settings.',
  earlier: 'Earlier',
  earlierCounts: {
    approved: (count: number) => plural(count, '# approval', '# approvals'),
    rejected: (count: number) => plural(count, '# rejection', '# rejections'),
    undecided: (count: number) => plural(count, '# undecided request', '# undecided requests'),
  },
  start: 'Request approval',
  startAnother: 'Request another approval',
  noDefinition: {
    'work-item': 'No approval definition for this work item yet',
    page: 'No approval definition for this page yet',
  },
  noDefinitionHint:
    'Ask a Jira admin to create one, or to turn on direct requests, in Jira’s settings, under Apps → Baton.',
  startWaits: 'An automatic approval is waiting to start',
  startWaitsHint:
    'Baton starts it when Atlassian’s hourly API limit allows, if it applies then. To skip the wait, request it yourself.',
  noSlack: 'Slack isn’t connected, so approvers get email. A Jira admin can connect it.',
};
