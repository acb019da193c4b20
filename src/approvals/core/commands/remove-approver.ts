import { accountsAmong, type Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { answersAsEditor } from '../editors/editor-answers';
import { type Approver, MAX_REASON_CHARS, type OpenStep, type PendingApproval } from '../model';
import { objectorsOf } from '../steps/chosen';
import { countSeats, staysReachable } from '../steps/quorum';
import { currentApprovers } from '../steps/steps';
import { heldOrVacatedSeat, vacatedIn } from '../steps/vacancies';
import { type ApprovalTransition, reevaluateStep, SYSTEM, withStep } from '../transition';
import { reserveOf } from '../whom-to-ask/reserve';
import { findOpenStep } from './checks';

/**
 * Removes a seat, which may complete its step. If the requester of a direct request (one that asks people of their own
 * choice) does it, a restart leaves the person out too. A Jira admin's removal holds only for this approval.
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
  // A seat is vacated if its holder was deactivated. It can hold up the step, so it can be removed too.
  const seat = heldOrVacatedSeat(step, who);
  if (seat === undefined) return err('not-an-approver');
  if (seat.decision !== undefined) return err('already-decided');
  // A removal must not get around a rejection or a request for changes, even one that a new round has cleared.
  if (objectorsOf(approval).includes(who)) return err('has-objected');
  // A lack of approvers approves nothing, so one must remain whose consent counts toward the quorum.
  const isOtherApprover = (other: Approver) =>
    other.id !== who && !other.onTop && other.ineligible === undefined && !answersAsEditor(other);
  if (!currentApprovers(step).some(isOtherApprover)) return err('last-approver');
  if (reason !== undefined && reason.length > MAX_REASON_CHARS) return err('comment-too-long');

  // Without an admin role, only the requester of a direct request has this power.
  const isDirectRequester = may(approval, { id: by.id }, 'remove');
  // The requester takes the person off the list that the step asks. An admin leaves that list alone, so `removed` has
  // to keep the next lookup from bringing the person back. The seat ends, so no `successor` may inherit it.
  const removedSeat: Approver = isDirectRequester
    ? { ...seat, left: { reason: 'no-longer-named', at } }
    : { ...seat, left: { reason: 'removed', at }, removal: { by: by.id, reason }, successor: undefined };
  const reducedStep = withoutSeat(step, removedSeat);
  // A definition can require three approvals, or Ben's. A direct request needs only all or any of those who remain.
  if (!isDirectRequester && !staysReachable(step, reducedStep)) return err('needed-for-quorum');

  const next = isDirectRequester
    ? withChosenStep(approval, index, reducedStep)
    : withStep(approval, index, reducedStep);
  const evaluated = reevaluateStep(next, index, { at, by: SYSTEM });
  return ok({
    next: evaluated.next,
    events: [{ type: 'approver.removed', step: index, by: by.id, who, reason }, ...evaluated.events],
  });
}

function withoutSeat(step: OpenStep, removedSeat: Approver): OpenStep {
  const { approvers, excluded } = step;
  // The quorum counts neither people whom another approver added (`onTop`) nor those whom an escalation added.
  const wasInQuorum = !removedSeat.onTop && removedSeat.added !== 'escalation';
  // A person who was already deactivated when the step opened has no entry yet.
  const listed = approvers.some(({ id }) => id === removedSeat.id) ? approvers : [...approvers, removedSeat];
  return {
    ...step,
    approvers: listed.map((seat) => (seat.id === removedSeat.id ? removedSeat : seat)),
    excluded: excluded.filter(({ id }) => id !== removedSeat.id),
    // The number of seats that the quorum is based on. Unless it shrinks, the seat would stay as an empty one.
    places: countSeats(step) - (wasInQuorum ? 1 : 0),
  };
}

/**
 * Stores the step's people as the requester's choice, so that lookups and restarts ask the same people. A direct
 * request has only one step. Its requester can choose only accounts, so addresses that an admin added are left out.
 */
export function withChosenStep(approval: PendingApproval, index: number, step: OpenStep): PendingApproval {
  // A person whom a Jira admin removed (`removal`), or who is in reserve, is still part of the requester's choice.
  const reserve = reserveOf(approval, index, step);
  const kept = step.approvers
    .filter(({ id, left, removal, onTop }) => !onTop && (!left || removal || reserve.includes(id)))
    .map(({ id }) => id);
  const people = accountsAmong([...kept, ...vacatedIn(step)]);
  return withStep({ ...approval, chosen: [{ step: index, people }] }, index, step);
}
