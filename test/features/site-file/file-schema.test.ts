import { expect, it } from 'vitest';
import { FILE_MARK, MAX_ITEMS, parseSiteFile } from '../../../src/features/site-file/file-schema';

const item = { kind: 'pool', name: 'Night', value: {} };
const definition = { kind: 'definition', name: 'Release', value: { id: 'def-1' } };

it.each([
  ['imported on their own pages', { baton: 'approval-definition' }],
  ['newer version', { format: 2 }],
  ['at most 2000 items', { items: Array(MAX_ITEMS + 1).fill(item) }],
  ['Item 2, name', { items: [item, { ...item, name: 4 }] }],
  ['“night” twice', { items: [item, { ...item, name: 'night' }] }],
  ['“Release” and “Copy” have the same ID', { items: [definition, { ...definition, name: 'Copy' }] }],
  ['larger than 400 KB', { items: [{ ...item, value: { text: 'ü'.repeat(200_000) } }] }],
])('refuses an invalid file with a message containing "%s"', (reason, more) => {
  expect(parseSiteFile(JSON.stringify({ ...FILE_MARK, items: [], ...more }))).toEqual({
    ok: false,
    error: expect.stringContaining(reason),
  });
});
