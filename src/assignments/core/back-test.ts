import type { AccountId, Instant } from '../../base/shared/brand';
import type { Assignment } from '../schema/assignment-schema';
import type { Match } from './choose/match';
import { type Resolution, resolve } from './choose/resolve';
import { IDLE, type Team, type Workers, withTurn, withWork } from './choose/team';
import type { RoutingObstacle } from './codes';
import { NO_ROSTER } from './reconsider';
import { begin } from './transition';

/** A back-test shows who would have gotten past work items under a set of rules. It makes the router's choices in memory. */

export type PastItem = {
  readonly id: string;
  readonly parent?: string;
  readonly createdAt: Instant;
  /** How long the work item counts as load. Infinite if it is still open. */
  readonly openMs: number;
  /** Undefined if Baton would leave the work item with `assignee`. */
  readonly match?: Match;
  readonly assignee?: AccountId;
};

export type ReplayedChoice = { readonly to?: AccountId; readonly obstacle?: RoutingObstacle };

type TeamLookup = (pool: string, at: Instant) => Team | undefined;
type HeldItem = { readonly id: string; readonly by: AccountId; readonly until: Instant };

export const poolsIn = ({ rule }: Match): readonly string[] =>
  [rule.pool, rule.fallbackPool].filter((pool) => pool !== undefined);

/** Longer than a weekend with holidays. */
const LONGEST_WAIT_MS = 7 * 86_400_000;

/**
 * Routes work items in chronological order, starting with the given `load`. Every offer is accepted, and work that can't be
 * taken waits for the next shift or free capacity. Returns the outcomes by id.
 */
export function replay(
  items: readonly PastItem[],
  teamAt: TeamLookup,
  load: Workers = new Map(),
): ReadonlyMap<string, ReplayedChoice> {
  const outcomes = new Map<string, ReplayedChoice>();
  const workers = new Map(load);
  const heldItems = new Set<HeldItem>();
  const urgencyOf = ({ match }: PastItem): number => match?.demand.urgency ?? -1;
  const pending = new Set(items.toSorted((a, b) => urgencyOf(a) - urgencyOf(b) || a.createdAt - b.createdAt));

  function recordOutcome(item: PastItem, outcome: ReplayedChoice, at: Instant): void {
    pending.delete(item);
    outcomes.set(item.id, outcome);
    if (outcome.to === undefined) return;
    workers.set(outcome.to, withWork(workers.get(outcome.to) ?? IDLE, item.id, true));
    heldItems.add({ id: item.id, by: outcome.to, until: at + item.openMs });
  }

  function choose(item: PastItem, match: Match, at: Instant): ReplayedChoice {
    const teams = poolsIn(match).flatMap((pool) => teamAt(pool, at) ?? []);
    const { next, turn } = resolveAsNewWork(item, match, { teams, workers, at });
    const phase = next.search?.phase;
    if (turn === undefined) return { obstacle: phase?.type === 'waiting' ? phase.obstacle : 'no-members' };
    workers.set(turn.person, withTurn(workers.get(turn.person) ?? IDLE, turn));
    return { to: turn.person };
  }

  function advanceTo(at: Instant): void {
    for (const held of [...heldItems].filter(({ until }) => until <= at)) {
      heldItems.delete(held);
      workers.set(held.by, withWork(workers.get(held.by) ?? IDLE, held.id, false));
    }
    for (const item of [...pending].filter(({ createdAt }) => createdAt <= at)) {
      const outcome = item.match === undefined ? { to: item.assignee } : choose(item, item.match, at);
      const keepsWaiting = outcome.obstacle === 'unavailable' && at < item.createdAt + LONGEST_WAIT_MS;
      if (!keepsWaiting) recordOutcome(item, outcome, at);
    }
  }

  /** The next time that a work item is created, stops waiting, or is finished, or that a pool's shifts change. */
  function nextChangeAfter(at: Instant): Instant {
    const itemTimes = [...pending].flatMap(({ createdAt, match }) =>
      createdAt > at || match === undefined
        ? [createdAt]
        : [createdAt + LONGEST_WAIT_MS, ...poolsIn(match).map((pool) => teamAt(pool, at)?.changesAt ?? at)],
    );
    const finishTimes = [...heldItems].map(({ until }) => until + 1);
    return Math.min(...[...itemTimes, ...finishTimes].filter((time) => time > at));
  }

  for (let at = nextChangeAfter(Number.NEGATIVE_INFINITY); pending.size > 0; at = nextChangeAfter(at)) advanceTo(at);
  return outcomes;
}

/** The router's own choice for a work item that has just arrived. The chosen person gets it without being asked. */
function resolveAsNewWork(
  { id, parent, createdAt }: PastItem,
  { index, rule, demand }: Match,
  { teams, workers, at }: { teams: readonly Team[]; workers: Workers; at: Instant },
): Resolution {
  const arrived: Assignment = {
    item: { id, key: id, title: '', space: '', createdAt, updatedAt: createdAt, progress: 'to-do' },
    siteUrl: '',
    search: { cause: 'created', since: createdAt, phase: { type: 'due' } },
    asked: [],
    asks: [],
    counted: [],
  };
  return resolve(begin(arrived, { at, sequence: 1 }), {
    ...NO_ROSTER,
    teams: new Map(teams.map((team) => [team.id, team])),
    workers,
    table: 0,
    index,
    rule: { ...rule, mode: 'automatic', needsAcceptance: false },
    demand: { ...demand, parent: rule.prefer.includes('parent') ? parent : undefined },
  });
}
