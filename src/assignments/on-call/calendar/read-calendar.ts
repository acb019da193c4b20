import { expandRecurringEvent, sync, type VEvent } from 'node-ical';
import { Temporal } from 'temporal-polyfill/implementation';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { err, ok, type Result } from '../../../base/shared/result';
import { lineOf, wrap } from '../../../base/shared/text/calendar-text';
import { LIMITS } from '../../core/on-call/limits';
import { daysFrom, overlap } from '../../core/on-call/spans';
import type { TimeSpan } from '../../schema/schedule-schema';
import { listedDatesOf, withAddedDates } from './added-dates';
import { definedZonesIn, problemOf } from './check-event';
import { namesOf, spanOfInstance, unknownZoneOf } from './instances';
import { forLibrary, type Lines, normalizeCalendar, quotedExcerpt, unreadable } from './normalize';
import { effortOf } from './repeats';

/** `name` is the title of the event or an attendee's email address. */
export type NamedShift = TimeSpan & { readonly name: string };

/** `problem` completes a sentence that starts with the title. */
export type SkippedEvent = { readonly title: string; readonly problem: string };

export type CalendarShifts = {
  /** Sorted earliest first. */
  readonly shifts: readonly NamedShift[];
  readonly skipped: readonly SkippedEvent[];
  /** The number of past events. */
  readonly past: number;
  /** Set if fewer than 12 months fit in a schedule. */
  readonly months?: number;
};

export type CalendarOptions = {
  readonly timeZone: string;
  readonly at: Instant;
  readonly namesMember: (title: string) => boolean;
};

type Context = CalendarOptions & {
  readonly year: TimeSpan;
  readonly expand: typeof expandRecurringEvent;
  readonly spendDates: (amount: number) => void;
};

const MAX_EVENT_DATES = 10_000;
const MAX_FILE_DATES = 30_000;
const MAX_PARSED_CHARS = 4_000_000;
/** A shift that starts within the year can run up to this many days past its end before being truncated. */
const OVERHANG_DAYS = 31;

const BAD_RULE = 'has a repeat rule that Baton can’t read';

/**
 * Reads an iCalendar file's shifts for the year starting at `at`. Unreadable events are skipped and listed. Throws
 * `InvalidInputError` if no shifts remain, or as soon as the file exceeds the processing budget.
 */
export function readCalendar(text: string, options: CalendarOptions, expand = expandRecurringEvent): CalendarShifts {
  const { zones, events, past } = normalizeCalendar(text, options.at);
  const spendDates = createBudget(MAX_FILE_DATES, 'has too many repeating events. Export only the on-call calendar');
  const context = { ...options, year: daysFrom(options.at, LIMITS.daysAhead), expand, spendDates };
  const definedZones = definedZonesIn(zones);
  const problems = new Map(events.map((event) => [event, problemOf(event, definedZones)]));
  const readable = events.filter((event) => problems.get(event) === undefined);
  const parsed = parseEvents(readable, zones, options.timeZone);

  // Keyed by content, which drops duplicates.
  const shifts = new Map<string, NamedShift>();
  const skipped: SkippedEvent[] = [];
  for (const event of events) {
    const problem = problems.get(event);
    const read = problem === undefined ? shiftsOf(event, parsed.get(event), context) : err(problem);
    if (read.ok) for (const shift of read.value) shifts.set(JSON.stringify(shift), shift);
    else skipped.push({ title: titleOf(event), problem: read.error });
  }
  if (shifts.size === 0) throw noShiftsError(skipped);
  const sorted = [...shifts.values()].sort((one, other) => one.from - other.from);
  return { ...monthsThatFit(sorted, options), skipped, past };
}

/** Returns a function that adds up work, and refuses the whole file once the sum passes the limit. */
function createBudget(limit: number, problem: string): (amount: number) => void {
  let spent = 0;
  return (amount) => {
    spent += amount;
    if (spent > limit) throw unreadable(problem);
  };
}

const titleOf = (event: Lines): string =>
  lineOf(event, 'SUMMARY')
    ?.replace(/^[^:]*:/, '')
    .replace(/\\([,;\\])/g, '$1')
    .slice(0, 60) || 'Untitled';

const noShiftsError = ([first]: readonly SkippedEvent[]): Error =>
  unreadable(
    first === undefined
      ? 'has no shifts in the next 12 months. Export a current calendar'
      : `has no shifts that Baton can read. The event ${quotedExcerpt(first.title)} ${first.problem}. Correct it, and export again`,
  );

/** Keeps all shifts if a schedule can store that many, and otherwise as many whole months as fit. */
function monthsThatFit(
  shifts: readonly NamedShift[],
  { at, timeZone }: CalendarOptions,
): Pick<CalendarShifts, 'shifts' | 'months'> {
  const firstTooMany = shifts[LIMITS.importedShifts];
  if (firstTooMany === undefined) return { shifts };
  const now = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone);
  for (let months = 11; months > 0; months -= 1) {
    const end = now.add({ months }).epochMilliseconds;
    const fitting = shifts.filter(({ from }) => from < end);
    if (end <= firstTooMany.from && fitting.length > 0) return { shifts: fitting, months };
  }
  throw unreadable(
    `has more than ${LIMITS.importedShifts.toLocaleString('en-US')} shifts in a month. Export only the on-call calendar`,
  );
}

/** Returns undefined instead of the library's errors, because their messages mean nothing to the user. */
function unlessUnreadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error) return undefined;
    throw error;
  }
}

/**
 * Parses the events with the library, node-ical. One bad event makes it reject the whole list, so a rejected list is
 * bisected until only that event is dropped.
 */
function parseEvents(
  allEvents: readonly Lines[],
  zones: readonly Lines[],
  timeZone: string,
): ReadonlyMap<Lines, VEvent> {
  const spendChars = createBudget(MAX_PARSED_CHARS, 'has too many events that can’t be read. Export it again');
  const zoneLines = zones.flatMap((zone) => wrap('VTIMEZONE', zone));

  function parse(events: readonly Lines[]): readonly (readonly [Lines, VEvent])[] {
    const eventLines = events.flatMap((event, index) => wrap('VEVENT', forLibrary(event, `e${index}`, timeZone)));
    const lines = wrap('VCALENDAR', [...zoneLines, ...eventLines]);
    spendChars(lines.reduce((sum, line) => sum + line.length, 0));
    const components = unlessUnreadable(() => sync.parseICS(lines.join('\r\n')));
    if (components === undefined) {
      const half = Math.floor(events.length / 2);
      return half === 0 ? [] : [...parse(events.slice(0, half)), ...parse(events.slice(half))];
    }
    return events.flatMap((event, index) => {
      const found = components[`e${index}`];
      return found?.type === 'VEVENT' ? [[event, found] as const] : [];
    });
  }

  return new Map(parse(allEvents));
}

function problemOfParsed(lines: Lines, event: VEvent): string | undefined {
  if (!(event.start instanceof Date && event.end instanceof Date)) return 'needs one start and one end';
  if (lineOf(lines, 'RRULE') !== undefined && event.rrule === undefined) return BAD_RULE;
  const zone = unknownZoneOf(event);
  if (zone !== undefined) return `names the unknown time zone ${quotedExcerpt(zone)}`;
  return event.end > event.start ? undefined : 'needs an end after its start';
}

function shiftsOf(lines: Lines, event: VEvent | undefined, context: Context): Result<readonly NamedShift[], string> {
  const { year, timeZone, expand, spendDates } = context;
  if (event === undefined) return err(lineOf(lines, 'RRULE') === undefined ? 'can’t be read' : BAD_RULE);
  const problem = problemOfParsed(lines, event);
  if (problem !== undefined) return err(problem);

  // Adds a day at each end, because the library compares whole days in the time zone of the process.
  const range = { from: year.from - DAY_MS, until: year.until + DAY_MS };
  const { periods, dates: ruleDates } = effortOf(lines, range);
  const dates = ruleDates + listedDatesOf(lines).length;
  // Negated, so that NaN is refused too.
  if (!(dates <= MAX_EVENT_DATES)) return err('repeats too often, or has repeated for too long');
  spendDates(dates);
  const limits = { from: new Date(range.from), to: new Date(range.until), maxIterations: 2 * periods + 10 };
  const instances = unlessUnreadable(() => expand(event, { ...limits, expandOngoing: true }));
  if (instances === undefined) return err(BAD_RULE);
  const found = instances.map((instance) => spanOfInstance(instance, timeZone));
  const spans = withAddedDates(found, lines, event, timeZone);
  if (!spans.ok) return spans;

  const names = namesOf(event, context.namesMember);
  // Each name gets its own copy of every shift. The first name's were counted above.
  spendDates(spans.value.length * (names.length - 1));
  const latestEnd = year.until + OVERHANG_DAYS * DAY_MS;
  return ok(
    spans.value
      .filter((span) => span.from < span.until && overlap(span, year))
      .flatMap(({ from, until }) => names.map((name) => ({ from, until: Math.min(until, latestEnd), name }))),
  );
}
