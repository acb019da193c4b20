import { expect, it } from 'vitest';
import { countInMinute } from '../../src/forge/process-counts';
import { givenProcess } from '../support/forge-process';

function givenCounter(): (event: string, installationId?: string) => number {
  const inProcess = givenProcess();
  return (event, installationId) => inProcess(() => countInMinute(event), installationId);
}

it('counts each installation apart', () => {
  const count = givenCounter();

  expect([count('page'), count('page'), count('page', 'other')]).toEqual([1, 2, 1]);
});

it('keeps only the 1,000 most recent counts', () => {
  const count = givenCounter();
  for (let nth = 0; nth < 1_000; nth += 1) {
    count('busy page');
    count(`page ${nth}`);
  }

  expect([count('busy page'), count('page 0')]).toEqual([1_001, 1]);
});
