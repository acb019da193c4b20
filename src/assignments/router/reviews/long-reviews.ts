import type { Ports } from '../../../base/ports';
import { retryOnConflict } from '../../../base/runtime/document';
import { MINUTE_MS } from '../../../base/shared/durations';
import { describeError, PermanentError } from '../../../base/shared/errors';
import { LANES, type LaneName } from '../../core/codes';
import { hasWork, laneDocument, type ReviewLane } from '../../store/lanes';
import { type ListToRead, readPage } from '../../store/list-reader';
import { createAssignmentQueries } from '../../store/store';
import { type RoutingTask, routingTask } from '../../store/tasks';
import type { Router, RunRequest } from '../router';

/**
 * A review has the router look at assignments that aren't due, for example after a pool has changed. Long lists wait in
 * a "lane", a stored queue of which each task reviews one page. There is one lane for each kind of review (see
 * `LANES`).
 *
 * A task names the version of the lane that it continues, so each lane has a single chain of tasks, however many
 * reviews are asked for, and however often a task is delivered.
 */

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'> & { router: Router };
type Check = NonNullable<ReviewLane['check']>;

export const REVIEW_TRIES = 10;
/** A page takes about 100 of the 4,000 units that the store allows in a minute. No one waits for the slower lanes. */
const PAUSE_SECONDS: Record<LaneName, number> = { prompt: 10, bulk: 10, waiting: 30, check: 30 };
const SPARE_DELAY_SECONDS = 60;
/** If a lane stands still for this long, its task counts as lost. */
const STALLED_MS = 5 * MINUTE_MS;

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

  /** Reviews what is left of the last page (`retry`), or else a new page, and returns the updated lane. */
  async function reviewNextPage(lane: ReviewLane): Promise<ReviewLane> {
    const { check, retry } = lane;
    const { ids, reads, rest } = retry ? { ...retry, rest: lane.lists } : await readPage(store, lane.lists);
    // Only the lane of the daily comparison has `check`, which holds its progress.
    const request = check ? { ids, reads: true, since: check.since, page: check } : { ids, reads };
    const unfinished = await runRouter(request);
    const reviewed = ids.filter((id) => !unfinished.includes(id));
    const tries = triesAfter(retry?.tries ?? 0, reviewed);
    const givesUp = unfinished.length > 0 && tries === REVIEW_TRIES;
    if (givesUp) log.error('review-given-up', { assignments: unfinished.length });
    return {
      ...lane,
      lists: rest,
      retry: unfinished.length === 0 || givesUp ? undefined : { ids: [...unfinished], reads, tries },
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
        const isSaved = await advance(name, version, { ...data, lists: [...lists.values()].sort(heldWorkLast) });
        return isSaved ? true : undefined;
      });
    },

    async step(task: Extract<RoutingTask, { type: 'review-lane' }>): Promise<void> {
      const { version, data } = await laneDocument(task.lane).load(store);
      if (!hasWork(data)) return;
      if (version === task.version) {
        await advance(task.lane, version, await reviewNextPage(data));
      } else if (version === task.version + 1 && !task.isSpare) {
        // An earlier delivery of this task may have stored its page, and failed to queue the next task. So queue a
        // spare. If the next task does exist, it advances the version first, and the spare does nothing.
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
      const lanes = LANES.map((name) => ({ name, ...laneDocument(name).from(rows) }));
      const busy = lanes.filter(({ data }) => hasWork(data));
      for (const { name, version, data } of busy) {
        if (clock.now() - data.advancedAt > STALLED_MS) await queueStep(name, version);
      }
      return busy.map(({ name }) => name);
    },
  };
}

/** A page that takes several runs is given up only if they get no further, so progress starts the count again. */
export const triesAfter = (earlierTries: number, reviewed: readonly string[]): number =>
  reviewed.length > 0 ? 1 : earlierTries + 1;

/** Counts the work items that Jira didn't return: those postponed for another reason than the share of REST points. */
async function countUnreadable(store: Deps['store'], ids: readonly string[]): Promise<number> {
  const assignments = await createAssignmentQueries(store).loadListed(ids);
  return assignments.filter(({ state }) => state.postponed !== undefined && !state.postponed.isForShare).length;
}

const identityOf = ({ name, scope: { pool, space, person }, reads }: ListToRead): string =>
  [name, pool, space, person, reads].join();

/** Offered and waiting work comes before the list `open`, which has the work that people already hold. */
const heldWorkLast = (a: ListToRead, b: ListToRead): number => Number(a.name === 'open') - Number(b.name === 'open');
