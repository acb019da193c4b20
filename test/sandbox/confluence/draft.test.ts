import { expect, it } from 'vitest';
import { bodyToText, toBody } from '../../../sandbox/confluence/body';
import { cleanText, cleanTitle, problemWith } from '../../../sandbox/confluence/draft';

it.each([
  ['HTML', '<b>a</b> &lt; </p>', '<b>a</b> &lt; </p>'],
  ['CRLF', 'a\r\n\r\nb\rc', 'a\n\nb\nc'],
  ['a word processor’s breaks', 'a\vb\fc\u2028d', 'a\nb\nc\nd'],
  ['a byte order mark', '\uFEFFa', 'a'],
  ['control characters', 'a\0\u001b\tb\ud800', 'a\tb'],
  ['joined emoji', '👩‍💻', '👩‍💻'],
])('keeps the text of a paste with %s', (_kind, pasted, text) => {
  expect(bodyToText(toBody(cleanText(pasted)))).toBe(text);
});

it.each([
  ['Enter a title.', ' \0', 'a'],
  ['The title has 256 characters. Shorten it to 255 or fewer.', 'a'.repeat(256), 'a'],
  ['This space already has a page called “travel policy”. Choose another title.', ' travel  policy', 'a'],
  ['Enter or paste the text of the page.', 'Dogs', '\uFEFF\r\n\u200B'],
  ['The text has 100,001 characters. Shorten it to 100,000 or fewer.', 'Dogs', 'a'.repeat(100_001)],
  [undefined, 'Dogs', 'a'.repeat(100_000)],
])('answers a draft with: %s', (problem, title, text) => {
  expect(problemWith({ title: cleanTitle(title), text: cleanText(text) }, ['Travel policy'])).toBe(problem);
});
