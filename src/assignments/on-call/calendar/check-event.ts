import { lineOf } from '../../../base/shared/text/calendar-text';
import { isDate } from '../../../base/time/check-calendar';
import { DATE_PROPERTY, type Lines, linesNamed, MAX_GUESTS, quotedExcerpt, splitLine } from './normalize';

/** Checks the iCalendar lines of an event before the library, node-ical, parses them. */

const MAX_LINE_CHARS = 5_000;
const UNSUPPORTED_REPEAT = /^(EXRULE|RECURRENCE-ID.*THISANDFUTURE|RRULE.*(SECONDLY|MINUTELY|BY(SECOND|MINUTE)=\d+,))/i;
/** Such as P1DT12H. */
const DURATION = /^\+?P(?=.)(\d{1,3}W)?(\d{1,4}D)?(T(?=.)(\d{1,5}H)?(\d{1,6}M)?(\d{1,8}S)?)?$/;
/** Such as 20260301, 20260301T090000, or 20260301T090000Z. */
const TIME = /^(\d{4})(\d\d)(\d\d)(T([01]\d|2[0-3])[0-5]\d[0-5]\dZ?)?$/;
/** Outlook's names for a zone of the file. If the file doesn't define it, the library uses the process's time zone. */
const CUSTOM_ZONE = /;TZID="?((?:tzone:(?!\/\/Microsoft\/Utc)|Customized Time Zone|\(no TZ description\))[^";]*)/i;

/**
 * Finds what the library would silently misread. The result completes a sentence that starts with the event's title.
 */
export function problemOf(event: Lines, definedZones: ReadonlySet<string>): string | undefined {
  if (linesNamed(event, 'ATTENDEE').length > MAX_GUESTS) return `has more than ${MAX_GUESTS} guests`;
  const long = event.find((line) => line.length > MAX_LINE_CHARS);
  if (long !== undefined) return `has a line that is too long: ${quotedExcerpt(long)}`;
  const secondRule = linesNamed(event, 'RRULE')[1];
  const unsupported = event.find((line) => UNSUPPORTED_REPEAT.test(line)) ?? secondRule;
  if (unsupported !== undefined) return `repeats in a way that Baton can’t read: ${quotedExcerpt(unsupported)}`;
  const invalid = event.find((line) => !hasValidDates(line));
  if (invalid !== undefined) return `has an invalid date: ${quotedExcerpt(invalid)}`;
  const zone = event
    .map((line) => CUSTOM_ZONE.exec(splitLine(line)[0])?.[1])
    .find((name) => name && !definedZones.has(name));
  if (zone !== undefined) return `names the unknown time zone ${quotedExcerpt(zone)}`;
  const hasOneSpan = linesNamed(event, 'DTSTART').length === 1 && linesNamed(event, 'DTEND').length <= 1;
  return hasOneSpan ? undefined : 'needs one start and one end';
}

const isTime = (value: string): boolean => TIME.test(value) && isDate(value.replace(TIME, '$1-$2-$3'));

function hasValidDates(line: string): boolean {
  const [, value] = splitLine(line);
  if (line.startsWith('RDATE')) return isValidAddedDate(value);
  return !DATE_PROPERTY.test(line) || value.split(',').every(isTime);
}

/** An added date can be a period, with an end or a duration after a slash. */
function isValidAddedDate(value: string): boolean {
  const [start = '', ...ends] = value.split('/');
  return isTime(start) && ends.length <= 1 && ends.every((end) => isTime(end) || DURATION.test(end));
}

/** The names of the time zones for which the file gives an offset. */
export const definedZonesIn = (zones: readonly Lines[]): ReadonlySet<string> =>
  new Set(
    zones
      .filter((zone) => lineOf(zone, 'TZOFFSETTO') !== undefined)
      .flatMap((zone) => lineOf(zone, 'TZID')?.replace(/^[^:]*:|"/g, '') ?? []),
  );
