import { expect, it } from 'vitest';
import { lint } from '../../../src/messaging/templates/lint';
import { errands } from './given-catalog';

const { template } = errands.say('request');

it.each([
  ['{{dew}}', 'unknown variable {{dew}}'],
  ['{{#due}}{{constructor}}{{/due}}', 'unknown variable {{constructor}}'],
  ['by {due}', 'two braces'],
  ['by {{due', '{{ without }}'],
  ['{{#due}} soon', 'needs {{/due}}'],
  ['soon {{/due}}', 'without {{#due}}'],
  ['{{> other}}', 'can’t use'],
  ['*Urgent', 'a * without'],
  ['**Urgent**', 'a double **'],
  ['*Soon{{#due}}, by {{due}}*{{/due}}', 'a * without'],
  ['<!all>', 'a mention that Slack can’t read'],
  ['<b>Urgent</b>', 'HTML'],
  ['[Guide](https://a.example)', 'Markdown link'],
  ['<https://a.example/{{name}}|Guide>', 'variable in the address'],
  ['https://a.example/{{name}}', 'variable in the address'],
  ['<javascript:alert(1)|Guide>', 'broken link'],
  [' ', 'must not be empty'],
])('refuses the body %s', (body, problem) => {
  expect(lint(template, { label: 'Errand', body })).toEqual([
    { field: 'body', problem: expect.stringContaining(problem) },
  ]);
});

it.each([
  '*{{task}}* for _{{requester}}_',
  '2 * 3 < 7, ~5 minutes',
  'run `a *b` on plan_v2',
  'See https://a.example/_x.',
  '请*尽快*处理 {{! note }}',
])('accepts the body %s', (body) => {
  expect(lint(template, { label: 'Errand', body })).toEqual([]);
});

it('names each field that is too long or empty', () => {
  const text = { label: 'a'.repeat(81), body: 'a'.repeat(1_501), email: { label: '', body: 'a'.repeat(1_500) } };
  expect(lint(template, text).map(({ field }) => field)).toEqual(['label', 'body', 'email.label']);
});
