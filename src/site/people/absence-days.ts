import * as z from 'zod/mini';
import type { Instant } from '../../base/shared/brand';
import { isDate } from '../../base/time/check-calendar';
import { addDays, dateFormatterFor } from '../../base/time/dates';
import { formatterFor, NEVER } from '../../base/time/instant';
import { loadWallClock } from '../../base/time/wall-clock';
import type { Absence } from './core/absence';

/**
 * A day that is entered for someone is that person's day. Forms send days, `YYYY-MM-DD`, and only `resolveDays` turns
 * them into instants. The absence keeps the zone, so every reader sees the days that were entered.
 */

export const enteredDay = z.string().check(z.refine((text) => isDate(text) && text >= '1970', 'must be a date'));

/** What a page sends. Its `timeZone` is the browser's, and counts only if the person's own is unknown. */
export const enteredDays = { firstDay: enteredDay, lastDay: enteredDay, timeZone: z.string().check(z.maxLength(100)) };

/** Both days belong to the absence. Without `firstDay`, it starts now, or keeps its start. */
export type AbsenceDays = { readonly firstDay?: string; readonly lastDay: string };

export type ZonedAbsence = Absence & { readonly timeZone?: string };

export const hasDays = ({ firstDay, lastDay }: Partial<AbsenceDays>): boolean => (firstDay ?? lastDay) !== undefined;

/** A saved absence keeps its zone, and a day that wasn't changed keeps its time. A first day of today starts now. */
export async function resolveDays(
  { firstDay, lastDay }: AbsenceDays,
  personsZone: string,
  now: Instant,
  saved?: ZonedAbsence,
): Promise<Required<ZonedAbsence>> {
  const { endOfDate } = await loadWallClock();
  const timeZone = saved?.timeZone ?? personsZone;
  const savedDays = saved && daysOf(saved, timeZone);
  const until = saved !== undefined && lastDay === savedDays?.lastDay ? saved.until : endOfDate(timeZone, lastDay);
  if (firstDay === undefined || firstDay === savedDays?.firstDay) return { from: saved?.from ?? now, until, timeZone };
  if (firstDay === dateFormatterFor(timeZone)(now)) return { from: now, until, timeZone };
  return { from: endOfDate(timeZone, addDays(firstDay, -1)), until, timeZone };
}

/** The days of a saved absence. One without an end has no last day. */
export function daysOf({ from, until, timeZone }: ZonedAbsence, personsZone: string): Partial<AbsenceDays> {
  const dayOf = dateFormatterFor(timeZone ?? personsZone);
  return { firstDay: dayOf(from), lastDay: until === NEVER ? undefined : dayOf(until - 1) };
}

/** "Wed, Oct 14" */
export const formatDayIn = (at: Instant, timeZone: string): string =>
  formatterFor('en-US', { weekday: 'short', month: 'short', day: 'numeric', timeZone }).format(at);
