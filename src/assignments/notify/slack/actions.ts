import {
  type ButtonTable,
  COMMAND,
  type FormDeclaration,
  opensForm,
  slackButtons,
} from '../../../messaging/bridge/engine';

// Every request from Slack loads this file, so it imports no schemas or handlers, and hard-codes the prefixes.

export type WorkForm = FormDeclaration & { readonly submit: string };

/** Every form checks its reader's access in Jira, which is too slow to do while answering a click. */
const form = (title: string, submit: string): WorkForm => ({ title, submit, isSlow: true });

/** Keyed by callback ID. `forms.ts` renders each form, and `queued-commands.ts` reads it. */
export const ASSIGNMENT_FORMS = {
  reassign: form('Reassign work', 'Reassign'),
  assign: form('Assign work', 'Assign'),
  'take-over': form('Take over work', 'Take over'),
};
export type AssignmentFormId = keyof typeof ASSIGNMENT_FORMS;

/** Keyed by action ID. `queued-commands.ts` maps them to commands. */
export const ASSIGNMENT_BUTTONS = {
  accept: { label: 'Accept', style: 'primary', action: COMMAND },
  confirm: { label: 'Assign', style: 'primary', action: COMMAND },
  reassign: { label: 'Reassign…', action: opensForm('reassign') },
  assign: { label: 'Assign…', style: 'primary', action: opensForm('assign') },
  'choose-other': { label: 'Choose someone else…', action: opensForm('assign') },
  'take-over': { label: 'Take over…', action: opensForm('take-over') },
  'hand-over': { label: 'Hand over', action: COMMAND },
  'leave-unassigned': { label: 'Leave unassigned', action: COMMAND },
} satisfies ButtonTable<AssignmentFormId>;
export type AssignmentButtonId = keyof typeof ASSIGNMENT_BUTTONS;

export const BUNDLE_FORMS = {
  choose: form('Choose work', 'Confirm'),
  reassign: ASSIGNMENT_FORMS.reassign,
  assign: ASSIGNMENT_FORMS.assign,
};
export type BundleFormId = keyof typeof BUNDLE_FORMS;

export const BUNDLE_BUTTONS = {
  'accept-all': { label: 'Accept all', style: 'primary', action: COMMAND },
  choose: { label: 'Choose…', action: opensForm('choose') },
  reassign: ASSIGNMENT_BUTTONS.reassign,
  assign: ASSIGNMENT_BUTTONS.assign,
  'hand-over': { label: 'Hand over all', action: COMMAND },
} satisfies ButtonTable<BundleFormId>;
export type BundleButtonId = keyof typeof BUNDLE_BUTTONS;

export const assignmentButtons = slackButtons('asg-', ASSIGNMENT_BUTTONS, ASSIGNMENT_FORMS);
export const bundleButtons = slackButtons('bdl-', BUNDLE_BUTTONS, BUNDLE_FORMS);

/** Block IDs of the form inputs. */
export const INPUT = { items: 'items', answer: 'answer', who: 'who', other: 'other', reason: 'reason' } as const;
