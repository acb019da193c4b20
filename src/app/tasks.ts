import * as z from 'zod/mini';
import { runEach } from '../base/ledger/run-each';
import { clickedRow, clickedRowKey } from '../base/ledger/submission';
import type { CommandTask } from '../base/ports';
import { MAX_DELAY_SECONDS } from '../base/shared/durations';
import { lazily } from '../base/shared/lazily';
import { inParallel } from '../base/shared/parallel';
import { asRecord, parseOrThrow } from '../base/shared/parse';
import { chargeTo } from '../clients/atlassian/usage';
import { gather, type Services } from '../features/module';
import { byPrefix } from '../messaging/bridge/engine';
import { createJobs } from './jobs';
import { usageCauseOf, usageCauseOfRecord } from './usage';

/**
 * A task queued by the sweep lists several records, and the next sweep picks up any that fail. A task for a single
 * record is retried by Forge.
 */
const relayTask = z.object({ id: z.union([z.string(), z.array(z.string())]), clicked: z.optional(clickedRow) });

/** Version 0.1.0 queued these tasks without `type`. Each body has a single key, which is used as the type. */
const UNTAGGED_TYPES = ['upkeep', 'digests', 'relinked', 'slack'];

export function withType(body: unknown): unknown {
  const [member = ''] = Object.keys(Object(body));
  return UNTAGGED_TYPES.includes(member) ? { type: member, ...Object(body) } : body;
}

/** Hands background work to the modules: product events, queued tasks and scheduled jobs. */
export function createDispatch(services: Services) {
  const { store, log, modules, recordTypes } = services;
  const jobs = createJobs(services, (job) => chargeTo('background', () => job.run(services)));

  return {
    async productEvent(payload: unknown): Promise<void> {
      const event = (await import('../site/subjects/events/product-event')).parseSubjectEvent(payload);
      if (event.type === 'unsupported') return log.info('event-ignored', { eventType: event.eventType });
      const plans = await gather(modules, async (each) => {
        const listener = await each.productEvents?.(services);
        return listener ? [{ ...(await listener(event, payload)), cause: usageCauseOf(each) }] : [];
      });
      const rows = await store.getMany(plans.flatMap(({ refs }) => refs));
      await inParallel(plans.length, plans, ({ handle, cause }) => chargeTo(cause, () => handle(rows)));
    },

    async runCommand(body: unknown): Promise<void> {
      const task = withType(body);
      const job = jobs.handler(task);
      if (job !== undefined) return job.run();
      for (const each of modules) {
        const work = (await each.tasks?.(services))?.map((handler) => handler(task)).find(Boolean);
        if (work === undefined) continue;
        return chargeTo(usageCauseOf(each), async () => {
          const wait = work.bulk && (await services.quota.admitBulk());
          if (wait === undefined) return work.run();
          if (work.bulk === 'routine') throw wait;
          // Queued anew, because Forge gives up on a task after a day of retries.
          await services.queue.push('commands', task as CommandTask, MAX_DELAY_SECONDS);
        });
      }
      log.error('task-unknown');
    },

    async runRelay(task: unknown): Promise<void> {
      const { id, clicked } = parseOrThrow(relayTask, task, 'relay task');
      const { loadNotifier, redraw } = services.delivery;
      if (clicked !== undefined) await services.bridge.answers.expectRedraw(clickedRowKey(clicked));
      const relays = recordTypes.map(({ prefix }) => {
        const records = [id].flat().filter((record) => record.startsWith(prefix));
        return { prefix, load: lazily(async () => (await loadNotifier(prefix))?.prepareRelay(records)) };
      });
      async function relay(record: string): Promise<void> {
        const run = await byPrefix(relays, record)?.load();
        if (run === undefined) return log.error('relay-without-engine', { record });
        await chargeTo(usageCauseOfRecord(modules, record), async () => {
          await run(record);
          if (clicked !== undefined) await redraw(record, clicked);
        });
      }
      await (typeof id === 'string' ? relay(id) : runEach(log, 'relay', id, relay));
    },

    async runDelivery(task: unknown): Promise<void> {
      const { runTask } = services.delivery;
      await chargeTo(usageCauseOfRecord(modules, String(asRecord(task).record)), () => runTask(task));
    },

    runJobs: jobs.start,
  };
}
