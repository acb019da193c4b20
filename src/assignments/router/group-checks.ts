import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { INDEX_LAG_SECONDS } from '../../base/runtime/alarm';
import { createCache } from '../../base/runtime/cache';
import type { AccountId, Instant } from '../../base/shared/brand';
import { HOUR_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import {
  type PoolChoice,
  poolChoicesIn,
  poolsFavoringNewcomerIn,
  shortPoolsIn,
  suitsNewcomer,
} from '../core/choose/pool-use';
import type { Team } from '../core/choose/team';
import type { RoutingJob } from '../core/reconsider';
import { createLastLists, isLongList, lastListKey } from '../definition/group-lists';
import { routingTask } from '../store/tasks';

/**
 * Gives work to those who are in a pool's Jira groups now. Jira sends no event when they change. So if a pool is in use
 * and its list of members is over an hour old, the router does two things:
 * - It looks up the groups of each person that it chooses, and chooses again if they have left.
 * - After its run, it queues a refresh of the list, which finds those who have joined. A long list is only counted
 *   first, unless someone has left, a newcomer would have got work, or single lookups are getting as expensive as the list.
 */

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'> & { jira: Pick<Jira, 'fetchUserGroups'> };

/** What the router has done about one pool's groups in the past hour. */
const checks = z.object({
  /** By account: whether they were in one of the groups, and when. */
  answers: z.record(z.string(), z.tuple([z.boolean(), z.number()])),
  /** When it last queued a count of the members, and a read of their list. */
  countQueuedAt: z.number(),
  listQueuedAt: z.number(),
});
type Checks = z.output<typeof checks>;

/** One pool with groups, during one run. */
type PoolState = {
  readonly groups: NonNullable<Team['groups']>;
  readonly listedAt: Instant;
  readonly checks: Checks;
  isInUse?: true;
  needsList?: true;
  hasNewAnswer?: true;
  hasNewLeaver?: true;
};

const NO_CHECKS: Checks = { answers: {}, countQueuedAt: 0, listQueuedAt: 0 };
const checksKey = (pool: string): string => `pool-checks:${pool}`;
/** The time of the latest hourly review of waiting work. */
const REVIEWED_KEY = 'pool-checks-due';

/** The lookup runs beside the access check, which takes about half a second. An offer doesn't wait much longer for it. */
const LOOKUP_TIMEOUT_MS = 1_500;
/** A person is in about ten groups, each of which costs as much as a member in a list. */
const MEMBERS_PER_LOOKUP = 10;

/** Lets the hourly review of waiting work refresh its pools, even those that were refreshed within the hour. */
export const makeRefreshesDue = ({ store, clock }: Pick<Ports, 'store' | 'clock'>): Promise<void> =>
  store.setMany([{ key: REVIEWED_KEY, value: clock.now() }], HOUR_MS / 1_000);

export function openGroupChecks(deps: Deps) {
  const { store, clock, queue, log, jira } = deps;
  const lastLists = createLastLists(deps);
  const cache = createCache(deps, checks, HOUR_MS);
  const pools = new Map<string, PoolState>();
  let reviewedAt = 0;
  let hasLookupFailed = false;

  const isRecent = (at: Instant): boolean => clock.now() - at < HOUR_MS;

  /** Reads what is known about the jobs' pools. The other functions pass over a pool until then. */
  async function load(jobs: readonly RoutingJob[]): Promise<void> {
    const teams = jobs.flatMap(({ roster }) => [...roster.teams.values()]);
    const unread = new Map(
      teams.flatMap(({ id, groups }) => (groups && !pools.has(id) ? [[id, groups] as const] : [])),
    );
    if (unread.size === 0) return;
    const keys = [REVIEWED_KEY, ...[...unread.keys()].flatMap((id) => [lastListKey(id), checksKey(id)])];
    const rows = await store.getMany(keys.map((key) => ({ key })));
    reviewedAt = Number(rows.get(REVIEWED_KEY) ?? 0);
    for (const [id, groups] of unread) {
      const listedAt = lastLists.valueIn(rows.get(lastListKey(id)))?.at ?? 0;
      const stored = cache.valueIn(rows.get(checksKey(id))) ?? NO_CHECKS;
      const valid = Object.entries(stored.answers).filter(([, [, at]]) => isRecent(at) && !isRecent(listedAt));
      pools.set(id, { groups, listedAt, checks: { ...stored, answers: Object.fromEntries(valid) } });
    }
  }

  /** Undefined if Jira doesn't say in time. The run then asks no more, so that a burst waits for it only once. */
  const fetchGroupsOf = lazilyFor(async (person: AccountId): Promise<readonly string[] | undefined> => {
    if (hasLookupFailed) return undefined;
    const [lookup] = await Promise.allSettled([jira.fetchUserGroups(person, LOOKUP_TIMEOUT_MS)]);
    if (lookup.status === 'fulfilled') return lookup.value;
    hasLookupFailed = true;
    log.info('pool-member-unchecked', describeError(lookup.reason));
    return undefined;
  });

  async function checkChoice({ team, person }: PoolChoice): Promise<void> {
    const pool = pools.get(team.id);
    if (pool === undefined || isRecent(pool.listedAt) || !pool.groups.members.has(person)) return;
    if (pool.checks.answers[person] !== undefined) return;
    const groups = await fetchGroupsOf(person);
    if (groups === undefined) {
      // The choice stands. If they have left, the refresh takes the work from them.
      pool.needsList = true;
      return;
    }
    const isMember = pool.groups.ids.some((id) => groups.includes(id));
    pool.checks.answers[person] = [isMember, clock.now()];
    pool.hasNewAnswer = true;
    if (!isMember) pool.hasNewLeaver = true;
  }

  const hasLeft = (pool: string, person: AccountId): boolean => pools.get(pool)?.checks.answers[person]?.[0] === false;

  function teamWithoutLeavers(team: Team): Team {
    const leavers = team.members.map(({ id }) => id).filter((id) => hasLeft(team.id, id));
    return leavers.length === 0 ? team : team.without(leavers);
  }

  /** Returns the very same job if none of its pools has someone who is known to have left. */
  function withoutLeavers<Job extends RoutingJob>(job: Job): Job {
    const teams = new Map([...job.roster.teams].map(([id, team]) => [id, teamWithoutLeavers(team)]));
    const isUnchanged = [...teams].every(([id, team]) => team === job.roster.teams.get(id));
    return isUnchanged ? job : { ...job, roster: { ...job.roster, teams } };
  }

  function noteUse(step: RoutingJob): void {
    const openToNewcomer = [...shortPoolsIn(step), ...poolsFavoringNewcomerIn(step)];
    for (const team of [...openToNewcomer, ...poolChoicesIn(step).map((choice) => choice.team)]) {
      const pool = pools.get(team.id);
      if (pool === undefined) continue;
      pool.isInUse = true;
      if (openToNewcomer.includes(team) && suitsNewcomer(step)) pool.needsList = true;
    }
  }

  function refreshFor(pool: PoolState): 'list' | 'count' | undefined {
    if (pool.hasNewLeaver) return 'list';
    const { answers, countQueuedAt, listQueuedAt } = pool.checks;
    const isDue = (lastAt: Instant): boolean => !isRecent(lastAt) || lastAt < reviewedAt;
    if (!pool.isInUse || !isDue(pool.listedAt) || !isDue(listQueuedAt)) return undefined;
    const isListCheaper = Object.keys(answers).length * MEMBERS_PER_LOOKUP >= pool.groups.members.size;
    if (pool.needsList || isListCheaper || !isLongList(pool.groups.members)) return 'list';
    return isDue(countQueuedAt) ? 'count' : undefined;
  }

  async function queueRefreshes(): Promise<void> {
    const all = [...pools].map(([id, pool]) => ({ id, pool, refresh: refreshFor(pool) }));
    const tasks = all.flatMap(({ id, refresh }) => {
      const ifResized = refresh === 'count' || undefined;
      const task = routingTask.of({ type: 'refresh-routing', scope: { pool: id }, ifResized });
      // After a change of the members, the pool's work is reviewed, so the indexes must list what this run has stored.
      return refresh === undefined ? [] : [{ task, delaySeconds: INDEX_LAG_SECONDS }];
    });
    if (tasks.length > 0) await queue.pushAll('commands', tasks);
    const changed = all.filter(({ pool, refresh }) => pool.hasNewAnswer || refresh !== undefined);
    await cache.put(
      changed.map(({ id, pool, refresh }) => [checksKey(id), withQueued(pool.checks, refresh, clock.now())]),
    );
  }

  return {
    load,
    withoutLeavers,
    noteUse,
    /** Finds out whether the people whom the step chooses have left. Never throws. */
    async check(step: RoutingJob): Promise<void> {
      await inParallel(poolChoicesIn(step), checkChoice);
    },
    /** Whether this run has found that someone left one of the job's pools, whose list is now about to be refreshed. */
    awaitsRefresh: ({ roster }: RoutingJob): boolean =>
      [...roster.teams.keys()].some((id) => pools.get(id)?.hasNewLeaver),
    /** Never throws, because the next run that uses a pool does whatever is missing. */
    finish: (): Promise<void> =>
      queueRefreshes().catch((error: unknown) => log.info('pool-refresh-not-queued', describeError(error))),
  };
}

export type GroupChecks = ReturnType<typeof openGroupChecks>;

function withQueued(before: Checks, refresh: 'list' | 'count' | undefined, at: Instant): Checks {
  if (refresh === undefined) return before;
  return refresh === 'list' ? { ...before, listQueuedAt: at } : { ...before, countQueuedAt: at };
}
