import { inParallel } from '../../../base/shared/parallel';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import type { Delegations } from '../../../site/people/delegations';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { addressIgnoredKey } from '../keys';

const MAX_CONCURRENT = 4;

/**
 * Tells an approver that their delegation to an email address was ignored, because no admin has named that address in
 * this approval. The first affected approval claims the notice, so that later ones don't repeat it.
 */
export async function claimAddressNotices(
  plan: NotificationPlan,
  { id, steps }: Approval,
  events: readonly { readonly event: ApprovalEvent }[],
  delegations: Pick<Delegations, 'claimAddressNotice'>,
): Promise<NotificationPlan> {
  const approvers = events.flatMap(({ event }) =>
    event.type === 'step.staffed' ? (steps[event.step]?.approvers ?? []) : [],
  );
  const recipients = new Set(approvers.filter((approver) => approver.addressIgnored).map((approver) => approver.id));
  const notices = await inParallel(
    MAX_CONCURRENT,
    [...recipients],
    async (recipient): Promise<PlannedNotification[]> => {
      const isFirst = await delegations.claimAddressNotice(recipient, id);
      return isFirst ? [addressIgnoredKey(recipient)] : [];
    },
  );
  return { ...plan, created: [...plan.created, ...notices.flat()] };
}
