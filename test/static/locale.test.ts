import { afterEach, expect, it } from 'vitest';
import { plural } from '../../static/app/src/texts/plural';
import { formatInstant } from '../../static/app/src/ui/dates';
import { dateFormat, setLocale } from '../../static/app/src/ui/locale';

afterEach(() => setLocale(undefined));

it.each([
  ['en-US', '12/3/26', '1,200 days'],
  ['de_DE', '03.12.26', '1.200 days'],
  ['en_UK', '03/12/2026', '1,200 days'],
])('formats dates and numbers for the locale %s', (locale, day, count) => {
  const format = dateFormat({ dateStyle: 'short', timeZone: 'UTC' });

  setLocale(locale);

  expect([format(Date.UTC(2026, 11, 3)), plural(1_200, '# day', '# days')]).toEqual([day, count]);
});

it('adds the year to a date only outside the current year', () => {
  const year = new Date().getFullYear();
  const format = (inYear: number) => formatInstant(new Date(inYear, 9, 12, 10, 4).getTime()).replace(/\s/g, ' ');

  setLocale('en-US');

  expect([format(year), format(year - 1)]).toEqual(['Oct 12, 10:04 AM', `Oct 12, ${year - 1}, 10:04 AM`]);
});
