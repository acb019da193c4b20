import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import { InvalidInputError } from '../../../base/shared/errors';
import { normalizeUnicode } from '../../../base/shared/names';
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
} from '../../../base/shared/text/calendar-text';
import { hasLostCharacters, isMisreadUtf16 } from '../../../base/shared/text/encoding';

/**
 * Rewrites the lines of an iCalendar file so that the library, node-ical, reads them correctly. A series is an event
 * that repeats by a rule (`RRULE`) or on added dates (`RDATE`), apart from excluded ones (`EXDATE`). An exception has
 * the series' `UID`, and replaces the date in its `RECURRENCE-ID`. An event's revisions differ in `SEQUENCE`.
 */

/** `problem` completes a sentence that starts with "File". */
export const unreadable = (problem: string): Error => new InvalidInputError('calendar', [{ field: 'file', problem }]);

export const quotedExcerpt = (text: string): string => `“${text.length > 60 ? `${text.slice(0, 60)}…` : text}”`;

/** A line's head is copied for each of its dates, so its length is limited. */
const MAX_HEAD_CHARS = 200;
export const MAX_GUESTS = 50;
export const DATE_PROPERTY = /^(DTSTART|DTEND|EXDATE|RECURRENCE-ID)\b/;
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
  if (hasLostCharacters(trimmed) || isMisreadUtf16(trimmed)) {
    throw unreadable('has characters that were lost. Save it with the encoding UTF-8');
  }
  const lines = linesOf(normalizeUnicode(trimmed));
  if (!lines.includes('BEGIN:VCALENDAR')) throw unreadable('isn’t a calendar. Choose an iCalendar file (.ics)');
  if (!isComplete(lines)) throw unreadable('is incomplete. Export it again');

  const events = groupEvents(componentsIn(lines, 'VEVENT'), revisionKey).flatMap(latestRevisions);
  return {
    zones: componentsIn(lines, 'VTIMEZONE'),
    events: groupEvents(events, (event) => lineOf(event, 'UID'))
      .flatMap(splitOutExceptions)
      .filter((event) => !isCanceled(event))
      .map(splitAddedDates),
    past: Number(lineOf(lines, PAST_EVENTS)?.slice(PAST_EVENTS.length)),
  };
}

const isCanceled = (event: Lines): boolean => event.includes('STATUS:CANCELLED');
const has = (event: Lines, name: string): boolean => lineOf(event, name) !== undefined;
export const linesNamed = (event: Lines, name: string): Lines => event.filter((line) => line.startsWith(name));

/** Groups the events by key. An event without a UID is a group of its own. */
function groupEvents(events: readonly Lines[], keyOf: (event: Lines) => unknown): readonly (readonly Lines[])[] {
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

/** Makes each exception a complete event, and excludes its date from the series. `events` share a UID. */
function splitOutExceptions(events: readonly Lines[]): readonly Lines[] {
  const series = events.find((event) => (has(event, 'RRULE') || has(event, 'RDATE')) && !has(event, 'RECURRENCE-ID'));
  if (series === undefined) return events;
  if (isCanceled(series)) return [];
  const replacedDates = events.flatMap(
    (event) => lineOf(event, 'RECURRENCE-ID')?.replace('RECURRENCE-ID', 'EXDATE') ?? [],
  );
  const start = lineOf(series, 'DTSTART') ?? '';
  // One guest more than the limit is enough for `problemOf` to refuse the event.
  const names = [...linesNamed(series, 'SUMMARY'), ...linesNamed(series, 'ATTENDEE').slice(0, MAX_GUESTS + 1)];
  const inherited = { start, names, lengthMs: lengthOf(series) };
  return events.map((event) => {
    if (has(event, 'RECURRENCE-ID')) return inheritFromSeries(event, inherited);
    const excluded = [...linesNamed(event, 'EXDATE'), ...(event === series ? replacedDates : [])];
    return [
      ...event.filter((line) => !line.startsWith('EXDATE')),
      ...excluded.flatMap((line) => normalizeDateLine(start, line)),
    ];
  });
}

function splitAddedDates(event: Lines): Lines {
  const start = lineOf(event, 'DTSTART') ?? '';
  return event.flatMap((line) => (line.startsWith('RDATE') ? normalizeDateLine(start, line) : line));
}

/** An exception inherits from its series only what it leaves out. */
function inheritFromSeries(event: Lines, series: { start: string; names: Lines; lengthMs: number }): Lines {
  const [replaced = ''] = normalizeDateLine(
    series.start,
    lineOf(event, 'RECURRENCE-ID')?.replace('RECURRENCE-ID', 'EXDATE') ?? '',
  );
  const lines = [...event];
  if (!has(event, 'DTSTART')) lines.push(replaced.replace('EXDATE', 'DTSTART'));
  if (!has(event, 'DTEND') && !has(event, 'DURATION') && series.lengthMs > 0) lines.push(durationLine(series.lengthMs));
  const namesSomeone = has(event, 'SUMMARY') || has(event, 'ATTENDEE');
  return namesSomeone ? lines : [...lines, ...series.names];
}

function durationLine(lengthMs: number): string {
  const days = Math.floor(lengthMs / DAY_MS);
  const minutes = (lengthMs % DAY_MS) / MINUTE_MS;
  return minutes === 0 ? `DURATION:P${days}D` : `DURATION:P${days}DT${minutes}M`;
}

/** Splits an `EXDATE` or `RDATE` line into one line per date, with a time of day if and only if `start` has one. */
function normalizeDateLine(start: string, line: string): Lines {
  const [head, values] = splitLine(line);
  const [startHead, startValue] = splitLine(start);
  const startTime = startValue.slice('YYYYMMDD'.length, 'YYYYMMDDThhmmssZ'.length);
  const startHasTime = startTime !== '';
  const name = line.startsWith('RDATE') ? 'RDATE' : 'EXDATE';
  return values.split(',').map((value) => {
    const isPeriod = value.includes('/');
    const hasTime = value.includes('T');
    if (isPeriod || hasTime === startHasTime) return `${head.slice(0, MAX_HEAD_CHARS)}:${value}`;
    if (startHasTime) return `${startHead.slice(0, MAX_HEAD_CHARS).replace('DTSTART', name)}:${value}${startTime}`;
    return `${name};VALUE=DATE:${withoutTime(value)}`;
  });
}

/** In UTC, a local midnight can fall on the day before, so 20260301T230000Z becomes 20260302. */
function withoutTime(value: string): string {
  const roundingMs = value.endsWith('Z') ? DAY_MS / 2 : 0;
  const date = new Date(wallTimeOf(`:${value}`) + roundingMs);
  // `toJSON` returns null for an invalid date, which stays as it is.
  return date.toJSON()?.slice(0, 'YYYY-MM-DD'.length).replaceAll('-', '') ?? value;
}

/** Splits a line such as `DTSTART;TZID=UTC:20260301T090000` at its last colon. */
export function splitLine(line: string): readonly [head: string, value: string] {
  const colon = line.lastIndexOf(':');
  return [line.slice(0, colon), line.slice(colon + 1)];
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
    .map((line) => (hasTimeWithoutZone(line) ? line.replace(DATE_PROPERTY, `$1;TZID=${timeZone}`) : line)),
];

const hasTimeWithoutZone = (line: string): boolean => /T\d{6}$/.test(line) && !/;TZID=/i.test(line);
