import { describe, expect, it } from 'vitest';
import type { StepDefinition, Vote } from '../../../../src/approvals/core/definition';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  decision,
  definition,
  fingerprint,
  HOUR_MS,
  RITA,
  step,
  terms,
  vote,
} from '../../../support/builders';
import { ADMIN, inactive, observation, staffing, stepClock, voteClosing, voteFor } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import {
  type Dated,
  DEV,
  lastAnswer,
  later,
  played,
  replayed,
  startedApproval,
} from '../../../support/running-approvals';

/** A vote by Ada, Ben and Cleo. By default all must vote. */
const election = (more: Partial<Vote> = {}, rest: Partial<StepDefinition> = {}) =>
  step({ asks: { type: 'user', people: [ADA, BEN, CLEO] }, quorum: ALL, vote: vote(more), ...rest });

const three = [
  { name: 'Red', rejects: false },
  { name: 'Green', rejects: false },
  { name: 'None', rejects: true },
];

const endOf = (only: StepDefinition, ...commands: readonly Dated[]) => {
  const { next } = played([only], ...commands);
  const [first] = next.steps;
  return [next.status, first !== undefined && 'winner' in first ? first.winner : undefined];
};

describe('a vote', () => {
  it.each<[string, StepDefinition, readonly Dated[], readonly unknown[]]>([
    ['stays open until the quorum has voted', election(), [voteFor(ADA, 0), voteFor(BEN, 0)], ['pending', undefined]],
    [
      'is won by the option with the most votes',
      election(),
      [voteFor(ADA, 0), voteFor(BEN, 1), voteFor(CLEO, 0)],
      ['approved', 0],
    ],
    ['can reject the step', election(), [voteFor(ADA, 1), voteFor(BEN, 1), voteFor(CLEO, 0)], ['rejected', 1]],
    [
      'closes after the first vote if the quorum is "any"',
      election({}, { quorum: ANY }),
      [voteFor(BEN, 1)],
      ['rejected', 1],
    ],
    [
      'does not wait for approvers who abstain',
      election(),
      [voteFor(ADA, 0), voteFor(BEN, 0), decision(CLEO, 'abstain')],
      ['approved', 0],
    ],
    [
      'counts every chosen option if it is multiple-choice',
      election({ options: three, choice: 'multiple' }),
      [voteFor(ADA, 0, 1), voteFor(BEN, 1, 2), voteFor(CLEO, 1)],
      ['approved', 1],
    ],
  ])('%s', (_name, only, commands, expected) => {
    expect(endOf(only, ...commands)).toEqual(expected);
  });

  it('records the winning option', () => {
    const { events } = played([election({}, { quorum: ANY })], voteFor(BEN, 0));

    expect(events).toContainEqual({ type: 'step.closed', step: 0, status: 'approved', because: 'quorum', winner: 0 });
  });
});

describe('a tie', () => {
  const tied = [voteFor(ADA, 0), voteFor(BEN, 1), decision(CLEO, 'abstain')];

  it.each<[string, Vote['tie'], readonly unknown[]]>([
    ['is won by the first option', 'first', ['approved', 0]],
    ['rejects the step', 'reject', ['rejected', undefined]],
    ['leaves the step open', 'deadlock', ['pending', undefined]],
  ])('%s according to the tie rule', (_name, tie, expected) => {
    expect(endOf(election({ tie }), ...tied)).toEqual(expected);
  });

  it('is reported as a deadlock after all have voted', () => {
    const two = election({}, { quorum: { type: 'number', pass: 2 } });
    const before = played([two], voteFor(ADA, 0), voteFor(BEN, 1));

    expect(before.next.steps[0]).not.toHaveProperty('deadlock');
    expect(played([two], ...tied).events.at(-1)).toEqual({ type: 'step.deadlocked', step: 0, reason: 'tie' });
    expect(endOf(two, voteFor(ADA, 0), voteFor(BEN, 1), voteFor(CLEO, 1))).toEqual(['rejected', 1]);
  });
});

describe('the moderator', () => {
  const moderated = election({ moderator: DEV, tie: 'moderator', options: three });

  it('must close the vote even after everyone has voted', () => {
    expect(endOf(moderated, voteFor(ADA, 0), voteFor(BEN, 0), voteFor(CLEO, 0))).toEqual(['pending', undefined]);
  });

  it('can close the vote at any time with its current result', () => {
    const { next, events } = played([moderated], voteFor(ADA, 2), voteClosing(DEV));

    expect(next).toMatchObject({ status: 'rejected', steps: [{ winner: 2 }] });
    expect(events).toContainEqual({
      type: 'step.closed',
      step: 0,
      status: 'rejected',
      because: 'moderator',
      by: DEV,
      winner: 2,
    });
    expect(events).toContainEqual(
      expect.objectContaining({ type: 'approval.closed', by: { type: 'account', accountId: DEV } }),
    );
  });

  it('can choose among tied options', () => {
    expect(endOf(moderated, voteFor(ADA, 0), voteFor(BEN, 1), voteClosing(DEV, 1))).toEqual(['approved', 1]);
  });

  it.each<[string, StepDefinition, readonly Dated[], string]>([
    [
      'cannot be bypassed by an approver who tries to close the vote',
      moderated,
      [voteFor(ADA, 0), voteClosing(ADA)],
      'not-the-moderator',
    ],
    [
      'cannot close a vote that does not name them',
      election(),
      [voteFor(ADA, 0), voteClosing(DEV)],
      'not-the-moderator',
    ],
    [
      'cannot close the vote before anyone has voted',
      moderated,
      [decision(ADA, 'abstain'), voteClosing(DEV)],
      'no-votes',
    ],
    [
      'must choose an option in a tie',
      moderated,
      [voteFor(ADA, 0), voteFor(BEN, 1), voteClosing(DEV)],
      'tie-needs-choice',
    ],
    [
      'cannot choose an option that is not part of the tie',
      moderated,
      [voteFor(ADA, 0), voteFor(BEN, 1), voteClosing(DEV, 2)],
      'tie-needs-choice',
    ],
    [
      'cannot close the vote twice',
      moderated,
      [voteFor(ADA, 0), voteClosing(DEV), voteClosing(DEV)],
      'approval-closed',
    ],
    [
      'cannot close the vote while the step is returned',
      moderated,
      [voteFor(ADA, 0), decision(BEN, 'request-changes'), voteClosing(DEV)],
      'step-returned',
    ],
    [
      'cannot close the vote after the deadline',
      moderated,
      [
        staffing([ADA, BEN, CLEO], { clock: stepClock({ dueAt: START + HOUR_MS }) }),
        voteFor(ADA, 0),
        later(HOUR_MS, voteClosing(DEV)),
      ],
      'step-expired',
    ],
    [
      'cannot break a tie if excluded',
      election({ moderator: RITA, tie: 'moderator' }, { exclude: ['requester'] }),
      [staffing([ADA, BEN]), voteFor(ADA, 0), voteFor(BEN, 1), voteClosing(RITA, 0)],
      'person-excluded',
    ],
  ])('%s', (_name, only, commands, answer) => {
    expect(lastAnswer([only], ...commands)).toBe(answer);
  });

  it('is not needed if an administrator closes the vote', () => {
    expect(endOf(moderated, voteFor(ADA, 0), voteClosing(ADMIN))).toEqual(['approved', 0]);
  });

  it.each<[string, Partial<Vote>, Parameters<typeof staffing>[1], readonly Dated[]]>([
    ['are inactive', {}, { excluded: [inactive(DEV)] }, [voteFor(ADA, 0)]],
    [
      'are excluded from breaking a tie',
      { tie: 'moderator' },
      { ineligible: [{ id: DEV, because: 'assignee' }] },
      [voteFor(ADA, 0), voteFor(BEN, 1)],
    ],
  ])('causes a deadlock if they %s', (_why, more, found, votes) => {
    const { next, events } = played([election({ moderator: DEV, ...more })], staffing([ADA, BEN], found), ...votes);

    expect(next.steps[0]).toMatchObject({ status: 'open', deadlock: { reason: 'no-moderator' } });
    expect(events.filter(({ type }) => type === 'step.deadlocked')).toHaveLength(1);
  });

  it('cannot close the vote after the content has changed', () => {
    const what = definition({ steps: [moderated], terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
    const commands = [voteFor(ADA, 0), observation(fingerprint({ summary: 'New' })), voteClosing(DEV)];

    expect(replayed(startedApproval(what), commands).answers.at(-1)).toBe('outdated');
  });

  it.each<[Vote['tie'], readonly unknown[]]>([
    ['first', ['approved', 0]],
    ['reject', ['rejected', undefined]],
  ])('does not break a tie if another tie rule applies: %s', (tie, expected) => {
    expect(endOf(election({ moderator: DEV, tie }), voteFor(ADA, 1), voteFor(BEN, 0), voteClosing(DEV))).toEqual(
      expected,
    );
  });

  it('cannot break a tie if the tie rule is "deadlock"', () => {
    const only = election({ moderator: DEV, tie: 'deadlock' });

    expect(lastAnswer([only], voteFor(ADA, 1), voteFor(BEN, 0), voteClosing(DEV, 0))).toBe('vote-tied');
  });

  it('is not needed if all approvers abstain, which causes a deadlock', () => {
    const { events } = played([moderated], ...[ADA, BEN, CLEO].map((each) => decision(each, 'abstain')));

    expect(events.at(-1)).toEqual({ type: 'step.deadlocked', step: 0, reason: 'quorum-out-of-reach' });
  });
});
