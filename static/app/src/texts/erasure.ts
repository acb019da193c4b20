import { plural } from './plural';

export const erasureTexts = {
  title: 'Erase an approver without an account',
  address: 'Email address',
  find: 'Show what it affects',
  notFound: 'Couldn’t search for the address',
  nothing: (address: string) =>
    `No approval or definition asks ${address}. If it belongs to an Atlassian account, closing that account erases it.`,
  searching: (count: number) => `Searched about ${count.toLocaleString()} approvals so far. Keep this page open.`,
  question: (address: string) => `Erase ${address}?`,
  closed: (count: number) =>
    plural(count, '# closed approval keeps its outcome.', '# closed approvals keep their outcomes.'),
  open: (count: number) =>
    `${plural(count, '# open approval', '# open approvals')} can no longer ask this person. A step that still needs them becomes stuck.`,
  definitions: (names: readonly string[]) => `Choose another approver in these definitions: ${names.join(', ')}.`,
  matched: 'Baton forgets which account had this address. If that person has left, their mailbox can be asked again.',
  staysInDefinitions: (names: readonly string[]) =>
    `The address stays in a condition, action, or text of these definitions until you edit them: ${names.join(', ')}.`,
  staysInRules: (names: readonly string[]) =>
    `The address stays in the routing rules of these spaces until you edit them: ${names.join(', ')}.`,
  staysInApprovals: (count: number) =>
    `${plural(count, '# approval keeps', '# approvals keep')} the address in a condition, action, or label, because the outcome depends on it.`,
  effect:
    'Baton erases the address. Where it was asked as an approver without an account, its decisions will read “Former user”, and its comments and messages will be erased. This can’t be undone.',
  onlyAddress: 'Baton erases only the address. This can’t be undone.',
  hasAccount: (name: string) => `This won’t erase ${name}`,
  accountStays:
    'The address belongs to their Atlassian account, so History and approvals will still show their name, decisions, and comments. To erase those, have the account closed. Deactivating it isn’t enough.',
  remains:
    'What is already in Jira, Confluence, Slack, or an email stays there. Baton can read the address again from a work item that still has it.',
  confirm: 'Erase',
  begun: 'Baton is erasing the address. On a large site, that can take hours.',
  notErased: 'Couldn’t erase the address',
};
