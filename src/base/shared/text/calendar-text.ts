import { DAY_MS } from '../durations';

/**
 * Reads iCalendar files (RFC 5545) of on-call shifts as plain lines, so that a page can drop past events before it
 * uploads a file. If in doubt, an event is kept.
 *
 * A series is an event that repeats by an RRULE. An exception replaces one of its dates: it has the same UID, and names
 * that date in RECURRENCE-ID.
 */

type Lines = readonly string[];

/** The maximum size of a trimmed calendar. A page can't send much more. */
export const MAX_CALENDAR_CHARS = 400_000;

/** Records how many past events were removed, for the code that parses the file later. */
export const PAST_EVENTS = 'X-BATON-PAST:';

const USED_PROPERTY =
  /^(UID|SEQUENCE|STATUS|SUMMARY|ORGANIZER|ATTENDEE|DURATION|RRULE|RDATE|EXRULE|DTSTART|DTEND|EXDATE|RECURRENCE-ID)[;:]/;
const RECURRENCE_PROPERTY = /^(RRULE|RDATE|EXRULE|EXDATE)/;
/** An event counts as over only this long after its end, because dates are compared without their time zones. */
const MARGIN_MS = 3 * DAY_MS;

/** The unfolded lines of an iCalendar file, with their names in capitals. */
export const linesOf = (text: string): Lines =>
  text
    .replace(/[\r\n]+/g, '\n')
    .replace(/\n[ \t]/g, '')
    .split('\n')
    .map((line) => line.trim().replace(/^(?:(?:begin|end|status):)?[a-z-]+/i, (name) => name.toUpperCase()));

export function isComplete(lines: Lines): boolean {
  const count = (start: string): number => lines.filter((line) => line.startsWith(start)).length;
  const isBalanced = (name: string): boolean => count(`BEGIN:${name}`) === count(`END:${name}`);
  return lines.includes('BEGIN:VCALENDAR') && isBalanced('') && isBalanced('VEVENT');
}

/** The lines between each BEGIN and its END. */
export function componentsIn(lines: Lines, name: string): readonly Lines[] {
  const found: Lines[] = [];
  let start = lines.length;
  for (const [index, line] of lines.entries()) {
    if (line === `BEGIN:${name}`) start = index + 1;
    if (line !== `END:${name}`) continue;
    found.push(lines.slice(start, index));
    start = lines.length;
  }
  return found;
}

export const lineOf = (event: Lines, name: string): string | undefined => event.find((line) => line.startsWith(name));

export const wrap = (name: string, lines: Lines): Lines => [`BEGIN:${name}`, ...lines, `END:${name}`];

/** Events with the same key are revisions of each other, unless they have the same sequence number. */
export const revisionKey = (event: Lines): string => `${lineOf(event, 'UID')} ${lineOf(event, 'RECURRENCE-ID')}`;

/** The revision key of the series that an event belongs to: the same UID, without a RECURRENCE-ID. */
const seriesKey = (event: Lines): string => revisionKey([lineOf(event, 'UID') ?? '']);

/**
 * Trims an iCalendar file to its time zones and the shift-related properties of events that haven't ended. The page
 * does this before uploading, and trimming twice changes nothing. Non-calendar text is returned unchanged.
 */
export function trimCalendar(text: string, now: number): string {
  const lines = linesOf(text);
  if (!isComplete(lines)) return text;
  const events = componentsIn(lines, 'VEVENT').map(usedLinesOf);
  const unfinished = events.filter((event) => !isOver(event, now) && lineOf(event, 'UID'));
  // A past event is needed if it is a revision of an unfinished one, which it may replace, or is that one's series.
  const neededKeys = new Set(unfinished.flatMap((event) => [revisionKey(event), seriesKey(event)]));
  const kept = events.filter((event) => !isOver(event, now) || neededKeys.has(revisionKey(event)));
  const removedEarlier = Number(lineOf(lines, PAST_EVENTS)?.slice(PAST_EVENTS.length)) || 0;
  return wrap('VCALENDAR', [
    `${PAST_EVENTS}${removedEarlier + events.length - kept.length}`,
    ...componentsIn(lines, 'VTIMEZONE').flatMap((zone) => wrap('VTIMEZONE', zone)),
    ...kept.flatMap((event) => wrap('VEVENT', event)),
  ]).join('\n');
}

/** Removes repeated lines, and alarms, whose summary and attendees could be mistaken for the event's. */
function usedLinesOf(event: Lines): Lines {
  const alarmsStart = event.indexOf('BEGIN:VALARM');
  const alarmsEnd = event.lastIndexOf('END:VALARM');
  const outsideAlarms = event.filter((_, index) => index < alarmsStart || index > alarmsEnd);
  const used = [...new Set(outsideAlarms.filter((line) => USED_PROPERTY.test(line)))];
  // An exception is one date, even if the export copies the repeats of its series into it.
  return lineOf(used, 'RECURRENCE-ID') === undefined ? used : used.filter((line) => !RECURRENCE_PROPERTY.test(line));
}

/** The date and time at the end of a line, read as if they were in UTC. NaN if there is none. */
export function wallTimeOf(line = ''): number {
  const [, year, month, day, hour = 0, minute = 0] =
    /[:=](\d{4})(\d\d)(\d\d)(?:T(\d\d)(\d\d)\d\dZ?)?$/.exec(line) ?? [];
  return Date.UTC(Number(year), Number(month) - 1, Number(day), Number(hour), Number(minute));
}

/** The length of an event on the wall clock. NaN if its dates are unreadable. */
export function lengthOf(event: Lines): number {
  const end = lineOf(event, 'DTEND');
  if (end !== undefined) return wallTimeOf(end) - wallTimeOf(lineOf(event, 'DTSTART'));
  const amount = (unit: string): number =>
    Number(new RegExp(`(\\d{1,6})${unit}`).exec(lineOf(event, 'DURATION') ?? '')?.[1] ?? 0);
  return (amount('W') * 7 + amount('D')) * DAY_MS + (amount('H') * 60 + amount('M')) * 60_000;
}

/** Returns false if a date is unreadable, because comparisons with NaN are always false. */
function isOver(event: Lines, now: number): boolean {
  const replacedDate = lineOf(event, 'RECURRENCE-ID');
  const changesLaterDates = /THISANDFUTURE/i.test(replacedDate ?? '');
  if (changesLaterDates) return false;

  const addedDates = event.filter((line) => line.startsWith('RDATE')).flatMap((line) => line.split(','));
  const otherDates = replacedDate === undefined ? addedDates : [...addedDates, replacedDate];
  const starts = [lastStartOf(event), ...otherDates.map((date) => wallTimeOf(`:${date}`))];
  const cutoff = now - Math.max(0, lengthOf(event)) - MARGIN_MS;
  return starts.every((start) => start < cutoff);
}

/** One value of a rule, such as `5` for COUNT in `RRULE:FREQ=DAILY;COUNT=5`. */
export const partOf = (rule: string, name: string): string | undefined =>
  new RegExp(`[:;]${name}=([^;]+)`).exec(rule)?.[1];

/** A time after which the event's rule has no more dates. NaN if it has no end, or only expanding it would tell. */
export function lastStartOf(event: Lines): number {
  const start = wallTimeOf(lineOf(event, 'DTSTART'));
  const rule = lineOf(event, 'RRULE')?.toUpperCase();
  if (rule === undefined) return start;
  const until = partOf(rule, 'UNTIL');
  if (until !== undefined) return wallTimeOf(`:${until}`);

  const count = Number(partOf(rule, 'COUNT'));
  const interval = Number(partOf(rule, 'INTERVAL') ?? 1);
  const pace = paceOf(rule, interval, new Date(start).getUTCDate());
  if (pace === undefined || !(count > 0 && interval > 0)) return Number.NaN;
  // One period is added, because the one in which the series starts may have no date left.
  const periods = Math.ceil(count / pace.dates) + 1;
  return start + periods * interval * pace.days * DAY_MS;
}

/** Days that each month has: up to the 28th, or up to the fourth of a weekday, counted from either end. */
const IN_EVERY_MONTH = /^(BYMONTHDAY=-?(1?\d|2[0-8])|BYDAY=([+-]?[1-4])?[A-Z,]+|BYDAY=[A-Z,]+;BYSETPOS=-?[1-4])$/;

/** A rule has at least `dates` dates in each period of `days`. Mondays and Fridays are 2 dates in 7 days. */
type Pace = { readonly days: number; readonly dates: number };

/** Returns undefined for a rule that may skip a period, such as one for the 31st of each month. */
function paceOf(rule: string, interval: number, dayOfMonth: number): Pace | undefined {
  const frequency = partOf(rule, 'FREQ');
  const filters = (rule.match(/BY[A-Z]+=[^;]*/g) ?? []).toSorted();

  if (frequency === 'HOURLY' && filters.length === 0) return { days: 1, dates: 24 };
  if (frequency === 'DAILY' && filters.length === 0) return { days: 1, dates: 1 };
  // "Every day, but only on these weekdays" is the same as a weekly rule.
  if (frequency === 'DAILY' && interval === 1) return weeklyPace(rule, filters);
  if (frequency === 'WEEKLY') return weeklyPace(rule, filters);
  if (frequency === 'MONTHLY' && isInEveryMonth(filters, dayOfMonth)) return { days: 31, dates: 1 };

  const dayFilters = filters.filter((filter) => !filter.startsWith('BYMONTH='));
  if (frequency === 'YEARLY' && isInEveryMonth(dayFilters, dayOfMonth)) return { days: 366, dates: 1 };
  return undefined;
}

function weeklyPace(rule: string, filters: readonly string[]): Pace | undefined {
  const filtersOnlyWeekdays = filters.every((filter) => /^BYDAY=[A-Z,]+$/.test(filter));
  if (!filtersOnlyWeekdays) return undefined;
  const weekdays = new Set(partOf(rule, 'BYDAY')?.match(/\w\w/g));
  return { days: 7, dates: Math.max(weekdays.size, 1) };
}

/** A rule without filters repeats on `dayOfMonth`, the day on which its series starts. */
const isInEveryMonth = (filters: readonly string[], dayOfMonth: number): boolean =>
  IN_EVERY_MONTH.test(filters.join(';') || `BYMONTHDAY=${dayOfMonth}`);
