import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { isSameJson } from '../../../base/shared/same-json';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { ApprovalCommand, ApprovalRefusal, Staffing } from '../command';
import { dueNoEarlier, hasDelegationEnded, nextApproverLookupAt } from '../deadlines/clock';
import { exhaustedEvents, isEscalationBlocked, passDueLevels } from '../deadlines/escalate';
import { countJoinedEditors, withEditorsMarked } from '../editors/asked-editors';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, OpenStep, PendingApproval, ResolvingStep, StepClock } from '../model';
import { mergeApprovers, staffedEvent } from '../steps/merge-approvers';
import { countSeats, seatsOnOpening } from '../steps/quorum';
import { nextRequestAfterLookup, withRequestsSent } from '../steps/round';
import { stepRefusal } from '../steps/seat';
import { areApproversHidden, currentApprovers, hasInsteadSeats, isUndecided, toOpenStep } from '../steps/steps';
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
import { neededStaffing } from '../whom-to-ask/instead';
import { reserveOf, withoutReserve } from '../whom-to-ask/reserve';

/**
 * To "staff" a step is to fill in its approvers and delegates from a lookup in Jira or Confluence. Baton does that when
 * the step is reached (`resolving`), and regularly while it is open. The command also brings the step's `clock`: the
 * times of its deadline, reminders, and escalations.
 */

type StaffCommand = Extract<ApprovalCommand, { type: 'staff' }>;

/** Applies the result of an approver lookup, and opens a step that waited for it. */
export function staff(
  approval: PendingApproval,
  unfiltered: StaffCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const step = approval.steps[unfiltered.step];
  // `extendedTo` is a later due date that an admin has granted.
  const clock = unfiltered.clock && dueNoEarlier(unfiltered.clock, step?.extendedTo ?? 0, at);
  // `neededStaffing` drops the people whom this approval rules out, such as for their part in another step.
  const command = { ...unfiltered, clock, staffing: neededStaffing(approval, unfiltered.step, unfiltered.staffing) };
  if (step?.status === 'resolving') return ok(openStep(approval, step, command, at));
  if (step?.status !== 'open') return err('unchanged');
  const areDelayedRequestsDue = step.nextRequest !== undefined && at >= step.nextRequest.at;
  if (areDelayedRequestsDue) return ok(sendDelayedRequests(approval, step, { ...unfiltered, clock }, at));
  if (areApproversHidden(command.staffing.problem) && currentApprovers(step).length > 0)
    return keepApprovers(approval, step, command.step, at);
  return updateStep(approval, step, command, at);
}

/**
 * If the product refused the lookup or answered only in part, the current approvers stay: they may not have left. A
 * lookup that was due still stores its time, which schedules the next one.
 */
function keepApprovers(
  approval: PendingApproval,
  step: OpenStep,
  index: number,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const marked = withEditorsMarked(approval, step);
  const events = hasSamePeopleAndClock(step, marked) ? [] : [staffedEvent(index, step, marked)];
  if (at < nextApproverLookupAt(step) && events.length === 0) return err('unchanged');
  return ok({ next: withStep(approval, index, { ...marked, staffedAt: at }), events });
}

/** Starts the clock of a step that is open without one, and leaves its lookup due. */
export function startClock(approval: Approval, index: number, clock: StepClock, at: Instant): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open') return { next: approval, events: [] };
  const started = { ...step, clock: dueNoEarlier(clock, step.extendedTo ?? 0, at) };
  return { next: withStep(approval, index, started), events: [staffedEvent(index, step, started)] };
}

/**
 * Sends the requests that waited for editing to stop. The lookup is applied afterward, so that a person whom it adds
 * gets only one request.
 */
function sendDelayedRequests(
  approval: PendingApproval,
  step: OpenStep,
  command: StaffCommand,
  at: Instant,
): ApprovalTransition {
  const next = withStep(approval, command.step, withRequestsSent(step, command.clock, at));
  const event = { type: 'step.asked-again', step: command.step, dueAt: command.clock?.dueAt } as const;
  return andThen({ next, events: [event] }, (current) => {
    const staffed = staff(current, command, at);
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
  const withApprovers = withStaffing(approval, open, command, at);
  const staffed = { ...withApprovers, places: seatsOnOpening(withApprovers) };
  const events: ApprovalEvent[] = [
    { type: 'step.opened', step: command.step },
    staffedEvent(command.step, step, staffed),
  ];
  return escalateAndEvaluate(approval, { command, before: open, staffed, events }, at);
}

function updateStep(
  approval: PendingApproval,
  step: OpenStep,
  command: StaffCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const staffed = withStaffing(approval, step, command, at);
  // A delegation that has run out can leave the stored people as they are, but the delegate's message must change.
  const hasVisibleChange = !hasSamePeopleAndClock(step, staffed) || hasDelegationEnded(step, at);
  // A due lookup is stored even if it found nothing new, because its time schedules the next one.
  const changesSchedule = at >= nextApproverLookupAt(step) || step.delegatingFrom !== staffed.delegatingFrom;
  if (!hasVisibleChange && hasSameBookkeeping(step, staffed) && !changesSchedule) return err('unchanged');
  const events = hasVisibleChange ? [staffedEvent(command.step, step, staffed)] : [];
  // After the deadline, only a click made in time or the deadline itself may close the step. Both need the current
  // approvers, so store them without evaluating the step.
  if (stepRefusal(step, at) !== undefined) return ok({ next: withStep(approval, command.step, staffed), events });
  return ok(escalateAndEvaluate(approval, { command, before: step, staffed, events }, at));
}

function withStaffing(
  approval: PendingApproval,
  before: OpenStep,
  { step: index, staffing: found, clock }: StaffCommand,
  at: Instant,
): OpenStep {
  const withoutAccess = found.withoutAccess ?? before.withoutAccess;
  const step = { ...before, withoutAccess: withoutAccess?.length ? withoutAccess : undefined };
  const staffing = withoutReserve(approval, { index, step }, found, at);
  // A person who returns to the reserve, now that colleagues can answer, leaves no empty seat for the step to wait on.
  const reserve = reserveOf(approval, index, { ...step, excluded: staffing.excluded });
  const seatsGivenUp = currentApprovers(step).filter(({ id }) => reserve.includes(id)).length;
  const keptSeats = countSeats(step) - seatsGivenUp;
  const { subject, passiveEditors = [] } = approval;
  const approvers = withSpace(step, mergeApprovers(step, staffing, at), subject.containerId);
  const staffed = withEditorsMarked(approval, {
    ...step,
    approvers,
    nextRequest: nextRequestAfterLookup(step, approvers),
    places: seatsGivenUp > 0 ? keptSeats : step.places,
    excluded: staffing.excluded,
    ineligible: staffing.ineligible,
    named: staffing.named,
    staffedAt: at,
    delegatingFrom: staffing.delegatingFrom,
    // A running clock is kept. A new one doesn't start while the requests are delayed.
    clock: step.nextRequest === undefined ? (step.clock ?? clock) : step.clock,
  });
  // An editor can join a step that is open. Their seat must count, or leaving again could pass it.
  const hasSeatedEditor = currentApprovers(staffed).some(
    (seat) => seat.isEditor || passiveEditors.some(({ id }) => id === seat.id),
  );
  // The people of `instead` take over every seat that was given up, so that they never lower what is needed.
  const hasInstead = hasInsteadSeats(staffed);
  if (!kindOf(step.asks).followsField && !hasSeatedEditor && !hasInstead) return staffed;
  // Anyone who can edit the subject can edit the field, so the number of seats (`places`) may grow but never shrink.
  const fewestSeats = (hasInstead ? countSeats(step) : keptSeats) + countJoinedEditors(step, staffed);
  return { ...staffed, places: countSeats({ ...staffed, places: fewestSeats }) };
}

/**
 * A seat that comes from a space's roles or permissions counts only in that space, so it records the space. An existing
 * seat without one keeps counting everywhere. A seat with a decision keeps the space in which it was used, and an
 * `added` one didn't come from the role or permission.
 */
function withSpace(step: OpenStep, approvers: readonly Approver[], space: string | undefined): readonly Approver[] {
  if (!kindOf(step.asks).followsSpace) return approvers;
  const validEverywhere = new Set(
    currentApprovers(step).flatMap((seat) => (seat.space === undefined ? [seat.id] : [])),
  );
  return approvers.map((seat) =>
    isUndecided(seat) && !seat.added && !validEverywhere.has(seat.id) ? { ...seat, space } : seat,
  );
}

type LookupOutcome = {
  readonly command: StaffCommand;
  readonly before: OpenStep;
  readonly staffed: OpenStep;
  readonly events: readonly ApprovalEvent[];
};

/** If the approver of the latest escalation level is gone, the next level is used before the step counts as stuck. */
function escalateAndEvaluate(
  approval: PendingApproval,
  { command, before, staffed, events }: LookupOutcome,
  at: Instant,
): ApprovalTransition {
  const { step: index, staffing } = command;
  const escalated = isEscalationBlocked(staffed)
    ? passDueLevels(approval, index, staffed, at)
    : { after: staffed, events: [] };
  const evaluated = evaluateStaffing(approval, index, { staffing, staffed: escalated.after }, at);
  // Reports it if this lookup has used up the last escalation level.
  const exhausted = exhaustedEvents(evaluated.next, index, before);
  return { next: evaluated.next, events: [...events, ...escalated.events, ...evaluated.events, ...exhausted] };
}

/**
 * Evaluates the step after a successful lookup. After one that found no approvers, earlier answers must not close the
 * step: it waits for its undecided approvers, or else is stuck.
 */
function evaluateStaffing(
  approval: PendingApproval,
  index: number,
  { staffing: { problem }, staffed }: { staffing: Staffing; staffed: OpenStep },
  at: Instant,
): ApprovalTransition {
  if (problem === undefined) {
    const unlocked = lacksApprovers(staffed) ? withApproversFound(staffed) : staffed;
    return reevaluateStep(withStep(approval, index, unlocked), index, { at, by: SYSTEM });
  }
  const next = withStep(approval, index, staffed);
  return staffed.approvers.some(isUndecided) ? { next, events: [] } : markDeadlocked(next, index, problem, at);
}

/** A step that was stuck for lack of approvers no longer is. With only editors, it still is, and that is no news. */
function withApproversFound(step: OpenStep): OpenStep {
  const { deadlock } = step;
  const approvers = currentApprovers(step);
  const hasOnlyEditors = approvers.length > 0 && approvers.every(({ isEditor }) => isEditor);
  if (deadlock?.reason !== 'nobody-active' || !hasOnlyEditors) return withoutDeadlock(step);
  return { ...step, deadlock: { ...deadlock, reason: 'quorum-out-of-reach' } };
}

const hasSamePeopleAndClock = (before: OpenStep, after: OpenStep) =>
  isSameJson([before.approvers, before.excluded, before.clock], [after.approvers, after.excluded, after.clock]);

/** Compared separately, because a change to these doesn't affect the approvers and emits no event. */
const hasSameBookkeeping = (before: OpenStep, after: OpenStep) =>
  isSameJson(
    [before.ineligible, before.named, before.withoutAccess],
    [after.ineligible, after.named, after.withoutAccess],
  );
