import type { CommandTask } from '../../ports';
import type { Instant } from '../../shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS } from '../../shared/durations';
import { type KeptTaskPorts, queueKeptTask } from './kept-tasks';

type ChainStep = {
  readonly kind: string;
  /** Tells the chains of one kind apart. */
  readonly id?: string;
  /** When the previous step queued this one. A step without it begins the chain again. */
  readonly queuedAt?: Instant;
  /** Set this unless a schedule begins the chain again, and queue the first step with `queueKeptTask`. */
  readonly isStored?: boolean;
};

type NextStep = { readonly task: (queuedAt: Instant) => CommandTask; readonly pauseSeconds: number };

/** Longer than Forge retries a task. */
const TTL_SECONDS = (7 * DAY_MS) / 1_000;

/**
 * Runs one step of a chain of tasks that carry their own position, and queues the step that `work` returns, if any.
 * Only the latest task of a chain runs, so a duplicate doesn't fork it. Chains of one kind take turns: a step's pause
 * begins when the last queued step of that kind is due. So ten chains put no more load on the store than one.
 *
 * For a new chain, copy `approvals/events/deleted-project.ts`. A page can be empty although more follow, and one row
 * can be unreadable.
 */
export async function runChainStep(
  ports: KeptTaskPorts,
  { kind, id = '', queuedAt, isStored }: ChainStep,
  work: () => Promise<NextStep | undefined>,
): Promise<void> {
  const { store, clock, queue } = ports;
  const lastQueuedKey = `chain:${kind}:${id}`;
  const lastTurnKey = `chain-turn:${kind}`;
  const loadTime = async (key: string): Promise<Instant> => Number((await store.getMany([{ key }])).get(key) ?? 0);

  const isSuperseded = queuedAt !== undefined && queuedAt < (await loadTime(lastQueuedKey));
  if (isSuperseded) return;

  const next = await work();
  if (next === undefined) return;

  const now = clock.now();
  const lastTurnAt = await loadTime(lastTurnKey);
  const waitSeconds = Math.max(0, Math.ceil((lastTurnAt - now) / 1_000));
  const delaySeconds = Math.min(waitSeconds + next.pauseSeconds, MAX_DELAY_SECONDS);
  // The task is queued first. Otherwise, the retry of a failed push would count as a duplicate.
  if (isStored) await queueKeptTask(ports, next.task(now), delaySeconds);
  else await queue.push('commands', next.task(now), delaySeconds);
  await store.setMany(
    [
      { key: lastQueuedKey, value: now },
      { key: lastTurnKey, value: now + delaySeconds * 1_000 },
    ],
    TTL_SECONDS,
  );
}
