import { vi } from 'vitest';
import type { Clock } from '../../../../src/base/ports';
import type { Instant } from '../../../../src/base/shared/brand';

type Ending = 'done' | 'failed' | 'dead';
export type Invocation = { readonly startedAt: Instant; status: 'running' | Ending; over(ending: Ending): void };

/** The time limit of a queue consumer. */
const TIME_LIMIT_MS = 55_000;

/**
 * Runs invocations concurrently, one external call at a time. Every call waits for its turn, and turns are given in
 * random order.
 */
export function createStage({ clock, random }: { clock: Clock; random: () => number }) {
  const running = new Set<Invocation>();
  let waiting: { readonly invocation: Invocation; readonly go: () => void }[] = [];
  let stragglers = 0;

  /** Crashed and finished invocations wait forever. */
  function turn(invocation: Invocation): Promise<void> {
    if (invocation.status !== 'running') stragglers += 1;
    return new Promise((go) => {
      if (invocation.status === 'running') waiting.push({ invocation, go });
    });
  }

  function invoke(work: (invocation: Invocation) => Promise<void>, after: (ending: Ending) => void = () => {}): void {
    const invocation: Invocation = {
      startedAt: clock.now(),
      status: 'running',
      over(ending) {
        if (invocation.status !== 'running') return;
        invocation.status = ending;
        running.delete(invocation);
        const left = waiting.filter((each) => each.invocation === invocation).length;
        if (ending !== 'dead') stragglers += left;
        waiting = waiting.filter((each) => each.invocation !== invocation);
        after(ending);
      },
    };
    running.add(invocation);
    work(invocation).then(
      () => invocation.over('done'),
      () => invocation.over('failed'),
    );
  }

  const pick = <T>(items: readonly T[]): T | undefined => items[Math.floor(random() * items.length)];

  /** Lets one call proceed, with everything that follows up to the next call. */
  async function runOneCall(): Promise<void> {
    const next = pick(waiting);
    waiting = waiting.filter((each) => each !== next);
    next?.go();
    await settled();
    // Code that is imported on its first use loads in real time, which must not decide the order of calls.
    if ([...running].some(waitsForNoTurn)) await vi.dynamicImportSettled();
  }

  const waitsForNoTurn = (invocation: Invocation) => !waiting.some((each) => each.invocation === invocation);

  return {
    turn,
    invoke,
    pick,
    runOneCall,
    isBusy: () => waiting.length > 0,
    /** Calls that were still running when their invocation returned. Forge may freeze them for hours. */
    stragglers: () => stragglers,
    killOne: () => pick([...running])?.over('dead'),
    killOverdue() {
      for (const each of [...running]) if (clock.now() - each.startedAt >= TIME_LIMIT_MS) each.over('dead');
    },
  };
}

/** Resolves when no invocation can continue without a turn. */
const settled = () => new Promise((resolve) => setImmediate(resolve));
