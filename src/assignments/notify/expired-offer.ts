import type { Instant } from '../../base/shared/brand';
import { TransientError } from '../../base/shared/errors';
import { offerOf, outlastsDeadline } from '../core/assignment';
import type { Assignment } from '../schema/assignment-schema';

const ROUTER_WAIT_MS = 60_000;

/** After an outage, delivery can get to an offer before the router has ended it. */
export function isExpiredOffer(assignment: Assignment, round: number, at: Instant): boolean {
  const offer = offerOf(assignment);
  if (offer === undefined || offer.round !== round) return false;
  const staysOpen = outlastsDeadline(assignment) || assignment.postponed?.isHidden;
  return offer.until <= at && !staysOpen;
}

/** The message waits and isn't suppressed, because the router extends an offer after a quota pause. */
export function waitForRouter(): never {
  throw new TransientError('offer-expired', { retryAfterMs: ROUTER_WAIT_MS });
}
