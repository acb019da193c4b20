import type { Instant } from './brand';
import { HOUR_MS, MINUTE_MS } from './durations';

/** Messages and writes held up by a pause go out within this long after it ends. */
export const CATCH_UP_MS = 15 * MINUTE_MS;

/** A period when Atlassian's quota was used up, so Baton couldn't send messages or accept anything in Jira. */
export type Pause = { readonly since: Instant; readonly until: Instant };

/** `extendedFor` is the end of the last pause that extended `dueAt`. */
type TimeLimit = { readonly askedAt: Instant; readonly dueAt: Instant; readonly extendedFor?: Instant };

/**
 * Extends a deadline after a pause. Once Baton has caught up, people get the time they had left when the pause began,
 * up to an hour. Returns undefined if the deadline already allows for that.
 */
export function dueAfterPause({ askedAt, dueAt, extendedFor = 0 }: TimeLimit, pause: Pause): Instant | undefined {
  const isAskedAfterPause = askedAt >= pause.until;
  const isAlreadyExtended = extendedFor >= pause.until;
  if (isAskedAfterPause || isAlreadyExtended) return undefined;

  const leftMs = Math.max(0, dueAt - Math.max(pause.since, askedAt));
  const extendedDueAt = pause.until + CATCH_UP_MS + Math.min(leftMs, HOUR_MS);
  return dueAt < extendedDueAt ? extendedDueAt : undefined;
}

/** "11:00 AM UTC", for readers whose time zone is unknown. */
export const clockTimeInUtc = (at: Instant): string =>
  `${new Date(at).toLocaleTimeString('en-US', { timeZone: 'UTC', timeStyle: 'short' }).replace(/\s/, ' ')} UTC`;

/** The sentence that every surface starts with during a pause. `time` is its end, formatted for the reader. */
export const pausedUntilText = (time: string): string =>
  `Baton is paused until ${time} because Atlassian’s hourly API limit is used up.`;

/** The text for a request that was refused during a pause and has to be retried by the reader. */
export const tryAfterPauseText = (until: Instant, format: (at: Instant) => string = clockTimeInUtc): string =>
  `${pausedUntilText(format(until))} Try again then.`;

export const EXPORT_WAITS =
  'Baton is near Atlassian’s hourly limit, and is saving what is left for decisions. Exports can go on when the next hour begins.';
