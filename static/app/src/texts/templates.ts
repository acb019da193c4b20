import { plural } from './plural';

export const templatesTexts = {
  list: {
    title: 'Templates',
    lead: 'Change what Baton’s messages say. Buttons and small print stay as they are.',
    what: 'the templates',
    search: 'Search by name, recipient, or text',
    import: 'Import…',
    export: 'Export',
    notExported: 'Couldn’t export the templates',
    tooLarge: 'The file is larger than 500 KB.',
    noneFound: 'No templates found',
    tryFewer: 'Try fewer words.',
    changed: 'Changed',
    messageColumn: 'Message',
    readerColumn: 'Recipient',
    titleColumn: 'Title',

    more: (count: number): string => plural(count, '# more template', '# more templates'),
  },

  editor: {
    back: 'All templates',
    reset: 'Reset to default',
    save: 'Save',
    saved: 'Template saved',
    unsaved: 'Not saved yet',
    notSaved: 'Couldn’t save the template',
    test: 'Send me a test',
    notTested: 'Couldn’t send the test',
    tested: {
      slack: {
        sent: 'Baton sent you the test in Slack.',
        unreachable: 'Baton couldn’t find you in Slack. Check your link under People.',
        failed: 'Slack didn’t confirm the test. Try again, or check Health.',
      },
      email: {
        sent: 'The test email is on its way.',
        unreachable: 'A test email needs an email service and your address in Jira.',
        failed: 'The email service didn’t confirm the test. Try again, or check Health.',
      },
    },
    overwrite: 'Overwrite their changes',
    history: 'History',
    historyNote: 'Who changed this template',
    whatHistory: 'the history',
    inUse: 'In use',
    restore: 'Use this text',
    standard: 'Default',
  },

  fields: {
    markup: 'You can use *bold*, _italic_, `code` and <https://example.com|links>.',
    ownEmail: 'Use a different text in email',
    variables: 'Variables',
    labels: {
      label: 'Title',
      body: 'Message',
      'email.label': 'Email subject',
      'email.body': 'Email message',
    },
    fault: (label: string, problem: string): string => `The ${label.toLowerCase()} ${problem}.`,
    insert: (name: string): string => `Insert ${name}`,
    howTo: (example = ''): string =>
      `Select one to insert it. Text between {{#${example}}} and {{/${example}}} appears only if the variable has a value; with {{^${example}}}, only if it has none.`,
  },

  preview: {
    title: 'Preview',
    what: 'the preview',
    subject: 'Preview with a work item or page',
    placeholder: 'Key or link',
    examples: 'People, times and other details are examples.',
    lastValid: 'The preview shows your last text without errors.',
    optional: 'Optional parts in the preview',
    emailSubject: 'Subject:',
    surfaces: { slack: 'Slack', email: 'Email', comment: 'Comment' },
  },

  importing: {
    title: 'Import templates?',
    confirm: 'Import templates',
    what: 'the file’s templates',
    same: 'The file has no templates that differ from yours.',
    replaces: 'The file replaces these templates for the whole site:',
    failed: 'Couldn’t import the templates',
    done: (count: number): string => plural(count, '# template imported', '# templates imported'),
  },
};
