import { expect, it } from 'vitest';
import { holds } from '../../src/site/subjects/core/condition';
import { factsFailingWhenEmpty, withEmptyAllowed } from '../../static/app/src/form/empty-fields';

const LARGE = { op: 'at-least', fact: 'field:amount', value: 5_000 };
const BUG = { op: 'is', fact: 'type', values: ['Bug'] };
const DATES = ['field:duedate'];

it.each([
  ['a number', LARGE],
  ['a date', { op: 'contains', fact: 'field:duedate', values: ['2027'] }],
  ['one of several parts', { op: 'all', of: [BUG, LARGE] }],
  ['a range', { op: 'all', of: [LARGE, { ...LARGE, op: 'below', value: 9_000 }] }],
  ['each space’s own field', { op: 'any', of: [LARGE, { ...LARGE, fact: 'field:other' }] }],
])('lets an empty field meet the comparison of %s, and nothing else', (_, condition) => {
  const extended = withEmptyAllowed(condition, DATES, () => 'Amount');

  expect(holds(extended, { type: ['Bug'] })).toBe(true);
  expect(holds(extended, { type: ['Bug'], 'field:amount': ['40'], 'field:duedate': ['2026-01-05'] })).toBe(false);
  expect(factsFailingWhenEmpty(extended, DATES)).toEqual([]);
});

it.each([BUG, { op: 'not', of: LARGE }])('offers nothing for %j', (condition) => {
  expect(factsFailingWhenEmpty(condition, DATES)).toEqual([]);
});

it('lets either of two different fields be empty', () => {
  const either = { op: 'any', of: [LARGE, { ...LARGE, fact: 'field:discount' }] };

  expect(holds(withEmptyAllowed(either, [], String), { 'field:discount': ['5'] })).toBe(true);
});
