import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { clip, escapeMrkdwn } from '../../../src/messaging/blocks/limits';

/** Random code units, including lone surrogates. */
const halves = fc.array(fc.nat(0xffff), { maxLength: 60 }).map((units) => String.fromCharCode(...units));
/** Text with frequent markup characters. */
const markup = fc.string({
  unit: fc.constantFrom(
    ...'&<>*_~`!@#:|a; \n\r\u0000\u202e\u2066',
    '&amp;',
    '&lt',
    '<!channel>',
    ':x:',
    '🚀',
    '\ud83d',
  ),
  maxLength: 60,
});
const anyText = fc.oneof(fc.string({ unit: 'binary', maxLength: 60 }), halves, markup);

/** Control characters except line breaks, and direction marks. */
const UNSEEN = /(?!\n)\p{Cc}|[\u2028\u2029\u202a-\u202e\u2066-\u2069]/u;

it.each([
  ['keeps a text that fits', 'abc', 3, 'abc'],
  ['cuts a long text, with the ellipsis inside the limit', 'abcd', 3, 'ab…'],
  ['does not split a surrogate pair', 'a🚀b', 3, 'a…'],
  ['keeps a surrogate pair that fits', 'a🚀', 3, 'a🚀'],
  ['does not split an entity', 'a&lt;b', 4, 'a…'],
  ['keeps an entity that fits', 'a&lt;bc', 6, 'a&lt;…'],
  ['replaces a lone surrogate', 'a\ud83db', 3, 'a\ufffdb'],
  ['replaces control characters with spaces', 'a\u0000b\tc\u009fd', 9, 'a b c d'],
  ['normalizes line breaks', 'a\r\nb\rc\u2028d\ne', 9, 'a\nb\nc\nd\ne'],
  ['removes direction marks', 'Ben\u202e gnp.exe\u202c \u2066x\u2069', 20, 'Ben gnp.exe x'],
  ['returns only the ellipsis if nothing fits', '🚀🚀', 2, '…'],
])('clip %s', (_claim, text, limit, clipped) => {
  expect(clip(text, limit)).toBe(clipped);
});

it('never exceeds the limit when clipping, and never splits a surrogate pair', async () => {
  await fc.assert(
    fc.property(anyText, fc.integer({ min: 1, max: 60 }), (text, limit) => {
      const clipped = clip(text, limit);

      expect(clipped.length).toBeLessThanOrEqual(limit);
      expect(clipped).not.toMatch(/\p{Surrogate}/u);
      expect(clipped).not.toMatch(UNSEEN);
    }),
    { numRuns: 1_000 },
  );
});

it('keeps the beginning of the text when clipping', async () => {
  const seen = fc.string({ unit: 'grapheme', maxLength: 60 }).filter((text) => !UNSEEN.test(text));

  await fc.assert(
    fc.property(seen, fc.integer({ min: 1, max: 60 }), (text, limit) => {
      expect(text.startsWith(clip(text, limit).replace(/…$/, ''))).toBe(true);
    }),
  );
});

it.each([
  ['a channel mention', '<!channel> now', '&lt;!channel&gt; now'],
  ['a link with a misleading label', '<https://evil.example|Jira>', '&lt;https://evil.example|Jira&gt;'],
  ['an entity typed by the user', 'a &amp; b', 'a &amp;amp; b'],
  ['mentions of a person and a channel', '<@U1> <#C1>', '&lt;@U1&gt; &lt;#C1&gt;'],
])('escapes %s', (_what, text, plain) => {
  expect(escapeMrkdwn(text)).toBe(plain);
});

it.each(['rollback_plan_v2', 'curl localhost:8080:tcp ~/app/*.log', '`npm ci`', 'at 10:30:45', 'Größe 合計'])(
  'leaves “%s” unchanged when escaping',
  (text) => {
    expect(escapeMrkdwn(text)).toBe(text);
  },
);

it('leaves no mentions or links after escaping', async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      expect(escapeMrkdwn(text)).not.toMatch(/[<>]/);
      expect(escapeMrkdwn(text)).not.toMatch(/&(?!(?:amp|lt|gt);)/);
      expect(escapeMrkdwn(text)).not.toMatch(UNSEEN);
    }),
    { numRuns: 1_000 },
  );
});

it.each([
  ['escapeMrkdwn cuts after escaping', (text: string, limit: number) => escapeMrkdwn(text, limit)],
  ['clip cuts escaped text', (text: string, limit: number) => clip(escapeMrkdwn(text), limit)],
])('%s, without splitting entities or surrogate pairs', async (_claim, cut) => {
  await fc.assert(
    fc.property(anyText, fc.integer({ min: 1, max: 60 }), (text, limit) => {
      const clipped = cut(text, limit);

      expect(clipped.length).toBeLessThanOrEqual(limit);
      expect(clipped).not.toMatch(/&(?!(?:amp|lt|gt);)/);
      expect(clipped).not.toMatch(/[<>]|\p{Surrogate}/u);
    }),
    { numRuns: 1_000 },
  );
});

it('keeps the visible text when escaping', async () => {
  const words = fc.string({ unit: fc.constantFrom(...'&<>abc;|@!# *_~`:') });
  const read = (text: string) => text.replace(/&lt;/g, '<').replace(/&gt;/g, '>').replace(/&amp;/g, '&');

  await fc.assert(
    fc.property(words, (text) => {
      expect(read(escapeMrkdwn(text))).toBe(text);
    }),
  );
});
