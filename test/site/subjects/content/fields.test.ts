import { describe, expect, it } from 'vitest';
import { toWorkItemState } from '../../../../src/site/subjects/reading/work-item';
import { digestOf, doc, fieldWith, node, text } from './given-content';

const option = (id: string, value: string, child?: object) => ({ self: 'https://site.example', id, value, child });
const task = (state: string) => doc(node('taskList', { ...node('taskItem', text('Test it')), attrs: { state } }));
const p = (words: string) => node('paragraph', text(words));

describe('the content of a field', () => {
  it.each([
    ['a checked task', task('TODO'), task('DONE')],
    ['zero instead of an empty value', null, 0],
    ['a tiny fraction', 0.00001, 0.00002],
    ['a different option with the same name', option('1', 'A'), option('2', 'A')],
    ['the second level of a cascading select', option('1', 'A', option('2', 'B')), option('1', 'A', option('3', 'C'))],
    ['any property of an app’s object', { id: 1, name: 'Offer', sum: 5 }, { id: 1, name: 'Offer', sum: 50 }],
    ['a property next to an account ID', { accountId: 'ben', limit: 5 }, { accountId: 'ben', limit: 50 }],
    ['the order of an app’s rows', [{ do: 'a' }, { do: 'b' }], [{ do: 'b' }, { do: 'a' }]],
    ['one label instead of two', ['a', 'b'], ['ab']],
    ['a file that is attached again', [{ self: '', id: '1', filename: 'a' }], [{ self: '', id: '2', filename: 'a' }]],
  ])('changes with %s', (_what, before, after) => {
    expect(digestOf(fieldWith(after))).not.toBe(digestOf(fieldWith(before)));
  });

  it.each([
    ['the language', { self: '', id: '2', name: 'High' }, { id: '2', name: 'Hoch' }],
    [
      'a person’s profile details',
      { self: '', accountId: 'ben', displayName: 'Ben', active: true },
      { accountId: 'ben' },
    ],
    ['the time zone', '2026-10-12T10:00:00.000+0200', '2026-10-12T08:00:00.000+0000'],
    ['the order of options', [option('1', 'A'), option('2', 'B')], [option('2', 'B'), option('1', 'A')]],
    ['the state of a sprint', [{ id: 1, boardId: 1, state: 'future' }], [{ id: 1, boardId: 1, state: 'active' }]],
    ['how an empty value is represented', [], doc(node('paragraph'))],
  ])('does not depend on %s', (_what, before, after) => {
    expect(digestOf(fieldWith(after), false)).toBe(digestOf(fieldWith(before), false));
  });

  it.each([
    ['-1,234,567.12345', -1234567.12345],
    ['0012345', '0012345'],
    ['Oct 2, 2026', '2026-10-02'],
    ['Oct 12, 2026, 08:00 UTC', '2026-10-12T10:00:00.000+0200'],
    ['Europe – Spain', option('1', 'Europe', option('2', 'Spain'))],
    ['[~accountid:ben]', { accountId: 'ben', displayName: 'Ben Castle' }],
    ['currency: EUR, sum: 5', { sum: 5, currency: 'EUR' }],
    ['– ☑ Test it', task('DONE')],
    [
      '3. Sign\n4. Pay',
      doc({ ...node('orderedList', node('listItem', p('Sign')), node('listItem', p('Pay'))), attrs: { order: 3 } }),
    ],
    ['Fees\nNone', doc({ ...node('expand', p('None')), attrs: { title: 'Fees' } })],
    ['By Jan 1, 1970', doc(node('paragraph', text('By '), { type: 'date', attrs: { timestamp: '0' } }))],
  ])('is rendered as %j', (expected, value) => {
    expect(fieldWith(value).parts.field).toBe(expected);
  });

  it('is read at any nesting depth', () => {
    const field = doc(Array.from({ length: 20_000 }).reduce((inner) => node('blockquote', inner), p('End')));

    const { content, facts } = toWorkItemState({ id: '1', key: 'A-1', fields: { field } }, '');

    expect([content.parts.field, facts['field:field']]).toEqual(['End', ['End']]);
    expect(digestOf(content)).not.toBe(digestOf(fieldWith('End')));
  });
});
