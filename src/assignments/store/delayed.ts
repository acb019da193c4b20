import type { Ports } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import { HOUR_MS } from '../../base/shared/durations';
import { withoutNewer } from '../../base/shared/newer-rows';
import type { DelayedWork } from '../../features/health/engine';
import { ASSIGNMENT_PREFIX } from '../core/assignment';
import { IMMEDIATELY } from '../core/waiting/due';
import { assignmentCodec, type StoredAssignment } from './store';

/** Lists for Health the routing and the clicks that wait after a failed attempt. Their retry is due within an hour. */
export async function* listDelayedRouting({
  store,
  clock,
}: Pick<Ports, 'store' | 'clock'>): AsyncGenerator<readonly DelayedWork[]> {
  const range = { from: IMMEDIATELY, to: clock.now() + HOUR_MS };
  for await (const rows of queryPages(store, { entity: 'assignment', index: 'by-due', range })) {
    const assignments = rows.filter(({ key }) => key.startsWith(ASSIGNMENT_PREFIX));
    yield withoutNewer(assignments, ({ value }) => assignmentCodec.parse(value)).flatMap(delayedIn);
  }
}

function delayedIn({
  state: { item, postponed, holder, search, write },
  submitted = [],
}: StoredAssignment): readonly DelayedWork[] {
  const on = { kind: 'work-item', id: item.id } as const;
  const delayedClicks = submitted.filter(({ isDelayed }) => isDelayed);
  if (delayedClicks.length > 0)
    return delayedClicks.map(({ receivedAt }) => ({ kind: 'decision', on, since: receivedAt }));
  // Work that is hidden from Baton, or waits for the site's share of REST points, is postponed without having failed.
  if (postponed === undefined || postponed.isHidden || postponed.isForShare) return [];
  const isAssignedInJira = holder !== undefined && search === undefined && write?.status !== 'owed';
  return isAssignedInJira ? [] : [{ kind: 'routing', on, since: postponed.since }];
}
