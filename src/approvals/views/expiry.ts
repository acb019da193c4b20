import type { Instant } from '../../base/shared/brand';
import { type Approval, REMINDER_INTERVAL_MS } from '../core/model';

/** When a view of these approvals will change although their records may not. Undefined if it won't. */
export function viewExpiryOf(approvals: readonly Approval[], at: Instant): Instant | undefined {
  const ahead = approvals.flatMap(timesOf).flatMap((each) => (each !== undefined && each > at ? [each] : []));
  return ahead.length === 0 ? undefined : Math.min(...ahead);
}

function timesOf(approval: Approval): readonly (Instant | undefined)[] {
  if (approval.status !== 'pending') return [approval.settled ? undefined : approval.finalAt, approval.validUntil];
  return approval.steps.flatMap((step) =>
    step.status === 'open'
      ? [
          step.clock?.dueAt,
          step.remindedAt && step.remindedAt + REMINDER_INTERVAL_MS,
          ...step.approvers.flatMap(({ delegates }) => delegates.map(({ until }) => until)),
        ]
      : [],
  );
}
