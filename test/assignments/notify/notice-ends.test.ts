import { describe, expect, it } from 'vitest';
import { noticeTypeOf } from '../../../src/assignments/notify/notices';
import { ADA, BEN } from '../../support/builders';

const SENT_AT = 1_000;

function hasEnded(topic: string, assignment: object): boolean {
  const end = noticeTypeOf({ topic })?.end;
  if (typeof end !== 'function') throw new Error(`${topic} has no end of its own`);
  return end(
    { asks: [], item: { progress: 'to-do' }, ...assignment },
    { createdAt: SENT_AT, failure: { recipient: ADA } },
  );
}

describe.each(['refused', 'not-released'])('the notice "%s", which asks to choose someone,', (topic) => {
  it.each([
    ['stays while no one has the work', undefined, false],
    ['stays while the work is with the person who had it then', { id: ADA, since: SENT_AT - 1 }, false],
    ['ends when someone else gets the work', { id: BEN, since: SENT_AT + 1 }, true],
  ])('%s', (_, holder, expected) => {
    expect(hasEnded(topic, { holder })).toBe(expected);
  });
});

describe('the notice that a person wasn’t reached', () => {
  it.each([
    ['stays while no one has the work', {}, false],
    ['stays while they have it, and haven’t answered', { holder: { id: ADA, round: 2 } }, false],
    [
      'ends when they accept after all',
      { holder: { id: ADA, round: 2 }, asks: [{ round: 2, isAccepted: true }] },
      true,
    ],
    ['ends when someone else has the work', { holder: { id: BEN } }, true],
  ])('%s', (_, assignment, expected) => {
    expect(hasEnded('not-reached', assignment)).toBe(expected);
  });
});
