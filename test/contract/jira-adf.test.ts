import { describe, expect, it } from 'vitest';
import { parseAdf } from '../../sandbox/atlassian/adf';

const text = (value: string, ...marks: unknown[]) => ({
  type: 'text',
  text: value,
  ...(marks.length > 0 && { marks }),
});
const node = (type: string, content: unknown[], attrs?: unknown) => ({
  type,
  content,
  ...(attrs !== undefined && { attrs }),
});
const p = (...content: unknown[]) => node('paragraph', content);
const doc = (...content: unknown[]) => ({ version: 1, type: 'doc', content });
const mark = (type: string, attrs?: unknown) => ({ type, ...(attrs !== undefined && { attrs }) });
const link = mark('link', { href: 'https://lighthouse.example' });

const VALID: [claim: string, value: unknown][] = [
  ['an empty document', doc()],
  ['a paragraph', doc(p(text('Approved')))],
  ['an empty paragraph', doc({ type: 'paragraph' })],
  [
    'a task',
    doc(node('taskList', [node('taskItem', [text('Test')], { localId: 'a', state: 'DONE' })], { localId: 'b' })),
  ],
  ['a hard break', doc(p(text('a'), { type: 'hardBreak' }, text('b')))],
  ['a mention', doc(p({ type: 'mention', attrs: { id: '712020:ada', text: '@Ada' } }))],
  ['a mention of an app', doc(p({ type: 'mention', attrs: { id: '1', userType: 'APP', accessLevel: '' } }))],
  ['an emoji', doc(p({ type: 'emoji', attrs: { shortName: ':ok:', id: '1f44c', text: '👌' } }))],
  ['a card with a URL', doc(p({ type: 'inlineCard', attrs: { url: 'https://lighthouse.example' } }))],
  ['a card with data', doc(p({ type: 'inlineCard', attrs: { data: {} } }))],
  ['strong and em together', doc(p(text('a', mark('strong'), mark('em'), link)))],
  [
    'text with strikethrough, underline, and superscript',
    doc(p(text('a', mark('strike'), mark('underline'), mark('subsup', { type: 'sup' })))),
  ],
  ['code with a link', doc(p(text('a', mark('code'), link)))],
  [
    'nested lists',
    doc(node('bulletList', [node('listItem', [p(text('a')), node('orderedList', [node('listItem', [p()])])])])),
  ],
  ['an ordered list that starts at seven', doc(node('orderedList', [node('listItem', [p()])], { order: 7 }))],
  ['a code block', doc(node('codeBlock', [text('let a')], { language: 'js' }))],
  ['a quote', doc(node('blockquote', [p(text('a'))]))],
  ['a panel', doc(node('panel', [p(text('a')), node('heading', [], { level: 2 })], { panelType: 'success' }))],
  ['a rule', doc({ type: 'rule' })],
  ['a heading', doc(node('heading', [text('a')], { level: 1 }))],
];

const INVALID: typeof VALID = [
  ['a subsup mark without a type', doc(p(text('a', mark('subsup'))))],
  ['a plain string', 'Approved'],
  ['null', null],
  ['a list of nodes', [p()]],
  ['a document without a version', { type: 'doc', content: [] }],
  ['a document of version 2', { ...doc(), version: 2 }],
  ['a document with an unknown property', { ...doc(), author: 'Ada' }],
  ['a document without content', { version: 1, type: 'doc' }],
  ['text at the root', doc(text('a'))],
  ['empty text', doc(p(text('')))],
  ['text that is a number', doc(p({ type: 'text', text: 1 }))],
  ['a mention without an id', doc(p({ type: 'mention', attrs: { text: '@Ada' } }))],
  ['an emoji without a name', doc(p({ type: 'emoji', attrs: { text: '👌' } }))],
  ['a card without a URL or data', doc(p({ type: 'inlineCard', attrs: {} }))],
  ['a card with both a URL and data', doc(p({ type: 'inlineCard', attrs: { url: 'https://a.example', data: {} } }))],
  ['a mark called bold', doc(p(text('a', mark('bold'))))],
  ['a link without a target', doc(p(text('a', mark('link'))))],
  ['code that is strong', doc(p(text('a', mark('code'), mark('strong'))))],
  ['a list item with bare text', doc(node('bulletList', [node('listItem', [text('a')])]))],
  ['an empty list', doc(node('bulletList', []))],
  ['a list of paragraphs', doc(node('bulletList', [p()]))],
  ['a heading of level 7', doc(node('heading', [], { level: 7 }))],
  ['a heading without a level', doc(node('heading', []))],
  ['a panel of an unknown type', doc(node('panel', [p()], { panelType: 'danger' }))],
  ['an empty panel', doc(node('panel', [], { panelType: 'info' }))],
  ['a quote in a quote', doc(node('blockquote', [node('blockquote', [p()])]))],
  ['a panel in a panel', doc(node('panel', [node('panel', [p()], { panelType: 'info' })], { panelType: 'info' }))],
  ['strong text in a code block', doc(node('codeBlock', [text('a', mark('strong'))]))],
  ['a paragraph in a paragraph', doc(p(p()))],
  ['a node without a type', doc(p({ text: 'a' }))],
  ['a Slack block as a node', doc({ type: 'rich_text', elements: [] })],
  ['an attribute that does not exist', doc({ ...p(), attrs: { colour: 'red' } })],
];

describe('the sandbox’s ADF validation', () => {
  it.each([
    ...VALID,
    ['a table', doc(node('table', [node('tableRow', [node('tableCell', [p()])])]))],
    ['colored text', doc(p(text('a', mark('textColor', { color: '#ff0000' }))))],
    ['a date', doc(p({ type: 'date', attrs: { timestamp: '1' } }))],
  ])('accepts %s', (_claim, value) => {
    expect(parseAdf(value)).toBe(value);
  });

  it.each([
    ...INVALID,
    ['a cell outside a row', doc(node('table', [node('tableCell', [p()])]))],
    ['a color by name', doc(p(text('a', mark('textColor', { color: 'red' }))))],
    ['a caption without a picture', doc(node('mediaSingle', [node('caption', [])]))],
    ['nine columns', doc(node('layoutSection', Array(9).fill(node('layoutColumn', [p()], { width: 11 }))))],
    ['a paragraph with an unknown property', doc({ ...p(), author: 'Ada' })],
  ])('refuses %s', (_claim, value) => {
    expect(parseAdf(value)).toBeUndefined();
  });
});
