import type { VEvent } from 'node-ical';
import { Temporal } from 'temporal-polyfill';
import type { Instant } from '../../../base/shared/brand';
import { lineOf } from '../../../base/shared/calendar-text';
import { err, ok, type Result } from '../../../base/shared/result';
import { isTimeZone } from '../../../base/time/wall-clock';
import type { TimeSpan } from '../../schema/schedule-schema';
import { endOfRepeat } from './instances';
import { type Lines, linesNamed, quotedExcerpt, split } from './normalize';

/** The `RDATE` lines of an event, and the `EXDATE` lines that may cancel them. Each has one date. */
export const listedDatesOf = (event: Lines): Lines =>
  lineOf(event, 'RDATE') === undefined ? [] : [...linesNamed(event, 'RDATE'), ...linesNamed(event, 'EXDATE')];

const zoneNameOf = (line = ''): string | undefined => /;TZID=(?:"([^"]*)"|([^;:]*))/i.exec(line)?.slice(1).join('');

/** Adds the shifts of an event's `RDATE` lines, which the library ignores, to the shifts that the library found. */
export function withAddedDates(
  found: readonly TimeSpan[],
  lines: Lines,
  event: VEvent,
  timeZone: string,
): Result<readonly TimeSpan[], string> {
  const listed = listedDatesOf(lines);
  if (listed.length === 0) return ok(found);
  const startZone = zoneNameOf(lineOf(lines, 'DTSTART'));
  const names = new Set(listed.map(zoneNameOf));
  const unknown = [...names].find((name) => name !== undefined && name !== startZone && !isTimeZone(Temporal, name));
  if (unknown !== undefined) return err(`names the unknown time zone ${quotedExcerpt(unknown)}`);

  function zoneOf(line: string): string {
    const name = zoneNameOf(line);
    // The library has already translated the start's time zone, which may have a Windows name.
    if (name === startZone && name !== undefined) return event.start.tz ?? timeZone;
    return name ?? timeZone;
  }

  function spanOf(line: string): TimeSpan {
    const [start = '', end] = split(line)[1].split('/');
    const from = timeOf(start, zoneOf(line));
    if (end === undefined)
      return { from: from.epochMilliseconds, until: endOfRepeat(event, from.epochMilliseconds, timeZone) };
    const until = end.includes('P') ? from.add(end) : timeOf(end, zoneOf(line));
    return { from: from.epochMilliseconds, until: until.epochMilliseconds };
  }

  const startOf = (line: string): Instant => timeOf(split(line)[1], zoneOf(line)).epochMilliseconds;
  const excluded = new Set(linesNamed(listed, 'EXDATE').map(startOf));
  // An added date replaces a shift with the same start.
  const byStart = new Map([...found, ...linesNamed(listed, 'RDATE').map(spanOf)].map((span) => [span.from, span]));
  return ok([...byStart.values()].filter(({ from }) => !excluded.has(from)));
}

const timeOf = (value: string, zone: string): Temporal.ZonedDateTime =>
  Temporal.PlainDateTime.from(value.replace('Z', '')).toZonedDateTime(value.endsWith('Z') ? 'UTC' : zone);
