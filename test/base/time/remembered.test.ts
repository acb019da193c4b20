import { expect, it, vi } from 'vitest';
import { remembered } from '../../../src/base/time/remembered';

function givenDoubling() {
  const compute = vi.fn((value: number) => {
    if (value < 0) throw new RangeError('negative');
    return value * 2;
  });
  return { compute, double: remembered(compute, String, 3) };
}

it('computes each result once', () => {
  const { compute, double } = givenDoubling();

  expect([1, 0, 1, 0].map((value) => double(value))).toEqual([2, 0, 2, 0]);
  expect(compute.mock.calls).toEqual([[1], [0]]);
});

it('throws again for arguments that have failed', () => {
  const { double } = givenDoubling();

  expect(() => double(-1)).toThrow('negative');
  expect(() => double(-1)).toThrow('negative');
});

it('forgets old results, so that a long-lived process does not grow', () => {
  const { compute, double } = givenDoubling();
  for (const value of [0, 1, 2, 3]) double(value);
  compute.mockClear();

  expect(double(0)).toBe(0);
  expect(compute).toHaveBeenCalledOnce();
});
