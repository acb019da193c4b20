import { expect, it } from 'vitest';
import { includedSentence } from '../../../../src/approvals/notify/words/included';
import { linkedDocument } from '../../../../src/site/subjects/core/comparison/links';
import { digestOf, pageWith } from '../content/given-content';
import { macro, p, pageLink, picture, read, table } from './given-document';

const WIKI = 'https://site.example/wiki';
const PAGE = { id: '1', container: 'POL', url: `${WIKI}/spaces/POL/pages/1` };
const TARIFFS = `${WIKI}/pages/viewpage.action?spaceKey=POL&title=Tariffs`;
const include = (title: string, name = 'include') => macro(name, pageLink(title));

it.each([
  [picture('a #1?.png'), `${WIKI}/download/attachments/1/a%20%231%3F.png`],
  [macro('view-file', '<ri:attachment ri:filename="a.pdf" />'), `${WIKI}/download/attachments/1/a.pdf`],
  [pageLink('Tariffs'), TARIFFS],
  [include('Tariffs'), TARIFFS],
  [include('Tariffs', 'excerpt-include'), TARIFFS],
  [
    '<ac:image><ri:attachment ri:filename="a.png"><ri:page ri:content-title="Tariffs" /></ri:attachment></ac:image>',
    TARIFFS,
  ],
  [
    '<ac:link ac:anchor="top"><ri:page ri:space-key="HR" ri:content-title="Q&amp;A" /></ac:link>',
    `${WIKI}/pages/viewpage.action?spaceKey=HR&title=Q%26A#top`,
  ],
  ['<ac:link ac:anchor="top" />', `${PAGE.url}#top`],
  ['<ac:link><ri:content-entity ri:content-id="7" /></ac:link>', `${WIKI}/pages/viewpage.action?pageId=7`],
  ['<ac:link><ri:space ri:space-key="HR" /></ac:link>', `${WIKI}/spaces/HR`],
  [`<a href="https://desk.example">${picture('a.png')}</a>`, 'https://desk.example'],
  [macro('toc'), undefined],
])('links %s to %s', (storage, address) => {
  expect(linkedDocument(read(storage), PAGE)[0]?.cells[0]?.runs.map(({ href }) => href)).toEqual([address]);
});

it.each([
  ['the included page Tariffs', include('Tariffs') + include('Tariffs', 'excerpt-include')],
  ['the included page Tariffs', table('Rates', include('Tariffs', 'multiexcerpt-include'))],
  ['the included page Tariffs', macro('include', 'HR:Tariffs').replace('"x"', '""')],
  ['the included pages A and B', include('A') + include('B')],
  ['the included pages A, B, C, and 2 more', [...'ABCDE'].map((title) => include(title)).join('')],
  [`the included page ${'上'.repeat(58)}…`, include('上'.repeat(255))],
  ['the included page [ ~accountid:abc]', include('[~accountid:abc]')],
  ['the text that this page includes from another page', macro('include')],
])('says that Baton doesn’t check %s', (what, storage) => {
  expect(includedSentence(pageWith(storage).included)).toBe(`Baton doesn’t check ${what}.`);
});

it('finds no included page in a link, or in an excerpt of the page itself', () => {
  expect(pageWith(p(pageLink('Tariffs')) + include('Terms', 'excerpt-include')).included).toBeUndefined();
});

it('leaves the list of included pages out of the digest', () => {
  const content = pageWith(include('Tariffs'));

  expect(digestOf(content)).toBe(digestOf({ ...content, included: undefined }));
});
