import { DAY_MS } from './durations';

type Lines = readonly string[];

/** The maximum size of a trimmed calendar. A page can't send much more. */
export const MAX_CALENDAR_CHARS = 400_000;

/** Records how many past events were removed, for the code that parses the file later. */
export const PAST_EVENTS = 'X-BATON-PAST:';

const USED =
  /^(UID|SEQUENCE|STATUS|SUMMARY|ORGANIZER|ATTENDEE|DURATION|RRULE|RDATE|EXRULE|DTSTART|DTEND|EXDATE|RECURRENCE-ID)[;:]/;
const REPEATS = /^(RRULE|RDATE|EXRULE|EXDATE)/;
/** Dates are compared without their time zones. */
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

/**
 * Trims an iCalendar file to its time zones and the shift-related properties of events that haven't ended. The page
 * does this before uploading, and trimming twice changes nothing. Non-calendar text is returned unchanged.
 */
export function trimCalendar(text: string, now: number): string {
  const lines = linesOf(text);
  if (!isComplete(lines)) return text;
  const events = componentsIn(lines, 'VEVENT').map(usedLinesOf);
  // A revision that moved an event into the past still replaces the earlier one, and an exception needs its series.
  const current = new Set(
    events
      .filter((event) => !isOver(event, now) && lineOf(event, 'UID'))
      .flatMap((event) => [revisionKey(event), revisionKey([lineOf(event, 'UID') ?? ''])]),
  );
  const kept = events.filter((event) => !isOver(event, now) || current.has(revisionKey(event)));
  const before = Number(lineOf(lines, PAST_EVENTS)?.slice(PAST_EVENTS.length)) || 0;
  return wrap('VCALENDAR', [
    `${PAST_EVENTS}${before + events.length - kept.length}`,
    ...componentsIn(lines, 'VTIMEZONE').flatMap((zone) => wrap('VTIMEZONE', zone)),
    ...kept.flatMap((event) => wrap('VEVENT', event)),
  ]).join('\n');
}

/** Removes repeated lines, and alarms, whose summary and attendees could be mistaken for the event's. */
function usedLinesOf(event: Lines): Lines {
  const [first, last] = [event.indexOf('BEGIN:VALARM'), event.lastIndexOf('END:VALARM')];
  const used = [...new Set(event.filter((line, index) => (index < first || index > last) && USED.test(line)))];
  // An exception is one date, even if the export copies the repeats of its series into it.
  return lineOf(used, 'RECURRENCE-ID') === undefined ? used : used.filter((line) => !REPEATS.test(line));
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
  const replaced = lineOf(event, 'RECURRENCE-ID');
  if (/THISANDFUTURE/i.test(replaced ?? '')) return false;
  const added = event.filter((line) => line.startsWith('RDATE')).flatMap((line) => line.split(','));
  const others = [...added, ...(replaced === undefined ? [] : [replaced])].map((each) => wallTimeOf(`:${each}`));
  const limit = now - Math.max(0, lengthOf(event)) - MARGIN_MS;
  return [lastStartOf(event), ...others].every((start) => start < limit);
}

export const partOf = (rule: string, name: string): string | undefined =>
  new RegExp(`[:;]${name}=([^;]+)`).exec(rule)?.[1];

/** A time after which the event's rule has no more dates. NaN if it has no end, or only expanding it would tell. */
export function lastStartOf(event: Lines): number {
  const start = wallTimeOf(lineOf(event, 'DTSTART'));
  const rule = lineOf(event, 'RRULE')?.toUpperCase();
  if (rule === undefined) return start;
  const until = partOf(rule, 'UNTIL');
  if (until !== undefined) return wallTimeOf(`:${until}`);
  const [count, interval] = [Number(partOf(rule, 'COUNT')), Number(partOf(rule, 'INTERVAL') ?? 1)];
  const pace = paceOf(rule, interval, new Date(start).getUTCDate());
  if (pace === undefined || !(count > 0 && interval > 0)) return Number.NaN;
  // The period in which the series starts may have no date left.
  return start + (Math.ceil(count / pace.dates) + 1) * interval * pace.days * DAY_MS;
}

/** Days that each month has: up to the 28th, or up to the fourth of a weekday, counted from either end. */
const IN_EVERY_MONTH = /^(BYMONTHDAY=-?(1?\d|2[0-8])|BYDAY=([+-]?[1-4])?[A-Z,]+|BYDAY=[A-Z,]+;BYSETPOS=-?[1-4])$/;

/** The rule has at least `dates` dates in each period of `days`. Undefined for a rule that may skip a period. */
function paceOf(rule: string, interval: number, dayOfMonth: number): { days: number; dates: number } | undefined {
  const filters = (rule.match(/BY[A-Z]+=[^;]*/g) ?? []).toSorted();
  const isByWeekday = filters.every((each) => /^BYDAY=[A-Z,]+$/.test(each));
  const weekly = isByWeekday ? { days: 7, dates: new Set(partOf(rule, 'BYDAY')?.match(/\w\w/g)).size || 1 } : undefined;
  const onceIn = (days: number, parts: Lines) =>
    IN_EVERY_MONTH.test(parts.join(';') || `BYMONTHDAY=${dayOfMonth}`) ? { days, dates: 1 } : undefined;
  const byFrequency = new Map([
    ['HOURLY', filters.length === 0 ? { days: 1, dates: 24 } : undefined],
    ['DAILY', filters.length === 0 ? { days: 1, dates: 1 } : interval === 1 && weekly],
    ['WEEKLY', weekly],
    ['MONTHLY', onceIn(31, filters)],
    [
      'YEARLY',
      onceIn(
        366,
        filters.filter((each) => !each.startsWith('BYMONTH=')),
      ),
    ],
  ]);
  return byFrequency.get(partOf(rule, 'FREQ') ?? '') || undefined;
}
