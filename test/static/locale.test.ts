import { afterEach, expect, it } from 'vitest';
import { dueText } from '../../static/app/src/approval/steps';
import { plural } from '../../static/app/src/texts/plural';
import { formatInstant } from '../../static/app/src/ui/dates';
import { dateFormat, formatNumber, setLocale } from '../../static/app/src/ui/locale';

afterEach(() => setLocale(undefined));

it.each([
  ['en-US', '4:30 PM'],
  ['en-AU', '4:30 PM'],
  ['de_DE', '16:30'],
  ['en_UK', '16:30'],
])('takes only the clock from the locale %s', (locale, time) => {
  const format = dateFormat({ dateStyle: 'medium', timeStyle: 'short', timeZone: 'UTC' });

  setLocale(locale);

  expect(format(Date.UTC(2026, 11, 3, 16, 30)).replace(/\s/g, ' ')).toBe(`Dec 3, 2026, ${time}`);
  expect(plural(1_200, '# day', '# days')).toBe('1,200 days');
  expect(formatNumber(3.3, { style: 'unit', unit: 'day', unitDisplay: 'long' })).toBe('3.3 days');
});

it('shows a due date without a time as that day, in the zone where it was chosen', () => {
  expect(dueText(new Date(2099, 11, 30, 23, 59).getTime(), '2099-12-30')).toBe('Due Dec 30, 2099');
});

it('adds the year to a date only outside the current year', () => {
  const year = new Date().getFullYear();
  const format = (inYear: number) => formatInstant(new Date(inYear, 9, 12, 10, 4).getTime()).replace(/\s/g, ' ');

  setLocale('en-US');

  expect([format(year), format(year - 1)]).toEqual(['Oct 12, 10:04 AM', `Oct 12, ${year - 1}, 10:04 AM`]);
});
