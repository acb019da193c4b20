import type { Clock, ProductRequest, ProductResponse } from '../../../base/ports';
import { TransientError } from '../../../base/shared/errors';
import { withTimeout } from '../../../messaging/bridge/requests/timeout';

/** Leaves a third of Forge's 25 seconds for a cold start, and for storing the results. */
const MAX_RUN_MS = 16_000;
const MAX_CALL_MS = 6_000;

/** The request wasn't sent, because the run is out of time. */
export class AllowanceSpentError extends TransientError {}

type Send = (request: ProductRequest) => Promise<ProductResponse>;

/** Returns a function that sends requests for as long as one run of the site check has time. */
export function createAllowance(clock: Clock): (request: ProductRequest, send: Send) => Promise<ProductResponse> {
  const endsAt = clock.now() + MAX_RUN_MS;
  return async (request, send) => {
    const remainingMs = Math.floor(endsAt - clock.now());
    if (remainingMs <= 0) throw new AllowanceSpentError('site check cut short');
    const response = await withTimeout(Math.min(MAX_CALL_MS, remainingMs), send(request));
    if (response === undefined) throw new TransientError('site check not answered');
    return response;
  };
}
