import { expect, it } from 'vitest';
import { simulateBulkChange, simulateUntestedEdits, simulateWaiting } from '../../../bench/changes';

/**
 * For each work item: 1 to read it, 3 to check the new person's access, 1 to write the property, and 3 if it moves up
 * into the visible part of the old list before it leaves.
 */
const BULK_POINTS = 8;

it('spends no REST points on edits to fields that no rule tests', async () => {
  expect(await simulateUntestedEdits()).toBe(0);
});

it('reroutes a bulk change of the priority within two minutes, in a few messages', async () => {
  const { moved, seconds, messages, points } = await simulateBulkChange(300);

  expect(moved).toBe(300);
  expect(seconds).toBeLessThanOrEqual(120);
  expect(messages).toBeLessThanOrEqual(2);
  expect(points / 300).toBeLessThanOrEqual(BULK_POINTS);
});

it('does not rewrite waiting work while nothing changes', async () => {
  expect((await simulateWaiting(3)).rewrites).toBe(0);
});
