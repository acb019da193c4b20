import { sharedTexts as texts } from '../texts/shared';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** `3 days`, `2 hours`, `5 minutes`, `40 seconds`: rounded up, in the largest unit that leaves at least two. */
export function formatDuration(ms: number): string {
  if (ms > 2 * DAY_MS) return texts.days(Math.ceil(ms / DAY_MS));
  if (ms > 2 * HOUR_MS) return texts.hours(Math.ceil(ms / HOUR_MS));
  if (ms > 2 * MINUTE_MS) return texts.minutes(Math.ceil(ms / MINUTE_MS));
  return texts.seconds(Math.max(0, Math.ceil(ms / 1_000)));
}
