import type { SandboxClock } from '../clock';
import type { createDeliveries } from './deliveries';
import type { DeliveryStore } from './delivery-store';
import type { createSchedules } from './schedules';

/** Returns the index of the job to run, out of `count`. The first job runs unless a simulation picks another. */
export type Choose = (count: number) => number;

export type DrainReport = {
  /** Number of runs by module key. */
  ran: Record<string, number>;
  /** Deliveries that are not due yet. */
  waiting: number;
  nextDueAt?: number;
};

type Job = { module: string; run(): Promise<void> };
type Deps = {
  store: DeliveryStore;
  deliveries: ReturnType<typeof createDeliveries>;
  schedules: ReturnType<typeof createSchedules>;
  clock: SandboxClock;
};

export type Agenda = {
  /** Claims a due job, if any, and returns a function that runs it. */
  take(choose?: Choose): (() => Promise<void>) | undefined;
  /** Runs due jobs until none are due or running. */
  drain(): Promise<DrainReport>;
  idle(): Promise<void>;
};

const LOOKAHEAD = 64;
const MAX_RUNS = 100_000;
const first: Choose = () => 0;

/** Runs due work: deliveries in arrival order, then schedules. */
export function createAgenda({ store, deliveries, schedules, clock }: Deps): Agenda {
  const running = new Set<Promise<void>>();

  function due(limit: number): { module: string; start(): () => Promise<void> }[] {
    const pending = store.due(clock.now(), limit).map((delivery) => ({
      module: delivery.module,
      start() {
        store.start(delivery.position);
        return () => deliveries.run(delivery);
      },
    }));
    const scheduled = schedules.due().map((schedule) => ({
      module: schedule.key,
      start: () => schedules.start(schedule),
    }));
    return [...pending, ...scheduled];
  }

  function takeJob(choose: Choose): Job | undefined {
    const candidates = due(choose === first ? 1 : LOOKAHEAD);
    const chosen = candidates.length === 0 ? undefined : candidates[choose(candidates.length)];
    if (chosen === undefined) return undefined;
    const run = chosen.start();
    return { module: chosen.module, run: () => track(run()) };
  }

  function track(run: Promise<void>): Promise<void> {
    const tracked = run.finally(() => running.delete(tracked));
    running.add(tracked);
    return tracked;
  }

  async function drain(): Promise<DrainReport> {
    const ran: Record<string, number> = {};
    for (let runs = 0; runs < MAX_RUNS; runs += 1) {
      const job = takeJob(first);
      if (job === undefined && running.size === 0) return { ran, ...remainingWork() };
      if (job === undefined) await Promise.race(running);
      else {
        ran[job.module] = (ran[job.module] ?? 0) + 1;
        await job.run();
      }
    }
    throw new Error(`work is still due after ${MAX_RUNS} runs`);
  }

  function remainingWork() {
    return { waiting: store.waiting(), nextDueAt: store.nextDueAt() };
  }

  return {
    take: (choose = first) => takeJob(choose)?.run,
    drain,
    async idle() {
      while (running.size > 0) await Promise.race(running);
    },
  };
}
