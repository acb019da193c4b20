import type { Instant, PersonId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { isSameJson } from '../../../base/shared/same-json';
import { isWithinProposedTime } from '../../../base/shared/steps/proposed-due-date';
import type { ApprovalCommand, ApprovalRefusal, Staffing } from '../command';
import type { ApprovalEvent } from '../event';
import type { Approval, PendingApproval, Step } from '../model';
import { type ApproverAbsence, actingRequester, awayUntil, standInsFor } from '../steps/stand-in';
import { awaitedIn } from '../steps/vote';
import { type ApprovalTransition, withStep } from '../transition';
import { absenceContactOf } from '../turns/closed-turns';
import { type CheckedPerson, isChecked, lastCheckOf } from '../turns/passing-on';
import { passableTurnsOf, turnsOf } from '../turns/turns';

/**
 * Keeps `approval.away`, the list of absent people, up to date. The requester is told when an absence holds up a step,
 * and reminders that an approver missed are repeated on their return.
 */

type StaffCommand = Extract<ApprovalCommand, { type: 'staff' }>;
/** The people whom a lookup checked, and the absences that it found among them. */
type AbsenceLookup = { readonly lookedUp: readonly PersonId[]; readonly absences: NonNullable<Staffing['away']> };

/** Adds absences and returns to the result of a step's lookup, which is passed as `staffed`. */
export function syncAbsences(
  before: PendingApproval,
  staffed: Result<ApprovalTransition, ApprovalRefusal>,
  { step: index, staffing }: StaffCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  // A lookup that left the step unchanged is a refusal, but may still have found an absence.
  const { next, events } = staffed.ok ? staffed.value : { next: before, events: [] };
  const step = next.steps[index];
  if (next.status !== 'pending' || step?.status !== 'open') return staffed;
  const lookedUp = staffing.people.flatMap(({ id, delegates }) => [id, ...delegates.map((delegate) => delegate.id)]);
  const moderator = step.vote?.moderator;
  // A lookup with a problem may report no absences at all, which must not look like the moderator's return.
  if (staffing.problem === undefined && moderator !== undefined) lookedUp.push(moderator);

  const updated = withAbsences(next, { lookedUp, absences: staffing.away ?? [] }, at);
  const notified = notifyRequester(updated, index, staffing.workdayEnd, at);
  const isUnchanged = isSameJson(notified.next.away, next.away);
  return isUnchanged ? staffed : ok({ next: notified.next, events: [...events, ...notified.events] });
}

/** Ends the absences whose end date has passed. Used while lookups are paused. */
export const withoutEndedAbsences = (approval: PendingApproval, at: Instant): PendingApproval =>
  withAbsences(approval, { lookedUp: [], absences: [] }, at);

/** Stores the absences, and repeats the reminders that were missed by people who are now back. */
function withAbsences(approval: PendingApproval, lookup: AbsenceLookup, at: Instant): PendingApproval {
  const { away: stored = [] } = approval;
  const away = mergeAbsences(stored, lookup, at);
  const ended = stored.filter((absence) => !away.some(({ id }) => id === absence.id));
  const after = { ...approval, away: away.length === 0 ? undefined : away };
  return approval.steps.reduce((result, step, index) => {
    // A return matters to a step if the person can act for a seat that had no one to act for it.
    const unblocksSeat = ({ id }: ApproverAbsence) =>
      awaitedIn(approval, step).some(
        (awaited) =>
          standInsFor(approval, awaited, { step }).length === 0 && standInsFor(after, awaited, { step }).includes(id),
      );
    // Infinity if there is no such return, so that no reminder counts as missed.
    const awaySince = Math.min(...ended.filter(unblocksSeat).map(({ since }) => since));
    return withStep(result, index, withReturns(withRestartedReminders(step, awaySince, at), ended));
  }, after);
}

/** Notes in their seats who is back from an absence that the requester was told of. */
function withReturns(step: Step, ended: readonly ApproverAbsence[]): Step {
  const toldAtOf = (person: PersonId) => ended.find(({ id }) => id === person)?.toldAt;
  if (step.status !== 'open' || step.approvers.every(({ id }) => toldAtOf(id) === undefined)) return step;
  const approvers = step.approvers.map((seat) => {
    const backFrom = toldAtOf(seat.id);
    return backFrom === undefined ? seat : { ...seat, backFrom };
  });
  return { ...step, approvers };
}

/** A stored absence ends at its end date, or as soon as a lookup of that person no longer finds it. */
function mergeAbsences(
  stored: readonly ApproverAbsence[],
  { lookedUp, absences }: AbsenceLookup,
  at: Instant,
): readonly ApproverAbsence[] {
  const ongoing = stored.flatMap((absence) => {
    const confirmed = absences.find(({ id }) => id === absence.id);
    if (confirmed === undefined && lookedUp.includes(absence.id)) return [];
    const { until, timeZone } = confirmed ?? absence;
    return until > at ? [{ ...absence, until, timeZone }] : [];
  });
  const begun = absences.filter(({ id }) => !stored.some((absence) => absence.id === id));
  return [...ongoing, ...begun.map((absence) => ({ ...absence, since: at }))];
}

/** If the last reminder fell in the absence, the step repeats it. An overdue step starts its reminders over. */
function withRestartedReminders(step: Step, awaySince: Instant, at: Instant): Step {
  if (step.status !== 'open' || step.clock === undefined) return step;
  const { overdue, remindAt, reminded, lastCall } = step.clock;
  if (lastCall?.madeAt !== undefined && lastCall.madeAt >= awaySince)
    return { ...step, clock: { ...step.clock, lastCall: { at: lastCall.at } } };
  const lastReminderAt = overdue === undefined ? remindAt[reminded - 1] : step.autoRemindedAt;
  if ((lastReminderAt ?? 0) < awaySince) return step;
  const rewound =
    overdue === undefined ? { reminded: reminded - 1 } : { overdue: { ...overdue, reminded: 0, nextAt: at } };
  return { ...step, clock: { ...step.clock, ...rewound } };
}

/** Whether a direct request has no more time than Baton proposes. Such a date doesn't say that the requester can wait. */
const hasEarlyDueDate = ({ due, startedAt }: Approval): boolean =>
  due !== undefined && isWithinProposedTime(startedAt, due);

/**
 * Notifies once per absence that lasts past the due date. If that date is early, or none is coming up, an absence of
 * more than a working day is enough.
 */
function notifyRequester(
  approval: PendingApproval,
  index: number,
  workdayEnd: Instant | undefined,
  at: Instant,
): ApprovalTransition {
  const step = approval.steps[index];
  // `workdayEnd` is one working day from now. The lookup sets it only if someone is away.
  if (step?.status !== 'open' || workdayEnd === undefined) return { next: approval, events: [] };
  const { dueAt = at } = step.clock ?? {};
  const latest = dueAt > at ? dueAt : workdayEnd;
  const neededBy = hasEarlyDueDate(approval) ? Math.min(latest, workdayEnd) : latest;
  // `awayUntil` is undefined if the person is present, or a delegate can act for them.
  const isBackTooLate = (id: PersonId) => (awayUntil(approval, id, step) ?? 0) > neededBy;
  const isUnreported = (id: PersonId) =>
    approval.away?.some((absence) => absence.id === id && absence.toldAt === undefined);
  // The requester can be an approver too. Someone else is told of their absence, if there is anyone.
  const people = awaitedIn(approval, step).filter(
    (id) => isBackTooLate(id) && isUnreported(id) && absenceContactOf(approval, [id]) !== undefined,
  );
  if (people.length === 0) return { next: approval, events: [] };
  const away = approval.away?.map((absence) => (people.includes(absence.id) ? { ...absence, toldAt: at } : absence));
  return { next: { ...approval, away }, events: [{ type: 'step.unavailable', step: index, people }] };
}

/**
 * The lookup before a decision can find an absence in the very step that the decision closes. That notice never goes
 * out, so a later step that waits for the same person must still send one.
 */
export function forgetUnsentAbsenceNotices(approval: Approval, at: Instant): Approval {
  if (approval.status !== 'pending' || !approval.away?.some(({ toldAt }) => toldAt === at)) return approval;
  const awaited = approval.steps.flatMap((step) => (step.status === 'open' ? awaitedIn(approval, step) : []));
  const isUnsent = ({ id, toldAt }: ApproverAbsence) => toldAt === at && !awaited.includes(id);
  const away = approval.away.map((absence) => (isUnsent(absence) ? { ...absence, toldAt: undefined } : absence));
  return { ...approval, away };
}

/** Records who can't take their turn, who stands in for them, and whether the requester is away. */
export function noteRequester(
  approval: Approval,
  { requester, ownerStandsIn, isGone, away, people, standIns }: Extract<ApprovalCommand, { type: 'note-requester' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  // The requester was replaced while the check ran, so its result is about the wrong person.
  if (approval.requester !== requester) return err('unchanged');
  const wasGoneSince = approval.requesterCheck?.goneSince;
  const requesterCheck = {
    at,
    goneSince: isGone ? (wasGoneSince ?? at) : undefined,
    people: people?.map((person) => withReturn(approval, person, at)),
    standIns,
  };
  const events: ApprovalEvent[] = isGone && wasGoneSince === undefined ? [{ type: 'requester.deactivated' }] : [];
  // The notices of a turn go out after its first check, so only a later check has a change to report.
  const wasCheckedInThisTurn = passableTurnsOf(approval).some((turn) => isChecked(approval, turn));
  if (wasCheckedInThisTurn && ownerStandsIn !== approval.ownerStandsIn)
    events.push({ type: 'requester.access-changed', ownerStandsIn: ownerStandsIn === true });
  const checked = { ...approval, ownerStandsIn, requesterCheck };
  const isAnyoneBack = requesterCheck.people?.some(({ backAt }) => backAt === at);
  if (isAnyoneBack || serializePassedTurns(approval) !== serializePassedTurns(checked))
    events.push({ type: 'turns.changed', isHandover: true });
  if (checked.status !== 'pending') return ok({ next: checked, events });
  const next = withAbsences(checked, { lookedUp: [actingRequester(checked)], absences: away }, at);
  // That also ends an approver's absence whose date has passed, and the notice about it needs an event to follow.
  const hasEndedTurn = turnsOf(next).length < turnsOf(checked).length;
  return ok({ next, events: hasEndedTurn ? [...events, { type: 'turns.changed' }] : events });
}

/** Sets `backAt` when a person who was inactive or had no access can act again, and keeps it in later checks. */
function withReturn(approval: Approval, person: CheckedPerson, at: Instant): CheckedPerson {
  const last = lastCheckOf(approval, person.id);
  if (person.obstacle !== undefined || last === undefined) return person;
  return { ...person, backAt: last.obstacle === undefined ? last.backAt : at };
}

/** The turns that have passed to a stand-in or a successor, in a form that can be compared. */
const serializePassedTurns = (approval: Approval): string =>
  JSON.stringify(turnsOf(approval).filter(({ passed }) => passed));
