import type { Clock, TaskQueue } from '../../base/ports';
import { type ApprovalId, isExternal, type PersonId, toApprovalId } from '../../base/shared/brand';
import { ConflictError, TransientError } from '../../base/shared/errors';
import { inChunks } from '../../base/shared/parallel';
import type { ErasedRow } from '../../features/module';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { Approval } from '../core/model';
import { approversTask } from '../store/tasks';
import type { ApprovalUpkeep } from './upkeep';

/** Limits for the lookups that run while the person waits, because Forge times out the call after 25 seconds. */
const INLINE = { approvals: 20, ms: 4_000 };
const PER_TASK = 10;
const PAUSE_SECONDS = 5;

type Deps = {
  clock: Clock;
  notifications: Pick<NotificationStore, 'loadOpenRequests'>;
  queue: TaskQueue;
  upkeep: Pick<ApprovalUpkeep, 'refreshApprovers'>;
};

/** After a person's delegations change, refreshes the approvers of every approval that asks that person. */
export function createDelegationChange({ clock, notifications, queue, upkeep }: Deps) {
  const queueAll = (ids: readonly ApprovalId[]): Promise<void> => queueApproverLookups(queue, ids);

  /**
   * The delegation is already saved and the lookup can be retried, so a failed lookup must not make the call look
   * refused.
   */
  async function tryRefresh(id: ApprovalId, isBulk: boolean): Promise<boolean> {
    try {
      await upkeep.refreshApprovers([id], isBulk);
      return true;
    } catch (error) {
      if (error instanceof TransientError || error instanceof ConflictError) return false;
      throw error;
    }
  }

  return async (whose: PersonId): Promise<void> => {
    const until = clock.now() + INLINE.ms;
    const ids = [...new Set((await notifications.loadOpenRequests(whose)).map(({ record }) => toApprovalId(record)))];
    await queueAll(ids.slice(INLINE.approvals));
    const first = ids.slice(0, INLINE.approvals);
    for (const [index, id] of first.entries()) {
      if (clock.now() > until || !(await tryRefresh(id, ids.length > MAX_SINGLE_MESSAGES)))
        return queueAll(first.slice(index));
    }
  };
}

/** An open approval that has lost an external approver may be stuck now, which only a lookup notices. */
export function queueLookupsAfterErasure(
  queue: TaskQueue,
  rows: readonly ErasedRow[],
  afterSeconds: number,
): Promise<void> {
  const open = rows.filter(({ entity, value }) => entity === 'approval' && asksExternal(Object(value).data?.approval));
  return queueApproverLookups(
    queue,
    open.map(({ key }) => toApprovalId(key)),
    afterSeconds,
  );
}

/** If the address was matched to an account, no seat has changed, and a lookup would store that match again. */
const asksExternal = (approval: Pick<Approval, 'status' | 'steps'> | undefined): boolean =>
  approval?.status === 'pending' && approval.steps.some(({ approvers }) => approvers.some(({ id }) => isExternal(id)));

const queueApproverLookups = (queue: TaskQueue, ids: readonly ApprovalId[], afterSeconds = 0): Promise<void> =>
  queue.pushAll(
    'commands',
    inChunks(PER_TASK, ids).map((approvers, nth) => ({
      task: approversTask.of({ type: 'approvers', approvers }),
      delaySeconds: afterSeconds + nth * PAUSE_SECONDS,
    })),
  );

export type DelegationChange = ReturnType<typeof createDelegationChange>;
