import { MINUTE_MS } from '../../../base/shared/durations';
import { offerOf } from '../assignment';
import type { ItemFacts, RulesInForce } from '../choose/match';
import { dropNamedPerson, isPassedOn } from '../choose/resolve';
import { editToNewRule, formerRuleIn } from '../jira/change';
import { type AssignmentTransition, endSearchKeepingHolder, restoreRule, setSearch } from '../transition';

/**
 * If a person chose whom to ask, edits normally wait until that offer is answered. But an offer that Ana passes to Ben
 * on Friday evening rests until Monday. If an edit makes it work for the person on call, her choice ends, and the
 * rules apply again.
 */
export function endRestingChoice(
  transition: AssignmentTransition,
  rules: RulesInForce,
  item: ItemFacts | undefined,
): AssignmentTransition {
  const { search, holder } = transition.next;
  if (item === undefined || search === undefined || !isPassedOn(search) || !willRest(transition, rules))
    return transition;
  const match = rules.switched.match(item);
  if (match?.rule.strategy !== 'on-call' || match.rule.mode === 'shadow') return transition;
  const edit = editToNewRule(transition, { rules, item, match });
  if (edit === undefined || edit.at <= search.since) return transition;
  return holder === undefined
    ? setSearch(dropNamedPerson(transition), { pool: undefined })
    : restoreRule(endSearchKeepingHolder(transition));
}

/** An offer lasts longer than its time to accept if its clock stops while its person is off duty. */
function willRest({ next, at }: AssignmentTransition, rules: RulesInForce): boolean {
  const offer = offerOf(next);
  if (offer === undefined || next.routing === undefined || next.routing.isOnCall) return false;
  const acceptMinutes = formerRuleIn(rules, next.routing)?.acceptMinutes ?? 0;
  return offer.until > at + acceptMinutes * MINUTE_MS;
}
