import type { PersonId } from '../../../base/shared/brand';
import { isExternal } from '../../../base/shared/brand';
import { awaitsRestore } from '../../core/approval';
import type { Approval, Approver, Step } from '../../core/model';
import { closingDecisionOf } from '../../core/steps/decisions';
import { hasOutsideSeat } from '../../core/steps/outsiders';
import { deciderOf } from '../../core/steps/steps';

/** The seats in which the person is or was an approver or a delegate. */
export const seatsInvolving = ({ approvers }: Step, person: PersonId): readonly Approver[] =>
  approvers.filter(
    (each) => each.id === person || deciderOf(each) === person || each.delegates.some(({ id }) => id === person),
  );

/**
 * Whether the person's closing email is due: the outcome is final, or they haven't decided and can't be needed again
 * without a new request. The requester gets the outcome in a notice instead.
 */
export function isOverFor(approval: Approval, person: PersonId): boolean {
  const isShutOut = approval.sharing?.isStopped || awaitsRestore(approval);
  if (isShutOut && hasOutsideSeat(approval, person)) return false;
  if (approval.status !== 'pending' && approval.settled)
    return person !== approval.requester && !hasSeenTheEnd(approval, person);
  // An undo or a change of content reopens a step without a new request to those who hadn't decided.
  const { undoMinutes, changes } = approval.terms;
  const areDecisionsFinal = undoMinutes === 0 && changes.onChange !== 'ask-again';
  const isReleased = (step: Step, seat: Approver): boolean => {
    if (seat.left !== undefined) return true;
    const isDone = step.status === 'approved' || (step.status === 'open' && seat.decision !== undefined);
    return areDecisionsFinal && isDone && deciderOf(seat) !== person;
  };
  return approval.steps.every(
    (step) => step.status === 'left-out' || seatsInvolving(step, person).every((seat) => isReleased(step, seat)),
  );
}

/** A colleague whose decision ended the approval saw the outcome then. People from outside keep their email as a receipt. */
const hasSeenTheEnd = (approval: Approval, person: PersonId): boolean =>
  closingDecisionOf(approval)?.by === person && !isExternal(person) && !hasOutsideSeat(approval, person);
