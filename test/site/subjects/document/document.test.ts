import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '../../../../src/site/subjects/content/fingerprint';
import { textOfBlock } from '../../../../src/site/subjects/core/document';
import { peopleIn } from '../../../../src/site/subjects/core/person-token';
import { doc, fieldWith, node, pageWith, policyOf, text } from '../content/given-content';
import { compared, macro, mention, messageOf, p, read, table, tags } from './given-document';

const textOf = (value: unknown) => read(value).map(textOfBlock).join('\n');
const BEN = doc(node('paragraph', text('Ask '), { type: 'mention', attrs: { id: 'ben', text: '@Ben' } }));

describe('a document', () => {
  it.each([
    ['[Table of contents] [Embedded: roadmap]', macro('toc', '3') + macro('roadmap', 'Q1')],
    ['[Included page: Rates]', macro('include', '<ac:link><ri:page ri:content-title="Rates" /></ac:link>')],
    ['[Embedded: markdown]\n# Terms', macro('markdown', '', tags('ac:plain-text-body', '# Terms'))],
    ['Pay [struck out: 5] 10⁶', p('Pay <s>5 </s>\n 10<sup>6</sup>')],
    ['[struck out: a]\n[struck out: b]', tags('del', p('a', 'b'))],
    ['new\nstray', '<x:future>new</x:future><td>stray</td>'],
    ['A\n1. a\n2. b\nc · d\ne · f', table('A', tags('ol', tags('li', p('a'), 'b')) + table('c,d', 'e,f'))],
    [
      ':x: :x: 👍',
      ['110000', 'd800', '1f44d'].map((id) => `<ac:emoticon ac:name="x" ac:emoji-id="${id}" />`).join(' '),
    ],
    ['Ask [~accountid:ben]', BEN],
    ['@someone @someone', mention('#1a') + mention('')],
    ['cost: 5\nparts: 0: a', { cost: 5, parts: ['a'] }],
  ])('reads %j', (expected, value) => {
    expect(textOf(value)).toBe(expected);
  });

  it('keeps headings, panels, and the levels of lists', () => {
    const list = '<ol start="3"><li><p>a</p><ul><li>b</li></ul></li><li>c</li></ol>';

    expect(read(`<h2>Rules</h2>${macro('note', '', list)}`)).toMatchObject([
      { kind: 'heading', level: 2 },
      { kind: 'item', level: 1, marker: '3.', box: 'note', under: 'Rules' },
      { level: 2, marker: '•' },
      { level: 1, marker: '4.' },
    ]);
  });

  it('names the columns beside merged cells, and limits their spans', () => {
    const rows = [tags('th', 'A', 'B'), '<td rowspan="2">a</td>', '<td colspan="1e9" rowspan="-1">b</td>'];

    expect(read(tags('table', tags('tr', ...rows)))[2]?.cells).toMatchObject([
      { column: 'B', colspan: 100, rowspan: 1 },
    ]);
  });

  it.each(['<ul><li>', '<table><tr><td>', '<blockquote><u>'])('reads %s nested 10,000 times', (start) => {
    expect(textOf(`${start.repeat(10_000)}deep`)).toBe('deep');
  });

  it.each([
    '[~accountid:ben]',
    '[<a href="https://a.example">~acc</a>ountid:ben]',
    '[~\u200baccountid:ben]',
    '<a href="[~accountid:ben]">a</a>',
    '<a href="~accountid:ben">a</a>',
    '<img alt="[~accountid:ben" />',
  ])('makes no mention of the typed text %j', (typed) => {
    const shown = [textOf(typed), pageWith(typed).parts.body, messageOf(compared('a', typed))];

    expect(peopleIn(shown.join().replaceAll('\u200b', ''))).toEqual([]);
  });
});

it.each([
  ['Read this.\nAll', `${macro('toc', '3')}<h1>Terms</h1>${p('Owner: Hana Ito', 'Read this.', 'All')}<h2>Next</h2>`],
  ['Read this.', table('Owner', 'Hana') + macro('info', '', p('Read this.'))],
  ['Buy 4 printers\nThanks.', p('Buy <a href="https://a.example">4 printers</a>', 'Thanks.')],
  ['Country · Meals\nJapan · 80', macro('toc') + table('Country,Meals', 'Japan,80')],
  ['[List of pages]', macro('children')],
  ['Ask @Ben', BEN],
])('takes the excerpt %j', (excerpt, value) => {
  const { parts } = fingerprintOf(typeof value === 'string' ? pageWith(value) : fieldWith(value), policyOf());

  expect(Object.values(parts)).toMatchObject([{ excerpt }]);
});
