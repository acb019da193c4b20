import type { Instant } from '../shared/brand';
import { DAY_MS } from '../shared/durations';
import { instantOf } from './wall-clock';

/** Local time in one time zone. A day is the number of days since January 1, 1970. */
export type Zone = {
  dayOf(at: Instant): number;
  /** `time` is `HH:MM`. */
  instantOf(day: number, time: string): Instant;
};

export type Zones = (timeZone: string) => Zone;

/** Loaded on demand, so that acknowledging a click doesn't wait for it. */
export async function loadZones(): Promise<Zones> {
  const { Temporal } = await import('temporal-polyfill/implementation');
  const epoch = new Temporal.PlainDate(1970, 1, 1);
  return (timeZone) => {
    // `instantOf` keeps its results too, but turning a day's number into a date is slow by itself.
    const known = new Map<string, Instant>();
    return {
      dayOf(at) {
        const { year, month, day } = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone);
        return Date.UTC(year, month - 1, day) / DAY_MS;
      },
      instantOf(day, time) {
        const key = `${day} ${time}`;
        const instant = known.get(key) ?? instantOf(epoch.add({ days: day }), time, timeZone);
        known.set(key, instant);
        return instant;
      },
    };
  };
}
