import { expect, it } from 'vitest';
import { checkBlocks, visibleLength } from '../../../sandbox/slack/blocks';
import { passageBlocks } from '../../../src/messaging/blocks/passages';
import { renderNote } from '../../../src/messaging/blocks/render';
import { plainText } from '../../../src/messaging/delivery/history/plain-text';
import type { Piece } from '../../../src/site/subjects/core/document';
import { personToken } from '../../../src/site/subjects/core/person-token';
import { fakeIds } from '../../support/fake-ports';
import { wordsOf } from '../../support/slack-reading';

const draw = (where: string, ...pieces: Piece[]) => passageBlocks([{ where, pieces }], () => 'Ben');

it('strikes removed words, bolds added ones, and names both in the history', () => {
  const blocks = draw('Hotels', { text: '150', mark: 'removed' }, { text: ' → ' }, { text: '450', mark: 'added' });

  const elements = [{ italic: true }, { strike: true }, undefined, { bold: true }].map((style) => ({ style }));
  expect(blocks).toMatchObject([{ elements: [{ type: 'rich_text_quote', elements }] }]);
  expect(plainText(blocks, String)).toBe('Hotels\n[removed: 150] → [added: 450]');
});

it('names people as text, and links only to web addresses', () => {
  const links = ['javascript:alert(1)', 'slack://open', '/wiki', 'https://a.example'];

  const blocks = draw(personToken('ben'), ...links.map((href) => ({ text: 'x\u202E', href })));

  expect(wordsOf({ blocks })).toBe('Ben\nxxx<https://a.example|x>');
});

it.each(['', '\u202E', 'long '.repeat(5_000)])('fits empty and long passages into a message (%#)', (text) => {
  const { blocks } = renderNote('Hello', {
    blocks: Array(5)
      .fill(draw('', { text, mark: 'added' }))
      .flat(),
  });

  expect(checkBlocks([...blocks], fakeIds().next)).toMatchObject({ ok: true });
  expect(visibleLength(blocks)).toBeLessThanOrEqual(10_000);
});
