import { expect, it } from 'vitest';
import { howToWriteNumber, parseTypedNumber } from '../../../../src/base/shared/text/numbers';

it.each([
  ['50000', 50_000],
  [' 1500.50 ', 1_500.5],
  ['-5', -5],
  ['0.125', 0.125],
  ['1.1250', 1.125],
  ['1.', 1],
  ['５０００', 5_000],
])('reads %j as %d', (typed, number) => {
  expect(parseTypedNumber(typed)).toBe(number);
});

it.each([
  '50.000',
  '1.500,00',
  '5,000',
  '500,00',
  '1 500',
  '1.500.000',
  '５０．０００',
  '5k',
  '1e3',
  '0x10',
  '10²',
  '-',
  '9'.repeat(16),
])('refuses %j', (typed) => {
  expect(parseTypedNumber(typed)).toBeUndefined();
});

it.each([
  ['50.000', 'Write 50000 or 50'],
  ['1.125', 'Write 1125 or 1.1250'],
  ['500,00', 'such as 50000 or 1500.50'],
])('says how to write %s', (typed, advice) => {
  expect(howToWriteNumber(typed)).toContain(advice);
});
