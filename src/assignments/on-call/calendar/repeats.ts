import { DAY_MS } from '../../../base/shared/durations';
import { entryOf } from '../../../base/shared/parse';
import { lastStartOf, lengthOf, lineOf, partOf, wallTimeOf } from '../../../base/shared/text/calendar-text';
import type { TimeSpan } from '../../schema/schedule-schema';
import type { Lines } from './normalize';

/**
 * Estimates how much work the library, node-ical, has with a repeat rule such as `RRULE:FREQ=WEEKLY;BYDAY=MO,TU`, so
 * that a costly event can be refused before it is expanded into its dates.
 */

/** The shortest length of each frequency's period. */
const PERIOD_DAYS = { HOURLY: 1 / 24, DAILY: 1, WEEKLY: 7, MONTHLY: 28, YEARLY: 365 };
const LONGEST_MONTH_DAYS = 31;
/** Allows for a partial period at each end. */
const SPARE_PERIODS = 2;

/** `periods` are the hours, days, weeks, months or years that the library visits, and `dates` the times that it tries. */
export type Effort = { readonly periods: number; readonly dates: number };

/**
 * The worst-case cost of expanding an event over `span`. The library can't be interrupted, so this is checked before
 * each event. A rule with a count is expanded from its first date.
 */
export function effortOf(event: Lines, span: TimeSpan): Effort {
  const rule = lineOf(event, 'RRULE')?.toUpperCase();
  if (rule === undefined) return { periods: 1, dates: 1 };
  const part = (name: string): string | undefined => partOf(rule, name);
  const periodDays = entryOf(PERIOD_DAYS, part('FREQ') ?? '') ?? 1;
  const count = Number(part('COUNT')) || undefined;

  const start = wallTimeOf(lineOf(event, 'DTSTART'));
  const from = count === undefined ? Math.max(start, span.from - Math.max(0, lengthOf(event))) : start;
  const until = Math.min(span.until, lastStartOf(event) || span.until);
  const interval = Math.max(1, Number(part('INTERVAL')) || 1);
  const periodsInSpan = Math.ceil(Math.max(0, until - from) / (periodDays * interval * DAY_MS)) + SPARE_PERIODS;

  // `COUNT=10` ends after ten periods only if each has a date. A filter such as `BYMONTH` can leave periods empty.
  const hasDateInEachPeriod =
    !/BY(MONTH|YEARDAY|WEEKNO|SETPOS)/.test(rule) && (periodDays >= PERIOD_DAYS.WEEKLY || !rule.includes('BY'));
  const periods = hasDateInEachPeriod
    ? Math.min(periodsInSpan, (count ?? periodsInSpan) + SPARE_PERIODS)
    : periodsInSpan;
  return { periods, dates: periods * datesPerPeriod(rule, periodDays) };
}

function datesPerPeriod(rule: string, periodDays: number): number {
  const valueCount = (name: string): number => partOf(rule, name)?.split(',').length ?? 1;
  if (periodDays === PERIOD_DAYS.HOURLY) return 1;
  if (periodDays === PERIOD_DAYS.WEEKLY) return valueCount('BYDAY') * valueCount('BYHOUR');
  const isLimitedToMonths = rule.includes('BYMONTH=') && !/BY(YEARDAY|WEEKNO)/.test(rule);
  if (periodDays === PERIOD_DAYS.YEARLY && isLimitedToMonths)
    return LONGEST_MONTH_DAYS * valueCount('BYMONTH') * valueCount('BYHOUR');
  const triesEachDay = periodDays > PERIOD_DAYS.DAILY && /BY(DAY|MONTH|YEARDAY|WEEKNO|SETPOS)/.test(rule);
  // The longest month has three days more than the shortest.
  return (triesEachDay ? periodDays + 3 : 1) * valueCount('BYHOUR');
}
