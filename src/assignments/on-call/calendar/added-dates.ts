import type { VEvent } from 'node-ical';
import { Temporal } from 'temporal-polyfill/implementation';
import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { lineOf } from '../../../base/shared/text/calendar-text';
import { isTimeZone } from '../../../base/time/wall-clock';
import type { TimeSpan } from '../../schema/schedule-schema';
import { endOfRepeat } from './instances';
import { type Lines, linesNamed, quotedExcerpt, splitLine } from './normalize';

/** In iCalendar, `RDATE` adds a date to an event, and `EXDATE` excludes one. The library is node-ical. */

/** The `RDATE` lines of an event, and the `EXDATE` lines that may cancel them. Each has one date. */
export const listedDatesOf = (event: Lines): Lines =>
  lineOf(event, 'RDATE') === undefined ? [] : [...linesNamed(event, 'RDATE'), ...linesNamed(event, 'EXDATE')];

/** The line's `TZID` parameter, which may be in quotes. */
const zoneNameOf = (line = ''): string | undefined => /;TZID=(?:"([^"]*)"|([^;:]*))/i.exec(line)?.slice(1).join('');

/** Adds the shifts of an event's `RDATE` lines, which the library ignores, to the shifts that the library found. */
export function withAddedDates(
  ruleShifts: readonly TimeSpan[],
  lines: Lines,
  event: VEvent,
  timeZone: string,
): Result<readonly TimeSpan[], string> {
  const dateLines = listedDatesOf(lines);
  if (dateLines.length === 0) return ok(ruleShifts);
  const startZone = zoneNameOf(lineOf(lines, 'DTSTART'));
  const zoneNames = new Set(dateLines.map(zoneNameOf));
  const unknownZone = [...zoneNames].find(
    (name) => name !== undefined && name !== startZone && !isTimeZone(Temporal, name),
  );
  if (unknownZone !== undefined) return err(`names the unknown time zone ${quotedExcerpt(unknownZone)}`);

  function zoneOf(line: string): string {
    const name = zoneNameOf(line);
    // The library has already translated the start's time zone, which may have a Windows name.
    if (name === startZone && name !== undefined) return event.start.tz ?? timeZone;
    return name ?? timeZone;
  }

  /** The value is a start, `start/end`, or `start/duration`, such as `20260301T090000/PT8H`. */
  function spanOf(line: string): TimeSpan {
    const [start = '', end] = splitLine(line)[1].split('/');
    const from = timeOf(start, zoneOf(line));
    if (end === undefined)
      return { from: from.epochMilliseconds, until: endOfRepeat(event, from.epochMilliseconds, timeZone) };
    const isDuration = end.includes('P');
    const until = isDuration ? from.add(end) : timeOf(end, zoneOf(line));
    return { from: from.epochMilliseconds, until: until.epochMilliseconds };
  }

  const startOf = (line: string): Instant => timeOf(splitLine(line)[1], zoneOf(line)).epochMilliseconds;
  const excluded = new Set(linesNamed(dateLines, 'EXDATE').map(startOf));
  // An added date replaces a shift with the same start.
  const byStart = new Map(
    [...ruleShifts, ...linesNamed(dateLines, 'RDATE').map(spanOf)].map((span) => [span.from, span]),
  );
  return ok([...byStart.values()].filter(({ from }) => !excluded.has(from)));
}

const timeOf = (value: string, zone: string): Temporal.ZonedDateTime =>
  Temporal.PlainDateTime.from(value.replace('Z', '')).toZonedDateTime(value.endsWith('Z') ? 'UTC' : zone);
