import type { PersonId } from '../../../base/shared/brand';
import type { Approval, Approver, Step } from '../model';
import { LOOKUP_DUE } from '../steps/steps';
import { aboutToJoinReserve, reserveCandidates, reserveOf } from './reserve';

/**
 * Runs after every command, because a decision, an undo, or a new reporter changes the other steps' reserves. Only a
 * lookup knows whether the colleagues can answer, so an open step gets one at once.
 */
export function followReserve(before: Approval, after: Approval): Approval {
  if (after.status !== 'pending') return after;
  const steps = after.steps.map((step, index): Step => {
    if (step.status === 'waiting') return withPeopleBack(step, freedIn(before, after, index));
    return step.status === 'open' && mayAskOthers(before, after, index) ? { ...step, staffedAt: LOOKUP_DUE } : step;
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

function mayAskOthers(before: Approval, after: Approval, index: number): boolean {
  if (addedTo(aboutToJoinReserve(before, index), aboutToJoinReserve(after, index)).length > 0) return true;
  // If the colleague for whom Ben was left out approves another step too, both are asked.
  const hasOtherCandidates = reserveCandidates(before, index).join() !== reserveCandidates(after, index).join();
  return hasOtherCandidates && reserveAt(before, index).length > 0;
}

/** The people in the step's reserve who no longer belong there. */
const freedIn = (before: Approval, after: Approval, index: number): readonly PersonId[] =>
  addedTo(reserveCandidates(after, index), reserveAt(before, index));

function reserveAt(approval: Approval, index: number): readonly PersonId[] {
  const step = approval.steps[index];
  return step === undefined ? [] : reserveOf(approval, index, step);
}

const addedTo = (former: readonly PersonId[], current: readonly PersonId[]): readonly PersonId[] =>
  current.filter((id) => !former.includes(id));

/** A step that went back to waiting has no lookup, and would go on saying that Ben has decided another step. */
function withPeopleBack(step: Step, people: readonly PersonId[]): Step {
  if (people.length === 0) return step;
  const rejoin = (seat: Approver): Approver =>
    people.includes(seat.id) && seat.left?.reason === 'no-longer-named'
      ? { ...seat, left: undefined, round: seat.round + 1 }
      : seat;
  return {
    ...step,
    approvers: step.approvers.map(rejoin),
    excluded: step.excluded.filter(({ id }) => !people.includes(id)),
  };
}
