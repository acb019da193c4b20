import { describe, expect, it } from 'vitest';
import { editMarkOf } from '../../../src/approvals/core/editors/vouching';
import type { Approval } from '../../../src/approvals/core/model';
import { toAccountId } from '../../../src/base/shared/brand';
import { ADA, BEN, CLEO, decision, definition, RITA, step, vote } from '../../support/builders';
import { staffing, voteFor } from '../../support/commands';
import { approvalAfter, closedApproval, DEV } from '../../support/running-approvals';
import { act, given, HERE, refused, viewer } from './given-user-api';

const RITA_HERE = viewer({ accountId: RITA });
const SAM = toAccountId('sam');
const AS_BEN = { id: BEN };
const RETURNED = approvalAfter(
  [step({ asks: { type: 'user', people: [BEN, CLEO] } })],
  decision(BEN, 'request-changes'),
);

const MODERATED = approvalAfter([step({ vote: vote({ moderator: BEN }) })], voteFor(ADA, 1));

describe('an action by a participant', () => {
  it.each([
    ['cancel', RITA_HERE, HERE, { type: 'cancel' }, { by: { id: RITA } }],
    ['remind', RITA_HERE, HERE, { type: 'remind', step: 0 }, { by: { id: RITA } }],
    [
      'reassign',
      viewer(),
      HERE,
      { type: 'reassign', step: 0, from: BEN, to: SAM, reason: ' Away. ' },
      { by: AS_BEN, from: BEN, to: SAM, reason: 'Away.' },
    ],
    [
      'add-approver',
      viewer(),
      HERE,
      { type: 'add-approver', step: 0, who: SAM, reason: 'Knows it.' },
      { by: AS_BEN, who: SAM, active: true },
    ],
    ['close-vote', viewer(), MODERATED, { type: 'close-vote', step: 0, option: 1 }, { by: AS_BEN, option: 1 }],
    ['shelve', RITA_HERE, closedApproval(), { type: 'archive' }, { by: { id: RITA }, as: 'archived' }],
    ['shelve', RITA_HERE, closedApproval(), { type: 'unarchive' }, { as: 'none' }],
  ] as const)('becomes the command %s', async (type, who, approval, action, expected) => {
    const { api, handled } = given({ approvals: [approval], refusal: 'unchanged' });

    await api['approvals/act'](who, act({ ...action, by: ADA, admin: true }));

    expect(handled).toMatchObject([{ id: 'apr-1', what: { type, ...expected } }]);
  });

  it('ignores content that the caller sends with a resubmission', async () => {
    const { api, handled } = given({ approvals: [RETURNED] });

    await api['approvals/act'](RITA_HERE, act({ type: 'resubmit', step: 0, seen: { digest: 'forged', parts: {} } }));

    expect(handled[0]?.what).toEqual({ type: 'resubmit', by: { id: RITA }, step: 0, editMark: editMarkOf(RETURNED) });
  });
});

it.each([
  { type: 'cancel' },
  { type: 'reassign', step: 0, from: BEN, to: SAM, reason: 'Away.' },
  { type: 'add-approver', step: 0, who: 'eve@partner.example', reason: 'Knows it.' },
  { type: 'close-vote', step: 0 },
  { type: 'delete' },
])('ignores any role that the caller claims for $type', async (action) => {
  const { api, handled } = given({ refusal: 'not-allowed' });
  const claim = { admin: true, role: { type: 'jira-admin' }, by: { id: ADA, role: { type: 'jira-admin' } } };

  await api['approvals/act'](viewer({ accountId: DEV }), act({ ...action, ...claim }, claim));

  expect(handled.map(({ what }) => what.by)).toEqual([{ id: DEV }]);
});

it('explains why an excluded person cannot be chosen as the new approver', async () => {
  const asking = step({ asks: { type: 'user', people: [BEN, CLEO] }, exclude: ['assignee'] });
  const ineligible = [{ id: SAM, because: 'assignee' }] as const;
  const { api } = given({
    approvals: [approvalAfter([asking], staffing([BEN, CLEO], { ineligible }))],
    refusal: 'person-excluded',
  });

  const answer = await api['approvals/act'](
    viewer(),
    act({ type: 'reassign', step: 0, from: BEN, to: SAM, reason: 'Away.' }),
  );

  expect(answer).toEqual(refused('This person is the assignee, so they can’t decide here. Choose someone else.'));
});

describe('a restart', () => {
  const restart = act({ type: 'restart' });

  it('cancels a running approval and starts a new one for the same requester', async () => {
    const { api, began, handled } = given({ admin: true });

    await api['approvals/act'](viewer({ accountId: DEV }), restart);

    expect(handled).toMatchObject([{ what: { type: 'cancel', by: { id: DEV }, reason: 'restarted' } }]);
    expect(began).toMatchObject([{ requester: RITA, requestId: 'restart:apr-1:request-abc', follows: 'apr-1' }]);
  });

  it('starts a new approval without canceling anything if the old one is closed', async () => {
    const { api, began, handled } = given({ approvals: [closedApproval()] });

    await api['approvals/act'](RITA_HERE, restart);

    expect(handled).toEqual([]);
    expect(began).toMatchObject([{ follows: 'apr-1' }]);
  });

  const never = step({ when: { op: 'is', fact: 'project', values: ['NONE'] } });
  it.each<[string, object, string]>([
    ['the definition is gone', { definitions: [] }, 'The definition was archived.'],
    [
      'the definition is not offered on the work item',
      { definitions: [definition({ scope: { type: 'chosen', projects: ['SHOP'], spaces: [] } })] },
      'This definition is not offered on this work item.',
    ],
    ['no step applies', { definitions: [definition({ steps: [never] })] }, 'No step applies'],
    ['the license has ended', { startRefusal: 'not-licensed' }, 'This site has no active license'],
  ])('cancels nothing if %s', async (_why, setting, text) => {
    const { api, began, handled } = given(setting);

    expect(await api['approvals/act'](RITA_HERE, restart)).toEqual(refused(expect.stringContaining(text)));
    expect([began, handled]).toEqual([[], []]);
  });

  it('starts nothing if canceling was refused', async () => {
    const { api, began } = given({ refusal: 'approval-closed' });

    expect(await api['approvals/act'](RITA_HERE, restart)).toMatchObject({ ok: false });
    expect(began).toEqual([]);
  });

  it.each<[string, Approval]>([
    ['is running', HERE],
    ['is closed', closedApproval()],
  ])('is refused for an approver if the approval %s', async (_what, approval) => {
    const { api, began, handled } = given({ approvals: [approval] });

    expect(await api['approvals/act'](viewer(), restart)).toEqual(
      refused('Only the requester or an admin can do this.'),
    );
    expect([began, handled]).toEqual([[], []]);
  });
});
