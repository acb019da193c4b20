import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { auditKey } from '../../../base/runtime/audit';
import { keyPart, retryOnConflict, writeNext } from '../../../base/runtime/document';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { readOrThrow } from '../../../base/shared/parse';
import type { PlannedNotification } from '../../../messaging/core/model';
import { leadsOf } from '../../core/assignment';
import type { Tables } from '../../definition/tables';
import type { Assignment } from '../../schema/assignment-schema';
import type { AssignmentEvent } from '../../schema/event-schema';
import type { StoredAssignment } from '../../store/store';
import { eventNoticeKey } from '../keys';
import type { AssignmentNotice } from '../notices';
import { noteRefusalNotice, noteRefusedAssignee } from '../refused-assignees';
import type { Events } from './plan';

export type ForbiddenNoticeDeps = Pick<Ports, 'store' | 'clock'> & { tables: Pick<Tables, 'loadSpace'> };

const leaseSchema = z.optional(
  z.object({
    version: z.number(),
    data: z.object({ v: z.literal(1), until: z.number(), event: z.string(), endedAt: z.optional(z.number()) }),
  }),
);

/**
 * Tells the lead and the person who saved the table that Baton can't assign or open a work item. Each of the two notices
 * is sent at most once a day per space, unless Baton has been able to assign in between.
 */
export async function claimForbiddenNotices(
  deps: ForbiddenNoticeDeps,
  stored: StoredAssignment,
  events: Events,
): Promise<readonly PlannedNotification[]> {
  const { id, state } = stored;
  const { space } = state.item;
  const rows: PlannedNotification[] = [];
  for (const { sequence, event } of events) {
    const topic = topicOf(event, state);
    if (topic === undefined) continue;
    const endedAt = topic === 'forbidden' ? await noteRefusedAssignee(deps, stored) : 0;
    const claim = { event: auditKey(id, sequence), endedAt };
    const readers = new Set([...leadsOf(state.routing), (await deps.tables.loadSpace(space))?.savedBy]);
    for (const to of [...readers].filter((each) => each !== undefined)) {
      const isFirstToday = await claimDailyLease(deps, `${topic}:${space}:${keyPart(to)}`, claim);
      if (isFirstToday) rows.push(eventNoticeKey(topic, to, sequence));
    }
  }
  if (rows.some(({ topic }) => topic === 'forbidden')) await noteRefusalNotice(deps, stored);
  return rows;
}

function topicOf(event: AssignmentEvent, { postponed }: Assignment): AssignmentNotice['topic'] | undefined {
  if (event.type === 'assignment.forbidden') return 'forbidden';
  const isHidden = event.type === 'assignment.withdrawn' && event.because === 'hidden' && postponed?.isHidden;
  return isHidden ? 'cannot-browse' : undefined;
}

/**
 * The first event claims the lease for a day. If that same event is relayed again, its claim succeeds again. `endedAt`
 * is when the problem last ended, which also ends a lease that was claimed before then.
 */
const claimDailyLease = (
  { store, clock }: ForbiddenNoticeDeps,
  key: string,
  { event, endedAt }: { event: string; endedAt: Instant },
): Promise<boolean> =>
  retryOnConflict(key, async () => {
    const lease = readOrThrow(leaseSchema, await store.getEntity('lease', key), 'lease');
    const isHeld = lease !== undefined && clock.now() < lease.data.until && (lease.data.endedAt ?? 0) >= endedAt;
    if (isHeld) return lease.data.event === event;
    const data = { v: 1, until: clock.now() + DAY_MS, event, endedAt };
    const isWritten = await writeNext(store, { entity: 'lease', key, version: lease?.version ?? 0 }, { data });
    // Undefined makes `retryOnConflict` try again.
    return isWritten ? true : undefined;
  });
