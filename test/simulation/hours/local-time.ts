import { HOUR_MS } from '../../../src/base/shared/durations';

/** Monday to Friday, between two whole hours. This uses none of the app's calendar code. */
export type WorkingHours = { readonly zone: string; readonly from: number; readonly to: number };

const formats = new Map<string, Intl.DateTimeFormat>();

/** `YYYY-MM-DD HH:MM:SS` on the zone's clocks. */
export function localTimeOf(timeZone: string, at: number): string {
  const format =
    formats.get(timeZone) ?? new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'medium' });
  formats.set(timeZone, format);
  return format.format(at);
}

export const localDateOf = (zone: string, at: number): string => localTimeOf(zone, at).slice(0, 10);

export function isAtWork({ zone, from, to }: WorkingHours, at: number): boolean {
  const local = new Date(`${localTimeOf(zone, at)}Z`);
  const isWeekend = local.getUTCDay() % 6 === 0;
  return !isWeekend && from <= local.getUTCHours() && local.getUTCHours() < to;
}

/** `at` itself during working hours. Each of the company's zones is a whole number of hours from UTC. */
export function nextWorkingMoment(hours: WorkingHours, at: number): number {
  let next = at;
  while (!isAtWork(hours, next)) next += HOUR_MS - (next % HOUR_MS);
  return next;
}

export const hasClockChange = (zone: string, from: number, to: number): boolean =>
  offsetOf(zone, from) !== offsetOf(zone, to);

const offsetOf = (zone: string, at: number): number =>
  Math.round((Date.parse(`${localTimeOf(zone, at)}Z`) - at) / HOUR_MS);
