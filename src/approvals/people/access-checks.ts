import type * as z from 'zod/mini';
import { queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { loadRequests, recheckAccess } from '../../messaging/delivery/hiding/lost-access';
import type { ApprovalServices } from '../services';
import { accessCheckTask } from '../store/tasks';

type Deps = Pick<ApprovalServices, 'store' | 'clock' | 'queue' | 'log' | 'notifications' | 'delivery'>;

/** A step can have a thousand approvers, and a task has less than a minute. */
const APPROVERS_PER_TASK = 50;

/** Checks that the awaited approvers can still open the subject. Delivery then sends or resolves the notices. */
export async function checkApproversAccess(deps: Deps, task: z.output<typeof accessCheckTask.schema>): Promise<void> {
  const { approval: record, from = 0, isOnlyForLost } = task;
  const snapshot = await deps.delivery.loadSnapshot(record);
  if (snapshot === undefined) return;
  const awaited = snapshot.awaitedAccess?.requests() ?? [];
  const end = from + APPROVERS_PER_TASK;

  const requests = await loadRequests(deps, snapshot, awaited.slice(from, end));
  const toCheck = isOnlyForLost ? requests.filter(({ isAccessLost }) => isAccessLost) : requests;
  const rows = (await recheckAccess(deps, snapshot, toCheck)).map(({ key }) => key);
  if (rows.length > 0) await deps.delivery.runTask({ record, rows });
  if (end < awaited.length) await queueKeptTask(deps, accessCheckTask.of({ ...task, from: end }));
}
