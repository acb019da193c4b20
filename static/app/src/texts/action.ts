export const actionTexts = {
  what: 'the action',
  inputs: {
    definition: { label: 'Approval definition', hint: 'Its name or ID.' },
    workItemKey: { label: 'Work item key', hint: 'Such as SHOP-1, or {{issue.key}} for the rule’s work item.' },
    pageId: { label: 'Page ID', hint: 'For an approval of a page instead of a work item.' },
    approvalId: { label: 'Approval ID', hint: 'Starting or reading an approval returns it.' },
    requester: { label: 'Requester', hint: 'An account ID. By default, the owner of the connection.' },
    requestId: { label: 'Request ID', hint: 'Runs with the same ID start only one approval.' },
    note: { label: 'Note', hint: 'What the approvers should know.' },
    reason: { label: 'Reason', hint: 'The approvers and the requester read it. At most 500 characters.' },
  },
};
