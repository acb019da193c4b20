import type { Instant } from '../brand';
import { MINUTE_MS } from '../durations';
import { localDateOf } from './proposed-due-date';

/**
 * The moment when something is due. `dueOn` (`YYYY-MM-DD`) is set for a due date without a time, and `dueAt` is then the
 * last minute of that day for the person who chose it.
 */
export type ShownDeadline = { readonly dueAt: Instant; readonly dueOn?: string };

/** The reader's time zone, or those of a channel's readers. A reader whose zone is unknown is left out. */
export type ReaderZones = string | undefined | readonly (string | undefined)[];

/** How a surface writes the parts of a deadline. */
type DeadlineFormat<T> = {
  day(date: string): string;
  moment(at: Instant): T;
  /** The moment beside another day, where it has to say whose time it is. Defaults to `moment`, if that names a zone. */
  ownMoment?(at: Instant): T;
};

/**
 * Decides how a deadline reads, for every message, page, and file. With "Jan 7" chosen in Los Angeles, it is "Jan 7"
 * there, and "Jan 7 (Jan 8, 4:59 PM your time)" in Tokyo. Chosen in Tokyo, it is "Jan 7, 6:59 AM" in Los Angeles.
 */
export function wordDeadline<T>(
  { dueAt, dueOn }: ShownDeadline,
  readerZones: ReaderZones,
  { day, moment, ownMoment = moment }: DeadlineFormat<T>,
): readonly (string | T)[] {
  if (dueOn === undefined) return [moment(dueAt)];
  const zones = [...new Set([readerZones].flat())].filter((zone) => zone !== undefined);
  const endsOnOtherDay = zones.some((zone) => localDateOf(dueAt, zone) !== dueOn);
  if (endsOnOtherDay) return [day(dueOn), ' (', ownMoment(dueAt), ')'];
  const endsBeforeMidnight = zones.some((zone) => localDateOf(dueAt + MINUTE_MS, zone) === dueOn);
  return endsBeforeMidnight ? [moment(dueAt)] : [day(dueOn)];
}
