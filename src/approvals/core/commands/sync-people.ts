import type { Instant, PersonId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { ApprovalCommand, ApprovalRefusal, Staffing } from '../command';
import type { ApprovalEvent } from '../event';
import type { Approval, PendingApproval, Step } from '../model';
import { type ApproverAbsence, actingRequester, awayUntil, standInsFor } from '../steps/stand-in';
import { awaitedIn } from '../steps/vote';
import { type ApprovalTransition, withStep } from '../transition';
import { latestStartOf, requesterTurnsOf } from '../turns/requester-turns';

type StaffCommand = Extract<ApprovalCommand, { type: 'staff' }>;
type FoundAbsences = NonNullable<Staffing['away']>;

/** Adds absences and returns to the result of a step's lookup, which is passed as `staffed`. */
export function syncAbsences(
  before: PendingApproval,
  staffed: Result<ApprovalTransition, ApprovalRefusal>,
  { step: index, staffing }: StaffCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { next, events } = staffed.ok ? staffed.value : { next: before, events: [] };
  const step = next.steps[index];
  if (next.status !== 'pending' || step?.status !== 'open') return staffed;
  const asked = staffing.people.flatMap(({ id, delegates }) => [id, ...delegates.map((each) => each.id)]);
  const moderator = staffing.problem === undefined ? (step.vote?.moderator ?? []) : [];
  const noted = withAbsences(next, asked.concat(moderator), staffing.away ?? [], at);
  const told = notifyRequester(noted, index, staffing.workdayEnd, at);
  return JSON.stringify(told.next.away) === JSON.stringify(next.away)
    ? staffed
    : ok({ next: told.next, events: [...events, ...told.events] });
}

/** Used while no lookup can determine who is back. */
export const withoutEndedAbsences = (approval: PendingApproval, at: Instant): PendingApproval =>
  withAbsences(approval, [], [], at);

/** `found` lists the people in `asked` who are away. For the rest, any missed reminders become due again. */
function withAbsences(
  approval: PendingApproval,
  asked: readonly PersonId[],
  found: FoundAbsences,
  at: Instant,
): PendingApproval {
  const { away: known = [] } = approval;
  const current = known.flatMap((each) => {
    const until = found.find(({ id }) => id === each.id)?.until ?? (asked.includes(each.id) ? at : each.until);
    return until > at ? [{ ...each, until }] : [];
  });
  const fresh = found.filter(({ id }) => !known.some((each) => each.id === id)).map((each) => ({ ...each, since: at }));
  const away = [...current, ...fresh];
  const after = { ...approval, away: away.length === 0 ? undefined : away };
  return approval.steps.reduce((result, step, index) => {
    const isBack = ({ id }: ApproverAbsence) =>
      awaitedIn(approval, step).some(
        (each) => standInsFor(approval, each, { step }).length === 0 && standInsFor(after, each, { step }).includes(id),
      );
    const since = Math.min(
      ...known.filter((each) => !away.some(({ id }) => id === each.id) && isBack(each)).map((each) => each.since),
    );
    return withStep(result, index, withRestartedReminders(step, since, at));
  }, after);
}

/** An overdue step starts its reminders over. Any other step repeats its last one. */
function withRestartedReminders(step: Step, since: Instant, at: Instant): Step {
  if (step.status !== 'open' || step.clock === undefined) return step;
  const { overdue, remindAt, reminded } = step.clock;
  const lastAt = overdue === undefined ? remindAt[reminded - 1] : step.autoRemindedAt;
  if ((lastAt ?? 0) < since) return step;
  const again = overdue === undefined ? { reminded: reminded - 1 } : { overdue: { reminded: 0, nextAt: at } };
  return { ...step, clock: { ...step.clock, ...again } };
}

/** Notifies once per absence that lasts past the due date, or longer than a working day if no due date is coming up. */
function notifyRequester(
  approval: PendingApproval,
  index: number,
  workdayEnd: Instant | undefined,
  at: Instant,
): ApprovalTransition {
  const step = approval.steps[index];
  if (step?.status !== 'open' || workdayEnd === undefined) return { next: approval, events: [] };
  const { dueAt = at } = step.clock ?? {};
  const isLong = (id: PersonId) => (awayUntil(approval, id, step) ?? 0) > (dueAt > at ? dueAt : workdayEnd);
  const isUntold = (id: PersonId) => approval.away?.some((each) => each.id === id && each.toldAt === undefined);
  const people = awaitedIn(approval, step).filter((id) => id !== approval.requester && isLong(id) && isUntold(id));
  if (people.length === 0) return { next: approval, events: [] };
  const away = approval.away?.map((each) => (people.includes(each.id) ? { ...each, toldAt: at } : each));
  return { next: { ...approval, away }, events: [{ type: 'step.unavailable', step: index, people }] };
}

/** Records whether the requester is deactivated or away, and whether the owner stands in for them. */
export function noteRequester(
  approval: Approval,
  { requester, ownerStandsIn, isGone, away }: Extract<ApprovalCommand, { type: 'note-requester' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.status !== 'pending' || approval.requester !== requester) return err('unchanged');
  const before = approval.requesterCheck?.goneSince;
  const requesterCheck = { at, goneSince: isGone ? (before ?? at) : undefined };
  const events: ApprovalEvent[] = isGone && before === undefined ? [{ type: 'requester.deactivated' }] : [];
  // At the first check of a wait, its notices have yet to go out.
  const wasTold =
    (approval.requesterCheck?.at ?? 0) >= (latestStartOf(requesterTurnsOf(approval)) ?? Number.POSITIVE_INFINITY);
  if (wasTold && ownerStandsIn !== approval.ownerStandsIn)
    events.push({ type: 'requester.access-changed', ownerStandsIn: ownerStandsIn === true });
  const checked = { ...approval, ownerStandsIn, requesterCheck };
  return ok({ next: withAbsences(checked, [actingRequester(checked)], away, at), events });
}
