import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { inParallel } from '../../base/shared/parallel';
import type { DeepReadonly } from '../../base/shared/parse';
import { err, ok } from '../../base/shared/result';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import type { Quota } from '../../clients/atlassian/quota';
import { assignmentId } from '../core/assignment';
import { mirrorItem } from '../core/jira/report';
import { positionOf } from '../core/switches';
import { type AssignmentCommandTime, begin, startSearch } from '../core/transition';
import { unroutedState } from '../core/unrouted';
import type { Tables } from '../definition/tables';
import { fieldsFor, toItem } from '../events/item';
import type { Assignment } from '../schema/assignment-schema';
import type { RoutedSpace } from '../schema/table-schema';
import type { Assignments } from '../store/assignments';
import { batchTask } from '../store/tasks';
import type { BatchView } from './contract';

const batch = z.object({
  by: z.pipe(z.string(), z.transform(toAccountId)),
  startedAt: z.number(),
  /** When the latest page was finished. */
  advancedAt: z.number(),
  /** The ids of the work items that are still to be routed. */
  left: z.array(z.string()),
  total: z.number(),
  routed: z.number(),
  /** The total time spent waiting for the site's share, and the end of the latest wait. */
  waited: z.optional(z.object({ ms: z.number(), until: z.number() })),
  /** Routing was turned off, or the license ended, before the batch was finished. */
  isStopped: z.optional(z.literal(true)),
});
type Batch = DeepReadonly<z.output<typeof batch>>;

const documentOf = (space: string) =>
  defineDocument<{ readonly v: 1; readonly batch?: Batch }>({
    entity: 'routing-table',
    key: `batch-${space}`,
    schema: z.object({ v: z.literal(1), batch: z.optional(batch) }),
    initial: { v: 1 },
    attributes: { state: 'batch', space, savedAt: 0 },
  });

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'correlation' | 'isLicensed'> & {
  jira: Pick<Jira, 'fetchWorkItems'>;
  quota: Pick<Quota, 'admitBulk' | 'bulkWaitsUntil'>;
  tables: Pick<Tables, 'loadSpace' | 'loadSpaces'>;
  assignments: Pick<Assignments, 'records' | 'wakeRouter'>;
};

export type Batches = {
  /** Returns false if the space's previous batch is still running. */
  start(space: string, ids: readonly string[], by: AccountId): Promise<boolean>;
  /** Whether the space's latest batch is this person's, and has all of this work ahead of it. */
  covers(space: string, ids: readonly string[], by: AccountId): Promise<boolean>;
  /** Routes the next page, and queues the one after it. */
  advance(space: string): Promise<void>;
  /** Continues the batches whose task was lost. */
  resume(): Promise<void>;
  /** Undefined unless a batch is running, or has just ended. */
  loadView(space: string): Promise<BatchView | undefined>;
};

const PAGE = 50;
/** The pause between two pages, so that a batch doesn't delay new work. */
const PAUSE_SECONDS = 10;
const STALLED_MS = 5 * MINUTE_MS;
const SHOWN_AFTER_END_MS = 10 * MINUTE_MS;
/** After this long, the preview that the person confirmed is too old to act on. Waiting for the share doesn't count. */
const LONGEST_MS = DAY_MS;

/** Routes existing work items on request, one page at a time. Each space has at most one running batch. */
export function createBatches(deps: Deps): Batches {
  const { store, clock, queue, correlation, isLicensed, jira, quota, tables, assignments } = deps;
  const { records } = assignments;
  const queuePage = (space: string, delaySeconds?: number): Promise<void> =>
    queue.push('commands', batchTask.of({ type: 'route-batch', space }), delaySeconds);
  const isRunning = ({ left, isStopped, startedAt, waited }: Batch): boolean =>
    left.length > 0 && !isStopped && clock.now() - startedAt - (waited?.ms ?? 0) < LONGEST_MS;

  /** Starts the search for a holder. Returns true if this batch has started it, now or in an earlier attempt. */
  async function route(workItem: WorkItem, space: RoutedSpace, { by, startedAt }: Batch): Promise<boolean> {
    const item = toItem(workItem, space);
    const id = assignmentId(item.id);
    // Every attempt uses the same command ID, so a repeated task can't start a second search.
    const command = { id: `batch:${startedAt}`, correlation, via: 'jira' } as const;
    const needsAssignee = item.space === space.id && item.assignee === undefined && item.progress !== 'closed';
    const requestRouting = (state: Assignment, now: AssignmentCommandTime) =>
      startSearch(begin(state, now), { cause: 'asked', by });
    const changed = await records.change(id, command, (state, now) =>
      needsAssignee && unroutedState(state) === 'idle' ? ok(requestRouting(state, now)) : err('not-needed'),
    );
    if (changed !== undefined) return changed.ok;

    // The work item has no assignment yet.
    if (!needsAssignee) return false;
    const now = { at: clock.now(), sequence: 1 };
    const { stored } = await records.create(id, command, requestRouting(mirrorItem(item, space, now).next, now));
    return stored.commands.includes(command.id);
  }

  /**
   * If the site's share of REST points is used up, throws the wait, which has the task retried later. Each wait is
   * added to `waited` once, however many tasks run into it.
   */
  async function admitOrThrow(space: string, version: number, running: Batch): Promise<void> {
    const wait = await quota.admitBulk();
    if (wait === undefined) return;
    const from = Math.max(clock.now(), running.waited?.until ?? 0);
    const waited = { ms: (running.waited?.ms ?? 0) + wait.until - from, until: wait.until };
    if (wait.until > from)
      await documentOf(space).save(store, { version, data: { v: 1, batch: { ...running, waited } } });
    throw wait;
  }

  async function routePage(space: RoutedSpace, running: Batch): Promise<Batch> {
    const workItems = await jira.fetchWorkItems(running.left.slice(0, PAGE), fieldsFor(space, []));
    const results = await inParallel(workItems, async (workItem) =>
      (await route(workItem, space, running)) ? [assignmentId(workItem.id)] : [],
    );
    const routed = results.flat();
    if (routed.length > 0) await assignments.wakeRouter(routed);
    return { ...running, left: running.left.slice(PAGE), routed: running.routed + routed.length };
  }

  return {
    async start(space, left, by) {
      const { version, data } = await documentOf(space).load(store);
      if (data.batch && isRunning(data.batch)) return false;
      const at = clock.now();
      const next = { by, startedAt: at, advancedAt: at, left, total: left.length, routed: 0 };
      if (!(await documentOf(space).save(store, { version, data: { v: 1, batch: next } }))) return false;
      await queuePage(space);
      return true;
    },

    async covers(space, ids, by) {
      const latestBatch = (await documentOf(space).load(store)).data.batch;
      if (latestBatch?.by !== by) return false;
      const ahead = new Set(isRunning(latestBatch) ? latestBatch.left : []);
      return ids.every((id) => ahead.has(id));
    },

    async advance(id) {
      const [{ version, data }, space] = await Promise.all([documentOf(id).load(store), tables.loadSpace(id)]);
      if (data.batch === undefined || !isRunning(data.batch)) return;
      const canRoute = space !== undefined && positionOf(space) === 'on' && (await isLicensed());
      if (canRoute) await admitOrThrow(id, version, data.batch);
      const advanced: Batch = canRoute ? await routePage(space, data.batch) : { ...data.batch, isStopped: true };
      const next = { ...advanced, advancedAt: clock.now() };
      // If another run has finished this page first, that run queues the next one.
      const isSaved = await documentOf(id).save(store, { version, data: { v: 1, batch: next } });
      if (isSaved && isRunning(next)) await queuePage(id, PAUSE_SECONDS);
    },

    async resume() {
      const documents = (await tables.loadSpaces()).map(({ id }) => ({ id, ...documentOf(id) }));
      if (documents.length === 0) return;
      const rows = await store.getMany(documents.map(({ ref }) => ref));
      await inParallel(documents, async ({ id, from }) => {
        const latestBatch = from(rows).data.batch;
        if (latestBatch && isRunning(latestBatch) && clock.now() - latestBatch.advancedAt > STALLED_MS)
          await queuePage(id);
      });
    },

    async loadView(space) {
      const latestBatch = (await documentOf(space).load(store)).data.batch;
      if (latestBatch === undefined) return undefined;
      const { total, routed, left, advancedAt } = latestBatch;
      const counts = { total, routed, skipped: total - left.length - routed };
      if (isRunning(latestBatch)) {
        const until = await quota.bulkWaitsUntil();
        return { ...counts, state: 'running', waitsUntil: until > clock.now() ? until : undefined };
      }
      if (clock.now() - advancedAt >= SHOWN_AFTER_END_MS) return undefined;
      return { ...counts, state: left.length > 0 ? 'stopped' : 'done' };
    },
  };
}
