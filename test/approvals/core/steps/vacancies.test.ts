import { describe, expect, it } from 'vitest';
import type { Quorum, StepDefinition } from '../../../../src/approvals/core/definition';
import { needsRole } from '../../../../src/approvals/core/person-command';
import { heldRolesIn, isNeededByDefinition } from '../../../../src/approvals/core/steps/person-references';
import { staffingOf } from '../../../../src/approvals/core/steps/staffing';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  deadline,
  decision,
  definition,
  groupStep,
  OLGA,
  RITA,
  step,
  userStep,
  vote,
} from '../../../support/builders';
import { addition, asker, inactive, reassignment, staffing } from '../../../support/commands';
import { lastAnswer, played } from '../../../support/running-approvals';

const adaLeft = staffing([BEN], { excluded: [inactive(ADA)] });
const fieldStep = step({ asks: { type: 'field', field: { id: 'customfield_1', name: 'Approvers' } }, quorum: ALL });
const rolesOfAda = (...story: Parameters<typeof played>) =>
  heldRolesIn(played(...story).next, ADA).map(({ role }) => role);

describe.each<[string, StepDefinition]>([
  ['after the step opened', userStep([ADA, BEN])],
  ['whom the quorum names', userStep([ADA, BEN], { type: 'named', people: [ADA, BEN] })],
  ['before the step opened', fieldStep],
])('the seat of an approver who was deactivated %s', (_when, defined) => {
  const reassigned = [adaLeft, reassignment(ADA, CLEO)];

  it('is theirs until an admin reassigns it', () => {
    expect(rolesOfAda([defined], adaLeft)).toEqual(['vacated']);
    expect(rolesOfAda([defined], ...reassigned)).toEqual([]);
    expect(lastAnswer([defined], adaLeft, reassignment(ADA, CLEO, asker(BEN)))).toBe('not-an-approver');
    expect(lastAnswer([defined], ...reassigned, reassignment(ADA, OLGA))).toBe('not-an-approver');
  });

  it('needs the successor’s approval', () => {
    expect(played([defined], ...reassigned, decision(BEN)).next.status).toBe('pending');
    expect(played([defined], ...reassigned, decision(BEN), decision(CLEO)).next.status).toBe('approved');
  });

  it('stays with the successor if they are reactivated', () => {
    expect(rolesOfAda([defined], ...reassigned, staffing([ADA, BEN, CLEO]))).toEqual([]);
  });
});

it('reports no vacancy once an admin has added an approver, or for a group member who never had a seat', () => {
  expect(rolesOfAda([userStep([ADA, BEN])], adaLeft, addition(CLEO))).toEqual([]);
  expect(rolesOfAda([groupStep()], adaLeft)).toEqual([]);
});

it('finds a person in steps that haven’t been reached yet', () => {
  const later = step({
    ...userStep([ADA]),
    vote: vote({ moderator: ADA }),
    deadline: deadline({ escalate: [{ afterMinutes: 60, to: ADA }] }),
  });

  expect(rolesOfAda([userStep([BEN]), later])).toEqual(['later', 'escalation', 'moderator']);
});

it.each<[Quorum, boolean]>([
  [ALL, true],
  [ANY, false],
  [{ type: 'number', pass: 2 }, false],
  [{ type: 'number', pass: 3, fail: 1 }, true],
  [{ type: 'named', people: [ADA] }, true],
  [{ type: 'named', people: [BEN] }, false],
])('checks whether a three-person step with the quorum %j needs a given person', (quorum, isNeeded) => {
  expect(isNeededByDefinition(userStep([ADA, BEN, CLEO], quorum), 'approver', ADA)).toBe(isNeeded);
});

it.each([
  ['an empty seat if the step names them too', [ADA, BEN], 2, ['vacated', 'moderator']],
  ['no seat if they only moderate', [BEN], 1, ['moderator']],
])('gives a deactivated moderator %s', (_what, named, places, roles) => {
  const { excluded } = staffingOf(
    { people: named.map((id) => ({ id, active: id !== ADA })) },
    {
      exclude: [],
      requester: OLGA,
      involved: {},
      delegations: new Map(),
      definition: definition().id,
      at: 0,
      room: 9,
      inactiveModerator: ADA,
    },
  );

  const { next } = played([{ ...fieldStep, vote: vote({ moderator: ADA }) }], staffing([BEN], { excluded }));

  expect([next.steps[0]?.places, heldRolesIn(next, ADA).map(({ role }) => role)]).toEqual([places, roles]);
});

it.each([
  ['is excluded', [staffing([ADA, BEN]), staffing([BEN], { excluded: [{ id: ADA, because: 'assignee' }] })]],
  ['has left the group', [staffing([ADA, BEN]), staffing([BEN])]],
  ['was never asked', [staffing([BEN])]],
  ['was never asked, and neither is anyone else', [staffing([])]],
])('lets only an admin reassign the part of a required person who %s', (_, lookups) => {
  const steps = [groupStep({ quorum: { type: 'named', people: [ADA] } })];

  expect(played(steps, ...lookups, reassignment(ADA, CLEO), decision(CLEO)).next.status).toBe('approved');
  for (const id of [ADA, BEN, RITA])
    expect(lastAnswer(steps, ...lookups, reassignment(ADA, CLEO, { id }))).toBe('not-an-approver');
});

it.each([
  ['needs no role to reassign the seat that she holds', [ADA, BEN], false],
  ['needs her role to reassign her own part if she has no seat', [BEN], true],
])('a required person %s', (_, members, expected) => {
  const { next } = played([groupStep({ quorum: { type: 'named', people: [ADA] } })], staffing(members));

  expect(needsRole(next, { type: 'reassign', by: { id: ADA }, step: 0, from: ADA, to: CLEO, reason: 'Away' })).toBe(
    expected,
  );
});
