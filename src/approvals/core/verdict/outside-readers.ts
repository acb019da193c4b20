import { type ApprovalId, isExternal, type PersonId } from '../../../base/shared/brand';
import type { Approval, Step } from '../model';
import { voidReasonOf } from './verdict';

/**
 * External approvers and outsiders learn nothing of the requests and rounds in which they weren't asked. Otherwise,
 * another company would read that Legal had rejected the first draft of its contract.
 */

type Listing = NonNullable<Approval['listing']>;

/** Removes what an approval says about the requests and rounds in which this reader from outside wasn't asked. */
export function withoutUnaskedPast(approval: Approval, reader: PersonId): Approval {
  const { listing, follows, restart, steps } = approval;
  const { askedFromOutside = [], rejected, ends } = listing ?? {};
  const wasAskedIn = (other: ApprovalId | undefined) =>
    askedFromOutside.some(({ id, people }) => id === other && people.includes(reader));
  return withoutOverruling({
    ...approval,
    restart: wasAskedIn(follows) ? restart : undefined,
    steps: steps.map((step) => withoutUnaskedRounds(step, reader)),
    listing: listing && {
      ...listing,
      rejected: rejected && wasAskedIn(rejected.id) ? { ...rejected, before: undefined } : undefined,
      // The listing doesn't say who was asked in the further approvals that a rejection would end.
      ends: ends && wasAskedIn(ends.id) ? { ...ends, count: 1 } : undefined,
    },
  });
}

/** An approval that another one's rejection has ended reads as cancelled or no longer valid, without that reason. */
export function withoutOverruling(approval: Approval): Approval {
  if (approval.status === 'pending') return approval;
  if (approval.cancelled === 'overruled') return { ...approval, cancelled: undefined };
  if (voidReasonOf(approval) !== 'overruled') return approval;
  // Only this copy for display changes. Lapsed without a date is what reads as "no longer valid".
  return { ...approval, validity: 'lapsed', validUntil: undefined, listing: undefined };
}

/** A seat's `round` counts its requests, so a reader with a lower one may have come after its `earlier` decision. */
function withoutUnaskedRounds(step: Step, reader: PersonId): Step {
  const ownRound = step.approvers.find(({ id }) => id === reader)?.round ?? 0;
  const approvers = step.approvers.map((seat) => {
    const isOwn = (seat.earlier?.by ?? seat.id) === reader;
    // `earlier` is from a past round. A reader in round 0 is being asked for the first time, so they had no part in it.
    const wasAskedThen = ownRound > 0 && ownRound >= seat.round;
    return isOwn || wasAskedThen ? seat : { ...seat, earlier: undefined };
  });
  return { ...step, approvers };
}

/** Who was asked from outside in the other approvals that this one's requests mention. */
export function askedFromOutsideIn(
  { status, follows }: Approval,
  { rejected, ends }: Pick<Listing, 'rejected' | 'ends'>,
  onSubject: readonly Approval[],
): Listing['askedFromOutside'] {
  if (status !== 'pending') return undefined;
  const asked = onSubject
    .filter(({ id }) => id === follows || id === rejected?.id || id === ends?.id)
    .map(({ id, steps }) => ({ id, people: [...new Set(steps.flatMap(outsideReadersOf))] }))
    .filter(({ people }) => people.length > 0);
  return asked.length === 0 ? undefined : asked;
}

function outsideReadersOf(step: Step): readonly PersonId[] {
  const hasOpened = 'openedAt' in step && step.openedAt !== undefined;
  return hasOpened ? step.approvers.filter(({ id, outside }) => outside || isExternal(id)).map(({ id }) => id) : [];
}
