import { AsyncLocalStorage } from 'node:async_hooks';
import type { Turnstile } from '../../sandbox/forge/gate';

/** One action of a person or a script, or one delivery: at most one invocation of the app, from its start to its end. */
export type Errand = {
  readonly name: string;
  /** Faults in its calls, as `label kind`; for a time-out also whether it came before or after the effect. */
  readonly faults: string[];
  mayDie: boolean;
  mayTimeOut: boolean;
  /** Calls are released one by one, so it also waits for those of others, which it would not do in Forge. */
  heldMs: number;
  /** Texts that only this person sees in Slack. */
  readonly replies: string[];
};

export const newErrand = (name: string): Errand => ({
  name,
  faults: [],
  mayDie: false,
  mayTimeOut: false,
  heldMs: 0,
  replies: [],
});

/** Whether a fault struck, so that its outcome proves nothing. */
export const isStruck = ({ faults, mayDie, mayTimeOut }: Errand): boolean => faults.length > 0 || mayDie || mayTimeOut;

export type Waiter = { readonly label: string; readonly errand: Errand | undefined; go(): void };

const STILL_ROUNDS = 3;
/** Real time, far longer than the slowest first import on a busy machine. */
const GIVE_UP_MS = 60_000;

/** Holds each call of the app to the host until it is released, so that invocations interleave as the seed says. */
export function createScheduler() {
  const current = new AsyncLocalStorage<Errand>();
  const beside = new AsyncLocalStorage<boolean>();
  const waiting: Waiter[] = [];
  const errands = new Set<Errand>();
  let open = true;
  let changes = 0;

  const turnstile: Turnstile = {
    async pass(label) {
      if (open || beside.getStore() === true) return;
      await new Promise<void>((go) => {
        waiting.push({ label, errand: current.getStore(), go });
        changes += 1;
      });
    },
  };

  function start(errand: Errand, work: () => Promise<void>): Promise<void> {
    errands.add(errand);
    return current.run(errand, async () => {
      await work();
      errands.delete(errand);
      changes += 1;
    });
  }

  const isBusy = () => [...errands].some((errand) => !waiting.some((waiter) => waiter.errand === errand));

  /** Resolves when every errand waits at the turnstile or is over. */
  async function quiet(): Promise<void> {
    let still = 0;
    const until = performance.now() + GIVE_UP_MS;
    while (still < STILL_ROUNDS) {
      if (performance.now() > until) throw new Error('the app does not come to rest between two calls');
      const before = changes;
      await new Promise((resolve) => setImmediate(resolve));
      still = changes === before && !isBusy() ? still + 1 : 0;
    }
  }

  return {
    turnstile,
    start,
    quiet,
    /** Prepares an errand: its calls are not held. */
    aside: <T>(work: () => Promise<T>): Promise<T> => beside.run(true, work),
    waiting: () => waiting.length,
    underWay: () => [...errands],
    /** Removes a waiter from the line; the caller releases it. */
    take(index: number): Waiter | undefined {
      return waiting.splice(index, 1)[0];
    },
    hold() {
      open = false;
    },
    /** Releases all waiters, and holds no call from now on. */
    letPass() {
      open = true;
      for (const waiter of waiting.splice(0)) waiter.go();
    },
    /** Drops the waiters of a process that ended. */
    forget() {
      waiting.length = 0;
    },
  };
}

export type Scheduler = ReturnType<typeof createScheduler>;
