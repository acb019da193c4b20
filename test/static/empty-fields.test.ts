import { expect, it } from 'vitest';
import { factsAskingWhenEmpty } from '../../static/app/src/form/empty-fields';

const LARGE = { op: 'at-least', fact: 'field:amount', value: 5_000 };
const BUG = { op: 'is', fact: 'type', values: ['Bug'] };
const DATES = ['field:duedate'];

it.each([
  ['a number', LARGE, ['field:amount']],
  ['a date', { op: 'contains', fact: 'field:duedate', values: ['2027'] }, DATES],
  ['a range', { op: 'all', of: [BUG, LARGE, { ...LARGE, op: 'below', value: 9_000 }] }, ['field:amount']],
  ['a choice', BUG, []],
  ['a number that must have a value', { op: 'all', of: [LARGE, { op: 'exists', fact: LARGE.fact }] }, []],
])('names the fields that ask the step while they are empty, for %s', (_, condition, facts) => {
  expect(factsAskingWhenEmpty(condition, DATES)).toEqual(facts);
});
