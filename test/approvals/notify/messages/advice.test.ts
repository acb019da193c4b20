import { describe, expect, it } from 'vitest';
import { ENGINES } from '../../../../src/app/engines';
import { withFeatures } from '../../../../src/app/modules';
import { DIRECT } from '../../../../src/approvals/core/direct';
import { forwardedKey } from '../../../../src/approvals/notify/keys';
import type { MessageSource } from '../../../../src/approvals/notify/messages/message';
import { messageOf } from '../../../../src/approvals/notify/texts';
import { NEVER } from '../../../../src/base/time/instant';
import type { Services } from '../../../../src/features/module';
import { listTemplates } from '../../../../src/features/template-editor/services';
import { ADA, BEN, definition, RITA, userStep } from '../../../support/builders';
import { DIRECT_DEFINITION } from '../../../support/direct-requests';
import { closedApproval, inFull, startedApproval } from '../../../support/running-approvals';

const approval = inFull(startedApproval(definition({ owner: ADA, steps: [userStep([BEN])] })).next);

const notesOf = (source: MessageSource): string => JSON.stringify(messageOf(source).notes ?? []);

it('says where Try again is in the email about a failed action, or whom to ask if its reader has none', () => {
  const row = { kind: 'notice', step: 0, round: 0, recipient: RITA, topic: 'action-failed' } as const;
  const forwarded = forwardedKey(row, BEN);

  expect(notesOf({ approval, row, isEmail: true })).toContain('Try again is under Approvals.');
  expect(notesOf({ approval, row: forwarded, isEmail: true })).toMatch(/To try again in Baton’s History, ask .*ada/);
  expect(notesOf({ approval, row })).toBe('[]');
});

it('offers Try again only to a person who may, and while the outcome still calls for the action', () => {
  const closed = closedApproval();
  const approved = { ...closed, terms: { ...closed.terms, onApproved: [{ type: 'add-label', label: 'ok' } as const] } };
  const row = { kind: 'notice', step: 0, round: 0, recipient: RITA, topic: 'action-failed' } as const;
  const failure = { kind: 'effect', step: 0, round: 0, reason: 'forbidden' } as const;
  const offerIn = (state: typeof closed, notice: MessageSource['row'] = row) =>
    messageOf({ approval: inFull(state), row: { ...notice, failure } }).offers?.retry;

  expect(offerIn(approved)).toBeDefined();
  expect(offerIn(approved, { ...row, recipient: BEN })).toBeUndefined();
  expect(offerIn(approved, forwardedKey(row, BEN))).toBeDefined();
  expect(offerIn({ ...approved, outdatedAt: closed.closedAt })).toBeUndefined();
});

it('leaves advice that depends on the reader’s rights out of every default text', async () => {
  const templates = await listTemplates({ modules: withFeatures(ENGINES) } as unknown as Services);
  const needsRights =
    /ask an? (Jira )?admin|admin can|or an admin|give them access|(?<!can )request (approval )?again|add Baton under/i;

  expect(templates.length).toBeGreaterThan(150);
  expect(templates.filter(({ body }) => needsRights.test(body)).map(({ id }) => id)).toEqual([]);
});

it.each(['approver-no-access', 'moderator-no-access'])(
  'names the reminder in "%s", as the To do list does',
  (topic) => {
    const row = { kind: 'notice', step: 0, round: 0, recipient: RITA, topic } as const;

    expect(notesOf({ approval, row })).toContain('Give them access and send a reminder.');
  },
);

it.each([
  ['overdue', 'send a reminder, reassign the approval, or cancel the request'],
  ['unavailable', 'reassign the approval'],
  ['not-delivered', 'reassign the approval'],
  ['approver-no-access', 'reassign the approval'],
])('tells the requester of a direct request in "%s" what she can do herself', (topic, options) => {
  const direct = { ...approval, definition: { ...approval.definition, id: DIRECT, owner: RITA } };

  const notes = notesOf({ approval: direct, row: { kind: 'notice', step: 0, round: 0, recipient: RITA, topic } });

  expect(notes).toContain(`Under Approvals, you can ${options}.`);
  expect(notes).not.toContain('admin');
});

it('gives the requester of a direct request one cause and one piece of advice if its approver is deactivated', () => {
  const { next } = startedApproval(DIRECT_DEFINITION);
  const step = {
    ...next.steps[0],
    approvers: [],
    excluded: [{ id: BEN, because: 'inactive' }],
    deadlock: { reason: 'nobody-active', since: 0 },
  };
  const stuck = inFull({ ...next, steps: [{ ...step, status: 'open', openedAt: 0 }] });

  const message = messageOf({
    approval: stuck,
    row: { kind: 'notice', step: 0, round: 0, recipient: next.requester, topic: 'deadlock' },
  });

  expect(message.values.problem).toEqual([{ person: BEN }, ' ', 'was', ' deactivated.']);
  expect(message.notes).toEqual([['Select Add an approver under Approvals.']]);
});

it('names a reader who is away themselves, because the sentence begins with the name', () => {
  const away = [{ id: BEN, toldAt: 5, until: NEVER }];
  const row = { kind: 'notice', step: 0, round: 5, recipient: BEN, topic: 'unavailable' } as const;

  expect(messageOf({ approval: { ...approval, away }, row }).values.waiting).toEqual([{ person: BEN }]);
});

it('gives a reader no advice about another person’s turn', () => {
  const outdated = inFull(closedApproval({ outdatedAt: 5 }));
  const row = { kind: 'notice', step: 0, round: 5, recipient: BEN, topic: 'outdated' } as const;

  expect(notesOf({ approval: outdated, row })).toBe('[]');
});

describe.each([
  'overdue',
  'unavailable',
  'not-delivered',
  'moderator-not-reached',
  'approver-no-access',
  'moderator-no-access',
])('the notice "%s", whose reader needs an admin,', (topic) => {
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
