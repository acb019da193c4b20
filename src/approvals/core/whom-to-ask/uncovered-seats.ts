import type { Approval, OpenStep } from '../model';
import { awayUntil } from '../steps/stand-in';
import { LOOKUP_DUE } from '../steps/steps';
import { awaitedIn } from '../steps/vote';
import { needsReserve } from './reserve';

/**
 * A decision can leave a step waiting for someone who can't act, as when a delegate of two people uses their only vote.
 * This makes the step's lookup due, which tells the requester, or asks a person in reserve.
 */
export function withLookupsForUncoveredSeats(before: Approval, after: Approval): Approval {
  const steps = after.steps.map((step, index) => {
    const former = before.steps[index];
    if (step.status !== 'open' || former?.status !== 'open') return step;
    const formerAbsences = unreportedAbsencesIn(before, former);
    const hasNewAbsence = unreportedAbsencesIn(after, step).some((id) => !formerAbsences.includes(id));
    const hasNewNeed = needsReserve(after, index, step) && !needsReserve(before, index, former);
    return hasNewAbsence || hasNewNeed ? { ...step, staffedAt: LOOKUP_DUE } : step;
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

/** The absent people whom the step waits for, who have no stand-in, and of whom the requester hasn't been told. */
const unreportedAbsencesIn = (approval: Approval, step: OpenStep): readonly string[] =>
  (approval.away ?? [])
    .filter(({ id, toldAt }) => toldAt === undefined && awayUntil(approval, id, step) !== undefined)
    .map(({ id }) => id)
    .filter((id) => awaitedIn(approval, step).includes(id));
