import { firstSentAt } from '../../messaging/core/arrival';
import { emailCopyKey } from '../../messaging/core/keys';
import { hasFailed } from '../../messaging/core/model';
import { notificationKey } from '../../messaging/delivery/store';
import { assignmentId, offerOf } from '../core/assignment';
import type { Roster } from '../core/review';
import { askKey, bundleMessageKey, channelOfferKey } from '../notify/keys';
import type { Assignment } from '../schema/assignment-schema';
import type { RouterRun } from './run';

/** Finds out whether an expired offer had reached its person while at least half of their time was left. */
export async function checkOfferDelivery(
  { notifications, at }: RouterRun,
  assignment: Assignment,
): Promise<Roster['undelivered']> {
  const offer = offerOf(assignment);
  if (offer === undefined || at < offer.until || assignment.postponed !== undefined) return undefined;
  const ask = assignment.asks.find(({ round }) => round === offer.round);
  if (ask === undefined) return undefined;

  const record = ask.bundle ?? assignmentId(assignment.item.id);
  const message = ask.bundle === undefined ? askKey(ask) : bundleMessageKey(ask);
  const keys = [message, emailCopyKey(message), channelOfferKey(ask)].map((each) => notificationKey(record, each));
  const rows = await notifications.loadAll(keys);
  const request = rows.find(({ key }) => key === notificationKey(record, message));
  // The relay hasn't got as far as storing the message.
  if (request === undefined) return 'late';

  const halfTimeAt = (offer.at + offer.until) / 2;
  if (firstSentAt(request, rows) <= halfTimeAt) return undefined;
  return hasFailed(request) ? 'failed' : 'late';
}
