import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { checkBlocks } from '../../../sandbox/slack/blocks';
import { MAX_COMMENT_CHARS } from '../../../src/approvals/core/model';
import { listTemplates } from '../../../src/features/template-editor/services';
import { renderMention } from '../../../src/messaging/templates/comment';
import type { MessageContent, ReaderContext } from '../../../src/messaging/templates/content';
import { renderMail } from '../../../src/messaging/templates/mail';
import { draftSlackMessage, renderSlackMessage } from '../../../src/messaging/templates/slack';
import { BEN, workItem } from '../../support/builders';
import { givenApp } from '../../support/given-app';
import { wordsOf } from '../../support/slack-reading';
import { readerOf, requestWith } from './given-text';

const TEMPLATES = await listTemplates(givenApp().app.services);
const READER: ReaderContext = { row: { recipient: BEN }, people: new Map() };

const LINES = ['Two problems', '- the price', '- the warranty'];
const TYPED = 'Two problems\r\n- the price\n\n- the warranty\n';
const LONGEST = `${'word '.repeat(MAX_COMMENT_CHARS / 5 - 1)}final`;

const VARIABLES = TEMPLATES.flatMap((template) =>
  Object.entries(template.variables).map(([name, variable]) => ({ template, name, variable })),
);

/** Each variable for typed text, in each default text that shows it. */
const USES = VARIABLES.filter(
  ({ template, name, variable }) => variable.isTyped && template.body.includes(`{{${name}}}`),
).map(({ template, name, variable }) => ({
  use: `{{${name}}} in ${template.id}`,
  saying: (words: string): MessageContent => ({
    template,
    values: { [name]: variable.toPhrase(words as never) },
    about: workItem(),
  }),
}));

const slackQuotesOf = (content: MessageContent, reader = READER): readonly string[] =>
  (draftSlackMessage(content, reader).body ?? []).flatMap((block) =>
    block.type === 'rich_text_quote' ? [block.elements.map((each) => ('text' in each ? each.text : '')).join('')] : [],
  );

function expectQuoted(content: MessageContent, reader = READER): void {
  const { text, html } = renderMail(content, reader);
  expect(slackQuotesOf(content, reader)).toEqual([LINES.join('\n')]);
  expect(text).toContain(LINES.map((line) => `\n> ${line}`).join(''));
  const quote = /<blockquote.*?<\/blockquote>/s.exec(html)?.[0] ?? '';
  expect(quote.split(/<[^>]*>/).filter(Boolean)).toEqual(LINES);
}

function expectLongestWhole(content: MessageContent): void {
  const { text, html } = renderMail(content, READER);
  for (const shown of [wordsOf(renderSlackMessage(content, READER)), text, html]) expect(shown).toContain(LONGEST);
}

it('treats every variable for a comment, reason, question, or answer as typed text', () => {
  const named = VARIABLES.filter(({ name }) => /^(comment|reason|question|(whole)?answer)$/i.test(name));
  expect(named.filter(({ variable }) => !variable.isTyped).map(({ name }) => name)).toEqual([]);
  expect(USES.length).toBeGreaterThan(15);
});

describe.each(USES)('$use', ({ saying }) => {
  it('keeps its lines, as a quote', () => expectQuoted(saying(TYPED)));
  it('keeps its end', () => expectLongestWhole(saying(LONGEST)));
});

describe('in a list of decisions', () => {
  const deciding = (...objections: readonly string[]): MessageContent => ({
    ...requestWith(),
    details: [
      ...objections.map((comment) => ({ text: ['Ben rejected'], comment, isWhole: true })),
      { text: ['Cleo approved'], comment: `Fine\nby me. ${'More. '.repeat(100)}` },
    ],
  });

  it('quotes an objection with its lines, between the decisions', () => {
    expectQuoted(deciding(TYPED));
    expect(renderMail(deciding(TYPED), READER).text).toMatch(/Ben rejected:\s+> Two.*Cleo approved: “Fine by me.*…”/s);
    expect(wordsOf(renderSlackMessage(deciding(TYPED), READER))).toMatch(/Ben rejected:\s+Two.*Cleo approved/s);
  });

  it('keeps the end of an objection', () => expectLongestWhole(deciding(LONGEST)));

  it('stays within Slack’s limits, and names every decision, if many objections have many lines', () => {
    const message = renderSlackMessage(deciding(...Array(10).fill('a\n'.repeat(MAX_COMMENT_CHARS / 2))), READER);
    expect(checkBlocks(message.blocks, () => randomUUID())).toMatchObject({ ok: true });
    expect(wordsOf(message).match(/Ben rejected|Cleo approved/g)).toHaveLength(11);
  });
});

it('quotes the lines of a remark that is shown whole', () =>
  expectQuoted({
    ...requestWith(),
    review: { remarks: [{ label: ['Rita'], value: TYPED, isWhole: true }], fields: [] },
  }));

it.each([
  ['Ben: “{{comment}}” Please fix it.', 'Ben:\n\n> a\n> b\n\nPlease fix it.\n'],
  ['Ben schrieb „{{comment}}“.', 'Ben schrieb\n\n> a\n> b\n\n--'],
  ['Ben : « {{comment}} »', 'Ben :\n\n> a\n> b\n\n--'],
  ['<https://example.com|{{comment}}>', 'a b (https://example.com)'],
])('lays out several lines in a site’s text %s', (body, expected) => {
  expect(renderMail(requestWith({ comment: 'a\nb' }), readerOf(body)).text).toContain(expected);
});

it('keeps a title short', () => {
  const reader = readerOf('Hello', '{{comment}}');
  expect(renderMail(requestWith({ comment: LONGEST }), reader).text).not.toContain('final');
});

it('puts typed words on one line, in quotation marks, in a mention in Jira or Confluence', () => {
  const question = USES.find(({ use }) => use.startsWith('{{question}}'))?.saying('a\nb');
  expect(question && renderMention(question, READER)).toContain('“a b”');
});
