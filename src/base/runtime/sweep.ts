import type { DelayedTask, EntityName, Ports, QueuedTasks, QueueName, Store } from '../ports';
import type { Instant } from '../shared/brand';
import { describeError } from '../shared/errors';
import { inChunks } from '../shared/parallel';

type Task = QueuedTasks[QueueName];
type Page<T = Task> = { readonly tasks: readonly T[]; readonly cursor?: string | undefined };
type PageFinder<T> = (store: Pick<Store, 'query'>, before: Instant, cursor?: string) => Promise<Page<T>>;

/**
 * One kind of unfinished work. `find` looks for that work, oldest first, and returns the tasks that resume it. The
 * mapped type ties those tasks to the `queue`.
 */
export type SweepSource = {
  [Q in QueueName]: {
    readonly name: string;
    readonly queue: Q;
    /** Only work older than this is considered lost. Defaults to 0. */
    readonly graceMs?: number;
    readonly find: PageFinder<QueuedTasks[Q]>;
  };
}[QueueName];

/** After this long, a relay task counts as lost. */
export const LOST_RELAY_MS = 30_000;

/** The number of records that one task resumes. Forge limits the number of tasks per minute. */
export const PER_TASK = 5;
/**
 * Tasks start in small groups, spread over the time until the next sweep. At this pace they use less than half of the
 * per-minute limits of Forge's store and queues, which leaves the rest for interactive requests.
 */
const TASKS_PER_GROUP = 4;
const PAUSE_SECONDS = 10;
/** Within a group, tasks of one kind take turns. Their signals to open pages would fill Realtime's limit for a second. */
const TURN_SECONDS = 2;
const MAX_TASKS = 120;
const MAX_PAGES = 20;

/** An index sorted by time. Records store 0 for "nothing pending", so `from` is 1 by default. */
type TimeIndex = { readonly entity: EntityName; readonly index: string; readonly from?: Instant };

/** Finds the keys that are due and groups a few of them into each task. */
export function searchIndex<T>(
  { entity, index, from = 1 }: TimeIndex,
  toTask: (keys: readonly string[]) => T,
): PageFinder<T> {
  return async (store, to, cursor) => {
    const page = await store.query({ entity, index, range: { from, to }, limit: 100, cursor });
    const keys = page.rows.map(({ key }) => key);
    return { tasks: inChunks(PER_TASK, keys).map(toTask), cursor: page.cursor };
  };
}

/** The tasks that one source has found so far. `isOver` is set after its last page, or a failed one. */
type Search = Page & { readonly source: SweepSource; readonly isOver: boolean };

/**
 * Resumes work that is due, or was left behind by a lost task or a crashed invocation. Resuming work twice is harmless,
 * and the next sweep finds any work that fails.
 */
export function createSweep({ store, clock, log, queue }: Pick<Ports, 'store' | 'clock' | 'log' | 'queue'>) {
  /** Returns how many tasks it queued. */
  return async function sweep(sources: readonly SweepSource[]): Promise<number> {
    const searches = await findAll(sources);
    const chosen = interleave(searches).slice(0, MAX_TASKS);
    const delayed = inChunks(TASKS_PER_GROUP, chosen).flatMap((group, groupIndex) =>
      group.map((entry) => {
        const turn = group.filter(({ source }) => source === entry.source).indexOf(entry);
        return { ...entry, delaySeconds: groupIndex * PAUSE_SECONDS + turn * TURN_SECONDS };
      }),
    );
    for (const { source, tasks, isOver } of searches) {
      const tasksToQueue = delayed.filter((entry) => entry.source === source);
      const isMoreLeft = !isOver || tasksToQueue.length < tasks.length;
      if (tasksToQueue.length > 0) await resume(source, tasksToQueue, isMoreLeft);
    }
    return chosen.length;
  };

  /** Searches all sources in parallel, page by page, until it has found enough tasks. */
  async function findAll(sources: readonly SweepSource[]): Promise<readonly Search[]> {
    const now = clock.now();
    let searches = sources.map((source): Search => ({ source, tasks: [], isOver: false }));
    const isEnough = () => searches.every(({ isOver }) => isOver) || countTasks(searches) >= MAX_TASKS;
    for (let page = 0; page < MAX_PAGES && !isEnough(); page += 1) {
      searches = await Promise.all(searches.map((search) => (search.isOver ? search : findNextPage(search, now))));
    }
    return searches;
  }

  async function findNextPage({ source, tasks, cursor }: Search, now: Instant): Promise<Search> {
    try {
      const page = await source.find(store, now - (source.graceMs ?? 0), cursor);
      const isOver = page.cursor === undefined;
      return { source, tasks: [...tasks, ...page.tasks], cursor: page.cursor, isOver };
    } catch (error) {
      log.error('search-failed', { leftover: source.name, ...describeError(error) });
      await (await import('./observations')).observeRefusal({ store, clock, log }, 'sweep', error);
      return { source, tasks, isOver: true };
    }
  }

  async function resume({ name, queue: queueName }: SweepSource, tasks: readonly DelayedTask[], isMoreLeft: boolean) {
    try {
      await queue.pushAll(queueName, tasks);
      log.warn('work-resumed', { leftover: name, tasks: tasks.length, isMoreLeft });
    } catch (error) {
      log.error('work-not-resumed', { leftover: name, tasks: tasks.length, ...describeError(error) });
    }
  }
}

const countTasks = (searches: readonly Search[]) => searches.reduce((sum, { tasks }) => sum + tasks.length, 0);

/** Alternates between the kinds of task, so that no kind has to wait for another to finish. */
function interleave(searches: readonly Search[]): readonly { readonly source: SweepSource; readonly task: Task }[] {
  const longest = Math.max(0, ...searches.map(({ tasks }) => tasks.length));
  return Array.from({ length: longest }, (_, turn) =>
    searches.flatMap(({ source, tasks }) => tasks.slice(turn, turn + 1).map((task) => ({ source, task }))),
  ).flat();
}
