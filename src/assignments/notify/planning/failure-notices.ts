import type { AccountId } from '../../../base/shared/brand';
import { detailsOf } from '../../../messaging/core/failure';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import { leadsOf } from '../../core/assignment';
import type { Routing } from '../../schema/assignment-schema';
import { notReachedKey } from '../keys';

type Leads = Pick<Routing, 'lead' | 'standIns'> | undefined;

/** Notifies the leads that a message about work didn't reach a person. */
export function planFailureNotices(routings: readonly Leads[], failed: Notification): readonly PlannedNotification[] {
  if (failed.kind !== 'request' || !(failed.asks || failed.topic === 'assigned')) return [];
  const leads = new Set(routings.flatMap((each) => leadsToNotify(each, failed)));
  return [...leads].map((to) => notReachedKey(to, detailsOf(failed)));
}

/** If the only stand-in wasn't reached, the lead is told despite their absence, because no one else knows. */
function leadsToNotify(routing: Leads, { recipient }: Notification): readonly AccountId[] {
  const others = leadsOf(routing).filter((id) => id !== recipient);
  return others.length > 0 || routing === undefined ? others : [routing.lead];
}
