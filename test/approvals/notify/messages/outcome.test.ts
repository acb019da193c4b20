import { expect, it } from 'vitest';
import type { Vote } from '../../../../src/approvals/core/definition';
import type { Approval } from '../../../../src/approvals/core/model';
import { closingReason } from '../../../../src/approvals/notify/words/status';
import { inComment, inMail, inMention, inSlack, noticeTo } from '../../../support/approval-messages';
import { ADA, ALL, BEN, CLEO, decision, HOUR_MS, step, userStep, vote } from '../../../support/builders';
import { reachedInTime, staffing, stepClock, TICK, voteClosing, voteFor } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, DEV, later, played } from '../../../support/running-approvals';

const days = [
  { name: 'Monday', rejects: false },
  { name: 'Tuesday', rejects: false },
  { name: 'Never', rejects: true },
];
const asks = { type: 'user', people: [ADA, BEN, CLEO, DEV] } as const;
const election = (more: Partial<Vote> = {}) => step({ asks, quorum: ALL, vote: vote({ options: days, ...more }) });
const two = [voteFor(ADA, 0), voteFor(BEN, 0), voteFor(CLEO, 1), voteFor(DEV, 1)];

const voted = (more: Partial<Vote>, ...commands: readonly Dated[]): Approval =>
  played([election(more)], ...commands).next;
const threeFor = (option: number) => [
  voteFor(ADA, option),
  voteFor(BEN, option),
  voteFor(CLEO, option),
  voteFor(DEV, 0),
];
const pair = userStep([ADA, BEN]);
const late = (clock: Parameters<typeof stepClock>[0], only = pair, ...commands: readonly Dated[]): Approval =>
  played(
    [only],
    staffing([ADA, BEN], { clock: stepClock({ dueAt: START + HOUR_MS, ...clock }) }),
    ...commands,
    later(HOUR_MS, { type: 'tick', reached: reachedInTime([ADA, BEN, CLEO]) }),
  ).next;
const moderated = { tie: 'moderator', moderator: DEV } as const;
const listed = (...lines: string[]) => ['Approval: Change approval', ...lines].join('\n');
const AT = 'on Mon, Mar 2, 9:00 AM UTC';
const DUE = 'Mon, Mar 2, 10:00 AM UTC';

it.each<[string, string, Approval]>([
  ['Vote closed', '“Tuesday” won. Votes: Tuesday 3, Monday 1.', voted({}, ...threeFor(1))],
  [
    'Vote closed',
    '“Monday” and “Tuesday” were tied. “Monday” won because it’s listed first. Votes: Monday 2, Tuesday 2.',
    voted({ tie: 'first' }, ...two),
  ],
  [
    'Vote closed',
    '“Monday” and “Tuesday” were tied. Dev chose “Tuesday”. Votes: Monday 2, Tuesday 2.',
    voted(moderated, ...two, voteClosing(DEV, 1)),
  ],
  ['Rejected', '“Monday” and “Tuesday” were tied, which counts as a rejection.', voted({ tie: 'reject' }, ...two)],
  ['Rejected', '“Never” won, which counts as a rejection. Votes: Never 3, Monday 1.', voted({}, ...threeFor(2))],
  [
    'Rejected',
    listed(`Ada: Approved ${AT}`, `Ben: Rejected ${AT}`),
    played([pair], decision(ADA), decision(BEN, 'reject')).next,
  ],
  [
    'Approved',
    listed(`Ada: Approved ${AT}`, `Ben: Abstained ${AT}`),
    played([pair], decision(ADA), decision(BEN, 'abstain')).next,
  ],
  [
    'Approved',
    'Approved after escalation.',
    played(
      [pair],
      staffing([ADA, BEN], { clock: stepClock({ escalations: [{ at: 0, to: DEV }] }) }),
      decision(ADA),
      TICK,
      decision(DEV),
    ).next,
  ],
  [
    'Approved',
    listed(`Ada: Approved ${AT} (One)`, `Ben: Approved ${AT} (Two)`),
    played([userStep([ADA], ALL, 'One'), userStep([BEN], ALL, 'Two')], decision(ADA), decision(BEN)).next,
  ],
  [
    'Approved',
    `Approved automatically: nobody decided by ${DUE}.`,
    late({ onExpiry: 'approve' }, { ...pair, vote: vote() }),
  ],
  [
    'Approved',
    `Approved automatically: only Ada decided by ${DUE}.`,
    late({ onExpiry: 'approve' }, pair, decision(ADA)),
  ],
  ['Rejected', `Rejected automatically: nobody decided by ${DUE}.`, late({ onExpiry: 'reject' })],
  ['Expired undecided', `Nobody decided by ${DUE}. You can request approval again.`, late({})],
  ['Expired undecided', `Only Ada decided by ${DUE}. You can request approval again.`, late({}, pair, decision(ADA))],
])('reports the outcome "%s" with the text: %s', async (label, body, approval) => {
  const { subject, text } = await inMail(approval, noticeTo('outcome'));

  expect([subject.split(':')[0], text.split('\n\n')[1]]).toEqual([label, body]);
  // A mention on a page has no heading, so its text has to name the outcome.
  const named = {
    Approved: /approved/i,
    Rejected: /reject/i,
    'Expired undecided': /expired/,
    'Vote closed': /won|wins|chose/,
  };
  expect(inMention(approval, noticeTo('outcome'))).toMatch(named[label]);
});

it('says in a mention on a page that an approval is outdated', () => {
  const approved = played([userStep([ADA])], decision(ADA)).next;

  expect(inMention({ ...approved, outdatedAt: START + HOUR_MS }, noticeTo('outcome'))).toContain('Approval outdated.');
});

it('says in the comment that the step was approved automatically at its deadline', () => {
  expect(JSON.stringify(inComment(late({ onExpiry: 'approve' })))).toContain('automatically');
});

it('tells the moderator which options are tied', () => {
  const toModerator = noticeTo('vote-turn', { recipient: DEV });

  expect(inSlack(voted(moderated, ...two), toModerator).text).toContain(
    '“Monday” and “Tuesday” are tied. Choose the winner',
  );
  expect(inSlack(voted(moderated, ...threeFor(1)), toModerator).text).toContain('All votes are in. Close the vote');
});

it.each<[string | undefined, Approval]>([
  ['The vote was tied, which counts as a rejection.', voted({ tie: 'reject' }, ...two)],
  ['The tie went to the option listed first.', voted({ tie: 'first' }, ...two)],
  ['The moderator broke the tie.', voted(moderated, ...two, voteClosing(DEV, 1))],
  [undefined, voted({ tie: 'first' }, ...threeFor(1))],
])('explains the end of a vote if its counts don’t: %s', (expected, { steps }) => {
  expect(steps.map(closingReason)).toEqual([expected]);
});
