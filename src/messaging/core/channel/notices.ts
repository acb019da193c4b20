import { type Delivery, deliveryFor, IN_SHADOW, type Site } from '../delivery';
import type { DeliveryProgress, Notification } from '../model';

/**
 * Addresses a notice to its channel. The channel's settings are checked before each attempt, because the notice may have
 * waited. Unlike a request, it never turns into direct messages.
 */
export function withNoticeChannel(row: Notification, target: Omit<Delivery, 'mode'>, site: Site): Notification {
  const { channel, workspace = site.workspaces[0]?.team } = target;
  // History names the channel even if nothing is posted there.
  const slack = row.slack ?? (workspace && channel && { team: workspace, channel });
  const addressed = slack === row.slack ? row : { ...row, slack };
  if (row.progress.status !== 'pending' || row.progress.fallback !== undefined) return addressed;

  const progress = progressIfUnusable({ mode: 'channel', workspace: slack?.team, channel }, site);
  return progress === undefined ? addressed : { ...addressed, progress };
}

/** An admin's choice suppresses the notice. A lost connection is a failure, so that it can be sent again. */
function progressIfUnusable(delivery: Delivery, site: Site): DeliveryProgress | undefined {
  const destination = deliveryFor(delivery, site);
  if (destination.mode === 'direct') return { status: 'suppressed', reason: 'email-site' };
  if (destination.place.ok) return undefined;

  const reason = destination.place.error;
  // The text is still to be recorded for History.
  if (reason === IN_SHADOW) return { status: 'pending', fallback: reason };
  return { status: reason === 'channel-not-confirmed' ? 'suppressed' : 'dead', reason };
}
