import type { Instant } from '../../../base/shared/brand';
import type { Assignment } from '../../schema/assignment-schema';
import type { PoolRule } from '../../schema/table-schema';
import { NO_ROSTER } from '../reconsider';
import { begin } from '../transition';
import { isQuiet } from '../urgent/state';
import { requiredSkillsOf } from './attempt';
import { asFallback, chooseIn, widensBeyondOnCall } from './choose';
import { assigneeRequestOf, isPassedOn, teamFor } from './resolve';
import type { RoutingChoice } from './route';
import type { Team, Workers } from './team';

/** A dry run of the router's choice for work that waits. It stores nothing, and emits no event. */

export type PoolToday = {
  readonly team: Team;
  readonly choice: RoutingChoice;
  readonly skills?: readonly string[];
  readonly asksOnlyOnCall: boolean;
};

/** `teams` has the pools that the work waits for. */
type Facts = {
  readonly rule: PoolRule;
  readonly teams: readonly Team[];
  readonly workers: Workers;
  readonly at: Instant;
};

/** Says for each pool why its members can't take the work now, the rule's first pool first. */
export function judgePoolsToday(assignment: Assignment, { rule, workers, at, ...facts }: Facts): readonly PoolToday[] {
  const { search, routing } = assignment;
  if (search?.demand === undefined || routing === undefined) return [];
  const teams = new Map(facts.teams.map((team) => [team.id, isQuiet(assignment) ? team.inDaytime() : team]));
  const match = { table: routing.table, index: routing.rule, rule, demand: search.demand };
  const context = { ...NO_ROSTER, ...match, teams, workers };
  const ownTeam = teamFor(search, context);
  const asAsked = (team: Team): Team => {
    if (team.id === ownTeam?.id) return ownTeam;
    return team.id === rule.fallbackPool ? asFallback(team, rule) : team;
  };

  return [...teams.values()]
    .sort((a, b) => Number(b.id === rule.pool) - Number(a.id === rule.pool))
    .map((each) => {
      const attempt = { ...context, search, team: asAsked(each), isPassedOn: isPassedOn(search) };
      const { team } = attempt;
      const request = assigneeRequestOf(begin(assignment, { at, sequence: 0 }), attempt);
      const asksOnlyOnCall = rule.strategy === 'on-call' && !widensBeyondOnCall(team, request);
      return { team, choice: chooseIn(team, request).choice, skills: requiredSkillsOf(attempt), asksOnlyOnCall };
    });
}
