import * as z from 'zod/mini';
import { outsideList, readableEntries, readableMembers } from '../../../base/outside-lists';
import { asRecord, readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls } from '../calls';

const status = z.object({ id: z.string(), name: z.string() });
const transition = z.object({ id: z.string(), name: z.optional(z.string()), to: z.optional(status) });
const screenField = z.object({
  name: z.optional(z.string()),
  required: z.boolean(),
  hasDefaultValue: z.optional(z.boolean()),
});
const transitions = z.object({
  transitions: readableEntries(
    z.extend(transition, { isAvailable: z.optional(z.boolean()), fields: z.optional(readableMembers(screenField)) }),
  ),
});
const workflows = readableEntries(z.object({ id: z.string(), statuses: outsideList(status) }));
const granted = z.object({ permissions: readableMembers(z.object({ havePermission: z.boolean() })) });
const plainChoice = z.object({
  id: z.optional(z.string()),
  value: z.optional(z.string()),
  name: z.optional(z.string()),
});
/** `children` are the second level of a cascading list. */
const choice = z.extend(plainChoice, { children: z.catch(z.optional(readableEntries(plainChoice)), undefined) });
const editable = z.object({
  fields: readableMembers(
    z.object({
      schema: z.object({
        type: z.string(),
        items: z.optional(z.string()),
        system: z.optional(z.string()),
        custom: z.optional(z.string()),
      }),
      name: z.optional(z.string()),
      allowedValues: z.optional(readableEntries(choice)),
    }),
  ),
});

/** `choices` are the allowed values, if Jira lists them. */
export type EditableField = {
  readonly schema: z.infer<typeof editable>['fields'][string]['schema'];
  readonly name?: string;
  readonly choices?: readonly z.infer<typeof choice>[];
};

/** `required` are the fields of its screen that need a value, and have no default. */
export type WorkflowTransition = z.infer<typeof transition> & {
  readonly isAvailable?: boolean;
  readonly required: readonly { readonly id: string; readonly name?: string }[];
};

export type OwnPermission = 'EDIT_ISSUES' | 'ADD_COMMENTS' | 'TRANSITION_ISSUES' | 'ASSIGN_ISSUES';

/** Changes that Baton makes under its own account, and what Jira says about whether it may. */
export function jiraWorkItemEdits(calls: ProductCalls) {
  const pathTo = (id: string, ...rest: readonly string[]) => ['rest', 'api', '3', 'issue', id, ...rest];

  return {
    /** Includes the transitions that a condition hides from the app, and what their screens require. */
    async fetchTransitions(id: string): Promise<readonly WorkflowTransition[]> {
      const query = { includeUnavailableTransitions: 'true', expand: 'transitions.fields' };
      const body = await calls.asApp(getJira(['issue', id, 'transitions'], query));
      return readOrThrow(transitions, body, 'jira transitions').transitions.map(({ fields = {}, ...rest }) => ({
        ...rest,
        required: Object.entries(fields)
          .filter(([, field]) => field.required && !field.hasDefaultValue)
          .map(([field, { name }]) => ({ id: field, name })),
      }));
    },

    /** The statuses of one work type in a project. Undefined unless Jira lists all of them. */
    async fetchWorkflowStatuses(project: string, type: string): Promise<readonly z.infer<typeof status>[] | undefined> {
      const body = (await calls.asAppIfFound(getJira(['project', project, 'statuses']))) ?? [];
      const statuses = readOrThrow(workflows, body, 'jira statuses').find(({ id }) => id === type)?.statuses;
      return statuses?.isWhole ? statuses.entries : undefined;
    },

    /**
     * On a work item, the answer takes its status into account. Undefined if Jira doesn't list the permission. Each
     * permission in a call costs two REST points.
     */
    async fetchOwnPermission(
      permission: OwnPermission,
      where: { readonly issueId: string } | { readonly projectKey: string },
    ): Promise<boolean | undefined> {
      const body = await calls.asApp(getJira(['mypermissions'], { permissions: permission, ...where }));
      return readOrThrow(granted, body, 'jira permissions').permissions[permission]?.havePermission;
    },

    async transition(id: string, transition: string): Promise<void> {
      const body = { transition: { id: transition } };
      await calls.asApp({ method: 'POST', path: pathTo(id, 'transitions'), body });
    },

    async fetchEditableFields(id: string): Promise<Readonly<Record<string, EditableField>>> {
      const body = await calls.asApp(getJira(['issue', id, 'editmeta']));
      const { fields } = readOrThrow(editable, body, 'jira editable fields');
      return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, toEditable(field)]));
    },

    async setField(id: string, field: string, value: unknown): Promise<void> {
      await calls.asApp({ method: 'PUT', path: pathTo(id), body: { fields: { [field]: value } } });
    },

    /** Does nothing if the label exists. */
    async addLabel(id: string, label: string): Promise<void> {
      await calls.asApp({ method: 'PUT', path: pathTo(id), body: { update: { labels: [{ add: label }] } } });
    },

    async removeLabel(id: string, label: string): Promise<void> {
      await calls.asApp({ method: 'PUT', path: pathTo(id), body: { update: { labels: [{ remove: label }] } } });
    },

    /** Undefined if the property isn't set, or Baton can't see the work item. */
    fetchProperty: async (id: string, key: string): Promise<unknown> =>
      asRecord(await calls.asAppIfFound({ method: 'GET', path: pathTo(id, 'properties', key) })).value,

    async setProperty(id: string, key: string, value: unknown): Promise<void> {
      await calls.asApp({ method: 'PUT', path: pathTo(id, 'properties', key), body: value });
    },

    /** Sets one of the app's own fields, without an entry in the work item's history. Null empties it. */
    async setAppField(id: string, field: string, value: string | null): Promise<void> {
      await calls.asApp({
        method: 'PUT',
        path: ['rest', 'api', '3', 'app', 'field', field, 'value'],
        query: [['generateChangelog', 'false']],
        body: { updates: [{ issueIds: [Number(id)], value }] },
      });
    },

    async setAppProperty(key: string, value: unknown): Promise<void> {
      await calls.asApp({ method: 'PUT', path: ['rest', 'forge', '1', 'app', 'properties', key], body: value });
    },
  };
}

function toEditable({ schema, name, allowedValues }: z.infer<typeof editable>['fields'][string]): EditableField {
  return allowedValues === undefined ? { schema, name } : { schema, name, choices: allowedValues };
}
