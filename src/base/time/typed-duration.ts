import type { Temporal } from 'temporal-polyfill/implementation';
import { err, ok, type Result } from '../shared/result';

/** A number and its unit, such as `90m`, `1.5 hrs`, or `2 weeks`. */
const AMOUNT = /(\d{1,4}(?:\.\d\d?)?) ?(m(?:ins?|inutes?)?|h(?:rs?|ours?)?|d(?:ays?)?|w(?:eeks?)?)(?![a-z])/g;
const NUMBER_WORDS = 'one two three four five six seven eight nine ten'.split(' ');
const DAY_MINUTES = 1_440;
/** By the first letter of the unit. */
const UNIT_MINUTES: Record<string, number> = { m: 1, h: 60, d: DAY_MINUTES, w: 7 * DAY_MINUTES };

/** Adds a duration that a person typed in lowercase, such as `two days` or `1 hour and 30 minutes`. */
export function addTypedDuration(
  begin: Temporal.ZonedDateTime,
  typed: string,
): Result<Temporal.ZonedDateTime, 'unreadable'> {
  const text = withDigits(typed);
  const minutes = [...text.matchAll(AMOUNT)].reduce(
    (sum, [, amount, unit = '']) => sum + Number(amount) * (UNIT_MINUTES[unit.charAt(0)] ?? 0),
    0,
  );
  if (minutes < 1) return err('unreadable');
  const hasOnlyAmounts = /^(?:and|[ ,])*$/.test(text.replace(AMOUNT, ''));
  if (!hasOnlyAmounts) return err('unreadable');

  // Across a daylight saving change, `1 day` keeps the time of day, and `24 hours` doesn't.
  const namesDaysOrWeeks = /\d ?[dw]/.test(text);
  const days = namesDaysOrWeeks ? Math.floor(minutes / DAY_MINUTES) : 0;
  return ok(begin.add({ days, minutes: Math.round(minutes - days * DAY_MINUTES) }));
}

/** Turns `an hour` into `1 hour`, and `two days` into `2 days`. */
const withDigits = (typed: string): string =>
  typed
    .replace('half an hour', '30 minutes')
    .replace(/^an? /, '1 ')
    .replace(/^[a-z]+/, (word) => (NUMBER_WORDS.includes(word) ? String(NUMBER_WORDS.indexOf(word) + 1) : word));
