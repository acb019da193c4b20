import type { Instant } from '../../../base/shared/brand';
import { nomineeOf } from '../assignment';
import { changeOf, hasUntimedChange, markMatched, markUnmatched } from '../jira/change';
import type { AssignmentTransition } from '../transition';
import { trackOrdinaryWork } from '../urgent/track';
import { deferUntilReady, overridesNotYet } from '../waiting/defer';
import { type RematchContext, rematch } from './rematch';

/**
 * Runs before checking a decision made at `decidedAt`. If the offer no longer fit the work item by then, it ends first.
 * A later edit doesn't void the decision, and is left to the router. If Ann accepts at 10:00, an edit at 9:59 can
 * end her offer, but one at 10:01 can't. Nor can that one save her offer if the approval or the rules have changed too.
 *
 * `markUnmatched` has the router read the work item and match it again. `markMatched` records the change as handled.
 */
export function rematchBeforeDecision(
  transition: AssignmentTransition,
  context: RematchContext,
  decidedAt: Instant,
): AssignmentTransition {
  const { rules, item, match } = context;
  const change = changeOf(transition, context);
  if (change === undefined || item === undefined) return transition;
  const isApprovalChange = change.what === 'approval';
  const what = isApprovalChange ? 'approval' : undefined;
  const markedForRouter = markUnmatched(transition, {
    at: isApprovalChange ? change.at : transition.next.item.updatedAt,
    what,
  });
  const isOnlyEdited = !isApprovalChange && !hasUntimedChange(transition.next, rules, item);
  if (isOnlyEdited && change.at > decidedAt) return markedForRouter;

  const notYet = overridesNotYet(transition.next) ? undefined : rules.switched.notYet(item);
  if (notYet !== undefined) {
    // While work counts as urgent, its assignee can accept it without an open offer.
    const notUrgent = trackOrdinaryWork(markedForRouter, { rules, item, match });
    return deferUntilReady(notUrgent, rules.version, notYet);
  }
  const rematched = rematch(transition, context);
  if (nomineeOf(rematched.next) !== undefined) return markMatched(rematched, context);
  // No offer is left. Redo the match on the marked copy, so that the router reads Jira before it picks the next person.
  return rematch(markedForRouter, context);
}
