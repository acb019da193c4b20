import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { compared, items, mention, messageOf, p, tags } from './given-document';

const BOOK = 'Book every trip through the travel desk at least two weeks before you leave.';
const KEEP = 'Keep the receipts for all meals and hotels.';
const ROOM = 'A room may cost up to # euros a night.';
const ASK = `Ask ${mention('abc')} or <a href="https://desk.example">the desk</a> first.`;

const marksOf = (before: string, after: string): readonly string[] =>
  compared(before.replace('#', '150'), after.replace('#', '450'))
    .passages.flatMap(({ pieces }) => pieces)
    .flatMap(({ text, mark }) => (mark ? text.trim() : []));

it.each([
  ['a paragraph and a list', p(`${BOOK} ${KEEP} ${ROOM}`), items(BOOK, KEEP, ROOM)],
  ['a split elsewhere', p(`${BOOK} ${KEEP}`, 'Rooms', ROOM), p(BOOK, KEEP, 'Rooms', ROOM)],
  ['a sentence that joins the next paragraph', p(`${BOOK} ${KEEP}`, ROOM), p(BOOK, `${KEEP} ${ROOM}`)],
  ['a line break', p(`${BOOK}<br/>${ROOM}`), p(`${BOOK} ${ROOM}`)],
  ['an amount at the border', p(`${KEEP} $# is the most we pay.`), p(KEEP, '$# is the most we pay.')],
  ['a short sentence', p(`${KEEP} Limit: #.`), p(KEEP, 'Limit: #.')],
  ['single words', p('We pay # for: meals, hotels, taxis'), p('We pay # for:') + items('meals,', 'hotels,', 'taxis')],
  ['mentions and links', p(`${ASK} ${ROOM}`), p(ASK, ROOM)],
  ['Japanese', p('領収書を保管してください。上限は#円です。'), items('領収書を保管してください。', '上限は#円です。')],
])('marks only the amount, in both directions, with %s', (_, one, other) => {
  expect([marksOf(one, other), marksOf(other, one)]).toEqual(Array(2).fill(['150', '450']));
});

it('marks what was put between the halves of a paragraph', () => {
  const after = p(BOOK) + tags('h2', 'Rooms') + p('Share one.', ROOM);

  expect(marksOf(p(`${BOOK} ${ROOM}`), after)).toEqual(['Rooms\nShare one.', '150', '450']);
});

it('marks a sentence that is split from a struck paragraph, and applies again', () => {
  const struck = (text: string) => tags('s', text);
  const [one, other] = [p(struck(`${BOOK} ${KEEP} Share a room.`)), p(struck(BOOK), KEEP, struck('Share a room.'))];

  expect(marksOf(one, other).join()).toContain('receipts');
  expect(marksOf(other, one).join()).toContain('receipts');
});

it('marks amounts that two similar paragraphs swap', () => {
  const page = (one: number, other: number) =>
    p(`Paris is dear. The limit is ${one}.`, `Rome is not. The limit is ${other}.`);

  expect(marksOf(page(100, 200), page(200, 100))).toEqual(['100', '200', '200', '100']);
});

it('marks no word, wherever the borders were and are', async () => {
  const words = [BOOK, KEEP, KEEP, BOOK].join(' ').split(' ');
  const page = fc
    .subarray([...words.keys()], { maxLength: 12 })
    .map((ends) => p(words.map((word, n) => word + (ends.includes(n) ? '</p><p>' : ' ')).join('')));
  const property = fc.property(page, page, (before, after) => {
    expect(messageOf(compared(before, after))).toBe('The layout or formatting changed, but no words.');
  });
  await fc.assert(property, { seed: 7, numRuns: 200 });
});

it('marks only the amount in a long page whose paragraphs were all split', () => {
  const page = (border: string) =>
    p(...Array.from({ length: 400 }, (_, n) => `Rule ${n}. ${BOOK}${border}${KEEP}`), ROOM);

  expect(marksOf(page(' '), page('</p><p>'))).toEqual(['150', '450']);
});
