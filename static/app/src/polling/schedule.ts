/**
 * When pages poll. Each function returns the wait until the next poll, or false to wait for the viewer. `idleMs` is the
 * time since the page was opened, shown again, or used. A hidden page never polls.
 */

import type { PanelView } from '../../../../src/app/contract';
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

/** Short enough that a decision made in Slack appears within five seconds. */
const AWAITING_POLL_MS = 3_000;
const QUIET_POLL_MS = 15_000;
/** Creating or editing a work item can start an approval or an assignment a few seconds later. */
const FOLLOW_UP_MS = 15_000;

/** Whether the panel shows something that a person or Baton is expected to change. */
export function isAwaiting({ approvals, assignment }: Pick<PanelView, 'approvals' | 'assignment'>): boolean {
  const work = assignment?.ok ? assignment.value : null;
  if (work !== null && (work.isBusy || work.isSearching)) return true;
  return approvals?.ok === true && approvals.value.approvals.some(({ state, final }) => state === 'pending' || final);
}

/** For the work item panel and the byline. */
export const panelPollAfterMs = (awaiting: boolean, idleMs: number): number | false =>
  pollAfterMs(awaiting || idleMs < FOLLOW_UP_MS ? AWAITING_POLL_MS : QUIET_POLL_MS, idleMs);

const MS_PER_RECORD = 10_000;
const LONGEST_INBOX_POLL_MS = 10 * MINUTE_MS;

/** Each poll of "My work" reads `size` records, so a long list polls less often. */
export const inboxPollAfterMs = (size: number, idleMs: number): number | false =>
  pollAfterMs(Math.min(LONGEST_INBOX_POLL_MS, Math.max(QUIET_POLL_MS, size * MS_PER_RECORD)), idleMs);

const LONGEST_SLOWED_MS = 2 * MINUTE_MS;

/** Applies the `slowdown` that Baton asks for while many pages are open on the site. */
export const slowedMs = (ms: number | false, slowdown = 1): number | false =>
  ms && Math.max(ms, Math.min(ms * slowdown, LONGEST_SLOWED_MS));

/** Without a version, every poll calls Jira or Confluence, so a page polls rarely after a refusal. */
export const refusedPollAfterMs = (idleMs: number): number | false => pollAfterMs(ACTIVE_MS, idleMs);

/** For a read that failed, or that waits for REST points. */
export const RECOVERY_MS = 30_000;

/**
 * How old the panel or "My work" must be to poll as soon as the viewer returns. `activeMs` is the interval for an
 * active viewer. Switching windows adds polls only if the page has a version, because those cost no REST points.
 */
export const watchReturnAfterMs = (activeMs: number, hasVersion: boolean): number =>
  hasVersion ? activeMs / 20 : activeMs;
