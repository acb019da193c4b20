import type { Clock } from '../../../base/ports';
import { timeLimitOf } from '../../../base/runtime/claim';
import { isRateLimit, judge } from '../../../base/runtime/judge';
import { assertTimeToSend, withTimeLimit } from '../../../base/runtime/time-left';
import type { Instant } from '../../../base/shared/brand';
import { UnansweredWriteError, UnavailableError } from '../../../base/shared/errors';
import { err, ok, type Result } from '../../../base/shared/result';
import { isMailServiceDown, MAIL_NOT_REACHED } from '../../../clients/mail/mail-api';
import { addJitter, type WaitingMessage } from '../../core/jitter';
import type { DeliveryFailure } from '../../core/trace';
import { judgeOutage, type Urgency } from '../../core/waiting';

type FailedAttempt = DeliveryFailure & { readonly error: unknown; readonly at: Instant };

/** A try this slow isn't repeated at once, because the next would probably hold up the other messages just as long. */
const SLOW_MS = 3_000;

/**
 * Tries once to send a notification or digest. If that fails, decides whether and when to retry, with jitter. The try
 * ends before the message's claim does, because an expired claim looks like a message that may have been sent.
 */
export async function attempt<T>(
  clock: Clock,
  message: WaitingMessage & Urgency & { readonly attempts: number; readonly waitingSince?: Instant },
  send: () => Promise<T>,
): Promise<Result<T, FailedAttempt>> {
  const startedAt = clock.now();
  async function sendInTime(): Promise<T> {
    assertTimeToSend(clock);
    return send();
  }
  try {
    const { claim } = message;
    return ok(await (claim === undefined ? sendInTime() : withTimeLimit(timeLimitOf(claim), sendInTime)));
  } catch (error) {
    const at = clock.now();
    const isRateLimited = isRateLimit(error);
    const judged = judge(error, message.attempts, at, { isPost: message.claim?.doing === 'post' });
    const mayBeBrief = judged.type === 'again' && message.waitingSince === undefined && at - startedAt < SLOW_MS;
    if (error instanceof UnavailableError && (!mayBeBrief || error instanceof UnansweredWriteError))
      return err({ error, at, verdict: judgeOutage(error, message, at), isRateLimited });
    if (judged.type === 'give-up' && isMailServiceDown(error))
      return err({ error, at, verdict: { ...judged, reason: MAIL_NOT_REACHED }, isRateLimited });

    const verdict = addJitter(message, { verdict: judged, isRateLimited }, at);
    return err({ error, at, verdict, isRateLimited });
  }
}
