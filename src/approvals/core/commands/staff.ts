import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { ApprovalCommand, ApprovalRefusal, Staffing } from '../command';
import { dueNoEarlier, hasDelegationEnded, nextApproverLookupAt } from '../deadlines/clock';
import { exhaustedEvents, isEscalationBlocked, passDueLevels } from '../deadlines/escalate';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, OpenStep, PendingApproval, ResolvingStep, StepClock } from '../model';
import { eligibleStaffing } from '../steps/eligibility';
import { countSeats, seatsOnOpening } from '../steps/quorum';
import { withRequestsSent } from '../steps/round';
import { stepRefusal } from '../steps/seat';
import { areApproversHidden, currentApprovers, isUndecided, toOpenStep } from '../steps/steps';
import {
  type ApprovalTransition,
  andThen,
  lacksApprovers,
  markDeadlocked,
  reevaluateStep,
  SYSTEM,
  withoutDeadlock,
  withStep,
} from '../transition';
import { mergeApprovers, staffedEvent } from './merge-approvers';

type StaffCommand = Extract<ApprovalCommand, { type: 'staff' }>;

/** Applies the result of an approver lookup, and opens a step that waited for it. */
export function staff(
  approval: PendingApproval,
  found: StaffCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const step = approval.steps[found.step];
  const clock = found.clock && dueNoEarlier(found.clock, step?.extendedTo ?? 0, at);
  const command = { ...found, clock, staffing: eligibleStaffing(approval, found.step, found.staffing) };
  if (step?.status === 'resolving') return ok(openStep(approval, step, command, at));
  if (step?.status !== 'open') return err('unchanged');
  if (step.nextRequest !== undefined && at >= step.nextRequest.at)
    return ok(sendRequests(approval, step, { ...found, clock }, at));
  // Keep the current approvers, because a refused lookup doesn't mean that they have left.
  if (areApproversHidden(command.staffing.problem) && currentApprovers(step).length > 0) {
    if (at < nextApproverLookupAt(step)) return err('unchanged');
    return ok({ next: withStep(approval, command.step, { ...step, staffedAt: at }), events: [] });
  }
  return updateStep(approval, step, command, at);
}

/** Starts the clock of a step that is open without one, and leaves its lookup due. */
export function startClock(approval: Approval, index: number, clock: StepClock, at: Instant): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open') return { next: approval, events: [] };
  const started = { ...step, clock: dueNoEarlier(clock, step.extendedTo ?? 0, at) };
  return { next: withStep(approval, index, started), events: [staffedEvent(index, step, started)] };
}

/** The lookup comes last, so that a person whom it adds gets only one request. */
function sendRequests(approval: PendingApproval, step: OpenStep, found: StaffCommand, at: Instant): ApprovalTransition {
  const next = withStep(approval, found.step, withRequestsSent(step, found.clock, at));
  const event = { type: 'step.asked-again', step: found.step, dueAt: found.clock?.dueAt } as const;
  return andThen({ next, events: [event] }, (current) => {
    const staffed = staff(current, found, at);
    return staffed.ok ? staffed.value : { next: current, events: [] };
  });
}

function openStep(
  approval: PendingApproval,
  step: ResolvingStep,
  command: StaffCommand,
  at: Instant,
): ApprovalTransition {
  const open = toOpenStep(step, at);
  const found = withStaffing(approval, open, command, at);
  const staffed = { ...found, places: seatsOnOpening(found) };
  const events: ApprovalEvent[] = [
    { type: 'step.opened', step: command.step },
    staffedEvent(command.step, step, staffed),
  ];
  return finish(approval, { command, before: open, staffed, events }, at);
}

function updateStep(
  approval: PendingApproval,
  step: OpenStep,
  command: StaffCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const staffed = withStaffing(approval, step, command, at);
  const same = isSame(step, staffed) && !hasDelegationEnded(step, at);
  const isEarly = at < nextApproverLookupAt(step) && step.delegatingFrom === staffed.delegatingFrom;
  if (same && hasSameNotes(step, staffed) && isEarly) return err('unchanged');
  const events = same ? [] : [staffedEvent(command.step, step, staffed)];
  // After the deadline, only a click made in time or the tick may close the step. Both need the current approvers, so
  // store them without evaluating the step.
  if (stepRefusal(step, at) !== undefined) return ok({ next: withStep(approval, command.step, staffed), events });
  return ok(finish(approval, { command, before: step, staffed, events }, at));
}

function withStaffing(
  { subject }: PendingApproval,
  step: OpenStep,
  { staffing, clock }: StaffCommand,
  at: Instant,
): OpenStep {
  const staffed = {
    ...step,
    approvers: withSpace(step, mergeApprovers(step, staffing, at), subject.containerId),
    excluded: staffing.excluded,
    barred: staffing.barred,
    named: staffing.named,
    staffedAt: at,
    delegatingFrom: staffing.delegatingFrom,
    clock: step.nextRequest === undefined ? (step.clock ?? clock) : step.clock,
  };
  // Anyone who can edit the subject can edit a field, so removing a person must not remove their seat.
  if (step.asks.type !== 'field') return staffed;
  return { ...staffed, places: countSeats({ ...staffed, places: countSeats(step) }) };
}

/** Records the space on seats that come from its roles or permissions. Older seats still count everywhere. */
function withSpace(step: OpenStep, approvers: readonly Approver[], space: string | undefined): readonly Approver[] {
  if (step.asks.type !== 'role' && step.asks.type !== 'space-permission') return approvers;
  const older = new Set(currentApprovers(step).flatMap((each) => (each.space === undefined ? [each.id] : [])));
  return approvers.map((each) => (isUndecided(each) && !each.added && !older.has(each.id) ? { ...each, space } : each));
}

type LookupOutcome = {
  readonly command: StaffCommand;
  readonly before: OpenStep;
  readonly staffed: OpenStep;
  readonly events: readonly ApprovalEvent[];
};

/** If the approver of the latest escalation level is gone, the next level is used before the step counts as stuck. */
function finish(
  approval: PendingApproval,
  { command, before, staffed, events }: LookupOutcome,
  at: Instant,
): ApprovalTransition {
  const { step: index, staffing } = command;
  const escalated = isEscalationBlocked(staffed)
    ? passDueLevels(approval, index, staffed, at)
    : { after: staffed, events: [] };
  const evaluated = evaluateStaffing(approval, index, { staffing, staffed: escalated.after }, at);
  const exhausted = exhaustedEvents(evaluated.next, index, before);
  return { next: evaluated.next, events: [...events, ...escalated.events, ...evaluated.events, ...exhausted] };
}

/** If the lookup found no approvers, earlier answers must not close the step. */
function evaluateStaffing(
  approval: PendingApproval,
  index: number,
  { staffing: { problem }, staffed }: { staffing: Staffing; staffed: OpenStep },
  at: Instant,
): ApprovalTransition {
  if (problem === undefined) {
    const unlocked = lacksApprovers(staffed) ? withoutDeadlock(staffed) : staffed;
    return reevaluateStep(withStep(approval, index, unlocked), index, { at, by: SYSTEM });
  }
  const next = withStep(approval, index, staffed);
  return staffed.approvers.some(isUndecided) ? { next, events: [] } : markDeadlocked(next, index, problem, at);
}

const isSame = (one: OpenStep, other: OpenStep) =>
  JSON.stringify([one.approvers, one.excluded, one.clock]) ===
  JSON.stringify([other.approvers, other.excluded, other.clock]);

/** Compared separately, because a change to these doesn't affect the approvers and emits no event. */
const hasSameNotes = (one: OpenStep, other: OpenStep) =>
  JSON.stringify([one.barred, one.named]) === JSON.stringify([other.barred, other.named]);
