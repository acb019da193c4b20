import { expect, it } from 'vitest';
import { reportTimes } from '../../../../src/approvals/overview/times/report';
import type { Subject } from '../../../../src/site/subjects/core/model';
import { subjectRef } from '../../../../src/site/subjects/core/model';
import { HOUR_MS } from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { timed } from '../../given-times';
import { givenLists, numbered } from '../search/given-lists';

type Given = { hidden?: readonly number[]; most?: number; isComplete?: boolean };

/** The approval at each position has a page of its own, with that number. */
async function report(
  hours: readonly (readonly number[])[],
  { hidden = [], most = 100, isComplete = true }: Given = {},
) {
  const { store, clock, save } = givenLists();
  for (const [n, each] of hours.entries()) await save(numbered(n, timed(each), String(n)));
  clock.advance(HOUR_MS);
  const findVisibleRefs = async (subjects: readonly Subject[]) => ({
    shown: new Set(subjects.filter(({ id }) => !hidden.includes(Number(id))).map(subjectRef)),
    isComplete,
  });
  const limits = { approvals: most, maxQueries: 1 };
  const { definitions, ...rest } = await reportTimes(
    { store, visibility: { findVisibleRefs } },
    { since: START },
    limits,
  );
  return { ...rest, steps: definitions[0]?.steps };
}

const CLOSED = [
  [1, 1],
  [1, 3],
  [1, 5],
  [1, 7],
];

it('leaves hidden subjects out of the times and the counts', async () => {
  expect(await report([...CLOSED, [1], [1]], { hidden: [3, 4] })).toMatchObject({
    cut: undefined,
    since: START,
    steps: [{ decided: 4 }, { decided: 3, open: 1, medianMs: 3 * HOUR_MS }],
  });
});

it('shortens the period if it has too many approvals, so that it starts when a visible approval closed', async () => {
  expect(await report(CLOSED, { most: 3, hidden: [1] })).toMatchObject({
    cut: 'period',
    since: START + 6 * HOUR_MS,
    steps: [{ name: 'Finance', decided: 2 }],
  });
});

it.each<[string, readonly (readonly number[])[], Given]>([
  ['too many approvals are open', [[1], [1], [1]], { most: 2 }],
  ['all that it read are hidden', CLOSED, { most: 2, hidden: [2, 3] }],
  ['not all subjects could be checked', CLOSED, { isComplete: false }],
])('says that approvals are missing if %s', async (_, hours, given) => {
  expect((await report(hours, given)).cut).toBe('some');
});
