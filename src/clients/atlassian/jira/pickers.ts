import * as z from 'zod/mini';
import { readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls } from '../calls';

const groups = z.object({ groups: z.array(z.object({ groupId: z.string(), name: z.string() })) });
const projects = z.object({ values: z.array(z.object({ id: z.string(), key: z.string(), name: z.string() })) });
const roles = z.record(z.string(), z.string());
const fields = z.array(
  z.object({
    id: z.string(),
    name: z.string(),
    schema: z.optional(z.object({ type: z.string(), items: z.optional(z.string()), custom: z.optional(z.string()) })),
  }),
);

const TEXT_FIELD = 'com.atlassian.jira.plugin.system.customfieldtypes:textfield';
const MAX_RESULTS = 50;

type Choice = { readonly id: string; readonly name: string };

type Field = Choice & { readonly type: string; readonly isOneLine?: true };

const toFields = (body: unknown): readonly Field[] =>
  readOrThrow(fields, body, 'jira fields').flatMap(({ id, name, schema }) =>
    schema === undefined
      ? []
      : [
          {
            id,
            name,
            type: schema.type === 'array' ? `${schema.items}[]` : schema.type,
            isOneLine: schema.custom === TEXT_FIELD || undefined,
          },
        ],
  );

/** Choices for forms. They are read as the current person, so Jira only returns what they may see. */
export function jiraPickers(calls: ProductCalls) {
  return {
    async findGroups(text: string, as: 'asUser' | 'asApp' = 'asUser'): Promise<readonly Choice[]> {
      const body = await calls[as](
        getJira(['groups', 'picker'], { query: text, maxResults: MAX_RESULTS, caseInsensitive: 'true' }),
      );
      return readOrThrow(groups, body, 'jira groups').groups.map(({ groupId, name }) => ({ id: groupId, name }));
    },

    async findProjects(text: string): Promise<readonly (Choice & { readonly key: string })[]> {
      const body = await calls.asUser(getJira(['project', 'search'], { query: text, maxResults: MAX_RESULTS }));
      return readOrThrow(projects, body, 'jira projects').values;
    },

    /**
     * Only available to project administrators. The id is parsed from each role's URL, because Jira doesn't return it
     * separately.
     */
    async projectRoles(projectKey: string): Promise<readonly Choice[]> {
      const body = await calls.asUser(getJira(['project', projectKey, 'role']));
      const found = Object.entries(readOrThrow(roles, body, 'jira roles'));
      return found.flatMap(([name, url]) => {
        const id = url.split('/').at(-1);
        return id === undefined || id === '' ? [] : [{ id, name }];
      });
    },

    /** Array types are written as their item type with brackets, such as `user[]`. */
    fields: async (): Promise<readonly Field[]> => toFields(await calls.asUser(getJira(['field']))),

    fieldsAsApp: async (): Promise<readonly Field[]> => toFields(await calls.asApp(getJira(['field']))),
  };
}
