import { list } from '../../../../src/base/shared/format';

export const requestTexts = {
  title: 'Request approval',
  send: 'Request approval',
  sendAnyway: 'Request anyway',
  failed: 'Couldn’t confirm the request',
  loading: { form: 'the form', plan: 'who will be asked' },
  pageVersion: (title: string, version: number) => `${title}, version ${version}`,
  tabsLabel: 'Who approves',
  tabs: { people: 'Ask people', definition: 'Use a definition' },

  approvers: 'Approvers',
  noApprovers: 'Choose at least one approver.',
  address: (text: string) => `Choose people from the list. Only a definition can ask an email address, like ${text}.`,
  cannotOpen: {
    page: (names: string, isChosen: boolean) =>
      `${names} can’t open this page. Share the page${isChosen ? ', or choose someone else' : ' with them'}.`,
    'work-item': (names: string, isChosen: boolean) =>
      `${names} can’t open this work item. Ask an admin to give them access${isChosen ? ', or choose someone else' : ''}.`,
  },
  unreachable: (names: string) => `Baton has no Slack user or email address for ${names}.`,
  away: (name: string, away: string) => `${name}: ${away}.`,
  mustApprove: 'Must approve',
  quorums: { everyone: 'Everyone', anyone: 'Anyone' },
  note: 'Note (optional)',
  notePlaceholder: 'What should approvers know?',
  due: 'Due date (optional)',
  noDue: 'No due date',
  dueHint: 'After this date, the approval stays open and Baton sends reminders.',
  incompleteDate: 'Enter a complete date, or clear it.',

  definition: 'Definition',
  noDefinition: 'Choose a definition.',
  plan: 'Who will be asked',
  onlyStep: 'Approvers',
  youChooseForLater: 'You choose who approves if the rule stops applying.',
  youChoose: 'You choose who approves.',
  together: 'At the same time as the step above.',
  dueIn: (duration: string) => `Due in ${duration}.`,
  dueAt: (when: string) => `Due ${when}.`,
  skipped: 'Skipped for now: its condition isn’t met.',
  names: (names: readonly string[], others: number, conjunction: 'and' | 'or') =>
    list(others === 0 ? names : [...names, `${others} others`], { conjunction }),
  withQuorum: (names: string, quorum: string) => `${names}; ${quorum}`,
  delegates: (names: string) => `${names} can decide too.`,

  running: 'This approval is already running',
  runningSince: (name: string, when: string) => `“${name}” started ${when}. Another one asks everyone again.`,
  repeated: (names: string) => `A request to ${names} is already open. Another one asks them again.`,
  another: 'Request another one',
  show: 'Show it',
};
