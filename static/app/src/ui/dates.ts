// The date style of all pages: "Oct 12, 10:04 AM" with the viewer's clock, with the year only if it isn't this year.
import { type ShownDeadline, wordDeadline } from '../../../../src/base/shared/steps/deadline-words';
import { dateTexts } from '../texts/dates';
import { dayIn } from './days';
import { dateFormat } from './locale';

export const DATE = { month: 'short', day: 'numeric' } as const;
export const TIME = { hour: 'numeric', minute: '2-digit' } as const;

function withYearIfNeeded(options: Intl.DateTimeFormatOptions): (at: number) => string {
  const withoutYear = dateFormat(options);
  const withYear = dateFormat({ ...options, year: 'numeric' });
  const yearOf = dateFormat({ year: 'numeric', timeZone: options.timeZone });
  return (at) => (yearOf(at) === yearOf(Date.now()) ? withoutYear : withYear)(at);
}

/** "Oct 12, 10:04 AM" */
export const formatInstant = withYearIfNeeded({ ...DATE, ...TIME });

/** "10:04 AM" */
export const formatTime = dateFormat(TIME);

/** "Oct 12" */
export const formatDate = withYearIfNeeded(DATE);

/** "Mon, Oct 12" */
export const formatDay = withYearIfNeeded({ weekday: 'short', ...DATE });

const formatUtcDate = withYearIfNeeded({ ...DATE, timeZone: 'UTC' });

/** Formats a `YYYY-MM-DD` date as "Oct 12", whatever the viewer's time zone. */
export const formatIsoDate = (date: string): string => formatUtcDate(Date.parse(date));

const formatUtcTime = dateFormat({ ...TIME, timeZone: 'UTC' });

/** Formats an `HH:MM` time as "10:04 AM". */
export const formatTimeOfDay = (time: string): string => formatUtcTime(Date.parse(`1970-01-01T${time}Z`));

const formatUtcMoment = withYearIfNeeded({ weekday: 'short', ...DATE, ...TIME, timeZone: 'UTC' });

/** Formats a `YYYY-MM-DDTHH:MM` time as "Mon, Oct 12, 10:04 AM", whatever the viewer's time zone. */
export function formatIsoMoment(moment: string): string | undefined {
  const at = Date.parse(`${moment}Z`);
  return Number.isNaN(at) ? undefined : formatUtcMoment(at);
}

export const isToday = (at: number, now = Date.now()): boolean =>
  new Date(at).toDateString() === new Date(now).toDateString();

/** "today, 10:04 AM" or "Oct 12, 10:04 AM" */
export const momentText = (at: number): string => (isToday(at) ? dateTexts.today(formatTime(at)) : formatInstant(at));

export const formatDeadline = (deadline: ShownDeadline): string =>
  wordDeadline(deadline, Intl.DateTimeFormat().resolvedOptions().timeZone, {
    day: formatIsoDate,
    moment: momentText,
    ownMoment: (at) => dateTexts.yourTime(momentText(at)),
  }).join('');

const formatUtcDay = withYearIfNeeded({ weekday: 'short', ...DATE, timeZone: 'UTC' });

/** "Mon, Oct 12" in another person's time zone. Without one, it is the viewer's day. */
export const formatDayIn = (at: number, timeZone?: string): string => formatUtcDay(Date.parse(dayIn(at, timeZone)));

export const isMidnight = (at: number, timeZone?: string): boolean => dayIn(at - 1, timeZone) !== dayIn(at, timeZone);

/** A day that begins in `timeZone` is the same for every viewer. Any other moment is shown on the viewer's clock. */
export const formatDayOrInstant = (at: number, timeZone?: string): string =>
  isMidnight(at, timeZone) ? formatDayIn(at, timeZone) : formatInstant(at);
