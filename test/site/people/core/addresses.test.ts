import { expect, it } from 'vitest';
import { isDomain, oneAddressIn } from '../../../../src/site/people/core/addresses';

it.each([
  'Pat Doe <pat@example.com>;',
  'pat@example.com.',
  'Pat Doe (pat@example.com)',
  'pat@example.com <pat@example.com>',
  'pat\u200B@example.com\u00A0',
  '"Doe, Pat" <Pat@Example.com>',
  "'pat@example.com' <pat@example.com>",
  'Pat Doe [mailto:pat@example.com]',
  '[pat@example.com|mailto:pat@example.com]',
  'pat@example.com;pat@example.com;',
  'My manager is “pat@example.com”.',
  'ｐａｔ＠example.com',
  'Pat pat@example.com',
  'Pat Doe - pat@example.com',
  'Doe, Patricia pat@example.com',
  'Patricia M. Doe pat@example.com',
  'my manager is pat@example.com',
  'Manager: pat@example.com',
  'boss mailto:pat@example.com',
])('finds the address in %s', (text) => {
  expect(oneAddressIn(text)).toBe('pat@example.com');
});

it.each([
  'pat@example.com, sam@example.com',
  'pat@example.com <sam@example.com>',
  'pat@example.com, sam@example',
  'pat,doe@example.com',
  'pat;doe@example.com',
  'pat. doe@example.com',
  'pat doe@example.com',
  'Pat doe@example.com',
  'Pat Doe@example.com',
  'pat . doe@example.com',
  'pat_ doe@example.com',
  'pat\u00A0doe@example.com',
  'mary ann.smith@example.com',
  'john johnson@example.com',
  'Pat Doe <pat doe@example.com>',
  'Pat Doe pat. doe@example.com',
  'Ask Pat doe@example.com',
  'mailto:pat doe@example.com',
  'my manager is pat doe@example.com',
  'pat@example.co,uk',
  'pat@example.com_old',
  'pat..doe@example.com',
  'o’brien@example.com',
  'müller@example.com',
  '"pat doe"@example.com',
  'pat@sam@example.com',
  'Pat Doe',
  `pat@example.com${' '.repeat(1_000)}`,
])('finds no unambiguous address in %s', (text) => {
  expect(oneAddressIn(text)).toBeUndefined();
});

it.each([
  ["o'brien+hr@example.com", "o'brien+hr@example.com"],
  ['Pat Doe doe@example.com', 'doe@example.com'],
  ['Pat Doe Jr. <doe@example.com>', 'doe@example.com'],
  ['Pat Doe Jr. doe@example.com', 'doe@example.com'],
  ['pat doe pat.doe@example.com', 'pat.doe@example.com'],
  ['Pat Doe PDoe@example.com', 'pdoe@example.com'],
  ['Pat <pat@Müller.example>', 'pat@xn--mller-kva.example'],
])('keeps all of %s', (text, address) => {
  expect(oneAddressIn(text)).toBe(address);
});

it.each(['müller.example', 'example.com', 'example-.com', 'example', '*.example.com', 'ü/x.example'])(
  'allows the domain %s only if an address can have it',
  (domain) => {
    expect(isDomain(domain)).toBe(oneAddressIn(`pat@${domain}`) !== undefined);
  },
);
