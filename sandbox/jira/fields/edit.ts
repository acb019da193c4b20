import { z } from 'zod';
import { NotEmulatedError } from '../../twin';
import { refuse } from '../errors';
import type { WorkItemRecord } from '../records';
import type { JiraSite } from '../site';
import { SUBTASK } from './catalog';
import { type Field, type FieldOperation, notSettable } from './field';

/** Real Jira fields that aren't emulated unless the world lists them. */
const NOT_EMULATED = /^(duedate|environment|versions|fixVersions|security|timetracking|worklog|comment|issuelinks)$/;

export const editBody = z.looseObject({
  fields: z.record(z.string(), z.unknown()).optional(),
  update: z.record(z.string(), z.array(z.record(z.string(), z.unknown()))).optional(),
});
export type Edit = Pick<z.infer<typeof editBody>, 'fields' | 'update'>;

/** Returns the edited work item, or throws without changing anything. */
export function applyEdit(site: JiraSite, item: WorkItemRecord, { fields = {}, update = {} }: Edit): WorkItemRecord {
  const duplicate = Object.keys(update).find((id) => Object.hasOwn(fields, id));
  if (duplicate !== undefined) {
    throw refuse(400, { [duplicate]: `Field '${duplicate}' cannot be in both 'fields' and 'update'.` });
  }
  const set = Object.entries(fields).map(([id, value]) => ({ id, operation: 'set' as const, value }));
  const operations = Object.entries(update).flatMap(([id, list]) =>
    list.flatMap((each) =>
      Object.entries(each).map(([name, value]) => ({ id, operation: toOperation(id, name), value })),
    ),
  );
  const result = [...set, ...operations].reduce(
    (edited, { id, operation, value }) => findField(site, id).apply(edited, operation, value),
    item,
  );
  if (result.assignee !== item.assignee) checkAssignee(site, result);
  if (result.type === SUBTASK && result.parent === undefined)
    throw refuse(400, { issuetype: 'A sub-task needs a parent.' });
  if (result.parent === result.id) throw refuse(400, { parent: 'Please select valid parent issue.' });
  return result;
}

function checkAssignee({ people, access }: JiraSite, { assignee, projectId }: WorkItemRecord): void {
  const account = assignee === undefined ? undefined : people.find(assignee);
  if (account === undefined || access.isAssignable(account, projectId)) return;
  throw refuse(400, { assignee: `User '${account.name}' cannot be assigned issues.` });
}

function findField({ fields }: JiraSite, id: string): Field {
  const field = fields.find(id);
  if (field !== undefined) return field;
  throw NOT_EMULATED.test(id) ? new NotEmulatedError(`jira edit of ${id}`) : notSettable(id);
}

function toOperation(id: string, name: string): FieldOperation {
  if (name === 'set' || name === 'add' || name === 'remove') return name;
  throw refuse(400, { [id]: `Operation '${name}' is not supported by this field.` });
}
