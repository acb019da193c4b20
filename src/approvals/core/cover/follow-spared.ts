import type { PersonId } from '../../../base/shared/brand';
import type { Approval, Approver, Step } from '../model';
import { LOOKUP_DUE } from '../steps/steps';
import { peopleToSpare, sparableIn, sparedIn } from './spared-people';

/**
 * Runs after every command, because a decision, an undo, or a new reporter changes whom the other steps spare. Only a
 * lookup knows whether the colleagues can answer, so an open step gets one at once.
 */
export function followSparedPeople(before: Approval, after: Approval): Approval {
  if (after.status !== 'pending') return after;
  const steps = after.steps.map((step, index): Step => {
    const former = peopleToSpare(before, index);
    const current = peopleToSpare(after, index);
    const freed = sparedIn(before, index, step).filter((id) => former.includes(id) && !current.includes(id));
    if (step.status === 'waiting') return withPeopleBack(step, freed);
    if (step.status !== 'open') return step;
    const hasNewlySpared = current.some((id) => !former.includes(id) && sparableIn(step).includes(id));
    return hasNewlySpared || freed.length > 0 ? { ...step, staffedAt: LOOKUP_DUE } : step;
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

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
