import { expect, it } from 'vitest';
import { nextRequesterCheckAt } from '../../../../src/approvals/core/deadlines/clock';
import { nextRegularCheckAt } from '../../../../src/approvals/core/turns/check-times';
import { ADA, BEN, DAY_MS, decision, RITA, userStep } from '../../../support/builders';
import { approvalAfter } from '../../../support/running-approvals';

const START = Date.UTC(2026, 9, 12);

function checksInAYear(of: 'account' | 'access', since = START): readonly number[] {
  const turn = { first: { who: RITA, task: 'revise', step: 0, since }, people: [RITA], since } as const;
  const times: number[] = [];
  for (let at = since; at < START + 365 * DAY_MS; at = nextRegularCheckAt(turn, of, at)) times.push(at);
  return times.slice(1);
}

it('checks access fewer than 30 times in a turn’s first year', () => {
  expect(checksInAYear('access').length).toBeLessThan(30);
});

it('checks a person’s old turns together with their newer ones', () => {
  const old = checksInAYear('account', START - 99.9 * DAY_MS).filter((at) => at > START);

  expect(checksInAYear('account')).toEqual(expect.arrayContaining(old));
});

// A check that began for an earlier turn, which someone else could take, can be stored after the next turn has begun.
it.each([
  ['at once if the last check looked for no stand-in', undefined, true],
  ['later if the last check found a stand-in', [ADA], false],
  ['later if the last check found that no one can stand in', [], false],
])('checks an abandoned turn again %s', (_, standIns, isDue) => {
  const step = { ...userStep([BEN]), allow: { requestChanges: true, abstain: false } };
  const sentBack = approvalAfter([step], decision(BEN, 'request-changes', 'Add the totals.'));
  const at = sentBack.startedAt;
  const requesterCheck = { at, people: [{ id: RITA, obstacle: 'inactive' }], standIns };

  expect(nextRequesterCheckAt({ ...sentBack, requesterCheck }) <= at).toBe(isDue);
});
