import { hasSubmissions } from '../../base/ledger/stored-clicks';
import { HOUR_MS } from '../../base/shared/durations';
import { lazily } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import { assignmentId, spaceKeyOf } from '../core/assignment';
import { withAppliedRule } from '../core/choose/match';
import { isUsableIn } from '../core/choose/usable';
import { activeHolderOf } from '../core/context';
import { NO_ROSTER, type RoutingFacts, type RoutingJob, reconsider, rosterRequestFor } from '../core/reconsider';
import type { Roster } from '../core/review';
import type { AssignmentTransition } from '../core/transition';
import { toItemFacts } from '../events/item';
import type { StoredAssignment } from '../store/store';
import { checkHolders } from './holders';
import type { RouterRun } from './run';
import type { SyncedAssignment } from './sync';

export type StoredJob = RoutingJob & {
  readonly stored: StoredAssignment;
  /** The arguments of `reconsider`, so that the job can be decided again with other people. */
  readonly given?: { readonly before: AssignmentTransition; readonly facts: RoutingFacts; readonly roster: Roster };
};

const MAX_CONCURRENT = 8;

/** Looks up today's facts and people for each work item, and reconsiders it. */
export function prepareJobs(run: RouterRun, all: readonly SyncedAssignment[]): Promise<readonly StoredJob[]> {
  const resumed = all.map(({ transition }) => transition.next).filter(({ holder }) => holder?.isResumed);
  const checksOfResumed = lazily(() => checkHolders(run, resumed, run.at - HOUR_MS));
  return inParallel(MAX_CONCURRENT, all, async (synced) => {
    const { stored, transition } = synced;
    // An offer must not time out while a click is waiting to be checked.
    if (hasSubmissions(stored)) return { stored, transition, roster: NO_ROSTER };
    try {
      const facts = await loadRoutingFacts(run, synced);
      const checks = resumed.includes(transition.next) ? await checksOfResumed() : run.holderChecks;
      const roster = { ...(await buildRoster(run, synced, facts)), holderCheck: checks.get(stored.state.item.id) };
      return { stored, given: { before: transition, facts, roster }, ...reconsider(transition, facts, roster) };
    } catch (error) {
      return { stored, transition: run.postpone(transition, error, stored.state.postponed?.since), roster: NO_ROSTER };
    }
  });
}

async function loadRoutingFacts(run: RouterRun, { transition: t, workItem }: SyncedAssignment): Promise<RoutingFacts> {
  const { item, search, postponed } = t.next;
  // If an offer is neither due nor postponed, the pause check waits until it is due.
  const isDue = search !== undefined && 'to' in search.phase && (postponed !== undefined || search.phase.until <= t.at);
  return {
    rules: await (await run.loadTable(item.space)).loadRulesInForce(),
    isLicensed: await run.isLicensed(),
    item: workItem && withAppliedRule(toItemFacts(workItem), t.next),
    pause: isDue ? await run.quota.loadLastPause() : undefined,
  };
}

async function buildRoster(
  run: RouterRun,
  { transition, hiddenFrom = [] }: SyncedAssignment,
  facts: RoutingFacts,
): Promise<Roster> {
  const needed = rosterRequestFor(transition, facts);
  const spaceKey = spaceKeyOf(transition.next.item);
  const found = await inParallel(MAX_CONCURRENT, needed.pools, (id) => run.loadTeam(id, spaceKey));
  const teams = found.flatMap((team) => (team && isUsableIn(team, transition.next.item.space) ? [team] : []));
  const members = teams.flatMap((team) => team.members);
  const people = await inParallel(
    MAX_CONCURRENT,
    needed.people,
    async (id) => members.find((member) => member.id === id) ?? run.fetchPresence(id),
  );
  const [parent] = needed.parent === undefined ? [] : await run.queries.loadMany([assignmentId(needed.parent)]);
  return {
    parentHolder: activeHolderOf(parent?.state)?.id,
    teams: new Map(teams.map((team) => [team.id, team])),
    inactive: new Set(people.filter(({ isActive }) => !isActive).map(({ id }) => id)),
    away: new Set(people.filter(({ isAway }) => isAway).map(({ id }) => id)),
    leaves: new Map(people.map(({ id, leave }) => [id, leave])),
    hiddenFrom,
  };
}
