import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Approval, Approver, Step } from '../model';
import { isForFormerReporter } from './reporter';
import { askLater } from './round';
import { currentApprovers, deciderOf, isConsent, isDelegate, isObjection, isRejectingOption } from './steps';
import { replaceInQuorum } from './succession';

/**
 * A seat that came from a role, a space permission or a space admin counts only while the subject is in that space. In
 * the portal, a seat in a manager's step counts only for the reporter for whom it was given. A seat from a table counts
 * only for its row. After a move, or a change of reporter or row, such a seat is "foreign": its consent no longer counts,
 * but its objection does.
 */

/** `containerId` is the ID of the subject's present space. A seat is foreign only if both IDs are known. */
const isFromOtherSpace = ({ subject: { containerId } }: Approval, { space }: Approver): boolean =>
  space !== undefined && containerId !== undefined && space !== containerId;

const isForeign = (approval: Approval, seat: Approver): boolean =>
  isForFormerReporter(seat) || seat.isForFormerRow === true || isFromOtherSpace(approval, seat);

/** A person who objected in another space stays listed, but has no rights from that seat. Nor has an editor. */
export const hasSeatHere = (approval: Approval, step: Step, person: PersonId): boolean =>
  currentApprovers(step).some((seat) => seat.id === person && !seat.isEditor && !isForeign(approval, seat));

/**
 * Whether a step that isn't open still has a seat for the person, as an approver or a delegate. A delegation counts if
 * it ran at the approval's last lookup.
 */
export function keepsSeatForLater(approval: Approval, step: Step, person: PersonId): boolean {
  const lookedUpAt = Math.max(0, ...approval.steps.map((each) => ('staffedAt' in each ? each.staffedAt : 0)));
  return currentApprovers(step).some(
    (seat) =>
      !isForeign(approval, seat) &&
      (seat.id === person || deciderOf(seat) === person || isDelegate(seat, person, lookedUpAt)),
  );
}

/** The seats that don't count here. An objection stands wherever it was made. */
const foreignSeatsIn = (approval: Approval, step: Step): readonly Approver[] =>
  currentApprovers(step).filter((seat) => isForeign(approval, seat) && !hasOnlyObjected(step, seat));

const hasOnlyObjected = (step: Step, { decision }: Approver): boolean =>
  decision !== undefined && isObjection(step, decision) && !isConsent(step, decision);

/**
 * Whether the step passed with a decision or a silence that doesn't count here. Seats from `exemptSpace`, the only
 * space that the definition applies to, still count: a page can be approved in Drafts, and then moved to publish it.
 */
export function restsOnForeignSeat(approval: Approval, step: Step, exemptSpace?: string): boolean {
  if (step.status !== 'approved') return false;
  const passedBySilence = step.because === 'expiry';
  return foreignSeatsIn(approval, step)
    .filter((seat) => isForFormerReporter(seat) || seat.space !== exemptSpace)
    .some(({ decision }) => decision !== undefined || passedBySilence);
}

/** Whether a step of an open approval has to start over. A returned step starts over when it is resubmitted. */
export const mustStartOver = (approval: Approval, step: Step): boolean =>
  step.status === 'approved'
    ? restsOnForeignSeat(approval, step)
    : step.status !== 'returned' && foreignSeatsIn(approval, step).length > 0;

/** Resets the step to waiting. `askLater` clears its decisions and escalations, so the objections are put back. */
export function resetWithoutForeignSeats(approval: Approval, step: Step, at: Instant): Step {
  const cleanedStep = withoutForeignSeats(
    approval,
    withoutConsentOf(step, (seat) => isForeign(approval, seat)),
    at,
  );
  const waiting = askLater(cleanedStep, at);
  const objectingSeatOf = ({ id }: Approver) =>
    cleanedStep.approvers.find((seat) => seat.id === id && seat.decision && isObjection(step, seat.decision));
  const approvers = waiting.approvers.map((seat) => objectingSeatOf(seat) ?? seat);
  // These rejections are still decisions, which their makers can undo.
  return { ...waiting, approvers, rejectedBy: step.rejectedBy };
}

/** Like `resetWithoutForeignSeats`, if what is asked has changed, so that no one's consent may stay. */
export const resetToObjections = (approval: Approval, step: Step, at: Instant): Step =>
  resetWithoutForeignSeats(
    approval,
    withoutConsentOf(step, () => true),
    at,
  );

/** A vote for several options can both consent and object. In these seats, only its rejecting options stay. */
function withoutConsentOf(step: Step, isAffected: (seat: Approver) => boolean): Step {
  const approvers = step.approvers.map((seat): Approver => {
    const { decision } = seat;
    if (decision?.options === undefined || !isAffected(seat) || !isObjection(step, decision)) return seat;
    const options = decision.options.filter((option) => isRejectingOption(step, option));
    return { ...seat, decision: { ...decision, options } };
  });
  return { ...step, approvers };
}

/**
 * Removes the foreign seats one at a time. A reassigned seat goes back to its previous holder: if a space admin moved
 * Ann's seat to Bob, her `left.to` names him, and she has it again. If hers is foreign too, the next pass handles that.
 */
function withoutForeignSeats(approval: Approval, step: Step, at: Instant): Step {
  const [holder] = foreignSeatsIn(approval, step);
  if (holder === undefined) return step;
  const previousHolder = step.approvers
    .toSorted((a, b) => (a.left?.at ?? 0) - (b.left?.at ?? 0))
    .findLast(({ left }) => left?.reason === 'reassigned' && left.to === holder.id);
  // Ann's `left.to` is lost if she has since held another seat. Bob's `inPlaceOf` still says whom the step first named.
  // That person then loses their "reassigned" mark, which would keep the next lookup of approvers from asking them.
  const originalHolder = step.approvers.find(
    ({ id, left }) => id === holder.inPlaceOf && left?.reason === 'reassigned',
  );
  const nextHolder = previousHolder ?? originalHolder;
  const approvers = step.approvers.map((seat): Approver => {
    if (seat === previousHolder) return { ...seat, left: undefined };
    return seat === holder || seat === nextHolder ? withoutSeat(seat, at) : seat;
  });
  // A quorum that names Bob names Ann again. An `onTop` seat, which another approver added, is no part of the quorum.
  const quorum =
    nextHolder === undefined || holder.onTop ? step.quorum : replaceInQuorum(step.quorum, holder.id, nextHolder.id);
  return withoutForeignSeats(approval, { ...step, approvers, quorum }, at);
}

/**
 * Marks the approver as no longer asked. A lookup may bring them back, so their history stays:
 * - `round` and `delegates` say which requests were sent, and `askedAbout` which content they were asked about.
 * - `hasObjected` recalls an objection that a new round cleared, so that cancelling the approval can't hide it.
 * - `successor` is whom an admin chose in "Replace everywhere". It is dropped for a seat tied to a space or reporter,
 *   or the successor would inherit the seat without that tie, and count everywhere.
 */
export const withoutSeat = (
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
