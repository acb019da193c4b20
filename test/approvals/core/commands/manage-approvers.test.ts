import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../../src/approvals/core/definition';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  crowd,
  decision,
  definition,
  EVE,
  fingerprint,
  groupStep,
  HOUR_MS,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import {
  ADMIN,
  addition,
  asker,
  delegate,
  observation,
  reassignment,
  reminder,
  staffing,
  stepClock,
  voteFor,
} from '../../../support/commands';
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

const pair = userStep([ADA, BEN]);
const ada = asker(ADA);
const strict = step({ exclude: ['requester', 'assignee'] });
const strictly = staffing([ADA, BEN], { excluded: [{ id: DEV, because: 'assignee' }] });

const but = (more: { reason?: string; active?: boolean }, command: Dated): Dated =>
  'after' in command || (command.type !== 'reassign' && command.type !== 'add-approver')
    ? command
    : { ...command, ...more };

describe('reassign', () => {
  it('replaces the approver and records the reason', () => {
    const { next, events } = played([pair], later(9, reassignment(ADA, CLEO, ada)));

    expect(next.steps[0]?.approvers).toEqual([
      { id: ADA, round: 0, delegates: [], left: { reason: 'reassigned', at: START + 9, to: CLEO } },
      { id: BEN, round: 0, delegates: [] },
      { id: CLEO, round: 0, delegates: [], added: 'by-hand', inPlaceOf: ADA, called: { by: ADA, reason: 'On leave.' } },
    ]);
    expect(events.at(-1)).toEqual({
      type: 'approver.reassigned',
      step: 0,
      by: ADA,
      from: ADA,
      to: CLEO,
      reason: 'On leave.',
    });
  });

  it.each<[string, readonly StepDefinition[], readonly Dated[], string]>([
    ['allows approvers to reassign their own step', [pair], [reassignment(ADA, CLEO, ada)], 'accepted'],
    ['allows administrators to reassign a step', [pair], [reassignment(ADA, CLEO)], 'accepted'],
    ['allows administrators to choose an external approver', [pair], [reassignment(ADA, EVE)], 'accepted'],
    ['refuses a reassignment by another approver', [pair], [reassignment(ADA, CLEO, asker(BEN))], 'not-allowed'],
    ['refuses a reassignment by the requester', [pair], [reassignment(ADA, CLEO, asker(RITA))], 'not-allowed'],
    ['refuses to replace a person who is not an approver', [pair], [reassignment(CLEO, DEV)], 'not-an-approver'],
    [
      'refuses a second reassignment by the same approver',
      [pair],
      [reassignment(ADA, CLEO), reassignment(ADA, DEV)],
      'not-an-approver',
    ],
    [
      'refuses to replace an approver who has decided',
      [pair],
      [decision(ADA), reassignment(ADA, CLEO)],
      'already-decided',
    ],
    ['refuses a current approver as the new one', [pair], [reassignment(ADA, BEN)], 'already-asked'],
    ['refuses the same person as the new approver', [pair], [reassignment(ADA, ADA)], 'already-asked'],
    [
      'refuses a delegate who has decided as the new approver',
      [pair],
      [staffing([ADA, [BEN, delegate(DEV)]]), decision(DEV), reassignment(ADA, DEV)],
      'already-asked',
    ],
    [
      'refuses an excluded requester as the new approver',
      [strict],
      [strictly, reassignment(ADA, RITA)],
      'person-excluded',
    ],
    [
      'refuses a person excluded by the lookup as the new approver',
      [strict],
      [strictly, reassignment(ADA, DEV)],
      'person-excluded',
    ],
    [
      'refuses an ineligible person as the new approver, even if the step would not ask them',
      [strict],
      [staffing([ADA, BEN], { ineligible: [{ id: DEV, because: 'assignee' }] }), reassignment(ADA, DEV)],
      'person-excluded',
    ],
    ['refuses an inactive account', [pair], [but({ active: false }, reassignment(ADA, CLEO))], 'person-inactive'],
    [
      'does not let an approver choose an external approver',
      [pair],
      [reassignment(ADA, EVE, ada)],
      'address-needs-admin',
    ],
    [
      'accepts the requester as the new approver if they are not excluded',
      [pair],
      [reassignment(ADA, RITA)],
      'accepted',
    ],
    ['requires a reason', [pair], [but({ reason: ' ' }, reassignment(ADA, CLEO))], 'reason-required'],
    [
      'accepts a reason of 500 characters',
      [pair],
      [but({ reason: 'x'.repeat(500) }, reassignment(ADA, CLEO))],
      'accepted',
    ],
    [
      'refuses a reason that is too long',
      [pair],
      [but({ reason: 'x'.repeat(501) }, reassignment(ADA, CLEO))],
      'comment-too-long',
    ],
    ['refuses a waiting step', [pair, pair], [reassignment(ADA, CLEO, ADMIN, 1)], 'step-not-open'],
    ['refuses a missing step', [pair], [reassignment(ADA, CLEO, ADMIN, 5)], 'step-not-open'],
    ['refuses a returned step', [pair], [decision(BEN, 'request-changes'), reassignment(ADA, CLEO)], 'step-returned'],
    [
      'refuses a closed step',
      [userStep([ADA, BEN], ANY), pair],
      [decision(BEN), reassignment(ADA, CLEO)],
      'step-closed',
    ],
    [
      'refuses a step past its deadline',
      [pair],
      [staffing([ADA, BEN], { clock: stepClock({ dueAt: START + 5 }) }), later(5, reassignment(ADA, CLEO))],
      'step-expired',
    ],
  ])('%s', (_name, steps, commands, answer) => {
    expect(lastAnswer(steps, ...commands)).toBe(answer);
  });

  it('starts a new round each time the step is reassigned back', () => {
    const { next } = played([pair], reassignment(ADA, CLEO), reassignment(CLEO, ADA));

    expect(next.steps[0]?.approvers.map(({ id, round, left }) => [id, round, left?.reason])).toEqual([
      [ADA, 1, undefined],
      [BEN, 0, undefined],
      [CLEO, 0, 'reassigned'],
    ]);
  });

  it('keeps the step open when the new approver is excluded later', () => {
    const ineligible = staffing([ADA, BEN], { excluded: [{ id: CLEO, because: 'assignee' }] });
    const stuck = played([pair], reassignment(ADA, CLEO), ineligible, decision(BEN));

    expect(stuck.next).toMatchObject({ status: 'pending', steps: [{ deadlock: { reason: 'quorum-out-of-reach' } }] });
    expect(
      played([pair], reassignment(ADA, CLEO), ineligible, decision(BEN), reassignment(CLEO, DEV), decision(DEV)).next
        .status,
    ).toBe('approved');
    expect(
      played([pair], reassignment(ADA, CLEO), ineligible, staffing([ADA, BEN, CLEO]), decision(BEN)).next.steps[0],
    ).not.toHaveProperty('deadlock');
  });

  it('can replace an approver who is named in the quorum', () => {
    const named = userStep([ADA, BEN], {
      type: 'any-of',
      rules: [
        { type: 'named', people: [ADA] },
        { type: 'number', pass: 2 },
      ],
    });

    expect(played([named], reassignment(ADA, CLEO), decision(CLEO)).next.status).toBe('approved');
    expect(played([named], reassignment(ADA, CLEO), decision(BEN)).next.status).toBe('pending');
  });
});

describe('add-approver', () => {
  it('adds the approver and records the reason', () => {
    const { next, events } = played([pair], addition(CLEO, ada));

    const called = { by: ADA, reason: 'Knows it best.' };
    expect(next.steps[0]?.approvers[2]).toEqual({
      id: CLEO,
      onTop: true,
      round: 0,
      delegates: [],
      added: 'by-hand',
      called,
    });
    expect(events.at(-1)).toEqual({ type: 'approver.added', step: 0, by: ADA, who: CLEO, reason: 'Knows it best.' });
    expect(played([pair], decision(ADA), addition(CLEO), decision(BEN)).next.status).toBe('pending');
  });

  it('resolves a deadlock', () => {
    const { next } = played([userStep([ADA, BEN], { type: 'number', pass: 3 })], addition(CLEO));

    expect(next.steps[0]).not.toHaveProperty('deadlock');
  });

  it('resolves a deadlock caused by a lack of approvers', () => {
    const { next } = played([groupStep()], staffing([], { problem: 'nobody-active' }), addition(CLEO), decision(CLEO));

    expect(next.status).toBe('approved');
  });

  it.each<[string, Dated, string]>([
    ['allows the step’s approvers to add a person', addition(CLEO, ada), 'accepted'],
    ['allows administrators to add a person', addition(CLEO), 'accepted'],
    ['refuses the requester, who could otherwise pick their own approvers', addition(CLEO, asker(RITA)), 'not-allowed'],
    ['refuses a caller who is not involved', addition(CLEO, asker(DEV)), 'not-allowed'],
    ['refuses to add a current approver', addition(BEN), 'already-asked'],
    ['requires a reason', but({ reason: '' }, addition(CLEO)), 'reason-required'],
    ['refuses an inactive account', but({ active: false }, addition(CLEO)), 'person-inactive'],
    ['allows only administrators to add an external approver', addition(EVE, ada), 'address-needs-admin'],
  ])('%s', (_name, command, answer) => {
    expect(lastAnswer([pair], command)).toBe(answer);
  });

  it('refuses the 101st person', () => {
    expect(lastAnswer([userStep(crowd(100))], addition(CLEO))).toBe('too-many-people');
    expect(lastAnswer([userStep(crowd(99))], addition(CLEO))).toBe('accepted');
    expect(lastAnswer([userStep(crowd(50)), userStep(crowd(50))], addition(CLEO))).toBe('too-many-people');
  });

  it('brings back an approver who had reassigned the step', () => {
    const { next } = played([pair], reassignment(ADA, CLEO), addition(ADA));

    expect(next.steps[0]?.approvers[0]).toMatchObject({ id: ADA, round: 1, delegates: [], added: 'by-hand' });
  });
});

describe('remind', () => {
  const rita = asker(RITA);

  it('records the reminder’s number and sender', () => {
    const { next, events } = played([pair], reminder(rita), later(HOUR_MS, reminder(ADMIN)));

    expect(next.steps[0]).toMatchObject({ reminders: 2, remindedAt: START + HOUR_MS });
    expect(events.at(-1)).toEqual({
      type: 'step.reminded',
      step: 0,
      number: 2,
      by: { type: 'account', accountId: ADMIN.id },
    });
  });

  it.each<[string, readonly StepDefinition[], readonly Dated[], string]>([
    ['does not let approvers send a reminder', [pair], [reminder(ada)], 'not-allowed'],
    [
      'refuses a second reminder within an hour',
      [pair],
      [reminder(rita), later(HOUR_MS - 1, reminder(ADMIN))],
      'reminded-recently',
    ],
    ['refuses a waiting step', [pair, pair], [reminder(rita, 1)], 'step-not-open'],
    [
      'reminds the moderator once all votes are in',
      [step({ vote: vote({ moderator: DEV }) })],
      [voteFor(ADA, 0), voteFor(BEN, 0), reminder(rita)],
      'accepted',
    ],
    ['refuses a step without approvers', [userStep([])], [reminder(rita)], 'nobody-to-remind'],
  ])('%s', (_name, steps, commands, answer) => {
    expect(lastAnswer(steps, ...commands)).toBe(answer);
  });

  it('refuses an outdated approval', () => {
    const what = definition({ terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
    const { answers } = replayed(startedApproval(what), [observation(fingerprint({ summary: 'New' })), reminder(rita)]);

    expect(answers.at(-1)).toBe('outdated');
  });
});
