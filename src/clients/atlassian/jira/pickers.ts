import * as z from 'zod/mini';
import { readableEntries, readableMembers } from '../../../base/outside-lists';
import { PermanentError } from '../../../base/shared/errors';
import { type FieldSchema, schemaName } from '../../../base/shared/fields';
import { inChunks, inParallel } from '../../../base/shared/parallel';
import { readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls } from '../calls';

const groups = z.object({ groups: readableEntries(z.object({ groupId: z.string(), name: z.string() })) });
const projects = z.object({ values: readableEntries(z.object({ id: z.string(), key: z.string(), name: z.string() })) });
const roles = readableMembers(z.string());
export const fieldSchema = z.object({
  type: z.string(),
  items: z.optional(z.string()),
  custom: z.optional(z.string()),
});
const fields = readableEntries(
  z.object({
    id: z.string(),
    name: z.string(),
    schema: z.catch(z.optional(fieldSchema), undefined),
    scope: z.nullish(z.object({ project: z.nullish(z.object({ id: z.string() })) })),
  }),
);

const TEXT_FIELD = 'com.atlassian.jira.plugin.system.customfieldtypes:textfield';
const MAX_RESULTS = 50;

type Choice = { readonly id: string; readonly name: string };

export type Field = Choice & {
  readonly schema: FieldSchema;
  /** The `schemaName`, such as `user[]`. */
  readonly type: string;
  readonly isOneLine?: true;
  /** The ID of the team-managed space that owns the field. No other space can have it. */
  readonly space?: string;
};

/** Jira lists some system fields, such as the parent, without a schema. */
const toFields = (body: unknown): readonly Field[] =>
  readOrThrow(fields, body, 'jira fields').map(({ id, name, schema = { type: 'any' }, scope }) => ({
    id,
    name,
    schema,
    type: schemaName(schema),
    isOneLine: schema.custom === TEXT_FIELD || undefined,
    space: scope?.project?.id,
  }));

/** The id is parsed from each role's URL, because Jira doesn't return it separately. */
export const toRoles = (body: unknown): readonly Choice[] =>
  Object.entries(readOrThrow(roles, body, 'jira roles')).flatMap(([name, url]) => {
    const id = url.split('/').at(-1);
    return id === undefined || id === '' ? [] : [{ id, name }];
  });

/** Jira's specification says that a search without matches gets 404. */
export async function searchProjects(
  send: ProductCalls['asApp'],
  query: Parameters<typeof getJira>[1],
): Promise<unknown> {
  try {
    return await send(getJira(['project', 'search'], query));
  } catch (error) {
    if (error instanceof PermanentError && error.code === 'jira-404') return { values: [], total: 0 };
    throw error;
  }
}

/** Choices for forms. They are read as the current person, so Jira only returns what they may see. */
export function jiraPickers(calls: ProductCalls) {
  /** Reads as the app, and leaves out the spaces that are archived, or hidden from it. */
  async function fetchProjects(
    parameter: 'id' | 'keys',
    values: readonly string[],
  ): Promise<readonly (Choice & { readonly key: string })[]> {
    const pages = await inParallel(inChunks(MAX_RESULTS, values), (some) =>
      searchProjects(calls.asApp, { [parameter]: some }),
    );
    return pages.flatMap((body) => readOrThrow(projects, body, 'jira projects').values);
  }

  return {
    async findGroups(text: string, as: 'asUser' | 'asApp' = 'asUser'): Promise<readonly Choice[]> {
      const body = await calls[as](
        getJira(['groups', 'picker'], { query: text, maxResults: MAX_RESULTS, caseInsensitive: 'true' }),
      );
      return readOrThrow(groups, body, 'jira groups').groups.map(({ groupId, name }) => ({ id: groupId, name }));
    },

    async findProjects(text: string): Promise<readonly (Choice & { readonly key: string })[]> {
      const body = await searchProjects(calls.asUser, { query: text, maxResults: MAX_RESULTS });
      return readOrThrow(projects, body, 'jira projects').values;
    },

    /** Only available to project administrators. */
    async fetchProjectRoles(projectKey: string): Promise<readonly Choice[]> {
      return toRoles(await calls.asUser(getJira(['project', projectKey, 'role'])));
    },

    fetchProjectsById: (ids: readonly string[]) => fetchProjects('id', ids),

    /** May miss a space whose key has changed. */
    fetchProjectsByKey: (keys: readonly string[]) => fetchProjects('keys', keys),

    fetchFields: async (): Promise<readonly Field[]> => toFields(await calls.asUser(getJira(['field']))),

    fetchFieldsAsApp: async (): Promise<readonly Field[]> => toFields(await calls.asApp(getJira(['field']))),
  };
}
