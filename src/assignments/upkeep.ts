import type { Jira } from '../atlassian/jira';
import { INDEX_LAG_SECONDS } from '../ledger/alarm';
import type { Ports } from '../ports';
import { describeError, PermanentError } from '../shared/errors';
import { inChunks, inParallel } from '../shared/parallel';
import type { Pools } from './definition/pools';
import type { RoutedSpace } from './definition/table-schema';
import type { Tables } from './definition/tables';
import type { Intake } from './jira/intake';
import { REPORTED_FIELDS } from './jira/item';
import { queueRelays } from './router/relays';
import type { Router } from './router/router';
import { type AssignmentQueries, OPEN_LISTS, type Scope } from './store';
import type { RoutingTask } from './task-schema';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'> & {
  jira: Pick<Jira, 'searchWorkItems'>;
  pools: Pick<Pools, 'all' | 'refresh'>;
  tables: Pick<Tables, 'space' | 'spaces' | 'refresh'>;
  queries: Pick<AssignmentQueries, 'idsIn'>;
  intake: Pick<Intake, 'found'>;
  router: Router;
};
type Of<Type extends RoutingTask['type']> = Extract<RoutingTask, { type: Type }>;

export type Upkeep = {
  run(task: RoutingTask): Promise<void>;
  /** Finds changes whose event was lost. */
  hourly(): Promise<void>;
  /** Looks up groups and spaces again, and compares each open assignment with Jira. */
  daily(): Promise<void>;
};

const searches = (minutes: number): Record<Of<'search-space'>['what'], string> => ({
  changed: `(created >= "-${minutes}m" OR assignee CHANGED AFTER "-${minutes}m" OR status CHANGED AFTER "-${minutes}m")`,
  missed: 'created >= "-26h" AND assignee is EMPTY AND statusCategory != Done',
  assigned: 'assignee is not EMPTY AND statusCategory != Done',
});
/** Covers the lag of Jira's search. */
const OVERLAP_MINUTES = 10;
const LONGEST_GAP_SECONDS = 7 * 86_400;
const searchedKey = (space: string): string => `router:searched:${space}`;
const PAGE = 100;
/** Between two pages, so that long lists leave room for people who are waiting. */
const PAUSE_SECONDS = 10;
const LONGEST_DELAY_SECONDS = 900;
const REVIEW_TRIES = 10;
/** A review this soon after a space was turned on takes in the work that its people already have. */
const JUST_TURNED_ON_MS = 30 * 60_000;

/** The background work of routing. */
export function createUpkeep(deps: Deps): Upkeep {
  const { store, clock, queue, log, jira, pools, tables, queries, intake, router } = deps;

  const spread = (tasks: readonly RoutingTask[], firstSeconds = 0): Promise<void> =>
    queue.pushAll(
      'commands',
      tasks.map((task, n) => ({ task, delaySeconds: (firstSeconds + n * PAUSE_SECONDS) % LONGEST_DELAY_SECONDS })),
    );

  async function review({ scope, reads }: Of<'review-routing'>): Promise<void> {
    const space = scope.space === undefined ? undefined : await tables.space(scope.space);
    if (space?.isOn && clock.now() - space.since < JUST_TURNED_ON_MS) {
      await spread([{ type: 'search-space', space: space.id, what: 'assigned' }]);
    }
    const pages = inChunks(PAGE, [...new Set(await idsIn(scope))]);
    await spread(pages.map((ids) => ({ type: 'review-assignments', ids: [...ids], reads, tries: 0 })));
  }

  /** For a person: their offers, and the work that may be waiting for them. */
  async function idsIn(scope: Scope): Promise<readonly string[]> {
    if (scope.person === undefined)
      return (await inParallel(1, OPEN_LISTS, (list) => queries.idsIn(list, scope))).flat();
    const theirs = (await pools.all()).filter(({ members }) => members.some(({ id }) => id === scope.person));
    const waiting = await inParallel(1, theirs, ({ id }) => queries.idsIn('waiting', { pool: id }));
    return [...(await queries.idsIn('offered', scope)), ...waiting.flat()];
  }

  async function reviewPage(task: Of<'review-assignments'>): Promise<void> {
    const ids = [...(await router.run(task))];
    if (ids.length === 0) return;
    const tries = task.tries + 1;
    if (tries === REVIEW_TRIES) return log.error('review-given-up', { assignments: ids.length });
    await spread([{ ...task, ids, tries }], tries * INDEX_LAG_SECONDS);
  }

  /** Since the last search for changes that was completed, because Forge can skip or delay a scheduled run. */
  async function periodOf({ id, since }: RoutedSpace): Promise<NonNullable<Of<'search-space'>['period']>> {
    const key = searchedKey(id);
    const searchedAt = Number((await store.getMany([{ key }])).get(key) ?? 0);
    const at = clock.now();
    const from = Math.max(searchedAt, since, at - LONGEST_GAP_SECONDS * 1_000);
    return { at, minutes: Math.ceil((at - from) / 60_000) + OVERLAP_MINUTES };
  }

  async function search(task: Of<'search-space'>): Promise<void> {
    const space = await tables.space(task.space);
    if (!space?.isOn) return;
    const period = task.period ?? (await periodOf(space));
    const jql = `project = ${space.id} AND ${searches(period.minutes)[task.what]} ORDER BY created ASC`;
    const { items, cursor } = await jira.searchWorkItems({
      jql,
      fields: REPORTED_FIELDS,
      limit: PAGE,
      cursor: task.cursor,
    });
    await intake.found(space, items);
    if (cursor !== undefined) return spread([{ ...task, cursor, period }], PAUSE_SECONDS);
    if (task.what === 'changed')
      await store.setMany([{ key: searchedKey(space.id), value: period.at }], LONGEST_GAP_SECONDS);
  }

  async function refresh({ scope }: Of<'refresh-routing'>): Promise<void> {
    if (scope.space !== undefined) await tables.refresh(scope.space);
    if (scope.pool !== undefined && (await pools.refresh(scope.pool)))
      await spread([{ type: 'review-routing', scope }]);
  }

  /** Jira refuses for good if a space or a group is deleted, or hidden from Baton. */
  async function unlessRefused(task: RoutingTask, work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      log.warn('routing-task-refused', { task: task.type, ...describeError(error) });
    }
  }

  const routedSpaces = async (): Promise<readonly string[]> =>
    (await tables.spaces()).filter(({ isOn }) => isOn).map(({ id }) => id);

  return {
    async run(task) {
      switch (task.type) {
        case 'route':
          // Messages must not wait for a router that is busy.
          return queueRelays(deps, [], await router.run(task));
        case 'review-routing':
          return review(task);
        case 'review-assignments':
          return reviewPage(task);
        case 'search-space':
          return unlessRefused(task, search(task));
        case 'refresh-routing':
          return unlessRefused(task, refresh(task));
      }
    },

    hourly: async () =>
      spread((await routedSpaces()).map((space) => ({ type: 'search-space', space, what: 'changed' }))),

    async daily() {
      const withGroups = (await pools.all()).filter(({ groups }) => groups.length > 0);
      const ofSpace = ({ id: space, isOn }: { id: string; isOn: boolean }): readonly RoutingTask[] => [
        { type: 'refresh-routing', scope: { space } },
        { type: 'search-space', space, what: 'missed' },
        { type: 'review-routing', scope: { space }, reads: isOn },
      ];
      await spread([
        ...withGroups.map(({ id: pool }): RoutingTask => ({ type: 'refresh-routing', scope: { pool } })),
        ...(await tables.spaces()).flatMap(ofSpace),
      ]);
    },
  };
}
