import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { CommandTask, DocumentRef, Ports, Store } from '../../ports';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../shared/durations';
import { describeError } from '../../shared/errors';
import { asRecord } from '../../shared/parse';
import { writeNext } from '../document';
import { queryPages } from '../paging';

/**
 * Forge can lose a task. If nothing else remembers its work, the task is "kept": a copy is stored until it has run, and
 * an hourly job queues the copies that are overdue. They are rows of an entity, so erasing a person reaches them.
 */

export type KeptTaskPorts = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'>;

const PREFIX = 'kept-task:';
/** A task that is this late counts as lost. */
const LOST_MS = 5 * MINUTE_MS;
/** The wait after each repeat. A task that keeps failing looks like a lost one, so Baton gives up after the last. */
const WAITS_MS = [30 * MINUTE_MS, 6 * HOUR_MS, DAY_MS];
const REPEATS_PER_RUN = 100;
const PAUSE_SECONDS = 5;

const keptTaskRow = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal(1),
    task: z.looseObject({ type: z.string() }),
    overdueAt: z.number(),
    repeats: z.number(),
  }),
});

/** Queues a task that runs even if Forge loses it. Like any task, it must be safe to run twice, and late. */
export async function queueKeptTask(
  { store, clock, queue, log }: KeptTaskPorts,
  task: CommandTask,
  delaySeconds?: number,
): Promise<void> {
  const data = { v: 1, task, overdueAt: clock.now() + (delaySeconds ?? 0) * 1_000 + LOST_MS, repeats: 0 };
  const id = createHash('sha256').update(JSON.stringify(data)).digest('hex');
  try {
    await writeNext(store, { ...refOf(id), version: 0 }, { data });
  } catch (error) {
    // The task will almost certainly arrive, so a busy store must not hold it back.
    log.warn('task-not-kept', describeError(error));
  }
  await queue.push('commands', withId(task, id), delaySeconds);
}

/** Deletes the copy of a task that has run, if it has one. */
export async function forgetKeptTask(store: Store, task: unknown): Promise<void> {
  const { keptAs } = asRecord(task);
  if (typeof keptAs === 'string') await store.deleteEntity('lease', refOf(keptAs).key);
}

export async function queueOverdueTasks(ports: KeptTaskPorts): Promise<void> {
  let queued = 0;
  for await (const rows of queryPages(ports.store, { entity: 'lease', index: 'by-key', prefix: PREFIX })) {
    for (const row of rows) {
      if (await repeatIfOverdue(ports, row, queued * PAUSE_SECONDS)) queued += 1;
      if (queued === REPEATS_PER_RUN) return;
    }
  }
}

/** Returns whether it queued the task. */
async function repeatIfOverdue(
  { store, clock, queue, log }: KeptTaskPorts,
  { key, value }: { key: string; value: unknown },
  delaySeconds: number,
): Promise<boolean> {
  // An unreadable row is left for the later version of Baton that wrote it.
  const row = keptTaskRow.safeParse(value).data;
  if (row === undefined || clock.now() < row.data.overdueAt) return false;
  const { task, repeats } = row.data;
  const waitMs = WAITS_MS[repeats];
  if (waitMs === undefined) {
    if (await store.deleteVersion('lease', key, row.version)) log.error('task-given-up', { task: task.type });
    return false;
  }

  // The index lags. This write fails if the task has run meanwhile, was queued again, or had a person erased.
  const data = { ...row.data, overdueAt: clock.now() + waitMs, repeats: repeats + 1 };
  if (!(await writeNext(store, { entity: 'lease', key, version: row.version }, { data }))) return false;
  await queue.push('commands', withId(task, key.slice(PREFIX.length)), delaySeconds);
  log.warn('task-queued-again', { task: task.type });
  return true;
}

const refOf = (id: string): DocumentRef => ({ entity: 'lease', key: `${PREFIX}${id}` });

/** Handlers never see `keptAs`, because their schemas drop it. */
const withId = (task: object, id: string): CommandTask & { keptAs: string } => ({
  ...(task as CommandTask),
  keptAs: id,
});
