import { expect, it } from 'vitest';
import { namesToErase, quotedTextOf, withoutMentioned } from '../../../../src/site/people/core/mentions';

it.each([
  [['@Priya', '@Priya Nair'], '@Priya Nair or @Priya', 'Former user or Former user'],
  [['user'], 'Ask Former user', 'Ask Former user'],
  [['@田中'], '@田中さん', 'Former userさん'],
])('erases %j from "%s"', (names, text, expected) => {
  const mentions = names.map((displayName) => ({ account: 'closed', displayName }));
  expect(withoutMentioned({ text }, namesToErase(mentions, ['closed']))).toEqual({ text: expected });
});

it('excludes typed names from the quoted text, because erasure leaves them', () => {
  expect(quotedTextOf({ title: 'For @Priya', terms: { text: '@Priya' }, basis: { excerpt: 'Hello' } })).toBe('Hello');
});
