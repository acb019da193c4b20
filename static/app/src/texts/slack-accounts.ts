import { plural } from './plural';

/** The texts about links between accounts and Slack users. */
export const accountTexts = {
  lead: (command: string) =>
    `Baton finds people in Slack by their email address. Anyone else can type ${command} link there.`,
  user: (user: string, workspace: string) => `@${user} in ${workspace}`,
  unreachable: 'Gets email instead',
  unknown: 'Not known right now',
  linkedTwice: 'Conflicting links',
  notLinked: 'Not linked',
  remove: 'Remove link',
  removed: 'Link removed',
  notRemoved: 'Couldn’t remove the link',
  someoneElses: (owner: string) => `This Slack user is ${owner}’s`,
  ifLinked: (owner: string, account: string) =>
    `If you link it, ${owner} gets ${account}’s messages there instead of their own, and may be able to decide as ${account}.`,
  trust: {
    what: 'who can decide from Slack',
    label: 'Who can decide from Slack',
    hint: 'Everyone gets messages. Email addresses can be reassigned, so self-linking is safest.',
    options: [
      { value: 'email-match', label: 'Anyone matched, including by email' },
      { value: 'admin', label: 'People linked by an admin or themselves' },
      { value: 'verified', label: 'Only people who linked themselves' },
    ],
    saved: 'Setting saved',
    notSaved: 'Couldn’t save the setting',
  },
  file: {
    title: 'Import or export links',
    note: 'CSV, up to 500 lines',
    format:
      'The first line names the columns: accountId or email, slackUserId or slackEmail, and team if you have several workspaces.',
    choose: 'Import links',
    tooLarge: 'The file is larger than 300 KB. Split it, and import each part.',
    planned: (linked: number, same: number, refused: number) =>
      `To be linked: ${linked}. Linked before: ${same}. Refused: ${refused}.`,
    applied: (linked: number, same: number, refused: number) =>
      `Linked: ${linked}. Linked before: ${same}. Refused: ${refused}.`,
    columns: { line: 'Line', account: 'Account', slack: 'Slack user', problem: 'Why not', warning: 'Warning' },
    someoneElses: (count: number) =>
      plural(count, '# Slack user belongs to someone else.', '# Slack users belong to someone else.'),
    changed: 'Nothing was linked, because the result is no longer what you saw. Check the links again.',
    apply: (count: number) => plural(count, 'Link # person', 'Link # people'),
    imported: 'Links imported',
    notImported: 'Couldn’t import the file',
    export: 'Export links',
    notExported: 'Couldn’t export the links',
  },
} as const;
