import type { Instant } from '../../../base/shared/brand';
import {
  componentsIn,
  isComplete,
  lengthOf,
  lineOf,
  linesOf,
  MAX_CALENDAR_CHARS,
  PAST_EVENTS,
  revisionKey,
  trimCalendar,
  wallTimeOf,
} from '../../../base/shared/calendar-text';
import { DAY_MS } from '../../../base/shared/durations';
import { InvalidInputError } from '../../../base/shared/errors';
import { normalizeUnicode } from '../../../base/shared/names';
import { isDate } from '../../../base/time/check-calendar';

/** `problem` completes a sentence that starts with "File". */
export const unreadable = (problem: string): Error => new InvalidInputError('calendar', [{ field: 'file', problem }]);

export const quotedExcerpt = (text: string): string => `“${text.length > 60 ? `${text.slice(0, 60)}…` : text}”`;

const MAX_LINE_CHARS = 5_000;
const MAX_GUESTS = 50;
const TIMED = /^(DTSTART|DTEND|EXDATE|RECURRENCE-ID)\b/;
const UNSUPPORTED = /^(EXRULE|RECURRENCE-ID.*THISANDFUTURE|RRULE.*(SECONDLY|MINUTELY|BY(SECOND|MINUTE)=\d+,))/i;
const DURATION = /^\+?P(?=.)(\d{1,3}W)?(\d{1,4}D)?(T(?=.)(\d{1,5}H)?(\d{1,6}M)?(\d{1,8}S)?)?$/;
const TIME = /^(\d{4})(\d\d)(\d\d)(T([01]\d|2[0-3])[0-5]\d[0-5]\dZ?)?$/;
/** Outlook's names for a zone of the file. If the file doesn't define it, the library uses the process's time zone. */
const CUSTOM_ZONE = /;TZID="?((?:tzone:(?!\/\/Microsoft\/Utc)|Customized Time Zone|\(no TZ description\))[^";]*)/i;
const OUTLOOK_UTC = /;TZID="?tzone:\/\/Microsoft\/Utc"?/i;

export type Lines = readonly string[];

export type NormalizedCalendar = {
  readonly zones: readonly Lines[];
  /** Each event stands alone: an exception is a single event, and its series excludes the date. */
  readonly events: readonly Lines[];
  /** The number of past events. */
  readonly past: number;
};

/** Resolves revisions and exceptions, which the library would misread. Throws if the text isn't a calendar. */
export function normalizeCalendar(text: string, at: Instant): NormalizedCalendar {
  const trimmed = trimCalendar(text, at);
  if (trimmed.length > MAX_CALENDAR_CHARS) {
    throw unreadable(
      `is larger than ${MAX_CALENDAR_CHARS / 1_000} KB without its past events. Export a shorter period`,
    );
  }
  if (trimmed.includes('\uFFFD')) throw unreadable('has characters that were lost. Save it with the encoding UTF-8');
  const lines = linesOf(normalizeUnicode(trimmed));
  if (!lines.includes('BEGIN:VCALENDAR')) throw unreadable('isn’t a calendar. Choose an iCalendar file (.ics)');
  if (!isComplete(lines)) throw unreadable('is incomplete. Export it again');

  const events = groupedBy(componentsIn(lines, 'VEVENT'), revisionKey).flatMap(latestRevisions);
  return {
    zones: componentsIn(lines, 'VTIMEZONE'),
    events: groupedBy(events, (event) => lineOf(event, 'UID'))
      .flatMap(splitOutExceptions)
      .filter((event) => !isCanceled(event))
      .map(splitAddedDates),
    past: Number(lineOf(lines, PAST_EVENTS)?.slice(PAST_EVENTS.length)),
  };
}

const isCanceled = (event: Lines): boolean => event.includes('STATUS:CANCELLED');
const has = (event: Lines, name: string): boolean => lineOf(event, name) !== undefined;
export const linesNamed = (event: Lines, name: string): Lines => event.filter((line) => line.startsWith(name));

function groupedBy(events: readonly Lines[], keyOf: (event: Lines) => unknown): readonly (readonly Lines[])[] {
  const groups = new Map<unknown, Lines[]>();
  for (const event of events) {
    const key = has(event, 'UID') ? keyOf(event) : event;
    const group = groups.get(key) ?? [];
    group.push(event);
    groups.set(key, group);
  }
  return [...groups.values()];
}

function latestRevisions(events: readonly Lines[]): readonly Lines[] {
  const sequenceOf = (event: Lines): number => Number(lineOf(event, 'SEQUENCE')?.split(':').at(-1)) || 0;
  const latest = Math.max(...events.map(sequenceOf));
  return events.filter((event) => sequenceOf(event) === latest);
}

/** `events` share a UID. */
function splitOutExceptions(events: readonly Lines[]): readonly Lines[] {
  const series = events.find((event) => (has(event, 'RRULE') || has(event, 'RDATE')) && !has(event, 'RECURRENCE-ID'));
  if (series === undefined) return events;
  if (isCanceled(series)) return [];
  const replaced = events.flatMap((event) => lineOf(event, 'RECURRENCE-ID')?.replace('RECURRENCE-ID', 'EXDATE') ?? []);
  const start = lineOf(series, 'DTSTART') ?? '';
  const names = [...linesNamed(series, 'SUMMARY'), ...linesNamed(series, 'ATTENDEE').slice(0, MAX_GUESTS + 1)];
  const inherited = { start, names, length: lengthOf(series) };
  return events.map((event) => {
    if (has(event, 'RECURRENCE-ID')) return inheritFromSeries(event, inherited);
    const excluded = [...linesNamed(event, 'EXDATE'), ...(event === series ? replaced : [])];
    return [
      ...event.filter((line) => !line.startsWith('EXDATE')),
      ...excluded.flatMap((each) => normalizeDateLine(start, each)),
    ];
  });
}

function splitAddedDates(event: Lines): Lines {
  const start = lineOf(event, 'DTSTART') ?? '';
  return event.flatMap((line) => (line.startsWith('RDATE') ? normalizeDateLine(start, line) : line));
}

/** An exception inherits from its series only what it leaves out. */
function inheritFromSeries(event: Lines, series: { start: string; names: Lines; length: number }): Lines {
  const [replaced = ''] = normalizeDateLine(
    series.start,
    lineOf(event, 'RECURRENCE-ID')?.replace('RECURRENCE-ID', 'EXDATE') ?? '',
  );
  const days = Math.floor(series.length / DAY_MS);
  const minutes = (series.length % DAY_MS) / 60_000;
  const hasLength = has(event, 'DTEND') || has(event, 'DURATION') || !(series.length > 0);
  return [
    ...event,
    ...(has(event, 'DTSTART') ? [] : [replaced.replace('EXDATE', 'DTSTART')]),
    ...(hasLength ? [] : [`DURATION:P${days}D${minutes === 0 ? '' : `T${minutes}M`}`]),
    ...(has(event, 'SUMMARY') || has(event, 'ATTENDEE') ? [] : series.names),
  ];
}

/** Splits an `EXDATE` or `RDATE` line into one line per date, with a time of day if and only if `start` has one. */
function normalizeDateLine(start: string, line: string): Lines {
  const [head, values] = split(line);
  const [startHead, first] = split(start);
  const time = first.slice(8);
  const name = line.startsWith('RDATE') ? 'RDATE' : 'EXDATE';
  return values.split(',').map((value) => {
    if (value.includes('/') || value.includes('T') === (time !== '')) return `${head.slice(0, 200)}:${value}`;
    if (time !== '') return `${startHead.slice(0, 200).replace('DTSTART', name)}:${value}${time.slice(0, 8)}`;
    // In UTC, the local midnight can fall on the day before.
    const noon = new Date(wallTimeOf(`:${value}`) + (value.endsWith('Z') ? DAY_MS / 2 : 0));
    return `${name};VALUE=DATE:${noon.toJSON()?.slice(0, 10).replaceAll('-', '') ?? value}`;
  });
}

export function split(line: string): readonly [head: string, value: string] {
  const colon = line.lastIndexOf(':');
  return [line.slice(0, colon), line.slice(colon + 1)];
}

const isTime = (value: string): boolean => TIME.test(value) && isDate(value.replace(TIME, '$1-$2-$3'));

/** An added date can be a period, with an end or a duration after a slash. */
function hasValidDates(line: string): boolean {
  if (!line.startsWith('RDATE')) return !TIMED.test(line) || split(line)[1].split(',').every(isTime);
  const [start = '', ...ends] = split(line)[1].split('/');
  return isTime(start) && ends.length <= 1 && ends.every((end) => isTime(end) || DURATION.test(end));
}

export const definedZonesIn = (zones: readonly Lines[]): ReadonlySet<string> =>
  new Set(
    zones
      .filter((zone) => has(zone, 'TZOFFSETTO'))
      .flatMap((zone) => lineOf(zone, 'TZID')?.replace(/^[^:]*:|"/g, '') ?? []),
  );

/** Finds what the library would silently misread. The result completes a sentence that starts with the event's title. */
export function problemOf(event: Lines, definedZones: ReadonlySet<string>): string | undefined {
  if (linesNamed(event, 'ATTENDEE').length > MAX_GUESTS) return `has more than ${MAX_GUESTS} guests`;
  const long = event.find((line) => line.length > MAX_LINE_CHARS);
  if (long !== undefined) return `has a line that is too long: ${quotedExcerpt(long)}`;
  const unsupported = event.find((line) => UNSUPPORTED.test(line)) ?? linesNamed(event, 'RRULE')[1];
  if (unsupported !== undefined) return `repeats in a way that Baton can’t read: ${quotedExcerpt(unsupported)}`;
  const invalid = event.find((line) => !hasValidDates(line));
  if (invalid !== undefined) return `has an invalid date: ${quotedExcerpt(invalid)}`;
  const zone = event
    .map((line) => CUSTOM_ZONE.exec(split(line)[0])?.[1])
    .find((name) => name && !definedZones.has(name));
  if (zone !== undefined) return `names the unknown time zone ${quotedExcerpt(zone)}`;
  const hasOneSpan = linesNamed(event, 'DTSTART').length === 1 && linesNamed(event, 'DTEND').length <= 1;
  return hasOneSpan ? undefined : 'needs one start and one end';
}

/**
 * Prepares the event for the library. Times without a zone get `timeZone`, or the library would use the process's time
 * zone.
 */
export const forLibrary = (event: Lines, uid: string, timeZone: string): Lines => [
  `UID:${uid}`,
  ...event
    .filter((line) => !/^(UID|RECURRENCE-ID|SEQUENCE|RDATE)/.test(line))
    .map((line) => line.replace(OUTLOOK_UTC, ';TZID=UTC'))
    .map((line) => (/T\d{6}$/.test(line) && !/;TZID=/i.test(line) ? line.replace(TIMED, `$1;TZID=${timeZone}`) : line)),
];
