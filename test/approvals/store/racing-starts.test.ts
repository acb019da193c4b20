import { describe, expect, it } from 'vitest';
import { loadAfterEarlierStarts } from '../../../src/approvals/store/racing-starts';
import { DAY_MS, workItem } from '../../support/builders';
import { START } from '../../support/fake-ports';

/** `listed` is the subject's entry, in which "own" is starting. `onWait` can store further records. */
async function load(listed: string[], stored: Record<string, number>, onWait = () => {}) {
  const deps = {
    clock: { now: () => START },
    wait: async () => onWait(),
    subjectIndex: { load: async () => ({ approvals: listed }) },
    queries: { loadMany: async () => Object.entries(stored).map(([id, startedAt]) => ({ state: { id, startedAt } })) },
  };
  return (await loadAfterEarlierStarts(deps, workItem(), 'own'))?.map(({ id }) => id);
}

describe('a start with a rule', () => {
  it('waits for the record of a start that was listed before it', async () => {
    const stored = {};
    expect(await load(['racing', 'own'], stored, () => Object.assign(stored, { racing: START }))).toEqual(['racing']);
  });

  it('gets no approvals to go by while that record is missing', async () => {
    expect(await load(['racing', 'other', 'own'], { other: START })).toBeUndefined();
  });

  it('waits neither for a later start, nor for one that crashed long ago', async () => {
    expect(await load(['crashed', 'old', 'own', 'later'], { old: START - DAY_MS })).toEqual(['old']);
  });
});
