import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import { staffedEvent } from '../commands/merge-approvers';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, OpenStep, PendingApproval } from '../model';
import { exclusionReason, isRemovedFrom } from '../steps/steps';
import { type ApprovalTransition, reevaluateStep, SYSTEM, withStep } from '../transition';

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
 * immediately.
 */
export function passDueLevels(
  approval: PendingApproval,
  index: number,
  step: OpenStep,
  at: Instant,
): { readonly after: OpenStep; readonly events: readonly ApprovalEvent[] } {
  const after = approval.subjectClosedAt === undefined ? passLevel(approval, step, at) : step;
  const passed = step.clock?.escalated ?? 0;
  const added = (after.clock?.escalations ?? [])
    .slice(passed, after.clock?.escalated)
    .flatMap(({ to }, position): ApprovalEvent[] =>
      exclusionReason(approval, step, to) === undefined && !isRemovedFrom(step, to)
        ? [{ type: 'step.escalated', step: index, level: passed + position + 1, to }]
        : [],
    );
  const isBarred = after.excluded !== step.excluded;
  return { after, events: [...added, ...(isBarred ? [staffedEvent(index, step, after)] : [])] };
}

function passLevel(approval: PendingApproval, step: OpenStep, at: Instant): OpenStep {
  const { clock } = step;
  const level = clock?.escalations[clock.escalated];
  if (clock === undefined || level === undefined || (at < level.at && !isEscalationBlocked(step))) return step;

  const { to } = level;
  // Store the actual time, so that an approver added early can decide alone right away rather than from the planned
  // time.
  const escalations = clock.escalations.with(clock.escalated, { to, at: Math.min(level.at, at) });
  const passed = { ...step, staffedAt: 0, clock: { ...clock, escalations, escalated: clock.escalated + 1 } };
  const because = exclusionReason(approval, step, to);
  const after =
    because === undefined
      ? { ...passed, approvers: withEscalated(step.approvers, to) }
      : { ...passed, excluded: [...step.excluded.filter(({ id }) => id !== to), { id: to, because }] };
  return passLevel(approval, after, at);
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
  const known = approvers.find(({ id }) => id === to);
  if (known === undefined) return [...approvers, { id: to, round: 0, delegates: [], added: 'escalation' }];
  if (known.decision !== undefined || isRemovedFrom({ approvers }, to)) return approvers;
  return approvers.map((each) => (each === known ? askedAgain(known) : each));
}

function askedAgain({ left, ...approver }: Approver): Approver {
  const again = { ...approver, round: approver.round + 1 };
  const leftBefore = left?.reason === 'reassigned' ? left : undefined;
  return left === undefined ? again : { ...again, added: 'escalation', onTop: undefined, leftBefore };
}

type EscalationState = Pick<OpenStep, 'clock' | 'approvers'>;

/**
 * Whether the latest escalation level is blocked: its approver can't decide, nor can anyone they reassigned the step
 * to.
 */
export function isEscalationBlocked({ clock, approvers }: EscalationState): boolean {
  const newest = clock?.escalations[clock.escalated - 1];
  if (newest === undefined) return false;
  const cannotDecide = (who: PersonId | undefined): boolean => {
    const approver = approvers.find(({ id }) => id === who);
    if (approver === undefined || approver.barred !== undefined) return true;
    const { left } = approver;
    if (left === undefined) return false;
    return left.reason !== 'reassigned' || left.at < newest.at || cannotDecide(left.to);
  };
  return cannotDecide(newest.to);
}

export const isEscalationExhausted = (step: EscalationState): boolean =>
  isEscalationBlocked(step) && step.clock?.escalated === step.clock?.escalations.length;
