export const mailTexts = {
  title: 'Email service',
  what: 'the email service',
  optional:
    'Sends the emails about pages, and those to external approvers and approvers without Jira. Without a service, Baton mentions a page’s approvers in a comment. Jira sends the other emails about work items.',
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
