import type { CommandTask, Ports } from '../ports';
import type { Instant } from '../shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS } from '../shared/durations';

type ChainStep = {
  readonly kind: string;
  /** Tells the chains of one kind apart. */
  readonly id?: string;
  /** A step without this begins the chain again. */
  readonly queuedAt?: Instant;
};

type NextStep = { readonly task: (queuedAt: Instant) => CommandTask; readonly pauseSeconds: number };

/** Longer than Forge retries a task. */
const TTL_SECONDS = (7 * DAY_MS) / 1_000;

/**
 * Runs one step of a chain of tasks that carry their own position, and queues the next. Only the latest task of a chain
 * runs, so a duplicate doesn't fork it. Chains of one kind take turns, so many load the store no more than one.
 */
export async function runChainStep(
  { store, clock, queue }: Pick<Ports, 'store' | 'clock' | 'queue'>,
  { kind, id = '', queuedAt }: ChainStep,
  work: () => Promise<NextStep | undefined>,
): Promise<void> {
  const key = `chain:${kind}:${id}`;
  const lastTurnKey = `chain-turn:${kind}`;
  const read = async (name: string) => Number((await store.getMany([{ key: name }])).get(name) ?? 0);
  if (queuedAt !== undefined && queuedAt < (await read(key))) return;

  const next = await work();
  if (next === undefined) return;

  const now = clock.now();
  const waitSeconds = Math.max(0, Math.ceil(((await read(lastTurnKey)) - now) / 1_000));
  const delaySeconds = Math.min(waitSeconds + next.pauseSeconds, MAX_DELAY_SECONDS);
  // The task is queued first. Otherwise, the retry of a failed push would count as a duplicate.
  await queue.push('commands', next.task(now), delaySeconds);
  await store.setMany(
    [
      { key, value: now },
      { key: lastTurnKey, value: now + delaySeconds * 1_000 },
    ],
    TTL_SECONDS,
  );
}
