import type { Instant, PersonId } from '../../../base/shared/brand';
import { isSameJson } from '../../../base/shared/same-json';
import type { Approval, Approver, OpenStep, PendingApproval } from '../model';
import {
  delegateRefusal,
  excludedDeciders,
  ineligibleWithDeciders,
  peopleInOtherSteps,
  withDeciders,
} from '../steps/eligibility';
import { dropOrMarkIneligible, staffedEvent, withFormerDelegates } from '../steps/merge-approvers';
import { isUndecided, LOOKUP_DUE } from '../steps/steps';
import { type ApprovalTransition, andThen, reevaluateStep, SYSTEM, withStep } from '../transition';

/**
 * Separation of duties. A step can exclude the people who decided in other steps, and a person who takes part in one
 * step can't be a delegate in another. `steps/eligibility.ts` has those rules, and this file applies them to open
 * steps.
 */

/** Runs after every command, because a change in one step affects who may decide in the other open steps. */
export const separateDuties = (before: Approval, commandResult: ApprovalTransition, at: Instant): ApprovalTransition =>
  commandResult.next.steps.reduce(
    (transition, _, index) => andThen(transition, (current) => separateInStep(current, index, { before, at })),
    commandResult,
  );

function separateInStep(
  approval: PendingApproval,
  index: number,
  { before, at }: { before: Approval; at: Instant },
): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open') return { next: approval, events: [] };

  const deciders = excludedDeciders(approval, index);
  const mayStandIn = (id: PersonId) => delegateRefusal(approval, index, id) === undefined;
  const approvers = step.approvers.map((approver) => {
    if (!isUndecided(approver)) return approver;
    if (deciders.has(approver.id)) return dropOrMarkIneligible(approver, 'earlier-deciders', at);
    return endForbiddenDelegations(approver, mayStandIn, at);
  });
  const listed = [...step.approvers, ...step.excluded].map(({ id }) => id);
  const hasLostPeople = approvers.some((approver, position) => approver !== step.approvers[position]);
  const hasFreed = hasFreedPeople(before, approval, index);
  const after: OpenStep = {
    ...step,
    approvers,
    // The people whom the step would ask, but may not. Lookups maintain this list. Here it is updated only along with
    // the approvers or their delegates.
    excluded: hasLostPeople
      ? withDeciders(step.excluded, new Set(listed.filter((id) => deciders.has(id))))
      : step.excluded,
    // Also lists deciders whom the step names without a seat: its moderator and its escalation targets.
    ineligible: ineligibleWithDeciders(step, deciders),
    // Have the approvers looked up again, which brings back people who may decide again. If the step was escalated to a
    // person who has just been dropped, the lookup also escalates it to the next one.
    staffedAt: hasLostPeople || hasFreed ? LOOKUP_DUE : step.staffedAt,
  };
  const changesMessages = hasLostPeople || haveDelegateRightsChanged(before, approval, index);
  if (!changesMessages && !hasFreed && isSameJson(after.ineligible, step.ineligible))
    return { next: approval, events: [] };
  // On this event, the relay updates the step's messages.
  const events = changesMessages ? [staffedEvent(index, step, after)] : [];
  const next = withStep(approval, index, after);
  return andThen({ next, events }, (current) => reevaluateStep(current, index, { at, by: SYSTEM }));
}

function endForbiddenDelegations(approver: Approver, mayStandIn: (id: PersonId) => boolean, at: Instant): Approver {
  // A delegation that has already ended stays as it is, so that it doesn't count as a change after every command.
  const kept = approver.delegates.filter(({ id, until }) => until <= at || mayStandIn(id));
  if (kept.length === approver.delegates.length) return approver;
  return { ...approver, delegates: withFormerDelegates(approver, kept, at) };
}

/**
 * Whether the command changed which delegates may decide, or why they may not. If Dan is asked in another step, he is
 * refused as a delegate. Once he decides there, that refusal stays the same, but he may be an excluded decider too.
 * Includes delegations that have ended, because the delegate's message may not show that yet.
 */
const haveDelegateRightsChanged = (before: Approval, after: Approval, index: number): boolean =>
  (after.steps[index]?.approvers ?? [])
    .flatMap(({ delegates }) => delegates)
    .some(
      ({ id }) =>
        delegateRefusal(before, index, id) !== delegateRefusal(after, index, id) ||
        excludedDeciders(before, index).has(id) !== excludedDeciders(after, index).has(id),
    );

/** Whether a person who was kept out of this step no longer is, for example after undoing their other decision. */
const hasFreedPeople = (before: Approval, after: Approval, index: number): boolean =>
  hasLostMember(excludedDeciders(before, index), excludedDeciders(after, index)) ||
  hasLostMember(peopleInOtherSteps(before, index), peopleInOtherSteps(after, index));

const hasLostMember = (before: ReadonlySet<PersonId>, after: ReadonlySet<PersonId>): boolean =>
  [...before].some((id) => !after.has(id));
