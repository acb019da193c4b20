import type { Instant } from './brand';
import { MINUTE_MS } from './durations';

/** The messages and writes that a pause has held up go out within this time after it. */
export const CATCH_UP_MS = 15 * MINUTE_MS;

/** "11:00 AM UTC", for readers whose time zone is unknown. */
export const clockTimeInUtc = (at: Instant): string =>
  `${new Date(at).toLocaleTimeString('en-US', { timeZone: 'UTC', timeStyle: 'short' }).replace(/\s/, ' ')} UTC`;

/** The sentence that every surface starts with during a pause. `time` is its end, formatted for the reader. */
export const pausedUntilText = (time: string): string =>
  `Baton is paused until ${time} because Atlassian’s hourly API limit is used up.`;

/** For a request that was refused because of the pause, and that the reader has to repeat. */
export const tryAfterPauseText = (until: Instant, format: (at: Instant) => string = clockTimeInUtc): string =>
  `${pausedUntilText(format(until))} Try again then.`;
