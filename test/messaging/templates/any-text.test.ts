import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseAdf } from '../../../sandbox/atlassian/adf';
import { visibleLength } from '../../../sandbox/slack/blocks';
import { UPDATE } from '../../../sandbox/slack/chat';
import { readContent } from '../../../sandbox/slack/content';
import { renderComment } from '../../../src/messaging/templates/comment';
import type { MessageContent } from '../../../src/messaging/templates/content';
import { renderMail } from '../../../src/messaging/templates/mail';
import { renderSlackMessage } from '../../../src/messaging/templates/slack';
import { crowd, RITA } from '../../support/builders';
import { fakeIds, START } from '../../support/fake-ports';
import { problemsOf, readerOf, requestWith } from './given-text';

const RUNS = { seed: 1, numRuns: 200 };

const FRAGMENTS = [
  ...['*', '_', '~', '`', '```', '<', '>', '|', ':', '@', '&', '<!', '<@', '<#', '> ', '>>>', '&amp;', 'lt;', 'here'],
  ...[' ', '\n', '\n\n', '\r\n', '\t', 'a', '語', '😀', '\u202E', '\u2029', '\uFFFB', '\uFFFC', '\uD83D', '\0'],
  ...['@here', '<!channel>', '<@U0123>', '<!subteam^S0123|team>', '<#C0123>', ':warning:', '<!date^1^{date}|then>'],
  ...['https://a.example', '<https://a.example|', '<mailto:a@a.example|a>', 'www.a.example', 'a@a.example'],
];
const VARIABLES = [
  ...['{{task}}', '{{{task}}}', '{{changes}}', '{{due}}', '{{requester}}', '{{helpers}}', '{{url}}', '*{{task}}*'],
  ...['`{{task}}`', '```{{task}} {{requester}} {{due}}```', '<https://a.example|{{task}}>', '<{{url}}|{{changes}}>'],
  ...['\n> {{task}}\n', ':{{task}}:', '@{{task}}', '{{#task}}\n\n{{/task}}', '{{^task}}*{{/task}}'],
];

/** Repeats a text to at most `maxChars`, so that the limits are reached too. */
const repeated = (text: fc.Arbitrary<string>, maxChars: number): fc.Arbitrary<string> =>
  fc.oneof(
    text,
    text.map((each) => each.repeat(maxChars / (each.length || 1))),
  );

const joinedFrom = (piece: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc.array(piece, { maxLength: 10 }).map((pieces) => pieces.join(''));

const fragment = fc.constantFrom(...FRAGMENTS);
const template = joinedFrom(fc.oneof(fragment, fc.constantFrom(...VARIABLES)));
const value = fc.oneof(joinedFrom(fragment), fc.string({ unit: 'binary' }));

const contentWith = (task: string): MessageContent => ({
  ...requestWith({ task, changes: task, due: START, requester: RITA, helpers: [RITA, ...crowd(5)] }),
  excerpt: task,
  facts: [task],
  details: [{ text: [{ person: RITA }], comment: task }],
});

it('renders a message that Slack and Jira accept, for any accepted template and any value', async () => {
  const body = repeated(template, 1_500).filter((each) => problemsOf(each).length === 0);
  const label = template.filter((each) => problemsOf('Text', each).length === 0);
  await fc.assert(
    fc.property(body, label, repeated(value, 6_000), (text, title, task) => {
      const message = renderSlackMessage(contentWith(task), readerOf(text, title));
      // An update has stricter limits than a post.
      expect(() => readContent({ ...message }, UPDATE, fakeIds().next)).not.toThrow();
      expect(visibleLength(message.blocks)).toBeLessThanOrEqual(10_000);
      expect(parseAdf(renderComment(contentWith(task), readerOf(text, title)))).toBeDefined();
    }),
    RUNS,
  );
});

/** The links, mentions, emoji and styles of a message, on all surfaces. */
function markupIn(body: string, task: string): readonly string[] {
  const rendering = [contentWith(task), readerOf(body)] as const;
  const { text, blocks } = renderSlackMessage(...rendering);
  const structure = JSON.stringify([blocks, renderComment(...rendering)], (key, each) =>
    key === 'text' && typeof each === 'string' ? undefined : each,
  );
  return [
    ...(text.match(/<[^>]*>/g) ?? []),
    ...(structure.match(/"\w+":(?:"[^"]*"|true)/g) ?? []),
    ...(renderMail(...rendering).html.match(/<[^>]*>/g) ?? []),
  ];
}

it('never lets a value add a mention, link or style, even in a template that the editor would refuse', async () => {
  await fc.assert(
    fc.property(template, value, (body, task) => {
      const usual = new Set(markupIn(body, 'word'));
      expect(markupIn(body, `${task}x`).filter((each) => !usual.has(each))).toEqual([]);
    }),
    RUNS,
  );
});
