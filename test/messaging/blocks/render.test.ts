import * as fc from 'fast-check';
import { expect, expectTypeOf, it } from 'vitest';
import { checkBlocks, visibleLength } from '../../../sandbox/slack/blocks';
import type { Message, OneOffMessage } from '../../../src/clients/slack/client';
import { actions, label, section, slackDate } from '../../../src/messaging/blocks/elements';
import { escapeMrkdwn } from '../../../src/messaging/blocks/limits';
import { renderAnswer, renderMessage, renderNote } from '../../../src/messaging/blocks/render';
import { fakeIds } from '../../support/fake-ports';
import { actionsOf, wordsOf } from '../../support/slack-reading';

const BUTTONS = actions([{ type: 'button', action_id: 'approve', text: label('Approve') }]);

it('doesn’t type-check a hand-built message, or an answer used as an update', () => {
  expectTypeOf<{ text: string; blocks: [] }>().not.toExtend<OneOffMessage>();
  expectTypeOf(renderAnswer(['Saved.'])).not.toExtend<Message>();
});

it.each([
  ['Japanese', '承認'.repeat(150)],
  ['emoji', '🚀'.repeat(300)],
  ['Russian', 'да'.repeat(300)],
  ['escaped', '&amp;'.repeat(300)],
])('fits five %s comments into 4,000 bytes, and names every author', (_kind, comment) => {
  const authors = ['Aiko', 'Ben', 'Cleo', 'Dev', 'Eva'];
  const spoken = ['Approved: SHOP-1', ...authors.map((name) => `${name} approved: “${comment}”`)];

  const { text } = renderMessage({ title: 'Approved: SHOP-1', blocks: [BUTTONS], spoken });

  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(4_000);
  expect(text).toMatch(/^Approved: SHOP-1\. Aiko .* Ben .* Cleo .* Dev .* Eva .* Use the buttons in this message\.$/);
});

it('shows the title as rich text if there is no body', () => {
  const message = renderMessage({ title: 'You approved', spoken: ['You approved'] });

  expect([message.blocks.map(({ type }) => type), wordsOf(message)]).toEqual([['rich_text'], 'You approved']);
});

it('keeps the buttons of a message with too many blocks', () => {
  const message = renderNote('Hello', { blocks: [...Array.from({ length: 60 }, () => section('More')), BUTTONS] });

  expect([message.blocks.length, actionsOf(message)]).toEqual([50, ['approve']]);
});

it('stays within Slack’s limits for any paragraphs, without cutting markup in half', async () => {
  const paragraph = fc
    .tuple(fc.string({ unit: 'grapheme', minLength: 1, maxLength: 8 }), fc.integer({ min: 1, max: 80 }))
    .map(([word, times]) => `${escapeMrkdwn(word)} <@U0BEN0001> ${slackDate(0)}`.repeat(times));

  await fc.assert(
    fc.property(fc.array(paragraph, { minLength: 1, maxLength: 70, size: 'max' }), (paragraphs) => {
      const message = renderAnswer(paragraphs);

      expect(checkBlocks([...message.blocks], fakeIds().next)).toMatchObject({ ok: true });
      expect(visibleLength(message.blocks)).toBeLessThanOrEqual(10_000);
      expect(Buffer.byteLength(message.text)).toBeLessThanOrEqual(4_000);
      expect(`${message.text} ${wordsOf(message)}`.replace(/<[^<>]*>/g, '')).not.toMatch(/[<>]|\p{Surrogate}/u);
    }),
    { numRuns: 30 },
  );
});

it.each([
  [3, false],
  [4, true],
])('says whether it has cut a message with %i long texts: %s', (count, isCut) => {
  const blocks = Array.from({ length: count }, () => section('word '.repeat(590)));
  expect(wordsOf(renderMessage({ title: 'Long', blocks, spoken: [] })).includes('Too long for Slack')).toBe(isCut);
});
