import * as z from 'zod/mini';
import { createCache } from '../../../base/runtime/cache';
import { DAY_MS } from '../../../base/shared/durations';
import { lazily, lazilyForEach } from '../../../base/shared/lazily';
import { nameKey } from '../../../base/shared/names';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Field } from '../../../clients/atlassian/jira/pickers';
import { confirmDeletedFields } from '../conditions/deleted-fields';
import type { FoundSpace } from '../core/spaces';
import { type BulkSpaceClients, findSpaces, type SpaceQuery } from '../reading/find-spaces';

type Deps = Parameters<typeof createCache>[0] &
  BulkSpaceClients & {
    jira: Pick<Jira, 'fetchFields' | 'fetchQueryErrors'>;
  };

/** A draft or an imported file has only the key. */
export type SpaceName = { readonly key: string; readonly id?: string };

/**
 * A field belongs either to the whole site, or to the team-managed space in `space`, so several can share a name.
 * `ownIn` has the IDs of all spaces that have their own field of this name.
 */
export type ListedField = Field & { readonly ownIn: readonly string[] };

/** The fields that the current person can see, and the spaces that own some of them. */
export type FieldList = {
  fetchAll(): Promise<ReadonlyMap<string, ListedField>>;
  /** Of the custom fields that `fetchAll` lacks, returns those that are deleted, or hidden from the person. */
  confirmDeleted(unlistedIds: readonly string[]): Promise<readonly string[]>;
  /** Looks up the spaces that have no ID. Has undefined for one that is deleted or hidden from Baton. */
  findSpaces(spaces: readonly SpaceName[]): Promise<readonly (FoundSpace | undefined)[]>;
  /** The keys of spaces by their IDs. They can be a day old, so they are only for display. */
  fetchSpaceKeys(ids: readonly string[]): Promise<ReadonlyMap<string, string>>;
};

const CACHE_KEY = 'field-spaces';
/** Cached as the key of a space that Baton can't see, so that it isn't requested again. */
const HIDDEN = '';
const spaceKeys = z.object({ keys: z.record(z.string(), z.string()) });

/** Jira takes an ID in place of a key. */
const toSpaceQuery = (value: string): SpaceQuery => ({
  kind: 'work-item',
  by: /^\d+$/.test(value) ? 'id' : 'key',
  value,
});

export function createFieldList({ jira, confluence, ...ports }: Deps): FieldList {
  const cache = createCache(ports, spaceKeys, DAY_MS);
  const findByKeys = lazilyForEach((keys: readonly string[]) =>
    findSpaces({ jira, confluence }, keys.map(toSpaceQuery)),
  );
  return {
    fetchAll: lazily(async () => {
      const fields = await jira.fetchFields();
      const spaceIdsByFieldName = new Map(fields.map(({ name }): [string, string[]] => [nameKey(name), []]));
      for (const { name, space } of fields)
        if (space !== undefined) spaceIdsByFieldName.get(nameKey(name))?.push(space);
      return new Map(
        fields.map((field) => [field.id, { ...field, ownIn: spaceIdsByFieldName.get(nameKey(field.name)) ?? [] }]),
      );
    }),
    confirmDeleted: (unlistedIds) => confirmDeletedFields(jira, unlistedIds, 'asUser'),
    async findSpaces(spaces) {
      const keys = spaces.flatMap(({ id, key }) => (id ? [] : [key]));
      const found = await findByKeys(keys);
      return spaces.map(({ id, key }) => (id ? { id, key } : found[keys.indexOf(key)]));
    },
    async fetchSpaceKeys(ids) {
      if (ids.length === 0) return new Map();
      // Each space costs a REST point, and a site can have hundreds with their own fields.
      const [cached] = await cache.get([CACHE_KEY]);
      const keys = { ...cached?.keys };
      const missing = [...new Set(ids)].filter((id) => keys[id] === undefined);
      for (const id of missing) keys[id] = HIDDEN;
      for (const { id, key } of await jira.fetchProjectsById(missing)) keys[id] = key;
      if (missing.length > 0) await cache.put([[CACHE_KEY, { keys }]]);
      return new Map(Object.entries(keys).filter(([, key]) => key !== HIDDEN));
    },
  };
}
