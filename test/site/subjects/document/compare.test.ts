import { describe, expect, it } from 'vitest';
import { linesToStore } from '../../../../src/site/subjects/core/comparison/short-lines';
import { withoutNames } from '../../../../src/site/subjects/core/person-token';
import { compared, macro, mention, messageOf, p, table } from './given-document';

const EDIT = '[removed: 150] → [added: 450]';
const edited = (page: string) => compared(page.replaceAll('#', '150'), page.replaceAll('#', '450'));
const many = (count: number, text: (n: number) => string) => Array.from({ length: count }, (_, n) => text(n));

describe('a message', () => {
  it.each([
    [`Hotels: …a room of up to ${EDIT} euros.`, '<h2>Hotels</h2><p>You may book a room of up to # euros.</p>'],
    [`Rates › Japan › Meals: ${EDIT}`, `<h2>Rates</h2>${table('Country,Meals', 'Japan,#')}`],
    [`Pay ${EDIT} a night.`, p('Book early. Pay # a night. Breakfast is not included.')],
    [`Printers › Units: ${EDIT}`, table('Units,Item,Room', '#,Printers,Hall')],
    [`Printers › Price: ${EDIT}`, table('No.,Item,Price', '1,Printers,#')],
    [`2027 › Price: ${EDIT} euros`, table('Year,Price', '2027,# euros')],
    [`上限は${EDIT}円です。`, p('上限は#円です。')],
    [`desk (link: ${EDIT})`, '<a href="#">desk</a>'],
    ['[Table of contents] [added: (changed)]', macro('toc', '#')],
    [`${EDIT}\n${EDIT}`, p('#', '#')],
  ])('shows an edit as %j', (expected, page) => {
    expect(messageOf(edited(page))).toBe(expected);
  });

  it.each([
    ['Removed: b / c\nAdded: e', p('a', 'b', 'c', 'd'), p('a', 'd', 'e')],
    ['[removed: Every bill counts.] Every trip ends.', 'Every bill counts. Every trip ends.', 'Every trip ends.'],
    ['Moved here: a', p('a', 'b', 'c'), p('b', 'c', 'a')],
    ['Formatting changed: a', p('a'), '<h1>a</h1>'],
    [
      'Japan › Taxi: [added: 9]\nTo · [added: Taxi ·] Meals',
      table('To,Meals', 'Japan,5'),
      table('To,Taxi,Meals', 'Japan,9,5'),
    ],
    ['The layout or formatting changed, but no words.', p('a'), p('<u>a</u>')],
    [`${EDIT}\nThe layout or formatting also changed.`, p('a', '150'), p('<u>a</u>', '450')],
    [EDIT, p('<u>150</u>'), p('<u>450</u>')],
  ])('shows other changes as %j', (expected, before, after) => {
    expect(messageOf(compared(before, after))).toBe(expected);
  });

  it('splits no number in a long text without spaces', () => {
    expect(messageOf(edited(`${'上限'.repeat(99)}は#円`))).toContain(EDIT);
  });

  it('matches attachments only by name', () => {
    const file = (id: number, filename: string) => ({ id, filename, self: 'url' });
    const before = [file(1, 'quote.pdf'), file(2, 'plan.png'), file(3, 'offer a.pdf')];
    const after = [file(2, 'plan.png'), file(4, 'offer b.pdf'), file(5, 'quote.pdf')];

    expect(messageOf(compared(before, after, 'Files'))).toBe(
      'Files: quote.pdf [added: (replaced)]\nFiles · Removed: offer a.pdf\nFiles · Added: offer b.pdf',
    );
  });

  it('puts words that were struck through before words that were replaced', () => {
    const before = p('Book your flight early in the year.', 'We pay for taxis and for trains.');
    const after = p('Book your hotel early in the year.', 'We pay <s>for taxis and</s> for trains.');

    expect(messageOf(compared(before, after))).toMatch(/taxis.*\n.*hotel/);
  });

  it('keeps links and mentions in the second of two added paragraphs', () => {
    const added = p('Book early.', `Ask ${mention('abc')} or <a href="https://desk.example">the desk</a>.`);

    const [passage] = compared(p('Travel'), p('Travel') + added).passages;

    expect(passage?.pieces).toContainEqual(expect.objectContaining({ text: 'the desk', href: 'https://desk.example' }));
    expect(passage?.pieces).toContainEqual(
      expect.objectContaining({ text: expect.stringContaining('[~accountid:abc]') }),
    );
  });

  it.each(['word ', 'x', '😀', mention('a'.repeat(60))])('cuts %j, but not the change', (filler) => {
    const long = filler.repeat(150);
    const comparison = edited(
      `<h1>${long}</h1><p>${long} <a href="${'a/'.repeat(300)}#">desk</a> ${long}</p>`.repeat(5),
    );

    expect(messageOf(comparison)).toMatch(/150\] → .*450\]/);
    expect(withoutNames(messageOf(comparison))).not.toMatch(/~|a\]|\p{Surrogate}/u);
    expect(Buffer.byteLength(JSON.stringify(linesToStore(comparison.lines)))).toBeLessThan(2_048);
  });
});

it.each([
  ['rewritten', many(9, (n) => `old${n}`), many(9, (n) => `some other words ${n}`)],
  ['reversed', many(900, (n) => `rule${n}`), many(900, (n) => `rule${899 - n}`)],
])('reports too many changes for a %s page, but lists all passages', (_, before, after) => {
  const { isTooMuch, passages } = compared(p(...before), p(...after));

  expect(isTooMuch).toBe(true);
  expect(passages.at(-1)?.pieces).toMatchObject([{ text: after.join('\n') }]);
});

describe('a quote', () => {
  it.each([
    ['Pay 5.', 'Pay 9.', undefined, 'Pay 5.', 'Pay 9.'],
    ['One\nTwo', 'Pay 9.', undefined, p('One', 'Two'), p('Pay 9.')],
    ['', 'Pay 9.', undefined, '', 'Pay 9.'],
    ['Pay 5 now.', 'Pay 9 now.', 'passage', 'Hi. Pay 5 now. Bye.', 'Hi. Pay 9 now. Bye.'],
    ['Pay 5.', 'Pay 9.', 'passages', p('Helo there', 'Pay 5.'), p('Hello there', 'Pay 9.')],
    ['', 'Pay now.', 'passage', 'Hi. Bye.', 'Hi. Pay now. Bye.'],
    ['Pay now.', '', 'passage', 'Hi. Pay now.', 'Hi.'],
    ['Japan · 5 · 1', 'Japan · 9 · 2', 'passage', table('A,B,C', 'Japan,5,1'), table('A,B,C', 'Japan,9,2')],
    ['Pay', 'Pay', 'structure', 'Pay', '<h1>Pay</h1>'],
  ])('goes from %j to %j, with the extent %s', (before, after, extent, old, now) => {
    expect(compared(old, now).quote).toEqual({ before, after, extent });
  });

  it('is cut around the change', () => {
    const { quote } = edited(`${'word '.repeat(99)}# ${'word '.repeat(99)}`);

    expect(quote?.after).toMatch(/^(?=.{0,200}$)…word .* 450 .* word…$/);
  });
});
