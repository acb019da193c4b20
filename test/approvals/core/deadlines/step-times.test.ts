import { describe, expect, it } from 'vitest';
import { stepTimesOf } from '../../../../src/approvals/core/deadlines/step-times';
import { ADA, BEN, cancelBy, decision, HOUR_MS, RITA } from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { played } from '../../../support/running-approvals';
import { TWO_STEPS, timed } from '../../given-times';

const stepsOf = (...input: Parameters<typeof stepTimesOf>) => stepTimesOf(...input)[0]?.steps ?? [];
const taking = (...hours: readonly number[]) => hours.map((each) => timed([each]));

describe('the time of a step', () => {
  it.each([
    { hours: [5], median: 5, most: undefined },
    { hours: [9, 1, 2], median: 2, most: undefined },
    { hours: [10, 1, 2, 4], median: 3, most: undefined },
    { hours: [1, 2, 3, 4, 5, 6, 7, 8, 9], median: 5, most: undefined },
    { hours: [100, 1, 2, 3, 4, 5, 6, 7, 8, 9], median: 5.5, most: 9 },
    { hours: [100, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10], median: 6, most: 10 },
  ])(
    'has a median of $median and a 90th percentile of $most for durations of $hours hours',
    ({ hours, median, most }) => {
      expect(stepsOf(taking(...hours), START)[0]).toMatchObject({
        decided: hours.length,
        medianMs: median * HOUR_MS,
        mostMs: most && most * HOUR_MS,
      });
    },
  );

  it('begins when the step opens, and counts the finished steps of an open approval', () => {
    expect(stepsOf([timed([2, 7]), timed([4])], START)).toMatchObject([
      { name: 'Manager', decided: 2, open: 0, medianMs: 3 * HOUR_MS },
      { name: 'Finance', decided: 1, open: 1, medianMs: 7 * HOUR_MS },
    ]);
  });

  it('leaves out a step that was decided before the period', () => {
    expect(stepsOf([timed([2, 7])], START + 3 * HOUR_MS).map(({ name }) => name)).toEqual(['Finance']);
  });

  it('counts a rejected step, but not one that was cut short or never reached', () => {
    const rejected = played(TWO_STEPS, decision(ADA, 'reject')).next;
    const cancelled = played(TWO_STEPS, cancelBy(RITA)).next;
    expect(stepsOf([rejected, cancelled], START)).toMatchObject([{ name: 'Manager', decided: 1, open: 0 }]);
  });

  it('counts a step as open while its requester makes changes', () => {
    const returned = played(TWO_STEPS, decision(ADA), decision(BEN, 'request-changes', 'Shorter')).next;
    expect(stepsOf([returned], START)[1]).toMatchObject({ decided: 0, open: 1, medianMs: undefined });
  });
});

it('lists a renamed step separately, and uses the definition’s latest name', () => {
  const old = timed([1, 2]);
  const renamed = {
    ...old,
    definition: { ...old.definition, name: 'Purchase', version: old.definition.version + 1 },
    steps: old.steps.map((step, index) => (index === 0 ? { ...step, name: 'Lead' } : step)),
  };
  expect(stepTimesOf([renamed, old], START)).toMatchObject([
    {
      name: 'Purchase',
      steps: [
        { name: 'Lead', decided: 1, isFormer: false },
        { name: 'Finance', decided: 2, isFormer: false },
        { name: 'Manager', decided: 1, isFormer: true },
      ],
    },
  ]);
});

it('lists the definition with the slowest step first, and one without decisions last', () => {
  const approvals = [timed([], 'waiting'), timed([5, 5], 'even'), timed([1, 6], 'slow')];
  expect(stepTimesOf(approvals, START).map(({ id }) => id)).toEqual(['slow', 'even', 'waiting']);
});
