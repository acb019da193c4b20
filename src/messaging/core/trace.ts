import type { RetryDecision } from '../../base/runtime/judge';
import type { Notification, NotificationCause } from './model';
import type { Snapshot } from './notifier';

/** Events that are relayed together share their rows, so the first event is stored as the cause. */
export const withCause = ([first]: readonly NotificationCause[], snapshot: Snapshot): Snapshot => ({
  ...snapshot,
  cause: first && { at: first.at, correlation: first.correlation },
});

/** An unsent row is still attributed to the event that created it. */
export const withUpdateCause = (row: Notification, { cause }: Snapshot): Notification =>
  cause === undefined || row.progress.status === 'pending' ? row : { ...row, updateCause: cause.correlation };

export const latestCorrelation = (row: Notification | undefined): string | undefined =>
  row?.updateCause ?? row?.cause?.correlation;

export type DeliveryFailure = { readonly verdict: RetryDecision; readonly isRateLimited: boolean };

/** Adds the immediate retries and the final failure, if any, to the counts shown in Health. Zeros are not stored. */
export function withRetryCounts(row: Notification, repeats: number, failure?: DeliveryFailure): Notification {
  const isRetried = failure?.verdict.type === 'later' && failure.verdict.failed && !failure.isRateLimited;
  const retries = (row.retries ?? 0) + repeats + (isRetried ? 1 : 0);
  const rateLimits = (row.rateLimits ?? 0) + (failure?.isRateLimited ? 1 : 0);
  return { ...row, retries: retries || undefined, rateLimits: rateLimits || undefined };
}
