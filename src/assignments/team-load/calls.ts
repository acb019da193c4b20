import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { addDays, dateFormatterFor } from '../../base/time/dates';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { call } from '../../features/call';
import { assignmentId, progressOf, subjectOf } from '../core/assignment';
import type { WorkProgress } from '../core/codes';
import type { StoredPool } from '../definition/pools';
import { loadSharedWork } from '../definition/shared-work';
import { busyText, isEveryoneBusy } from '../notify/words';
import { toView } from '../panel/view';
import type { Assignment } from '../schema/assignment-schema';
import type { Pool } from '../schema/pool-schema';
import { poolId } from '../schema/pool-schema';
import type { SettingsCaller, SettingsDeps } from '../settings/deps';
import { buildPoolView } from '../settings/pool-view';
import type { AssignmentQueries } from '../store/store';
import { loadWorkers } from '../store/workers';
import type { LoadView, PeriodFigures, WaitingItem } from './contract';
import type { Metrics } from './metrics';
import { fetchNotYet } from './not-yet';

type Deps = SettingsDeps & {
  jira: Pick<Jira, 'fetchWorkItemsAsUser'>;
  queries: Pick<AssignmentQueries, 'loadListed' | 'listIds' | 'countNotYet'>;
  metrics: Metrics;
};

const MAX_DAYS = 90;
/** The limit applies to waiting, offered, and shared work separately. Each work item costs a REST point. */
const MAX_LISTED = 25;
const MAX_OPEN_READ = 500;

const nowInput = z.object({ pool: poolId });
const figuresInput = z.object({
  pool: poolId,
  days: z.int().check(z.refine((days) => days >= 1 && days <= MAX_DAYS, `must be between 1 and ${MAX_DAYS}`)),
});

/** The calls for the "Team load" page, which is open to a pool's members, its lead, and admins. */
export function createTeamLoadCalls(deps: Deps) {
  const { store, clock, jira, routingRights, pools, queries, metrics } = deps;

  async function ifVisible<T>(
    { accountId }: SettingsCaller,
    id: string,
    view: (stored: StoredPool) => Promise<T>,
  ): Promise<Answer<T>> {
    const stored = await pools.find(id);
    if (stored !== undefined && (await routingRights.maySeePool(accountId, stored.pool)))
      return answered(await view(stored));
    return refused('This pool was archived, or you’re not in it. Its lead or a Jira admin can add you.');
  }

  async function countOpenWork({ members }: Pool): Promise<Pick<LoadView, 'openCount' | 'progress'>> {
    const workers = await loadWorkers(
      store,
      members.map(({ id }) => id),
    );
    const ids = new Set([...workers.values()].flatMap(({ open }) => open.map(assignmentId)));
    if (ids.size > MAX_OPEN_READ) return { openCount: ids.size };
    const all = (await queries.loadListed([...ids])).map(({ state }) => state);
    const progressByMember = Object.fromEntries(
      [...workers].map(([id, { open }]) => {
        const held = all.filter(({ holder, item }) => holder?.id === id && open.includes(item.id));
        const count = (progress: WorkProgress): number => held.filter((each) => progressOf(each) === progress).length;
        return [id, { inProgress: count('in-progress'), blocked: count('blocked') }];
      }),
    );
    return { openCount: ids.size, progress: progressByMember };
  }

  async function listWaiting(
    { accountId: by }: SettingsCaller,
    { id: pool }: Pool,
  ): Promise<Pick<LoadView, 'waiting' | 'isWaitingCut'>> {
    const listShared = async (): Promise<readonly string[]> => (await loadSharedWork(deps, pool)).map(({ id }) => id);
    const lists = await Promise.all([
      ...(['waiting', 'offered'] as const).map((list) => queries.listIds(list, { pool }, MAX_LISTED + 1)),
      listShared(),
    ]);
    const found = await queries.loadListed([...new Set(lists.flatMap((ids) => ids.slice(0, MAX_LISTED)))]);
    const visible = await jira.fetchWorkItemsAsUser(
      found.map(({ state }) => state.item.id),
      ['summary'],
    );
    const actor = { by, isAdmin: await routingRights.isAdmin() };
    const reading = { actor, at: clock.now(), resolved: undefined, isLicensed: await deps.isLicensed() };
    const waiting = found.flatMap(({ state }): readonly WaitingItem[] => {
      const { id, key, title, url } = subjectOf(state);
      if (state.search === undefined || !visible.some((each) => each.id === id)) return [];
      const { since, phase } = state.search;
      const offerEndsAt = phase.type === 'offered' ? phase.until : undefined;
      const view = toView(state, reading);
      return [{ id, key, title, url, ageMs: reading.at - since, view, offerEndsAt, ...causeOfWait(state) }];
    });
    return {
      waiting: waiting.sort((a, b) => b.ageMs - a.ageMs),
      isWaitingCut: lists.some((ids) => ids.length > MAX_LISTED),
    };
  }

  return {
    'load/now': call({
      access: 'shared',
      input: nowInput,
      run: ({ pool: id }, caller): Promise<Answer<LoadView>> =>
        ifVisible(caller, id, async (stored) => {
          const [pool, open, waiting, notYet] = await Promise.all([
            buildPoolView(deps, caller, stored),
            countOpenWork(stored.pool),
            listWaiting(caller, stored.pool),
            fetchNotYet(deps, caller.accountId, id),
          ]);
          return { pool, ...open, ...waiting, notYet };
        }),
    }),

    /** Up to 90 days, ending today. In `people`, a member gets only their own figures. */
    'load/figures': call({
      access: 'shared',
      input: figuresInput,
      run({ pool: id, days }, caller): Promise<Answer<PeriodFigures>> {
        return ifVisible(caller, id, async ({ pool }) => {
          const last = dateFormatterFor(await metrics.loadTimeZone(pool))(clock.now());
          const figures = await metrics.loadFigures(pool, { first: addDays(last, 1 - days), last });
          if (await routingRights.mayEditPool(caller.accountId, pool)) return figures;
          return { ...figures, people: figures.people.filter((each) => each.id === caller.accountId) };
        });
      },
    }),
  };
}

function causeOfWait(assignment: Assignment): Pick<WaitingItem, 'obstacle' | 'busy'> {
  const phase = assignment.search?.phase;
  const obstacle = phase?.type === 'waiting' ? phase.obstacle : undefined;
  return { obstacle, busy: isEveryoneBusy(obstacle, assignment) ? `Everyone ${busyText(assignment)}` : undefined };
}
