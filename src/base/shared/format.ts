// Counts, lists and durations in English, for both the app and its pages.
import { DAY_MS, HOUR_MS, MINUTE_MS } from './durations';

/** Picks the singular or plural text and replaces `#` with the count: `plural(n, '# person waits', '# people wait')`. */
export const plural = (count: number, one: string, other: string, format: (count: number) => string = String): string =>
  (count === 1 ? one : other).replace('#', format(count));

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export type ListStyle = {
  readonly conjunction?: 'and' | 'or';
  /** "A, B, and C" (the default) rather than "A, B and C". */
  readonly serialComma?: boolean;
};

/** Puts commas and the conjunction between the items, which don't have to be strings. */
export function listParts<T>(
  items: readonly T[],
  { conjunction = 'and', serialComma = true }: ListStyle = {},
): readonly (T | string)[] {
  const beforeLast = `${serialComma && items.length > 2 ? ',' : ''} ${conjunction} `;
  return items.flatMap((item, index) => {
    if (index === 0) return [item];
    const isLast = index === items.length - 1;
    return [isLast ? beforeLast : ', ', item];
  });
}

const MAX_LISTED = 3;

/** "A, B, C, and 4 others". One item over the limit is still named, to avoid "1 others". */
export function shortListParts<T>(items: readonly T[], style?: ListStyle, most = MAX_LISTED): readonly (T | string)[] {
  const isTooLong = items.length > most + 1;
  return listParts(isTooLong ? [...items.slice(0, most), `${items.length - most} others`] : items, style);
}

export const list = (items: readonly string[], style?: ListStyle): string => listParts(items, style).join('');

export const DAY_NAMES = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'] as const;

const UNIT_MS = { day: DAY_MS, hour: HOUR_MS, minute: MINUTE_MS, second: 1_000 };
type Unit = keyof typeof UNIT_MS;

type DurationStyle = {
  /** The units to choose from, largest first. */
  readonly units?: readonly Unit[];
  readonly round?: (amount: number) => number;
};

/** "3 days" or "90 minutes": uses the largest unit in which the amount is more than two, and rounds up by default. */
export function formatDuration(
  ms: number,
  { units = ['day', 'hour', 'minute', 'second'], round = Math.ceil }: DurationStyle = {},
): string {
  const unit = units.find((candidate) => ms > 2 * UNIT_MS[candidate]) ?? units.at(-1) ?? 'second';
  return plural(Math.max(0, round(ms / UNIT_MS[unit])), `# ${unit}`, `# ${unit}s`);
}
