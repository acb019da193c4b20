import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Vote } from '../../../../src/approvals/core/definition';
import { countVotes, resultOf, type VoteResult } from '../../../../src/approvals/core/steps/vote';
import { approver, voter } from '../../process/given-approvers';

const vote = (tie: Vote['tie'] = 'deadlock', options = 3): Vote => ({
  options: Array.from({ length: options }, (_, n) => ({ name: `Option ${n}`, rejects: false })),
  choice: 'multiple',
  tie,
});

const winner = (option: number): VoteResult => ({ type: 'winner', option });
const tie = (...options: readonly number[]): VoteResult => ({ type: 'tie', options });

describe('countVotes', () => {
  it('counts the votes for each option, including those without votes', () => {
    expect(countVotes(vote(), [voter(0, 0), voter(1, 0, 2)])).toEqual([2, 0, 1]);
  });

  it('counts current approvers only', () => {
    const left = { ...voter(1, 1), left: { reason: 'inactive' as const, at: 1 } };

    expect(countVotes(vote(), [voter(0, 0), left])).toEqual([1, 0, 0]);
  });

  it('ignores abstentions and undecided approvers', () => {
    expect(countVotes(vote(), [approver(0, 'b'), approver(1, '.'), approver(2, 'r')])).toEqual([0, 0, 0]);
  });

  it('counts each option once per person, and ignores options that do not exist', () => {
    expect(countVotes(vote(), [voter(0, 1, 1, 7, -1)])).toEqual([0, 1, 0]);
  });
});

describe('resultOf', () => {
  it.each<[string, Vote['tie'], readonly (readonly number[])[], VoteResult]>([
    ['returns the option with the most votes', 'deadlock', [[0], [2], [2]], winner(2)],
    ['returns the first of tied options when the tie rule is "first"', 'first', [[2], [1]], winner(1)],
    ['returns a tie when the tie rule is "reject"', 'reject', [[2], [1]], tie(1, 2)],
    ['returns a tie when the tie rule is "moderator"', 'moderator', [[0], [1], [2]], tie(0, 1, 2)],
    ['returns a tie when the tie rule is "deadlock"', 'deadlock', [[0, 1], [0, 1], [2]], tie(0, 1)],
    ['returns no result without votes', 'first', [], { type: 'none' }],
    ['returns no result for empty votes', 'first', [[], []], { type: 'none' }],
  ])('%s', (_title, rule, votes, result) => {
    expect(
      resultOf(
        vote(rule),
        votes.map((options, index) => voter(index, ...options)),
      ),
    ).toEqual(result);
  });

  it('does not depend on the order of votes, and returns an option with the most votes', async () => {
    const ballots = fc.array(fc.uniqueArray(fc.nat(3)), { maxLength: 8 });
    await fc.assert(
      fc.property(
        ballots,
        fc.constantFrom<Vote['tie']>('first', 'reject', 'moderator', 'deadlock'),
        (options, rule) => {
          const asked = vote(rule, 4);
          const people = options.map((each, index) => voter(index, ...each));
          const result = resultOf(asked, people);
          const counts = countVotes(asked, people);
          const best = Math.max(...counts);

          expect(resultOf(asked, [...people].reverse())).toEqual(result);
          if (result.type === 'winner') expect(counts[result.option]).toBe(best);
          if (result.type === 'tie')
            expect(result.options.map((option) => counts[option])).toEqual(result.options.map(() => best));
          if (result.type === 'none') expect(best).toBe(0);
        },
      ),
    );
  });
});
