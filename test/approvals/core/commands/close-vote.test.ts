import { describe, expect, it } from 'vitest';
import type { Vote } from '../../../../src/approvals/core/definition';
import { turnsOf } from '../../../../src/approvals/core/turns/turns';
import { ADA, ALL, BEN, CLEO, decision, RITA, step, vote } from '../../../support/builders';
import { asker, inactive, staffing, voteClosing, voteFor, withdrawal } from '../../../support/commands';
import { type Dated, DEV, lastAnswer, played } from '../../../support/running-approvals';

const [LISBON, OSLO] = [0, 1];
const options = ['Lisbon', 'Oslo'].map((name) => ({ name, rejects: false }));
const offsite = (tie: Vote['tie'], moderator = DEV) => [
  step({ asks: { type: 'user', people: [ADA, BEN, CLEO] }, quorum: ALL, vote: vote({ options, tie, moderator }) }),
];
const TIED = [voteFor(ADA, OSLO), voteFor(BEN, LISBON)];
const closing = (votes: readonly number[], option?: number): Dated => ({
  type: 'close-vote',
  by: asker(DEV),
  step: 0,
  option,
  votes,
});

/** What closing a tie of Lisbon and Oslo answers, if the moderator chooses nothing. */
const CLOSING_A_TIE: Record<Vote['tie'], string> = {
  first: 'accepted',
  reject: 'accepted',
  moderator: 'tie-needs-choice',
  deadlock: 'vote-tied',
};

describe.each(Object.entries(CLOSING_A_TIE) as [Vote['tie'], string][])('under the tie rule "%s"', (tie, answer) => {
  it('applies the rule to a tie that the moderator saw', () => {
    expect(lastAnswer(offsite(tie), ...TIED, closing([1, 1]))).toBe(answer);
  });

  it.each<[string, readonly Dated[]]>([
    ['a tie has ended', [...TIED, withdrawal(BEN), closing([1, 1], LISBON)]],
    ['a tie has arisen', [...TIED, closing([0, 1])]],
    ['another option leads', [voteFor(ADA, OSLO), withdrawal(ADA), voteFor(ADA, LISBON), closing([0, 1])]],
    ['the last vote is undone', [voteFor(ADA, OSLO), withdrawal(ADA), closing([0, 1])]],
    ['the chosen option would lose', [...TIED, withdrawal(BEN), voteClosing(DEV, LISBON)]],
  ])('refuses to close the vote if %s', (_what, commands) => {
    expect(lastAnswer(offsite(tie), ...commands)).toBe('votes-changed');
  });
});

describe('a tie that leaves a moderated step stuck', () => {
  const ALL_IN = [...TIED, decision(CLEO, 'abstain')];
  const stateAfter = (...commands: readonly Dated[]) => {
    const { next } = played(offsite('deadlock'), ...commands);
    const [first] = next.steps;
    const tasks = new Set(turnsOf(next).map(({ task }) => task));
    return [first?.status === 'open' && first.deadlock?.reason, ...tasks];
  };

  it('is stuck as soon as all votes are in, and asks nothing of the moderator', () => {
    expect(stateAfter(...ALL_IN)).toEqual(['tie', 'unblock']);
  });

  it('stays stuck after a lookup', () => {
    expect(stateAfter(...ALL_IN, staffing([ADA, BEN, CLEO]))).toEqual(['tie', 'unblock']);
  });

  it('is stuck by the tie even if the moderator is deactivated, because no admin could close it', () => {
    expect(stateAfter(...ALL_IN, staffing([ADA, BEN, CLEO], { excluded: [inactive(DEV)] }))).toEqual([
      'tie',
      'unblock',
    ]);
  });

  it('goes on once the votes change', () => {
    expect(stateAfter(...ALL_IN, withdrawal(BEN), voteFor(BEN, OSLO))).toEqual([undefined, 'close-vote']);
  });
});

it('records who broke which tie', () => {
  const { events } = played(offsite('moderator', RITA), ...TIED, voteClosing(RITA, LISBON));

  expect(events.find(({ type }) => type === 'step.closed')).toMatchObject({ by: RITA, tied: [LISBON, OSLO] });
});
