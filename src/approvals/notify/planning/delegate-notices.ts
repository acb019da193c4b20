import { inParallel, inSequence } from '../../../base/shared/parallel';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import type { Delegations } from '../../../site/people/delegations';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { addressIgnoredKey, eventNoticeKey } from '../keys';
import type { NumberedEvent } from './plan';

/** Tells a person that an admin has named a delegate for them, the first time that this delegate can decide. */
export async function claimDelegateNotices(
  plan: NotificationPlan,
  { id, steps }: Approval,
  events: readonly NumberedEvent[],
  delegations: Pick<Delegations, 'claimDelegateNotice'>,
): Promise<NotificationPlan> {
  const candidates = events.flatMap(({ sequence, event }) => {
    if (event.type !== 'step.staffed') return [];
    return (steps[event.step]?.approvers ?? []).flatMap(({ id: recipient, delegates }) => {
      const namedByAdmin = delegates.flatMap((delegate) => (delegate.enteredBy === undefined ? [] : [delegate.id]));
      return namedByAdmin.length === 0 ? [] : [{ step: event.step, recipient, sequence, namedByAdmin }];
    });
  });
  // One at a time, because two events can compete for the same claim.
  const notices = await inSequence(candidates, async ({ namedByAdmin, ...row }): Promise<PlannedNotification[]> => {
    const isFirst = await delegations.claimDelegateNotice(row.recipient, `${id}#${row.sequence}`, namedByAdmin);
    return isFirst ? [eventNoticeKey('delegate-named', row)] : [];
  });
  return { ...plan, created: [...plan.created, ...notices.flat()] };
}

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
  const notices = await inParallel([...recipients], async (recipient): Promise<PlannedNotification[]> => {
    const isFirst = await delegations.claimAddressNotice(recipient, id);
    return isFirst ? [addressIgnoredKey(recipient)] : [];
  });
  return { ...plan, created: [...plan.created, ...notices.flat()] };
}
