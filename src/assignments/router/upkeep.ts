import { INDEX_LAG_SECONDS } from '../../base/ledger/alarm';
import { observeRefusal } from '../../base/ledger/observations';
import type { Ports } from '../../base/ports';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { MAX_DELAY_SECONDS } from '../../base/shared/durations';
import { describeError, PermanentError } from '../../base/shared/errors';
import { inChunks, inParallel } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Pools } from '../definition/pools';
import type { Tables } from '../definition/tables';
import { createProgress } from '../events/reconcile/progress';
import { createSearch, findMovedOffers, type SpaceSearchDeps } from '../events/reconcile/search';
import { type AssignmentQueries, OPEN_LISTS, type ReviewScope } from '../store/store';
import { type RoutingTask, routingTask } from '../store/tasks';
import { queueRelays } from './relays';
import type { Router } from './router';
import { type LeadDeps, poolsAffectedByAbsence, workFor, workForPools } from './waking';

type Deps = SpaceSearchDeps &
  LeadDeps &
  Pick<Ports, 'queue' | 'log'> & {
    pools: Pick<Pools, 'all' | 'listed' | 'refresh'>;
    tables: Pick<Tables, 'space' | 'spaces' | 'version' | 'refresh'>;
    queries: Pick<AssignmentQueries, 'idsIn' | 'restingIn' | 'byIds' | 'heldBy'>;
    router: Router;
    jira: Pick<Jira, 'project'>;
  };
type TaskOf<Type extends RoutingTask['type']> = Extract<RoutingTask, { type: Type }>;

export type RoutingUpkeep = {
  run(task: RoutingTask): Promise<void>;
  /** Finds changes whose event was lost, and waiting work whose wake-up was lost. */
  hourly(): Promise<void>;
  /** Looks up groups and spaces again, and compares each open assignment with Jira. */
  daily(): Promise<void>;
};

const PAGE = 100;
/** The pause between two pages, so that long lists don't delay people who are waiting. */
const PAUSE_SECONDS = 10;
const REVIEW_TRIES = 10;
/** A review within this time of turning on a space also imports the work that is already assigned there. */
const JUST_TURNED_ON_MS = 30 * 60_000;

/** The background work of routing. */
export function createRoutingUpkeep(deps: Deps): RoutingUpkeep {
  const { clock, queue, log, pools, tables, queries, router } = deps;
  const [searchPage, progress] = [createSearch(deps), createProgress(deps)];

  const pushPaced = (tasks: readonly RoutingTask[], firstSeconds = 0): Promise<void> =>
    queue.pushAll(
      'commands',
      tasks.map((task, n) => ({
        task: routingTask.of(task),
        delaySeconds: (firstSeconds + n * PAUSE_SECONDS) % MAX_DELAY_SECONDS,
      })),
    );

  async function review({ scope, reads }: TaskOf<'review-routing'>): Promise<void> {
    const space = scope.space === undefined ? undefined : await tables.space(scope.space);
    if (space?.isOn && clock.now() - space.since < JUST_TURNED_ON_MS) {
      await pushPaced([{ type: 'search-space', space: space.id, what: 'assigned' }]);
    }
    // The first page has the most urgent offers. Neither it nor turning routing off waits for the site's share.
    const pages = reviewsOf([...new Set(await idsIn(scope))], reads);
    await pushPaced(pages.map((page, n) => (space?.isOn && n > 0 ? { ...page, isBulk: true } : page)));
    if (scope.person !== undefined) await reviewUnrouted(toAccountId(scope.person));
  }

  /**
   * Work that arrived with its assignee needs a read to find its pool. The first page isn't queued, so that the list for
   * a person who is going away includes it.
   */
  async function reviewUnrouted(person: AccountId): Promise<void> {
    const unrouted = (await queries.heldBy(person)).filter(({ state }) => state.routing === undefined);
    const [first, ...others] = reviewsOf(
      unrouted.map(({ id }) => id),
      true,
    );
    if (others.length > 0) await pushPaced(others);
    if (first !== undefined) await reviewPage(first);
  }

  /** For a person or a pool, includes the work that may be waiting for them. */
  async function idsIn(scope: ReviewScope): Promise<readonly string[]> {
    const { person, pool } = scope;
    if (person !== undefined) return idsAround(toAccountId(person));
    const own = await openIn(scope);
    return pool === undefined ? own : [...own, ...(await workForPools(deps, [pool]))];
  }

  const openIn = async (scope: ReviewScope): Promise<readonly string[]> =>
    (await inParallel(1, OPEN_LISTS, (list) => queries.idsIn(list, scope))).flat();

  async function idsAround(person: AccountId): Promise<readonly string[]> {
    const led = await inParallel(1, await poolsAffectedByAbsence(deps, person), (pool) => openIn({ pool }));
    return [
      ...(await queries.idsIn('offered', { person })),
      ...(await queries.idsIn('open', { person })),
      ...(await workFor(deps, new Set([person]))),
      ...led.flat(),
    ];
  }

  async function reviewPage(task: TaskOf<'review-assignments'>): Promise<void> {
    const ids = [...(await router.run(task))];
    const page = task.page && { ...task.page, unreadable: task.page.unreadable + (await unreadableIn(task, ids)) };
    if (ids.length === 0) return page && progress.finish(page, page.unreadable);
    const tries = task.tries + 1;
    if (tries === REVIEW_TRIES) return log.error('review-given-up', { assignments: ids.length });
    await pushPaced([{ ...task, ids, tries, page }], tries * INDEX_LAG_SECONDS);
  }

  async function unreadableIn({ ids }: TaskOf<'review-assignments'>, left: readonly string[]): Promise<number> {
    const reviewed = await queries.byIds(ids.filter((id) => !left.includes(id)));
    return reviewed.filter(({ state }) => state.postponed !== undefined && !state.postponed.isForShare).length;
  }

  /** Compares each open assignment with Jira, and searches for work items that have none. */
  async function reconcile({ startedAt }: TaskOf<'reconcile'>): Promise<void> {
    const spaces = await routedSpaces();
    const pages = inChunks(PAGE, [...new Set((await inParallel(1, spaces, (space) => idsIn({ space }))).flat())]);
    const since = await progress.begin(
      startedAt,
      pages.map(({ length }) => length),
    );
    await pushPaced([...searchesOf(spaces, 'changed'), ...searchesOf(spaces, 'missed')]);
    await pushPaced(
      pages.map((ids, index) => ({
        type: 'review-assignments',
        ids: [...ids],
        reads: true,
        since,
        tries: 0,
        page: { startedAt, index, unreadable: 0 },
      })),
    );
  }

  async function search(task: TaskOf<'search-space'>): Promise<void> {
    const next = await searchPage(task);
    if (next !== undefined) await pushPaced([next], PAUSE_SECONDS);
  }

  async function searchMoved(): Promise<void> {
    const ids = await findMovedOffers(deps.jira, await routedSpaces());
    if (ids.length > 0) await pushPaced(reviewsOf(ids, true));
  }

  async function refresh({ scope }: TaskOf<'refresh-routing'>): Promise<void> {
    if (scope.space !== undefined) await tables.refresh(scope.space);
    if (scope.pool !== undefined && (await pools.refresh(scope.pool)))
      await pushPaced([{ type: 'review-routing', scope }]);
  }

  /** Ignores permanent refusals, which Jira returns if a space or a group is deleted, or hidden from Baton. */
  async function unlessRefused(task: RoutingTask, work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      log.warn('routing-task-refused', { task: task.type, ...describeError(error) });
      if (task.type === 'refresh-routing') await observeRefusal(deps, 'routing-refresh', error);
      if (task.type === 'search-space' && !(await isGone(task.space)))
        await observeRefusal(deps, 'routing-search', error);
    }
  }

  /** Jira refuses every search in a deleted space, but no one loses anything by that. */
  async function isGone(space: string): Promise<boolean> {
    const [lookup] = await Promise.allSettled([deps.jira.project(space)]);
    return lookup.status === 'fulfilled' && lookup.value === undefined;
  }

  const routedSpaces = async (): Promise<readonly string[]> =>
    (await tables.spaces()).filter(({ isOn }) => isOn).map(({ id }) => id);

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
        case 'reconcile':
          return reconcile(task);
        case 'search-space':
          return unlessRefused(task, search(task));
        case 'search-moved':
          return unlessRefused(task, searchMoved());
        case 'refresh-routing':
          return unlessRefused(task, refresh(task));
      }
    },

    async hourly() {
      const spaces = await routedSpaces();
      const waiting = spaces.length === 0 ? [] : await queries.idsIn('waiting', {});
      const hasOffers = spaces.length > 0 && (await queries.idsIn('offered', {})).length > 0;
      await pushPaced(searchesOf(spaces, 'changed'));
      if (hasOffers) await pushPaced([{ type: 'search-moved' }]);
      if (waiting.length > 0) await pushPaced(reviewsOf(waiting));
    },

    async daily() {
      const withGroups = (await pools.all()).filter(({ groups }) => groups.length > 0);
      const ofSpace = ({ id: space, isOn }: { id: string; isOn: boolean }): readonly RoutingTask[] => [
        { type: 'refresh-routing', scope: { space } },
        ...(isOn ? [] : [{ type: 'review-routing', scope: { space } } as const]),
      ];
      await pushPaced([
        ...withGroups.map(({ id: pool }): RoutingTask => ({ type: 'refresh-routing', scope: { pool } })),
        ...(await tables.spaces()).flatMap(ofSpace),
        { type: 'reconcile', startedAt: clock.now() },
      ]);
    },
  };
}

const reviewsOf = (all: readonly string[], reads?: boolean): readonly TaskOf<'review-assignments'>[] =>
  inChunks(PAGE, all).map((ids) => ({ type: 'review-assignments', ids: [...ids], reads, tries: 0 }));

const searchesOf = (spaces: readonly string[], what: TaskOf<'search-space'>['what']): readonly RoutingTask[] =>
  spaces.map((space) => ({ type: 'search-space', space, what }));
