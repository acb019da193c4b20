import { Temporal } from 'temporal-polyfill/implementation';
import type { Instant } from '../shared/brand';
import { err, ok, type Result } from '../shared/result';
import { aYearLater, hasWrongWeekday, NO_WEEKDAY, readingsOf, splitWeekday, typedDay, typedWeekday } from './typed-day';
import { addTypedDuration } from './typed-duration';
import { instantOf, isTimeZone } from './wall-clock';

/**
 * Reads the period for which a person says that they are away. Text with two possible meanings is refused with a
 * `PeriodProblem`, so that Baton can ask instead of guessing.
 */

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
/** `friday at 2pm`, or only `2pm`. */
const TIME_LAST = new RegExp(`^(?:(?<day>.+?),? )??(?:at )?(?<time>${TIME})$`);
/** `at 2pm on friday`. */
const TIME_FIRST = new RegExp(`^(?:at )?(?<time>${TIME}) (?:on )?(?<day>.+)$`);
/** An optional start, a connecting word, and an end: `from monday until friday`, or `for 2 hours`. */
const RANGE =
  /^(?:(?:from |starting |on )?(?<start>.+?) )??(?<word>until|till|til|to|-|–|through|thru|for) (?<end>.+)$/;
/** The last period of `p.m.` doesn't count. */
const FINAL_PUNCTUATION = /(?<![ap]\.m)[.!]$/;

/**
 * Reads a period that a person typed in lowercase, such as `for 1 hour`, `until 14:00` or `from monday until friday`.
 * `until` excludes the named day, and `through` includes it. `friday` and `on friday` mean that whole day. An unknown
 * time zone falls back to UTC.
 */
export function readTypedPeriod(typed: string, timeZone: string, at: Instant): ParseResult<TypedPeriod> {
  const now = zoned(at, timeZone);
  const period = parsePeriod(typed, now);
  if (!period.ok || period.value.until > at) return period;

  // A period that is already over is refused here only if the person may have meant next year.
  const hasDateWithoutYear = aYearLater(typed, now.toPlainDate()) !== typed;
  if (!hasDateWithoutYear) return period;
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

function parsePeriod(typed: string, now: Zoned): ParseResult<TypedPeriod> {
  const text = expandShortForms(typed.replace(FINAL_PUNCTUATION, ''));
  const { start = 'now', word, end } = RANGE.exec(text)?.groups ?? {};
  return word === undefined || end === undefined ? parseDurationOrDay(text, now) : parseRange(start, word, end, now);
}

function parseRange(start: string, word: string, end: string, now: Zoned): ParseResult<TypedPeriod> {
  const from = start === 'now' ? ok(now) : parseMoment(start, now);
  if (!from.ok) return from;
  if (typedWeekday(start) === now.dayOfWeek) return err('which-week');

  // A period can't begin in the past. But in `from dec 1 for 2 weeks`, the two weeks count from that past day.
  const begin = isBefore(now, from.value) ? from.value : now;
  const startsBeforeToday = isBefore(from.value, now.startOfDay());
  const endCountsFrom = word === 'for' && startsBeforeToday ? from.value : begin;
  const until = parseEnd(word, end, endCountsFrom, now);
  if (!until.ok) return until;

  // Typed on December 5, 2026, `from dec 1 until dec 10 2027` starts in 2027 too.
  const startNextYear = from.value.add({ years: 1 });
  const startHasYear = /\d{4}/.test(start);
  const meansNextYear = startsBeforeToday && !startHasYear && isBefore(startNextYear, until.value);
  return ok(toPeriod(meansNextYear ? startNextYear : begin, until.value, now));
}

/** Expands the short forms, so that `RANGE` can parse them all. */
const expandShortForms = (text: string): string =>
  text
    .replace(/^(?:(?:on )?today|(?:for )?(?:the )?rest of (?:the day|today)|for (?:today|the day))$/, 'through today')
    // `9am-5pm` becomes `9am - 5pm`.
    .replace(/(\d:\d\d|[ap]m)[-–](?=\d)/, '$1 - ')
    // `on friday from 9am to 5pm` becomes `friday 9am to 5pm`.
    .replace(/^(?:on )?(.+?) from (.+?) (?=until|till|to|for|-)/, '$1 $2 ');

/** Accepts a duration from now, such as `2 hours`, or one whole day, such as `on friday`. */
function parseDurationOrDay(text: string, now: Zoned): ParseResult<TypedPeriod> {
  const [, word, rest = text] = /^(on|from|starting) (.+)$/.exec(text) ?? [];
  const durationEnd = addTypedDuration(now, text);
  if (durationEnd.ok) return ok(toPeriod(now, durationEnd.value, now));
  const moment = parseMoment(rest, now);
  if (!moment.ok) return moment;
  if (word === 'from' || word === 'starting') return err('no-end');
  if (!isWholeDay(rest)) return err(word === undefined ? 'start-or-end' : 'no-end');
  if (typedWeekday(rest) === now.dayOfWeek) return err('which-week');
  return ok(toPeriod(moment.value, nextMidnight(moment.value), now));
}

function parseEnd(word: string, text: string, begin: Zoned, now: Zoned): ParseResult<Zoned> {
  if (word === 'for') return addTypedDuration(begin, text);
  const moment = parseMoment(text, now, begin);
  if (!moment.ok || !isWholeDay(text)) return moment;

  // The end is a day without a time, so the word decides whether that day is part of the period.
  const excludesDay = ['until', 'till', 'til'].includes(word);
  if (excludesDay) return moment;
  const includesDay = ['through', 'thru'].includes(word);
  if (!includesDay) return err('last-day-or-back');
  return typedWeekday(text) === begin.dayOfWeek ? err('which-week') : ok(nextMidnight(moment.value));
}

/** Reads a day, a time, or both. Refuses a time that has a second reading. */
function parseMoment(text: string, now: Zoned, base = now): ParseResult<Zoned> {
  const moment = firstReadingOf(text, now, base);
  const { day = '', time } = splitDayAndTime(text);
  if (!moment.ok || time === undefined) return moment;

  const mayMeanAfternoon = /^[1-5]:\d\d$/.test(time);
  if (mayMeanAfternoon) return err('am-or-pm');

  // On a Friday morning, `friday 3pm` is read as next week's, but may mean today.
  const fitsWeekEarlier = isBefore(base, moment.value.subtract({ weeks: 1 }));
  if (typedWeekday(day) !== NO_WEEKDAY && fitsWeekEarlier) return err('which-week');

  const lastOccurrence = moment.value.toPlainDateTime().toZonedDateTime(now.timeZoneId, { disambiguation: 'later' });
  return lastOccurrence.equals(moment.value) ? moment : err('repeated-time');
}

/** Weekdays, dates without a year and times without a day are relative to `base`. */
function firstReadingOf(text: string, now: Zoned, base: Zoned): ParseResult<Zoned> {
  const { day, time } = splitDayAndTime(text);
  const date = day === undefined ? base.toPlainDate() : typedDay(day, now.toPlainDate(), base.toPlainDate());
  if (date === undefined) return err(diagnoseDay(day ?? '', base.toPlainDate()));
  const clock = time === undefined ? '00:00' : parseClockTime(time);
  if (clock === undefined) return err('unreadable');
  const instant =
    clock === '24:00'
      ? instantOf(date.add({ days: 1 }), '00:00', now.timeZoneId)
      : instantOf(date, clock, now.timeZoneId);
  if (day === undefined && instant <= base.epochMilliseconds) return err('time-passed');
  return ok(Temporal.Instant.fromEpochMilliseconds(instant).toZonedDateTimeISO(now.timeZoneId));
}

const splitDayAndTime = (text: string): { day?: string; time?: string } =>
  (TIME_LAST.exec(text) ?? TIME_FIRST.exec(text))?.groups ?? { day: text };

const isWholeDay = (text: string): boolean => splitDayAndTime(text).time === undefined;

function diagnoseDay(day: string, base: Temporal.PlainDate): PeriodProblem {
  if (hasWrongWeekday(day, base)) return 'wrong-weekday';
  if (day.startsWith('next ')) return 'unclear-day';
  const isNumericDate = /^\d\d?[/.-]\d\d?([/.-]\d*)?$/.test(splitWeekday(day).rest);
  if (isNumericDate) return 'unclear-day';
  const endsInBareHour = /(^| )\d\d?$/.test(day);
  return endsInBareHour ? 'unclear-time' : 'unreadable';
}

/** Returns `HH:MM`. Midnight is the end of its day. */
function parseClockTime(time: string): string | undefined {
  if (time === 'noon') return '12:00';
  if (time === 'midnight' || time === '24:00') return '24:00';
  const [, typed, minutes = '00', amOrPm] = /^(\d+)(?:[:.](\d\d))? ?([ap])?/.exec(time) ?? [];
  const hour = Number(typed);
  if (Number(minutes) > 59 || hour > (amOrPm === undefined ? 23 : 12)) return undefined;
  const afternoonOffset = amOrPm === 'p' ? 12 : 0;
  const hourOfDay = amOrPm === undefined ? hour : (hour % 12) + afternoonOffset;
  return `${String(hourOfDay).padStart(2, '0')}:${minutes}`;
}

const isBefore = (moment: Zoned, limit: Zoned): boolean => moment.epochMilliseconds < limit.epochMilliseconds;

const isMidnight = (moment: Zoned): boolean => moment.equals(moment.startOfDay());

const nextMidnight = (moment: Zoned): Zoned => moment.add({ days: 1 }).startOfDay();

const toPeriod = (begin: Zoned, end: Zoned, now: Zoned): TypedPeriod => ({
  from: isBefore(now, begin) ? begin.epochMilliseconds : undefined,
  until: end.epochMilliseconds,
  endsMidDay: isMidnight(end) ? undefined : true,
});
