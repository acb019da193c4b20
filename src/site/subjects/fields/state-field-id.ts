import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { createCache } from '../../../base/runtime/cache';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import { STATE_FIELD_KEY } from '../../../base/shared/fields';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Field } from '../../../clients/atlassian/jira/pickers';

/**
 * Jira gives the field "Baton approval" another ID on each site. Its name proves nothing, because an admin or another
 * environment of Baton can have a field of the same name.
 */

type CacheDeps = Pick<Ports, 'store' | 'clock'>;
export type StateFieldIdDeps = CacheDeps & Pick<Ports, 'moduleId'> & { jira: Pick<Jira, 'fetchFieldsAsApp'> };

const KEY = 'state-field';
const entry = z.object({ id: z.optional(z.string()) });
const cacheOf = (deps: CacheDeps) => createCache(deps, entry, 300 * DAY_MS);

/** Undefined if Jira has never listed the field. Baton then asks again after a minute, and hourly if the ID `isInDoubt`. */
export async function findStateFieldId(deps: StateFieldIdDeps, isInDoubt: boolean): Promise<string | undefined> {
  const knownId = await loadStateFieldId(deps);
  if (knownId !== undefined && !isInDoubt) return knownId;
  const [recent] = await cacheOf(deps).get([KEY], knownId === undefined ? MINUTE_MS : HOUR_MS);
  return recent ? recent.id : (await refreshStateFieldId(deps, await deps.jira.fetchFieldsAsApp())).id;
}

/** Jira's list leaves out a field that is on no screen, so a known ID stays if `listed` lacks it. */
export async function refreshStateFieldId(
  deps: Omit<StateFieldIdDeps, 'jira'>,
  listed: readonly Field[],
): Promise<{ readonly id: string | undefined; readonly isListed: boolean }> {
  const type = await deps.moduleId(STATE_FIELD_KEY);
  const listedId = listed.find(({ schema }) => schema.custom === type)?.id;
  const id = listedId ?? (await loadStateFieldId(deps));
  await cacheOf(deps).put([[KEY, { id }]]);
  return { id, isListed: listedId !== undefined };
}

/** Never asks Jira. */
export const loadStateFieldId = async (deps: CacheDeps): Promise<string | undefined> =>
  (await cacheOf(deps).get([KEY]))[0]?.id;
