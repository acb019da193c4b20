import { list } from '../../../../src/base/shared/format';
import { plural } from './plural';

const quoted = (names: readonly string[]): string => list(names.map((name) => `“${name}”`));
const rows = (count: number): string => plural(count, '# row', '# rows');

export const tableTexts = {
  field: 'Field',
  noFields: 'No field has a list of values',
  approvers: 'Approvers',
  actions: 'Actions',
  otherwise: 'Anything else',
  otherwiseWith: (missing: number) =>
    missing === 0 ? 'Anything else' : plural(missing, 'Anything else (# value)', 'Anything else (# values)'),
  row: (number: number) => `row ${number}`,
  valuesOf: (field: string, number: number) => `${field} in row ${number}`,
  approversFor: (values: string) => `Approvers for ${values}`,
  cell: (label: string, content: string) => `${label}: ${content}`,
  chooseValues: 'Choose values',
  chooseApprovers: 'Choose approvers',
  enterHint: 'After you choose approvers, Enter moves to the next row.',
  addRow: 'Add a row',
  addMissing: 'Add the missing values',
  missing: (count: number) => plural(count, '# value has no row, so it goes to', '# values have no row, so they go to'),
  noneMissing: 'Every value has a row. An empty or new one goes to',
  noList: 'Baton can’t list this field’s values, so type or paste them. A value without a row goes to',
  full: (most: number) => `A table can have ${most} rows. Put values with the same approvers into one row.`,
  added: (count: number) => `Added ${rows(count)}.`,
  removed: (values: string) => `Removed ${values}.`,
  cleared: (count: number, field: string) => `Removed ${rows(count)} for ${field}.`,
  dropped: (count: number, choice: string) =>
    `Removed the table with ${rows(count)}. To get it back, choose “${choice}”.`,
  undo: 'Undo',
  showAll: (count: number) => `Show all ${count} rows`,
  showFewer: 'Show fewer rows',
  wrongRows: (count: number) => plural(count, '# row of the table has a problem', '# rows of the table have a problem'),
  withKind: (name: string, kind: 'user' | 'group' | 'role') => (kind === 'user' ? name : `${name} (${kind})`),
  picker: {
    withAddress: (name: string, email: string | undefined) => (email === undefined ? name : `${name} (${email})`),
    withRoles: 'People, a group, or a role',
    withoutRoles: 'People or a group',
    noMatch: 'Nothing has this name. Check the spelling.',
    onlyOneKind: {
      user: 'No person has this name. To ask a group or a role, remove the people first.',
      group: 'No group has this name. To ask people or a role, remove the groups first.',
      role: 'No role has this name. To ask people or a group, remove the role first.',
    },
    failed: 'Couldn’t search. Try again.',
  },
  paste: {
    open: 'Paste from a spreadsheet',
    label: (field: string) => `Two columns: ${field} and approvers`,
    hint: 'Approvers are names, email addresses, groups, or a role. A value that has a row gets the pasted approvers.',
    add: 'Add to the table',
    close: 'Close',
    notAdded: 'Select Add to the table, or Close.',
    lookingUp: 'Looking up the approvers…',
    failed: 'Couldn’t look up the approvers, so nothing was added. Try again.',
    done: (added: number, changed: number) => `Added ${rows(added)}${changed === 0 ? '' : `, and changed ${changed}`}.`,
    heading: (count: number) => (count === 1 ? 'Row 1 is a heading.' : `Rows 1 to ${count} are a heading.`),
    toCheck: (count: number) => plural(count, 'Check # pasted row', 'Check # pasted rows'),
    howToFix: 'Choose the approvers in the table, or correct the text and add it again.',
    problem: (number: number, value: string, causes: readonly string[]) =>
      `Row ${number}${value && ` (${value})`}: ${causes.join(' ')}`,
    refusals: {
      empty: 'Paste the two columns first.',
      unreadable: (number: number) => `Row ${number} has a quotation mark that isn’t closed. Nothing was added.`,
      columns: (number: number) => `Row ${number} has more than two columns. Copy only the values and the approvers.`,
      tooMany: (count: number, most: number) =>
        `That makes ${rows(count)}, but a table can have ${most}. Nothing was added. Leave out the values that can go to Anything else.`,
    },
    causes: {
      noValue: 'It has approvers, but no value.',
      noApprovers: 'It names no approver.',
      unlisted: (value: string) => `Jira’s list has no “${value}”. Check the spelling.`,
      unknown: (name: string) => `No active person, group, or role is named “${name}”.`,
      unknownAddress: (address: string) => `Baton found no active account for ${address}.`,
      hiddenAddress: (address: string) =>
        `Baton found no active account for ${address}. A profile can hide its address, so try “Name <${address}>”.`,
      namesakes: (name: string) => `Several people match “${name}”. Write “${name} <email address>”.`,
      ambiguous: (name: string, kinds: readonly string[]) => `“${name}” can be ${list(kinds, { conjunction: 'or' })}.`,
      kinds: { user: 'a person', group: 'a group', role: 'a role' },
      oneOrSeveral: (text: string) => `“${text}” can be one name or several.`,
      mixed: (names: readonly string[]) => `A row asks people, groups, or one role, so it can’t ask ${quoted(names)}.`,
      repeated: (number: number) => `Row ${number} has the same value with other approvers.`,
      skipped: 'The row was left out.',
      unchanged: 'The table keeps its earlier approvers.',
    },
  },
};
