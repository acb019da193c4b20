import type { Duty, Rota } from '../../../../src/assignments/core/on-call/rotation';
import type { AccountId, Instant } from '../../../../src/base/shared/brand';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../src/base/shared/durations';
import type { Calendar, WorkingTime } from '../../../../src/base/time/calendar';
import { NEVER } from '../../../../src/base/time/instant';

/** Office hours and a weekly rotation in UTC. Real time zones would take most of the walk's time. */

export const MONDAY: Instant = Date.UTC(2027, 1, 1);
const WEEK_MS = 7 * DAY_MS;
const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];

const midnightBefore = (at: Instant): Instant => at - (at % DAY_MS);
const weekdayOf = (at: Instant): number => Math.floor((at - MONDAY) / DAY_MS) % 7;

export const describeTime = (at: Instant): string =>
  `${DAYS[weekdayOf(at)]} ${new Date(at).toISOString().slice(11, 19)}`;

export const OFFICE_HOURS: Calendar = {
  timeZone: 'UTC',
  hours: [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' })),
  holidays: [],
};

/** What is left of the current working day, or else the next one. */
function workFrom(at: Instant): { start: Instant; end: Instant } {
  const midnight = midnightBefore(at);
  const end = midnight + 17 * HOUR_MS;
  if (weekdayOf(at) > 4 || at >= end) return workFrom(midnight + DAY_MS);
  return { start: Math.max(at, midnight + 9 * HOUR_MS), end };
}

export const isOfficeOpen = (at: Instant): boolean => workFrom(at).start === at;

/** When the office next opens or closes. */
export const nextOfficeChangeAfter = (at: Instant): Instant => workFrom(at)[isOfficeOpen(at) ? 'end' : 'start'];

function addWork(from: Instant, ms: number): Instant {
  const { start, end } = workFrom(from);
  return ms <= end - start ? start + ms : addWork(end, ms - (end - start));
}

function workBetween(from: Instant, until: Instant): number {
  const { start, end } = workFrom(from);
  return until <= start ? 0 : Math.min(end, until) - start + workBetween(end, until);
}

export const workingTime: WorkingTime = {
  after: (hours, from, minutes) => (hours ? addWork(from, minutes * MINUTE_MS) : from + minutes * MINUTE_MS),
  between: (hours, from, until) => (hours ? workBetween(from, until) : Math.max(0, until - from)),
  stopsAt(hours, from) {
    if (hours === undefined) return NEVER;
    return isOfficeOpen(from) ? workFrom(from).end : from;
  },
  nextDay: (hours, from) => (hours ? workFrom(midnightBefore(from) + DAY_MS).start : from + DAY_MS),
  dayContaining: (_, at) => ({ start: midnightBefore(at), end: midnightBefore(at) + DAY_MS }),
  isTimeZone: () => true,
};

export type RotationKind = 'one layer' | 'with a backup' | 'from 8:00 to 20:00';

/** Turns change on Mondays at 8:00. The first person has the week of `MONDAY`. */
export function rotaOf(people: readonly AccountId[], kind: RotationKind): Rota {
  const firstTurnAt = MONDAY + 8 * HOUR_MS;

  function dutyAt(from: Instant): Duty {
    const week = Math.floor((from - firstTurnAt) / WEEK_MS);
    const layers = kind === 'with a backup' ? [week, week + 1] : [week];
    const onCall = layers.flatMap((turn) => people.at(turn % people.length) ?? []);
    if (kind !== 'from 8:00 to 20:00') return { from, until: firstTurnAt + (week + 1) * WEEK_MS, people: onCall };
    const halfDays = Math.floor((from - firstTurnAt) / (12 * HOUR_MS));
    return { from, until: firstTurnAt + (halfDays + 1) * 12 * HOUR_MS, people: halfDays % 2 === 0 ? onCall : [] };
  }

  return {
    timeZone: 'UTC',
    at: dutyAt,
    // Routing only asks whose turns come next, so one duty of each coming week is enough.
    duties({ from }) {
      const nextTurnAt = from + WEEK_MS - ((from - firstTurnAt) % WEEK_MS);
      const current = dutyAt(from);
      const first = current.people.length > 0 ? current : dutyAt(current.until);
      return [first, ...people.map((_, weeks) => dutyAt(nextTurnAt + weeks * WEEK_MS))];
    },
    gaps: () => [],
  };
}
