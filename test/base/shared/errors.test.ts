import { expect, it } from 'vitest';
import {
  ConflictError,
  describeError,
  InvalidInputError,
  PermanentError,
  TransientError,
  UnknownOutcomeError,
} from '../../../src/base/shared/errors';

const PRIVATE = 'ben@lighthouse.example';

it.each<[string, unknown, object]>([
  [
    'a permanent error by its code',
    new PermanentError('invalid_auth'),
    { error: 'PermanentError', code: 'invalid_auth' },
  ],
  ['a transient error by its code', new TransientError('http-503'), { error: 'TransientError', code: 'http-503' }],
  [
    'an unknown outcome by its code',
    new UnknownOutcomeError('no-answer'),
    { error: 'UnknownOutcomeError', code: 'no-answer' },
  ],
  ['a conflict by its code', new ConflictError('approval apr-1'), { error: 'ConflictError', code: 'approval apr-1' }],
  [
    'invalid input without its values',
    new InvalidInputError(PRIVATE, [{ field: 'to', problem: PRIVATE }]),
    { error: 'InvalidInputError', fields: ['to'] },
  ],
  [
    'a network error by its code',
    Object.assign(new Error(PRIVATE), { code: 'ECONNRESET' }),
    { error: 'Error', code: 'ECONNRESET' },
  ],
  [
    'an unexpected error by its class and where it was thrown',
    new TypeError(PRIVATE),
    { error: 'TypeError', stack: expect.arrayContaining([expect.stringMatching(/errors\.test\.ts:\d+:\d+/)]) },
  ],
  ['a thrown string by its type', PRIVATE, { error: 'string' }],
  ['undefined by its type', undefined, { error: 'undefined' }],
])('describes %s', (_what, error, told) => {
  expect(describeError(error)).toEqual(told);
});

it('keeps the cause out of the log', () => {
  const error = new TransientError('http-503', { cause: new Error(PRIVATE) });

  expect(error.cause).toMatchObject({ message: PRIVATE });
  expect(JSON.stringify(describeError(error))).not.toContain(PRIVATE);
});

it('keeps a message that looks like a stack out of the log, even if it was replaced later', () => {
  const error = new TypeError(`${PRIVATE}\n    at ${PRIVATE}:1:1`);
  expect(JSON.stringify(describeError(error))).not.toContain(PRIVATE);

  error.message = '';

  expect(JSON.stringify(describeError(error))).not.toContain(PRIVATE);
});
