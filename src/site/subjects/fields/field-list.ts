import * as z from 'zod/mini';
import { createCache } from '../../../base/ledger/cache';
import { DAY_MS } from '../../../base/shared/durations';
import { lazily, lazilyFor } from '../../../base/shared/lazily';
import { nameKey } from '../../../base/shared/names';
import { inParallel } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Field } from '../../../clients/atlassian/jira/pickers';
import type { FoundSpace } from '../core/spaces';

type Deps = Parameters<typeof createCache>[0] & {
  jira: Pick<Jira, 'fetchFields' | 'fetchProject' | 'fetchProjectsById'>;
};

/** A draft or an imported file has only the key. */
export type SpaceName = { readonly key: string; readonly id?: string };

/** `ownIn` has the IDs of all spaces that own a field of this name. */
export type ListedField = Field & { readonly ownIn: readonly string[] };

/** The fields that the current person can see, and the spaces that own some of them. */
export type FieldList = {
  fetchAll(): Promise<ReadonlyMap<string, ListedField>>;
  /** Looks up the spaces that have no ID. Has undefined for one that is deleted or hidden from Baton. */
  findSpaces(spaces: readonly SpaceName[]): Promise<readonly (FoundSpace | undefined)[]>;
  /** The keys of spaces by their IDs. They can be a day old, so they are only for display. */
  fetchSpaceKeys(ids: readonly string[]): Promise<ReadonlyMap<string, string>>;
};

const MAX_CONCURRENT = 4;
const KEYS = 'field-spaces';
/** An empty key means that Baton can't see the space. */
const spaceKeys = z.object({ keys: z.record(z.string(), z.string()) });

export function createFieldList({ jira, ...ports }: Deps): FieldList {
  const cache = createCache(ports, spaceKeys, DAY_MS);
  const findSpace = lazilyFor((key: string) => jira.fetchProject(key));
  return {
    fetchAll: lazily(async () => {
      const fields = await jira.fetchFields();
      const owners = new Map(fields.map(({ name }): [string, string[]] => [nameKey(name), []]));
      for (const { name, space } of fields) if (space !== undefined) owners.get(nameKey(name))?.push(space);
      return new Map(fields.map((each) => [each.id, { ...each, ownIn: owners.get(nameKey(each.name)) ?? [] }]));
    }),
    findSpaces: (spaces) =>
      inParallel(MAX_CONCURRENT, spaces, async ({ id, key }) => (id ? { id, key } : findSpace(key))),
    async fetchSpaceKeys(ids) {
      if (ids.length === 0) return new Map();
      // Each space costs a REST point, and a site can have hundreds with their own fields.
      const keys = { ...(await cache.get([KEYS]))[0]?.keys };
      const missing = [...new Set(ids)].filter((id) => keys[id] === undefined);
      for (const id of missing) keys[id] = '';
      for (const { id, key } of await jira.fetchProjectsById(missing)) keys[id] = key;
      if (missing.length > 0) await cache.put([[KEYS, { keys }]]);
      return new Map(Object.entries(keys).filter(([, key]) => key !== ''));
    },
  };
}
