import type { PersonId } from '../../../base/shared/brand';
import { isExternal } from '../../../base/shared/brand';
import { awaitsRestore } from '../../core/approval';
import type { Approval, Approver, Step } from '../../core/model';
import { closingDecisionOf } from '../../core/steps/decisions';
import { hasOutsideSeat } from '../../core/steps/outsiders';
import { deciderOf } from '../../core/steps/steps';
import { runningDelegatesOf } from '../../core/whom-to-ask/inability';

/**
 * An email can't be updated like a Slack message, so a person who was asked by email gets a closing email once they are
 * no longer needed. This file says when that is.
 */

/** The seats in which the person is or was an approver or a delegate. */
export const seatsInvolving = ({ approvers }: Step, person: PersonId): readonly Approver[] =>
  approvers.filter(
    (seat) => seat.id === person || deciderOf(seat) === person || seat.delegates.some(({ id }) => id === person),
  );

/**
 * Whether the person's closing email is due: the outcome is final, they are no longer a delegate, or they haven't decided
 * and can't be needed again without a new request. The requester gets the outcome in a notice instead.
 */
export function isOverFor(approval: Approval, person: PersonId): boolean {
  // Outsiders hear nothing while sharing with them is stopped, or the subject is deleted.
  const areOutsidersShutOut = approval.sharing?.isStopped || awaitsRestore(approval);
  if (areOutsidersShutOut && hasOutsideSeat(approval, person)) return false;

  const isFinal = approval.status !== 'pending' && approval.settled;
  if (isFinal) return person !== approval.requester && !hasSeenTheEnd(approval, person);
  return approval.steps.every((step) => step.status === 'left-out' || isReleasedFrom(approval, step, person));
}

/** Whether the person was a delegate for this seat, and that ended before they decided. */
export const isFormerDelegate = (step: Step, seat: Approver, person: PersonId): boolean =>
  seat.id !== person && deciderOf(seat) !== person && !runningDelegatesOf(step, seat.id).includes(person);

/** Whether each of the person's seats in the step was given up or delegated no longer, or others have decided for good. */
function isReleasedFrom({ terms }: Approval, step: Step, person: PersonId): boolean {
  // An undo or a change of content reopens a step without a new request to those who hadn't decided.
  const areDecisionsFinal = terms.undoMinutes === 0 && terms.changes.onChange !== 'ask-again';
  return seatsInvolving(step, person).every((seat) => {
    if (seat.left !== undefined || isFormerDelegate(step, seat, person)) return true;
    const needsNoDecision = step.status === 'approved' || (step.status === 'open' && seat.decision !== undefined);
    return areDecisionsFinal && needsNoDecision && deciderOf(seat) !== person;
  });
}

/** A colleague whose decision ended the approval saw the outcome then. People from outside keep their email as a receipt. */
const hasSeenTheEnd = (approval: Approval, person: PersonId): boolean =>
  closingDecisionOf(approval)?.by === person && !isExternal(person) && !hasOutsideSeat(approval, person);
