import { hasSubmissions } from '../../base/runtime/stored-clicks';
import { HOUR_MS } from '../../base/shared/durations';
import { lazily } from '../../base/shared/lazily';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { assignmentId, spaceKeyOf } from '../core/assignment';
import { withAppliedRule } from '../core/choose/match';
import { isUsableIn } from '../core/choose/usable';
import { activeHolderOf } from '../core/context';
import { NO_ROSTER, type RoutingFacts, type RoutingJob, reconsider, rosterRequestFor } from '../core/reconsider';
import type { Roster } from '../core/review';
import type { AssignmentTransition } from '../core/transition';
import { toItemFacts } from '../events/item';
import type { StoredAssignment } from '../store/store';
import { loadArchiveStop } from './archives';
import { checkHolders } from './holders';
import { checkOfferDelivery } from './offer-delivery';
import type { RouterRun } from './run';
import type { SyncedAssignment } from './sync';

/**
 * Turns synced assignments into jobs. A job is an assignment that the core has reconsidered under today's rules, plus
 * its roster: the pools and people involved. Its `match` is set if a person must be found, which `plan.ts` does next. A
 * failed lookup postpones only the work items that need it.
 */

export type StoredJob = RoutingJob & {
  readonly stored: StoredAssignment;
  /** The arguments of `reconsider`, so that the job can be decided again with other people. */
  readonly inputs?: { readonly before: AssignmentTransition; readonly facts: RoutingFacts; readonly roster: Roster };
};

export async function prepareJobs(run: RouterRun, batch: readonly SyncedAssignment[]): Promise<readonly StoredJob[]> {
  // The daily comparison checks whether holders can still work. Work that has just resumed, as after a customer's
  // reply, has its holder checked right away, with answers from Jira that are at most an hour old.
  const resumed = batch.map(({ transition }) => transition.next).filter(({ holder }) => holder?.isResumed);
  const checkResumedHolders = lazily(() => checkHolders(run, resumed, run.at - HOUR_MS));

  const jobs = await inParallelUpTo(MANY_AT_ONCE, batch, async (synced): Promise<StoredJob> => {
    const { stored, transition } = synced;
    // An offer must not time out while a click is waiting to be checked.
    if (hasSubmissions(stored)) return { stored, transition, roster: NO_ROSTER };
    try {
      const facts = await loadRoutingFacts(run, synced);
      const checks = resumed.includes(transition.next) ? await checkResumedHolders() : run.holderChecks;
      const roster = { ...(await buildRoster(run, synced, facts)), holderCheck: checks.get(stored.state.item.id) };
      return { stored, inputs: { before: transition, facts, roster }, ...reconsider(transition, facts, roster) };
    } catch (error) {
      return { stored, transition: run.postpone(transition, error, stored.state.postponed?.since), roster: NO_ROSTER };
    }
  });
  await addShownIds(run, jobs);
  return jobs;
}

async function addShownIds(run: RouterRun, jobs: readonly StoredJob[]): Promise<void> {
  const read = jobs.flatMap(({ inputs }) =>
    inputs?.facts.item ? [{ space: inputs.before.next.item.space, facts: inputs.facts.item.facts }] : [],
  );
  for (const [space, inSpace] of Map.groupBy(read, (item) => item.space)) {
    const items = inSpace.map(({ facts }) => facts);
    await run.addShownIds(space, items);
  }
}

async function loadRoutingFacts(run: RouterRun, { transition, workItem }: SyncedAssignment): Promise<RoutingFacts> {
  const { item, search, postponed } = transition.next;
  const phase = search?.phase;
  // An ask gets more time if Baton was paused by Atlassian's quota. That is looked up once it is expired or postponed.
  const hasOpenAsk = phase?.type === 'offered' || phase?.type === 'suggested';
  const mayNeedMoreTime = hasOpenAsk && (postponed !== undefined || phase.until <= transition.at);
  const table = await run.loadTable(item.space);
  const archive = await loadArchiveStop(run, transition.next);
  return {
    rules: archive === undefined ? await table.loadRulesInForce() : undefined,
    archive,
    isLicensed: await run.isLicensed(),
    item: workItem && withAppliedRule(toItemFacts(workItem), transition.next),
    pause: mayNeedMoreTime ? await run.quota.loadLastPause() : undefined,
  };
}

async function buildRoster(
  run: RouterRun,
  { transition, hiddenFrom = [] }: SyncedAssignment,
  facts: RoutingFacts,
): Promise<Roster> {
  const needed = rosterRequestFor(transition, facts);
  const spaceKey = spaceKeyOf(transition.next.item);
  const loadedTeams = await inParallelUpTo(MANY_AT_ONCE, needed.pools, (id) => run.loadTeam(id, spaceKey));
  const teams = loadedTeams.flatMap((team) => (team && isUsableIn(team, transition.next.item.space) ? [team] : []));
  const members = teams.flatMap((team) => team.members);
  const people = await inParallelUpTo(
    MANY_AT_ONCE,
    needed.people,
    async (id) => members.find((member) => member.id === id) ?? run.fetchPresence(id),
  );
  // A rule can prefer the person who holds the parent work item.
  const [parent] = needed.parent === undefined ? [] : await run.queries.loadMany([assignmentId(needed.parent)]);
  return {
    parentHolder: activeHolderOf(parent?.state)?.id,
    teams: new Map(teams.map((team) => [team.id, team])),
    inactive: new Set(people.filter(({ isActive }) => !isActive).map(({ id }) => id)),
    away: new Set(people.filter(({ isAway }) => isAway).map(({ id }) => id)),
    leaves: new Map(people.map(({ id, leave }) => [id, leave])),
    leavingTimes: new Map(people.map(({ id, leavesAt }) => [id, leavesAt])),
    hiddenFrom,
    undelivered: await checkOfferDelivery(run, transition.next),
  };
}
