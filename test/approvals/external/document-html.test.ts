import { Parser } from 'htmlparser2';
import { describe, expect, it } from 'vitest';
import { createHtmlWriter } from '../../../src/approvals/external/document-html';
import { type Document, isWebLink, textOfRuns } from '../../../src/site/subjects/core/document';
import { withNames } from '../../../src/site/subjects/core/person-token';
import { compare } from '../../../src/site/subjects/document/compare';
import { documentOf } from '../../../src/site/subjects/document/document';
import { fieldWith, pageWith } from '../../site/subjects/content/given-content';
import { RECORDED_PAGES } from '../../support/recorded-pages';
import { lacksRecordings, readRecordings } from '../../support/recordings';

const nameOf = () => '<Ben>';
const pageOf = (storage: string): Document => documentOf(pageWith(storage).trees?.body ?? []);
const htmlOf = (document: Document): string => createHtmlWriter(nameOf, 1e7).text(document).markup;

/** Returns the text of the markup, which must close every tag itself, and have nothing that loads or runs. */
function inertText(markup: string): string {
  const [texts, faults]: [string[], string[]] = [[], []];
  new Parser({
    ontext: (text) => texts.push(text),
    onclosetag(name, isImplied) {
      if (isImplied || !/^(p|h[3-6]|[uo]l|li|pre|div|blockquote|table|t[rdh]|a|span)$/.test(name)) faults.push(name);
    },
    onattribute(name, value) {
      const isKnown = /^(dir|class|title|value|rel|target|tabindex|(col|row)span)$/.test(name);
      if (name === 'href' ? !isWebLink(value) : !isKnown) faults.push(`${name}=${value}`);
    },
  }).end(markup);
  expect(faults).toEqual([]);
  return texts.join('');
}

describe('a document as HTML', () => {
  it.each([
    ['<h1>A</h1><h6>B</h6>', '<h3>A</h3><h6>B</h6>'],
    [
      '<ol start="4"><li>A<ul><li>B</li></ul></li><li>C</li></ol><ul><li>D</li></ul>',
      '<ol><li value="4">A<ul><li>B</li></ul></li><li value="5">C</li></ol><ul><li>D</li></ul>',
    ],
    ['<ul><li>A<p>B</p><ul><li>C</li></ul></li></ul>', '<ul><li class="indent"><ul><li>C</li></ul></li></ul>'],
    ['<blockquote><p>A</p><ul><li>B</li></ul></blockquote>', '<blockquote><p>A</p><ul><li>B</li></ul></blockquote>'],
    ['<pre>&lt;script&gt;\n  B</pre>', '<pre>&lt;script&gt;\n  B\n</pre>'],
    ['<table><tr><th colspan="2">A</th></tr></table>', '<table><tr><th colspan="2" rowspan="1">A</th></tr></table>'],
    [
      '<a href="https://a.example/&quot;">A</a>',
      '<a href="https://a.example/&quot;" rel="noreferrer" target="_blank">',
    ],
    [
      '<a href="javascript:x()">A</a><a href="?t=1">B</a><a href="//a.example">C</a>',
      '<p><span title="javascript:x()">A</span><span title="?t=1">B</span><span title="//a.example">C</span></p>',
    ],
    ['<ac:link><ri:user ri:account-id="ben" /></ac:link>', '<p>&lt;Ben&gt;</p>'],
  ])('renders %s', (storage, expected) => {
    expect(htmlOf(pageOf(storage)).replaceAll(' dir="auto"', '')).toContain(expected);
  });

  it.each([
    ['one paragraph', `<p>${'"'.repeat(500_000)}</p>`],
    ['a table', `<table>${'<tr><td>語</td><td>\\</td></tr>'.repeat(10_000)}</table>`],
    ['a long link', `<a href="https://a.example/${'x'.repeat(2_000)}">${'<s>A</s>B'.repeat(1_000)}</a>`],
  ])('cuts %s near the limit, and stays well-formed', (_, storage) => {
    const writer = createHtmlWriter(nameOf, 100_000);
    const { markup } = writer.text(pageOf(storage));

    expect(writer.isCut()).toBe(true);
    expect(Buffer.byteLength(JSON.stringify(markup))).toBeLessThan(170_000);
    expect(inertText(markup)).not.toBe('');
  });

  it('points from the old words to the new in right-to-left text', () => {
    const { passages } = compare(pageOf('<p>עד 150 יורו ללילה</p>'), pageOf('<p>עד 450 יורו ללילה</p>'));

    expect(createHtmlWriter(nameOf, 1e7).passages(passages).markup).toContain('<del>150</del> » <ins>450</ins>');
  });

  it.skipIf(lacksRecordings)('has all the text of every recorded document, and is inert', () => {
    const squeezed = (text: string) => text.replace(/[\s\p{Cc}]/gu, '');
    const fields = readRecordings('adf').map(({ body }) => documentOf(fieldWith(body).trees?.field ?? []));
    for (const document of [...RECORDED_PAGES.map(({ storage }) => pageOf(storage)), ...fields]) {
      const text = textOfRuns(document.flatMap(({ cells }) => cells.flatMap(({ runs }) => runs)));
      expect(squeezed(inertText(htmlOf(document)))).toBe(squeezed(withNames(text, nameOf)));
    }
  });
});
