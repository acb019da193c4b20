import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Delegate } from '../../../site/people/core/delegation';
import type { Staffing } from '../command';
import { isAskedAsEditor, withEditorsMarked } from '../editors/asked-editors';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, ExcludedPerson, OpenStep, Step } from '../model';
import { areApproversHidden, currentApprovers, deciderOf, exclusionReason, isEscalatedTo } from './steps';

/**
 * Merges a lookup's result into a step's approvers. New people are added, and those no longer found are marked as
 * `left`, unless they have decided or were added later. People who were reassigned or removed are not added back.
 */
export function mergeApprovers(step: Step, staffing: Staffing, at: Instant): readonly Approver[] {
  const { people, excluded, outside, instead } = staffing;
  const delegatesByFoundPerson = new Map(people.map(({ id, delegates }) => [id, delegates]));
  const exclusionReasons = new Map(excluded.map(({ id, because }) => [id, because]));
  const listedIds = new Set(step.approvers.map(({ id }) => id));
  // A delegate who has decided does not become an approver as well.
  const deciders = new Set(step.approvers.map(deciderOf));

  const existing = step.approvers.map((approver): Approver => {
    const delegates = delegatesByFoundPerson.get(approver.id);
    if (delegates === undefined) return mergeMissing(step, approver, exclusionReasons.get(approver.id), at);
    return mergeFound(approver, withFormerDelegates(approver, delegates, at), deciders);
  });
  // `round` counts how often a person was asked again, so their first request is round 0.
  const newcomers = [...delegatesByFoundPerson]
    .filter(([id]) => !listedIds.has(id) && !deciders.has(id))
    .map(([id, delegates]): Approver => ({ id, round: 0, delegates }));

  // `outside` lists the people who may decide even if they can't open the work item. It is missing if the step allows
  // no outsiders, and says nothing about people whom the lookup didn't return.
  const markOutsider = (approver: Approver): Approver => {
    if (!outside || !delegatesByFoundPerson.has(approver.id)) return approver;
    return { ...approver, outside: outside.includes(approver.id) || undefined };
  };
  const markInstead = (approver: Approver): Approver => {
    const isInstead = instead?.people.includes(approver.id) || undefined;
    const isUnchanged = !delegatesByFoundPerson.has(approver.id) || isInstead === approver.isInstead;
    return isUnchanged ? approver : { ...approver, isInstead };
  };
  // These people delegate to an email address that isn't allowed to decide in this approval. The mark only causes a
  // notice to them, which isn't repeated, so it needn't be cleared.
  const idsWithIgnoredAddress = new Set(people.filter(({ addressIgnored }) => addressIgnored).map(({ id }) => id));
  return [...existing, ...newcomers]
    .map(markOutsider)
    .map(markInstead)
    .map((approver) => withDecisionLock(step, approver, staffing))
    .map((approver) => (idsWithIgnoredAddress.has(approver.id) ? { ...approver, addressIgnored: true } : approver));
}

/** Whether the lookup confirms that the approver may still use their seat. */
export function keepsSeat(step: Step, approver: Approver, { people, excluded, problem }: Staffing): boolean {
  if (!dependsOnLookup(step, approver)) return true;
  if (areApproversHidden(problem)) return false;
  // `excluded` are people whom the step would otherwise ask, such as the requester. They may still undo a decision.
  return [...people, ...excluded].some(({ id }) => id === approver.id);
}

/** A person who was added by hand or by an escalation doesn't have to be named by the step. */
export const dependsOnLookup = (step: Step, approver: Approver): boolean =>
  approver.added === undefined && !isEscalatedTo(clockOf(step), approver);

const clockOf = (step: Step): Pick<OpenStep, 'clock'> => ({ clock: 'clock' in step ? step.clock : undefined });

/** A decision still counts when the step no longer names its approver, but no surface may offer to undo it. */
export function withDecisionLock(step: Step, approver: Approver, staffing: Staffing): Approver {
  const { decision } = approver;
  if (decision === undefined) return approver;
  const isLocked = keepsSeat(step, approver, staffing) ? undefined : true;
  return isLocked === decision.isLocked ? approver : { ...approver, decision: { ...decision, isLocked } };
}

/**
 * Updates an approver whom the lookup returned. One who had left rejoins in a new round, and now counts as named by the
 * step even if an escalation first added them. A lookup returns only people who may decide, so `ineligible` ends.
 */
function mergeFound(
  approver: Approver,
  delegates: readonly Delegate[],
  deciders: ReadonlySet<PersonId | undefined>,
): Approver {
  const { left, ineligible: _, ...rest } = approver;
  if (left === undefined) return { ...rest, delegates };
  const staysOut = left.reason === 'reassigned' || left.reason === 'removed' || deciders.has(approver.id);
  if (staysOut) return approver;
  return { ...rest, delegates, round: rest.round + 1, added: rest.added === 'escalation' ? undefined : rest.added };
}

/** Handles an approver whom the lookup didn't return. `because` is set if it excluded them. */
function mergeMissing(
  step: Step,
  approver: Approver,
  because: ExcludedPerson['because'] | undefined,
  at: Instant,
): Approver {
  const { left, decision, added } = approver;
  if (left !== undefined || decision !== undefined) return approver;
  // These seats don't depend on whom the step names, so only an exclusion ends them. A person who already had a seat
  // when the step was escalated to them isn't marked as `added`.
  const wasAddedOrEscalatedTo = added !== undefined || isEscalatedTo(clockOf(step), approver);
  if (because === undefined && wasAddedOrEscalatedTo) return approver;
  return dropOrMarkIneligible(approver, because, at);
}

/**
 * Takes an approver out of the step. One who was added by hand only becomes `ineligible` and keeps their seat, so
 * that a required decision does not silently disappear.
 */
export function dropOrMarkIneligible(
  approver: Approver,
  because: ExcludedPerson['because'] | undefined,
  at: Instant,
): Approver {
  if (because !== undefined && approver.added === 'by-hand') return { ...approver, ineligible: because };
  return { ...approver, left: { reason: because === 'inactive' ? because : 'no-longer-named', at } };
}

/**
 * An excluded approver keeps a decision they already made, but loses their seat when the step asks its approvers
 * again.
 */
export const withoutExcluded = (approval: Approval, step: Step, at: Instant): Step =>
  withEditorsMarked(approval, {
    ...step,
    approvers: step.approvers.map((approver) => dropIfExcluded(approval, step, approver, at)),
  });

export function dropIfExcluded(approval: Approval, step: Step, approver: Approver, at: Instant): Approver {
  if (approver.left !== undefined) return approver;
  if (isAskedAsEditor(approval, step, approver.id)) return { ...approver, isEditor: true };
  const because = exclusionReason(approval, step, approver.id);
  return because === undefined ? approver : dropOrMarkIneligible(approver, because, at);
}

/** Former delegates stay listed, so that their messages can say that they may no longer decide. */
export function withFormerDelegates(
  before: Approver,
  delegates: readonly Delegate[],
  at: Instant,
): readonly Delegate[] {
  const currentIds = new Set(delegates.map(({ id }) => id));
  const ended = before.delegates.filter(({ id }) => !currentIds.has(id));
  return [...delegates, ...ended.map((delegate) => ({ ...delegate, until: Math.min(delegate.until, at) }))];
}

/**
 * Reports who is asked in the step now, who no longer is, and who is excluded. On this event, the relay sends requests
 * to new approvers and updates the step's existing messages.
 */
export function staffedEvent(index: number, before: Step, after: OpenStep): ApprovalEvent {
  const asked = idsOf(after);
  const left = [...idsOf(before)].filter((id) => !asked.has(id));
  const instead = currentApprovers(after).flatMap(({ id, isInstead }) => (isInstead ? [id] : []));
  return {
    type: 'step.staffed',
    step: index,
    asked: [...asked],
    instead: instead.length === 0 ? undefined : instead,
    left,
    excluded: after.excluded,
    dueAt: after.clock?.dueAt,
  };
}

const idsOf = (step: Step): ReadonlySet<PersonId> => new Set(currentApprovers(step).map(({ id }) => id));
