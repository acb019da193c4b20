import { describe, expect, it } from 'vitest';
import { messageOf } from '../../../../src/approvals/notify/texts';
import { NEVER } from '../../../../src/base/time/instant';
import { ADA, BEN, definition, userStep } from '../../../support/builders';
import { inFull, startedApproval } from '../../../support/running-approvals';

const approval = inFull(startedApproval(definition({ owner: ADA, steps: [userStep([BEN])] })).next);

it('names an admin in the email about a failed action, which has no button to try again', () => {
  const row = { kind: 'notice', step: 0, round: 0, recipient: BEN, topic: 'action-failed' } as const;
  const notesOf = (isEmail: boolean) => JSON.stringify(messageOf({ approval, row, isEmail }).notes ?? []);

  expect([notesOf(true).includes(ADA), notesOf(false).includes(ADA)]).toEqual([true, false]);
});

it('names a reader who is away themselves, because the sentence begins with the name', () => {
  const away = [{ id: BEN, toldAt: 5, until: NEVER }];
  const row = { kind: 'notice', step: 0, round: 5, recipient: BEN, topic: 'unavailable' } as const;

  expect(messageOf({ approval: { ...approval, away }, row }).values.waiting).toEqual([{ person: BEN }]);
});

describe.each([
  'overdue',
  'unavailable',
  'not-delivered',
  'moderator-not-reached',
  'approver-no-access',
  'moderator-no-access',
])('the notice "%s", which says to ask an admin,', (topic) => {
  const row = { kind: 'notice', step: 0, round: 0, recipient: BEN, topic } as const;
  const namesAda = (change: object, isEmail = false): boolean =>
    JSON.stringify(messageOf({ approval, row: { ...row, ...change }, isEmail }).notes ?? []).includes(ADA);

  it('names one, in Slack and by email', () => {
    expect([namesAda({}), namesAda({}, true)]).toEqual([true, true]);
  });

  it('names no one to that admin, to a reader without access, or once it is resolved', () => {
    const changes = [{ recipient: ADA }, { hidden: true }, { isResolved: true }];
    expect(changes.map((change) => namesAda(change))).toEqual([false, false, false]);
  });
});
