import type { Instant } from '../../base/shared/brand';
import { type Approval, REMINDER_INTERVAL_MS } from '../core/model';

/** When a view of these approvals will change although their records may not. Undefined if it won't. */
export function viewExpiryOf(approvals: readonly Approval[], at: Instant): Instant | undefined {
  const futureTimes = approvals
    .flatMap(changeTimesOf)
    .flatMap((time) => (time !== undefined && time > at ? [time] : []));
  return futureTimes.length === 0 ? undefined : Math.min(...futureTimes);
}

function changeTimesOf(approval: Approval): readonly (Instant | undefined)[] {
  if (approval.status !== 'pending') return [approval.settled ? undefined : approval.finalAt, approval.validUntil];
  return approval.steps.flatMap((step) => {
    if (step.status !== 'open') return [];
    const mayRemindAgainAt = step.remindedAt && step.remindedAt + REMINDER_INTERVAL_MS;
    const delegationEnds = step.approvers.flatMap(({ delegates }) => delegates.map(({ until }) => until));
    return [step.clock?.dueAt, mayRemindAgainAt, ...delegationEnds];
  });
}
