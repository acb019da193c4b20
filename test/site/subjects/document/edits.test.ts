import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { paragraphBlocks, partAt } from '../../../../src/messaging/blocks/parts';
import { passageSpans } from '../../../../src/messaging/blocks/passages';
import { linesToStore } from '../../../../src/site/subjects/core/comparison/short-lines';
import { topLines } from '../../../../src/site/subjects/core/comparison/top-lines';
import type { Passage } from '../../../../src/site/subjects/core/document';
import { doc, node, text } from '../content/given-content';
import { compared, messageOf, p, tags } from './given-document';

const RUNS = { seed: 7, numRuns: 150, endOnFailure: true };
const href = 'https://a.example';
const paragraph = (words: string, ...marks: unknown[]) => node('paragraph', text(words, ...marks));
const halves = (words: string) => words.split(/ (.*)/, 2);

/** Each writes a block in both formats. */
const KINDS: readonly ((words: string) => { storage: string; adf: unknown })[] = [
  (words) => ({ storage: p(words), adf: paragraph(words) }),
  (words) => ({ storage: p(words.replaceAll(' ', 'の上限')), adf: paragraph(words.replaceAll(' ', 'の上限')) }),
  (words) => ({ storage: tags('h1', words), adf: node('heading', text(words)) }),
  (words) => ({
    storage: p(`<a href="${href}">${words}</a>`),
    adf: paragraph(words, { type: 'link', attrs: { href } }),
  }),
  (words) => ({ storage: tags('ul', tags('li', words)), adf: node('bulletList', node('listItem', paragraph(words))) }),
  (words) => ({
    storage: tags('table', tags('tr', tags('td', ...halves(words)))),
    adf: node('table', node('tableRow', ...halves(words).map((each) => node('tableCell', paragraph(each))))),
  }),
];

const blocksOf = <T>(word: fc.Arbitrary<T>, minLength: number) =>
  fc.array(
    fc.record({
      write: fc.constantFrom(...KINDS),
      words: fc.array(word, { minLength, maxLength: 40, size: 'medium' }),
    }),
    { minLength },
  );

type Blocks<T> = readonly { write: (typeof KINDS)[number]; words: readonly T[] }[];

const WORD = fc.constantFrom('hotel', 'receipt', 'travel', 'manager', 'flight', 'expense', 'night', 'claim');

function dialogParts(passages: readonly Passage[]) {
  const all = passages.map((each) => ({ type: 'quote' as const, spans: passageSpans(each) }));
  return Array.from({ length: partAt(all, 0).count }, (_, n) => paragraphBlocks(partAt(all, n).paragraphs, String));
}

describe.each(['storage', 'adf'] as const)('an edited document in the format %s', (format) => {
  /** `spell` gets the position of each word in the whole document. */
  function written<T>(blocks: Blocks<T>, spell: (word: T, position: number) => string): unknown {
    let position = 0;
    const all = blocks.map(
      ({ write, words }) =>
        write(
          words
            .map((word) => spell(word, position++))
            .filter(Boolean)
            .join(' '),
        )[format],
    );
    return format === 'adf' ? doc(...all) : all.join('');
  }

  it('marks every added and removed word in the dialog', async () => {
    const property = fc.property(blocksOf(fc.oneof(WORD, WORD, fc.constantFrom('old', 'new')), 0), (blocks) => {
      const version = (own: string, other: string) =>
        written(blocks, (word, position) => ({ [own]: `${own}${position}x`, [other]: '' })[word] ?? word);
      const [before, after] = [version('old', 'new'), version('new', 'old')];
      const drawn = JSON.stringify(dialogParts(compared(before, after).passages));
      const styled = (style: string) => drawn.match(new RegExp(`"text":"[^{]*\\{[^}]*"${style}":true`, 'g'));
      const editedIn = (value: unknown) => new Set(JSON.stringify(value).match(/(?:old|new)\d+x/g));

      expect(editedIn(styled('strike'))).toEqual(editedIn(before));
      expect(editedIn(styled('bold'))).toEqual(editedIn(after));
    });
    await fc.assert(property, RUNS);
  });

  it('shows a changed number among eight typos, in under 2 KB', async () => {
    const cases = blocksOf(WORD, 3).chain((blocks) => {
      const positions = [...blocks.flatMap(({ words }) => words).keys()];
      return fc.tuple(fc.constant(blocks), fc.shuffledSubarray(positions, { minLength: 9, maxLength: 9 }));
    });
    const property = fc.property(cases, ([blocks, [number, ...typos]]) => {
      const version = (limit: string, typo: string) =>
        written(blocks, (word, position) =>
          position === number ? limit : word + (typos.includes(position) ? typo : ''),
        );
      const comparison = compared(version('150', 'e'), version('450', ''));

      expect(messageOf(comparison)).toMatch(/\[removed: [^\]]*150.*\[added: [^\]]*450/s);
      expect(JSON.stringify(linesToStore(topLines(comparison.lines))).length).toBeLessThan(2_048);
    });
    await fc.assert(property, RUNS);
  });
});
