import * as z from 'zod/mini';
import type { Clock, Store } from '../../base/ports';
import { createCache } from '../../base/runtime/cache';
import { type Answer, answered } from '../../base/shared/answer';
import { MINUTE_MS } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { normalizeText, searchKey } from '../../base/shared/names';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { SlackProfileField } from '../../clients/slack/shapes';
import { call } from '../../features/call';
import type { Managers } from '../../messaging/workspaces/managers';
import { listFieldChoices } from '../../site/subjects/fields/field-choices';
import type { FieldList } from '../../site/subjects/fields/field-list';
import { MAX_KEYS } from '../definition/check/scope';
import type { FieldOption, NamedChoice } from '../views/editor-contract';
import { PEOPLE_FIELD_TYPES } from './approver-fields';

export type EditorChoiceDeps = {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  jira: Pick<Jira, 'findGroups' | 'fetchProjectRoles' | 'findProjects'>;
  fieldList: FieldList;
  confluence: Pick<Confluence, 'listSpaces'>;
  managers: Pick<Managers, 'fields'>;
};

const MAX_SHOWN = 50;
/** Leaves out personal spaces, because a site has one per person. */
const SPACE_TYPES = ['global', 'collaboration', 'knowledge_base'];
const SPACES_KEPT_MS = 10 * MINUTE_MS;
const SPACE_KEY = /^~?[\w:-]+$/;
const cachedSpaces = z.object({ choices: z.array(z.object({ id: z.string(), name: z.string() })) });

const text = z.string().check(z.overwrite(normalizeText), z.maxLength(255, 'must be at most 255 characters'));
export const searchInput = z.object({ query: text });
const NUMBER_AND_DATE_TYPES = new Set(['number', 'date', 'datetime']);
const GROUP_TYPES = new Set(['group', 'group[]']);

const fieldsInput = z.nullish(
  z.object({ projects: z.optional(z.array(text).check(z.maxLength(MAX_KEYS))), withOthers: z.optional(z.boolean()) }),
);
const rolesInput = z.object({ project: text.check(z.minLength(1, 'must be the key of a Jira space')) });

/** Lists the options for the definition form, as the caller. Definitions refer to projects and spaces by key. */
export function createChoiceCalls({ store, clock, jira, fieldList, confluence, managers }: EditorChoiceDeps) {
  const cache = createCache({ store, clock }, cachedSpaces, SPACES_KEPT_MS);

  async function readSpaces(): Promise<z.output<typeof cachedSpaces>> {
    const lists = await Promise.all(SPACE_TYPES.map((type) => confluence.listSpaces({ type })));
    return { choices: lists.flat().map(toChoiceByKey) };
  }

  return {
    'choices/groups': call({
      access: 'shared',
      input: searchInput,
      run: async ({ query }): Promise<Answer<readonly NamedChoice[]>> => answered(await jira.findGroups(query)),
    }),

    /** Empty if the admin can't open the space, which the form then says. */
    'choices/roles': call({
      access: 'admin',
      input: rolesInput,
      run: async ({ project }): Promise<Answer<readonly NamedChoice[]>> =>
        answered((await unlessRefused(jira.fetchProjectRoles(project))) ?? []),
    }),

    /** The fields that work items in `projects` can have. `withOthers` adds the rest, so that saved ones have a name. */
    'choices/fields': call({
      access: 'shared',
      input: fieldsInput,
      async run(input): Promise<Answer<readonly FieldOption[]>> {
        const all = await listFieldChoices(fieldList, input?.projects);
        return answered(
          all
            .filter(({ uses }) => input?.withOthers || uses.length > 0)
            .map(({ id, name, type, isOneLine, uses }) => ({
              id,
              name,
              isOneLine,
              isNumber: type === 'number' || undefined,
              isNumberOrDate: NUMBER_AND_DATE_TYPES.has(type) || undefined,
              isGroup: GROUP_TYPES.has(type) || undefined,
              people: PEOPLE_FIELD_TYPES.has(type),
              uses,
            })),
        );
      },
    }),

    'choices/profile-fields': call({
      access: 'shared',
      run: async (): Promise<Answer<readonly SlackProfileField[]>> => answered(await managers.fields()),
    }),

    'choices/projects': call({
      access: 'admin',
      input: searchInput,
      run: async ({ query }): Promise<Answer<readonly NamedChoice[]>> =>
        answered((await jira.findProjects(query)).map(toChoiceByKey)),
    }),

    /** Keystrokes share one list. A space that isn't in it is found by its key. */
    'choices/spaces': call({
      access: 'admin',
      input: searchInput,
      async run({ query }, { accountId }): Promise<Answer<readonly NamedChoice[]>> {
        const wanted = searchKey(query);
        const fits = (words: string) => searchKey(words).includes(wanted);
        const { choices } = await cache.getOrLoad(`space-choices:${accountId}`, readSpaces);
        const listed = choices.filter(({ id, name }) => fits(id) || fits(name));
        const byKey = SPACE_KEY.test(query) ? (await confluence.listSpaces({ keys: query })).map(toChoiceByKey) : [];
        const others = listed.filter(({ id }) => !byKey.some((each) => each.id === id));
        return answered([...byKey, ...others].slice(0, MAX_SHOWN));
      },
    }),
  };
}

const toChoiceByKey = ({ key, name }: { readonly key: string; readonly name: string }): NamedChoice => ({
  id: key,
  name,
});
