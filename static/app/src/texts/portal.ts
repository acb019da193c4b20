export const portalTexts = {
  what: 'approvals',
  empty: 'No approval to show.',
  startWaits: 'If your request needs approval, that will start by itself. You don’t need to do anything.',
  failed: 'Approvals can’t be shown right now. Reload the page later.',
  waiting: 'Waiting for approval',
  approved: 'Approved',
  rejected: 'Rejected',
  needsNew: 'Needs a new approval',
  closed: 'Closed without approval',
};
