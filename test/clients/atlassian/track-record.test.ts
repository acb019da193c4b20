import { expect, it } from 'vitest';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { OPERATIONS } from '../../../src/clients/atlassian/operations';
import { type TrackRecord, usesIn, withAnswer } from '../../../src/clients/atlassian/track-record';
import { wordsOfCall } from '../../../src/features/site-check/core/call-words';
import { toView } from '../../../src/features/site-check/core/view';

const WRITES = Object.entries(OPERATIONS).flatMap(([name, { isWrite }]) => (isWrite ? name : []));

/** Each answer is its minute, its status, and its work item or page if it has one. */
const recordOf = (operation: string, answers: readonly string[], start: TrackRecord = {}): TrackRecord =>
  answers
    .map((answer) => answer.split(' '))
    .map(([minute, status, target]) => ({
      operation,
      isWrite: WRITES.includes(operation),
      isConfigured: OPERATIONS[operation].isConfigured,
      at: Number(minute) * MINUTE_MS,
      status: Number(status),
      target,
    }))
    .reduce(withAnswer, start);

function rowOf(record: TrackRecord, id = 'writes', now = DAY_MS) {
  const state = { v: 1 as const, results: {}, unreportedAt: {}, errors: [] };
  const facts = { now, state, observed: {}, refused: [], routerRun: undefined, hasSlack: false };
  return toView({ ...facts, uses: usesIn(record, now) }).checks.find((row) => row.id === id);
}

const allUsed = (writes = WRITES): TrackRecord => Object.fromEntries(writes.map((name) => [name, { acceptedAt: 0 }]));
const REFUSED_EVERYWHERE = ['10 403 a', '10 403 b', '10 403 c'];

it.each(WRITES)('names %s until its first use, and once the site keeps refusing it', (write) => {
  const others = allUsed(WRITES.filter((name) => name !== write));
  const named = expect.stringContaining(String(wordsOfCall(write)?.action));

  expect(rowOf(others)).toMatchObject({ status: 'not-checked', how: named });
  expect(rowOf(recordOf(write, REFUSED_EVERYWHERE, others))).toMatchObject({ status: 'failed', effect: named });
  expect(rowOf(recordOf(write, [...REFUSED_EVERYWHERE, '11 204'], others))).toMatchObject({ status: 'works' });
});

it.each([
  ['one restricted page', ['10 403 a', '100 403 a', '900 403 a'], 'works'],
  ['refusals with a success between them', ['10 403 a', '20 204', '60 403 b'], 'works'],
  ['deleted pages', ['10 404 a', '50 404 b', '90 404 c'], 'works'],
  ['two pages over half an hour', ['10 403 a', '40 403 b'], 'failed'],
  ['a missing scope', ['10 401 a', '40 401 a'], 'failed'],
])('judges %s', (_, answers, status) => {
  expect(rowOf(recordOf('add-page-label', answers, allUsed()))).toMatchObject({ status });
});

it('blames the installation for a write that never worked only if Baton chose what to write', () => {
  const statusAfter400 = (write: string) => rowOf(recordOf(write, ['10 400 a', '10 400 b', '10 400 c']))?.status;

  expect(WRITES.filter((write) => statusAfter400(write) !== 'failed')).toEqual([
    'assign',
    'transition',
    'edit',
    'add-page-label',
    'remove-page-label',
  ]);
});

it.each([401, 403])('still fails a transition that Jira answers with %i', (status) => {
  expect(rowOf(recordOf('transition', [`10 ${status} a`, `50 ${status} b`]))?.status).toBe('failed');
});

it('reports a read that real work is refused, for a week', () => {
  const record = recordOf('earlier-page-text', REFUSED_EVERYWHERE);

  expect(rowOf(record, 'confluence-reads')).toMatchObject({ status: 'failed' });
  expect(rowOf(record, 'confluence-reads', 8 * DAY_MS)).toMatchObject({ status: 'not-checked' });
});

it.each(['assign', 'work-item'])('has nothing to store while %s works', (operation) => {
  const record = allUsed();

  expect(recordOf(operation, ['900 200'], record)).toBe(record);
});
