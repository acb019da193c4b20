import { setImmediate } from 'node:timers/promises';
import type { SandboxClock } from '../clock';

/**
 * Lets calls take time on a manual clock. Once all running code waits, the clock jumps to the end of the first call or
 * timer. So calls that run side by side count once, and no real time passes.
 */

/** One invocation's timers. They run only while it waits for a call, and not while a test holds that call back. */
export type Stopwatch = {
  /** Stands in for `AbortSignal.timeout`. */
  timeout(ms: number): AbortSignal;
  /** Waits for `ms`, or until `signal` aborts. It never resolves if the invocation ends first. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
};

type Timer = { leftMs: number; readonly controller: AbortController };
type Sleeper = { leftMs: number; readonly signal: AbortSignal | undefined; wake(): void };
type Waits = { readonly timers: Set<Timer>; readonly sleepers: Set<Sleeper>; hasEnded(): boolean };

/** Returns the function that gives an invocation its stopwatch. */
export function createStopwatches(clock: SandboxClock): (hasEnded: () => boolean) => Stopwatch {
  /** The invocations that wait for a call. */
  const waiting = new Set<Waits>();
  let isRunning = false;

  async function runClock(): Promise<void> {
    isRunning = true;
    while (waiting.size > 0) {
      // Everything that doesn't wait for a call gets as far as it can.
      await setImmediate();
      forgetIdle();
      jumpToNextEnd();
      forgetIdle();
    }
    isRunning = false;
  }

  function jumpToNextEnd(): void {
    const countdowns = [...waiting].flatMap(({ timers, sleepers }) => [...timers, ...sleepers]);
    if (countdowns.length === 0) return;

    const ms = Math.min(...countdowns.map(({ leftMs }) => leftMs));
    for (const countdown of countdowns) countdown.leftMs -= ms;
    clock.advance(ms);
    for (const waits of waiting) endWhatIsDue(waits);
  }

  function forgetIdle(): void {
    for (const waits of waiting) if (waits.hasEnded() || waits.sleepers.size === 0) waiting.delete(waits);
  }

  return (hasEnded) => {
    const waits: Waits = { timers: new Set(), sleepers: new Set(), hasEnded };
    return {
      timeout(ms) {
        const controller = new AbortController();
        waits.timers.add({ leftMs: ms, controller });
        return controller.signal;
      },
      async sleep(ms, signal) {
        if (ms > 0 && !signal?.aborted) {
          await new Promise<void>((wake) => {
            waits.sleepers.add({ leftMs: ms, signal, wake });
            waiting.add(waits);
            if (!isRunning) void runClock();
          });
        }
        // The call is over, so the clock needn't stop for its timer.
        for (const timer of waits.timers) if (timer.controller.signal === signal) waits.timers.delete(timer);
      },
    };
  };
}

function endWhatIsDue({ timers, sleepers, hasEnded }: Waits): void {
  if (hasEnded()) return;
  for (const timer of timers) {
    if (timer.leftMs > 0) continue;
    timers.delete(timer);
    timer.controller.abort(timeoutError());
  }
  for (const sleeper of sleepers) {
    if (sleeper.leftMs > 0 && !sleeper.signal?.aborted) continue;
    sleepers.delete(sleeper);
    sleeper.wake();
  }
}

export const timeoutError = (): DOMException =>
  new DOMException('The operation was aborted due to timeout', 'TimeoutError');
