import { lastStartOf, lengthOf, lineOf, partOf, wallTimeOf } from '../../../base/shared/calendar-text';
import { DAY_MS } from '../../../base/shared/durations';
import { entryOf } from '../../../base/shared/parse';
import type { TimeSpan } from '../../schema/schedule-schema';
import type { Lines } from './normalize';

const PERIOD_DAYS = { HOURLY: 1 / 24, DAILY: 1, WEEKLY: 7, MONTHLY: 28, YEARLY: 365 };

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
  const days = entryOf(PERIOD_DAYS, part('FREQ') ?? '') ?? 1;
  const count = Number(part('COUNT')) || undefined;

  const start = wallTimeOf(lineOf(event, 'DTSTART'));
  const from = count === undefined ? Math.max(start, span.from - Math.max(0, lengthOf(event))) : start;
  const until = Math.min(span.until, lastStartOf(event) || span.until);
  const interval = Math.max(1, Number(part('INTERVAL')) || 1);
  const all = Math.ceil(Math.max(0, until - from) / (days * interval * DAY_MS)) + 2;

  const hasDateInEachPeriod = !/BY(MONTH|YEARDAY|WEEKNO|SETPOS)/.test(rule) && (days >= 7 || !rule.includes('BY'));
  const periods = hasDateInEachPeriod ? Math.min(all, (count ?? all) + 2) : all;
  return { periods, dates: periods * datesPerPeriod(rule, days) };
}

function datesPerPeriod(rule: string, days: number): number {
  const entries = (name: string): number => partOf(rule, name)?.split(',').length ?? 1;
  if (days < 1) return 1;
  if (days === 7) return entries('BYDAY') * entries('BYHOUR');
  if (days === 365 && rule.includes('BYMONTH=') && !/BY(YEARDAY|WEEKNO)/.test(rule))
    return 31 * entries('BYMONTH') * entries('BYHOUR');
  const triesEachDay = days > 1 && /BY(DAY|MONTH|YEARDAY|WEEKNO|SETPOS)/.test(rule);
  // The longest month has three days more than the shortest.
  return (triesEachDay ? days + 3 : 1) * entries('BYHOUR');
}
