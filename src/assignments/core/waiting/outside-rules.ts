import { MINUTE_MS } from '../../../base/shared/durations';
import type { Assignment, Routing } from '../../schema/assignment-schema';
import type { RoutingRule } from '../../schema/table-schema';
import { hasBegun, isFollowedRemoval } from '../assignment';
import { leadsIn } from '../choose/lead';
import { hasPool, type ItemFacts, type Match, type NotYet, type RulesInForce } from '../choose/match';
import { routingOf } from '../choose/resolve';
import type { Team } from '../choose/team';
import { changeOf, editToNewRule, markMatched } from '../jira/change';
import { type Roster, reviewNomineeAndHolder } from '../review';
import { type AssignmentTransition, emit, recheckHolder, set, setAttention } from '../transition';
import { watchAbsentHolder } from './absent-holder';

/**
 * Work that arrived with an assignee is outside the rules: none was applied, so it has no pool and no lead. A rule
 * "adopts" it only once there is something to watch, such as an SLA, because that costs a write to Jira. It also adopts
 * work whose assignee a person has removed, so that a lead hears of it.
 */

type Facts = { readonly rules?: RulesInForce; readonly isLicensed: boolean; readonly item?: ItemFacts };

/** Whether no rule was applied to open work that arrived while routing was on. Older work is routed only on request. */
const hasNoRule = ({ routing, search, closed, item }: Assignment, since: number): boolean =>
  (routing ?? search ?? closed) === undefined && item.createdAt >= since;

export const isHeldOutsideRules = (assignment: Assignment, since: number): boolean =>
  assignment.holder !== undefined && hasNoRule(assignment, since);

/** Whether the work item was held outside the rules until a person removed its assignee in Jira. */
export function isEmptiedOutsideRules(assignment: Assignment, since: number): boolean {
  const { holder, released } = assignment;
  return holder === undefined && isFollowedRemoval(released) && hasNoRule(assignment, since);
}

export const isOutsideRules = (assignment: Assignment, since: number): boolean =>
  isHeldOutsideRules(assignment, since) || isEmptiedOutsideRules(assignment, since);

/** The rule whose pool would take over such work. Undefined unless the work item was just read. */
export function standbyRuleOf(assignment: Assignment, { rules, isLicensed, item }: Facts): Match | undefined {
  if (!rules || !item || !isLicensed || assignment.postponed || !isOutsideRules(assignment, rules.since))
    return undefined;
  // A "not yet" rule has no lead, so emptied work goes to the lead of the rule that would apply after the wait.
  const ruleAfterWait = assignment.holder === undefined ? rules.switched.notYet(item)?.next : undefined;
  const match = rules.switched.match(item) ?? ruleAfterWait;
  return match?.rule.mode === 'shadow' ? undefined : match;
}

/** The pool that would adopt held work, going by its last match. `rules` have the switches applied. */
export function adoptingPoolOf(
  assignment: Assignment,
  { rules, version, since }: Pick<RulesInForce, 'version' | 'since'> & { readonly rules: readonly RoutingRule[] },
): string | undefined {
  const { matched } = assignment;
  if (matched?.pool === undefined || !isHeldOutsideRules(assignment, since)) return undefined;
  // After publishing, the rule may have another position.
  const rule = matched.table === version ? rules[matched.rule ?? -1] : rules.find(({ pool }) => pool === matched.pool);
  return rule === undefined || rule.mode === 'off' || rule.mode === 'shadow' ? undefined : rule.pool;
}

/**
 * If an edit has made another pool's rule match, returns the last (most general) rule of the pool that matched before
 * (`matched.pool`). Say Ben holds work that matched Support, and a new label makes it match Billing. Adopted under
 * Support's rule, the work counts as misplaced, so Ben is told. Work that matched no pool before, and is now for
 * on-call, is taken to come from the pool of the table's last rule, the catch-all. Within one pool, a new rule
 * matters only if it asks the person on call, or has a time to start.
 */
export function homeRuleOf(transition: AssignmentTransition, { rules, item }: Facts, match: Match): Match | undefined {
  const { matched, unmatched, attention } = transition.next;
  // Needs a reported change that is yet to be matched (`unmatched`), or facts stored by a read (`attention`).
  // Without either, the edit may be long past, and must wake no one.
  if (!rules || !item || (unmatched ?? attention) === undefined) return undefined;
  const edit = editToNewRule(transition, { rules, item, match });
  const change = edit ?? changeOf(transition, { rules, item, match });
  // Only a change of the work item counts, not one of the rules or switches. `published` has the rules without the
  // switches, so if it matches a different rule, `match` applies only because of a switch.
  if (!change || change.what === 'rules' || rules.published.match(item)?.index !== match.index) return undefined;
  const allRules = rules.switched.rules;
  const homePool = matched?.pool ?? (match.rule.strategy === 'on-call' ? allRules.at(-1)?.pool : undefined);
  const index = allRules.findLastIndex(
    ({ pool, mode }, position) => pool === homePool && position !== match.index && mode !== 'off' && mode !== 'shadow',
  );
  const rule = allRules[index];
  const needsWatching = homePool !== match.rule.pool || (edit !== undefined && setsDueTime(match, transition.next));
  return hasPool(rule) && needsWatching ? { ...match, index, rule } : undefined;
}

const setsDueTime = ({ rule }: Match, assignment: Assignment): boolean =>
  rule.strategy === 'on-call' || (rule.startMinutes !== undefined && !hasBegun(assignment));

/** Adopts such work if it needs watching. Otherwise, only stores its facts, to recognize the next change. */
export function adoptOutsideRules(
  transition: AssignmentTransition,
  facts: Facts,
  roster: Roster,
): AssignmentTransition {
  const { rules, item } = facts;
  if (!rules || transition.next.postponed || !isOutsideRules(transition.next, rules.since)) return transition;
  if (transition.next.holder === undefined) return adoptEmptied(transition, { ...facts, rules }, roster);
  const match = standbyRuleOf(transition.next, facts);
  if (match === undefined) return markMatched(transition, { rules, item, match });
  const home = homeRuleOf(transition, facts, match);
  const adoptingRule = { ...(home ?? match), table: rules.version, isFormer: home !== undefined };
  const adopted = adoptUnderRule(transition, adoptingRule, roster);
  return adopted.next.routing === undefined ? markMatched(transition, { rules, item, match }) : adopted;
}

/** Gives the work a pool and a lead, so that `watchEmptied` takes over. */
function adoptEmptied(
  transition: AssignmentTransition,
  facts: Facts & { readonly rules: RulesInForce },
  { teams }: Roster,
): AssignmentTransition {
  const { rules, item } = facts;
  const { released } = transition.next;
  if (item === undefined || released === undefined) return transition;
  const match = standbyRuleOf(transition.next, facts);
  const team = match && teams.get(match.rule.pool);
  if (match === undefined || team === undefined) {
    return markMatched(set(transition, { released: { ...released, hadNoRule: true } }), { rules, item, match });
  }

  const notYet = rules.switched.notYet(item);
  const routing = notYet ? heldBackRoutingOf(rules.version, notYet, team) : routingOf(rules.version, match, team);
  // Work that was emptied before its rule was switched on wakes no one, even under an on-call rule.
  const escalateAt = released.hadNoRule && team.after(team.lead, match.rule.acceptMinutes);
  const adopted = set(transition, {
    routing,
    released: { ...released, hadNoRule: undefined, escalateAt },
  });
  return emit(adopted, { type: 'assignment.adopted', ruleName: routing.ruleName, poolName: team.name });
}

/** The rule after the wait may never come to apply, so it lends only its pool, and none of its terms. */
const heldBackRoutingOf = (table: number, { index, rule }: NotYet, team: Team): Routing => ({
  table,
  rule: index,
  ruleName: rule.name,
  pool: team.id,
  poolName: team.name,
  ...leadsIn(team),
});

/** A time to start applies only to newly assigned work, so adding one to a rule doesn't remind existing holders. */
const JUST_ASSIGNED_MS = 60 * MINUTE_MS;
const ANY_CREATION_TIME = 0;

type AdoptingRule = Match & { readonly table: number; readonly isFormer?: boolean };

/**
 * Applies the rule to such work if the holder has left, has an absence of a day or more, or has a time to start or
 * an SLA ahead, or if it is only the work's former rule (see `homeRuleOf`).
 */
export function adoptUnderRule(
  transition: AssignmentTransition,
  match: AdoptingRule,
  roster: Roster,
): AssignmentTransition {
  const { holder } = transition.next;
  const team = roster.teams.get(match.rule.pool);
  if (!holder || !team || !isHeldOutsideRules(transition.next, ANY_CREATION_TIME) || match.rule.mode === 'shadow')
    return transition;
  const isTimed = !match.isFormer && !hasBegun(transition.next) && transition.at - holder.since < JUST_ASSIGNED_MS;
  const startMinutes = isTimed ? match.rule.startMinutes : undefined;
  const routing = { ...routingOf(match.table, match, team), startMinutes };
  const routed = set(transition, { routing, urgent: transition.next.urgent ?? urgencyUnderFormerRule(match) });
  const reviewed = reviewNomineeAndHolder(routed, roster);
  const hasHolderLeft = reviewed.events.length > transition.events.length;
  if (hasHolderLeft) return reviewed;
  const { sla } = match.demand.brief ?? {};
  const hasDueTime = match.isFormer || startMinutes !== undefined || (sla !== undefined && sla.dueAt > transition.at);
  if (!hasDueTime && roster.leaves?.get(holder.id) === undefined) return transition;
  const event = { type: 'assignment.adopted', to: holder.id, ruleName: match.rule.name, poolName: team.name } as const;
  const adopted = watchAbsentHolder(emit(setAttention(routed, { sla }), event), roster);
  // The first read of a new work item doesn't check its assignee's access.
  return transition.next.item.security === undefined ? adopted : recheckHolder(adopted);
}

/** A former on-call rule only lends its pool, so a search under it pages no one. */
const urgencyUnderFormerRule = ({ rule, table, isFormer }: AdoptingRule): Assignment['urgent'] =>
  isFormer && rule.strategy === 'on-call' ? { state: 'over', table } : undefined;
