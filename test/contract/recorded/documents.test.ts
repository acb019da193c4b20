import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '../../../src/site/subjects/content/fingerprint';
import { walk } from '../../../src/site/subjects/content/tree';
import { linesToStore } from '../../../src/site/subjects/core/comparison/short-lines';
import { topLines } from '../../../src/site/subjects/core/comparison/top-lines';
import { textOfBlock } from '../../../src/site/subjects/core/document';
import { documentOf } from '../../../src/site/subjects/document/document';
import { shownTreeOf } from '../../../src/site/subjects/earlier/copies';
import { fieldWith, pageWith, policyOf } from '../../site/subjects/content/given-content';
import { compared, messageOf } from '../../site/subjects/document/given-document';
import { RECORDED_PAGES } from '../../support/recorded-pages';
import { lacksRecordings, readRecordings } from '../../support/recordings';

const ALL = [
  ...RECORDED_PAGES.map(({ id, storage }) => ({ name: id, part: 'body', content: pageWith(storage) })),
  ...readRecordings('adf').map(({ source, body }) => ({ name: source.path, part: 'field', content: fieldWith(body) })),
];

const MARKUP = /\[(?:macro|page:|file:|status:|http|Table of)|minLevel|panel-type|ac:|^\| /m;
const HIDDEN = /^ac:(?:parameter|adf-attribute|placeholder|task-status)$/;
const NOT_PROSE =
  /<!\[CDATA\[.*?\]\]>|<ac:(parameter|adf-attribute|adf-fallback|placeholder|task-(?:id|uuid|status))\b.*?<\/ac:\1>|<[^>]*>|&#?\w+;/gs;

/** Edits the matches in a page's prose that are at these shares of all matches. */
function plant(storage: string, pattern: RegExp, shares: readonly number[], edit: (found: string) => string): string {
  const all = [...storage.replace(NOT_PROSE, (markup) => '\0'.repeat(markup.length)).matchAll(pattern)];
  return all
    .filter((_, index) => shares.some((share) => Math.floor(share * all.length) === index))
    .reduceRight(
      (text, { index, 0: found }) => text.slice(0, index) + edit(found) + text.slice(index + found.length),
      storage,
    );
}

const withTypos = (page: string) =>
  plant(page, /\p{L}{6,}/gu, [0, 0.08, 0.16, 0.25, 0.33, 0.41, 0.5, 0.58], (word) => word + word.at(-1));
const SENTENCE = /(?<=\0)\p{L}[^\0]{30,}/gu;

const PLANTED = RECORDED_PAGES.flatMap(({ id, storage: page }) =>
  [
    { shown: '98761', after: plant(page, /\b\d+\b/g, [0.8], () => '98761') },
    { shown: 'nevermore', after: plant(page, /(?<= )\p{L}+(?= )/gu, [0.8], (word) => `nevermore ${word}`) },
    { shown: 'bills', before: plant(page, SENTENCE, [0.8], (text) => `Keep all bills. ${text}`) },
    { shown: 'struck out', after: plant(page, SENTENCE, [0.8], (text) => `<s>${text}</s>`) },
    { shown: 'other.example', after: page.replace(/(<a [^>]*href=")[^"]*/, '$1https://other.example/') },
  ].flatMap(({ shown, before = page, after = page }) => (before === after ? [] : [{ id, shown, before, after }])),
);

describe.skipIf(lacksRecordings)('recorded content', () => {
  it.each(ALL)('has no markup in its excerpt, and loses no text: $name', ({ content, part }) => {
    const tree = shownTreeOf(content, part);
    const squeezed = (text: string) => text.normalize('NFKC').replace(/\s/g, '');
    const shown = squeezed(documentOf(tree).map(textOfBlock).join(''));
    const visible = [...walk(tree, ({ name, children }) => (HIDDEN.test(name) ? [] : children))];

    expect(fingerprintOf(content, policyOf()).parts[part]?.excerpt ?? '').not.toMatch(MARKUP);
    expect(visible.filter((each) => typeof each === 'string' && !shown.includes(squeezed(each)))).toEqual([]);
  });

  it.each(PLANTED)('shows $shown among eight typos, in under 2 KB: $id', ({ shown, before, after }) => {
    const comparison = compared(withTypos(before), after);

    expect(messageOf(comparison)).toContain(shown);
    expect(Buffer.byteLength(JSON.stringify(linesToStore(topLines(comparison.lines))))).toBeLessThan(2_048);
  });
});
