import type { Instant } from '../brand';

const WORKING_DAYS = 3;
const SUNDAY = 0;
const SATURDAY = 6;

/** The due date that Baton proposes for a direct request, as `YYYY-MM-DD`. Without one, nobody would be reminded. */
export function proposedDueDate(now: Instant, timeZone: string): string {
  const day = new Date(localDateOf(now, timeZone));
  let daysLeft = WORKING_DAYS;
  while (daysLeft > 0) {
    day.setUTCDate(day.getUTCDate() + 1);
    if (day.getUTCDay() !== SATURDAY && day.getUTCDay() !== SUNDAY) daysLeft -= 1;
  }
  return day.toISOString().slice(0, 10);
}

/** Whether a request that started at this time has no more time than Baton proposes. */
export const isWithinProposedTime = (startedAt: Instant, due: { at: Instant; timeZone: string }): boolean =>
  localDateOf(due.at, due.timeZone) <= proposedDueDate(startedAt, due.timeZone);

/** The Swedish locale formats dates like ISO 8601. */
export const localDateOf = (at: Instant, timeZone: string): string =>
  new Intl.DateTimeFormat('sv-SE', { timeZone }).format(at);
