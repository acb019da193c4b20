import type { Store, TaskQueue } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { ownTopicOf } from '../../messaging/core/model';
import { loadStateNotices } from '../../messaging/delivery/sending/state-notices';
import { type NotificationStore, notificationKey } from '../../messaging/delivery/store';
import type { Profiles } from '../../site/people/profiles';
import type { Approval } from '../core/model';
import { accessCheckTask } from '../store/tasks';

type Deps = {
  store: Pick<Store, 'getMany'>;
  queue: Pick<TaskQueue, 'push'>;
  notifications: Pick<NotificationStore, 'loadAll'>;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  workspaceMaintenance: { contacts(): Promise<{ readonly accounts: readonly AccountId[] }> };
};

export type FaultHandover = ReturnType<typeof createFaultHandover>;

/**
 * A fault of delivery, such as an approver without access, is no turn: only its notice knows of it. So the check of
 * turns doesn't find out that its reader has left, and this runs with a step's daily lookup instead.
 */
export function createFaultHandover(deps: Deps) {
  const { queue, profiles, workspaceMaintenance } = deps;
  const contacts = async () => (await workspaceMaintenance.contacts()).accounts;

  async function passOn(approval: Approval): Promise<void> {
    const stored = await loadStateNotices(deps, approval.id);
    if (stored.every(({ isResolved }) => isResolved)) return;
    // No event says that an approver has access again either.
    if (stored.some((notice) => ownTopicOf(notice) === 'approver-no-access' && !notice.isResolved)) {
      const task = accessCheckTask.of({ type: 'check-approver-access', approval: approval.id, isOnlyForLost: true });
      await queue.push('commands', task);
    }
    const { planFaultHandover } = await import('./planning/forwarding');
    const notices = await planFaultHandover({ profiles, contacts }, approval, stored);
    const planned = notices.filter((notice) => !stored.some(({ key }) => key === notificationKey(approval.id, notice)));
    if (planned.length > 0) await queue.push('delivery', { record: approval.id, planned });
  }

  return { passOn };
}
