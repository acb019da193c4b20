import { describe, expect, it } from 'vitest';
import {
  approverBadge,
  fitsOneRow,
  numbered,
  progressOf,
  splitAtRunningGroup,
  toGroups,
} from '../../static/app/src/approval/steps';
import { step } from './views';

it('groups steps that run at the same time, and keeps their numbers', () => {
  const steps = [step('a', { together: true }), step('b', { together: true }), step('c'), step('d')];

  const groups = toGroups(steps, ({ together }) => together);

  expect(groups.map((group) => group.map(({ number, item }) => `${number} ${item.name}`))).toEqual([
    ['1 a', '2 b'],
    ['3 c'],
    ['4 d'],
  ]);
});

describe('a list of steps', () => {
  it.each([
    ['shows only the running step', 3, undefined, { before: 2, shown: [3], after: 2 }],
    ['keeps a step that closed while it was shown', 3, 1, { before: 1, shown: [2, 3], after: 2 }],
    ['goes back to a step that an undo has reopened', 1, 1, { before: 0, shown: [1], after: 4 }],
    ['collapses all steps once they have ended', 6, undefined, { before: 5, shown: [], after: 0 }],
  ])('%s', (_title, running, keptFrom, expected) => {
    const steps = Array.from({ length: 5 }, (_, index) =>
      step('', { state: (['approved', 'open', 'waiting'] as const)[Math.sign(index + 1 - running) + 1] }),
    );

    const { before, shown, after } = splitAtRunningGroup(
      numbered(steps).map((each) => [each]),
      keptFrom,
    );

    const numbers = shown.flat().map(({ number }) => number);
    expect({ before: before.length, shown: numbers, after: after.length }).toEqual(expected);
  });

  it('shows a step that was added late together with the steps that were already reached', () => {
    const steps = (['open', 'approved', 'open', 'waiting'] as const).map((state) => step('', { state }));

    const { shown, after } = splitAtRunningGroup(numbered(steps).map((each) => [each]));

    expect([shown.length, after.length]).toEqual([3, 1]);
  });
});

it('shows progress as votes instead of approvals when the step is a vote', () => {
  const vote = { options: [], voters: 3, choice: 'single', tie: '' } as const;

  expect(progressOf(step('a', { approved: 1, needed: 3, vote }))).toBe('1 of 3 voted');
  expect(progressOf(step('a', { approved: 1, needed: 3 }))).toBe('1 of 3 approved');
});

it('does not show a removed approver as waiting', () => {
  expect(approverBadge({ id: 'ben', delegates: [] }, 'open').label).toBe('Waiting');
  expect(approverBadge({ id: 'ben', delegates: [], left: 'Reassigned' }, 'open').label).toBe('No decision');
});

it.each([
  ['approved', true],
  ['skipped', false],
  ['rejected', false],
] as const)('lets one approval of two stand for a step that is %s: %s', (state, fits) => {
  const ben = { id: 'ben', delegates: [], decision: { kind: 'approve', at: 0, via: 'slack' } } as const;

  expect(fitsOneRow(step('Finance', { state, approvers: [ben, { id: 'cleo', delegates: [] }] }))).toBe(fits);
});
