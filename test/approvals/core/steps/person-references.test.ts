import { describe, expect, it } from 'vitest';
import type { Quorum } from '../../../../src/approvals/core/definition';
import { openRolesIn } from '../../../../src/approvals/core/steps/person-references';
import { progressText } from '../../../../src/approvals/notify/words/status';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  deadline,
  decision,
  groupStep,
  HOUR_MS,
  OLGA,
  RITA,
  step,
  userStep,
  vote,
} from '../../../support/builders';
import {
  ADMIN,
  addition,
  asker,
  inactive,
  reachedInTime,
  reassignment,
  staffing,
  stepClock,
  voteClosing,
  voteFor,
} from '../../../support/commands';
import { DEV, lastAnswer, later, played } from '../../../support/running-approvals';

const statusAfter = (...story: Parameters<typeof played>) => played(...story).next.status;
const STUCK = { status: 'open', deadlock: { reason: 'quorum-out-of-reach' } };

describe('a person added by an approver', () => {
  const addDev = addition(DEV, asker(BEN));

  describe.each<Quorum>([
    ALL,
    ANY,
    { type: 'number', pass: 2 },
    { type: 'number', pass: 1, fail: 2 },
    { type: 'percent', percent: 30 },
    { type: 'all-responded' },
    { type: 'named', people: [ADA] },
    { type: 'any-of', rules: [{ type: 'named', people: [ADA] }, { type: 'any' }] },
  ])('with the quorum %j', (quorum) => {
    const steps = [userStep([ADA, BEN], quorum)];

    it('must still decide after the quorum is met', () => {
      const met = [addDev, decision(ADA), decision(BEN)];

      expect(statusAfter(steps, ...met)).toBe('pending');
      expect(statusAfter(steps, ...met, decision(DEV))).toBe('approved');
      expect(statusAfter(steps, ...met, decision(DEV, 'abstain'))).toBe('approved');
      expect(statusAfter(steps, ...met, decision(DEV, 'reject'))).toBe('rejected');
    });

    it('doesn’t count toward the quorum, and neither does their successor', () => {
      expect(statusAfter(steps, addDev, decision(DEV))).toBe('pending');
      expect(statusAfter(steps, addDev, reassignment(DEV, CLEO, asker(DEV)), decision(CLEO))).toBe('pending');
    });
  });

  it('is still shown as outstanding when the quorum is exceeded', () => {
    const { next } = played([userStep([ADA, BEN], ANY)], addDev, decision(ADA), decision(BEN));

    expect(next.steps.map(progressText)).toEqual(['2 of 3 approvals']);
  });

  it('does not get a second vote if they had reassigned their request and are added back', () => {
    const twoOfThree = [userStep([ADA, BEN, CLEO], { type: 'number', pass: 2 })];
    const swap = [reassignment(BEN, DEV, asker(BEN)), addition(BEN, asker(DEV))];

    expect(statusAfter(twoOfThree, ...swap, decision(BEN), decision(DEV))).toBe('pending');
    expect(statusAfter(twoOfThree, ...swap, decision(BEN), decision(DEV), decision(ADA))).toBe('approved');
  });

  it('fills a vacant seat only if the approver who added them is an admin', () => {
    const short = [staffing([ADA, BEN]), staffing([BEN]), decision(BEN)];
    const asAdmin = addition(DEV, { ...ADMIN, id: BEN });

    expect(played([groupStep()], ...short, addDev, decision(DEV)).next.steps).toMatchObject([STUCK]);
    expect(statusAfter([groupStep()], ...short, asAdmin, decision(DEV))).toBe('approved');
    expect(statusAfter([userStep([ADA, BEN], ANY)], asAdmin, decision(DEV))).toBe('pending');
  });

  it('leaves the step stuck when deactivated', () => {
    const gone = staffing([BEN], { excluded: [inactive(DEV)] });

    expect(played([userStep([BEN])], addDev, gone, decision(BEN)).next.steps).toMatchObject([STUCK]);
  });

  it('has to vote, but can’t outvote the approvers', () => {
    const steps = [{ ...userStep([ADA, BEN, CLEO]), vote: vote() }];
    const cast = [
      addDev,
      addition(OLGA, asker(BEN)),
      voteFor(ADA, 1),
      voteFor(CLEO, 1),
      voteFor(BEN, 0),
      voteFor(DEV, 0),
    ];

    expect(statusAfter(steps, ...cast)).toBe('pending');
    expect(statusAfter(steps, ...cast, voteFor(OLGA, 0))).toBe('rejected');
  });

  it('has to vote before the moderator closes the vote', () => {
    const steps = [step({ vote: vote({ moderator: OLGA }) })];

    expect(lastAnswer(steps, addDev, voteFor(BEN, 0), voteClosing(OLGA))).toBe('added-voter-awaited');
  });

  it.each([
    ['approved', [ADA, DEV]],
    ['expired', [ADA]],
  ])('leaves a vote %s at the deadline if the request reached %j', (status, people) => {
    const steps = [step({ vote: vote(), deadline: deadline({ onExpiry: 'approve' }) })];
    const asked = staffing([ADA, BEN], { clock: stepClock({ onExpiry: 'approve' }) });
    const due = later(4 * HOUR_MS, { type: 'tick', reached: reachedInTime(people) });

    expect(statusAfter(steps, asked, addDev, voteFor(BEN, 0), due)).toBe(status);
  });
});

describe('an approver field', () => {
  const steps = [step({ asks: { type: 'field', field: { id: 'customfield_1', name: 'Approvers' } } })];

  it.each([
    ['was listed from the start', [[ADA, BEN], [ADA]]],
    ['was added later', [[ADA], [ADA, BEN], [ADA]]],
    ['was dropped when the field was cleared', [[ADA], [ADA, BEN], [], [ADA]]],
  ])('doesn’t lower the required approvals after the removal of a person who %s', (_name, values) => {
    const edits = values.map((people) => staffing(people));

    expect(played(steps, ...edits, decision(ADA)).next.steps).toMatchObject([STUCK]);
    expect(lastAnswer(steps, ...edits, decision(BEN))).toBe('no-longer-asked');
  });

  it('gives a vacant seat to a newly listed person, and keeps the decision of a person who was removed', () => {
    expect(statusAfter(steps, staffing([ADA, BEN]), decision(ADA), staffing([CLEO]), decision(CLEO))).toBe('approved');
  });
});

it('lists both roles of a requester without whom a step is stuck', () => {
  const { next } = played([groupStep({ quorum: ALL })], staffing([ADA, RITA]), staffing([ADA]));

  expect(openRolesIn(next, RITA).map(({ role }) => role)).toEqual(['requester', 'missed']);
});
