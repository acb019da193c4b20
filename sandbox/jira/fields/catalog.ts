import type { Choice } from './kinds';

export const SUBTASK = 'Sub-task';

/** The work item types, which are the same in every project. */
export const ISSUE_TYPES: readonly Choice[] = [
  { id: '10002', name: 'Task' },
  { id: '10001', name: 'Story' },
  { id: '10004', name: 'Bug' },
  { id: '10000', name: 'Epic' },
  { id: '10003', name: SUBTASK },
];

/** The components, which are the same in every project. */
export const COMPONENTS: readonly Choice[] = [
  { id: '10300', name: 'Cart' },
  { id: '10301', name: 'Payments' },
  { id: '10302', name: 'Search' },
  { id: '10303', name: 'Shipping' },
];

export const DEFAULT_RESOLUTION = '10000';
export const RESOLUTIONS: readonly Choice[] = [
  { id: DEFAULT_RESOLUTION, name: 'Done' },
  { id: '10001', name: "Won't Do" },
  { id: '10002', name: 'Duplicate' },
];

export const PRIORITIES: readonly Choice[] = [
  { id: '1', name: 'Highest' },
  { id: '2', name: 'High' },
  { id: '3', name: 'Medium' },
  { id: '4', name: 'Low' },
  { id: '5', name: 'Lowest' },
];
export const DEFAULT_PRIORITY = 'Medium';

const DEPARTMENTS: readonly Choice[] = [
  { id: '10201', name: 'Engineering' },
  { id: '10202', name: 'Marketing' },
  { id: '10203', name: 'Warehouse' },
];

/** The flag is a custom field, so its ID differs from site to site. */
export const FLAGGED = 'customfield_10105';
const FLAGS: readonly Choice[] = [{ id: '10019', name: 'Impediment' }];

const TYPES = 'com.atlassian.jira.plugin.system.customfieldtypes';

/** The site's custom fields: one of each emulated type. */
export const CUSTOM_FIELDS = [
  { number: 10100, name: 'Approver', kind: 'user', type: `${TYPES}:userpicker` },
  { number: 10101, name: 'Approvers', kind: 'users', type: `${TYPES}:multiuserpicker` },
  { number: 10102, name: 'Approver group', kind: 'group', type: `${TYPES}:grouppicker` },
  { number: 10103, name: 'Amount', kind: 'number', type: `${TYPES}:float` },
  { number: 10104, name: 'Department', kind: 'select', type: `${TYPES}:select`, options: DEPARTMENTS },
  { number: 10105, name: 'Flagged', kind: 'checkboxes', type: `${TYPES}:multicheckboxes`, options: FLAGS },
  { number: 10106, name: 'Manager email', kind: 'text', type: `${TYPES}:textfield` },
] as const;
