import { sharedTexts as texts } from '../texts/shared';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** `3 days`, `2 hours`, `5 minutes`, `40 seconds`: in the largest unit that leaves at least two; rounded up by default. */
export function formatDuration(ms: number, round = Math.ceil): string {
  if (ms > 2 * DAY_MS) return texts.days(round(ms / DAY_MS));
  if (ms > 2 * HOUR_MS) return texts.hours(round(ms / HOUR_MS));
  if (ms > 2 * MINUTE_MS) return texts.minutes(round(ms / MINUTE_MS));
  return texts.seconds(Math.max(0, round(ms / 1_000)));
}
