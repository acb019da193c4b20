import { afterEach, expect, it } from 'vitest';
import { plural } from '../../static/app/src/texts/plural';
import { dateFormat, setLocale } from '../../static/app/src/ui/locale';

afterEach(() => setLocale(undefined));

it.each([
  ['en-US', '12/3/26', '1,200 days'],
  ['de_DE', '03.12.26', '1.200 days'],
  ['en_UK', '03/12/2026', '1,200 days'],
])('writes dates and numbers for the locale %s', (locale, day, count) => {
  const format = dateFormat({ dateStyle: 'short', timeZone: 'UTC' });

  setLocale(locale);

  expect([format(Date.UTC(2026, 11, 3)), plural(1_200, '# day', '# days')]).toEqual([day, count]);
});
