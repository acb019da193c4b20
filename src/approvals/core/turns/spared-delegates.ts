import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Staffing } from '../command';
import type { Approval, Approver, OpenStep, Step } from '../model';
import { excludedDeciders } from '../steps/eligibility';
import { mergeApprovers } from '../steps/merge-approvers';
import { areEnough, countsEveryone, namedIn, seatsIn } from '../steps/quorum';
import { isConsent } from '../steps/steps';

/**
 * A person who has approved one step as a delegate shouldn't pass another one too, if a colleague can decide it. So
 * that step "spares" them: it doesn't ask them while the others are enough. That never takes a veto away.
 */

/** Those who have approved another step as delegates, and whose answer alone couldn't fail this one. */
export function delegatesToSpare({ steps }: Pick<Approval, 'steps'>, index: number): readonly PersonId[] {
  const step = steps[index];
  if (step === undefined || step.vote || step.quorum.fail !== undefined || countsEveryone(step.quorum)) return [];
  const needed = [...namedIn(step.quorum), ...(step.deadline?.escalate.map(({ to }) => to) ?? [])];
  return steps
    .filter((other) => other !== step)
    .flatMap((other) =>
      other.approvers.flatMap(({ decision }) => (decision?.by && isConsent(other, decision) ? [decision.by] : [])),
    )
    .filter((id) => !needed.includes(id));
}

/** A colleague who has rejected still counts, or the delegate would be asked just to overrule them. */
const canDoWith = ({ quorum }: Step, seats: readonly Approver[]): boolean =>
  areEnough(
    quorum,
    seatsIn(seats).flatMap(({ id, barred, decision }) => (barred || decision?.kind === 'abstain' ? [] : [id])),
  );

/** Moves the spared people of a lookup's result to its excluded ones. Those who were added by hand stay. */
export function withoutSparedDelegates(
  approval: Approval,
  { index, step }: { readonly index: number; readonly step: OpenStep },
  found: Staffing,
  at: Instant,
): Staffing {
  const delegates = delegatesToSpare(approval, index);
  if (delegates.length === 0) return found;
  const seats = seatsIn(mergeApprovers(step, found, at));
  const isSpared = ({ id, added, decision }: Approver) => delegates.includes(id) && !added && !decision;
  if (
    !canDoWith(
      step,
      seats.filter((seat) => !isSpared(seat)),
    )
  )
    return found;
  const spared = seats.filter(isSpared).map(({ id }) => id);
  return {
    ...found,
    people: found.people.filter(({ id }) => !spared.includes(id)),
    excluded: [...found.excluded, ...spared.map((id) => ({ id, because: 'earlier-deciders' }) as const)],
  };
}

/** Whether the others have ceased to be enough, so that the next lookup asks the spared people after all. */
export function needsSparedDelegates(approval: Approval, index: number, step: OpenStep): boolean {
  if (canDoWith(step, step.approvers)) return false;
  const delegates = delegatesToSpare(approval, index).filter((id) => !excludedDeciders(approval, index).has(id));
  return step.excluded.some(({ id, because }) => because === 'earlier-deciders' && delegates.includes(id));
}
