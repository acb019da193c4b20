import { Temporal } from 'temporal-polyfill';

const WEEKDAYS = 'monday tuesday wednesday thursday friday saturday sunday'.split(' ');
const MONTHS = 'january february march april may june july august september october november december'.split(' ');

/** Dates such as 10/11 are not supported, because they mean different days in different countries. */
const DATES = [
  /^(?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)$/,
  /^(?<day>\d\d?)(?:st|nd|rd|th|\.)? (?<month>[a-z]+)(?:,? (?<year>\d{4}))?$/,
  /^(?<month>[a-z]+) (?<day>\d\d?)(?:st|nd|rd|th)?(?:,? (?<year>\d{4}))?$/,
];

/**
 * Returns the day that a person typed. `text` must be lowercase: `tomorrow`, `friday`, `16 oct` or `2026-10-16`. A
 * weekday means its next occurrence after `base`, and a date without a year is never before `base`.
 */
export function typedDay(
  text: string,
  today: Temporal.PlainDate,
  base: Temporal.PlainDate,
): Temporal.PlainDate | undefined {
  if (text === 'today') return today;
  if (text === 'tomorrow') return today.add({ days: 1 });
  const weekday = typedWeekday(text);
  return weekday === 0 ? calendarDay(text, base) : base.add({ days: (weekday - base.dayOfWeek + 7) % 7 || 7 });
}

/** 1 for Monday to 7 for Sunday, or 0 if the text isn't a weekday. */
export const typedWeekday = (text: string): number => numberIn(WEEKDAYS, text.replace(/^this /, ''));

function calendarDay(text: string, today: Temporal.PlainDate): Temporal.PlainDate | undefined {
  const typed = DATES.map((format) => format.exec(text)?.groups).find((groups) => groups !== undefined);
  if (typed?.month === undefined) return undefined;
  const day = Number(typed.day);
  const month = Number(typed.month) || numberIn(MONTHS, typed.month);
  const hasPassed = month < today.month || (month === today.month && day < today.day);
  const year = Number(typed.year ?? today.year + (hasPassed ? 1 : 0));
  try {
    return new Temporal.PlainDate(year, month, day);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Returns the word's 1-based position in `names`, or 0 if it isn't there. Names can be shortened to three letters. */
const numberIn = (names: readonly string[], word: string): number =>
  names.findIndex((name) => word.length >= 3 && name.startsWith(word)) + 1;
