import { retryOnConflict, writeNext } from '../../base/ledger/document';
import { pagesOf } from '../../base/ledger/paging';
import type { Ports } from '../../base/ports';
import type { DefinitionId, Instant } from '../../base/shared/brand';
import { MAX_DELAY_SECONDS, MINUTE_MS } from '../../base/shared/durations';
import { describeError, PausedError, PermanentError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Quota } from '../../clients/atlassian/quota';
import { NEW_WORK_POINTS, nextHour } from '../../clients/atlassian/share';
import type { ReportedChange, SubjectKey } from '../../site/subjects/core/model';
import { idOf } from '../../site/subjects/reading/field-value';
import { urgentStartsTask, waitingStartsTask } from '../store/tasks';
import { parseWaiting, WAITING_PREFIX, type WaitingStartRow, waitingRef } from '../store/waiting-start';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'> & {
  quota: Pick<Quota, 'roomFor' | 'spend'>;
  jira: Pick<Jira, 'highestPriority' | 'searchWorkItems' | 'workItems'>;
};

/** Starts what is still due, and returns the number of approvals that it started. */
type Start = (waiting: WaitingStartRow['data']) => Promise<number>;

const PER_RUN = 10;
const MAX_CONCURRENT = 4;
/** Long enough for a change to show in the store's indexes and in Jira's search. */
const PAUSE_SECONDS = 10;
/** A run that is this late counts as lost. */
const LOST_MS = 2 * MINUTE_MS;
const READ_POINTS = 2;
const TTL_SECONDS = 86_400;
const NEXT_RUN = { key: 'starts:next-run' } as const;
const ALL = { entity: 'subject', index: 'by-key', prefix: WAITING_PREFIX } as const;

/** Holds the automatic starts that don't fit into the site's share, and works through them in the following hours. */
export function createWaitingStarts({ store, clock, queue, log, quota, jira }: Deps) {
  const added: SubjectKey[] = [];
  const load = async (key: string): Promise<WaitingStartRow | undefined> =>
    parseWaiting(await store.getEntity('subject', key));
  const nextRunAt = async (): Promise<Instant> => Number((await store.getMany([NEXT_RUN])).get(NEXT_RUN.key) ?? 0);

  async function queueRun(seconds: number, after?: string): Promise<void> {
    const at = clock.now() + seconds * 1_000;
    await queue.push('commands', waitingStartsTask.of({ type: 'waiting-starts', at, after }), seconds);
    await store.setMany([{ ...NEXT_RUN, value: at }], TTL_SECONDS);
  }

  async function queueUrgent(ids: readonly string[]): Promise<void> {
    if (ids.length > 0)
      await queue.push('commands', urgentStartsTask.of({ type: 'urgent-starts', ids: [...ids] }), PAUSE_SECONDS);
  }

  async function ensureRun(): Promise<void> {
    if (clock.now() > (await nextRunAt()) + LOST_MS) await queueRun(PAUSE_SECONDS);
  }

  async function firstKeys(most: number, after = ''): Promise<readonly string[]> {
    const keys: string[] = [];
    for await (const rows of pagesOf(store, ALL)) {
      keys.push(...rows.map(({ key }) => key).filter((key) => key > after));
      if (keys.length >= most) break;
    }
    return keys.slice(0, most);
  }

  /** Returns the points that it took. A row that has changed in the meantime stays for another look. */
  async function release(key: string, start: Start): Promise<number> {
    const row = await load(key);
    if (row === undefined) return 0;
    const started = await start(row.data);
    if ((await load(key))?.version === row.version) await store.deleteEntity('subject', key);
    return Math.max(READ_POINTS, started * NEW_WORK_POINTS.starts);
  }

  function skipFailed(error: unknown): number {
    if (error instanceof PausedError) throw error;
    log.warn('event-postponed', { eventType: 'waiting-start', ...describeError(error) });
    return READ_POINTS;
  }

  /** Events don't carry the priority. A search costs points only for what it finds. */
  async function urgentAmong(ids: readonly string[]): Promise<readonly { id: string }[]> {
    const highest = await jira.highestPriority();
    if (highest === undefined) return [];
    const jql = `id in (${ids.join(', ')}) AND priority = ${highest.id}`;
    try {
      return (await jira.searchWorkItems({ jql, fields: ['priority'], limit: ids.length })).items;
    } catch (error) {
      // Jira may refuse a query that names a deleted or hidden work item.
      if (!(error instanceof PermanentError)) throw error;
      return (await jira.workItems(ids, ['priority'])).filter(({ fields }) => idOf(fields.priority) === highest.id);
    }
  }

  return {
    queueUrgent,

    /** Call `flush` before the invocation ends. */
    async add(subject: SubjectKey, definitions: readonly DefinitionId[], told?: ReportedChange): Promise<void> {
      const ref = waitingRef(subject);
      await retryOnConflict(ref.key, async () => {
        const row = await load(ref.key);
        const starts = new Map(row?.data.starts.map((each) => [each.definition, each]));
        for (const definition of definitions) {
          const known = starts.get(definition);
          starts.set(definition, { definition, since: known?.since ?? clock.now(), told: newer(known?.told, told) });
        }
        const data = { v: 1, subject, starts: [...starts.values()] };
        return (await writeNext(store, { ...ref, version: row?.version ?? 0 }, { data })) || undefined;
      });
      added.push(subject);
    },

    /** Queues the tasks for all that this invocation has added. */
    async flush(): Promise<void> {
      if (added.length === 0) return;
      const ids = added.splice(0).flatMap(({ kind, id }) => (kind === 'work-item' ? [id] : []));
      await queueUrgent(ids);
      await ensureRun();
    },

    /** Queues a run if starts are waiting, in case the last task was lost. */
    async resume(): Promise<void> {
      if ((await firstKeys(1)).length > 0) await ensureRun();
    },

    /** Each run continues after the last one's keys, so that rows that keep failing can't hold up the others. */
    async run({ at, after }: { at: Instant; after?: string }, start: Start): Promise<void> {
      if (at < (await nextRunAt())) return;
      const { shared } = await quota.roomFor('starts');
      const keys = shared === 0 ? [] : await firstKeys(Math.min(shared, PER_RUN), after);
      if (keys.length > 0) {
        const costs = await inParallel(MAX_CONCURRENT, keys, (key) => release(key, start).catch(skipFailed));
        await quota.spend({ points: costs.reduce((all, each) => all + each) });
        await queueRun(PAUSE_SECONDS, keys.at(-1));
      } else if ((await firstKeys(1)).length > 0) {
        const seconds = Math.ceil((nextHour(clock.now()) - clock.now()) / 1_000);
        await queueRun(Math.min(seconds, MAX_DELAY_SECONDS), shared === 0 ? after : undefined);
      } else {
        await store.setMany([{ ...NEXT_RUN, value: 0 }], TTL_SECONDS);
      }
    },

    async runUrgent(ids: readonly string[], start: Start): Promise<void> {
      const urgent = await urgentAmong(ids);
      await quota.spend({ points: READ_POINTS });
      await inParallel(MAX_CONCURRENT, urgent, ({ id }) => release(waitingRef({ kind: 'work-item', id }).key, start));
    },

    has: async (subject: SubjectKey): Promise<boolean> => (await load(waitingRef(subject).key)) !== undefined,
    count: async (most: number): Promise<number> => (await firstKeys(most)).length,
  };
}

export type WaitingStarts = ReturnType<typeof createWaitingStarts>;

const newer = (one?: ReportedChange, other?: ReportedChange): ReportedChange | undefined =>
  (other?.at ?? 0) >= (one?.at ?? 0) ? other : one;
