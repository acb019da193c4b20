import { describe, expect, it } from 'vitest';
import { fieldChanges } from '../../../../src/approvals/core/fields/field-changes';
import { readValues } from '../../../../src/approvals/core/fields/field-values';
import { doc, fieldWith, node, text } from '../../../site/subjects/content/given-content';

const valuesOf = (value: unknown) => readValues(['field:field'], { facts: {}, content: fieldWith(value) });
const row = node('tableRow', node('tableCell', text('Japan')), node('tableCell', text('150')));

describe.each([
  ['Pay  150', doc(node('paragraph', text('Pay  150')))],
  ['[to do] Pay [status: 150]', doc(node('taskItem', text('Pay '), { type: 'status', attrs: { text: '150' } }))],
  ['[file: 1a]\n150', doc({ type: 'media', attrs: { id: '1a' } }, node('paragraph', text('150')))],
  [`${'| Japan | 150 |\n'.repeat(30).slice(0, 200)}…`, doc(node('table', ...Array(30).fill(row)))],
  ['Pay  [~accountid:ben]\n\n150', 'Pay  [~accountid:ben]\n\n150'],
])('the text %j of an older record', (stored, value) => {
  it('counts as changed after an edit, but not when it is only spelled differently', () => {
    const before = [{ part: 'field', text: stored }];

    expect(fieldChanges(before, valuesOf(value))).toEqual([]);
    expect(fieldChanges(before, valuesOf(JSON.parse(JSON.stringify(value).replace('150', '450'))))).toHaveLength(1);
  });
});

it('compares the rich text of a new record exactly', () => {
  const [before = [], after = []] = ['1–5', '15'].map((words) => valuesOf(doc(node('paragraph', text(words)))));

  expect(fieldChanges(before, after)).toHaveLength(1);
});
