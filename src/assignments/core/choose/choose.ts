import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { RoutingRule } from '../../schema/table-schema';
import { chooseCandidate, type RoutingChoice, type RoutingRequest } from './route';
import { candidatesOf, nextTurnAt, type Team, type Turn, type Workers } from './team';

/** A work item that needs a person. */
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

/** Chooses a member, and returns the turn that this uses up. */
export function chooseIn(team: Team, work: AssigneeRequest): Selection {
  const { itemId, at, rule, workers } = work;
  const candidates = candidatesOf(team, workers, itemId);
  const request = { ...work.request, strategy: rule.strategy, keepsCapacity: rule.keepsCapacity };
  const byRule = chooseCandidate(request, candidates, at);
  const mayWiden = byRule.chosen === undefined && widensBeyondOnCall(team, work);
  const choice = mayWiden ? chooseCandidate({ ...request, strategy: 'least-loaded' }, candidates, at) : byRule;
  if (choice.chosen === undefined) return { choice };
  const { id: person, lap, headStart } = choice.chosen;
  return {
    choice,
    turn: { person, queue: team.id, at: nextTurnAt(candidates, at), lap, headStart, topics: request.topics },
  };
}

/**
 * Returns the fallback pool if it should cover for the rule's first pool, in which no one can take the work now.
 * It covers if it can take the work now, and the first pool can't within the time to accept. With 30 minutes to accept
 * and a first shift at 9:00, it covers at 8:20, but not at 8:40. If it `isCovering` already, it goes on at 8:40 too.
 */
export function coveringTeamFor(
  first: Team,
  fallback: Team | undefined,
  work: AssigneeRequest,
  { isCovering = false } = {},
): Team | undefined {
  if (fallback === undefined || fallback.id === first.id || first.id !== work.rule.pool) return undefined;
  const cover = asFallback(fallback, work.rule);
  return canTake(cover, work) && (isCovering || !canTakeSoon(first, work)) ? cover : undefined;
}

/** The pool as a fallback. Members who work only on call are never asked, unless the rule is for on-call. */
export function asFallback(team: Team, { strategy }: RoutingRule): Team {
  if (strategy === 'on-call') return team;
  const members = team.members.map((member) =>
    member.isOnlyOnCall ? { ...member, isWorking: false, isNeverAsked: true } : member,
  );
  return { ...team, members };
}

const canTake = (team: Team, work: AssigneeRequest): boolean => chooseIn(team, work).choice.chosen !== undefined;

/** Takes upcoming shifts and returns from absence into account, but not work that might be finished by then. */
function canTakeSoon(team: Team, work: AssigneeRequest): boolean {
  const deadline = work.at + work.rule.acceptMinutes * MINUTE_MS;
  for (let at = team.changesAt; at <= deadline; at = team.later(at).changesAt) {
    if (canTake(team.later(at), { ...work, at })) return true;
  }
  return false;
}
