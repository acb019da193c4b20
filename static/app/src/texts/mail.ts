export const mailTexts = {
  title: 'Email service',
  what: 'the email service',
  optional:
    'Needed only for approvers with neither an Atlassian account nor Slack. Jira and Confluence tell everyone else.',
  sends: (service: string, from: string) => `From ${from}, through ${service}`,
  none: 'Not set up',
  add: 'Add email service',
  change: 'Change service',
  test: 'Send test email',
  sent: (to: string) => `Sent to ${to}. Check your inbox.`,
  notSent: 'Couldn’t send the test email',
  service: 'Service',
  providers: {
    postmark: { label: 'Postmark', keyHint: 'The server token, under Servers → your server → API Tokens.' },
    sendgrid: { label: 'SendGrid', keyHint: 'A key that can send mail, under Settings → API Keys. It starts with SG.' },
    'sendgrid-eu': {
      label: 'SendGrid (EU)',
      keyHint: 'A key of your EU subuser that can send mail. It starts with SG.',
    },
    resend: { label: 'Resend', keyHint: 'A key with sending access, under API Keys. It starts with re_.' },
  },
  key: 'API key',
  from: 'From',
  fromHint: 'An address that the service may send from.',
  save: 'Save',
  saved: 'Email service saved',
  notSaved: 'Couldn’t save the email service',
};
