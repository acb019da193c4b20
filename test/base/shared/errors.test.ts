import { expect, it } from 'vitest';
import {
  ConflictError,
  describeError,
  InvalidInputError,
  PermanentError,
  TransientError,
  UnknownOutcomeError,
  UnreadableError,
  unlessRefused,
  unlessRefusedOrTransient,
  unlessRefusedOrUnreadable,
  unlessTransient,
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

const FAILURES = {
  refusal: new PermanentError('jira-403'),
  outage: new TransientError('http-503'),
  unreadable: new UnreadableError('answer', []),
  unknown: new UnknownOutcomeError('no-answer'),
  bug: new TypeError('bug'),
};

it.each([
  { tolerate: unlessRefused, tolerated: ['refusal'] },
  { tolerate: unlessTransient, tolerated: ['outage'] },
  { tolerate: unlessRefusedOrTransient, tolerated: ['refusal', 'outage'] },
  { tolerate: unlessRefusedOrUnreadable, tolerated: ['refusal', 'unreadable'] },
])('tolerates $tolerated, and rethrows every other failure', async ({ tolerate, tolerated }) => {
  expect(await tolerate(Promise.resolve('answer'))).toBe('answer');
  for (const [name, error] of Object.entries(FAILURES)) {
    const call = tolerate(Promise.reject(error));
    if (tolerated.includes(name)) await expect(call).resolves.toBeUndefined();
    else await expect(call).rejects.toBe(error);
  }
});
