import { expect, it } from 'vitest';
import { hasWords, isSameName, normalizeText } from '../../../src/base/shared/names';

it.each([
  ['decomposed umlauts, as macOS types them', 'Pru\u0308fung', 'Prüfung'],
  ['repeated spaces', 'Release  approval', 'Release approval'],
  ['non-breaking spaces', ' Release\u00a0approval\u202f', 'Release approval'],
  ['invisible characters', '\ufeffRelease\u200b approval\u0000', 'Release approval'],
  ['case', 'RELEASE Approval', 'release approval'],
])('isSameName ignores %s', (_what, one, other) => {
  expect(isSameName(one, other)).toBe(true);
});

it.each([
  ['Prüfung', 'Prufung'],
  ['Release 1', 'Release 11'],
  ['A B', 'AB'],
])('isSameName distinguishes “%s” from “%s”', (one, other) => {
  expect(isSameName(one, other)).toBe(false);
});

it('normalizeText keeps the letters as they were typed', () => {
  expect(normalizeText(' Große\u00a0 Änderung\n')).toBe('Große Änderung');
});

it.each([
  ['ＶＰＮの申請', 'vpn', true],
  ['İptal talebi', 'talebi\u3000iptal', true],
  ['Prüfung', 'PRUFUNG', true],
  ['ﾊﾟｽﾜｰﾄﾞ', 'パス', true],
  ['バス', 'パス', false],
])('searches "%s" for "%s": %s', (text, search, isFound) => {
  expect(hasWords(text, search)).toBe(isFound);
});
