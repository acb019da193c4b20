import { stallEndsAt } from '../../base/runtime/judge';
import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../base/shared/durations';
import { isChannelNotice, type Notification, type Reason } from './model';
import { giveUpRoute } from './progress';

/** Slack asked Baton to wait, and then accepted no post for too long. */
export const STALLED: Reason = 'slack-stalled';

/**
 * A period when a workspace tells Baton to wait and accepts no posts. `until` is the end of the latest wait.
 * `outageSince` is set once a message has given up waiting.
 */
export type Stall = { readonly since: Instant; readonly until: Instant; readonly outageSince?: Instant };

/** The stored times may lag by this much, so that a burst of posts causes few writes. */
const UNTIL_LAG_MS = MINUTE_MS;
const SINCE_LAG_MS = 10_000;

/** A service counts as down for this long after its last failure, unless Baton learns more. */
export const EVIDENCE_LASTS_MS = HOUR_MS;

/** Starts or extends the stall when Slack asks Baton to wait for `waitMs`. */
export function stallAfterRefusal(stall: Stall | undefined, at: Instant, waitMs: number): Stall {
  const until = at + waitMs;
  if (stall === undefined || at - stall.until >= EVIDENCE_LASTS_MS) return { since: at, until };
  const isCloseEnough = until - stall.until < UNTIL_LAG_MS;
  return isCloseEnough ? stall : { ...stall, until };
}

/**
 * A successful post ends the stall. But a post that was already on its way can succeed during a wait, while the others
 * are still held. The stall then counts from now.
 */
export function stallAfterPost(stall: Stall | undefined, at: Instant): Stall | undefined {
  if (stall === undefined || at >= stall.until) return undefined;
  const hasJustStarted = at - stall.since < SINCE_LAG_MS && stall.outageSince === undefined;
  return hasJustStarted ? stall : { since: at, until: stall.until };
}

/** Whether Slack is still asking Baton to wait. If not, any waiting message is delayed for another reason. */
export const isOngoing = ({ until }: Stall, at: Instant): boolean => at <= until + UNTIL_LAG_MS;

/** When the row's post stops waiting for Slack. A reply or notice in a channel has no other route, and keeps waiting. */
export function waitLimitOf(
  { kind, recipient, createdAt, replayed }: Notification,
  stalledSince: Instant | undefined,
  respondBy: Instant | undefined,
): Instant | undefined {
  if (stalledSince === undefined || kind === 'channel-outcome' || isChannelNotice({ kind, recipient }))
    return undefined;
  return stallEndsAt(stalledSince, { createdAt: replayed?.at ?? createdAt, respondBy });
}

/** Moves a waiting post to its next route once `limit` has passed. Until then, it is due no later than `limit`. */
export function limitWait(row: Notification, limit: Instant | undefined, at: Instant): Notification {
  if (limit === undefined) return row;
  if (at >= limit) return giveUpRoute(row, STALLED, at);
  return row.retryAt > limit ? { ...row, retryAt: limit } : row;
}
