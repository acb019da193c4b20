import type { Instant } from '../shared/brand';
import { remembered } from './remembered';

/** The last instant that a `Date` can hold. */
export const NEVER: Instant = 8.64e15;

export function earliestOf(times: readonly (Instant | undefined)[]): Instant | undefined {
  const known = times.filter((at) => at !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
}

/** Each takes about 30 KB of the function's memory. */
const MAX_FORMATTERS = 200;

/** Creating a formatter is slow. Each is created at its first use, so that none delays a click after a cold start. */
export const formatterFor = remembered(
  (locale: string | undefined, options: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(locale, options),
  (locale, options) => `${locale} ${JSON.stringify(options)}`,
  MAX_FORMATTERS,
);

/** The time of day in a time zone, as `HH:MM`. */
export const timeOfDay = (timeZone: string, at: Instant): string =>
  formatterFor('en-GB', { timeZone, hourCycle: 'h23', hour: '2-digit', minute: '2-digit' }).format(at);

/** Skips names that this runtime doesn't know, which a profile in Slack or Jira can have. */
export const firstKnownZone = (...names: readonly (string | undefined)[]): string | undefined =>
  names.map((name) => (name === 'Etc/UTC' ? 'UTC' : name)).find((name) => name !== undefined && isKnownZone(name));

function isKnownZone(timeZone: string): boolean {
  try {
    return timeZone === 'UTC' || Boolean(formatterFor('en-US', { timeZone }));
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** "5:00 PM CET". */
export const clockTime = (at: Instant, timeZone = 'UTC'): string =>
  `${formatterFor('en-US', { timeZone, timeStyle: 'short' }).format(at).replace(/\s/g, ' ')} ${zoneName(at, timeZone)}`;

/** "Dec 22, 2026". */
export const calendarDay = (at: Instant, timeZone = 'UTC'): string =>
  formatterFor('en-US', { timeZone, dateStyle: 'medium' }).format(at);

/** "Dec 22, 2026, 5:00 PM CET". */
export const dayAndTime = (at: Instant, timeZone?: string): string =>
  `${calendarDay(at, timeZone)}, ${clockTime(at, timeZone)}`;

export const formatUtc = (at: Instant): string => dayAndTime(at);

/** Each locale abbreviates only the zones of its own region, and gives the others as an offset from GMT. */
export function zoneName(at: Instant, timeZone = 'UTC'): string {
  const nameIn = (locale: string): string =>
    formatterFor(locale, { timeZone, timeZoneName: 'short' })
      .formatToParts(at)
      .find(({ type }) => type === 'timeZoneName')?.value ?? timeZone;
  const american = nameIn('en-US');
  return american.startsWith('GMT') ? nameIn('en-GB') : american;
}
