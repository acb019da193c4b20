import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { RoutingRule } from '../../schema/table-schema';
import { chooseCandidate, type RoutingChoice, type RoutingRequest } from './route';
import { candidatesOf, nextTurnAt, type Team, type Turn, type Workers } from './team';

/** A work item that needs a person. Both the router and the back-test use this to choose one. */
export type AssigneeRequest = {
  readonly itemId: string;
  readonly at: Instant;
  readonly rule: RoutingRule;
  readonly workers: Workers;
  readonly request: Omit<RoutingRequest, 'strategy' | 'keepsCapacity'>;
  readonly isHandOver?: boolean;
};

export type Selection = { readonly choice: RoutingChoice; readonly turn?: Turn };

/**
 * Whether an on-call rule also considers people who are working but not on call: another pool may have no schedule, and
 * the person on call may have no backup to hand over to.
 */
export const widensBeyondOnCall = (
  team: Team,
  { rule, isHandOver }: Pick<AssigneeRequest, 'rule' | 'isHandOver'>,
): boolean => rule.strategy === 'on-call' && (isHandOver === true || team.id !== rule.pool);

export function chooseIn(team: Team, need: AssigneeRequest, queue = team.id): Selection {
  const { itemId, at, rule, workers } = need;
  const candidates = candidatesOf(team, workers, itemId, queue);
  const request = { ...need.request, strategy: rule.strategy, keepsCapacity: rule.keepsCapacity };
  const first = chooseCandidate(request, candidates, at);
  const mayWiden = first.chosen === undefined && widensBeyondOnCall(team, need);
  const choice = mayWiden ? chooseCandidate({ ...request, strategy: 'least-loaded' }, candidates, at) : first;
  if (choice.chosen === undefined) return { choice };
  const { id: person, lap, headStart } = choice.chosen;
  return { choice, turn: { person, queue, at: nextTurnAt(candidates, at), lap, headStart, topics: request.topics } };
}

/**
 * Returns the fallback pool if one of its members can take the work now, and no member of the first pool can within the
 * time to accept. Call it only if no member of the first pool can take the work now. If the fallback pool `isCovering`
 * already, its offer passes to the next shift without waiting for the first pool.
 */
export function coveringTeamFor(
  first: Team,
  fallback: Team | undefined,
  need: AssigneeRequest,
  { isCovering = false } = {},
): Team | undefined {
  if (fallback === undefined || fallback.id === first.id || first.id !== need.rule.pool) return undefined;
  const cover = asFallback(fallback, need.rule);
  return canTake(cover, need) && (isCovering || !canTakeSoon(first, need)) ? cover : undefined;
}

/** The fallback pool, limited to the members that the rule may ask. Only an on-call rule wakes on-call-only members. */
export function asFallback(team: Team, { strategy }: RoutingRule): Team {
  if (strategy === 'on-call') return team;
  const members = team.members.map((each) =>
    each.isOnlyOnCall ? { ...each, isWorking: false, isSpared: true } : each,
  );
  return { ...team, members };
}

const canTake = (team: Team, need: AssigneeRequest): boolean => chooseIn(team, need).choice.chosen !== undefined;

/** Takes upcoming shifts and returns from absence into account, but not work that might be finished by then. */
function canTakeSoon(team: Team, need: AssigneeRequest): boolean {
  const deadline = need.at + need.rule.acceptMinutes * MINUTE_MS;
  for (let at = team.changesAt; at <= deadline; at = team.later(at).changesAt) {
    if (canTake(team.later(at), { ...need, at })) return true;
  }
  return false;
}
