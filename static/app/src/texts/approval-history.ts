export const approvalHistoryTexts = {
  loading: 'the history',
  more: 'Show more',
  save: 'Save as CSV',
  columns: ['Time', 'What happened', 'Comment', 'Log id'],
};
