import type { CommandTask, Ports } from '../ports';
import type { Instant } from '../shared/brand';

/** Changes within this window share one run, so that a bulk import does not flood the queue. */
const WINDOW_SECONDS = 3;
/** How long a change may take to appear in an index. */
export const INDEX_LAG_SECONDS = 3;
/** Longer than the time between two sweeps. Each sweep queues a run if any work is due within this time. */
export const LOOK_AHEAD_MS = 6 * 60_000;
const TTL_SECONDS = 3_600;

/**
 * Wakes a task that finds its own work in an index, such as the router: now, soon, or at a given time. The stored
 * timestamps only prevent duplicate tasks. Each is written after its task is queued, and the sweep doesn't need them.
 */
export function createAlarm<Type extends string>(
  { store, clock, queue }: Pick<Ports, 'store' | 'clock' | 'queue'>,
  task: { readonly of: (body: { type: NoInfer<Type>; ids?: readonly string[] }) => CommandTask },
  type: Type,
) {
  const windowKey = `${type}:window`;
  const alarmKey = `${type}:alarm`;
  const loadTime = async (key: string): Promise<Instant> => Number((await store.getMany([{ key }])).get(key) ?? 0);
  const saveTime = (key: string, value: Instant): Promise<void> => store.setMany([{ key, value }], TTL_SECONDS);

  return {
    /**
     * Queues a run immediately, because a person is waiting. Passing the ids means that the run doesn't have to wait
     * for the index.
     */
    now: (ids: readonly string[]): Promise<void> => queue.push('commands', task.of({ type, ids })),

    /** Queues a run immediately for the first change of a burst, and another a few seconds later for the rest. */
    async soon(ids: readonly string[]): Promise<void> {
      const at = clock.now();
      const windowEndsAt = await loadTime(windowKey);
      if (at < windowEndsAt) return;
      const runAfterWindow = { task: task.of({ type }), delaySeconds: WINDOW_SECONDS + INDEX_LAG_SECONDS };
      const immediateRuns = ids.length === 0 ? [] : [{ task: task.of({ type, ids }) }];
      await queue.pushAll('commands', [...immediateRuns, runAfterWindow]);
      await saveTime(windowKey, at + WINDOW_SECONDS * 1_000);
    },

    /** Queues a run for `dueAt`. Does nothing if an earlier alarm is set, because that run will set the next alarm. */
    async at(dueAt: Instant): Promise<void> {
      const isLeftToSweep = dueAt > clock.now() + LOOK_AHEAD_MS;
      if (isLeftToSweep) return;
      const lastAlarmAt = await loadTime(alarmKey);
      const now = clock.now();
      const delaySeconds = Math.max(INDEX_LAG_SECONDS, Math.ceil((dueAt - now) / 1_000));
      const ringsAt = now + delaySeconds * 1_000;
      // Delays are whole seconds, so an alarm that rings less than a second later is as good as a new one.
      const isCoveredByLastAlarm = now < lastAlarmAt && lastAlarmAt < ringsAt + 1_000;
      if (isCoveredByLastAlarm) return;
      await queue.push('commands', task.of({ type }), delaySeconds);
      await saveTime(alarmKey, ringsAt);
    },
  };
}
