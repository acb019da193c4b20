import { retryOnConflict } from '../../base/ledger/document';
import type { Ports } from '../../base/ports';
import { MINUTE_MS } from '../../base/shared/durations';
import { describeError, PermanentError } from '../../base/shared/errors';
import { LANES, type LaneName } from '../core/codes';
import { hasWork, laneDocument, type ReviewLane } from '../store/lanes';
import { type ListToRead, readPage } from '../store/list-reader';
import { createAssignmentQueries } from '../store/store';
import { type RoutingTask, routingTask } from '../store/tasks';
import type { Router, RunRequest } from './router';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'> & { router: Router };
type Check = NonNullable<ReviewLane['check']>;

export const REVIEW_TRIES = 10;
/** A page takes about 100 of the 4,000 units that the store allows in a minute. No one waits for the slower lanes. */
const PAUSE_SECONDS: Record<LaneName, number> = { prompt: 10, bulk: 10, waiting: 30, check: 30 };
const SPARE_DELAY_SECONDS = 60;
/** If a lane stands still for this long, its task counts as lost. */
const STALLED_MS = 5 * MINUTE_MS;

/**
 * Reviews lists of any length, a page in each task. A task names the version of the lane that it continues, so each lane
 * has a single chain of tasks, however many reviews are asked for, and however often a task is delivered.
 */
export function createLongReviews({ store, clock, queue, log, router }: Deps) {
  const queueStep = (lane: LaneName, version: number, delaySeconds?: number): Promise<void> =>
    queue.push('commands', routingTask.of({ type: 'review-lane', lane, version }), delaySeconds);

  /** Stores the lane and queues its next step. Returns false if another invocation has done so first. */
  async function advance(name: LaneName, version: number, lane: ReviewLane): Promise<boolean> {
    const document = laneDocument(name);
    const data = { ...lane, advancedAt: clock.now() };
    if (!(await document.save(store, { version, data }))) return false;
    if (hasWork(lane)) await queueStep(name, version + 1, PAUSE_SECONDS[name]);
    return true;
  }

  async function reviewNextPage(lane: ReviewLane): Promise<ReviewLane> {
    const { check, retry } = lane;
    const { ids, reads, rest } = retry ? { ...retry, rest: lane.lists } : await readPage(store, lane.lists);
    const left = await runRouter(check ? { ids, reads: true, since: check.since, page: check } : { ids, reads });
    const reviewed = ids.filter((id) => !left.includes(id));
    const tries = (retry?.tries ?? 0) + 1;
    const givesUp = left.length > 0 && tries === REVIEW_TRIES;
    if (givesUp) log.error('review-given-up', { assignments: left.length });
    return {
      ...lane,
      lists: rest,
      retry: left.length === 0 || givesUp ? undefined : { ids: [...left], reads, tries },
      check: check && (await withReviewed(check, reviewed, givesUp)),
    };
  }

  const withReviewed = async (check: Check, ids: readonly string[], hasGap: boolean): Promise<Check> => ({
    ...check,
    checked: check.checked + ids.length,
    unreadable: check.unreadable + (await countUnreadable(store, ids)),
    hasGaps: check.hasGaps || hasGap,
  });

  /** Returns the IDs that are left. A page that is refused uses up its tries, so that it can't block those behind it. */
  async function runRouter(request: RunRequest & { ids: readonly string[] }): Promise<readonly string[]> {
    if (request.ids.length === 0) return [];
    try {
      return await router.run(request);
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      log.warn('routing-task-refused', { task: 'review-lane', ...describeError(error) });
      return request.ids;
    }
  }

  return {
    /** A list that is already in the lane starts over, because its first pages were reviewed before the change. */
    async add(name: LaneName, added: readonly ListToRead[]): Promise<void> {
      if (added.length === 0) return;
      await retryOnConflict(`lane ${name}`, async () => {
        const { version, data } = await laneDocument(name).load(store);
        const lists = new Map([...data.lists, ...added].map((list) => [identityOf(list), list]));
        return (await advance(name, version, { ...data, lists: [...lists.values()].sort(heldWorkLast) })) || undefined;
      });
    },

    async step(task: Extract<RoutingTask, { type: 'review-lane' }>): Promise<void> {
      const { version, data } = await laneDocument(task.lane).load(store);
      if (!hasWork(data)) return;
      if (version === task.version) {
        await advance(task.lane, version, await reviewNextPage(data));
      } else if (version === task.version + 1 && !task.isSpare) {
        // An earlier attempt may have stored its step, and failed to queue the next. If not, the spare comes too late.
        await queue.push('commands', routingTask.of({ ...task, version, isSpare: true }), SPARE_DELAY_SECONDS);
      }
    },

    async start(name: LaneName): Promise<void> {
      const { version, data } = await laneDocument(name).load(store);
      if (hasWork(data)) await queueStep(name, version);
    },

    /** Replaces lost tasks, and returns the lanes that have work. */
    async resume(): Promise<readonly LaneName[]> {
      const rows = await store.getMany(LANES.map((name) => laneDocument(name).ref));
      const busy = LANES.map((name) => ({ name, ...laneDocument(name).from(rows) })).filter(({ data }) =>
        hasWork(data),
      );
      for (const { name, version, data } of busy) {
        if (clock.now() - data.advancedAt > STALLED_MS) await queueStep(name, version);
      }
      return busy.map(({ name }) => name);
    },
  };
}

/** Counts the assignments whose work items Jira didn't return. */
export async function countUnreadable(store: Deps['store'], ids: readonly string[]): Promise<number> {
  const all = await createAssignmentQueries(store).loadMany(ids);
  return all.filter(({ state }) => state.postponed !== undefined && !state.postponed.isForShare).length;
}

const identityOf = ({ name, scope: { pool, space, person }, reads }: ListToRead): string =>
  [name, pool, space, person, reads].join();

const heldWorkLast = (a: ListToRead, b: ListToRead): number => Number(a.name === 'open') - Number(b.name === 'open');
