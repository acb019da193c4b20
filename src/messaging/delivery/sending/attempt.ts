import { isRateLimit, judge } from '../../../base/ledger/judge';
import type { Clock } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { UnavailableError } from '../../../base/shared/errors';
import { err, ok, type Result } from '../../../base/shared/result';
import { isMailServiceDown, MAIL_NOT_REACHED } from '../../../clients/mail/mail-api';
import { addJitter, type WaitingMessage } from '../../core/jitter';
import type { DeliveryFailure } from '../../core/trace';
import { judgeOutage, type Urgency } from '../../core/waiting';

type FailedAttempt = DeliveryFailure & { readonly error: unknown; readonly at: Instant };

/** Repeating a try this slow could outlast the invocation, and its claim would then look like an unconfirmed message. */
const SLOW_MS = 3_000;

/** Tries once to send a notification or digest. If that fails, decides whether and when to retry, with jitter. */
export async function attempt<T>(
  clock: Clock,
  message: WaitingMessage & Urgency & { readonly attempts: number; readonly waitingSince?: Instant },
  send: () => Promise<T>,
): Promise<Result<T, FailedAttempt>> {
  const startedAt = clock.now();
  try {
    return ok(await send());
  } catch (error) {
    const at = clock.now();
    const isRateLimited = isRateLimit(error);
    const judged = judge(error, message.attempts, at, { isPost: message.claim?.doing === 'post' });
    const mayBeBrief = judged.type === 'again' && message.waitingSince === undefined && at - startedAt < SLOW_MS;
    if (error instanceof UnavailableError && !mayBeBrief)
      return err({ error, at, verdict: judgeOutage(error, message, at), isRateLimited });
    if (judged.type === 'give-up' && isMailServiceDown(error))
      return err({ error, at, verdict: { ...judged, reason: MAIL_NOT_REACHED }, isRateLimited });

    const verdict = addJitter(message, { verdict: judged, isRateLimited }, at);
    return err({ error, at, verdict, isRateLimited });
  }
}
