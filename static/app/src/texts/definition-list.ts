import { list } from '../../../../src/base/shared/format';
import { isCountUnknown, listTexts } from './lists';
import { plural } from './plural';

/** The list of definitions, and the ways to add one to it. */
export const definitionListTexts = {
  list: {
    title: 'Approval definitions',
    what: 'the definitions',
    create: 'Create definition',
    pick: 'Pick an example',
    empty: 'No definitions yet',
    emptyHint: 'A definition says who must approve, in which order, and by when.',
    archiveTitle: 'Archived definitions',
    emptyArchive: 'No archived definitions.',
    search: 'Search by name or space',
    noMatch: 'No definition matches your search.',
    name: 'Name',
    where: 'Space',
    who: 'Who approves',
    noNames: 'Couldn’t load the names',
    starts: 'Starts',
    when: (condition: string) => `When ${condition}`,
    byHand: 'On request',
    open: 'Open now',
    openOf: (count: string, name: string) => `${count}: ${name}`,
    openCount: (count: number, isCut: boolean) => {
      if (isCountUnknown(count, isCut)) return listTexts.showUncounted;
      if (isCut) return `${count} or more`;
      return count === 0 ? 'None' : `${count} open`;
    },
    changed: 'Changed',
    version: (version: number) => `Version ${version}`,
    actions: 'Actions',
    edit: (name: string) => `Edit ${name}`,
    duplicate: 'Duplicate',
    copyOf: (name: string) => `Copy of ${name}`,
    export: 'Export as JSON',
    archive: 'Archive',
    restore: 'Restore',
    archived: 'Archived',
    undo: 'Undo',
    undoFor: (name: string) => `Undo for ${name}`,
    wasArchived: (name: string) => `“${name}” is archived`,
    wasRestored: (name: string) => `“${name}” is restored`,
    notArchived: 'Couldn’t archive the definition',
    notRestored: 'Couldn’t restore the definition',
    notExported: 'Couldn’t export the definition',
  },
  archiving: {
    title: (name: string) => `Archive “${name}”?`,
    /** Approvals that the admin can't open aren't counted, so 0 doesn't mean that there are none. */
    open(count: number, isCut: boolean): string {
      if (count === 0) return 'Any open approvals go on, and can still be decided.';
      const counted = isCut
        ? `Its ${count} or more open approvals go`
        : plural(count, 'Its open approval goes', 'Its # open approvals go');
      return `${counted} on, and can still be decided.`;
    },
    noStarts: 'Until you restore it, nobody can request or restart it, and Baton doesn’t start or renew it.',
    transitions:
      'Workflow transitions that wait for it are refused, except for work items that it approves. To open them, remove the rule “Approved in Baton” from the workflow.',
    existingPages: 'If Baton is starting it on a space’s existing pages, that stops.',
    state: 'Where other definitions were used too, only they decide whether something shows as approved.',
  },
  gallery: {
    what: 'the examples',
    blank: 'Start from scratch',
    use: 'Use example',
    labelOfUse: (title: string) => `Use example ${title}`,
    groups: {
      pages: 'Pages and documents',
      service: 'IT and service desk',
      'sign-offs': 'Contracts, sign-offs, and votes',
    },
    chain: (stages: readonly (readonly string[])[]) => stages.map((names) => list(names)).join(', then '),
  },
  file: {
    title: 'Import a file',
    note: 'A definition that you exported from Baton',
    label: 'File (JSON)',
    hint: 'You can review it before you save.',
    tooLarge: 'The file is larger than 500 KB.',
    notChecked: 'Couldn’t check the file',
    skipTemplates: 'Skip templates',
    fixFile: 'Fix the file, then choose it again.',
    fixInEditor: 'Fix in the editor',
    openInEditor: 'Open in the editor',
    missingPerson: (name: string) => `${name} has no active account here.`,
    fixMissing: 'Add what is missing and choose the file again, or replace it in the editor.',
    pasted: 'This is an exported file. To use it, select Create definition, then Import a file.',
  },
};
