import { deferralOf } from './assignment';
import type { ItemFacts, RulesInForce } from './choose/match';
import { poolPosition } from './switches';
import { type AssignmentTransition, recheckHolder, set, startSearch, withdraw } from './transition';

/**
 * Stops and resumes the routing of a work item when admins change switches or rules. `withdrawn` says why it stopped:
 * its space is `turned-off`, its rule is in `shadow` mode (a dry run), or `no-rule` that is on matches it.
 */

/** Where routing is off, offers are withdrawn and work does not count as load. */
export function applySpaceSwitch(transition: AssignmentTransition, isOn: boolean): AssignmentTransition {
  const { withdrawn, search, closed, holder, escalation, released } = transition.next;
  const wasOn = withdrawn !== 'turned-off';
  if (closed !== undefined || isOn === wasOn) return transition;
  if (isOn) return resume(transition);
  const hasButtons = search !== undefined || escalation !== undefined || holder?.round !== undefined;
  const wasDeferred = deferralOf(transition.next) && true;
  return hasButtons
    ? set(withdraw(transition, 'turned-off'), { wasDeferred, released })
    : set(transition, { withdrawn: 'turned-off' });
}

/** Resumes paused work if the current rules allow routing it now. */
export function resumeIfRulesAllow(
  transition: AssignmentTransition,
  { version, switched, pools }: RulesInForce,
  item?: ItemFacts,
): AssignmentTransition {
  const { routing, withdrawn, matched } = transition.next;
  const { rules } = switched;
  // An edit can take the work item out of the rule that paused it.
  const match = withdrawn === 'shadow' && item ? switched.match(item) : undefined;
  if (match !== undefined && match.rule.mode !== 'shadow') return resume(transition);
  const pausedBy = withdrawn === 'shadow' && routing?.table === version ? rules[routing.rule] : undefined;
  const isCatchAllOff = rules.at(-1)?.mode === 'off';
  const staysPaused = withdrawn === 'shadow' ? pausedBy?.mode === 'shadow' : isCatchAllOff;
  // While its own pool was off, the work item fell through to later rules. It resumes when that pool is back.
  const ownPool = matched?.table === version ? matched.pool : undefined;
  const isOwnPoolBackOn = ownPool !== undefined && ownPool !== pausedBy?.pool && poolPosition(pools, ownPool) !== 'off';
  return staysPaused && !isOwnPoolBackOn ? transition : resume(transition);
}

/** Searches again for work that was routed or deferred, unless it has a holder or a person `released` it. */
function resume(paused: AssignmentTransition): AssignmentTransition {
  const { routing, wasDeferred, holder, released } = paused.next;
  const transition = set(paused, { wasDeferred: undefined });
  const wasInterrupted = (routing ?? wasDeferred) !== undefined && holder === undefined && released === undefined;
  return wasInterrupted
    ? startSearch(transition, { cause: 'asked' })
    : recheckHolder(set(transition, { withdrawn: undefined }));
}
