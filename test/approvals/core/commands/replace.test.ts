import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import type { Approval } from '../../../../src/approvals/core/model';
import { carriedOver } from '../../../../src/approvals/core/steps/chosen';
import { tally } from '../../../../src/approvals/core/steps/quorum';
import { dependsOn } from '../../../../src/approvals/core/steps/replaceable';
import { currentApprovers } from '../../../../src/approvals/core/steps/steps';
import {
  mayBeInTwoSteps,
  substituteInDefinition,
  wouldHoldTwoSeats,
  wouldMissQuorum,
} from '../../../../src/approvals/core/steps/substitute';
import { type AccountId, toAccountId } from '../../../../src/base/shared/brand';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  deadline,
  decision,
  definition,
  fingerprint,
  groupStep,
  OLGA,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import {
  ADMIN,
  asker,
  delegate,
  inactive,
  observation,
  reassignment,
  resubmission,
  staffing,
  stepClock,
  voteFor,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { DEV, lastAnswer, played, replayed, startedApproval } from '../../../support/running-approvals';

const TOM = toAccountId('tom');
const swap = { from: ADA, to: TOM };

const replacement = (to: AccountId = TOM, more: object = {}): ApprovalCommand => ({
  type: 'replace',
  by: ADMIN,
  from: ADA,
  to,
  reason: 'She has left.',
  involved: {},
  ...more,
});
const askedIn = ({ steps }: Approval) => steps.map((each) => currentApprovers(each).map(({ id }) => id));
const adaLeft = staffing([BEN], { excluded: [inactive(ADA)] });
const named = (...people: AccountId[]) => ({ type: 'named', people }) as const;
const edit = observation(fingerprint({ summary: 'Close the old bridge' }));
const askingAgain = (...steps: ReturnType<typeof step>[]) =>
  definition({ steps, terms: terms({ changes: changePolicy({ onChange: 'ask-again' }) }) });

describe('replacing a person in an approval', () => {
  it('fills the empty seat of a deactivated approver, and needs as many approvals as before', () => {
    const { next } = played([userStep([ADA, BEN])], adaLeft, replacement(), decision(BEN));

    expect(next.steps[0]).toMatchObject({ status: 'open', excluded: [] });
    expect(next.steps[0]).not.toHaveProperty('deadlock');
    expect(next.steps.map(tally)).toMatchObject([{ approved: 1, needed: 2 }]);
    expect(dependsOn(next, ADA)).toBe(false);
  });

  it('fills the seat of someone who left the group, only if the step is stuck without them', () => {
    const leaves = [staffing([ADA, BEN]), staffing([BEN]), replacement()];

    expect(askedIn(played([groupStep()], ...leaves).next)).toEqual([[BEN, TOM]]);
    expect(lastAnswer([groupStep({ quorum: ANY })], ...leaves)).toBe('unchanged');
  });

  it('replaces the person in a step that hasn’t been reached, without adding a seat', () => {
    const later = step({ quorum: named(ADA), deadline: deadline({ escalate: [{ afterMinutes: 60, to: CLEO }] }) });
    const { next, events } = played([userStep([DEV]), later], replacement(), decision(DEV));

    expect(next.steps[1]).toMatchObject({ asks: { people: [TOM, BEN] }, quorum: named(TOM), places: 2 });
    expect(events).toContainEqual(expect.objectContaining({ type: 'person.replaced', steps: [1], ...swap }));
  });

  it('asks the new person if a group’s quorum needs them, even if they are not in the group', () => {
    const { next } = played([userStep([DEV]), groupStep({ quorum: named(ADA) })], replacement());

    expect(askedIn(next)).toEqual([[DEV], [TOM]]);
    expect(next.steps[1]?.quorum).toEqual(named(TOM));
  });

  it('keeps the replaced person’s decision, and reassigns their seat only when the step asks again', () => {
    const before = played([userStep([ADA, BEN, CLEO])], decision(ADA), replacement());
    const after = replayed(before, [decision(BEN, 'request-changes'), resubmission(asker(RITA), fingerprint())]);

    expect(askedIn(before.next)).toEqual([[ADA, BEN, CLEO]]);
    expect(askedIn(after.next)).toEqual([[BEN, CLEO, TOM]]);
    expect(after.next.steps.map(tally)).toMatchObject([{ approved: 0, needed: 3 }]);
  });

  it('reassigns the seat in a closed step when an edit starts the approval over', () => {
    const { next } = played(askingAgain(userStep([ADA]), userStep([BEN])), decision(ADA), replacement(), edit);

    expect(askedIn(next)).toEqual([[TOM], [BEN]]);
  });

  it('passes the seat on again if the successor is also replaced', () => {
    const commands = [decision(ADA), replacement(), replacement(DEV, { from: TOM }), edit];

    expect(askedIn(played(askingAgain(userStep([ADA]), userStep([BEN])), ...commands).next)).toEqual([[DEV], [BEN]]);
  });

  it('gives the seat back to an approver who has already decided if the replacement is reversed', () => {
    const commands = [decision(ADA), replacement(), replacement(ADA, { from: TOM })];
    const reversed = played(askingAgain(userStep([ADA]), userStep([BEN])), ...commands);

    expect(reversed.next.steps[0]?.approvers[0]).not.toHaveProperty('successor');
    expect(askedIn(replayed(reversed, [edit]).next)).toEqual([[ADA], [BEN]]);
  });

  it.each([
    ['is still open', [userStep([ADA, BEN])], [[BEN, TOM]]],
    ['has closed', [userStep([ADA]), userStep([BEN])], [[TOM], [BEN]]],
  ])('passes the seat on when the decision is undone in a step that %s', (_when, steps, asked) => {
    const undoable = { ...askingAgain(...steps), terms: { ...askingAgain().terms, undoMinutes: 10 } };

    expect(askedIn(played(undoable, decision(ADA), replacement(), withdrawal(ADA)).next)).toEqual(asked);
  });

  it('gives no second seat to a successor who has gained one in the meantime', () => {
    const commands = [decision(ADA), replacement(), reassignment(BEN, TOM), edit];

    expect(askedIn(played(askingAgain(userStep([ADA, BEN])), ...commands).next)).toEqual([[ADA, TOM]]);
  });

  it('leaves no empty seat on a new lookup after a deactivated approver’s seat was reassigned', () => {
    const lookedUp = (...people: AccountId[]) => staffing(people, { excluded: [inactive(ADA)], step: 1 });
    const reassigned = [decision(DEV), lookedUp(BEN), reassignment(ADA, TOM, ADMIN, 1)];
    const again = [edit, decision(DEV), lookedUp(TOM, BEN), decision(TOM), decision(BEN)];
    const steps = askingAgain(userStep([DEV]), step({ exclude: ['requester'] }));

    expect(played(steps, ...reassigned, ...again).next.status).toBe('approved');
  });

  it('leaves a closed step alone if nothing can start it over', () => {
    expect(lastAnswer([userStep([ADA]), userStep([BEN])], decision(ADA), replacement())).toBe('unchanged');
  });

  it('updates an escalation that hasn’t happened yet', () => {
    const escalating = { ...userStep([BEN]), deadline: deadline({ escalate: [{ afterMinutes: 60, to: ADA }] }) };
    const clock = stepClock({ escalations: [{ at: START + 60, to: ADA }] });

    expect(played([escalating], staffing([BEN], { clock }), replacement()).next.steps[0]).toMatchObject({
      clock: { escalations: [{ to: TOM }] },
      deadline: { escalate: [{ to: TOM }] },
    });
  });

  it('unblocks a vote that is stuck without its moderator', () => {
    const moderated = { ...userStep([BEN]), vote: vote({ moderator: ADA }) };
    const stuck = played([moderated], voteFor(BEN, 0), adaLeft);
    const { next } = replayed(stuck, [replacement()]);

    expect(stuck.next.steps[0]).toHaveProperty('deadlock.reason', 'no-moderator');
    expect(next.steps[0]).not.toHaveProperty('deadlock');
    expect(next.steps[0]?.vote?.moderator).toBe(TOM);
  });

  it('asks the new person after a restart if the requester had chosen the old one', () => {
    const steps = [step({ asks: { type: 'chosen' } })];
    const { next } = replayed(startedApproval(steps, { chosen: [{ step: 0, people: [ADA, BEN] }] }), [replacement()]);

    expect(carriedOver(next, { steps }, START).chosen).toEqual([{ step: 0, people: [TOM, BEN] }]);
  });

  it('replaces the owner of a space’s definition, so that the new owner’s access applies', () => {
    const space = { product: 'jira', id: '1', key: 'OPS', name: 'Operations' } as const;

    expect(played(definition({ space }), replacement(TOM, { from: OLGA })).next.definition.owner).toBe(TOM);
  });

  const two = [userStep([ADA]), userStep([BEN])];
  it.each([
    ['the requester', two, [replacement(RITA)], 'person-excluded'],
    ['an approver of the same step', [userStep([ADA, BEN])], [replacement(BEN)], 'already-asked'],
    ['an approver of a later step', two, [replacement(BEN)], 'already-asked'],
    ['someone who decided an earlier step', two.toReversed(), [decision(BEN), replacement(BEN)], 'already-asked'],
    [
      'the delegate of another approver',
      [userStep([ADA, BEN])],
      [staffing([ADA, [BEN, delegate(TOM)]]), replacement()],
      'already-asked',
    ],
    [
      'someone whom a later step will exclude',
      [userStep([DEV]), step({ exclude: ['assignee'] })],
      [replacement(TOM, { involved: { assignee: TOM } })],
      'person-excluded',
    ],
    ['anyone, if no admin asks', two, [replacement(TOM, { by: asker(RITA) })], 'not-allowed'],
  ])('refuses %s', (_who, steps, commands, refusal) => {
    expect(lastAnswer(steps, ...commands)).toBe(refusal);
  });

  it('accepts the person’s own delegate', () => {
    expect(lastAnswer(two, staffing([[ADA, delegate(TOM)]]), replacement())).toBe('accepted');
  });
});

describe('replacing a person in a definition', () => {
  const escalating = (to: AccountId) => ({ deadline: deadline({ escalate: [{ afterMinutes: 60, to }] }) });

  it('replaces the person in every role', () => {
    const withPerson = (id: AccountId) =>
      definition({
        owner: id,
        steps: [userStep([id, BEN], named(id)), groupStep({ ...escalating(id), vote: vote({ moderator: id }) })],
      });

    expect(substituteInDefinition(withPerson(ADA), swap)).toEqual(withPerson(TOM));
  });

  it.each([
    ['is in the same step', [userStep([ADA, TOM])], true],
    ['is in another step', [userStep([ADA]), userStep([TOM])], true],
    ['is in the group of another step', [userStep([ADA]), groupStep()], true],
    ['would be escalated to from their own step', [{ ...userStep([TOM]), ...escalating(ADA) }], true],
    ['is only the escalation of the step', [{ ...userStep([ADA]), ...escalating(TOM) }], false],
  ])('checks whether someone who %s would hold two seats', (_where, steps, expected) => {
    expect(wouldHoldTwoSeats(definition({ steps }), swap, ['g-1'])).toBe(expected);
  });

  const byField = step({ asks: { type: 'field', field: { id: 'reporter', name: 'Reporter' } } });
  it.each([
    ['a field', [userStep([ADA]), byField], [], true],
    ['an escalation', [userStep([ADA]), { ...userStep([BEN]), ...escalating(TOM) }], [], true],
    ['a group that Jira hides', [userStep([ADA]), groupStep()], undefined, true],
    ['a group of other people', [userStep([ADA]), groupStep()], [], false],
    ['fields, where only the owner changes', [byField, byField], [], false],
  ])('checks whether another step may ask the new person through %s', (_how, steps, groups, expected) => {
    expect(mayBeInTwoSteps(definition({ steps }), swap, groups)).toBe(expected);
  });

  it('requires the successor to be in the group if the quorum names the person', () => {
    const required = definition({ steps: [groupStep({ quorum: named(ADA) })] });

    expect([[], ['g-1']].map((groups) => wouldMissQuorum(required, swap, groups))).toEqual([true, false]);
  });
});
