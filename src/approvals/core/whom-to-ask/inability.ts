import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import type { Approval, Approver } from '../model';

/** Why a person can't do what a step waits for, in their own seat or as a delegate. */
export type Inability =
  /** They can't open the subject. */
  | 'no-access'
  /** They read as an outsider, and Baton has stopped sharing the work item. */
  | 'shut-out'
  /** A delegate needs the approver's access as well as their own. */
  | 'approver-without-access'
  /** A person has one vote in a step, and this delegate has used theirs for another seat. */
  | 'vote-used'
  /** All that is left for the approver is to close the vote, which no delegate may do. */
  | 'cannot-close-vote'
  | 'away';

export type ApprovalWithAbsences = Pick<Approval, 'sharing'> & {
  readonly away?: readonly { readonly id: PersonId; readonly until: Instant }[];
};

/** A step, or the result of its lookup. */
export type StepSeats = {
  readonly approvers: readonly Pick<Approver, 'id' | 'delegates' | 'decision' | 'left' | 'outside'>[];
  readonly staffedAt?: Instant;
  readonly withoutAccess?: readonly PersonId[];
};

/**
 * Why `person` can't do what the step needs from `holder`, who is an approver or the moderator. The two differ for a
 * delegate. Undefined if nothing is known to keep them from it.
 */
export function inabilityOf(
  approval: ApprovalWithAbsences,
  step: StepSeats,
  person: PersonId,
  holder: PersonId = person,
): Inability | undefined {
  const lasting = person === holder ? ownInability(approval, step, person) : delegateInability(step, person, holder);
  if (lasting !== undefined) return lasting;
  return approval.away?.some(({ id }) => id === person) ? 'away' : undefined;
}

/** Whether the approver or one of their delegates can do what the step needs from them. */
export const canAnyoneActFor = (approval: ApprovalWithAbsences, step: StepSeats, holder: PersonId): boolean =>
  [holder, ...runningDelegatesOf(step, holder)].some((id) => inabilityOf(approval, step, id, holder) === undefined);

/** The step's last lookup serves as the current time. Without one, every listed delegate counts. */
export function runningDelegatesOf({ approvers, staffedAt = 0 }: StepSeats, holder: PersonId): readonly PersonId[] {
  const { delegates = [] } = approvers.find(({ id }) => id === holder) ?? {};
  return delegates.filter(({ until }) => until > staffedAt).map(({ id }) => id);
}

function ownInability({ sharing }: ApprovalWithAbsences, step: StepSeats, person: PersonId): Inability | undefined {
  const lacksAccess = step.withoutAccess?.includes(person) === true;
  const hasOutsideSeat = step.approvers.some(({ id, outside }) => id === person && outside);
  if (!hasOutsideSeat) return lacksAccess ? 'no-access' : undefined;
  const dependsOnSharing = lacksAccess || isExternal(person);
  return dependsOnSharing && sharing?.isStopped ? 'shut-out' : undefined;
}

function delegateInability(
  { approvers, withoutAccess = [] }: StepSeats,
  delegate: PersonId,
  holder: PersonId,
): Inability | undefined {
  const seat = approvers.find(({ id }) => id === holder);
  const hasSeatToFill = seat !== undefined && seat.decision === undefined && seat.left === undefined;
  if (!hasSeatToFill) return 'cannot-close-vote';
  if (approvers.some(({ id, decision }) => decision !== undefined && (decision.by ?? id) === delegate))
    return 'vote-used';
  if (withoutAccess.includes(delegate)) return 'no-access';
  return withoutAccess.includes(holder) ? 'approver-without-access' : undefined;
}
