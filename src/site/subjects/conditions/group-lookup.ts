import type { Clock } from '../../../base/ports';
import { isTimeUp } from '../../../base/runtime/time-left';
import { unlessRefusedOrUnreadable } from '../../../base/shared/errors';
import { lazilyFor } from '../../../base/shared/lazily';
import { inParallel } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { type GoneValues, type ListValue, namesWithoutId, savedValuesOf } from '../core/values/list-values';

/** Looks up the groups that a condition on a group field names, in Jira's picker. */

/** The picker returns no more, so such a list may be cut. */
const FULL_PAGE = 50;
/** A condition can also name a group by its ID, which the picker doesn't search. */
const GROUP_ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

export function createGroupLookup({ jira, clock }: { jira: Pick<Jira, 'findGroups'>; clock: Clock }) {
  /** Undefined without an answer. */
  const search = lazilyFor(async (text: string): Promise<readonly ListValue[] | undefined> => {
    if (isTimeUp(clock)) return undefined;
    return await unlessRefusedOrUnreadable(jira.findGroups(text, 'asApp'));
  });

  async function find(names: readonly string[]): Promise<readonly ListValue[]> {
    const lists = await inParallel(names, async (name) => (await search(name)) ?? []);
    return savedValuesOf(names, lists.flat());
  }

  /** Undefined if Jira can't say. An ID is never gone, because the picker can't tell a deleted group from a renamed one. */
  async function fetchGone(values: readonly string[]): Promise<GoneValues | undefined> {
    const names = values.filter((value) => !GROUP_ID.test(value));
    const missing = namesWithoutId(names, await find(names));
    if (missing.length === 0) return { names: [], ids: [] };

    const lists = await inParallel(missing, (name) => search(name));
    const areComplete = lists.every((list) => list !== undefined && list.length < FULL_PAGE);
    // Every site has groups. If Jira shows Baton none, a missing one proves nothing.
    const seesGroups = ((await search('')) ?? []).length > 0;
    return areComplete && seesGroups ? { names: missing, ids: [] } : undefined;
  }

  return { find, fetchGone };
}
