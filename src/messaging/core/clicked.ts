import { type DeliveryProgress, isShownInSlack, type Notification, type SlackMessage } from './model';
import { NOT_SEEN } from './next-action';

/**
 * How a click in Slack changes the row of the clicked message. If Slack never confirmed a post, Baton doesn't know
 * whether it arrived or where it is, and a click answers both. `shown: 0` forces an update, and `retryAt: 0` makes it
 * due at once.
 */

/**
 * Stores the location of an unconfirmed post once a click reveals it, so that the message can be updated. Drops the
 * claim, because the invocation that held it was either posting this message or had given up on it.
 */
export function withClickedMessage(row: Notification, message: SlackMessage): Notification {
  const { claim: _, isOwedInSlack: __, ...rest } = row;
  return { ...rest, slack: message, shown: 0, retryAt: 0, progress: progressAfterClick(row) };
}

/**
 * The click proves that the post was `sent`. The row is `fallen-back` instead if an email may have arrived too, because
 * it is being sent or was never confirmed.
 */
function progressAfterClick({ progress, claim }: Notification): DeliveryProgress {
  switch (progress.status) {
    case 'pending':
      return progress.fallback !== undefined && claim?.doing === 'email'
        ? { status: 'fallen-back', reason: progress.fallback }
        : { status: 'sent' };
    case 'dead':
      return progress.reason === NOT_SEEN ? { status: 'fallen-back', reason: NOT_SEEN } : { status: 'sent' };
    case 'suppressed':
      return { status: 'sent' };
    case 'sent':
    case 'updated':
    case 'fallen-back':
      return progress;
  }
}

/** Forces an update of the message, for example after a click on a button that should have been removed. */
export const markOutOfDate = (row: Notification): Notification =>
  isShownInSlack(row) ? { ...row, shown: 0, attempts: 0, retryAt: 0 } : row;

/**
 * The row's `redraw` after a delivery. One that was asked for during the delivery is still `owed`. A message that now
 * shows a waiting click ("Saving your decision…") needs another when that click ends.
 */
export function redrawAfterDelivery({ redraw }: Notification, showsClick: boolean): Notification['redraw'] {
  if (redraw === 'owed') return redraw;
  return showsClick ? 'after-click' : undefined;
}
