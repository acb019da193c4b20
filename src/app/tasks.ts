import * as z from 'zod/mini';
import type { CommandTask } from '../base/ports';
import { forgetKeptTask } from '../base/runtime/background/kept-tasks';
import { runEach } from '../base/runtime/background/run-each';
import { clickedRow, clickedRowKey } from '../base/runtime/submission';
import type { TaskWork } from '../base/runtime/task';
import { MAX_DELAY_SECONDS } from '../base/shared/durations';
import { lazily } from '../base/shared/lazily';
import { inParallelUpTo } from '../base/shared/parallel';
import { parseOrThrow } from '../base/shared/parse';
import { chargeTo } from '../clients/atlassian/usage';
import { gather, type Services } from '../features/module';
import { byPrefix } from '../messaging/bridge/engine';
import { createJobs } from './jobs';
import { upgradeDeliveryTask, upgradeTask } from './upgrade-task';
import { usageCauseOf, usageCauseOfRecord } from './usage';

/**
 * Hands background work to the modules: product events, the tasks of the queues, and scheduled jobs. All of it
 * runs inside `chargeTo`, which attributes its REST points to a cause. Bulk tasks wait while those points run low.
 */

/**
 * A task for a single record is retried by Forge. A task from the sweep lists several records, and the next sweep picks
 * up any that fail. `clicked` is the Slack message to redraw afterward, if a click queued the task.
 */
const relayTask = z.object({ id: z.union([z.string(), z.array(z.string())]), clicked: z.optional(clickedRow) });

export function createDispatch(services: Services) {
  const { store, clock, log, modules } = services;
  const jobs = createJobs(services, (job) => chargeTo('background', () => job.run(services)));

  /** Asks the jobs, and then the handlers of each module, until one recognizes the task. */
  async function findWork(task: unknown): Promise<TaskWork | undefined> {
    const job = jobs.handler(task);
    if (job !== undefined) return job;
    for (const module of modules) {
      const handlers = await module.tasks?.(services);
      const work = handlers?.map((handler) => handler(task)).find(Boolean);
      if (work !== undefined)
        return { ...work, run: () => chargeTo(usageCauseOf(module), () => runOrDefer(services, work, task)) };
    }
    log.error('task-unknown');
    return undefined;
  }

  return {
    /** Each listener names the rows that it needs (`refs`), so that one read of the store serves them all. */
    async productEvent(payload: unknown): Promise<void> {
      const event = (await import('../site/subjects/events/product-event')).parseSubjectEvent(payload);
      if (event.type === 'unsupported') return log.info('event-ignored', { eventType: event.eventType });
      if (event.type === 'space-archive-reported') {
        const { checkSpaceEvent } = await import('../site/subjects/reading/recheck-archives');
        return chargeTo('background', () => checkSpaceEvent(services, event));
      }
      const { isStateFieldEvent } = await import('../site/subjects/events/state-field-events');
      if (await isStateFieldEvent(services, payload)) return;
      const plans = await gather(modules, async (module) => {
        const listener = await module.productEvents?.(services);
        if (!listener) return [];
        const plan = await listener(event, payload);
        return [{ ...plan, cause: usageCauseOf(module) }];
      });
      const rows = await store.getMany(plans.flatMap(({ refs }) => refs));
      await inParallelUpTo(plans.length, plans, ({ handle, cause }) => chargeTo(cause, () => handle(rows)));
    },

    /** Runs a task of the queue `commands` or `daily`, which differ only in their time limit. */
    async runCommand(body: unknown): Promise<void> {
      const task = upgradeTask(body, clock.now());
      if (task !== undefined) await (await findWork(task))?.run();
    },

    runRelay: (task: unknown): Promise<void> => runRelayTask(services, task),

    async runDelivery(body: unknown): Promise<void> {
      const { runTask } = services.delivery;
      const task = upgradeDeliveryTask(body);
      await chargeTo(usageCauseOfRecord(modules, String(task.record)), () => runTask(task));
    },

    runJobs: jobs.start,
  };
}

/** Runs the work now, unless it is bulk work and the site is short of REST points. */
async function runOrDefer({ quota, queue, store }: Services, work: TaskWork, task: unknown): Promise<void> {
  const lowQuotaError = work.bulk === undefined ? undefined : await quota.admitBulk();
  if (lowQuotaError === undefined) {
    await work.run();
    return forgetKeptTask(store, task);
  }

  // Forge retries a failed task for a day. That is enough for routine work, which a scheduled job queues again.
  if (work.bulk === 'routine') throw lowQuotaError;
  // One-off work would be lost after that day, so it becomes a new task.
  await queue.push('commands', task as CommandTask, MAX_DELAY_SECONDS);
}

async function runRelayTask(services: Services, task: unknown): Promise<void> {
  const { log, modules, recordTypes } = services;
  const { id: idOrIds, clicked } = parseOrThrow(relayTask, task, 'relay task');
  const { loadNotifier, redraw } = services.delivery;
  if (clicked !== undefined) await services.bridge.answers.expectRedraw(clickedRowKey(clicked));

  // A record's ID begins with the prefix of its type. Each type prepares its relay once, for all of its records.
  const relays = recordTypes.map(({ prefix }) => {
    const records = [idOrIds].flat().filter((record) => record.startsWith(prefix));
    return { prefix, prepare: lazily(async () => (await loadNotifier(prefix))?.prepareRelay(records)) };
  });

  async function relayAndRedraw(record: string): Promise<void> {
    const relay = await byPrefix(relays, record)?.prepare();
    if (relay === undefined) return log.error('relay-without-engine', { record });
    await chargeTo(usageCauseOfRecord(modules, record), async () => {
      await relay(record);
      if (clicked !== undefined) await redraw(record, clicked);
    });
  }

  if (typeof idOrIds === 'string') await relayAndRedraw(idOrIds);
  else await runEach(log, 'relay', idOrIds, relayAndRedraw);
}
