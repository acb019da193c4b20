export const approvalHistoryTexts = {
  loading: 'the history',
  rules: 'Started with ',
  version: (name: string, version: number): string => `${name}, version ${version}`,
  more: 'Load more',
  save: 'Download CSV',
  columns: ['Time', 'What happened', 'Comment', 'Log id', 'Approved values'],
  messages: (count: number): string => `Messages (${count})`,
  messagesCut:
    'Some messages are missing here. A Jira admin can export all of them under History and audit, in Export.',
};
