import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Approver, Decision, NoConsentReason, Step } from '../model';
import { isConsent, isObjection } from '../steps/steps';

/**
 * Silence never outweighs a no. This file says which objections stand in a step: the rejections of its round, the
 * objections that Baton had to refuse in that round (`objectedIn`), and the rejections of earlier rounds and requests
 * (`rejectedBy`). They only keep silence from passing the step. What people decide counts as always.
 */

type Rejection = { readonly by: PersonId; readonly at: Instant };

/** A request for changes is none, because it holds silence up only in its own round. */
export const rejectionsInRound = (step: Step): readonly Rejection[] =>
  step.approvers.flatMap(({ id, decision }) =>
    decision && decision.kind !== 'request-changes' && isObjection(step, decision)
      ? [{ by: decision.by ?? id, at: decision.at }]
      : [],
  );

/** Leaves out those who have approved in this round. */
const earlierRejectersIn = (step: Step): readonly PersonId[] =>
  (step.rejectedBy ?? []).filter(
    (person) =>
      !step.approvers.some(
        ({ id, decision }) => decision && (decision.by ?? id) === person && isConsent(step, decision),
      ),
  );

/** Why silence can't pass the step for now, if it can't. */
export function standingObjectionIn(step: Step): NoConsentReason | undefined {
  if (rejectionsInRound(step).length > 0) return 'rejection';
  if (step.approvers.some(({ objectedIn }) => objectedIn !== undefined)) return 'objection';
  return earlierRejectersIn(step).length > 0 ? 'earlier-rejection' : undefined;
}

/** When the oldest standing objection was made. It is 0 for one from before this round, and infinite without any. */
export const objectedSince = (step: Step): Instant =>
  Math.min(
    ...rejectionsInRound(step).map(({ at }) => at),
    ...step.approvers.flatMap(({ objectedIn, attempt }) => (objectedIn === undefined ? [] : (attempt?.at ?? 0))),
    ...earlierRejectersIn(step).map(() => 0),
  );

/** The step's `rejectedBy` in its next round or request. Rejections end once people have passed the step. */
export function rejectersAfter(step: Step): Step['rejectedBy'] {
  const isPassedByPeople = step.status === 'approved' && (step.because !== 'expiry' || step.winner !== undefined);
  const people = new Set([...earlierRejectersIn(step), ...rejectionsInRound(step).map(({ by }) => by)]);
  return isPassedByPeople || people.size === 0 ? undefined : [...people];
}

/** Ends the seat's refused objection, if this decision's maker had made it. An approver also speaks for a delegate. */
export function withoutAttemptOf({ by }: Pick<Decision, 'by'>, seat: Approver): Approver {
  const { objectedIn, attempt, ...rest } = seat;
  return by === undefined || by === attempt?.by ? rest : seat;
}
