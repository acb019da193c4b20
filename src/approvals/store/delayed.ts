import type { Ports } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import { withoutNewer } from '../../base/shared/newer-rows';
import type { DelayedWork } from '../../features/health/engine';
import { approvalCodec } from './store';

/** The stored decisions whose check has failed at least once. */
export async function* listDelayedDecisions({
  store,
  clock,
}: Pick<Ports, 'store' | 'clock'>): AsyncGenerator<readonly DelayedWork[]> {
  for await (const rows of queryPages(store, {
    entity: 'approval',
    index: 'by-owed',
    // The index has the time of a record's oldest waiting click or event, and 0 if nothing waits.
    range: { from: 1, to: clock.now() },
  })) {
    const records = withoutNewer(rows, ({ value }) => approvalCodec.parse(value));
    yield records.flatMap(({ state, submitted = [] }) => {
      return submitted
        .filter(({ isDelayed, command }) => isDelayed && command.type === 'decide')
        .map(({ receivedAt }): DelayedWork => ({ kind: 'decision', on: state.subject, since: receivedAt }));
    });
  }
}
