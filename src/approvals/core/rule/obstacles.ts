import { isDeleted } from '../approval';
import { isPassedByPeople } from '../deadlines/objections';
import type { Approval, ClosedApproval } from '../model';
import { objectorsOf } from '../steps/chosen';
import { overrulerOf, seriesOf } from '../verdict/verdict';

/**
 * A rule never speaks over people. If Ben rejects an order of 4,000, and it is retyped as 400, it goes to people again.
 * Archiving or deleting his rejection changes nothing. Only a later approval by people ends it.
 */

export type RuleObstacle = 'objection' | 'request-open';

/** Why the rule is off for this approval, whatever the subject's values are. */
export function ruleObstacleFor(approval: Approval, onSubject: readonly Approval[]): RuleObstacle | undefined {
  const others = seriesOf(onSubject, approval).filter(({ id }) => id !== approval.id);
  if (others.some((other) => hasStandingObjection(other, others))) return 'objection';
  // An undo can reopen a request whose outcome isn't final.
  return others.some((other) => other.status === 'pending' || !other.settled) ? 'request-open' : undefined;
}

/** For each series with a rule, the last request that keeps the rule off. A subject must go on listing it. */
export function objectionsToKeep(onSubject: readonly Approval[]): readonly Approval[] {
  const standing = onSubject.filter((approval) => {
    const series = seriesOf(onSubject, approval);
    return series.some(({ terms }) => terms.approveWhen) && hasStandingObjection(approval, series);
  });
  return standing.filter((approval) => seriesOf(standing, approval).at(-1) === approval);
}

function hasStandingObjection(request: Approval, series: readonly Approval[]): boolean {
  if (request.status === 'pending' || request.status === 'approved') return false;
  const wasObjectedTo = request.status === 'rejected' || objectorsOf(request).length > 0;
  return wasObjectedTo && !series.some((other) => endsObjections(other, request, series));
}

function endsObjections(approval: Approval, failed: ClosedApproval, series: readonly Approval[]): boolean {
  if (approval.status !== 'approved' || !approval.settled || isDeleted(approval)) return false;
  const isLater = approval.closedAt >= failed.closedAt;
  return isLater && approval.steps.some(isPassedByPeople) && overrulerOf(approval, series) === undefined;
}
