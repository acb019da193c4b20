import { retryAt } from '../../base/runtime/judge';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/shared/durations';
import type { UnavailableError } from '../../base/shared/errors';

/**
 * While Jira, Confluence or Forge's store doesn't answer, a message waits, and uses up no attempts. Another route
 * wouldn't help, because it needs the same answers.
 */

export type OutageVerdict =
  | { readonly type: 'later'; readonly dueAt: Instant; readonly failed: false; readonly waitsFor: string }
  | { readonly type: 'give-up'; readonly reason: string };

/** `respondBy` is when the reader's time ends. */
export type Urgency = { readonly isUrgent?: boolean; readonly respondBy?: Instant };

type Waiting = { readonly waitsFor?: string; readonly waitingSince?: Instant };

const SERVICES = ['jira', 'confluence', 'store'] as const;

export const LONGEST_OUTAGE_MS = 3 * DAY_MS;
export const OUTAGE_PAUSE_MS = { urgent: 2 * MINUTE_MS, ordinary: 15 * MINUTE_MS };

/** The stored reasons are these prefixes, followed by the service. */
const WAITS_FOR = 'waits-for-';
const NO_ANSWER_FROM = 'no-answer-from-';

/** The pauses between tries grow with the wait, and stay short for a message that can't afford a long one. */
export function judgeOutage(
  { service, retryAfterMs = 0 }: UnavailableError,
  { waitingSince, isUrgent, respondBy }: Urgency & { readonly waitingSince?: Instant },
  at: Instant,
): OutageVerdict {
  const since = waitingSince ?? at;
  if (at - since >= LONGEST_OUTAGE_MS) return { type: 'give-up', reason: `${NO_ANSWER_FROM}${service}` };

  const isTimeShort = respondBy !== undefined && at < respondBy && respondBy <= at + HOUR_MS;
  const longestMs = OUTAGE_PAUSE_MS[isUrgent || isTimeShort ? 'urgent' : 'ordinary'];
  const dueAt = Math.max(retryAt(since, at, { longestMs }), at + retryAfterMs);
  return { type: 'later', dueAt, failed: false, waitsFor: `${WAITS_FOR}${service}` };
}

export const waitsForService = ({ waitsFor }: Waiting): boolean => waitsFor?.startsWith(WAITS_FOR) === true;

/** The service that this message is waiting for, if any. */
export const awaitedServiceOf = ({ waitsFor, waitingSince }: Waiting): UnavailableError['service'] | undefined =>
  waitingSince === undefined ? undefined : SERVICES.find((service) => waitsFor === `${WAITS_FOR}${service}`);

/** Whether this reason says that an outage outlasted the wait. */
export const hasWaitedInVain = (reason: string): boolean => reason.startsWith(NO_ANSWER_FROM);
