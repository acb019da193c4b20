import { expect, it } from 'vitest';
import { addressesIn, splitAtAddresses } from '../../../../src/base/shared/text/addresses';
import { withLinks, withMrkdwnLinks } from '../../../../src/messaging/blocks/links';
import { renderOneOff } from '../../../../src/messaging/blocks/render';

const OFFER = 'https://files.example/d/q3_offer?tab=2';

it.each([
  `The offer is at ${OFFER}.`,
  `(see ${OFFER}), please`,
  `“${OFFER}”`,
  `${OFFER}?!`,
  `${OFFER}—see there`,
  `‘${OFFER}’`,
  `（${OFFER}）`,
  `${OFFER}：見て`,
  `${OFFER}；ok`,
  `${OFFER}（最終）`,
  `${OFFER}\nThanks`,
  `見積は${OFFER}をご覧ください。`,
])('finds the address in %j, and loses no text', (text) => {
  const pieces = splitAtAddresses(text, addressesIn(text));

  expect(pieces.filter(({ isAddress }) => isAddress)).toEqual([{ text: OFFER, isAddress: true }]);
  expect(pieces.map((piece) => piece.text).join('')).toBe(text);
});

it.each([
  'http://intranet:8080',
  'https://a.example/Q3の見積（最終）.pdf',
  'https://a.example/l’offre.pdf',
  'https://a.example/wiki/Baton_(running)',
  'HTTPS://A.example/Größe',
  'https://a.example/id_',
  'https://a.example/v1...v2',
])('keeps %s whole', (address) => {
  expect(addressesIn(`See ${address}.`)).toEqual([address]);
});

it.each([
  ['a shortened address', 'https://files.example/d/q3_of…'],
  [
    'words that may be its end',
    'https://files.example/d/2026年度予算 https://a.example/Q3の見積 https://a.example/x请查看',
  ],
  ['Slack’s markup', `<${OFFER}|the offer>`],
  ['Markdown', `[the offer](${OFFER})`],
  ['a name before the host', 'https://bank.example@other.example/'],
  ['a Cyrillic letter in the host', 'https://fil\u0435s.example/'],
  ['a host in another notation', 'https://0x0a000001/'],
  ['a backslash', 'https://other.example\\.bank.example/'],
  ['an invisible character', 'https://files.example/\u202efdp.exe'],
  ['another scheme', 'javascript:alert(1) ftp://files.example'],
  ['no host', 'https://.'],
])('links nothing in %s', (_, text) => {
  expect(addressesIn(text)).toEqual([]);
});

it('links only the allowed addresses', () => {
  expect(splitAtAddresses(`${OFFER}2`, [OFFER])).toEqual([{ text: `${OFFER}2` }]);
});

it('unlinks an address that is cut to fit a message', () => {
  const text = `${OFFER}${'0'.repeat(1_500)}`;
  const body = withLinks(Array(20).fill({ type: 'rich_text_section', elements: [{ type: 'text', text }] }), [text]);

  expect(JSON.stringify(body)).toContain('"link"');
  expect(JSON.stringify(renderOneOff({ body, spoken: [] }))).not.toContain('"link"');
});

it('links an address in escaped mrkdwn', () => {
  expect(withMrkdwnLinks(`> See ${OFFER}&amp;page=3.`, [`${OFFER}&page=3`])).toBe(`> See <${OFFER}&amp;page=3>.`);
});
