import type { CatalogEntries } from '../../../messaging/templates/catalog';
import { CHANGED, COMMON, ON_PAGE, OPEN, RESTART, type VARIABLES } from './parts';

const withButton = (label: string) => ({ ...ON_PAGE, buttons: [label, ...ON_PAGE.buttons] });

/** One turn about an edit often leads to another, such as making the changes that an approver asks for. */
const MORE_MAY_FOLLOW = 'You’ll hear if there’s more to do.';

/** Notices about a subject that has changed, or may have. */
export const EDIT_ENTRIES = {
  'changed-undecided': {
    name: 'Content changed, before deciding',
    reader: 'Approver',
    variables: [...COMMON, 'changes'],
    label: 'Content changed',
    body: `${CHANGED} after you were asked.`,
    example: OPEN,
  },
  changed: {
    name: 'Content changed',
    reader: 'Requester, approvers',
    variables: [...COMMON, 'changes', 'isApproved'],
    label: 'Content changed',
    body: `{{#isApproved}}That didn’t reset the approval. You’ll get no message about further edits until it is approved again.{{/isApproved}}{{^isApproved}}${CHANGED}. That didn’t reset any decisions.{{/isApproved}}`,
    example: OPEN,
  },
  'changed-row': {
    name: 'Content changed, in a table’s field',
    reader: 'Requester, approvers',
    variables: [...COMMON, 'changes'],
    label: 'Content changed',
    body: `${CHANGED}. That can change who is asked. Decisions in other steps still count.`,
    example: OPEN,
  },
  'changed-asked-again': {
    name: 'Content changed, asked again',
    reader: 'Requester',
    variables: [...COMMON, 'changes'],
    label: 'Content changed',
    body: `${CHANGED}, so people who had already decided were asked again.`,
    example: OPEN,
  },
  'changed-by-approver': {
    name: 'Content changed by an approver',
    reader: 'Requester',
    variables: [...COMMON, 'changes', 'approver'],
    label: 'Content changed',
    body: '{{approver}} edited the {{item}} that you sent for approval.',
    example: ON_PAGE,
  },
  'removed-editor': {
    name: 'Request, after the approver’s own edit',
    reader: 'Approver',
    variables: COMMON,
    label: 'No decision needed',
    body: 'You edited the {{item}}, so you can’t approve it now. You’ll get a new request if that changes.',
    example: ON_PAGE,
  },
  outdated: {
    name: 'Approval outdated',
    reader: 'Requester',
    variables: [...COMMON, 'changes'],
    label: 'Approval outdated',
    body: `${CHANGED}, so nobody can decide.`,
    example: RESTART,
  },
  'outdated-approved': {
    name: 'Outdated after the approval',
    reader: 'Editors, requester or page owner',
    variables: [...COMMON, 'changes', 'approvedVersion'],
    label: 'Approval outdated',
    body: `{{#approvedVersion}}The page changed after version {{approvedVersion}} was approved.{{/approvedVersion}}{{^approvedVersion}}${CHANGED} after the approval.{{/approvedVersion}}`,
    example: withButton('Request again'),
  },
  'outdated-incomplete': {
    name: 'Outdated, because another step is needed',
    reader: 'Requester',
    variables: [...COMMON, 'missing'],
    label: 'Approval outdated',
    body: 'After a change, {{missing}}.',
    example: RESTART,
  },
  'edit-waiting': {
    name: 'Edit needs approval',
    reader: 'Editor',
    variables: [...COMMON, 'changes'],
    label: 'Your edit needs approval',
    body: 'Baton asks the approvers 30 minutes after the last edit. You’ll hear if they don’t approve.',
    example: withButton('Request now'),
  },
  'sent-for-approval': {
    name: 'Edit sent for approval',
    reader: 'Editors, requester or page owner',
    variables: COMMON,
    label: 'Sent for approval',
    body: MORE_MAY_FOLLOW,
    only: 'slack',
    example: ON_PAGE,
  },
  'edit-resolved': {
    name: 'Notice about an edit, resolved',
    reader: 'Editors, requester or page owner',
    variables: COMMON,
    label: 'No action needed',
    body: MORE_MAY_FOLLOW,
    only: 'slack',
    example: ON_PAGE,
  },
  'not-approved': {
    name: 'Edit not approved',
    reader: 'Editors, requester or page owner',
    variables: [...COMMON, 'result', 'comment', 'approvedVersion'],
    label: 'Not approved',
    body: '{{result}}{{#comment}} “{{comment}}”{{/comment}}',
    example: {
      ...withButton('Request again'),
      values: { result: 'Rejected by Ben Castle.', comment: 'The return period is too short.' },
    },
  },
  'text-restored': {
    name: 'Approved text restored',
    reader: 'Editors, requester or page owner',
    variables: [...COMMON, 'approvedVersion'],
    label: 'Approval still needed',
    body: 'The page reads like {{#approvedVersion}}version {{approvedVersion}}{{/approvedVersion}}{{^approvedVersion}}the approved version{{/approvedVersion}} again, but its last request wasn’t approved.',
    example: withButton('Request again'),
  },
  'cannot-check': {
    name: 'Baton has no access after the approval',
    reader: 'Contact person',
    variables: [...COMMON, 'hiddenItem', 'problem', 'mark'],
    label: 'Baton can’t check this {{hiddenItem}}',
    body: '{{problem}}{{#mark}} Without access, Baton can’t take back {{mark}}.{{/mark}}',
    example: {
      ...ON_PAGE,
      values: {
        problem: 'Baton can’t open this page, so it may have changed since its approval.',
      },
    },
  },
} satisfies CatalogEntries<typeof VARIABLES>;
