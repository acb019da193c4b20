import { plural } from './plural';

const editedNote = (count: number): string => (count === 0 ? '' : ` · ${count} edited`);
const specialCases = (count: number): string => plural(count, '# special case', '# special cases');

export const templatesTexts = {
  products: { jira: 'Jira', confluence: 'Confluence' },

  list: {
    title: 'Message templates',
    lead: 'Change what Baton says in Slack and email.',
    what: 'the templates',
    searchLabel: 'Search all templates by name or text',
    import: 'Import…',
    export: 'Export',
    notExported: 'Couldn’t export the templates',
    tooLarge: 'The file is larger than 500 KB.',
    unknown: 'Template not found',
    unknownHint: 'Baton has no template at this address. Search for it under Message templates.',
    noneFound: 'No templates match',
    tryFewer: 'Try fewer words.',
    edited: 'Edited',
    messageColumn: 'Message',
    readerColumn: 'To',
    textColumn: 'Text',
    others: 'Other messages',

    cases: (count: number, edited: number): string => `+${specialCases(count)}${editedNote(edited)}`,
    othersNote: (edited: number): string => `Votes, renewals, summaries, on call, and more${editedNote(edited)}`,
  },

  editor: {
    product: 'Product',
    specialCases,
    defaultCases: (names: readonly string[]): string =>
      `These special cases still have the default text: ${names.join(', ')}. Open them from the menu beside the title.`,
    otherReaders: 'Some readers still get the default text',
    otherReadersHint: 'Their messages say something that this one doesn’t. Save this text, then edit theirs.',
    editCase: (name: string): string => `Edit “${name}”`,
    followedBy: (name: string): string => `“${name}” uses this text too, until you edit it.`,
    follows: (name: string): string => `This message uses the text of “${name}” until you edit it.`,
    noOwnText: 'No text of its own',
    caseTitle: (parent: string, name: string): string => `${parent}: ${name}`,
    caseItem: (name: string, isEdited: boolean): string => (isEdited ? `${name} (edited)` : name),
    sameAsJira: 'Same as Jira',
    usesJira: 'Messages about pages use the text for Jira.',
    writeOwn: 'Write a text for Confluence',
    useJira: 'Use Jira’s text',
    reset: 'Reset',
    saved: 'Template saved',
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
    noSlack: {
      'not-set-up': 'Slack isn’t connected, so Baton sent no test there.',
      disconnected:
        'Slack is disconnected, so Baton sent no test there. Select “Authorize again” under Slack and email.',
    },
    history: 'History',
    historyNote: 'Who changed this template',
    whatHistory: 'the history',
    inUse: 'In use',
    restore: 'Use this text',
    standard: 'Default',
  },

  fields: {
    markup:
      'Type { to insert a variable. Format the text as in Slack: *bold*, _italic_, `code`, > quote, :warning:, @here and <https://example.com|links>.',
    ownEmail: 'Use a different text in email',
    language: 'Language of this text',
    languageHint: 'Variables write lists and dates in this language. Buttons and small print stay in English.',
    inEnglish: 'In English',
    fieldAccess:
      'Field values are empty in channels and comments, for external approvers, and for readers without access.',
    variables: 'Variables',
    variablesNote: (count: number): string => plural(count, '# detail to insert', '# details to insert'),
    suggestions: 'Matching variables',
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
    titlesOnly: 'Titles only is on, so Slack gets no description or field value.',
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
