import type { Instant } from '../shared/brand';
import { DAY_MS } from '../shared/durations';
import { formatterFor } from './instant';

// Dates are written `YYYY-MM-DD`.

/**
 * Returns a function that gives the date of an instant in this time zone. The Swedish locale formats dates like ISO
 * 8601.
 */
export const dateFormatterFor = (timeZone: string): ((at: Instant) => string) =>
  formatterFor('sv-SE', { timeZone }).format;

export const addDays = (date: string, days: number): string =>
  new Date(Date.parse(date) + days * DAY_MS).toISOString().slice(0, 10);

export const mondayOf = (date: string): string => addDays(date, -((new Date(date).getUTCDay() + 6) % 7));

/** Includes both `first` and `last`. */
export const datesBetween = (first: string, last: string): readonly string[] =>
  Array.from({ length: (Date.parse(last) - Date.parse(first)) / DAY_MS + 1 }, (_, n) => addDays(first, n));

/** Whether hours such as 21:00 to 02:00 run past midnight. Equal times, which only Baton sets, mean 24 hours. */
export const endsNextDay = ({ from, to }: { readonly from: string; readonly to: string }): boolean => to <= from;
