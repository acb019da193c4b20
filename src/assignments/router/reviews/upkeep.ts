import type { Ports } from '../../../base/ports';
import { INDEX_LAG_SECONDS } from '../../../base/runtime/alarm';
import { queueKeptTask } from '../../../base/runtime/background/kept-tasks';
import { observeRefusal } from '../../../base/runtime/observations';
import { type AccountId, toAccountId } from '../../../base/shared/brand';
import { MAX_DELAY_SECONDS } from '../../../base/shared/durations';
import { describeError, PermanentError } from '../../../base/shared/errors';
import { inChunks } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { assignmentId } from '../../core/assignment';
import type { LaneName } from '../../core/codes';
import { urgentStateOf } from '../../core/urgent/state';
import type { Pools } from '../../definition/pools';
import { addPartnerPools } from '../../definition/shared-work';
import type { Tables } from '../../definition/tables';
import { createProgress } from '../../events/reconcile/progress';
import {
  createSearch,
  findMovedOffers,
  findStalledSearches,
  type SpaceSearchDeps,
} from '../../events/reconcile/search';
import { type ListToRead, openListsOf, REVIEW_PAGE, readPage } from '../../store/list-reader';
import type { AssignmentQueries, ReviewScope, StoredAssignment } from '../../store/store';
import { type RoutingTask, routingTask } from '../../store/tasks';
import { loadWorkers } from '../../store/workers';
import { makeRefreshesDue } from '../group-checks';
import { queueRelays } from '../relays';
import type { Router } from '../router';
import { findPoolsAffectedByAbsence, findPoolsToWake, type LeadDeps } from '../waking';
import { createLongReviews, REVIEW_TRIES, triesAfter } from './long-reviews';

/**
 * Runs the queued tasks and the scheduled jobs of routing. Besides plain router runs, there are three kinds of work:
 * - A review has the router look at assignments that aren't due. With `reads`, it also compares them with Jira. What
 *   doesn't fit on the first page waits in a lane of `long-reviews.ts`.
 * - A search asks Jira for work items that Baton has missed.
 * - A refresh updates what Baton has copied from Jira about a space, or about a pool's groups.
 */

type Deps = SpaceSearchDeps &
  LeadDeps &
  Pick<Ports, 'queue' | 'log'> & {
    pools: Pick<Pools, 'loadAll' | 'list' | 'refresh' | 'isResized'>;
    tables: Pick<Tables, 'loadSpace' | 'loadSpaces' | 'loadVersion' | 'refresh'>;
    queries: Pick<AssignmentQueries, 'listIds' | 'listRestingIds' | 'loadHeldWork' | 'loadMany'>;
    router: Router;
    jira: Pick<Jira, 'fetchProject'>;
  };
type TaskOf<Type extends RoutingTask['type']> = Extract<RoutingTask, { type: Type }>;

export type RoutingUpkeep = {
  run(task: Exclude<RoutingTask, { type: 'refresh-schedules' }>): Promise<void>;
  /** Finds changes whose event was lost, waiting work whose wake-up was lost, and reviews whose task was lost. */
  runHourly(): Promise<void>;
  /** Looks up groups and spaces again, and compares each open assignment with Jira. */
  runDaily(): Promise<void>;
};

const READ_FROM_JIRA = true;
const SCHEDULES_PER_TASK = 5;
/** The pause between two tasks, so that long lists don't delay people who are waiting. */
const PAUSE_SECONDS = 10;
/** A change within this time of turning on a space also imports the work that is already assigned there. */
const JUST_TURNED_ON_MS = 30 * 60_000;

export function createRoutingUpkeep(deps: Deps): RoutingUpkeep {
  const { store, clock, queue, log, pools, tables, queries, router } = deps;
  const searchPage = createSearch(deps);
  const progress = createProgress(deps);
  const longReviews = createLongReviews(deps);

  /** Queues the tasks one pause apart. Delays beyond the queue's maximum wrap around to zero. */
  const pushPaced = (tasks: readonly RoutingTask[], firstSeconds = 0): Promise<void> =>
    queue.pushAll(
      'commands',
      tasks.map((task, index) => ({
        task: routingTask.of(task),
        delaySeconds: (firstSeconds + index * PAUSE_SECONDS) % MAX_DELAY_SECONDS,
      })),
    );

  async function review({ scope, reads, changedAt = clock.now() }: TaskOf<'review-routing'>): Promise<void> {
    const space = scope.space === undefined ? undefined : await tables.loadSpace(scope.space);
    if (space?.isOn && changedAt - space.since < JUST_TURNED_ON_MS) {
      // The import stores its position only after its first page.
      await queueKeptTask(deps, routingTask.of({ type: 'search-space', space: space.id, what: 'assigned' }));
    }
    const lists = (await findListsToReview(scope)).map((list) => ({ ...list, reads }));
    // A review of a routed space waits for the site's share of REST points. Others, as after turning routing off,
    // don't.
    await reviewLists(space?.isOn ? 'bulk' : 'prompt', lists);
    if (scope.person === undefined) return;
    const person = toAccountId(scope.person);
    const held = await queries.loadHeldWork(person);
    await reviewUnrouted(held);
    await reviewHandOvers(person, held);
  }

  /** The first page has the most urgent work, so it waits neither for the lane nor for the site's share. */
  async function reviewLists(lane: LaneName, lists: readonly ListToRead[]): Promise<void> {
    const { ids, reads, rest } = await readPage(store, lists);
    if (ids.length > 0 && lane === 'waiting') await makeRefreshesDue(deps);
    if (ids.length > 0) await pushPaced(reviewsOf(ids, reads));
    await longReviews.add(lane, rest);
  }

  /**
   * Reviews the person's work that no rule has routed, which needs a read to find its pool. The first page runs in this
   * task, so that it is done before a person who is going away is sent the list of their work.
   */
  async function reviewUnrouted(held: readonly StoredAssignment[]): Promise<void> {
    const ids = held.filter(({ state }) => state.routing === undefined).map(({ id }) => id);
    const [first, ...others] = reviewsOf(ids, READ_FROM_JIRA);
    if (others.length > 0) await pushPaced(others);
    if (first !== undefined) await reviewPage(first);
  }

  /**
   * Reviews the work to which the person has said yes, and for which Baton is looking for someone else. An absence ends
   * that yes. The person's lists lack such work, but their load has it.
   */
  async function reviewHandOvers(person: AccountId, held: readonly StoredAssignment[]): Promise<void> {
    const listed = new Set(held.map(({ id }) => id));
    const { open = [] } = (await loadWorkers(store, [person])).get(person) ?? {};
    const unlisted = await queries.loadMany(open.map(assignmentId).filter((id) => !listed.has(id)));
    const answered = unlisted.filter(({ state }) => state.holder?.id === person && urgentStateOf(state) === 'answered');
    if (answered.length > 0) await pushPaced(reviewsOf(answered.map(({ id }) => id)));
  }

  /** For a person or a pool, includes the work that may be waiting for them. */
  async function findListsToReview(scope: ReviewScope): Promise<readonly ListToRead[]> {
    const { person, pool } = scope;
    if (person !== undefined) return findListsForPerson(toAccountId(person));
    if (pool === undefined) return openListsOf(scope);
    const partners = (await addPartnerPools(deps, [pool])).filter((id) => id !== pool);
    return [...openListsOf(scope), ...partners.flatMap(unplacedListsOf)];
  }

  async function findListsForPerson(person: AccountId): Promise<readonly ListToRead[]> {
    const poolsToLead = await findPoolsAffectedByAbsence(deps, person);
    const wokenPools = (await findPoolsToWake(deps, new Set([person]))).filter((pool) => !poolsToLead.includes(pool));
    return [
      { name: 'offered', scope: { person } },
      { name: 'open', scope: { person } },
      ...wokenPools.flatMap(unplacedListsOf),
      ...poolsToLead.flatMap((pool) => openListsOf({ pool })),
    ];
  }

  /** Runs the router on the task's assignments, and queues another try for those that it didn't get to. */
  async function reviewPage(task: TaskOf<'review-assignments'>): Promise<void> {
    const unfinished = [...(await router.run(task))];
    if (unfinished.length === 0) return;
    const reviewed = task.ids.filter((id) => !unfinished.includes(id));
    const tries = triesAfter(task.tries, reviewed);
    if (tries === REVIEW_TRIES) return log.error('review-given-up', { assignments: unfinished.length });
    await pushPaced([{ ...task, ids: unfinished, tries }], tries * INDEX_LAG_SECONDS);
  }

  /** Compares each open assignment with Jira, searches for work items that have none, and looks at each schedule. */
  async function reconcile({ startedAt }: TaskOf<'reconcile'>): Promise<void> {
    const spaces = await loadRoutedSpaceIds();
    const poolIds = (await pools.list()).map(({ id }) => id);
    await progress.begin(startedAt, spaces);
    await pushPaced(
      inChunks(SCHEDULES_PER_TASK, poolIds).map((chunk) => ({ type: 'refresh-schedules', pools: [...chunk] })),
    );
    await pushPaced([...searchesOf(spaces, 'changed'), ...searchesOf(spaces, 'missed')]);
    await longReviews.start('check');
  }

  async function search(task: TaskOf<'search-space'>): Promise<void> {
    const next = await searchPage(task);
    if (next !== undefined) await pushPaced([next], PAUSE_SECONDS);
  }

  async function searchMoved(): Promise<void> {
    const ids = await findMovedOffers(deps.jira, await loadRoutedSpaceIds());
    if (ids.length > 0) await pushPaced(reviewsOf(ids, READ_FROM_JIRA));
  }

  async function refresh({ scope, ifResized }: TaskOf<'refresh-routing'>): Promise<void> {
    if (scope.space !== undefined) await tables.refresh(scope.space);
    if (scope.pool === undefined) return;
    if (ifResized && !(await pools.isResized(scope.pool))) return;
    const hasPoolChanged = await pools.refresh(scope.pool);
    if (hasPoolChanged) await pushPaced([{ type: 'review-routing', scope }]);
  }

  /** Reports a permanent refusal instead of retrying. Jira refuses if a space or a group is deleted, or hidden from Baton. */
  async function reportIfRefused(task: RoutingTask, work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      log.warn('routing-task-refused', { task: task.type, ...describeError(error) });
      if (task.type === 'refresh-routing') await observeRefusal(deps, 'routing-refresh', error);
      if (task.type === 'search-space' && !(await isSpaceGone(task.space)))
        await observeRefusal(deps, 'routing-search', error);
    }
  }

  /** Jira refuses every search in a deleted space, which isn't worth reporting to the admins. */
  async function isSpaceGone(space: string): Promise<boolean> {
    const [lookup] = await Promise.allSettled([deps.jira.fetchProject(space)]);
    return lookup.status === 'fulfilled' && lookup.value === undefined;
  }

  const loadRoutedSpaceIds = async (): Promise<readonly string[]> =>
    (await tables.loadSpaces()).filter(({ isOn }) => isOn).map(({ id }) => id);

  return {
    async run(task) {
      switch (task.type) {
        case 'route':
          // Queue relays for records that the router didn't get to, so that messages don't wait for a busy router.
          return queueRelays(deps, [], await router.run(task));
        case 'review-routing':
          return review(task);
        case 'review-assignments':
          return reviewPage(task);
        case 'review-lane':
          return longReviews.step(task);
        case 'reconcile':
          return reconcile(task);
        case 'search-space':
          return reportIfRefused(task, search(task));
        case 'search-moved':
          return reportIfRefused(task, searchMoved());
        case 'refresh-routing':
          return reportIfRefused(task, refresh(task));
      }
    },

    async runHourly() {
      const allSpaces = await tables.loadSpaces();
      if (allSpaces.length === 0) return;
      const busyLanes = await longReviews.resume();
      const routed = allSpaces.filter(({ isOn }) => isOn);
      const spaces = routed.map(({ id }) => id);
      if (spaces.length === 0) return;
      const hasOffers = (await queries.listIds('offered', {}, 1)).length > 0;
      await pushPaced([...searchesOf(spaces, 'changed'), ...(await findStalledSearches(deps, routed))]);
      if (hasOffers) await pushPaced([{ type: 'search-moved' }]);
      if (!busyLanes.includes('waiting')) await reviewLists('waiting', [{ name: 'waiting', scope: {} }]);
    },

    async runDaily() {
      const poolsWithGroups = (await pools.loadAll()).filter(({ groups }) => groups.length > 0);
      await pushPaced([
        ...poolsWithGroups.map(({ id: pool }): RoutingTask => ({ type: 'refresh-routing', scope: { pool } })),
        ...(await tables.loadSpaces()).flatMap(dailyTasksOf),
        { type: 'reconcile', startedAt: clock.now() },
      ]);
    },
  };
}

/** The daily comparison covers only spaces in which routing is on, so any other space gets a review instead. */
function dailyTasksOf({ id: space, isOn }: { id: string; isOn: boolean }): readonly RoutingTask[] {
  const refresh: RoutingTask = { type: 'refresh-routing', scope: { space } };
  return isOn ? [refresh] : [refresh, { type: 'review-routing', scope: { space } }];
}

const reviewsOf = (ids: readonly string[], reads?: boolean): readonly TaskOf<'review-assignments'>[] =>
  inChunks(REVIEW_PAGE, ids).map((chunk) => ({ type: 'review-assignments', ids: [...chunk], reads, tries: 0 }));

const searchesOf = (spaces: readonly string[], what: TaskOf<'search-space'>['what']): readonly RoutingTask[] =>
  spaces.map((space) => ({ type: 'search-space', space, what }));

/** The work that a newly available person could get: it is waiting, or offered to someone who is off duty. */
const unplacedListsOf = (pool: string): readonly ListToRead[] => [
  { name: 'waiting', scope: { pool } },
  { name: 'resting', scope: { pool } },
];
