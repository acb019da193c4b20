import type { Instant } from '../../../base/shared/brand';
import { deliveryFor, IN_SHADOW, type MessageDestination, type Site } from '../delivery';
import { channelRequestKey } from '../keys';
import type { Notification, PlannedNotification, Reason } from '../model';
import type { Snapshot } from '../notifier';

/**
 * People can be asked in a channel, directly, or both. There is one row for the channel request and one for each person
 * asked.
 */

/** Delays the fallback to direct messages, to allow time for each person's row to be written. */
const DIRECT_AFTER_MS = 2_000;

/** Returns the stored row of a planned notification, if there is one. */
export type FindRow = (planned: PlannedNotification) => Notification | undefined;

export const isInChannel = ({ kind }: Pick<PlannedNotification, 'kind'>): boolean =>
  kind === 'channel-request' || kind === 'channel-outcome';

export function destinationOf({ groupOf }: Snapshot, { step }: PlannedNotification, site: Site): MessageDestination {
  const group = groupOf(step);
  return group === undefined ? { mode: 'direct' } : deliveryFor(group.delivery, site);
}

/** The channel requests on which these rows depend. */
export function channelRequestsFor(
  { groupOf }: Snapshot,
  all: readonly PlannedNotification[],
): readonly PlannedNotification[] {
  const askedSteps = new Set(all.flatMap(({ kind, step }) => (kind === 'request' ? [step] : [])));
  return [...askedSteps].flatMap((step) => {
    const group = groupOf(step);
    return group === undefined ? [] : [channelRequestKey({ step, round: group.round })];
  });
}

/**
 * The channel requests that exist or have to be created. A step that started with direct messages keeps using them, so
 * that changing the setting does not ask people twice.
 */
export function selectChannelRequests(
  snapshot: Snapshot,
  all: readonly PlannedNotification[],
  { site, existing }: { site: Site; existing: FindRow },
): readonly PlannedNotification[] {
  // The channel row is written first. If only a person's row exists, the step started with direct messages.
  const isAskedDirectly = ({ step, round }: PlannedNotification) =>
    all.some((row) => row.kind === 'request' && row.step === step && row.round === round && existing(row));
  return all.filter((planned) => {
    if (planned.kind !== 'channel-request') return false;
    if (existing(planned) !== undefined) return true;
    return destinationOf(snapshot, planned, site).mode !== 'direct' && !isAskedDirectly(planned);
  });
}

/**
 * Whether Slack never confirmed this post (no `sent`), a click has revealed where it is (`posted`), and it hasn't been
 * redrawn since (`shown` is 0).
 */
export const isJustRevealed = (request: Notification | undefined): boolean =>
  request?.slack?.posted !== undefined && request.sent === undefined && request.shown === 0;

/** Whether the message is in the channel or may still be posted there. */
export function reachesChannel({ progress }: Notification): boolean {
  switch (progress.status) {
    case 'pending':
      return progress.fallback === undefined;
    case 'sent':
    case 'updated':
      return true;
    case 'fallen-back':
    case 'dead':
    case 'suppressed':
      return false;
  }
}

/** Sets the channel before the first post. The row keeps that channel even if the settings change later. */
export function withChannel(row: Notification, destination: MessageDestination | undefined, at: Instant): Notification {
  const isNew = row.progress.status === 'pending' && row.progress.fallback === undefined && row.slack === undefined;
  if (!isNew || destination === undefined || destination.mode === 'direct') return row;
  // In shadow mode, Baton only records what it would have posted. That is due at once, before anyone decides.
  if (destination.shadow !== undefined)
    return { ...fallBackToDirect(row, IN_SHADOW, at), slack: destination.shadow, retryAt: at };
  return destination.place.ok
    ? { ...row, slack: destination.place.value }
    : fallBackToDirect(row, destination.place.error, at);
}

/** Marks the channel as unusable, so that each person gets a direct message instead. */
export const fallBackToDirect = (row: Notification, reason: Reason, at: Instant): Notification => ({
  ...row,
  attempts: 0,
  retryAt: at + DIRECT_AFTER_MS,
  progress: { status: 'pending', fallback: reason },
});
