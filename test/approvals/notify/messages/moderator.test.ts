import { describe, expect, it } from 'vitest';
import type { StepDefinition, Vote } from '../../../../src/approvals/core/definition';
import { turnsOf } from '../../../../src/approvals/core/turns/turns';
import { stuckStepText } from '../../../../src/approvals/core/words';
import { plan } from '../../../../src/approvals/notify/planning/plan';
import { toVoteView } from '../../../../src/approvals/views/approval-view';
import { allowedActionsOf } from '../../../../src/approvals/views/may-view';
import { inChannel, inSlack, noticeTo } from '../../../support/approval-messages';
import { ADA, BEN, CLEO, decision, OLGA, RITA, step, vote } from '../../../support/builders';
import { ADMIN, addition, asker, inactive, staffing, voteClosing, voteFor } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, DEV, played } from '../../../support/running-approvals';
import { wordsOf } from '../../../support/slack-reading';

const options = ['Lisbon', 'Oslo'].map((name) => ({ name, rejects: false }));
const offsite = (more: Partial<Vote> = {}, rest: Partial<StepDefinition> = {}) => [
  step({
    asks: { type: 'user', people: [ADA, BEN, CLEO] },
    quorum: { type: 'number', pass: 2 },
    vote: vote({ options, tie: 'moderator', moderator: DEV, ...more }),
    ...rest,
  }),
];
const TIED = [voteFor(ADA, 0), voteFor(BEN, 1)];

describe('when two of three votes are enough', () => {
  const noticesAfter = (tie: Vote['tie'], ...commands: readonly Dated[]) => {
    const { next, events } = played(offsite({ tie }), ...commands);
    const numbered = events.map((event, n) => ({ sequence: n + 1, event }));
    return plan(next, numbered).created.filter(({ recipient }) => recipient === DEV);
  };
  const IS_TOLD_OF_TIE: Record<Vote['tie'], boolean> = { first: true, reject: true, moderator: true, deadlock: false };

  it('tells the moderator nothing after one vote', () => {
    expect(noticesAfter('moderator', voteFor(ADA, 0))).toEqual([]);
  });

  it.each(Object.entries(IS_TOLD_OF_TIE) as [Vote['tie'], boolean][])(
    'tells the moderator only if they can close the vote, under the tie rule "%s"',
    (tie, isTold) => {
      expect(noticesAfter(tie, voteFor(ADA, 0), voteFor(BEN, 0))).toMatchObject([{ topic: 'vote-closable' }]);
      expect(noticesAfter(tie, ...TIED)).toHaveLength(isTold ? 1 : 0);
    },
  );

  it('plans the same notice after later votes', () => {
    const later = [addition(OLGA), voteFor(CLEO, 0)];

    expect(noticesAfter('moderator', ...TIED, ...later)).toEqual(noticesAfter('moderator', ...TIED));
  });

  it('goes on waiting for the third voter alone', () => {
    expect(turnsOf(played(offsite(), ...TIED).next)).toMatchObject([{ task: 'decide', who: CLEO }]);
  });

  it('names a tie', () => {
    const { text } = inSlack(played(offsite(), ...TIED).next, noticeTo('vote-closable', { recipient: DEV, round: 0 }));

    expect(text).toContain('“Lisbon” and “Oslo” are tied. You can choose the winner under Approvals, or wait');
  });
});

it.each(['vote-turn', 'vote-closable'] as const)('says in the notice "%s" how its reader broke the tie', (topic) => {
  const { next } = played(offsite(), ...TIED, voteClosing(DEV, 1));

  expect(wordsOf(inSlack(next, noticeTo(topic, { recipient: DEV, round: 0 })))).toMatch(
    /^You closed the vote.*“Lisbon” and “Oslo” were tied\. You chose “Oslo”\./s,
  );
});

it('says in a channel that all votes are in, and that the moderator is next', () => {
  const words = wordsOf(inChannel(played(offsite(), ...TIED, voteFor(CLEO, 0)).next));

  expect(words).toMatch(/All votes are in\. Waiting for .* to close the vote\./);
  expect(words).not.toContain('No approver is left');
});

describe('a moderator who can’t decide', () => {
  const voters = [ADA, BEN, CLEO];
  const own = offsite({ moderator: RITA }, { exclude: ['requester'] });
  const lookup = staffing(voters, { ineligible: [{ id: RITA, because: 'requester' }] });
  const { next: ownTie } = played(own, lookup, ...TIED, decision(CLEO, 'abstain'));

  it('reads why they can’t break the tie in their own request, and who can', () => {
    const words = wordsOf(inSlack(ownTie, noticeTo('deadlock', { recipient: RITA })));

    expect(words).toContain(
      '“Lisbon” and “Oslo” were tied. You couldn’t break the tie as the moderator, because you requested this approval.',
    );
    expect(words).toMatch(/Ask .*, who owns the definition, or another admin\./);
  });

  it('is given as the cause in lists', () => {
    expect(ownTie.steps.map((each) => stuckStepText(ownTie, each, 'no-moderator'))).toEqual([
      'The request has a tie that its moderator can’t break, because that person asked for this approval',
    ]);
  });

  it('is named if deactivated', () => {
    const { next } = played(offsite(), staffing(voters, { excluded: [inactive(DEV)] }));

    expect(inSlack(next, noticeTo('deadlock')).text).toContain('The moderator, Dev, was deactivated.');
  });
});

describe.each([
  [options, 'vote is needed, but counts for none of the options', 'isn’t counted'],
  [
    [...options, { name: 'Stay', rejects: true }],
    'vote counts only for an option that rejects',
    'counts only for an option that rejects',
  ],
])('a voter whom an approver adds, with the options %j', (given, limit, inTally) => {
  const steps = offsite({ options: given, moderator: undefined, tie: 'deadlock' });
  const added = addition(OLGA, asker(BEN));

  it('is announced to that approver, but not to an admin', () => {
    const { next } = played(steps);

    expect(allowedActionsOf(next, asker(BEN), START).addedVoteNotes?.[0]?.text).toContain(`their ${limit}`);
    expect(allowedActionsOf(next, ADMIN, START).addedVoteNotes).toBeUndefined();
  });

  it('reads what their vote counts for', () => {
    expect(allowedActionsOf(played(steps, added).next, asker(OLGA), START).decide?.answerNotes).toEqual([
      [`An approver added you, so your ${limit}.`],
    ]);
  });

  it('is explained beside the tally', () => {
    const { next } = played(steps, added, voteFor(OLGA, 1), voteFor(ADA, 0), voteFor(BEN, 0));
    const note = `The vote of 1 person whom an approver added ${inTally}.`;

    expect(inSlack(next, noticeTo('outcome')).text).toContain(`Votes: Lisbon 2. ${note}`);
    expect(next.steps.map((each) => toVoteView(each)?.uncounted)).toEqual([note]);
  });
});
