export const portalTexts = {
  what: 'approvals',
  empty: 'No approval to show.',
  failed: 'Approvals can’t be shown right now. Reload the page later.',
  waiting: 'Waiting for approval',
  approved: 'Approved',
  rejected: 'Rejected',
  needsNew: 'Needs a new approval',
  closed: 'Closed without approval',
};
