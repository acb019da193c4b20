import type { PersonId } from '../../../base/shared/brand';
import type { Approval, Step } from '../model';
import { standInsFor } from './stand-in';
import { isRemovedFrom, isUndecided } from './steps';

/** Whether the approval has reached the step, and hasn't passed it yet. */
export const isRunning = ({ status }: Step): boolean =>
  status === 'open' || status === 'resolving' || status === 'returned';

/** The deactivated approvers of a step that is stuck for lack of people, rather than by a tie or a failed lookup. */
export function deactivatedIn(step: Step): readonly PersonId[] {
  const reason = step.status === 'open' ? step.deadlock?.reason : undefined;
  if (reason !== 'nobody-active' && reason !== 'quorum-out-of-reach') return [];
  const isReassigned = (person: PersonId) =>
    step.approvers.some(({ id, left }) => id === person && left?.reason === 'reassigned');
  const gone = [
    // A deactivated approver leaves the step, but one who was added by hand stays in it as `ineligible`.
    ...step.approvers.filter(({ left, ineligible }) => (left?.reason ?? ineligible) === 'inactive'),
    // A portal customer is stored as `inactive` without being deactivated. A reassigned or removed person isn't missed.
    ...step.excluded.filter(
      ({ id, because, isCustomer }) =>
        because === 'inactive' && !isCustomer && !isReassigned(id) && !isRemovedFrom(step, id),
    ),
  ];
  return [...new Set(gone.map(({ id }) => id))];
}

/** The people who have yet to decide in an open step, each followed by their stand-ins. */
export function undecidedIn(approval: Approval): readonly PersonId[] {
  const withStandIns = (step: Step) =>
    step.approvers.filter(isUndecided).flatMap(({ id }) => [id, ...standInsFor(approval, id, { step })]);
  return [...new Set(approval.steps.filter(({ status }) => status === 'open').flatMap(withStandIns))];
}
