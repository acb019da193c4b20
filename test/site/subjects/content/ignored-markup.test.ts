import { expect, it } from 'vitest';
import { fingerprintOf, fingerprintWithSameScheme } from '../../../../src/site/subjects/content/fingerprint';
import { changesBetween } from '../../../../src/site/subjects/core/changes';
import type { SubjectContent } from '../../../../src/site/subjects/core/model';
import { digestOf, doc, fieldWith, node, pageWith, policyOf, text } from './given-content';

type Given = string | SubjectContent;

const SELF = '<ri:page ri:space-key="POL" ri:content-title="Terms" />';
const file = (name: string, owner = '') => `<ri:attachment ri:filename="${name}">${owner}</ri:attachment>`;
const image = (inner: string) => `<ac:image>${inner}</ac:image>`;
const link = (inner: string) => `<ac:link ac:anchor="Fees">${inner}</ac:link>`;
const attached = (shown: typeof image, name: string, id = 'att1') =>
  pageWith(shown(file(name)), [{ id, name, version: 1 }]);
const embedded = (type: string, inner: string, fallback = '') =>
  `<ac:adf-extension><ac:adf-node type="${type}">${inner}</ac:adf-node><ac:adf-fallback>${fallback}</ac:adf-fallback></ac:adf-extension>`;
const attribute = (key: string, value: string) => `<ac:adf-attribute key="${key}">${value}</ac:adf-attribute>`;
const parameter = (key: string, value: string) => `<ac:adf-parameter key="${key}">${value}</ac:adf-parameter>`;
const storedMacro = (parameters: string) => embedded('extension', attribute('parameters', parameters));
const adfMacro = (extensionKey: string, parameters: object) =>
  fieldWith(doc({ type: 'extension', attrs: { extensionKey, parameters } }));
const nestedTable = (width: string, words: string) =>
  adfMacro('nested-table', { adf: JSON.stringify(doc({ ...node('table', text(words)), attrs: { width } })) });
const columns = (type: string, count: number) =>
  `<ac:layout-section ac:type="${type}">${'<ac:layout-cell />'.repeat(count)}</ac:layout-section>`;
const code = (name: string, value: string) =>
  `<ac:structured-macro ac:name="code"><ac:parameter ac:name="${name}">${value}</ac:parameter></ac:structured-macro>`;

const varied = (make: (n: string) => Given): [Given, Given] => [make('1'), make('2')];
const contentOf = (given: Given) => (typeof given === 'string' ? pageWith(given) : given);
const formerDigestOf = (given: Given) =>
  fingerprintWithSameScheme({ scheme: 'tree-1', digest: '', parts: {} }, contentOf(given), policyOf()).digest;

it.each<[string, Given, Given]>([
  ['a file’s reference to its own page', file('a'), file('a', SELF)],
  ['such a reference by ID', file('a'), file('a', '<ri:content-entity ri:content-id="1" />')],
  ['a link’s reference to its own page', link(''), link(SELF)],
  ['a new name for a picture’s file', ...varied((n) => attached(image, n))],
  ['a border', image(''), image('<ac:adf-mark key="border" size="1" color="#000" />')],
  ['a border of the old editor', image(''), '<ac:image ac:border="true" />'],
  ['an embedded mark’s size', ...varied((n) => `<ac:adf-mark key="font-size" font-size="${n}" />a`)],
  ['an embedded node’s width', ...varied((n) => embedded('embed-card', attribute('original-width', n)))],
  ['the fallback of a node', ...varied((n) => embedded('panel', 'Pay', `<img src="a?width=${n}" />`))],
  ['an app’s version', ...varied((n) => storedMacro(parameter('extension-properties', n)))],
  ['an embedded macro’s ID', ...varied((n) => storedMacro(parameter('macro-metadata', parameter('macro-id', n))))],
  ['the widths of columns', columns('two_equal', 2), columns('two_left_sidebar', 2)],
  [
    'classes for sizes and colors',
    '<table><td /></table>',
    '<table class="wrapped fixed-table"><td class="highlight-red" /></table>',
  ],
  ['the height of lines', '<u>ab</u>', '<u>a</u><span style="line-height: 1.4;"><u>b</u></span>'],
  ['the colors of code', ...varied((n) => code('theme', n))],
  ['a macro’s context in ADF', ...varied((n) => adfMacro('a', { embeddedMacroContext: { n } }))],
  ['a built-in macro’s color in ADF', ...varied((value) => adfMacro('panel', { macroParams: { bgColor: { value } } }))],
  ['the width of a nested table', ...varied((n) => nestedTable(n, 'Pay'))],
])('ignores %s, except in approvals of the former scheme', (_what, before, after) => {
  expect(digestOf(contentOf(after), false)).toBe(digestOf(contentOf(before), false));
  expect(formerDigestOf(after)).not.toBe(formerDigestOf(before));
  expect(fingerprintOf(contentOf(after), policyOf()).formerDigest).toBe(formerDigestOf(after));
});

it.each<[string, Given, Given]>([
  ['a file of another page', file('a'), file('a', SELF.replace('Terms', 'Fees'))],
  ['a link to the same title in another space', link(''), link(SELF.replace('POL', 'HR'))],
  ['another picture', ...varied((n) => attached(image, n, n))],
  ['the name of a linked file', ...varied((n) => attached(link, n))],
  [
    'a picture that only claims an ID',
    ...varied((n) => image(`<ri:attachment ri:filename="${n}" id="a" version="1" />`)),
  ],
  ['a picture’s link', ...varied((n) => image(`<ac:adf-mark key="link" href="${n}" />`))],
  ['text in an ignored mark', ...varied((n) => `<ac:adf-mark key="border">${n}</ac:adf-mark>`)],
  ['the type of a panel', ...varied((n) => embedded('panel', attribute('panel-type', n)))],
  ['an unknown node’s width', ...varied((n) => embedded('order', attribute('width', n)))],
  ['a fallback beside an empty node', ...varied((n) => embedded('panel', '', n))],
  ['an app’s own parameter', ...varied((n) => storedMacro(parameter('guest-params', parameter('local-id', n))))],
  ['the number of columns', columns('two_equal', 2), columns('three_equal', 3)],
  ['an unknown class', '<td />', '<td class="highlight-red hidden" />'],
  ['the title of code', ...varied((n) => code('title', n))],
  ['an unknown macro’s width in ADF', ...varied((value) => adfMacro('order', { macroParams: { width: { value } } }))],
  ['field data that looks like a macro’s', ...varied((n) => fieldWith({ parameters: { extensionProperties: { n } } }))],
  ['the text of a nested table', ...varied((n) => nestedTable('1', n))],
  ['a nested table that isn’t JSON', ...varied((n) => adfMacro('nested-table', { adf: `{${n}` }))],
])('counts %s', (_what, before, after) => {
  expect(digestOf(contentOf(after))).not.toBe(digestOf(contentOf(before)));
});

it('quotes an edit, and not the ignored markup before it', () => {
  const read = (owner: string, words: string) =>
    fingerprintOf(pageWith(`${image(file('a', owner))}<p>${words}</p>`), policyOf());

  expect(changesBetween(read('', 'Pay 5'), read(SELF, 'Pay 9'))).toMatchObject([{ before: 'Pay 5', after: 'Pay 9' }]);
});
