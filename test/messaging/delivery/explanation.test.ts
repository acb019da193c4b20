import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { describeError, PermanentError } from '../../../src/base/shared/errors';
import { throwIfFailed } from '../../../src/clients/atlassian/calls';
import { explanationOf } from '../../../src/messaging/core/explanation';

function refusalWith(body: unknown): unknown {
  try {
    return throwIfFailed({ status: 400, body }, 'jira', 'transitions');
  } catch (error) {
    return error;
  }
}

it.each([
  [{ errorMessages: ['Set a fix version.'], errors: { duedate: 'Enter a date.' } }, 'Set a fix version. Enter a date.'],
  [{ errors: [{ status: 400, title: 'Label is too long', detail: null }] }, 'Label is too long'],
  [{ statusCode: 400, message: 'No such page' }, 'No such page'],
  [{ message: ' One\n\ttwo\u202e ' }, 'One two'],
  [{ message: 'Ask <kim@supplier.example>.' }, 'Ask <[address]>.'],
  [{ message: '😀'.repeat(5_000) }, `${'😀'.repeat(299)}…`],
  [{ errorMessages: [7], errors: 'none' }, undefined],
  ['<html>Bad request</html>', undefined],
  [undefined, undefined],
])('reads the explanation in response %#', (body, expected) => {
  expect(explanationOf(refusalWith(body))).toBe(expected);
});

it('keeps the explanation out of anything that is logged', () => {
  const error = new PermanentError('jira-400', { explanation: 'Salary too high' });

  expect([inspect(error), JSON.stringify(error), JSON.stringify(describeError(error))].join()).not.toContain('Salary');
});
