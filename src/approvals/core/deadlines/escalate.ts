import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, OpenStep, PendingApproval } from '../model';
import { staffedEvent } from '../steps/merge-approvers';
import { exclusionReason, isRemovedFrom, LOOKUP_DUE } from '../steps/steps';
import { type ApprovalTransition, reevaluateStep, SYSTEM, withStep } from '../transition';

/**
 * A step's deadline can have escalation levels, each with a time and a person. When a level passes, that person joins
 * the step and can decide it alone. `clock.escalated` counts the levels that have passed.
 */

export function escalate(approval: PendingApproval, index: number, step: OpenStep, at: Instant): ApprovalTransition {
  const { after, events } = passDueLevels(approval, index, step, at);
  if (after === step) return { next: approval, events: [] };
  const evaluated = reevaluateStep(withStep(approval, index, after), index, { at, by: SYSTEM });
  return {
    next: evaluated.next,
    events: [...events, ...evaluated.events, ...exhaustedEvents(evaluated.next, index, step)],
  };
}

/**
 * Adds the approver of each escalation level that is due. If that approver cannot decide, moves on to the next level
 * immediately. Escalations pause while the work item is done or the page is archived.
 */
export function passDueLevels(
  approval: PendingApproval,
  index: number,
  step: OpenStep,
  at: Instant,
): { readonly after: OpenStep; readonly events: readonly ApprovalEvent[] } {
  const after = approval.subjectClosedAt === undefined ? advanceLevels(approval, step, at) : step;
  const passedBefore = step.clock?.escalated ?? 0;
  const escalationEvents = (after.clock?.escalations ?? [])
    .slice(passedBefore, after.clock?.escalated)
    .flatMap(({ to }, position): ApprovalEvent[] =>
      exclusionReason(approval, step, to) === undefined && !isRemovedFrom(step, to)
        ? [{ type: 'step.escalated', step: index, level: passedBefore + position + 1, to }]
        : [],
    );
  // An excluded person is reported as a change of the step's people (`step.staffed`), not as an escalation.
  const hasExcludedTarget = after.excluded !== step.excluded;
  return { after, events: [...escalationEvents, ...(hasExcludedTarget ? [staffedEvent(index, step, after)] : [])] };
}

function advanceLevels(approval: PendingApproval, step: OpenStep, at: Instant): OpenStep {
  const { clock } = step;
  const level = clock?.escalations[clock.escalated];
  if (clock === undefined || level === undefined) return step;
  const isDue = at >= level.at || isEscalationBlocked(step);
  if (!isDue) return step;

  const { to } = level;
  // Store the actual time, so that an approver added early can decide alone right away rather than from the planned
  // time.
  const escalations = clock.escalations.with(clock.escalated, { to, at: Math.min(level.at, at) });
  // An immediate lookup finds the person's delegates, and whether their account is active.
  const passed = { ...step, staffedAt: LOOKUP_DUE, clock: { ...clock, escalations, escalated: clock.escalated + 1 } };
  // An editor goes on being asked, but can't decide alone.
  if (step.approvers.some(({ id, isEditor }) => id === to && isEditor)) return advanceLevels(approval, passed, at);
  const because = exclusionReason(approval, step, to);
  const after =
    because === undefined
      ? { ...passed, approvers: withEscalated(step.approvers, to) }
      : { ...passed, excluded: [...step.excluded.filter(({ id }) => id !== to), { id: to, because }] };
  return advanceLevels(approval, after, at);
}

/** Reports once that all escalation levels are exhausted. Skips a deadlocked step, which has a separate event. */
export function exhaustedEvents({ steps }: Approval, index: number, before: OpenStep): readonly ApprovalEvent[] {
  const step = steps[index];
  if (step?.status !== 'open' || step.deadlock !== undefined) return [];
  if (isEscalationExhausted(before) || !isEscalationExhausted(step)) return [];
  return [{ type: 'step.escalated', step: index, level: step.clock?.escalated ?? 0 }];
}

/**
 * An approver who was already asked keeps their seat. If they have already decided, they can withdraw the decision and
 * then decide alone.
 */
function withEscalated(approvers: readonly Approver[], to: AccountId): readonly Approver[] {
  const existingSeat = approvers.find(({ id }) => id === to);
  if (existingSeat === undefined) return [...approvers, { id: to, round: 0, delegates: [], added: 'escalation' }];
  if (existingSeat.decision !== undefined || isRemovedFrom({ approvers }, to)) return approvers;
  return approvers.map((seat) => (seat === existingSeat ? withNewRequest(existingSeat) : seat));
}

function withNewRequest({ left, ...approver }: Approver): Approver {
  const inNewRound = { ...approver, round: approver.round + 1 };
  if (left === undefined) return inNewRound;
  // A person who had left returns only for the escalation. They decide alone, so they aren't required on top of the
  // quorum. `leftBefore` restores their reassignment when it ends, so that no lookup gives them their old seat back.
  const leftBefore = left.reason === 'reassigned' ? left : undefined;
  return { ...inNewRound, added: 'escalation', onTop: undefined, leftBefore };
}

type EscalationState = Pick<OpenStep, 'clock' | 'approvers'>;

/**
 * Whether the latest escalation level is blocked: its approver can't decide, nor can anyone they reassigned the step
 * to.
 */
export function isEscalationBlocked({ clock, approvers }: EscalationState): boolean {
  const latestLevel = clock?.escalations[clock.escalated - 1];
  if (latestLevel === undefined) return false;
  const cannotDecide = (who: PersonId | undefined): boolean => {
    const approver = approvers.find(({ id }) => id === who);
    if (approver === undefined || approver.ineligible !== undefined || approver.isEditor) return true;
    const { left } = approver;
    if (left === undefined) return false;
    // A seat that they gave away before this level passed didn't carry its right to decide alone.
    const hasHandedOnEscalation = left.reason === 'reassigned' && left.at >= latestLevel.at;
    return !hasHandedOnEscalation || cannotDecide(left.to);
  };
  return cannotDecide(latestLevel.to);
}

export const isEscalationExhausted = (step: EscalationState): boolean =>
  isEscalationBlocked(step) && step.clock?.escalated === step.clock?.escalations.length;
