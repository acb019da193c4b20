type Period = { readonly day: number; readonly from: string; readonly to: string };

export const HOUR_MINUTES = 60;
export const WHOLE_DAY_MINUTES = 24 * HOUR_MINUTES;

/** Returns the length of the longest working day, or 24 hours if there is no calendar. */
export function minutesPerDay(calendar: { readonly hours: readonly Period[] } | undefined): number {
  const sums = new Map<number, number>();
  for (const period of calendar?.hours ?? []) {
    const { day, from, to } = period;
    const end = minutesSinceMidnight(to) + (isNightShift(period) ? WHOLE_DAY_MINUTES : 0);
    sums.set(day, (sums.get(day) ?? 0) + Math.max(0, end - minutesSinceMidnight(from)));
  }
  return Math.max(0, ...sums.values()) || WHOLE_DAY_MINUTES;
}

function minutesSinceMidnight(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return hours * HOUR_MINUTES + minutes || 0;
}

export const TIME_OF_DAY = /^([01]\d|2[0-3]):[0-5]\d$/;

/** For hours that a person has entered. False while a time is invalid or only partly typed. */
export const isNightShift = ({ from, to }: Period): boolean =>
  to < from && TIME_OF_DAY.test(from) && TIME_OF_DAY.test(to);
