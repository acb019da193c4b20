import * as z from 'zod/mini';
import { createCache } from '../../../base/ledger/cache';
import type { Ports } from '../../../base/ports';
import { DAY_MS, HOUR_MS } from '../../../base/shared/durations';
import { STATE_FIELD_KEY } from '../../../base/shared/fields';
import type { Jira } from '../../../clients/atlassian/jira/jira';

/**
 * Jira gives the field "Baton approval" another ID on each site. Its name proves nothing, because an admin or another
 * environment of Baton can have a field of the same name.
 */

type CacheDeps = Pick<Ports, 'store' | 'clock'>;
export type StateFieldIdDeps = CacheDeps & Pick<Ports, 'moduleId'> & { jira: Pick<Jira, 'fetchFieldsAsApp'> };

const KEY = 'state-field';
const entry = z.object({ id: z.optional(z.string()) });
const cacheOf = (deps: CacheDeps) => createCache(deps, entry, 300 * DAY_MS);

/** Undefined if Jira doesn't list the field. Then, or if the ID `isInDoubt`, Baton asks again at most hourly. */
export async function findStateFieldId(deps: StateFieldIdDeps, isInDoubt: boolean): Promise<string | undefined> {
  const knownId = isInDoubt ? undefined : await loadStateFieldId(deps);
  if (knownId !== undefined) return knownId;
  async function lookUp(): Promise<{ id?: string }> {
    const type = await deps.moduleId(STATE_FIELD_KEY);
    return { id: (await deps.jira.fetchFieldsAsApp()).find(({ schema }) => schema.custom === type)?.id };
  }
  return (await cacheOf(deps).getOrLoad(KEY, lookUp, HOUR_MS)).id;
}

/** Never asks Jira. */
export const loadStateFieldId = async (deps: CacheDeps): Promise<string | undefined> =>
  (await cacheOf(deps).get([KEY]))[0]?.id;
