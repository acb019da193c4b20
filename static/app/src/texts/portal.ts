export const portalTexts = {
  startWaits: 'If your request needs approval, that will start by itself. You don’t need to do anything.',
  failed: 'Approvals can’t be shown right now. Reload the page later.',
  waiting: 'Waiting for approval',
  waitingForTeam: 'Waiting for the service team',
  waitingForYou: 'Waiting for you',
  closed: 'Closed without approval',
  requestClosed: 'Request closed',
  whoReads: 'The approver and everyone on this request can read it.',
  notSent: 'Baton couldn’t confirm your reply. Try again in a few minutes.',
  question: {
    asks: 'An approver has a question:',
    label: 'Your answer',
    send: 'Answer',
    sent: 'Your answer was sent to the approver.',
  },
  changes: {
    asks: 'An approver requested changes:',
    label: 'Your note',
    send: 'Submit again',
    sent: 'You submitted your request again, with your note.',
  },
};
