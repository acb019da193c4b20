import { expect, it } from 'vitest';
import { toSingleLine } from '../../../src/approvals/core/fields/field-text';
import { withoutTokenGuards } from '../../../src/site/subjects/core/person-token';
import { readField } from '../../../src/site/subjects/reading/field-formats';

/** Quadratic work on these values would take minutes. */
const SPACES = ' '.repeat(500_000);

it('joins the lines of a value with a long run of spaces', () => {
  expect(toSingleLine(`a${SPACES}b \n\n c`)).toBe(`a${SPACES}b, c`);
});

it('removes the guards from a value with a long run of spaces', () => {
  expect(withoutTokenGuards(`a${SPACES}[  ~b`)).toBe(`a${SPACES}[~b`);
});

it('finds no counts in a value that keeps beginning like the Development field', () => {
  const value = `{json={"cachedValue"${' json={'.repeat(200_000)}`;

  expect(readField(value, undefined).texts).toEqual([]);
});
