const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const CLOSING_HOUR = 17;

/** The working hours in a day. The company works from Monday to Friday, 9:00 to 17:00 UTC. */
export const DAY = 8;
export const PAST_WEEKS = 4;
export const PAST_MS = PAST_WEEKS * 7 * DAY_MS;

/**
 * Counts working hours back from the end of the last working day before today, so that the same past fits every day of
 * the week. The past has room for 19 working days.
 */
export function workingHoursBefore(today: number, hours: number): number {
  const days = Math.ceil(hours / DAY);
  let midnight = today - (today % DAY_MS);
  for (let left = days; left > 0;) {
    midnight -= DAY_MS;
    if (![0, 6].includes(new Date(midnight).getUTCDay())) left -= 1;
  }
  return midnight + Math.round((CLOSING_HOUR - (hours - (days - 1) * DAY)) * HOUR_MS);
}
