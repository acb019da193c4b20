import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { VoidReason } from '../../../base/shared/text/closed-states';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { isSubjectGone, isTrial } from '../../core/approval';
import { outdates } from '../../core/content/outdated';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { COMMENTS_WRITE } from '../keys';
import { mayChangeHeading } from './event-rules';

type TimedEvent = { readonly at?: Instant; readonly event: ApprovalEvent };

type Cause = {
  applies(approval: Approval): boolean;
  beginsWith(entry: TimedEvent, approval: Approval): boolean;
};

/** An event is stored a moment after the time that it leaves in the record. */
const STORING_MS = MINUTE_MS;

const CAUSES: Record<VoidReason, Cause> = {
  outdated: {
    applies: ({ outdatedAt }) => outdatedAt !== undefined,
    beginsWith: ({ event, at = 0 }, { outdatedAt = 0 }) => outdates(event) && at - outdatedAt < STORING_MS,
  },
  lapsed: {
    applies: (approval) => approval.status === 'approved' && approval.validity === 'lapsed',
    beginsWith: ({ event }) => event.type === 'approval.lapsed',
  },
  overruled: {
    applies: ({ listing }) => listing?.setAside === 'overruled',
    beginsWith: ({ event }) => event.type === 'line.changed' && event.isOverruled === true,
  },
};

const NOTHING: NotificationPlan = { created: [], updated: [] };

/**
 * Plans the write that keeps Baton's comments true when a final approval stops counting, or counts again. Only those two
 * moments create it, so an approval that had stopped counting before it had such a write gets no comment.
 */
export function planVoidComments(approval: Approval, events: readonly TimedEvent[]): NotificationPlan {
  if (approval.status !== 'approved' || !approval.settled || isTrial(approval) || isSubjectGone(approval))
    return NOTHING;
  // The outcome's comment has yet to be posted, and shows the present state then. No action follows a void outcome.
  if (events.some(({ event }) => event.type === 'approval.settled')) return NOTHING;
  // The renewal's comments speak for the series.
  if (approval.listing?.isRenewed) return NOTHING;

  const isFurtherEdit = (entry: TimedEvent): boolean =>
    outdates(entry.event) && !CAUSES.outdated.beginsWith(entry, approval);
  if (!events.some((entry) => mayChangeHeading(approval, entry.event) && !isFurtherEdit(entry))) return NOTHING;

  const hasEarlierCause = Object.values(CAUSES).some(
    (cause) => cause.applies(approval) && !events.some((entry) => cause.beginsWith(entry, approval)),
  );
  return hasEarlierCause ? { created: [], updated: [COMMENTS_WRITE] } : { created: [COMMENTS_WRITE], updated: [] };
}
