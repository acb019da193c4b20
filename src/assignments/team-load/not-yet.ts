import type { AccountId } from '../../base/shared/brand';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { deferralOf, subjectOf } from '../core/assignment';
import { toView } from '../panel/view';
import type { SettingsDeps } from '../settings/deps';
import type { AssignmentQueries } from '../store/store';
import type { LoadView, WaitingItem } from './contract';

type Deps = Pick<SettingsDeps, 'clock' | 'routingRights' | 'isLicensed'> & {
  jira: Pick<Jira, 'fetchWorkItemsAsUser'>;
  queries: Pick<AssignmentQueries, 'countNotYet'>;
};

/** Each work item costs a REST point. */
const MAX_LISTED = 25;

/** Counts all work that a "not yet" rule holds back from a pool, and lists the oldest that the viewer can open. */
export async function fetchNotYet(deps: Deps, viewer: AccountId, pool: string): Promise<LoadView['notYet']> {
  const counted = await deps.queries.countNotYet(pool);
  if (counted === undefined) return undefined;
  const { found, ...tally } = counted;
  const at = deps.clock.now();
  const oldest = found
    .flatMap(({ state }) => {
      const deferred = deferralOf(state);
      return deferred === undefined ? [] : [{ state, ageMs: at - deferred.at }];
    })
    .sort((a, b) => b.ageMs - a.ageMs)
    .slice(0, MAX_LISTED);
  const ids = oldest.map(({ state }) => state.item.id);
  const [visible, isAdmin, isLicensed] = await Promise.all([
    deps.jira.fetchWorkItemsAsUser(ids, ['summary']),
    deps.routingRights.isAdmin(),
    deps.isLicensed(),
  ]);
  const reading = { actor: { by: viewer, isAdmin }, at, resolved: undefined, isLicensed };
  const items = oldest.flatMap(({ state, ageMs }): readonly WaitingItem[] => {
    const { id, key, title, url } = subjectOf(state);
    return visible.some((each) => each.id === id) ? [{ id, key, title, url, ageMs, view: toView(state, reading) }] : [];
  });
  return { ...tally, items };
}
