import { expect, it } from 'vitest';
import { parseRule, serializeRule } from '../../static/app/src/gate/rule';

it.each([
  ['the text it was saved as', serializeRule({ id: 'def-1', name: 'Sign-off' })],
  ['a parsed object', { definitionId: 'def-1' }],
])('reads the definition of a rule from %s', (_format, saved) => {
  expect(parseRule(saved)).toBe('def-1');
});

it.each([
  ['nothing was saved', undefined],
  ['something else was saved', '{"fieldId":"labels"}'],
  ['the definition is empty', '{"definitionId":""}'],
  ['the text is not JSON', 'def-1'],
  ['the JSON is not an object', '"def-1"'],
])('returns undefined when %s', (_when, saved) => {
  expect(parseRule(saved)).toBeUndefined();
});

it('saves a description for the workflow editor', () => {
  expect(JSON.parse(serializeRule({ id: 'def-1', name: 'Sign-off' })).description).toBe('“Sign-off” must be approved.');
});
