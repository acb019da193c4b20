export function toDay(date: Date): string {
  const twoDigits = (number: number) => String(number).padStart(2, '0');
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
}

/** The day of an instant in a time zone, by default the viewer's. The Swedish locale writes it as `YYYY-MM-DD`. */
export const dayIn = (at: number, timeZone?: string): string =>
  new Intl.DateTimeFormat('sv-SE', { timeZone }).format(at);

/** Returns midnight at the start of `day`, plus `daysLater` days. Returns undefined if `day` isn't `YYYY-MM-DD`. */
export function startOf(day: string, daysLater = 0): number | undefined {
  const [, year, month, date] = /^(\d{4})-(\d{2})-(\d{2})$/.exec(day) ?? [];
  return date === undefined ? undefined : new Date(Number(year), Number(month) - 1, Number(date) + daysLater).getTime();
}

/** The days of the week, where Monday is 1. */
export const WEEK = [1, 2, 3, 4, 5, 6, 7];

/** Adds or removes a day, and keeps the days in weekday order. */
export const toggleDay = (days: readonly number[], changed: number): readonly number[] =>
  WEEK.filter((day) => days.includes(day) !== (day === changed));

/** The same time of day, this many weekdays later. */
export function weekdaysAfter(at: number, weekdays: number): number {
  const date = new Date(at);
  for (let left = weekdays; left > 0;) {
    date.setDate(date.getDate() + 1);
    if (date.getDay() !== 0 && date.getDay() !== 6) left -= 1;
  }
  return date.getTime();
}
