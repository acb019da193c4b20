import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bulletList, document, lines, link, mention, paragraph, text } from '../../../src/clients/atlassian/adf';
import { validateAdf } from '../../support/adf-schema';

const anyText = fc.string({ unit: 'binary', maxLength: 40 });

describe('text()', () => {
  it.each([
    ['leaves ordinary text unchanged', 'Größe 合計 🚀 <b>', [{ type: 'text', text: 'Größe 合計 🚀 <b>' }]],
    ['replaces control characters with spaces', 'a\u0000b\nc\u007fd\u0085e', [{ type: 'text', text: 'a b c d e' }]],
    ['returns no node for empty text', '', []],
  ])('%s', (_claim, value, nodes) => {
    expect(text(value)).toEqual(nodes);
  });

  it('marks text as strong on request', () => {
    expect(text('a', true)).toEqual([{ type: 'text', text: 'a', marks: [{ type: 'strong' }] }]);
  });
});

it('omits an empty list', () => {
  expect(bulletList([])).toEqual([]);
});

it('creates a paragraph per non-blank line', () => {
  expect(lines('One\r\n\n  \nTwo')).toEqual([paragraph(...text('One')), paragraph(...text('Two'))]);
});

describe('the official ADF schema', () => {
  it('accepts every document that Baton can create', async () => {
    const inline = fc.oneof(
      anyText.map((value) => text(value)),
      anyText.map((id) => [mention(id)]),
      fc.webUrl().map((href) => [link('Baton', href)]),
    );
    const inlines = fc.array(inline, { maxLength: 4 }).map((nodes) => nodes.flat());

    await fc.assert(
      fc.property(inlines, fc.array(inlines, { maxLength: 4 }), anyText, (first, items, typed) => {
        expect(validateAdf(document(paragraph(...first), ...bulletList(items), ...lines(typed)))).toBe(true);
      }),
      { numRuns: 300 },
    );
  });

  it('rejects an empty text node', () => {
    expect(validateAdf(document(paragraph({ type: 'text', text: '' })))).toBe(false);
  });
});
