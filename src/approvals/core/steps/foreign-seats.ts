import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Approval, Approver, Step } from '../model';
import { isForFormerReporter } from './reporter';
import { askLater } from './round';
import { currentApprovers, isConsent, isObjection, isRejectingOption } from './steps';
import { replaceInQuorum } from './succession';

/**
 * A seat that came from a role, a space permission or a space admin counts only while the subject is in that space.
 * In the portal, a seat in a manager's step counts only for the reporter for whom it was given.
 */

/** Older seats have no space, and count everywhere. */
const isFromOtherSpace = ({ subject: { containerId } }: Approval, { space }: Approver): boolean =>
  space !== undefined && containerId !== undefined && space !== containerId;

const isForeign = (approval: Approval, seat: Approver): boolean =>
  isForFormerReporter(seat) || isFromOtherSpace(approval, seat);

/** A person who objected in another space stays listed, but has no rights from that seat. */
export const hasSeatHere = (approval: Approval, step: Step, person: PersonId): boolean =>
  currentApprovers(step).some((each) => each.id === person && !isForeign(approval, each));

/** The seats that don't count here. An objection stands wherever it was made. */
const foreignSeatsIn = (approval: Approval, step: Step): readonly Approver[] =>
  currentApprovers(step).filter((each) => isForeign(approval, each) && !hasOnlyObjected(step, each));

const hasOnlyObjected = (step: Step, { decision }: Approver): boolean =>
  decision !== undefined && isObjection(step, decision) && !isConsent(step, decision);

/** Whether the step passed with a decision or a silence that doesn't count here. Seats from `except` count. */
export const restsOnForeignSeat = (approval: Approval, step: Step, except?: string): boolean =>
  step.status === 'approved' &&
  foreignSeatsIn(approval, step).some(
    (each) =>
      (isForFormerReporter(each) || each.space !== except) &&
      (each.decision !== undefined || step.because === 'expiry'),
  );

/** Whether a step of an open approval has to start over. A returned step starts over when it is resubmitted. */
export const mustStartOver = (approval: Approval, step: Step): boolean =>
  step.status === 'approved'
    ? restsOnForeignSeat(approval, step)
    : step.status !== 'returned' && foreignSeatsIn(approval, step).length > 0;

/** Resets the step to waiting, with the definition's own approvers. Rejections are kept. */
export function withOwnPeople(approval: Approval, step: Step, at: Instant): Step {
  const own = withoutForeignSeats(approval, withoutForeignConsent(approval, step), at);
  const waiting = askLater(own, at);
  const rejectionOf = ({ id }: Approver) =>
    own.approvers.find((each) => each.id === id && each.decision && isObjection(step, each.decision));
  return { ...waiting, approvers: waiting.approvers.map((each) => rejectionOf(each) ?? each) };
}

/** Keeps only the rejecting options of each objection from another space. */
function withoutForeignConsent(approval: Approval, step: Step): Step {
  const approvers = step.approvers.map((each): Approver => {
    const { decision } = each;
    if (decision?.options === undefined || !isForeign(approval, each) || !isObjection(step, decision)) return each;
    const options = decision.options.filter((option) => isRejectingOption(step, option));
    return { ...each, decision: { ...decision, options } };
  });
  return { ...step, approvers };
}

/** Moves each seat back up its chain of reassignments, until it reaches someone who didn't get it from a space. */
function withoutForeignSeats(approval: Approval, step: Step, at: Instant): Step {
  const [holder] = foreignSeatsIn(approval, step);
  if (holder === undefined) return step;
  const giver = step.approvers
    .toSorted((one, other) => (one.left?.at ?? 0) - (other.left?.at ?? 0))
    .findLast(({ left }) => left?.reason === 'reassigned' && left.to === holder.id);
  // The chain breaks if the giver has since held another seat. The next lookup then asks the person named by the step.
  const named = step.approvers.find(({ id, left }) => id === holder.inPlaceOf && left?.reason === 'reassigned');
  const heir = giver ?? named;
  const approvers = step.approvers.map((each): Approver => {
    if (each === giver) return { ...each, left: undefined };
    return each === holder || each === heir ? withoutSeat(each, at) : each;
  });
  const quorum = heir === undefined || holder.onTop ? step.quorum : replaceInQuorum(step.quorum, holder.id, heir.id);
  return withoutForeignSeats(approval, { ...step, approvers, quorum }, at);
}

/** A successor inherits only a seat that didn't come from a space, and wasn't for a former reporter. */
const withoutSeat = (
  { id, round, delegates, hasObjected, askedAbout, successor, space, formerReporter }: Approver,
  at: Instant,
): Approver => ({
  id,
  round,
  delegates,
  hasObjected,
  askedAbout,
  successor: space === undefined && formerReporter === undefined ? successor : undefined,
  left: { reason: 'no-longer-named', at },
});
