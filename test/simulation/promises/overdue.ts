import { z } from 'zod';
import { handleOf } from '../cast';
import type { Day } from '../day-log';
import { isAtWork, localDateOf, localTimeOf } from '../hours/local-time';
import { returnsOf } from '../outside';
import { hoursOf, keepsWaiting } from '../plan';
import { asksCrowd } from '../plans';
import type { StoredEntry } from '../records';
import { brokenOf } from '../routing/evidence';
import { canAnswer } from './decisions';
import { type Case, type Evidence, gather, nameOf, requestersSince } from './evidence';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const REMINDERS = 5;
const CATCH_UP_MS = 5 * 60_000;
/** Enough for six working days and two weekends. */
const DAYS = 10;
/** At these hours in UTC, Baton gets to run during each zone's working hours, and during its night. */
const HOURS_OF_DAY = [2, 10, 15, 19];
/** A reminder waits a minute for others to form a list with. */
const LIST_MS = 2 * 60_000;

/** Leaves the overdue steps alone until their requesters should have heard, and returns the evidence at that time. */
export async function passOverdueDays(day: Day): Promise<Evidence> {
  const before = gather(day);
  const deadlines = before.cases.flatMap((each) =>
    waitingSteps(each).flatMap((index) =>
      isUnanswered(each, index) ? (each.kept.approval.steps[index]?.clock?.dueAt ?? []) : [],
    ),
  );
  if (deadlines.length === 0) return before;
  const { sandbox, now } = day.stage;
  const today = now() - (now() % DAY_MS);
  const untilDue = Math.max(0, Math.floor((Math.max(...deadlines) - today) / DAY_MS));
  for (let days = 1; days <= untilDue + DAYS; days += 1) {
    for (const hour of HOURS_OF_DAY) {
      sandbox.clock.advance(Math.max(0, today + days * DAY_MS + hour * HOUR_MS - now()));
      // A crowd's messages are paced, and need time to pass.
      await sandbox.travel(day.stage.plans.some(asksCrowd) ? 10 * 60_000 : LIST_MS);
    }
  }
  return gather(day);
}

/**
 * An overdue step never closes by itself. It reminds at most once each working day and five times in all, and then the
 * requester hears. A direct request's reminder on its due day is one of the five.
 */
export const overduePromises = ({ cases, day }: Evidence): string[] =>
  cases.flatMap((each) =>
    waitingSteps(each).flatMap((index) =>
      stepPromises(each, index, day).map((text) => `overdue: ${nameOf(each)}: step ${index} ${text}`),
    ),
  );

const waitingSteps = ({ plan }: Case): number[] =>
  plan.steps.flatMap((step, index) => (keepsWaiting(step) ? [index] : []));

/** Whether the step waits for a decision, and nothing pauses its reminders. */
function isUnanswered({ kept: { approval } }: Case, index: number): boolean {
  const step = approval.steps[index];
  const isPaused = approval.outdatedAt !== undefined || approval.subjectClosedAt !== undefined;
  return !isPaused && step?.status === 'open' && step.clock !== undefined && step.approvers.some(canAnswer);
}

/** A return starts the reminders over only if no delegate stood in, so one choice of the returns has to explain them. */
function stepPromises(each: Case, index: number, day: Day): string[] {
  const entries = each.entries.filter(({ event }) => event.step === index || movesDueDateOf(index, event));
  const approvers = each.kept.approval.steps[index]?.approvers ?? [];
  const returns = approvers.flatMap(({ id }) => returnsOf(day, handleOf(id)));
  const choices = [...new Set(returns)].reduce<number[][]>(
    (all, at) => all.flatMap((some) => [some, [...some, at]]),
    [[]],
  );
  const results = choices.map((some) => periodPromises(each, index, entries, overduePeriods(each, entries, some), day));
  return results.find((broken) => broken.length === 0) ?? results[0] ?? [];
}

function periodPromises(
  each: Case,
  index: number,
  entries: readonly StoredEntry[],
  periods: readonly Period[],
  { world }: Day,
): string[] {
  const reminders = periods.flatMap((period) => period.reminders);
  // These are the step's own hours. `hours/promises.ts` judges when its reminders reach their readers.
  const hours = hoursOf(each.plan);
  const dateOf = (at: number): string => localDateOf(hours.zone, at);
  // Baton stores a reminder a moment after it has looked at the clock.
  const isOffHours = (at: number) => !isAtWork(hours, at) && !isAtWork(hours, at - HOUR_MS / 4);
  const isBeforeWorkOn = (date: string, at: number): boolean => localTimeOf(hours.zone, at) < `${date} 0${hours.from}`;
  // An overdue reminder can wait for the next working day, but the one on the due day can't.
  const isHeldUpOnDueDay = (at: number): boolean =>
    periods.some(({ dueDayAt }) => dueDayAt === at) &&
    world.jumps.some(
      (jump) => isBeforeWorkOn(dateOf(at), jump.from) && jump.until <= at && at < jump.until + CATCH_UP_MS,
    );
  const hasNotice = (sequence: number) =>
    each.rows.some(
      (row) =>
        row.topic === 'overdue' &&
        row.step === index &&
        row.createdAt >= (each.entries[sequence - 1]?.at ?? 0) &&
        requestersSince(each, sequence).includes(row.recipient ?? ''),
    );
  return brokenOf({
    'closed at its deadline': entries.some(({ event }) => event.type === 'step.closed' && event.because === 'expiry'),
    'reminded outside working hours': reminders.some((at) => isOffHours(at) && !isHeldUpOnDueDay(at)),
    'reminded twice on one day': new Set(reminders.map(dateOf)).size < reminders.length,
    'reminded more than five times': periods.some((period) => period.reminders.length > REMINDERS),
    'told the requester too early or twice': periods.some(
      (period) => period.notices.length > (period.reminders.length < REMINDERS ? 0 : 1),
    ),
    'never told the requester': isUnanswered(each, index) && !periods.at(-1)?.notices.some(hasNotice),
  });
}

/** `reminders` has times, and `notices` has sequence numbers. */
type Period = { readonly reminders: number[]; readonly notices: number[]; readonly dueDayAt?: number };

const moved = z.object({ due: z.object({ at: z.number() }).optional(), steps: z.array(z.number()).optional() });

const movesDueDateOf = (index: number, event: StoredEntry['event']): boolean =>
  event.type === 'due-date.moved' && (moved.parse(event).steps?.includes(index) ?? true);

function dueAtIn(event: StoredEntry['event']): number | undefined {
  if (event.type === 'due-date.moved') return moved.parse(event).due?.at ?? Number.POSITIVE_INFINITY;
  const startsClock = event.type === 'step.staffed' || event.type === 'step.asked-again';
  return startsClock && typeof event.dueAt === 'number' ? event.dueAt : undefined;
}

const isScheduledReminder = ({ event, actor }: StoredEntry): boolean =>
  event.type === 'step.reminded' && actor === 'system';

/** The reminder on the due day begins that date's period, unless the step then starts over. */
function noteBeforeDueDate(periods: Map<number, Period>, dueAt: number, entry: StoredEntry): void {
  if (['step.asked-again', 'step.resubmitted', 'due-date.moved'].includes(entry.event.type)) periods.delete(dueAt);
  if (isScheduledReminder(entry)) periods.set(dueAt, { reminders: [entry.at], notices: [], dueDayAt: entry.at });
}

/** Each deadline that the step misses starts a new period, and so does the return of an approver who was away. */
function overduePeriods(
  { plan }: Case,
  entries: readonly StoredEntry[],
  returns: readonly number[],
): readonly Period[] {
  const periods = new Map<number, Period>();
  let dueAt = Number.POSITIVE_INFINITY;
  for (const entry of entries) {
    const { event, at, sequence } = entry;
    dueAt = dueAtIn(event) ?? dueAt;
    if (at < dueAt) {
      if (plan.direct) noteBeforeDueDate(periods, dueAt, entry);
      continue;
    }
    const since = Math.max(dueAt, ...returns.filter((each) => each <= at));
    const period = periods.get(since) ?? { reminders: [], notices: [] };
    periods.set(since, period);
    if (isScheduledReminder(entry)) period.reminders.push(at);
    if (event.type === 'step.reminders-ended') period.notices.push(sequence);
  }
  return [...periods.values()];
}
