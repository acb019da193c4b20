import type { Instant, PersonId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { ApprovalRefusal } from '../command';
import { expiryOf, isTooLateToDecide } from '../deadlines/overdue';
import { isAskedAsEditor } from '../editors/asked-editors';
import type { Approval, Approver, OpenStep, Step } from '../model';
import { isAuthorship, reserveOf } from '../whom-to-ask/reserve';
import { delegateRefusal, excludedDeciders } from './eligibility';
import { currentApprovers, deciderOf, exclusionReason, isDelegate, isUndecided } from './steps';

/** The seat in which a person may decide now, with its step: either as an approver or as an approver's delegate. */
export type Seat = {
  readonly index: number;
  readonly step: OpenStep;
  readonly approver: Approver;
};

/**
 * Whether a delegate would be deciding on their own request, which their message then points out. It is allowed unless
 * the step excludes the requester.
 */
export const isOwnRequest = ({ requester }: Pick<Approval, 'requester'>, { approver }: Seat, by: PersonId): boolean =>
  requester === by && approver.id !== by;

type Candidate = { readonly index: number; readonly step: Step; readonly seat: Result<Approver, ApprovalRefusal> };

/** The default time, at which no delegation has ended and no deadline has passed. */
const ANY_TIME: Instant = Number.NEGATIVE_INFINITY;

type Search = {
  /** The time at which a delegation must be running. */
  readonly at?: Instant;
  /** When the click arrived, which is what counts for the deadline. */
  readonly receivedAt?: Instant;
  readonly only?: number;
  /** A delegate of several approvers acts for one of these, if possible. */
  readonly preferred?: readonly PersonId[];
};

/** The step in which a person may decide, or why there is none. `only` limits the search to one step. */
export function seatOf(
  approval: Approval,
  by: PersonId,
  { at = ANY_TIME, receivedAt = at, only, preferred }: Search = {},
): Result<Seat, ApprovalRefusal> {
  if (approval.status !== 'pending') return err('approval-closed');

  const candidates = approval.steps
    .map(
      (step, index): Candidate => ({
        step,
        index,
        seat: seatIn(approval, { step, index }, by, { at, receivedAt, preferred }),
      }),
    )
    .filter(({ index }) => only === undefined || only === index);
  for (const { index, step, seat } of candidates) {
    if (seat.ok && step.status === 'open') return ok({ index, step, approver: seat.value });
  }
  return err(highestPriority(candidates.flatMap(({ seat }) => (seat.ok ? [] : [seat.error]))));
}

/** The decision a person made in a step, as an approver or as a delegate. */
export const decisionOf = (step: Step, by: PersonId) =>
  step.approvers.find((seat) => seat.left === undefined && deciderOf(seat) === by)?.decision;

/**
 * The person's own seat in this step, or else one for which they are a delegate. Each person has one vote per step,
 * even as a delegate of several approvers.
 */
function seatIn(
  approval: Approval,
  { step, index }: Omit<Candidate, 'seat'>,
  by: PersonId,
  { at, receivedAt, preferred }: Search & Record<'at' | 'receivedAt', Instant>,
): Result<Approver, ApprovalRefusal> {
  const seats = currentApprovers(step);
  const ownSeat = seats.find(({ id }) => id === by);
  const delegatedSeats = seats.filter((seat) => seat.ineligible === undefined && isDelegate(seat, by, at));
  if (ownSeat === undefined && delegatedSeats.length === 0) return err(whyNotAsked(approval, { step, index }, by));
  if (seats.some((seat) => deciderOf(seat) === by)) return err('already-decided');

  // A delegate is also refused if they take part in another step, or are an email address that no admin has named.
  const excluded = ownSeat
    ? ownSeatRefusal(approval, step, ownSeat)
    : (exclusionRefusal(approval, step, by) ?? delegateRefusal(approval, index, by));
  if (excluded !== undefined) return err(excluded);
  const undecidedSeats = delegatedSeats.filter(isUndecided);
  const approver = ownSeat ?? undecidedSeats.find(({ id }) => preferred?.includes(id)) ?? undecidedSeats[0];
  if (approver === undefined || approver.decision !== undefined) return err('already-decided');
  const refusal = decisionRefusal(step, receivedAt);
  return refusal === undefined ? ok(approver) : err(refusal);
}

/** An editor may answer in their own seat. A view without content lacks the editors, and has only the seat's mark. */
function ownSeatRefusal(
  approval: Approval,
  step: Step,
  { id, isEditor, ineligible }: Approver,
): ApprovalRefusal | undefined {
  const refusal = exclusionRefusal(approval, step, id);
  if (refusal !== 'person-excluded' || ineligible !== undefined) return refusal;
  return isEditor || isAskedAsEditor(approval, step, id) ? undefined : refusal;
}

/** The most specific reason. Baton ends a delegation that becomes forbidden, so a former delegate is told why. */
function whyNotAsked(approval: Approval, { step, index }: Omit<Candidate, 'seat'>, by: PersonId): ApprovalRefusal {
  const because = exclusionReason(approval, step, by);
  if (because === 'earlier-deciders') return 'decided-other-step';
  if (isAuthorship(because)) return 'person-excluded';
  if (step.approvers.some(({ id }) => id === by)) return 'no-longer-asked';
  const wasDelegate = step.approvers.some((seat) => isDelegate(seat, by, ANY_TIME));
  return (wasDelegate ? delegateRefusal(approval, index, by) : undefined) ?? 'not-an-approver';
}

/** Why the step excludes the person, if it does. `step` must be the very object in `approval.steps`, not a copy. */
export function exclusionRefusal(approval: Approval, step: Step, person: PersonId): ApprovalRefusal | undefined {
  const index = approval.steps.indexOf(step);
  if (excludedDeciders(approval, index).has(person)) return 'decided-other-step';
  const reason = exclusionReason(approval, step, person);
  const isOnlyInReserve =
    isAuthorship(reason) || (reason === 'earlier-deciders' && reserveOf(approval, index, step).includes(person));
  return reason === undefined || isOnlyInReserve ? undefined : 'person-excluded';
}

/**
 * The approver whom a reader represents, or used to represent, in a step. Undefined if the reader is not a delegate in
 * that step.
 */
export function principalOf(approval: Approval, index: number, reader: PersonId): PersonId | undefined {
  const step = approval.steps[index];
  if (step === undefined) return undefined;
  const seat = readerSeat(approval, reader, index);
  const approver = seat.ok ? seat.value.approver : lastSeatOf(step, reader);
  return approver?.id === reader ? undefined : approver?.id;
}

/** For a reader who can't decide now: the seat that they held or decided in, or else were ever a delegate for. */
const lastSeatOf = ({ approvers }: Step, reader: PersonId): Approver | undefined =>
  approvers.find((seat) => seat.id === reader || deciderOf(seat) === reader) ??
  approvers.find((seat) => isDelegate(seat, reader, ANY_TIME));

/** The result of `principalOf`, and the other approvers for whom the reader could still decide instead. */
export function principalsOf(approval: Approval, index: number, reader: PersonId): readonly PersonId[] {
  const step = approval.steps[index];
  const first = principalOf(approval, index, reader);
  if (first === undefined) return [];
  if (step?.status !== 'open' || decisionOf(step, reader) !== undefined) return [first];
  const others = step.approvers.filter((seat) => isUndecided(seat) && isDelegate(seat, reader, step.staffedAt));
  return [...new Set([first, ...others.map(({ id }) => id)])];
}

/** Like `stepRefusal`, except that people can still decide while a deadline waits. */
export const decisionRefusal = (step: Step, at: Instant): ApprovalRefusal | undefined =>
  step.status === 'open' && !isTooLateToDecide(step, at) ? undefined : stepRefusal(step, at);

/**
 * Why a step can't accept an action now. The deadline applies as soon as it passes, even before a tick has closed the
 * step. `expiryOf` is undefined if no deadline is set to close it.
 */
export function stepRefusal(step: Step, at: Instant): ApprovalRefusal | undefined {
  switch (step.status) {
    case 'waiting':
    case 'resolving':
      return 'step-not-open';
    case 'returned':
      return 'step-returned';
    case 'open':
      return at >= (expiryOf(step) ?? Number.POSITIVE_INFINITY) ? 'step-expired' : undefined;
    case 'approved':
    case 'rejected':
    case 'skipped':
    case 'left-out':
    case 'expired':
      return 'step-closed';
  }
}

/**
 * If the steps refuse a person for different reasons, the first of these is reported. What keeps them from a running
 * step comes before what concerns a later or a past one.
 */
const BY_PRIORITY: readonly ApprovalRefusal[] = [
  'step-expired',
  'step-returned',
  'already-decided',
  'person-excluded',
  'decided-other-step',
  'delegate-in-other-step',
  'step-not-open',
  'step-closed',
  'no-longer-asked',
];

const highestPriority = (refusals: readonly ApprovalRefusal[]): ApprovalRefusal =>
  BY_PRIORITY.find((refusal) => refusals.includes(refusal)) ?? 'not-an-approver';

/** Finds the seat in which a reader may decide, as of the last approver lookup. */
export function readerSeat(approval: Approval, reader: PersonId, only: number): Result<Seat, ApprovalRefusal> {
  const step = approval.steps[only];
  return seatOf(approval, reader, { only, at: step?.status === 'open' ? step.staffedAt : undefined });
}

/**
 * Messages treat a delegation as running if it ran at the step's last lookup. This view also ends those that have run
 * out since. It must never be stored, because that would postpone the next lookup.
 */
export const withDelegationsAt = (approval: Approval, at: Instant): Approval => ({
  ...approval,
  steps: approval.steps.map((step) =>
    step.status === 'open' ? { ...step, staffedAt: Math.max(step.staffedAt, at) } : step,
  ),
});

/** The IDs of the fields that name only this person as an approver. Their values tell that person nothing. */
export const fieldsNaming = ({ steps }: Approval, person: PersonId): readonly string[] =>
  steps.flatMap(({ asks, approvers, excluded }) => {
    const isOnlyOne = approvers.length === 1 && approvers[0]?.id === person && excluded.length === 0;
    return asks.type === 'field' && isOnlyOne ? [asks.field.id] : [];
  });
