import { Temporal } from 'temporal-polyfill';

const WEEKDAYS = 'monday tuesday wednesday thursday friday saturday sunday'.split(' ');
const MONTHS = 'january february march april may june july august september october november december'.split(' ');

/** Dates such as 10/11 are not supported, because they mean different days in different countries. */
const DATES = [
  /^(?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)$/,
  /^(?:the )?(?<day>\d\d?)(?:st|nd|rd|th|\.)? (?:of )?(?<month>[a-z]+)\.?(?:,? (?<year>\d{4}))?$/,
  /^(?<month>[a-z]+)\.? ?(?:the )?(?<day>\d\d?)(?:st|nd|rd|th)?(?:,? (?<year>\d{4}))?$/,
];

/** A date without a year that passed so recently rarely means next year. */
const RECENT_DAYS = 90;

/**
 * Returns the day that a person typed. `text` must be lowercase: `tomorrow`, `friday`, `16 oct` or `2026-10-16`. A
 * weekday means its next occurrence after `base`, and a date without a year can be shortly before `base`.
 */
export function typedDay(
  text: string,
  today: Temporal.PlainDate,
  base: Temporal.PlainDate,
): Temporal.PlainDate | undefined {
  if (text === 'today') return today;
  if (text === 'tomorrow') return today.add({ days: 1 });
  const weekday = typedWeekday(text);
  if (weekday !== 0) return base.add({ days: (weekday - base.dayOfWeek + 7) % 7 || 7 });
  return hasWrongWeekday(text, base) ? undefined : calendarDay(splitWeekday(text).rest, base);
}

/** Whether a text such as `monday, jan 4` has a date that falls on another weekday. */
export function hasWrongWeekday(text: string, base: Temporal.PlainDate): boolean {
  const { weekday, rest } = splitWeekday(text);
  const date = calendarDay(rest, base);
  return weekday !== 0 && date !== undefined && date.dayOfWeek !== weekday;
}

/** Takes a weekday off the beginning of a date. `weekday` is 0 if there is none. */
export function splitWeekday(text: string): { readonly weekday: number; readonly rest: string } {
  const [, word = '', rest = ''] = /^(?:this |next )?([a-z]+)\.?[, ]+(.+)$/.exec(text) ?? [];
  const weekday = typedWeekday(word);
  return { weekday, rest: weekday === 0 ? text : rest };
}

/** 1 for Monday to 7 for Sunday, or 0 if the text isn't a weekday. */
export const typedWeekday = (text: string): number => numberIn(WEEKDAYS, text.replace(/^this |\.$/g, ''));

function calendarDay(text: string, base: Temporal.PlainDate): Temporal.PlainDate | undefined {
  const typed = DATES.map((format) => format.exec(text)?.groups).find((groups) => groups !== undefined);
  if (typed?.month === undefined) return undefined;
  const day = Number(typed.day);
  const month = Number(typed.month) || numberIn(MONTHS, typed.month);
  const first = base.subtract({ days: RECENT_DAYS });
  const isNextYear = month < first.month || (month === first.month && day < first.day);
  const year = Number(typed.year ?? first.year + (isNextYear ? 1 : 0));
  try {
    return new Temporal.PlainDate(year, month, day);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

const NUMBERED = /(?<![\d-])(\d\d?)[/.-](\d\d?)(?:[/.-](\d{4}|\d\d)?)?(?=,? |$)/g;
const NEXT_WEEKDAY = /next ([a-z]+)/g;

/** Returns both readings of a text with days such as `3/4` or `next friday`, with dates in their place. */
export const readingsOf = (text: string, today: Temporal.PlainDate): readonly string[] =>
  [0, 1].map((reading) =>
    text
      .replace(NUMBERED, (_, one: string, other: string, year?: string) =>
        (reading === 0 ? written(one, other) : written(other, one)).concat(year ? ` ${year.padStart(4, '20')}` : ''),
      )
      .replace(NEXT_WEEKDAY, (typed, weekday: string) => {
        const date = typedDay(weekday, today, today)?.add({ weeks: reading });
        return date === undefined ? typed : written(date.month, date.day);
      }),
  );

const written = (month: number | string, day: number | string): string =>
  `${MONTHS[Number(month) - 1]?.slice(0, 3)} ${Number(day)}`;

const MONTH = `(?:${MONTHS.map((name) => name.slice(0, 3)).join('|')})[a-z]*`;
const WITHOUT_YEAR = new RegExp(
  String.raw`(?:\b\d\d?(?:st|nd|rd|th|\.)? (?:of )?${MONTH}|${MONTH}\.? ?(?:the )?\d\d?(?:st|nd|rd|th)?)(?![\w:]|\.?,? \d{4})`,
  'g',
);

/** Moves each date without a year to the year after the one that it is read in. */
export const aYearLater = (text: string, today: Temporal.PlainDate): string =>
  text.replace(WITHOUT_YEAR, (typed) => `${typed} ${(calendarDay(typed, today) ?? today).year + 1}`);

/** Returns the word's 1-based position in `names`, or 0 if it isn't there. Names can be shortened to three letters. */
const numberIn = (names: readonly string[], word: string): number =>
  names.findIndex((name) => word.length >= 3 && name.startsWith(word)) + 1;
