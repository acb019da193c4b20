import { type Instant, isExternal } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { type Approver, MAX_REASON_CHARS, type OpenStep, type PendingApproval } from '../model';
import { objectorsOf } from '../steps/chosen';
import { countSeats, staysReachable } from '../steps/quorum';
import { currentApprovers } from '../steps/steps';
import { heldOrVacatedSeat, vacatedIn } from '../steps/vacancies';
import { type ApprovalTransition, reevaluateStep, SYSTEM, withStep } from '../transition';
import { findOpenStep } from './checks';

/**
 * Removes a seat, which may complete its step. The requester of a direct request changes whom it asks, so a restart
 * keeps that. A Jira admin's removal holds only for this approval.
 */
export function removeApprover(
  approval: PendingApproval,
  { by, step: index, who, reason }: Extract<ApprovalCommand, { type: 'remove-approver' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (!may(approval, by, 'remove')) return err('not-allowed');
  const found = findOpenStep(approval, index, at);
  if (!found.ok) return found;
  const step = found.value;
  const seat = heldOrVacatedSeat(step, who);
  if (seat === undefined) return err('not-an-approver');
  if (seat.decision !== undefined) return err('already-decided');
  if (objectorsOf(approval).includes(who)) return err('has-objected');
  const remains = ({ id, onTop, barred }: Approver) => id !== who && !onTop && barred === undefined;
  if (!currentApprovers(step).some(remains)) return err('last-approver');
  if (reason !== undefined && reason.length > MAX_REASON_CHARS) return err('comment-too-long');

  const isOwnRequest = may(approval, { id: by.id }, 'remove');
  const gone: Approver = isOwnRequest
    ? { ...seat, left: { reason: 'no-longer-named', at } }
    : { ...seat, left: { reason: 'removed', at }, removal: { by: by.id, reason }, successor: undefined };
  const smaller = withoutSeat(step, gone);
  if (!isOwnRequest && !staysReachable(step, smaller)) return err('needed-for-quorum');

  const next = (isOwnRequest ? withChosenStep : withStep)(approval, index, smaller);
  const evaluated = reevaluateStep(next, index, { at, by: SYSTEM });
  return ok({
    next: evaluated.next,
    events: [{ type: 'approver.removed', step: index, by: by.id, who, reason }, ...evaluated.events],
  });
}

function withoutSeat(step: OpenStep, gone: Approver): OpenStep {
  const { approvers, excluded } = step;
  // A person who was already deactivated when the step opened has no entry yet.
  const listed = approvers.some(({ id }) => id === gone.id) ? approvers : [...approvers, gone];
  return {
    ...step,
    approvers: listed.map((each) => (each.id === gone.id ? gone : each)),
    excluded: excluded.filter(({ id }) => id !== gone.id),
    places: countSeats(step) - (gone.onTop || gone.added === 'escalation' ? 0 : 1),
  };
}

/** Stores the step's people as the requester's choice, so that lookups and restarts ask the same people. */
export function withChosenStep(approval: PendingApproval, index: number, step: OpenStep): PendingApproval {
  const kept = step.approvers.flatMap(({ id, left, removal, onTop }) => (onTop || (left && !removal) ? [] : [id]));
  const people = [...kept, ...vacatedIn(step)].flatMap((id) => (isExternal(id) ? [] : [id]));
  return withStep({ ...approval, chosen: [{ step: index, people }] }, index, step);
}
