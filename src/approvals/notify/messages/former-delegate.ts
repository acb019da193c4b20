import type { PersonId } from '../../../base/shared/brand';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Approval, Approver, Step } from '../../core/model';
import { delegateRefusal } from '../../core/steps/eligibility';
import { exclusionRefusal } from '../../core/steps/seat';
import { inabilityOf, runningDelegatesOf } from '../../core/whom-to-ask/inability';
import { type MessageSource, namesFor } from './message';

/** Tells a delegate for whom they can no longer decide, and why. Approvers with the same reason share a note. */
export function formerDelegateNotes({ approval, row }: MessageSource, step: Step, reader: PersonId): readonly Phrase[] {
  const seats = step.approvers.filter(
    ({ id, delegates }) => id !== reader && delegates.some((each) => each.id === reader),
  );
  const ended = seats.flatMap((seat) => {
    const why = whyCoverEnded(approval, { step, index: row.step, seat }, reader);
    return why === undefined ? [] : [{ id: seat.id, why }];
  });
  return [...Map.groupBy(ended, ({ why }) => why)].map(([why, seats]) => {
    const approvers = seats.map(({ id }) => id);
    return phrase`You can no longer decide for ${namesFor(reader, approvers)}. ${why}`;
  });
}

type CoveredSeat = { readonly step: Step; readonly index: number; readonly seat: Approver };

/** A delegation can end without an absence ending, so no reason claims that the approver was away. */
function whyCoverEnded(approval: Approval, { step, index, seat }: CoveredSeat, reader: PersonId): string | undefined {
  if (seat.left !== undefined) return 'They are no longer asked.';
  const refusal = exclusionRefusal(approval, step, reader) ?? delegateRefusal(approval, index, reader);
  if (refusal === 'decided-other-step') return 'This step needs someone who hasn’t decided another step.';
  if (refusal === 'delegate-in-other-step') return 'You have a say in another step.';
  if (refusal !== undefined) return 'The rules of this step exclude you.';

  const delegates = runningDelegatesOf(step, seat.id);
  if (delegates.includes(reader)) return undefined;
  const isBackWithApprover = delegates.length === 0 && inabilityOf(approval, step, seat.id) === undefined;
  return `Your time as their delegate has ended${isBackWithApprover ? ', so the decision is back with them' : ''}.`;
}
