import { setImmediate } from 'node:timers/promises';
import { durationOf, REAL_DURATIONS } from '../sandbox/forge/durations';
import type { Turnstile } from '../sandbox/forge/gate';
import type { Sandbox } from '../sandbox/sandbox';

type Sleeper = { readonly wakesAt: number; wake(): void };

const IDLE_ROUNDS = 8;
/** The longest jump of the clock. */
const TICK_MS = 200;

/**
 * Runs the app's queues on the sandbox's clock as the platform would: invocations in parallel, each external call with
 * its real duration. When all invocations are waiting, the clock jumps ahead.
 */
export function createPace(concurrency: number) {
  let sandbox: Sandbox | undefined;
  let sleepers: readonly Sleeper[] = [];
  let moves = 0;
  let running = 0;
  let started = 0;
  let isDrained = false;

  const turnstile: Turnstile = {
    async pass(label) {
      if (sandbox === undefined) return;
      // When the app itself waits, the label contains the duration.
      const [what = '', ms] = label.split(':');
      const wakesAt = sandbox.clock.now() + (what === 'wait' ? Number(ms) : durationOf(label, REAL_DURATIONS));
      await new Promise<void>((wake) => {
        sleepers = [...sleepers, { wakesAt, wake }];
        moves += 1;
      });
    },
  };

  /** Resolves when every invocation is waiting or has finished. */
  async function waitUntilIdle(): Promise<void> {
    for (let idleRounds = 0; idleRounds < IDLE_ROUNDS;) {
      const before = moves;
      await setImmediate();
      idleRounds = moves === before ? idleRounds + 1 : 0;
    }
  }

  function begin(current: Sandbox): void {
    running += 1;
    void current.step().then((ran) => {
      running -= 1;
      moves += 1;
      if (ran) started += 1;
      else isDrained = true;
    });
  }

  async function fill(current: Sandbox): Promise<void> {
    isDrained = false;
    while (!isDrained && running < concurrency) {
      begin(current);
      await setImmediate();
    }
    await waitUntilIdle();
  }

  async function jump({ clock, state }: Sandbox): Promise<void> {
    // An invocation that waits for no call is still loading code, which takes no simulated time.
    if (running > 0 && sleepers.length === 0) return await waitUntilIdle();
    const times = [clock.now() + TICK_MS, ...sleepers.map(({ wakesAt }) => wakesAt)];
    const { nextDueAt = 0 } = state();
    const next = Math.min(...times, nextDueAt > clock.now() ? nextDueAt : Number.POSITIVE_INFINITY);
    clock.advance(next - clock.now());
    const awake = sleepers.filter(({ wakesAt }) => wakesAt <= next);
    sleepers = sleepers.filter(({ wakesAt }) => wakesAt > next);
    for (const { wake } of awake) wake();
    await waitUntilIdle();
  }

  return {
    turnstile,
    /** Runs `act` and the queues until `isDone` or the time limit. Returns the number of queue invocations. */
    async run(
      of: Sandbox,
      { act, isDone, withinMs }: { act: () => Promise<unknown>; isDone: () => boolean; withinMs: number },
    ): Promise<number> {
      sandbox = of;
      started = 0;
      const until = of.clock.now() + withinMs;
      let acting = true;
      running += 1;
      void act().then(() => {
        acting = false;
        running -= 1;
        moves += 1;
      });
      await waitUntilIdle();
      while ((acting || !isDone()) && of.clock.now() < until) {
        await fill(of);
        await jump(of);
      }
      while (running > 0) await jump(of);
      sandbox = undefined;
      return started;
    },
  };
}
