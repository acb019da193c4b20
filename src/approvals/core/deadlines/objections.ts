import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Approver, Decision, NoConsentReason, Step } from '../model';
import { isConsent, isObjection } from '../steps/steps';

/**
 * Silence never outweighs a no. This file says which objections stand in a step: the rejections of its round, the
 * objections that Baton had to refuse in that round (`objectedIn`), the rejections of earlier rounds and requests
 * (`rejectedBy`), and those made in another request meanwhile (`rejectedElsewhere`). A request for changes counts as a
 * rejection here. They only keep silence from passing the step. What people decide counts as always.
 */

export type Rejection = { readonly by: PersonId; readonly at: Instant };
type RejectionElsewhere = NonNullable<Step['rejectedElsewhere']>[number];

export const rejectionsInRound = (step: Step): readonly Rejection[] =>
  step.approvers.flatMap(({ id, decision }) =>
    decision && isObjection(step, decision) ? [{ by: decision.by ?? id, at: decision.at }] : [],
  );

/** The rejections of earlier rounds, as far as the seats remember. A seat forgets one when it decides again. */
export const rejectionsOfPastRounds = ({ approvers }: Step): readonly Rejection[] =>
  approvers.flatMap(({ id, earlier, hasObjected }) =>
    earlier?.kind === 'reject' || earlier?.kind === 'request-changes' || (earlier?.kind === 'vote' && hasObjected)
      ? [{ by: earlier.by ?? id, at: earlier.at }]
      : [],
  );

/** Who has approved in this round, and when. */
export const consentsInRound = (step: Step): readonly { by: PersonId; at: Instant; sequence: number }[] =>
  step.approvers.flatMap(({ id, decision }) =>
    decision && isConsent(step, decision) && !isObjection(step, decision)
      ? [{ by: decision.by ?? id, at: decision.at, sequence: decision.sequence }]
      : [],
  );

/** Only in format 2 and earlier, past rejections can lack a `rejectedBy`. An empty one says that all have ended. */
const recordedRejectersIn = (step: Step): readonly PersonId[] =>
  step.rejectedBy ?? rejectionsOfPastRounds(step).map(({ by }) => by);

/** Leaves out those who have approved in this round. */
function earlierRejectersIn(step: Step): readonly PersonId[] {
  const approvers = new Set(consentsInRound(step).map(({ by }) => by));
  return recordedRejectersIn(step).filter((person) => !approvers.has(person));
}

/**
 * Only in format 2 and earlier: a request for changes allows silence if it lacks `holdsSilence`, or if its round has
 * ended without a `rejectedBy`. The running rounds then promise that silence approves, so this leaves it out for them.
 * It counts for rounds that begin later.
 */
export function withoutRequestsThatAllowSilence(step: Step): Step {
  const approvers = step.approvers.map(({ decision, earlier, ...seat }) => ({
    ...seat,
    decision: decision?.kind === 'request-changes' && !decision.holdsSilence ? undefined : decision,
    earlier: earlier?.kind === 'request-changes' && step.rejectedBy === undefined ? undefined : earlier,
  }));
  return { ...step, approvers };
}

/** Whose rejection stands in this request itself: from this round, or from before it began. */
export const ownRejectersIn = (step: Step): readonly PersonId[] => [
  ...rejectionsInRound(step).map(({ by }) => by),
  ...earlierRejectersIn(withoutRequestsThatAllowSilence(step)),
];

export const standingRejectionsElsewhere = (step: Step): readonly RejectionElsewhere[] =>
  (step.rejectedElsewhere ?? []).filter((noted) => endOf(noted, step) === undefined);

/** When its maker approved here after it, or people passed the step. */
function endOf(noted: RejectionElsewhere, step: Step): Instant | undefined {
  const consent = consentsInRound(step).find(({ by, sequence }) => by === noted.by && sequence >= noted.sequence);
  return noted.endedAt ?? consent?.at ?? (isPassedByPeople(step) && 'closedAt' in step ? step.closedAt : undefined);
}

/** Why silence can't pass the step for now, if it can't. */
export function standingObjectionIn(step: Step): NoConsentReason | undefined {
  if (rejectionsInRound(step).length > 0) return 'rejection';
  if (step.approvers.some(({ objectedIn }) => objectedIn !== undefined)) return 'objection';
  const isRejected = ownRejectersIn(step).length > 0 || standingRejectionsElsewhere(step).length > 0;
  return isRejected ? 'earlier-rejection' : undefined;
}

/** When the oldest standing objection was made. It is 0 for one from before this round, and infinite without any. */
export const objectedSince = (step: Step): Instant =>
  Math.min(
    // The time of a request for changes is left out, because the clock stands still for it.
    ...rejectionsInRound(step).flatMap(({ at }) => (step.status === 'returned' && at === step.returnedAt ? [] : at)),
    ...standingRejectionsElsewhere(step).map(({ at }) => at),
    ...step.approvers.flatMap(({ objectedIn, attempt }) => (objectedIn === undefined ? [] : (attempt?.at ?? 0))),
    ...earlierRejectersIn(withoutRequestsThatAllowSilence(step)).map(() => 0),
  );

export const isPassedByPeople = (step: Step): boolean =>
  step.status === 'approved' && (step.because !== 'expiry' || step.winner !== undefined);

/** The step's `rejectedBy` in its next round. Rejections end once people have passed the step. */
export function rejectersAfter(step: Step): Step['rejectedBy'] {
  const inRound = rejectionsInRound(step).map(({ by }) => by);
  if (inRound.length + recordedRejectersIn(step).length === 0) return step.rejectedBy;
  return isPassedByPeople(step) ? [] : [...new Set([...earlierRejectersIn(step), ...inRound])];
}

/** The step's `rejectedElsewhere` in its next round, which no longer has the approvals that ended some of them. */
export const rejectionsElsewhereAfter = (step: Step): Step['rejectedElsewhere'] =>
  step.rejectedElsewhere?.map((noted) => ({ ...noted, endedAt: endOf(noted, step) }));

/** Ends the seat's refused objection, if this decision's maker had made it. An approver also speaks for a delegate. */
export function withoutAttemptOf({ by }: Pick<Decision, 'by'>, seat: Approver): Approver {
  const { objectedIn, attempt, ...rest } = seat;
  return by === undefined || by === attempt?.by ? rest : seat;
}
