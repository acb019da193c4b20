import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import type { Quorum, StepDefinition } from '../../../../src/approvals/core/definition';
import { directDefinition } from '../../../../src/approvals/core/direct';
import type { CommandCaller } from '../../../../src/approvals/core/model';
import { carriedOver } from '../../../../src/approvals/core/steps/chosen';
import { dependsOn } from '../../../../src/approvals/core/steps/replaceable';
import { currentApprovers } from '../../../../src/approvals/core/steps/steps';
import { awaitsModerator } from '../../../../src/approvals/core/steps/vote';
import { allowedActionsOf } from '../../../../src/approvals/views/may-view';
import type { AccountId, PersonId } from '../../../../src/base/shared/brand';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  DAY_MS,
  deadline,
  decision,
  definition,
  EVE,
  externalStep,
  fingerprint,
  groupStep,
  HOUR_MS,
  OLGA,
  RITA,
  step,
  terms,
  userStep,
  vote,
  workItem,
} from '../../../support/builders';
import {
  ADMIN,
  addition,
  asker,
  delegate,
  inactive,
  observation,
  reachedInTime,
  reassignment,
  resubmission,
  staffing,
  stepClock,
  TICK,
  voteClosing,
  voteFor,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import {
  type Dated,
  DEV,
  lastAnswer,
  later,
  played,
  type Replay,
  replayed,
  startedApproval,
  statusesOf,
} from '../../../support/running-approvals';

const spaceAdmin = (id: AccountId): CommandCaller => ({
  id,
  role: { type: 'space-admin', subject: workItem(), scope: { type: 'global' }, allowsExternal: true },
});
const TOKEN: CommandCaller = { id: OLGA, role: { type: 'token' } };
const THREE = [ADA, BEN, CLEO];
const EDIT = observation(fingerprint({ summary: 'New' }));

const asking = (onChange: 'ask-again' | 'tell', ...steps: readonly StepDefinition[]) =>
  definition({ steps, terms: terms({ changes: changePolicy({ onChange }) }) });
const removal = (who: PersonId, by = ADMIN, reason = 'Not needed.'): ApprovalCommand => ({
  type: 'remove-approver',
  by,
  step: 0,
  who,
  reason,
});
const askedIn = ({ next }: Replay) => next.steps.flatMap(currentApprovers).map(({ id }) => id);

describe('closing a vote before its quorum has voted', () => {
  const poll = (moderator: AccountId, more: Partial<StepDefinition> = {}) => [
    {
      ...userStep(THREE),
      vote: vote({ moderator, tie: 'moderator' }),
      exclude: ['requester', 'assignee'] as const,
      ...more,
    },
  ];
  const ineligible = [
    { id: RITA, because: 'requester' },
    { id: OLGA, because: 'assignee' },
  ] as const;
  const OPENED = staffing(THREE, { ineligible });

  it.each<[string, AccountId, CommandCaller, string]>([
    ['the moderator', DEV, asker(DEV), 'accepted'],
    ['a moderator who is the requester', RITA, asker(RITA), 'too-few-votes'],
    ['a moderator who is the assignee', OLGA, asker(OLGA), 'too-few-votes'],
    ['an excluded moderator who is a Jira admin', RITA, { ...ADMIN, id: RITA }, 'accepted'],
    ['a space’s admin', DEV, spaceAdmin(ADA), 'too-few-votes'],
    ['a token', DEV, TOKEN, 'too-few-votes'],
  ])('answers %s, and offers only what it accepts', (_who, moderator, by, answer) => {
    const { next } = played(poll(moderator), OPENED, voteFor(ADA, 0));

    expect(lastAnswer(poll(moderator), OPENED, voteFor(ADA, 0), voteClosing(by))).toBe(answer);
    expect(allowedActionsOf(next, by, START).closeVote !== undefined).toBe(answer === 'accepted');
  });

  it('lets an excluded moderator close it as rejected, or once the quorum has voted', () => {
    const votes = THREE.map((each) => voteFor(each, 0));

    expect(played(poll(RITA), OPENED, voteFor(ADA, 1), voteClosing(RITA)).next.status).toBe('rejected');
    expect(played(poll(RITA), OPENED, ...votes, voteClosing(RITA)).next.status).toBe('approved');
  });

  it('doesn’t let an excluded moderator approve through a tie that the first option wins', () => {
    const steps = poll(RITA, { vote: vote({ moderator: RITA, tie: 'first' }) });

    expect(lastAnswer(steps, OPENED, voteFor(ADA, 0), voteFor(BEN, 1), voteClosing(RITA))).toBe('too-few-votes');
  });

  it('offers a space’s admin only the rejecting side of a tie', () => {
    const { next } = played(poll(DEV), OPENED, voteFor(ADA, 0), voteFor(BEN, 1));

    expect(allowedActionsOf(next, spaceAdmin(CLEO), START).closeVote?.tied).toEqual([{ option: 1, name: 'No' }]);
  });

  it('is stuck, and doesn’t ask an excluded moderator, if too few are left to vote', () => {
    const steps = poll(RITA, { quorum: { type: 'number', pass: 3 } });
    const { next } = played(steps, OPENED, voteFor(ADA, 0), voteFor(BEN, 0), decision(CLEO, 'abstain'));

    expect(next.steps[0]).toMatchObject({ deadlock: { reason: 'quorum-out-of-reach' } });
    expect(next.steps.some((each) => awaitsModerator(next, each))).toBe(false);
  });
});

describe('the admin of a run', () => {
  const steps = [groupStep({ name: 'Owner' }), { ...userStep([ADA], ALL, 'Legal'), together: true }];
  const stuck = replayed(startedApproval(steps), [staffing([], { problem: 'nobody-active' })]);
  const inRun = { ...stuck, next: { ...stuck.next, runBy: RITA } };
  const by = spaceAdmin(RITA);

  it('changes only the step that is stuck', () => {
    const commands = [reassignment(ADA, BEN, by, 1), addition(BEN, by, 1), addition(BEN, by, 0)];

    expect(replayed(inRun, commands).answers).toEqual(['not-allowed', 'not-allowed', 'accepted']);
    expect(allowedActionsOf(inRun.next, by, START)).toMatchObject({ reassign: [], addTo: [0] });
  });

  it('can’t change a step again once it is repaired', () => {
    const commands = [addition(BEN, by, 0), reassignment(BEN, CLEO, by, 0), addition(CLEO, by, 0)];

    expect(replayed(inRun, commands).answers).toEqual(['accepted', 'not-allowed', 'not-allowed']);
  });
});

describe('removing an approver', () => {
  it('completes the step with the decisions of the other external approvers', () => {
    const steps = [externalStep(['a@partner.example', 'b@partner.example', 'eve@partner.example'])];
    const others = askedIn(played(steps)).filter((id) => id !== EVE);
    const { next, events } = played(steps, ...others.map((id) => decision(id)), removal(EVE));

    expect(next.status).toBe('approved');
    expect(events).toContainEqual({ type: 'approver.removed', step: 0, by: ADMIN.id, who: EVE, reason: 'Not needed.' });
  });

  const named: Quorum = { type: 'named', people: [BEN] };
  const two: Quorum = { type: 'number', pass: 2 };
  const WITHOUT_CLEO = staffing([ADA, BEN], { excluded: [inactive(CLEO)] });
  it.each<[string, Quorum, readonly Dated[], string]>([
    ['by the requester', ALL, [removal(BEN, asker(RITA))], 'not-allowed'],
    ['by a space’s admin', ALL, [removal(BEN, spaceAdmin(OLGA))], 'not-allowed'],
    ['by a token', ALL, [removal(BEN, TOKEN)], 'not-allowed'],
    ['with too long a reason', ALL, [removal(BEN, ADMIN, 'x'.repeat(501))], 'comment-too-long'],
    ['who has decided', ALL, [decision(BEN), removal(BEN)], 'already-decided'],
    [
      'who objected in an earlier round',
      ALL,
      [decision(BEN, 'request-changes'), resubmission(asker(RITA), fingerprint()), removal(BEN)],
      'has-objected',
    ],
    ['who is the last', ANY, [removal(ADA), removal(CLEO), removal(BEN)], 'last-approver'],
    ['whom the quorum names', named, [removal(BEN)], 'needed-for-quorum'],
    [
      'whom the quorum names, although deactivated',
      { type: 'named', people: [CLEO] },
      [WITHOUT_CLEO, removal(CLEO)],
      'needed-for-quorum',
    ],
    ['without whom too few are left', two, [removal(ADA), removal(BEN)], 'needed-for-quorum'],
    ['without whom too few are active', two, [WITHOUT_CLEO, removal(BEN)], 'needed-for-quorum'],
    ['without whom a rejection would decide', two, [decision(ADA, 'reject'), removal(BEN)], 'needed-for-quorum'],
  ])('is refused %s', (_what, quorum, commands, answer) => {
    expect(lastAnswer([userStep(THREE, quorum)], ...commands)).toBe(answer);
  });

  it('survives lookups and new rounds, and stops the delegate from deciding', () => {
    const found = staffing([ADA, [BEN, delegate(DEV)]]);
    const removed = played(asking('ask-again', groupStep()), found, removal(BEN), EDIT, later(HOUR_MS, found));
    const after = replayed(removed, [decision(BEN), decision(DEV), decision(ADA)], START + HOUR_MS);

    expect(after.answers).toEqual(['no-longer-asked', 'not-an-approver', 'accepted']);
    expect(after.next.status).toBe('approved');
  });

  it('removes the empty seats of deactivated people one by one, for good', () => {
    const found = (index: number) => staffing([ADA], { step: index, excluded: [inactive(BEN), inactive(CLEO)] });
    const second = step({ asks: { type: 'user', people: THREE }, exclude: ['requester'] });
    const remove = (who: PersonId) => ({ ...removal(who), step: 1 });
    const removed = played(
      asking('ask-again', userStep([DEV]), second),
      decision(DEV),
      found(1),
      remove(BEN),
      remove(CLEO),
    );
    const again = replayed(removed, [EDIT, decision(DEV), found(1), decision(ADA)]);

    expect(again.next.status).toBe('approved');
  });

  it('isn’t undone by an escalation, which moves on to its next level', () => {
    const clock = stepClock({ escalations: [BEN, DEV].map((to, n) => ({ to, at: START + (n + 1) * HOUR_MS })) });
    const replay = played([step()], staffing([ADA, BEN], { clock }), removal(BEN), later(HOUR_MS, TICK));

    expect(askedIn(replay)).toEqual([ADA, DEV]);
    expect(replay.events.filter(({ type }) => type === 'step.escalated')).toMatchObject([{ to: DEV }]);
  });

  it('keeps the quorum’s size if an escalation added the person', () => {
    const clock = stepClock({ escalations: [{ to: DEV, at: START }] });
    const { next } = played(
      [groupStep()],
      staffing([ADA, BEN], { clock }),
      TICK,
      staffing([ADA, DEV]),
      removal(DEV),
      decision(ADA),
    );

    expect(next.status).toBe('pending');
  });

  it('leaves no seat for a replacement to hand on', () => {
    const { next } = played([groupStep()], staffing(THREE), removal(BEN), staffing([ADA, BEN]));

    expect(dependsOn(next, BEN)).toBe(false);
  });

  it('leaves the person in a parallel step', () => {
    const replay = played([step(), { ...userStep([BEN]), together: true }], decision(ADA), removal(BEN));

    expect(statusesOf(replay)).toEqual(['pending', 'approved', 'open']);
  });

  it.each<[string, CommandCaller, readonly PersonId[]]>([
    ['a Jira admin', ADMIN, [ADA, BEN, DEV]],
    ['its requester, even if they are a Jira admin', { ...ADMIN, id: RITA }, [ADA, DEV]],
  ])('decides whom the restart of a direct request asks, after a removal by %s', (_who, by, people) => {
    const direct = directDefinition(
      { details: [], watched: [], version: 1 },
      { requester: RITA, mustApprove: 'everyone', people: 2 },
    );
    const first = startedApproval(direct, { chosen: [{ step: 0, people: [ADA, BEN] }] });
    const { next } = replayed(first, [staffing([ADA, BEN]), removal(BEN, by), addition(DEV, asker(RITA))]);

    expect(carriedOver(next, direct, START).chosen).toEqual([{ step: 0, people }]);
  });
});

describe('extending the due date', () => {
  const DUE_MS = 2 * DAY_MS + 10 * HOUR_MS;
  const extension = (ms?: number, by = ADMIN): ApprovalCommand => ({
    type: 'move-due-date',
    by,
    due: ms === undefined ? undefined : { at: START + ms, timeZone: 'UTC' },
  });
  const opened = (more: Parameters<typeof stepClock>[0] = {}) => staffing([ADA, BEN], { clock: stepClock(more) });

  it.each<[string, readonly Dated[], string]>([
    ['by the requester', [opened(), extension(DUE_MS, asker(RITA))], 'not-allowed'],
    ['by a space’s admin', [opened(), extension(DUE_MS, spaceAdmin(OLGA))], 'not-allowed'],
    ['by a token', [opened(), extension(DUE_MS, TOKEN)], 'not-allowed'],
    ['to an earlier date', [opened(), extension(HOUR_MS)], 'due-date-not-later'],
    ['without a date', [opened(), extension()], 'due-date-not-later'],
    ['of a step without one', [extension(DUE_MS)], 'no-due-date'],
    ['after the deadline has ended the step', [opened(), later(4 * HOUR_MS, extension(DUE_MS))], 'step-expired'],
  ])('is refused %s', (_what, commands, answer) => {
    expect(lastAnswer([step()], ...commands)).toBe(answer);
  });

  it('moves reminders and escalations by whole days, and still expires', () => {
    const clock = { remindAt: [START + HOUR_MS], escalations: [{ to: DEV, at: START + 3 * HOUR_MS }] };
    const replay = played([step()], opened(clock), later(HOUR_MS, TICK), extension(DUE_MS));

    expect(replay.next.steps[0]).toMatchObject({
      clock: {
        remindAt: [START + 2 * DAY_MS + HOUR_MS],
        reminded: 0,
        escalations: [{ at: START + 2 * DAY_MS + 3 * HOUR_MS }],
      },
    });
    expect(replayed(replay, [later(DAY_MS, TICK)]).answers).toEqual(['unchanged']);
    expect(replayed(replay, [later(DUE_MS, TICK)]).next.status).toBe('expired');
  });

  it('ends the overdue mark until the new date', () => {
    const replay = played([step()], opened({ onExpiry: 'wait' }), later(DAY_MS, TICK), extension(DUE_MS));

    expect(replay.next.steps[0]).not.toHaveProperty('clock.overdue');
    expect(replayed(replay, [later(DUE_MS, TICK)]).events.filter(({ type }) => type === 'step.overdue')).toHaveLength(
      2,
    );
  });

  it('keeps the deadline of a parallel step that is due later', () => {
    const second = staffing([CLEO], { step: 1, clock: stepClock({ dueAt: START + 5 * DAY_MS }) });
    const { next, events } = played(
      [step(), { ...userStep([CLEO]), together: true }],
      opened(),
      second,
      extension(DUE_MS),
    );

    expect(next.steps).toMatchObject([{ clock: { dueAt: START + DUE_MS } }, { clock: { dueAt: START + 5 * DAY_MS } }]);
    expect(events.at(-1)).toMatchObject({ type: 'due-date.moved', steps: [0] });
  });

  it.each(['ask-again', 'tell'] as const)(
    'doesn’t let an edit bring consent by silence forward, under %s',
    (policy) => {
      const silent = asking(policy, step({ deadline: deadline({ onExpiry: 'approve' }) }));
      const askedAgain = later(HOUR_MS, opened({ onExpiry: 'approve', dueAt: START + 5 * HOUR_MS }));
      const replay = played(silent, opened({ onExpiry: 'approve' }), extension(DUE_MS), EDIT, askedAgain);
      const tick: ApprovalCommand = { type: 'tick', reached: reachedInTime([ADA, BEN]) };

      expect(replayed(replay, [later(DAY_MS, tick)]).next.status).toBe('pending');
      expect(replayed(replay, [later(DUE_MS, tick)]).next.status).toBe('approved');
    },
  );
});
