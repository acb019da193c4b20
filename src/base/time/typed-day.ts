import { Temporal } from 'temporal-polyfill/implementation';

const WEEKDAYS = 'monday tuesday wednesday thursday friday saturday sunday'.split(' ');
const MONTHS = 'january february march april may june july august september october november december'.split(' ');

/** Weekdays are numbered from 1 for Monday to 7 for Sunday. */
export const NO_WEEKDAY = 0;

/**
 * `2026-10-16`, `the 16th of october`, and `oct 16, 2026`. Dates such as 10/11 are not supported, because they mean
 * different days in different countries.
 */
const DATE_FORMATS = [
  /^(?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)$/,
  /^(?:the )?(?<day>\d\d?)(?:st|nd|rd|th|\.)? (?:of )?(?<month>[a-z]+)\.?(?:,? (?<year>\d{4}))?$/,
  /^(?<month>[a-z]+)\.? ?(?:the )?(?<day>\d\d?)(?:st|nd|rd|th)?(?:,? (?<year>\d{4}))?$/,
];

/** A date without a year means its next occurrence, unless it passed within this many days. */
const RECENT_DAYS = 90;

/**
 * Returns the day that a person typed. `text` must be lowercase: `tomorrow`, `friday`, `16 oct` or `2026-10-16`.
 * Weekdays and dates without a year count from `base`, which is today or, for the end of a period, its first day. A
 * weekday is 1 to 7 days after `base`.
 */
export function typedDay(
  text: string,
  today: Temporal.PlainDate,
  base: Temporal.PlainDate,
): Temporal.PlainDate | undefined {
  if (text === 'today') return today;
  if (text === 'tomorrow') return today.add({ days: 1 });
  const weekday = typedWeekday(text);
  if (weekday !== NO_WEEKDAY) return base.add({ days: (weekday - base.dayOfWeek + 7) % 7 || 7 });
  return hasWrongWeekday(text, base) ? undefined : parseDate(splitWeekday(text).rest, base);
}

/** Whether a text such as `monday, jan 4` has a date that falls on another weekday. */
export function hasWrongWeekday(text: string, base: Temporal.PlainDate): boolean {
  const { weekday, rest } = splitWeekday(text);
  const date = parseDate(rest, base);
  return weekday !== NO_WEEKDAY && date !== undefined && date.dayOfWeek !== weekday;
}

/** Takes a weekday off the beginning of a date. `weekday` is `NO_WEEKDAY` if there is none. */
export function splitWeekday(text: string): { readonly weekday: number; readonly rest: string } {
  const [, word = '', rest = ''] = /^(?:this |next )?([a-z]+)\.?[, ]+(.+)$/.exec(text) ?? [];
  const weekday = typedWeekday(word);
  return { weekday, rest: weekday === NO_WEEKDAY ? text : rest };
}

/** 1 for Monday to 7 for Sunday, or `NO_WEEKDAY`. */
export const typedWeekday = (text: string): number => positionIn(WEEKDAYS, text.replace(/^this |\.$/g, ''));

function parseDate(text: string, base: Temporal.PlainDate): Temporal.PlainDate | undefined {
  const typed = DATE_FORMATS.map((format) => format.exec(text)?.groups).find((groups) => groups !== undefined);
  if (typed?.month === undefined) return undefined;
  const day = Number(typed.day);
  const month = Number(typed.month) || positionIn(MONTHS, typed.month);
  const earliest = base.subtract({ days: RECENT_DAYS });
  const isNextYear = month < earliest.month || (month === earliest.month && day < earliest.day);
  const year = Number(typed.year ?? earliest.year + (isNextYear ? 1 : 0));
  try {
    return new Temporal.PlainDate(year, month, day);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** `3/4`, `3.4.`, or `3-4-27`, but no part of `2027-03-04`. */
const NUMERIC_DATE = /(?<![\d-])(\d\d?)[/.-](\d\d?)(?:[/.-](\d{4}|\d\d)?)?(?=,? |$)/g;
const NEXT_WEEKDAY = /next ([a-z]+)/g;

/**
 * Spells out both readings of a text with ambiguous days. `3/4` becomes `mar 4` and `apr 3`. `next friday` becomes the
 * date of the coming Friday, and of the one after it.
 */
export const readingsOf = (text: string, today: Temporal.PlainDate): readonly string[] => [
  spellOutNextWeekdays(spellOutNumericDates(text, 'month-first'), today, { weeks: 0 }),
  spellOutNextWeekdays(spellOutNumericDates(text, 'day-first'), today, { weeks: 1 }),
];

const spellOutNumericDates = (text: string, order: 'month-first' | 'day-first'): string =>
  text.replace(NUMERIC_DATE, (_, first: string, second: string, year?: string) => {
    const date = order === 'month-first' ? monthAndDay(first, second) : monthAndDay(second, first);
    return year ? `${date} ${year.padStart(4, '20')}` : date;
  });

const spellOutNextWeekdays = (text: string, today: Temporal.PlainDate, offset: { weeks: number }): string =>
  text.replace(NEXT_WEEKDAY, (typed, weekday: string) => {
    const date = typedDay(weekday, today, today)?.add(offset);
    return date === undefined ? typed : monthAndDay(date.month, date.day);
  });

const monthAndDay = (month: number | string, day: number | string): string =>
  `${MONTHS[Number(month) - 1]?.slice(0, 3)} ${Number(day)}`;

const MONTH = `(?:${MONTHS.map((name) => name.slice(0, 3)).join('|')})[a-z]*`;
/** `16 oct` or `oct 16`, unless a year follows. */
const WITHOUT_YEAR = new RegExp(
  String.raw`(?:\b\d\d?(?:st|nd|rd|th|\.)? (?:of )?${MONTH}|${MONTH}\.? ?(?:the )?\d\d?(?:st|nd|rd|th)?)(?![\w:]|\.?,? \d{4})`,
  'g',
);

/** Moves each date without a year one year ahead: if `oct 16` is read as in 2026, it becomes `oct 16 2027`. */
export const aYearLater = (text: string, today: Temporal.PlainDate): string =>
  text.replace(WITHOUT_YEAR, (typed) => `${typed} ${(parseDate(typed, today) ?? today).year + 1}`);

/** Returns the word's 1-based position in `names`, or 0 if it isn't there. Names can be shortened to three letters. */
const positionIn = (names: readonly string[], word: string): number =>
  names.findIndex((name) => word.length >= 3 && name.startsWith(word)) + 1;
