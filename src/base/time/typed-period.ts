import { Temporal } from 'temporal-polyfill';
import type { Instant } from '../shared/brand';
import { err, ok, type Result } from '../shared/result';
import { aYearLater, hasWrongWeekday, readingsOf, splitWeekday, typedDay, typedWeekday } from './typed-day';
import { instantOf, isTimeZone } from './wall-clock';

/** `from` is missing for a period that begins now. `endsMidDay` is set unless the period ends at midnight. */
export type TypedPeriod = { readonly from?: Instant; readonly until: Instant; readonly endsMidDay?: true };

export type PeriodProblem =
  | 'unreadable'
  /** A time without a preposition, which can be the start or the end. */
  | 'start-or-end'
  /** An ambiguous day, such as `next friday` or `10/11`. */
  | 'unclear-day'
  /** A weekday with a date that falls on another one. */
  | 'wrong-weekday'
  /** An hour without minutes, `am` or `pm`. */
  | 'unclear-time'
  /** Today's weekday, where both today and next week make sense. */
  | 'which-week'
  /** A day after `to` or a dash, which can be the last day away or the first day back. */
  | 'last-day-or-back'
  /** A time such as `2:30`, which is at night on a 24-hour clock. */
  | 'am-or-pm'
  /** A time in the hour that repeats when the clocks go back. */
  | 'repeated-time'
  | 'no-end'
  /** The period ends on a date without a year that has recently passed. */
  | 'day-passed'
  /** The time was given without a day, and has already passed on the implied day. */
  | 'time-passed';

type ParseResult<T> = Result<T, PeriodProblem>;
type Zoned = Temporal.ZonedDateTime;

const TIME = String.raw`\d\d?(?:[:.]\d\d)? ?[ap]\.?m\.?|\d\d?:\d\d|noon|midnight`;
const TIME_LAST = new RegExp(`^(?:(?<day>.+?),? )??(?:at )?(?<time>${TIME})$`);
const TIME_FIRST = new RegExp(`^(?:at )?(?<time>${TIME}) (?:on )?(?<day>.+)$`);
const RANGE =
  /^(?:(?:from |starting |on )?(?<start>.+?) )??(?<word>until|till|til|to|-|–|through|thru|for) (?<end>.+)$/;
const AMOUNT = /(\d{1,4}(?:\.\d\d?)?) ?(m(?:ins?|inutes?)?|h(?:rs?|ours?)?|d(?:ays?)?|w(?:eeks?)?)(?![a-z])/g;
const NUMBERS = 'one two three four five six seven eight nine ten'.split(' ');
const MINUTES_IN: Record<string, number> = { m: 1, h: 60, d: 1_440, w: 10_080 };

/**
 * Reads a period that a person typed in lowercase, such as `for 1 hour`, `until 14:00` or `from monday until friday`.
 * `until` excludes the named day, and `through` includes it. `friday` and `on friday` mean that whole day. An unknown
 * time zone falls back to UTC.
 */
export function readTypedPeriod(typed: string, timeZone: string, at: Instant): ParseResult<TypedPeriod> {
  const now = zoned(at, timeZone);
  const period = periodOf(typed, now);
  if (!period.ok || period.value.until > at || aYearLater(typed, now.toPlainDate()) === typed) return period;
  // `through` yesterday ends when `until` today does, but only the first names a day that has passed.
  const endsToday = period.value.until >= now.startOfDay().epochMilliseconds && /\b(until|till?) /.test(typed);
  return endsToday ? period : err('day-passed');
}

/** Returns what a person may have meant by a period that was refused, in words that can be read in only one way. */
export function suggestPeriods(typed: string, timeZone: string, at: Instant): readonly string[] {
  const today = zoned(at, timeZone).toPlainDate();
  const period = readTypedPeriod(typed, timeZone, at);
  const hasPassed = !period.ok && period.error === 'day-passed';
  const texts = hasPassed ? [aYearLater(typed, today)] : readingsOf(typed, today);
  return [...new Set(texts)].filter((text) => {
    const read = readTypedPeriod(text, timeZone, at);
    return read.ok && read.value.until > (read.value.from ?? at);
  });
}

const zoned = (at: Instant, timeZone: string): Zoned =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(isTimeZone(Temporal, timeZone) ? timeZone : 'UTC');

function periodOf(typed: string, now: Zoned): ParseResult<TypedPeriod> {
  const text = withBothEnds(typed.replace(/(?<![ap]\.m)[.!]$/, ''));
  const { start = 'now', word, end } = RANGE.exec(text)?.groups ?? {};
  return word === undefined || end === undefined ? withoutRange(text, now) : rangeOf(start, word, end, now);
}

function rangeOf(start: string, word: string, end: string, now: Zoned): ParseResult<TypedPeriod> {
  const from = start === 'now' ? ok(now) : momentOf(start, now);
  if (!from.ok) return from;
  if (typedWeekday(start) === now.dayOfWeek) return err('which-week');
  const begin = from.value.epochMilliseconds > now.epochMilliseconds ? from.value : now;
  const hasBegunEarlier = from.value.epochMilliseconds < now.startOfDay().epochMilliseconds;
  const until = endOf(word, end, word === 'for' && hasBegunEarlier ? from.value : begin, now);
  if (!until.ok) return until;
  // In `from dec 1 until dec 10 2027`, the year also applies to the start.
  const nextYear = from.value.add({ years: 1 });
  const isNextYear =
    hasBegunEarlier && !/\d{4}/.test(start) && nextYear.epochMilliseconds < until.value.epochMilliseconds;
  return ok(toPeriod(isNextYear ? nextYear : begin, until.value, now));
}

/** Expands the short forms, so that a single pattern can parse them all. */
const withBothEnds = (text: string): string =>
  text
    .replace(/^(?:(?:on )?today|(?:for )?(?:the )?rest of (?:the day|today)|for (?:today|the day))$/, 'through today')
    .replace(/(\d:\d\d|[ap]m)[-–](?=\d)/, '$1 - ')
    .replace(/^(?:on )?(.+?) from (.+?) (?=until|till|to|for|-)/, '$1 $2 ');

function withoutRange(text: string, now: Zoned): ParseResult<TypedPeriod> {
  const [, word, rest = text] = /^(on|from|starting) (.+)$/.exec(text) ?? [];
  const length = after(now, text);
  if (length.ok) return ok(toPeriod(now, length.value, now));
  const moment = momentOf(rest, now);
  if (!moment.ok) return moment;
  if (word === 'from' || word === 'starting') return err('no-end');
  if (!isWholeDay(rest)) return err(word === undefined ? 'start-or-end' : 'no-end');
  if (typedWeekday(rest) === now.dayOfWeek) return err('which-week');
  return ok(toPeriod(moment.value, nextMidnight(moment.value), now));
}

function endOf(word: string, text: string, begin: Zoned, now: Zoned): ParseResult<Zoned> {
  if (word === 'for') return after(begin, text);
  const moment = momentOf(text, now, begin);
  if (!moment.ok || !isWholeDay(text) || ['until', 'till', 'til'].includes(word)) return moment;
  if (!word.startsWith('thr')) return err('last-day-or-back');
  return typedWeekday(text) === begin.dayOfWeek ? err('which-week') : ok(nextMidnight(moment.value));
}

/** Refuses a time that has a second reading. */
function momentOf(text: string, now: Zoned, base = now): ParseResult<Zoned> {
  const moment = firstReadingOf(text, now, base);
  const { day = '', time } = partsOf(text);
  if (!moment.ok || time === undefined) return moment;
  if (/^[1-5]:\d\d$/.test(time)) return err('am-or-pm');
  const isAheadWeekBefore = moment.value.subtract({ weeks: 1 }).epochMilliseconds > base.epochMilliseconds;
  if (typedWeekday(day) !== 0 && isAheadWeekBefore) return err('which-week');
  const later = moment.value.toPlainDateTime().toZonedDateTime(now.timeZoneId, { disambiguation: 'later' });
  return later.equals(moment.value) ? moment : err('repeated-time');
}

/** Weekdays, dates without a year and times without a day are relative to `base`. */
function firstReadingOf(text: string, now: Zoned, base: Zoned): ParseResult<Zoned> {
  const { day, time } = partsOf(text);
  const date = day === undefined ? base.toPlainDate() : typedDay(day, now.toPlainDate(), base.toPlainDate());
  if (date === undefined) return err(problemWith(day ?? '', base.toPlainDate()));
  const clock = time === undefined ? '00:00' : clockTimeOf(time);
  if (clock === undefined) return err('unreadable');
  const instant =
    clock === '24:00'
      ? instantOf(date.add({ days: 1 }), '00:00', now.timeZoneId)
      : instantOf(date, clock, now.timeZoneId);
  if (day === undefined && instant <= base.epochMilliseconds) return err('time-passed');
  return ok(Temporal.Instant.fromEpochMilliseconds(instant).toZonedDateTimeISO(now.timeZoneId));
}

const partsOf = (text: string): { day?: string; time?: string } =>
  (TIME_LAST.exec(text) ?? TIME_FIRST.exec(text))?.groups ?? { day: text };

const isWholeDay = (text: string): boolean => partsOf(text).time === undefined;

function problemWith(day: string, base: Temporal.PlainDate): PeriodProblem {
  if (hasWrongWeekday(day, base)) return 'wrong-weekday';
  if (day.startsWith('next ') || /^\d\d?[/.-]\d\d?([/.-]\d*)?$/.test(splitWeekday(day).rest)) return 'unclear-day';
  return /(^| )\d\d?$/.test(day) ? 'unclear-time' : 'unreadable';
}

/** Returns `HH:MM`. Midnight is the end of its day. */
function clockTimeOf(time: string): string | undefined {
  if (time === 'noon') return '12:00';
  if (time === 'midnight' || time === '24:00') return '24:00';
  const [, typed, minutes = '00', half] = /^(\d+)(?:[:.](\d\d))? ?([ap])?/.exec(time) ?? [];
  const hour = Number(typed);
  if (Number(minutes) > 59 || hour > (half === undefined ? 23 : 12)) return undefined;
  const ofDay = half === undefined ? hour : (hour % 12) + (half === 'p' ? 12 : 0);
  return `${String(ofDay).padStart(2, '0')}:${minutes}`;
}

/** Adding whole days preserves the time of day across daylight saving changes. */
function after(begin: Zoned, typed: string): ParseResult<Zoned> {
  const text = typed
    .replace('half an hour', '30 minutes')
    .replace(/^an? /, '1 ')
    .replace(/^[a-z]+/, (word) => String(NUMBERS.indexOf(word) + 1 || word));
  const minutes = [...text.matchAll(AMOUNT)].reduce(
    (sum, [, amount, unit = '']) => sum + Number(amount) * (MINUTES_IN[unit.charAt(0)] ?? 0),
    0,
  );
  if (minutes < 1 || !/^(?:and|[ ,])*$/.test(text.replace(AMOUNT, ''))) return err('unreadable');
  const days = /\d ?[dw]/.test(text) ? Math.floor(minutes / 1_440) : 0;
  return ok(begin.add({ days, minutes: Math.round(minutes - days * 1_440) }));
}

const isMidnight = (moment: Zoned): boolean => moment.equals(moment.startOfDay());

const nextMidnight = (moment: Zoned): Zoned => moment.add({ days: 1 }).startOfDay();

const toPeriod = (begin: Zoned, end: Zoned, now: Zoned): TypedPeriod => ({
  from: begin.epochMilliseconds > now.epochMilliseconds ? begin.epochMilliseconds : undefined,
  until: end.epochMilliseconds,
  endsMidDay: isMidnight(end) ? undefined : true,
});
