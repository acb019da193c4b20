import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { NEVER } from '../../base/time/instant';
import { idOf } from '../../site/subjects/reading/field-value';
import { poolsIn, replay } from '../core/back-test';
import type { Team } from '../core/choose/team';
import type { RoutingObstacle } from '../core/codes';
import type { Teams } from '../definition/teams';
import { toReportedItem } from '../events/item';
import type { RoutedSpace } from '../schema/table-schema';
import { loadWorkers } from '../store/workers';
import type { UnroutedItem, UnroutedPreview } from './contract';
import type { UnroutedWorkItem } from './find';

export type PreviewDeps = Pick<Ports, 'store' | 'clock'> & { teams: Pick<Teams, 'loadForPreview'> };

const NOT_YET = 'Waits, because its rule says “not yet”';
const OBSTACLES: Partial<Record<RoutingObstacle, string>> = {
  unavailable: 'Waits until someone is available',
  'lacks-skill': 'Nobody has the required skills',
  'not-assignable': 'Nobody can be assigned in this space',
};

/** Predicts who would be asked first for each work item, based on current load. */
export async function previewRouting(
  { store, clock, teams }: PreviewDeps,
  space: RoutedSpace,
  found: readonly UnroutedWorkItem[],
): Promise<Omit<UnroutedPreview, 'isCut'>> {
  const at = clock.now();
  const poolIds = [...new Set(found.flatMap(({ match }) => (match ? poolsIn(match) : [])))];
  const { teams: loaded, isIncomplete } = await teams.loadForPreview(poolIds, space.key);
  const workingTeams = [...loaded.values()].map((teamAt) => teamAtNextWorkingTime(teamAt, at));
  const workers = await loadWorkers(
    store,
    workingTeams.flatMap(({ members }) => members.map(({ id }) => id)),
  );
  // Simulates routing as if all work items arrived now and stayed open, so that each choice adds to a person's load.
  const items = found.flatMap(({ workItem: { id, fields }, match }) =>
    match ? [{ id, parent: idOf(fields.parent), createdAt: at, openMs: Number.POSITIVE_INFINITY, match }] : [],
  );
  const outcomes = replay(items, (pool) => workingTeams.find(({ id }) => id === pool), workers);

  const shown = found.map(({ workItem, match }): UnroutedItem => {
    const { id, key, title } = toReportedItem(workItem, space);
    const { to, obstacle } = outcomes.get(id) ?? {};
    const url = new URL(`/browse/${key}`, space.siteUrl).href;
    if (match === undefined) return { id, key, title, url, to, obstacle: NOT_YET };
    return { id, key, title, url, to, obstacle: obstacle && (OBSTACLES[obstacle] ?? 'Nobody can take it') };
  });
  return { items: shown, isIncomplete };
}

/** The pool as it is now or, if no one is at work, when its next shift begins. */
function teamAtNextWorkingTime(teamAt: (at: Instant) => Team, at: Instant): Team {
  const current = teamAt(at);
  const isAnyoneAtWork = current.members.some(({ isWorking, isAway }) => isWorking && !isAway);
  const team = !isAnyoneAtWork && current.changesAt < NEVER ? teamAt(current.changesAt) : current;
  // The simulation sees only this one state of the pool.
  return { ...team, changesAt: NEVER };
}
