import type { Host } from '../../base/ports';
import { createRecords } from '../../base/runtime/record';
import type { Instant } from '../../base/shared/brand';
import { NEVER } from '../../base/time/instant';
import { createBundles, currentMembers, membersAt } from '../slack/bundles/bundles';
import { scheduleCodec } from '../store/schedule-store';
import { createAssignmentQueries } from '../store/store';

/**
 * Tells retention when a record closed, which is when its notifications start to age. `NEVER` keeps them, because the
 * record is still open or has events to relay. 0 means that only their own age counts.
 */

/** The time at which the last of these assignments closed. */
export async function loadAssignmentsCloseTime({ store }: Host, ids: readonly string[]): Promise<Instant> {
  const stored = await createAssignmentQueries(store).loadMany(ids);
  const closeTimes = stored.map(({ state, outbox }) => (outbox.length > 0 ? NEVER : (state.closed?.at ?? NEVER)));
  return Math.max(0, ...closeTimes);
}

export async function loadBundleCloseTime(host: Host, id: string): Promise<Instant> {
  const stored = await createBundles(host).records.load(id);
  if (stored === undefined) return 0;
  const { state, outbox } = stored;
  if (outbox.length > 0 || currentMembers(state).length > 0) return NEVER;
  const ended = membersAt(state, 'ended').map((member) => member.id);
  return loadAssignmentsCloseTime(host, ended);
}

/**
 * A schedule never closes, so the age of its notifications is measured from their creation. They are kept as long as
 * the schedule has events to relay.
 */
export async function loadScheduleCloseTime({ store, clock }: Host, id: string): Promise<Instant> {
  const stored = await createRecords({ store, clock, codec: scheduleCodec }).load(id);
  return stored?.outbox.length ? NEVER : 0;
}
