import type { Temporal } from 'temporal-polyfill/implementation';
import type { Instant } from '../shared/brand';
import { remembered } from './remembered';

/** A time of day (`HH:MM`) on certain days of the week, numbered 1 (Monday) to 7 (Sunday). */
type WeeklyTime = { readonly at: string; readonly days: readonly number[] };

/** Calculates with local dates and times in a time zone. */
export type WallClock = {
  nextAfter(time: WeeklyTime, timeZone: string, after: Instant): Instant;
  /** The end of the day that `at` belongs to. */
  endOfDay(timeZone: string, at: Instant): Instant;
  /** The end of a date, `YYYY-MM-DD`. */
  endOfDate(timeZone: string, date: string): Instant;
  isTimeZone(name: string): boolean;
};

/** A week plus one day, because the time may already have passed on the first day. */
const DAYS_AHEAD = 8;
const MAX_INSTANTS = 2_000;

/** Loaded on demand, so that acknowledging a click doesn't wait for it. */
export async function loadWallClock(): Promise<WallClock> {
  const { Temporal } = await import('temporal-polyfill/implementation');
  const dayIn = (timeZone: string, at: Instant) =>
    Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone).toPlainDate();
  const endOf = (day: Temporal.PlainDate, timeZone: string) =>
    day.add({ days: 1 }).toZonedDateTime(timeZone).epochMilliseconds;
  return {
    nextAfter: (time, timeZone, after) => nextAfter(time, { timeZone, after, today: dayIn(timeZone, after) }),
    endOfDay: (timeZone, at) => endOf(dayIn(timeZone, at), timeZone),
    endOfDate: (timeZone, date) => endOf(Temporal.PlainDate.from(date), timeZone),
    isTimeZone: (name) => isTimeZone(Temporal, name),
  };
}

type SearchStart = { readonly timeZone: string; readonly after: Instant; readonly today: Temporal.PlainDate };

function nextAfter({ at, days }: WeeklyTime, { timeZone, after, today }: SearchStart): Instant {
  for (let ahead = 0; ahead < DAYS_AHEAD; ahead += 1) {
    const day = today.add({ days: ahead });
    if (!days.includes(day.dayOfWeek)) continue;
    const instant = instantOf(day, at, timeZone);
    if (instant > after) return instant;
  }
  throw new RangeError('a weekly time needs at least one day of the week');
}

/**
 * If the local time occurs twice, returns the earlier instant. If a clock change skips it, returns the moment of the
 * change.
 */
export const instantOf = remembered(findInstant, (day, time, timeZone) => `${day} ${time} ${timeZone}`, MAX_INSTANTS);

function findInstant(day: Temporal.PlainDate, time: string, timeZone: string): Instant {
  const wanted = day.toPlainDateTime(time);
  const resolved = wanted.toZonedDateTime(timeZone);
  if (resolved.toPlainDateTime().equals(wanted)) return resolved.epochMilliseconds;
  const clockChange = wanted.toZonedDateTime(timeZone, { disambiguation: 'earlier' }).getTimeZoneTransition('next');
  return (clockChange ?? resolved).epochMilliseconds;
}

/** Accepts only names from the time zone database. The library alone would also accept offsets and full dates. */
export function isTimeZone(library: typeof Temporal, name: string): boolean {
  if (!/^[A-Za-z][A-Za-z0-9_+/-]*$/.test(name)) return false;
  try {
    library.Instant.fromEpochMilliseconds(0).toZonedDateTimeISO(name);
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}
