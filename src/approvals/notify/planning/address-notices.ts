import { inParallel } from '../../../base/shared/parallel';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import type { Delegations } from '../../../site/people/delegations';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { addressIgnoredKey } from '../keys';

const MAX_CONCURRENT = 4;

/**
 * Tells a person that their delegation to an email address was ignored. Only the first affected approval sends this
 * notice.
 */
export async function claimAddressNotices(
  plan: NotificationPlan,
  { id, steps }: Approval,
  events: readonly { readonly event: ApprovalEvent }[],
  delegations: Pick<Delegations, 'claimAddressNotice'>,
): Promise<NotificationPlan> {
  const staffed = events.flatMap(({ event }) =>
    event.type === 'step.staffed' ? (steps[event.step]?.approvers ?? []) : [],
  );
  const owners = new Set(staffed.filter((each) => each.addressIgnored).map((each) => each.id));
  const notices = await inParallel(MAX_CONCURRENT, [...owners], async (recipient): Promise<PlannedNotification[]> => {
    const isFirst = await delegations.claimAddressNotice(recipient, id);
    return isFirst ? [addressIgnoredKey(recipient)] : [];
  });
  return { ...plan, created: [...plan.created, ...notices.flat()] };
}
