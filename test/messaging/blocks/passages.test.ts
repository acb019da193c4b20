import { expect, it } from 'vitest';
import { paragraphBlocks } from '../../../src/messaging/blocks/parts';
import { passageSpans } from '../../../src/messaging/blocks/passages';
import { plainText } from '../../../src/messaging/delivery/history/plain-text';
import { changeBlocks } from '../../../src/messaging/templates/changes';
import type { Piece } from '../../../src/site/subjects/core/document';
import { personToken } from '../../../src/site/subjects/core/person-token';
import { wordsOf } from '../../support/slack-reading';

const draw = (where: string, ...pieces: Piece[]) =>
  paragraphBlocks([{ type: 'quote', spans: passageSpans({ where, pieces }) }], () => 'Ben');

const RAISED: Piece[] = [{ text: '150', mark: 'removed' }, { text: ' → ' }, { text: '450', mark: 'added' }];

it('strikes removed words, and bolds added ones', () => {
  const blocks = draw('Hotels', ...RAISED);

  const elements = [{ italic: true }, { strike: true }, undefined, { bold: true }].map((style) => ({ style }));
  expect(blocks).toMatchObject([{ elements: [{ type: 'rich_text_quote', elements }] }]);
});

it('names the removed and added words of a message in the history', () => {
  const passages = [{ where: 'Hotels', pieces: RAISED }];
  const blocks = changeBlocks([{ heading: 'Changed', sentences: [], passages, notes: [] }], new Map());

  expect(plainText(blocks, String)).toBe('Changed\nHotels\n[removed: 150] → [added: 450]');
});

it('names people as text, and links only to web addresses', () => {
  const links = ['javascript:alert(1)', 'slack://open', '/wiki', 'https://a.example'];

  const blocks = draw(personToken('ben'), ...links.map((href) => ({ text: 'x\u202E', href })));

  expect(wordsOf({ blocks })).toBe('Ben\nxxx<https://a.example|x>');
});
