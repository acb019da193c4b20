/**
 * When pages poll. Each function returns the wait until the next poll, or false to wait for the viewer. `idleMs` is the
 * time since the page was opened, shown again, or used. A hidden page never polls.
 */

import { MINUTE_MS } from '../../../../src/base/shared/durations';

/** This is generous, because a frame can't see that the viewer is reading or typing elsewhere on the work item. */
export const ACTIVE_MS = 10 * MINUTE_MS;
export const STOP_MS = 30 * MINUTE_MS;
const INACTIVE_POLL_MS = MINUTE_MS;

/** Polls at the given interval for an active viewer, then slows down, and finally stops. */
export function pollAfterMs(activeMs: number, idleMs: number): number | false {
  if (idleMs >= STOP_MS) return false;
  return idleMs < ACTIVE_MS ? activeMs : Math.max(INACTIVE_POLL_MS, 2 * activeMs);
}

/** A page that hears signals polls only in case one is lost. */
export const LISTENING_POLL_MS = 5 * MINUTE_MS;
const DEAF_POLL_MS = 30_000;
const DEAF_MS_PER_RECORD = 10_000;

/** The interval for an active viewer. Each poll of "My work" reads `size` records, so a long list polls less often. */
export const watchEveryMs = (hearsSignals: boolean, size = 0): number =>
  hearsSignals ? LISTENING_POLL_MS : Math.min(LISTENING_POLL_MS, Math.max(DEAF_POLL_MS, size * DEAF_MS_PER_RECORD));

const GATHER_MS = 200;
const INDEX_LAG_MS = 3_000;
const SIGNAL_MS_PER_RECORD = 500;

/** Signals that come together share a poll. Only "My work" has a `size`, and its index lags behind the signal. */
export const afterSignalMs = (size: number | undefined): number =>
  size === undefined ? GATHER_MS : Math.max(INDEX_LAG_MS, size * SIGNAL_MS_PER_RECORD);

/** What follows from the viewer's own action must appear without a signal too. */
export const AFTER_ACTION_MS = [3_000, 10_000];

/** Without a version, every poll calls Jira or Confluence, so a page polls rarely after a refusal. */
export const refusedPollAfterMs = (idleMs: number): number | false => pollAfterMs(ACTIVE_MS, idleMs);

/** For a read that failed, or that waits for REST points. */
export const RECOVERY_MS = 30_000;

/**
 * How old the panel or "My work" must be to poll as soon as the viewer returns. Switching windows adds polls only if
 * the page has a version, because those cost no REST points.
 */
export const watchReturnAfterMs = ({ version, size }: { version?: string; size?: number } = {}): number =>
  version === undefined ? ACTIVE_MS : afterSignalMs(size);
