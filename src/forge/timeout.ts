import { setMaxListeners } from 'node:events';
import type { Clock } from '../base/ports';
import { timeForForgeCall } from '../base/runtime/time-left';
import { TransientError } from '../base/shared/errors';
import { withDeadline } from '../base/shared/http-answer';

/** Stops waiting for a call when its function is about to end. */
export type InTime = <T>(call: Promise<T>) => Promise<T>;

const NO_LIMIT = 0;

/** An invocation can make thousands of calls, so they share one timer. */
export function createInTime(clock: Clock): InTime {
  let signal: AbortSignal | undefined;
  return (call) => {
    if (signal === undefined || signal.aborted) {
      signal = AbortSignal.timeout(timeForForgeCall(clock));
      setMaxListeners(NO_LIMIT, signal);
    }
    return withTimeout('forge', signal, call);
  };
}

/** Forge's SDKs can't cancel a call, so it may still take effect. */
export async function withTimeout<T>(service: string, signal: AbortSignal, call: Promise<T>): Promise<T> {
  try {
    return await withDeadline(signal, call);
  } catch (error) {
    throw signal.aborted ? new TransientError(`${service}: TIMEOUT`) : error;
  }
}
