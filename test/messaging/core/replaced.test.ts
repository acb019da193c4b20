import { expect, it } from 'vitest';
import { showsOnlyLink } from '../../../src/messaging/core/replaced';

const REPLACED = { step: 0, round: 0, slack: { posted: { ts: '1' } }, replaced: { ts: '1', by: 'link' } };

it.each([
  ['a request', { kind: 'request' }, [true, false]],
  ['a reminder', { kind: 'reminder' }, [true, true]],
  ['a reminder that hides its subject', { kind: 'reminder', hidden: true }, [false, false]],
  ['a reminder that was posted again', { kind: 'reminder', slack: { posted: { ts: '2' } } }, [false, false]],
])('says whether %s only links to its replacement, before and after the outcome', (_, row, expected) => {
  expect([false, true].map((hasOutcome) => showsOnlyLink({ ...REPLACED, ...row }, { hasOutcome }))).toEqual(expected);
});
