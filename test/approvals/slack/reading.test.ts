import { expect, it } from 'vitest';
import { checkModal, visibleLength } from '../../../sandbox/slack/blocks';
import { cardOf } from '../../../src/approvals/notify/card';
import {
  type DialogContent,
  dialogPart,
  namedInDialog,
  renderDialog,
} from '../../../src/approvals/slack/reading/render';
import { findOversize } from '../../../src/base/shared/size';
import { fieldTree } from '../../../src/site/subjects/content/field-tree';
import { storageTree } from '../../../src/site/subjects/content/storage-tree';
import { type Document, textOfRuns } from '../../../src/site/subjects/core/document';
import { withNames } from '../../../src/site/subjects/core/person-token';
import { compare } from '../../../src/site/subjects/document/compare';
import { documentOf } from '../../../src/site/subjects/document/document';
import { fakeIds } from '../../support/fake-ports';
import { RECORDED_PAGES } from '../../support/recorded-pages';
import { lacksRecordings, readRecordings } from '../../support/recordings';
import { approvalOf } from '../../support/running-approvals';
import { wordsOf } from '../../support/slack-reading';

const approval = approvalOf();
/** Small print can link only in mrkdwn. */
const OWN_LINK = `"type":"mrkdwn","text":"<${approval.subject.url}|Open in Jira>"`;
const page = (storage: string): Document => documentOf(storageTree(storage));
const times = (count: number, each: (n: number) => string): string =>
  Array.from({ length: count }, (_, n) => each(n)).join('');
const mention = (n: number): string => `<ac:link><ri:user ri:account-id="person-${n}"/></ac:link>`;

function contentOf(text: Document, before: Document = []): DialogContent {
  const sections = [{ heading: 'Changed', sentences: [], passages: compare(before, text).passages, notes: [] }];
  const card = { ...cardOf(approval, {}), offers: { decide: approval.steps[0] } };
  return { subject: approval.subject, reading: { digest: 'd', text, sections, count: 1 }, card, token: 't', seen: 's' };
}

const viewsOf = (content: DialogContent, side: 'changes' | 'text') =>
  Array.from({ length: dialogPart(content, { side, part: 0 }).count }, (_, part) =>
    renderDialog(content, dialogPart(content, { side, part }), new Map()),
  );

function expectCompleteAndValid(text: Document, before?: Document): void {
  const content = contentOf(text, before);
  const parts = viewsOf(content, 'text');
  for (const json of [...parts, ...viewsOf(content, 'changes')].map((view) => JSON.stringify(view))) {
    const view = JSON.parse(json);
    expect([checkModal(view, fakeIds().next), findOversize(view)]).toMatchObject([{ ok: true }, undefined]);
    expect(visibleLength(view)).toBeLessThan(8_500);
    expect(Buffer.byteLength(json)).toBeLessThan(100_000);
    expect(json.replace(OWN_LINK, '')).not.toMatch(/"type":"(mrkdwn|user|broadcast)"|~accountid/);
  }
  const shown = parts.map(wordsOf).join();
  const all = text.flatMap(({ cells }) => cells.map(({ runs }) => withNames(textOfRuns(runs), () => ' '))).join();
  const words = new Set(all.replace(/<[^>]*>/g, ' ').match(/\b[a-z\d]{1,30}\b/gi));
  const plain = shown.replace(/<(?:https?|mailto):[^|\s]*\|([^>]*)>/g, '$1');
  expect([...words].filter((word) => !shown.includes(word) && !plain.includes(word))).toEqual([]);
}

it.skipIf(lacksRecordings)('shows every recorded document in parts that Slack accepts', { timeout: 120_000 }, () => {
  const documents = [
    ...RECORDED_PAGES.map(({ storage }) => page(storage)),
    ...readRecordings('adf').map(({ body }) => documentOf(fieldTree({ type: 'doc', version: 1, content: [body] }))),
  ];
  for (const [index, each] of documents.entries()) expectCompleteAndValid(each, documents[index - 1]);
});

it.each([
  ['text without spaces', `<p>${'承認🚀'.repeat(9_000)}</p>`],
  ['many headings', times(300, (n) => `<h1>Title${n}</h1>`)],
  ['a long heading', `<h1>${times(3_000, (n) => `w${n} `)}</h1>`],
  ['many links', `<p>${times(2_000, (n) => `<a href="http://a.b/${n}">x</a> `)}</p>`],
  [
    'long links',
    times(20, (n) => `<p><a href="https://a.example/${'é'.repeat(2_970 + n)}">${'y '.repeat(900)}</a></p>`),
  ],
  ['many mentions', `<p>${times(500, mention)}</p>`],
  ['a long list', `<ul>${times(2_000, (n) => `<li>${n}</li>`)}</ul>`],
  [
    'a wide table',
    `<table><tr>${times(400, (n) => `<th>h${n}</th>`)}</tr><tr>${times(400, () => '<td />')}</tr></table>`,
  ],
  ['markup and invisible text', '<h1>\u202E</h1><p>&lt;!channel&gt; *bold* \ud800</p>'],
])('fits %s', (_what, storage) => expectCompleteAndValid(page(storage)));

it('names each cell’s column, and keeps a list in one block', () => {
  const table = '<table><tr><th>Country</th><th>Meals</th></tr><tr><td>Japan</td><td>80</td></tr></table>';
  const [view] = viewsOf(contentOf(page(`${table}<ul><li>One</li><li>Two</li></ul>`)), 'text');

  expect(view?.blocks.slice(4, -2).map((block) => wordsOf({ blocks: [block] }))).toEqual([
    'Country: Japan · Meals: 80',
    '• One\n• Two',
  ]);
});

it('needs only the names in one part, and stops at the last part', () => {
  const content = contentOf(page(`<p>${mention(1)}</p>${'<p>Text</p>'.repeat(100)}<p>${mention(2)}</p>`));

  expect(namedInDialog(content, dialogPart(content, { side: 'text', part: 7 }))).toEqual(['person-2']);
});
