import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MACRO_STORAGE } from '../../../../sandbox/confluence/macro';
import { fingerprintWithSameScheme } from '../../../../src/site/subjects/content/fingerprint';
import { SCHEMES } from '../../../../src/site/subjects/core/model';
import { digestOf, pageWith, policyOf } from './given-content';

const row = (cells: string) => `<table><tbody><tr>${cells}</tr></tbody></table>`;
const macro = (name: string, inner = '', id = '1') =>
  `<ac:structured-macro ac:name="${name}" ac:schema-version="${id}" ac:macro-id="${id}">${inner}</ac:structured-macro>`;
const parameter = (name: string, value: string) => `<ac:parameter ac:name="${name}">${value}</ac:parameter>`;
const task = (status: string, id = 1) =>
  `<ac:task><ac:task-id>${id}</ac:task-id><ac:task-status>${status}</ac:task-status><ac:task-body>Sign</ac:task-body></ac:task>`;
const image = (saved: number, owner = '') =>
  `<ac:image><ri:attachment ri:filename="plan.png" ri:version-at-save="${saved}">${owner}</ri:attachment></ac:image>`;
const pageLink = (saved: number) =>
  `<ac:link><ri:page ri:content-title="Fees" ri:version-at-save="${saved}" /></ac:link>`;
const forgeMacro = (key: string) =>
  `<ac:adf-extension><ac:adf-node type="extension"><ac:adf-attribute key="extension-key">a/b/static/${key}</ac:adf-attribute></ac:adf-node></ac:adf-extension>`;
const plan = (version: number, id = 'att1') => [{ id, name: 'plan.png', version }];
const digest = (body: string, ignoreWhitespace = true) => digestOf(pageWith(body), ignoreWhitespace);

describe('the content of a page', () => {
  it.each([
    ['a check mark that moves past an empty cell', row('<td /><td>x</td>'), row('<td>x</td><td />')],
    ['a merged cell', row('<td>x</td>'), row('<td colspan="2">x</td>')],
    ['a checked task', task('incomplete'), task('complete')],
    ['the number of a clause', '<ol><li>a</li></ol>', '<ol start="4"><li>a</li></ol>'],
    ['the level of a heading', '<h1>a</h1>', '<h2>a</h2>'],
    ['hidden text', '<p><b>a</b></p>', '<p><b style="color: red; display: none">a</b></p>'],
    ['an entity in code', '<![CDATA[&amp;]]>', '<![CDATA[&]]>'],
    ['a space beside a link', '<p>1 <a href="x">000</a></p>', '<p>1<a href="x">000</a></p>'],
    ['the width in an unknown macro', macro('order', parameter('width', '2')), macro('order', parameter('width', '3'))],
    ['another app’s macro', '', forgeMacro('other-sign-offs')],
    [
      'text in a macro that is named like Baton’s',
      '',
      macro('sign-offs', '<ac:rich-text-body>Pay</ac:rich-text-body>'),
    ],
    ['the saved version of a file that isn’t among the attachments', image(1), image(2)],
    ['text after broken markup', '<p><del>a</p></x>b < c', '<p><del>a</p></x>b < d'],
  ])('changes with %s', (_what, before, after) => {
    expect(digest(after)).not.toBe(digest(before));
  });

  it.each([
    ['generated IDs', macro('toc') + task('complete'), macro('toc', '', '2') + task('complete', 2)],
    [
      'an inline comment',
      '<p>Pay now</p>',
      '<p>P<ac:inline-comment-marker ac:ref="1">ay n</ac:inline-comment-marker>ow</p>',
    ],
    [
      'bold, color and alignment',
      '<p>a b</p>',
      '<p style="text-align: center;"><strong>a</strong> <span style="color: rgb(1,2,3);">b</span></p>',
    ],
    [
      'column widths',
      '<table><tr /></table>',
      '<table data-layout="wide"><colgroup><col style="width: 9px;" /></colgroup><tr /></table>',
    ],
    ['the color of a panel', macro('panel'), macro('panel', parameter('bgColor', '#fff'))],
    ['how a character is encoded', '<p>£££</p>', '<p>&pound;&#163;&#xA3;</p>'],
    ['indentation', '<ul><li>a</li></ul>', '<ul>\n  <li>a</li>\n</ul>\n'],
    ['the version of a linked page', pageLink(1), pageLink(2)],
    ['Baton’s macro', '<p>a</p>', `${macro('sign-offs')}<p>a</p>${forgeMacro('sign-offs')}`],
  ])('does not depend on %s', (_what, before, after) => {
    expect(digest(after, false)).toBe(digest(before, false));
  });

  it.each(SCHEMES)('ignores Baton’s macro as saved by the editor, but not lookalikes, in scheme %s', (scheme) => {
    const digestWith = (inserted: string) =>
      fingerprintWithSameScheme(
        { scheme, digest: '', parts: {} },
        pageWith(`<p>a</p>${inserted}<p>b</p>`),
        policyOf(false),
      ).digest;
    const other = MACRO_STORAGE.replaceAll('sign-offs', 'chart');
    const bodied = MACRO_STORAGE.replace('</ac:adf-node>', '<ac:adf-content><p>Pay</p></ac:adf-content></ac:adf-node>');

    expect([MACRO_STORAGE, MACRO_STORAGE.repeat(2)].map(digestWith)).toEqual([digestWith(''), digestWith('')]);
    expect([other, bodied, `${MACRO_STORAGE}<p>Pay</p>${MACRO_STORAGE}`].map(digestWith)).not.toContain(digestWith(''));
  });

  it.each(['<p> a&nbsp; b </p>', '<p>a<br />b</p>', '<p>a</p><p>b</p>', '<p>a b</p><p />'])(
    'ignores whitespace in %s only if the policy is set to ignore it',
    (body) => {
      expect(digest(body, true)).toBe(digest('<p>a b</p>', true));
      expect(digest(body, false)).not.toBe(digest('<p>a b</p>', false));
    },
  );

  it('changes with any name, attribute or text, but not with how the markup is serialized', async () => {
    const word = fc.stringMatching(/^[a-z]{1,3}$/);
    const name = fc.constantFrom('p', 'a', 'td', 'span', 'strong', 'ac:image', 'ac:task', 'ri:page', 'future');
    const element = fc.record({ name, key: word, value: word, text: word });
    type Nested = readonly Record<'name' | 'key' | 'value' | 'text', string>[];
    const saved = (all: Nested) =>
      all.reduce((inner, e) => `<${e.name} x-${e.key}="${e.value}" y="1">${e.text}${inner}</${e.name}>`, '');
    const savedAgain = (all: Nested) =>
      all.reduce(
        (inner, e) =>
          `<${e.name} y='&#49;' local-id='7' x-${e.key}='${e.value}' ><em>${e.text}</em>${inner}</${e.name}>`,
        '',
      );

    await fc.assert(
      fc.property(
        fc.array(element, { minLength: 1 }),
        fc.nat(),
        fc.constantFrom('name', 'key', 'value', 'text'),
        (all, at, member) => {
          const edited = all.map((each, index) =>
            index === at % all.length ? { ...each, [member]: `${each[member]}x` } : each,
          );

          expect(digest(saved(edited))).not.toBe(digest(saved(all)));
          expect(digest(savedAgain(all), false)).toBe(digest(saved(all), false));
        },
      ),
    );
  });

  it.each([
    ['a new version of an embedded file', true, image(1), plan(2)],
    ['a different file with the same name', true, image(1), plan(1, 'att2')],
    ['a deleted file', true, image(1), []],
    ['a file that isn’t embedded', false, image(1), [...plan(1), { id: 'att2', name: 'notes.txt', version: 1 }]],
    ['another saved version of the same file', false, image(7), plan(1)],
  ])('changes with %s: %s', (_what, counts, body, attachments) => {
    expect(digestOf(pageWith(body, attachments)) !== digestOf(pageWith(image(1), plan(1)))).toBe(counts);
  });

  it.each([
    ['Terms', true],
    ['Fees', false],
  ])('includes a file attached to the page "%s" only if it is the same page (%s)', (title, isOwn) => {
    const body = image(1, `<ri:page ri:content-title="${title}" />`);

    expect(digestOf(pageWith(body, plan(1))) !== digestOf(pageWith(body, plan(2)))).toBe(isOwn);
  });

  it.each([
    ['£5,000, información', '<p>&pound;5,000, informaci&oacute;n</p>'],
    ['≤ ½ Ω &lt; &nope;', '<p>&le; &frac12; &Omega; &amp;lt; &nope;</p>'],
    ['a &lt; b', macro('code', '<ac:plain-text-body><![CDATA[a &lt; b]]></ac:plain-text-body>')],
    ['Fee ·  · x', row('<th><p>Fee</p></th><td /><td>x</td>')],
    ['– ☐ Sign\n– ☑ Sign', task('incomplete') + task('complete')],
    ['– a\n– 1. b\nc', '<ul><li><p>a</p><ol><li>b</li></ol></li><li /></ul>c'],
    ['10⁶ [struck out: a]', '<p>10<sup>6</sup> <span style="text-decoration: line-through;">a</span></p>'],
    ['here [/?a=1&copy=2]', '<a href="/?a=1&copy=2">here</a>'],
    ['[Picture: plan.png]', image(1)],
  ])('is rendered as %j', (expected, body) => {
    expect(pageWith(body, plan(3)).parts.body).toBe(expected);
  });

  // A pattern that scans to the end from each piece would take minutes.
  it.each(['<ac:adf-extension ', '<ac:adf-extension>', '<ac:task-id>', '<!-- ', '<![CDATA[', '<a "'])(
    'is read by every scheme with a code block of 2 MB that repeats %s',
    (piece) => {
      const code = `<![CDATA[${piece.repeat(1_990_000 / piece.length)}]]>`;
      const content = pageWith(macro('code', `<ac:plain-text-body>${code}</ac:plain-text-body>`));
      const digestBy = (scheme, read) =>
        fingerprintWithSameScheme({ digest: '', parts: {}, scheme }, read, policyOf()).digest;

      expect(content.isTooLarge).toBeUndefined();
      for (const scheme of SCHEMES)
        expect(digestBy(scheme, content)).not.toBe(digestBy(scheme, pageWith(macro('code'))));
    },
  );

  // Quadratic work would exceed the time limit, and recursion would overflow the stack.
  it.each(['<ul><li>a', '<tr><td>a', '<em>a', '<sup>a', '<u>a</u>', '<x></y>'])(
    'is read with %s repeated 30,000 times',
    (piece) => {
      const content = pageWith(`${piece.repeat(30_000)}End`);

      expect(content.parts.body?.includes('End')).toBe(true);
      expect(digestOf(content)).not.toBe(digest('End'));
    },
  );
});
