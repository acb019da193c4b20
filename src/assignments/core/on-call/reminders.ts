import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import type { Zone } from '../../../base/time/zone';
import type {
  OnCallTurn,
  Schedule,
  ScheduleEvent,
  ScheduleNotice,
  Shift,
  TimeSpan,
} from '../../schema/schedule-schema';
import { andThen, type ScheduleChange, type ScheduleContext, type WorkingHours } from './command';
import type { CoverageSpan } from './coverage';
import { withNotices } from './notices';
import { LOOKAHEAD_DAYS } from './rotation';
import { contains, daysFrom, joinBy, overlap } from './spans';
import { isOnDuty, LONGEST_BREAK_MS, turnsIn } from './turns';

/**
 * Reminds people of an on-call turn (their shifts in a row) once, on the working day before it, or at once if they get
 * it later. The schedule's `knownTurns` need no reminder any more, because a message has named them.
 */

type Reminder = Extract<ScheduleNotice, { topic: 'shift-ahead' }>;

const LISTED_SHIFTS = 5;

/** Reminds each person of the turns that begin before their next working day is over, in one message. */
export function remindOfTurns(
  schedule: Schedule,
  context: ScheduleContext,
  coverage: readonly CoverageSpan[],
  zone: Zone,
): ScheduleChange {
  const { at, crew, hours } = context;
  // `hours` is optional because only a review looks it up. This runs only in a review.
  if (hours === undefined) return { next: schedule, events: [] };
  const turns = turnsIn(schedule, zone, coverage);
  const alreadyKnown = (schedule.knownTurns ?? []).flatMap(
    (stored) => turns.find((turn) => isSameTurn(stored, turn)) ?? [],
  );
  const running = turns.filter(({ from }) => from <= at);
  // `announceShift` tells the person on call, but not that they are a backup.
  // Only in format 2 and earlier (no longer written), `knownTurns` is missing. No running turn is announced then.
  const started =
    schedule.knownTurns === undefined ? running : running.filter((turn) => !hasBackupShift(turn, coverage));
  const knownTurns = new Set([...alreadyKnown, ...started]);
  const newTurns = turns.filter((turn) => !knownTurns.has(turn));

  let change: ScheduleChange = { next: schedule, events: [] };
  for (const [to, ownTurns] of Map.groupBy(newTurns, ({ person }) => person)) {
    const { announced, toSend } = dueAmong(ownTurns, schedule, outlookOf(to, hours, crew.absences.get(to) ?? [], at));
    for (const turn of [...announced, ...toSend]) knownTurns.add(turn);
    if (toSend[0] === undefined) continue;
    const span = { from: toSend[0].from, until: Math.max(...toSend.map(({ until }) => until)) };
    change = andThen(change, context, (next, { sequence: id }) => ({
      next: withNotices(next, [withShifts({ ...span, id, to, topic: 'shift-ahead' }, coverage)]),
      events: [{ type: 'reminder.sent', who: to }],
    }));
  }
  return { ...change, next: { ...change.next, knownTurns: [...knownTurns] } };
}

const hasBackupShift = (turn: OnCallTurn, coverage: readonly CoverageSpan[]): boolean =>
  coverage.some((span) => overlap(span, turn) && span.backups.includes(turn.person));

/** Splits the turns that are due for a reminder. The `announced` ones were just named in a message about a change. */
function dueAmong(
  turns: readonly OnCallTurn[],
  { announced = [] }: Schedule,
  { isAtWork, worksAt, dueBefore }: Outlook,
): { readonly announced: readonly OnCallTurn[]; readonly toSend: readonly OnCallTurn[] } {
  const isAnnounced = ({ person, from }: OnCallTurn): boolean =>
    announced.some((shift) => shift.person === person && contains(shift, from));
  const due = turns.filter(({ from }) => from < dueBefore);
  const unannounced = due.filter((turn) => !isAnnounced(turn));
  // A reminder waits for the person's working hours, unless the shift begins before them.
  const isTime = isAtWork || unannounced.some(({ from }) => from <= worksAt);
  return { announced: due.filter(isAnnounced), toSend: isTime ? unannounced : [] };
}

/**
 * Turns are computed from now on, so a turn's start moves while it runs: on Tuesday, Ana's week starts on Tuesday. It
 * is the same turn if it starts within the stored one, and has moved by less than the break that ends a turn. Each
 * review stores the new start. `series` tells a person's duties apart, such as two layers of the rotation.
 */
const isSameTurn = (stored: OnCallTurn, turn: OnCallTurn): boolean =>
  stored.person === turn.person &&
  stored.series === turn.series &&
  contains({ from: stored.from, until: Math.min(stored.until, stored.from + LONGEST_BREAK_MS) }, turn.from);

/**
 * `worksAt` is when the person is next in their working hours. `dueBefore` is the end of their next working day, which
 * skips the days that they're away for.
 */
type Outlook = { readonly isAtWork: boolean; readonly worksAt: Instant; readonly dueBefore: Instant };

function outlookOf(
  person: AccountId,
  { time, of: calendarOf }: WorkingHours,
  absences: readonly TimeSpan[],
  at: Instant,
): Outlook {
  const calendar = calendarOf(person);
  // Outside working hours, this adds one working minute and takes it off again, which gives their next start.
  const firstWorkingInstant = (from: Instant): Instant =>
    time.stopsAt(calendar, from) > from ? from : time.after(calendar, from, 1) - MINUTE_MS;
  const worksAt = firstWorkingInstant(at);
  let nextWorkdayAt = worksAt === at ? time.nextDay(calendar, at) : worksAt;
  for (const absence of absences.filter(({ from }) => from > at).toSorted((one, other) => one.from - other.from)) {
    // An absence can be endless.
    if (contains(absence, nextWorkdayAt))
      nextWorkdayAt = firstWorkingInstant(Math.min(absence.until, daysFrom(at, LOOKAHEAD_DAYS).until));
  }
  return { isAtWork: worksAt === at, worksAt, dueBefore: time.dayContaining(calendar, nextWorkdayAt).end };
}

/** Keeps each reminder true until its last shift ends. One that has no shift left is withdrawn. */
export function correctReminders(
  schedule: Schedule,
  { at }: ScheduleContext,
  coverage: readonly CoverageSpan[],
): ScheduleChange {
  const upcomingShiftsKey = ({ shifts }: Reminder): string =>
    shifts
      .filter(({ until = NEVER }) => until > at)
      .map(({ from, until, isBackup }) => [Math.max(from, at), until, isBackup])
      .join();
  const events: ScheduleEvent[] = [];
  const notices = schedule.notices.flatMap((notice): readonly ScheduleNotice[] => {
    if (notice.topic !== 'shift-ahead') return [notice];
    const corrected = withShifts(notice, coverage);
    if (upcomingShiftsKey(corrected) === upcomingShiftsKey(notice)) return [notice];
    events.push({ type: 'reminder.corrected', who: notice.to, id: notice.id });
    return corrected.shifts.length === 0 ? [] : [corrected];
  });
  return { next: { ...schedule, notices }, events };
}

/** Fills in the reminder's shifts. If there are too many to list, the reminder ends with the last listed one. */
function withShifts(reminder: Omit<Reminder, 'shifts'>, coverage: readonly CoverageSpan[]): Reminder {
  const { to } = reminder;
  const dutySpans = coverage.filter((span) => isOnDuty(span, to));
  const allShifts = joinBy(dutySpans, ({ person }) => person === to).filter((span) => overlap(span, reminder));
  const shifts = allShifts.slice(0, LISTED_SHIFTS).map(({ from, until, person }) => ({
    from: Math.max(from, reminder.from),
    // A shift that runs to the end of the computed coverage has no known end.
    until: until === coverage.at(-1)?.until ? undefined : until,
    isBackup: person !== to,
  }));
  const cutAt = allShifts.length > LISTED_SHIFTS ? shifts.at(-1)?.until : undefined;
  return cutAt === undefined ? { ...reminder, shifts } : { ...reminder, shifts, until: cutAt, hasMore: true };
}

/** Notes the shifts that a command's own messages name, because a reminder right after those would repeat them. */
export function withAnnounced({ next, events }: ScheduleChange, sequence: number): ScheduleChange {
  const changed = next.notices.flatMap((notice) => {
    if (notice.topic !== 'shifts-changed' || notice.id < sequence) return [];
    return notice.changes.flatMap(({ person, from, until }) => (person === notice.to ? [{ from, until, person }] : []));
  });
  const swapped = events.flatMap((event) =>
    event.type === 'swap.ended' ? next.overrides.filter(({ id }) => id === event.swap.id) : [],
  );
  const announced: readonly Shift[] = [...(next.announced ?? []), ...changed, ...swapped];
  return { next: announced.length === 0 ? next : { ...next, announced }, events };
}
