import { AsyncLocalStorage } from 'node:async_hooks';
import type { Turnstile } from '../../sandbox/forge/gate';
import type { Sandbox } from '../../sandbox/sandbox';

/**
 * One action by a person or a script, or one delivery. It covers at most one invocation of the app, from start to end.
 */
export type Operation = {
  readonly name: string;
  /** The injected faults, as the call's label followed by, for example, `conflict`, `503`, or `timeout after`. */
  readonly faults: string[];
  mayDie: boolean;
  mayTimeOut: boolean;
  /** Whether it has stored a new event in a record, as a run that applies a click does. */
  hasStoredEvent?: true;
  /** The time spent held while other calls are released one by one, or people act. Forge has no such wait. */
  heldMs: number;
  /** How long its held calls would have taken on Forge, where parallel calls overlap. */
  ownMs: number;
  /** Texts that only this person sees in Slack. */
  readonly replies: string[];
};

export const newOperation = (name: string): Operation => ({
  name,
  faults: [],
  mayDie: false,
  mayTimeOut: false,
  heldMs: 0,
  ownMs: 0,
  replies: [],
});

/** Whether a fault may have hit the operation, so that its outcome proves nothing. */
export const mayHaveHitFault = ({ faults, mayDie, mayTimeOut }: Operation): boolean =>
  faults.length > 0 || mayDie || mayTimeOut;

export type Waiter = {
  readonly label: string;
  readonly operation: Operation | undefined;
  /** The operation's `ownMs` when it made the call. */
  readonly madeAtMs: number;
  go(): void;
};

const IDLE_ROUNDS = 3;
/** The timeout, in real time. It is far longer than the slowest first import on a busy machine. */
const GIVE_UP_MS = 60_000;

/**
 * Holds each of the app's calls to the host until it is released, so that the seed decides how invocations interleave.
 */
export function createScheduler(sandbox: () => Sandbox) {
  const current = new AsyncLocalStorage<Operation>();
  const beside = new AsyncLocalStorage<boolean>();
  const waiting: Waiter[] = [];
  const operations = new Set<Operation>();
  let open = true;
  let changes = 0;

  const turnstile: Turnstile = {
    async pass(label) {
      if (open || beside.getStore() === true) return;
      await new Promise<void>((go) => {
        const operation = current.getStore();
        waiting.push({ label, operation, madeAtMs: operation?.ownMs ?? 0, go });
        changes += 1;
      });
    },
  };

  function start(operation: Operation, work: () => Promise<void>): Promise<void> {
    operations.add(operation);
    return current.run(operation, async () => {
      await work();
      operations.delete(operation);
      changes += 1;
    });
  }

  const isBusy = () => [...operations].some((operation) => !waiting.some((waiter) => waiter.operation === operation));

  /** Resolves when every operation is either waiting for a held call or finished. */
  async function quiet(): Promise<void> {
    let still = 0;
    const until = performance.now() + GIVE_UP_MS;
    while (still < IDLE_ROUNDS) {
      if (performance.now() > until) throw new Error('the app does not come to rest between two calls');
      const [before, at] = [changes, sandbox().clock.now()];
      await new Promise((resolve) => setImmediate(resolve));
      // The clock moves while a released call takes its time.
      const hasMoved = changes !== before || sandbox().clock.now() !== at;
      still = hasMoved || isBusy() ? 0 : still + 1;
    }
  }

  return {
    turnstile,
    start,
    quiet,
    /** Runs the preparation of an operation, or a look at its result. These calls aren't held, and take no time. */
    aside: <T>(work: () => Promise<T>): Promise<T> => beside.run(true, () => sandbox().instantly(work)),
    waiting: () => waiting.length,
    underWay: () => [...operations],
    /** Removes a waiter from the queue. The caller releases it. */
    take(index: number): Waiter | undefined {
      return waiting.splice(index, 1)[0];
    },
    hold() {
      open = false;
    },
    /** Releases all waiters, and stops holding calls. */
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
