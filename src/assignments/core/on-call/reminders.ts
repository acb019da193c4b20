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

type Reminder = Extract<ScheduleNotice, { topic: 'shift-ahead' }>;

const LISTED_SHIFTS = 5;

/** Notes the shifts that a command's own messages name, because a reminder right after those would repeat them. */
export function withAnnounced({ next, events }: ScheduleChange, sequence: number): ScheduleChange {
  const changed = next.notices.flatMap((notice) =>
    notice.topic === 'shifts-changed' && notice.id >= sequence
      ? notice.changes.flatMap(({ person, ...span }) => (person === notice.to ? [{ ...span, person }] : []))
      : [],
  );
  const swapped = events.flatMap((event) =>
    event.type === 'swap.ended' ? next.overrides.filter(({ id }) => id === event.swap.id) : [],
  );
  const announced: readonly Shift[] = [...(next.announced ?? []), ...changed, ...swapped];
  return { next: announced.length === 0 ? next : { ...next, announced }, events };
}

/** Reminds each person of the turns that begin before their next working day is over, in one message. */
export function remindOfTurns(
  schedule: Schedule,
  context: ScheduleContext,
  coverage: readonly CoverageSpan[],
  zone: Zone,
): ScheduleChange {
  const { at, crew, hours } = context;
  if (hours === undefined) return { next: schedule, events: [] };
  const turns = turnsIn(schedule, zone, coverage);
  const carried = (schedule.knownTurns ?? []).flatMap((known) => turns.find((turn) => continues(known, turn)) ?? []);
  const known = new Set([...carried, ...turns.filter(({ from }) => from <= at)]);
  const unknown = turns.filter((turn) => !known.has(turn));

  let change: ScheduleChange = { next: schedule, events: [] };
  for (const to of new Set(unknown.map(({ person }) => person))) {
    const { announced, toSend } = dueAmong(
      unknown.filter(({ person }) => person === to),
      schedule,
      outlookOf(to, hours, crew.absences.get(to) ?? [], at),
    );
    for (const turn of [...announced, ...toSend]) known.add(turn);
    if (toSend[0] === undefined) continue;
    const span = { from: toSend[0].from, until: Math.max(...toSend.map(({ until }) => until)) };
    change = andThen(change, context, (next, { sequence: id }) => ({
      next: withNotices(next, [withShifts({ ...span, id, to, topic: 'shift-ahead' }, coverage)]),
      events: [{ type: 'reminder.sent', who: to }],
    }));
  }
  return { ...change, next: { ...change.next, knownTurns: [...known] } };
}

function dueAmong(
  turns: readonly OnCallTurn[],
  { announced = [] }: Schedule,
  { isAtWork, worksAt, dueBefore }: Outlook,
): { readonly announced: readonly OnCallTurn[]; readonly toSend: readonly OnCallTurn[] } {
  const isAnnounced = ({ person, from }: OnCallTurn): boolean =>
    announced.some((shift) => shift.person === person && contains(shift, from));
  const due = turns.filter(({ from }) => from < dueBefore);
  const untold = due.filter((turn) => !isAnnounced(turn));
  // A late reminder waits for working hours too, unless the shift begins before them.
  const isTime = isAtWork || untold.some(({ from }) => from <= worksAt);
  return { announced: due.filter(isAnnounced), toSend: isTime ? untold : [] };
}

/** A turn's start moves on as its shifts pass. */
const continues = (known: OnCallTurn, turn: OnCallTurn): boolean =>
  known.person === turn.person &&
  known.series === turn.series &&
  contains({ from: known.from, until: Math.min(known.until, known.from + LONGEST_BREAK_MS) }, turn.from);

/**
 * `worksAt` is when the person is next in their working hours. `dueBefore` is the end of their next working day, which
 * skips the days that they're away for.
 */
type Outlook = { readonly isAtWork: boolean; readonly worksAt: Instant; readonly dueBefore: Instant };

function outlookOf(person: AccountId, { time, of }: WorkingHours, absences: readonly TimeSpan[], at: Instant): Outlook {
  const calendar = of(person);
  const workFrom = (from: Instant): Instant =>
    time.stopsAt(calendar, from) > from ? from : time.after(calendar, from, 1) - MINUTE_MS;
  const worksAt = workFrom(at);
  let next = worksAt === at ? time.nextDay(calendar, at) : worksAt;
  for (const absence of absences.filter(({ from }) => from > at).toSorted((one, other) => one.from - other.from)) {
    // An absence can be endless.
    if (contains(absence, next)) next = workFrom(Math.min(absence.until, daysFrom(at, LOOKAHEAD_DAYS).until));
  }
  return { isAtWork: worksAt === at, worksAt, dueBefore: time.dayContaining(calendar, next).end };
}

/** Keeps each reminder true until its last shift ends. One that has no shift left is withdrawn. */
export function correctReminders(
  schedule: Schedule,
  { at }: ScheduleContext,
  coverage: readonly CoverageSpan[],
): ScheduleChange {
  const toCome = ({ shifts }: Reminder): string =>
    shifts
      .filter(({ until = NEVER }) => until > at)
      .map(({ from, until, isBackup }) => [Math.max(from, at), until, isBackup])
      .join();
  const events: ScheduleEvent[] = [];
  const notices = schedule.notices.flatMap((notice): readonly ScheduleNotice[] => {
    if (notice.topic !== 'shift-ahead') return [notice];
    const present = withShifts(notice, coverage);
    if (toCome(present) === toCome(notice)) return [notice];
    events.push({ type: 'reminder.corrected', who: notice.to, id: notice.id });
    return present.shifts.length === 0 ? [] : [present];
  });
  return { next: { ...schedule, notices }, events };
}

/** A reminder ends with the last shift that it has room for. */
function withShifts(reminder: Omit<Reminder, 'shifts'>, coverage: readonly CoverageSpan[]): Reminder {
  const { to } = reminder;
  const own = coverage.filter((each) => isOnDuty(each, to));
  const all = joinBy(own, ({ person }) => person === to).filter((each) => overlap(each, reminder));
  const shifts = all.slice(0, LISTED_SHIFTS).map(({ from, until, person }) => ({
    from: Math.max(from, reminder.from),
    until: until === coverage.at(-1)?.until ? undefined : until,
    isBackup: person !== to,
  }));
  const cutAt = all.length > LISTED_SHIFTS ? shifts.at(-1)?.until : undefined;
  return cutAt === undefined ? { ...reminder, shifts } : { ...reminder, shifts, until: cutAt, hasMore: true };
}
