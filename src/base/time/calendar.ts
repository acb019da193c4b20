import type { Temporal } from 'temporal-polyfill/implementation';
import type { Instant } from '../shared/brand';
import { DAY_MS, MINUTE_MS } from '../shared/durations';
import { lazily } from '../shared/lazily';
import { endsNextDay } from './dates';
import { NEVER } from './instant';
import { instantOf, isTimeZone } from './wall-clock';

/**
 * If there are no working hours, every minute is working time. `day` is 1 (Monday) to 7; times are `HH:MM` in
 * `timeZone`. Hours that run past midnight belong to the day on which they begin, also for holidays.
 */
export type Calendar = {
  readonly timeZone: string;
  readonly hours: readonly { readonly day: number; readonly from: string; readonly to: string }[];
  /** `YYYY-MM-DD`. */
  readonly holidays: readonly string[];
};

export type WorkingTime = {
  /** Adds minutes of working time; negative minutes go back. */
  after(calendar: Calendar | undefined, from: Instant, minutes: number): Instant;
  /** Returns the working time in milliseconds, or 0 if `until` is not after `from`. */
  between(calendar: Calendar | undefined, from: Instant, until: Instant): number;
  /**
   * The end of the working period that contains `from`. Looks at most a week ahead. `NEVER` if there are no working
   * hours.
   */
  stopsAt(calendar: Calendar | undefined, from: Instant): Instant;
  /** When work begins on the next working day. If work never stops, that is 24 hours later. */
  nextDay(calendar: Calendar | undefined, from: Instant): Instant;
  /** The day that `at` belongs to. Days change at midnight, or at the end of a shift that runs past it. */
  dayContaining(calendar: Calendar, at: Instant): Span;
  isTimeZone(name: string): boolean;
};

/** Limits the search for a deadline in calendars with hardly any working time. */
const MAX_DAYS = 4_000;

const loadTemporal = lazily(() => import('temporal-polyfill/implementation'));

/** Loaded only when a deadline is computed, so that acknowledging a click doesn't wait for it. */
export async function loadWorkingTime(): Promise<WorkingTime> {
  const { Temporal } = await loadTemporal();
  const withLocalDate = ({ timeZone }: Calendar, from: Instant): Start => ({
    from,
    day: Temporal.Instant.fromEpochMilliseconds(from).toZonedDateTimeISO(timeZone).toPlainDate(),
  });
  return {
    after(calendar, from, minutes) {
      // Without working hours the search would never end, so use elapsed time.
      if (calendar === undefined || !hasHours(calendar)) return from + minutes * MINUTE_MS;
      return addWorkingMinutes(calendar, withLocalDate(calendar, from), minutes);
    },
    between(calendar, from, until) {
      if (until <= from) return 0;
      if (calendar === undefined || !hasHours(calendar)) return until - from;
      return workingMsUntil(calendar, withLocalDate(calendar, from), until);
    },
    stopsAt: (calendar, from) =>
      calendar === undefined || !hasHours(calendar) ? NEVER : endOfWork(calendar, withLocalDate(calendar, from)),
    nextDay(calendar, from) {
      if (calendar === undefined || !hasHours(calendar)) return from + DAY_MS;
      const today = withLocalDate(calendar, from);
      // Today lasts while work goes on without a break, for up to 24 hours. This covers a night shift that is entered
      // as two parts, such as 22:00 to 24:00 and 00:00 to 06:00.
      const shiftEnd = Math.min(endOfWork(calendar, today), from + DAY_MS);
      const dayEnd = Math.max(dayContaining(calendar, today).end, shiftEnd);
      const endOfFirstWorkingMinute = addWorkingMinutes(calendar, withLocalDate(calendar, dayEnd), 1);
      return endOfFirstWorkingMinute - MINUTE_MS;
    },
    dayContaining: (calendar, at) => dayContaining(calendar, withLocalDate(calendar, at)),
    isTimeZone: (name) => isTimeZone(Temporal, name),
  };
}

type Span = { readonly start: Instant; readonly end: Instant };
/** Where a calculation starts: an instant, and its date in the calendar's time zone. */
type Start = { readonly from: Instant; readonly day: Temporal.PlainDate };

/**
 * If the start is outside working hours, counting begins with the next working period. A deadline that falls exactly at
 * the end of a working day is not moved to the next morning.
 */
function addWorkingMinutes(calendar: Calendar, { from, day }: Start, minutes: number): Instant {
  const direction = minutes < 0 ? -1 : 1;
  let remainingMs = Math.abs(minutes) * MINUTE_MS;
  // Starts one day early, because working hours that end at midnight end on the following date.
  for (let days = -1; days < MAX_DAYS; days += 1) {
    for (const { start, end } of spansAhead(calendar, { from, day: day.add({ days: days * direction }) }, direction)) {
      if (remainingMs <= end - start) return direction === 1 ? start + remainingMs : end - remainingMs;
      remainingMs -= end - start;
    }
  }
  return from + direction * MAX_DAYS * DAY_MS;
}

/** Working hours that end at midnight continue if the next day's begin at midnight. */
function endOfWork(calendar: Calendar, { from, day }: Start): Instant {
  let end = from;
  for (let days = 0; days <= 7; days += 1) {
    const span = spansOf(calendar, day.add({ days })).find((hours) => hours.start <= end && end < hours.end);
    if (span === undefined) break;
    end = span.end;
  }
  return end;
}

function workingMsUntil(calendar: Calendar, { from, day }: Start, until: Instant): number {
  // A day may have only 23 hours.
  const length = Math.min(MAX_DAYS, Math.ceil((until - from) / (23 * 60 * MINUTE_MS)) + 1);
  return Array.from({ length }, (_, days) => spansOf(calendar, day.add({ days })))
    .flat()
    .reduce((sum, { start, end }) => sum + Math.max(0, Math.min(end, until) - Math.max(start, from)), 0);
}

const hasHours = ({ hours }: Calendar) => hours.length > 0;

function dayContaining(calendar: Calendar, { from, day }: Start): Span {
  function dayStart(daysFromToday: number): Instant {
    const date = day.add({ days: daysFromToday });
    const lastNightShiftEnd = nightShiftEndsOn(calendar, date).sort().at(-1);
    return endAt(date, lastNightShiftEnd ?? '00:00', calendar.timeZone);
  }
  const todayStart = dayStart(0);
  const belongsToYesterday = from < todayStart;
  return belongsToYesterday ? { start: dayStart(-1), end: todayStart } : { start: todayStart, end: dayStart(1) };
}

const hoursBeginningOn = ({ hours, holidays }: Calendar, day: Temporal.PlainDate): Calendar['hours'] =>
  hours.filter((shift) => shift.day === day.dayOfWeek && !holidays.includes(day.toString()));

/** The times at which shifts from the day before end. Date arithmetic is slow, so it is skipped without night shifts. */
function nightShiftEndsOn(calendar: Calendar, day: Temporal.PlainDate): string[] {
  if (!calendar.hours.some(endsNextDay)) return [];
  const shiftsOfDayBefore = hoursBeginningOn(calendar, day.subtract({ days: 1 }));
  return shiftsOfDayBefore.filter(endsNextDay).map(({ to }) => to);
}

/** Returns the working time left on a day, starting at `from` and going in the given direction. */
function spansAhead(calendar: Calendar, { from, day }: Start, direction: 1 | -1): readonly Span[] {
  const spans = spansOf(calendar, day);
  if (direction === 1) {
    const laterSpans = spans.filter(({ end }) => end >= from);
    return laterSpans.map(({ start, end }) => ({ start: Math.max(start, from), end }));
  }
  const earlierSpans = spans.filter(({ start }) => start <= from);
  return earlierSpans.map(({ start, end }) => ({ start, end: Math.min(end, from) })).reverse();
}

/**
 * Returns a date's working hours in ascending order, without overlaps. Lengths are elapsed time: a day may have 23 or 25
 * hours.
 */
function spansOf(calendar: Calendar, day: Temporal.PlainDate): readonly Span[] {
  const { timeZone } = calendar;
  return [
    ...nightShiftEndsOn(calendar, day).map((to) => ({ from: '00:00', to })),
    ...hoursBeginningOn(calendar, day).map((shift) => (endsNextDay(shift) ? { ...shift, to: '24:00' } : shift)),
  ]
    .map(({ from, to }): Span => ({ start: instantOf(day, from, timeZone), end: endAt(day, to, timeZone) }))
    .filter(({ start, end }) => start < end)
    .sort((a, b) => a.start - b.start)
    .reduce<readonly Span[]>(appendOrMerge, []);
}

const endAt = (day: Temporal.PlainDate, time: string, timeZone: string): Instant =>
  time === '24:00' ? instantOf(day.add({ days: 1 }), '00:00', timeZone) : instantOf(day, time, timeZone);

function appendOrMerge(spans: readonly Span[], next: Span): readonly Span[] {
  const last = spans.at(-1);
  if (last === undefined || last.end < next.start) return [...spans, next];
  return [...spans.slice(0, -1), { start: last.start, end: Math.max(last.end, next.end) }];
}
