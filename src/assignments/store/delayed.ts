import { queryPages } from '../../base/ledger/paging';
import type { Ports } from '../../base/ports';
import { HOUR_MS } from '../../base/shared/durations';
import type { DelayedWork } from '../../features/health/engine';
import { ASSIGNMENT_PREFIX } from '../core/assignment';
import { assignmentCodec, type StoredAssignment } from './store';

/** The routing and the clicks that wait after a failed attempt. Their next attempt is due within an hour. */
export async function* listDelayedRouting({
  store,
  clock,
}: Pick<Ports, 'store' | 'clock'>): AsyncGenerator<readonly DelayedWork[]> {
  const range = { from: 1, to: clock.now() + HOUR_MS };
  for await (const rows of queryPages(store, { entity: 'assignment', index: 'by-due', range })) {
    yield rows.flatMap(({ key, value }) =>
      key.startsWith(ASSIGNMENT_PREFIX) ? delayedIn(assignmentCodec.parse(value)) : [],
    );
  }
}

function delayedIn({
  state: { item, postponed, holder, search, write },
  submitted = [],
}: StoredAssignment): readonly DelayedWork[] {
  const on = { kind: 'work-item', id: item.id } as const;
  const clicks = submitted.filter(({ isDelayed }) => isDelayed);
  if (clicks.length > 0) return clicks.map(({ receivedAt }) => ({ kind: 'decision', on, since: receivedAt }));
  if (postponed === undefined || postponed.isHidden || postponed.isForShare) return [];
  const isPlaced = holder !== undefined && search === undefined && write?.status !== 'owed';
  return isPlaced ? [] : [{ kind: 'routing', on, since: postponed.since }];
}
