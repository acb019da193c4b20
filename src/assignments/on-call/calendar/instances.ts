import type { DateWithTimeZone, EventInstance, ParameterValue, VEvent } from 'node-ical';
import { Temporal } from 'temporal-polyfill/implementation';
import type { Instant } from '../../../base/shared/brand';
import { isTimeZone } from '../../../base/time/wall-clock';
import type { TimeSpan } from '../../schema/schedule-schema';

/**
 * Reads the times and people of shifts from what the library, node-ical, returns. An instance is one occurrence of an
 * event. `timeZone` applies to dates that have no zone of their own.
 */

const FIXED_OFFSET = /^[+-][01]\d:[0-5]\d$/;

/** The event's first time zone that isn't valid, if any. The library has already translated Windows names. */
export function unknownZoneOf({ start, end }: VEvent): string | undefined {
  const timed = [start, end].filter((date): date is DateWithTimeZone => date !== undefined && !date.dateOnly);
  return timed.map(({ tz = '' }) => tz).find((tz) => !FIXED_OFFSET.test(tz) && !isTimeZone(Temporal, tz));
}

export function spanOfInstance({ start, end, isFullDay, event }: EventInstance, timeZone: string): TimeSpan {
  if (isFullDay) return { from: midnightOf(start, timeZone), until: midnightOf(end, timeZone) };
  if (event.rrule === undefined || event.end === undefined) return { from: start.getTime(), until: end.getTime() };

  return { from: start.getTime(), until: endOfRepeat(event, start.getTime(), timeZone) };
}

/** A repeated shift keeps its wall-clock length. Otherwise, a daylight saving change would leave an hour uncovered. */
export function endOfRepeat({ start, end = start }: VEvent, from: Instant, timeZone: string): Instant {
  const zone = start.dateOnly ? timeZone : (start.tz ?? timeZone);
  const wallClockAt = (at: Instant): Temporal.PlainDateTime =>
    Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDateTime();
  const wallClockOfDate = (date: Date) => wallClockAt(start.dateOnly ? midnightOf(date, timeZone) : date.getTime());
  const length = wallClockOfDate(end).since(wallClockOfDate(start));
  return wallClockAt(from).add(length).toZonedDateTime(zone).epochMilliseconds;
}

/** The library represents an all-day date as midnight in the process's time zone. */
const midnightOf = (date: Date, timeZone: string): Instant =>
  new Temporal.PlainDate(date.getFullYear(), date.getMonth() + 1, date.getDate()).toZonedDateTime(timeZone)
    .epochMilliseconds;

/**
 * Finds who works the event's shifts: uses the title if it names a member, and otherwise the guests. Calendars list the
 * organizer as a guest too, so the organizer comes last.
 */
export function namesOf(
  { summary, attendee, organizer }: VEvent,
  namesMember: (title: string) => boolean,
): readonly string[] {
  const title = textOf(summary);
  const guests = [attendee ?? []]
    .flat()
    .filter((guest) => typeof guest === 'string' || isOnDuty(guest.params))
    .map(addressOf);
  if (guests.length === 0 || namesMember(title)) return [title];
  const organizerAddress = addressOf(organizer);
  return [...new Set(guests)].sort(
    (one, other) => Number(one === organizerAddress) - Number(other === organizerAddress),
  );
}

const isOnDuty = ({ PARTSTAT, ROLE, CUTYPE }: Record<string, unknown>): boolean =>
  PARTSTAT !== 'DECLINED' && ROLE !== 'NON-PARTICIPANT' && CUTYPE !== 'ROOM' && CUTYPE !== 'RESOURCE';

type Text = ParameterValue<string, unknown> | undefined;

const addressOf = (person: Text): string =>
  textOf(person)
    .toLowerCase()
    .replace(/^mailto:| /g, '');

const textOf = (value: Text): string =>
  (typeof value === 'object' ? value.val : value)?.replace(/\s+/g, ' ').trim().slice(0, 200) || 'Untitled';
