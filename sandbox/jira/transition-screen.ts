import type { Field } from './fields/field';
import type { WorkItemRecord } from './records';
import type { JiraSite } from './site';

/** Validators see changes to these system fields only, and not to others such as the summary. */
const SYSTEM_FIELDS = ['description', 'assignee', 'priority', 'issuetype', 'labels'];
const CUSTOM_FIELDS = /:(userpicker|multiuserpicker|float|select)$/;

const isReported = ({ id, schema }: Field): boolean =>
  SYSTEM_FIELDS.includes(id) || CUSTOM_FIELDS.test(schema?.custom ?? '');

/**
 * Returns the edits made on a transition screen, in the format that validators receive
 * https://developer.atlassian.com/platform/forge/manifest-reference/modules/jira-workflow-validator/#modified-fields
 */
export function modifiedFields({ fields }: JiraSite, before: WorkItemRecord, after: WorkItemRecord) {
  const changed = fields.all().filter((field) => isReported(field) && field.changes(before, after).length > 0);
  return Object.fromEntries(changed.map((field) => [field.id, toReported(field.show(after))]));
}

/** Converts empty lists to `null`, and reduces people to their account ID. */
function toReported(value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? null : value.map(toReported);
  if (typeof value !== 'object' || value === null) return value;
  return 'accountId' in value ? { accountId: value.accountId } : value;
}
