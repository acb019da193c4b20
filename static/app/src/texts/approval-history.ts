export const approvalHistoryTexts = {
  loading: 'the history',
  more: 'Load more',
  save: 'Download CSV',
  columns: ['Time', 'What happened', 'Comment', 'Log id'],
};
