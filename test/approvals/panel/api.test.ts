import { describe, expect, it } from 'vitest';
import type { WaitingApproval } from '../../../src/approvals/notify/inbox';
import { InvalidInputError } from '../../../src/base/shared/errors';
import type { Subject } from '../../../src/site/subjects/core/model';
import { BEN, CLEO, definition, OLGA, page, RITA, step, vote, workItem } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { approvalOf, awaitedOf, closedApproval, DEV, resubmitTask } from '../../support/running-approvals';
import {
  act,
  decide,
  ELSEWHERE,
  given,
  HERE,
  NOWHERE,
  ON_A_PAGE,
  ON_PAGE,
  RELEASE,
  refused,
  start,
  viewer,
  withdraw,
} from './given-user-api';

const NOT_VISIBLE = 'You can’t open this work item in Jira. Ask for access first.';
const NOT_HERE = 'This approval does not exist on this work item. Reload the page.';
const NOT_YOURS = 'This approval isn’t one of yours. Reload the page.';
const RULE = {
  id: 'dlg-1',
  person: BEN,
  from: START - 1,
  until: START + 1,
  definitions: 'all',
  to: [DEV],
  createdAt: START,
  createdBy: BEN,
} as const;

describe('the list of approvals', () => {
  it('shows approvals, definitions and whether Slack is connected', async () => {
    const { api } = given();

    expect(await api['approvals/list'](viewer(), undefined)).toMatchObject({
      ok: true,
      value: {
        kind: 'work-item',
        approvals: [{ id: 'apr-1', may: { decide: { step: 0 }, cancel: false } }],
        definitions: [{ id: 'def-1', name: 'Release' }],
        slackConnected: false,
      },
    });
  });

  it('shows the approvals of a page', async () => {
    const answer = await given().api['approvals/list'](viewer({ place: ON_PAGE }), undefined);

    expect(answer).toMatchObject({ ok: true, value: { kind: 'page', approvals: [{ id: 'apr-3' }] } });
  });

  it('shows a page other than the one in the context only if the viewer can open it', async () => {
    const input = { pageId: page().id };
    const list = (visible: readonly Subject[]) =>
      given({ visible }).api['approvals/list'](viewer({ place: NOWHERE }), input);

    expect(await list([page()])).toMatchObject({
      value: { subject: { title: page().title }, approvals: [{ id: 'apr-3' }] },
    });
    expect(await list([workItem()])).toEqual(refused('You can’t open this page in Confluence. Ask for access first.'));
  });

  it.each(['approvals/preview', 'approvals/start'] as const)(
    'checks the page named by %s with the viewer’s permissions',
    async (call) => {
      const input = { ...start(), pageId: page().id };
      const ask = (visible: readonly Subject[]) => given({ visible }).api[call](viewer({ place: NOWHERE }), input);

      expect(await ask([page()])).toMatchObject({ ok: true });
      expect(await ask([workItem()])).toEqual(refused('You can’t open this page in Confluence. Ask for access first.'));
    },
  );

  it('shows the newest approval first, and leaves out deleted ones', async () => {
    const older = { ...HERE, startedAt: START - 1 };
    const newer = { ...HERE, id: ELSEWHERE.id };
    const gone = closedApproval({ id: ON_A_PAGE.id, shelved: { as: 'deleted', at: START } });

    const answer = await given({ approvals: [older, gone, newer] }).api['approvals/list'](viewer(), undefined);

    expect(answer).toMatchObject({ ok: true, value: { approvals: [{ id: 'apr-2' }, { id: 'apr-1' }] } });
  });

  it('checks once whether the viewer is an administrator', async () => {
    const { api, askedAdmin } = given({ approvals: [HERE, { ...HERE, id: ELSEWHERE.id }], admin: true });

    const answer = await api['approvals/list'](viewer(), undefined);

    expect(answer).toMatchObject({
      ok: true,
      value: { approvals: [{ may: { cancel: true } }, { may: { cancel: true } }] },
    });
    expect(askedAdmin).toEqual(['OPS']);
  });
});

describe('a viewer without access to the subject', () => {
  it.each([
    ['a work item', viewer(), NOT_VISIBLE],
    ['a page', viewer({ place: ON_PAGE }), 'You can’t open this page in Confluence. Ask for access first.'],
  ])('has every call refused on %s', async (_what, who, text) => {
    const { api, began, handled } = given({ visible: [] });

    const answers = [
      await api['approvals/list'](who, undefined),
      await api['approvals/preview'](who, { definitionId: 'def-1' }),
      await api['approvals/start'](who, start()),
      await api['approvals/decide'](who, decide()),
      await api['approvals/withdraw'](who, withdraw()),
      await api['approvals/act'](who, act({ type: 'cancel' })),
      await api['approvals/decide'](who, decide({ approvalId: 'apr-unknown' })),
      await api['approvals/start'](who, start({ definitionId: 'def-unknown' })),
    ];

    expect(answers).toEqual(answers.map(() => refused(text)));
    expect([began, handled]).toEqual([[], []]);
  });
});

describe('an approval', () => {
  it('starts on the subject from the call context, with the viewer as the requester', async () => {
    const { api, began } = given();

    const forged = { requester: RITA, subject: { id: '10002' }, place: { kind: 'page', id: '20001' } };
    const answer = await api['approvals/start'](viewer(), start(forged));

    expect(answer).toMatchObject({ ok: true, value: { id: 'apr-1' } });
    expect(began).toMatchObject([{ requester: BEN, state: { subject: { id: '10001' } }, requestId: 'request-abc' }]);
  });

  it('does not start if Baton itself cannot see the content', async () => {
    const { api, began } = given({ hiddenFromBaton: true });

    const answer = await api['approvals/start'](viewer(), start());

    expect(answer).toEqual(refused(expect.stringContaining('Ask a Jira admin to let Baton browse it')));
    expect(began).toEqual([]);
  });

  const elsewhere = definition({ scope: { type: 'chosen', projects: ['SHOP'], spaces: [] } });
  it.each([
    [
      'gone',
      given({ definitions: [] }),
      'This approval definition no longer exists. Reload the page and choose another.',
    ],
    [
      'not offered on the work item',
      given({ definitions: [elsewhere] }),
      'This definition is not offered on this work item. Choose another one.',
    ],
  ])('is refused if the definition is %s', async (_why, { api, began }, text) => {
    expect(await api['approvals/start'](viewer(), start())).toEqual(refused(text, 'definitionId'));
    expect(await api['approvals/preview'](viewer(), start())).toEqual(refused(text, 'definitionId'));
    expect(began).toEqual([]);
  });

  it('is refused if no step applies', async () => {
    const { api } = given({ startRefusal: 'no-step-applies' });
    const text = expect.stringMatching(/^No step applies to this work item/);

    expect(await api['approvals/start'](viewer(), start())).toEqual(refused(text, 'definitionId'));
    expect(await api['approvals/preview'](viewer(), start())).toMatchObject({ ok: true, value: { problems: [text] } });
  });

  it.each([
    ['belongs to another subject', 'apr-2'],
    ['does not exist', 'apr-9'],
  ])('cannot be acted on if it %s', async (_which, approvalId) => {
    const { api, handled } = given();

    const answers = [
      await api['approvals/decide'](viewer(), decide({ approvalId })),
      await api['approvals/withdraw'](viewer(), withdraw({ approvalId })),
      await api['approvals/act'](viewer(), act({ type: 'cancel' }, { approvalId })),
    ];

    expect(answers).toEqual(answers.map(() => refused(NOT_HERE)));
    expect(handled).toEqual([]);
  });
});

describe('My work', () => {
  const mine = viewer({ place: NOWHERE });

  it('lets approvers and requesters act', async () => {
    const { api, handled } = given();

    await api['approvals/decide'](mine, decide());
    await api['approvals/act'](viewer({ place: NOWHERE, accountId: RITA }), act({ type: 'cancel' }));

    expect(handled.map(({ what }) => what.type)).toEqual(['decide', 'cancel']);
  });

  it.each([
    ['a person who is not involved', viewer({ place: NOWHERE, accountId: DEV }), given()],
    ['an administrator who is not involved', viewer({ place: NOWHERE, accountId: DEV }), given({ admin: true })],
    ['an approver without access to the subject', mine, given({ visible: [page()] })],
    ['an approver of a deleted approval', mine, given({ approvals: [] })],
  ])('refuses %s', async (_who, who, { api, handled }) => {
    expect(await api['approvals/decide'](who, decide())).toEqual(refused(NOT_YOURS));
    expect(await api['approvals/act'](who, act({ type: 'delete' }))).toEqual(refused(NOT_YOURS));
    expect(handled).toEqual([]);
  });

  it('refuses to list or start approvals', async () => {
    const text = expect.stringContaining('Open the work item or page first');
    expect(await given().api['approvals/list'](mine, undefined)).toEqual(refused(text));
    expect(await given().api['approvals/start'](mine, start())).toEqual(refused(text));
  });
});

describe('a decision', () => {
  it.each([
    ['without a comment', decide(), { kind: 'approve' }],
    ['for the displayed step', decide({ step: 1 }), { kind: 'approve', step: 1 }],
    ['with an empty comment', decide({ comment: '  ' }), { kind: 'approve' }],
    [
      'with a comment',
      decide({ decision: 'reject', comment: ' too early ' }),
      { kind: 'reject', comment: 'too early' },
    ],
    ['in a vote', decide({ decision: 'vote', options: [1] }), { kind: 'vote', options: [1] }],
  ])('%s is attributed to the viewer, whatever the payload says', async (_what, payload, expected) => {
    const { api, handled } = given();

    await api['approvals/decide'](viewer(), { ...payload, by: RITA, accountId: RITA, via: 'slack' });

    expect(handled.map(({ what }) => what)).toEqual([
      { type: 'decide', by: BEN, via: 'jira', seen: HERE.basis.digest, ...expected },
    ]);
  });

  it('is recorded as made in Confluence when it is on a page', async () => {
    const { api, handled } = given();

    await api['approvals/decide'](viewer({ place: ON_PAGE }), decide({ approvalId: 'apr-3' }));

    expect(handled).toMatchObject([{ id: 'apr-3', what: { via: 'confluence' } }]);
  });

  it('has the same command ID when repeated by the same person', async () => {
    const { api, handled } = given();

    await api['approvals/decide'](viewer(), decide());
    await api['approvals/decide'](viewer(), decide());
    await api['approvals/decide'](viewer({ accountId: RITA }), decide());

    const [first, again, other] = handled.map(({ command }) => command.id);
    expect(first).toBe(again);
    expect(other).not.toBe(first);
  });

  it('is withdrawn as the viewer, whatever the payload says', async () => {
    const { api, handled } = given();

    await api['approvals/withdraw'](viewer(), withdraw({ step: 0, by: RITA }));

    expect(handled).toMatchObject([{ what: { type: 'withdraw', by: BEN, step: 0 } }]);
  });
});

describe('the inbox', () => {
  const entryFor = async (waiting: WaitingApproval) => {
    const answer = await given({ waiting: [waiting] }).api['approvals/inbox'](viewer({ place: NOWHERE }), undefined);
    return answer.ok ? answer.value[0] : undefined;
  };

  it('shows the request with its subject', async () => {
    expect(await entryFor(awaitedOf(HERE))).toEqual({
      approvalId: 'apr-1',
      definitionName: 'Release',
      subject: { kind: 'work-item', key: 'OPS-1', title: HERE.subject.title, url: HERE.subject.url },
      requester: RITA,
      step: 0,
      stepName: 'Review',
      isOnlyStep: true,
      since: HERE.startedAt,
      task: {
        type: 'decide',
        content: expect.any(String),
        kinds: ['approve', 'reject', 'request-changes', 'abstain'],
        explain: [],
      },
    });
  });

  it('hides the subject and offers no decision unless the viewer may see the subject', async () => {
    const waiting = awaitedOf(HERE);
    const entryIf = async (visible: readonly Subject[]) => {
      const answer = await given({ waiting: [waiting], visible }).api['approvals/inbox'](
        viewer({ place: NOWHERE }),
        {},
      );
      return answer.ok ? answer.value[0] : undefined;
    };

    expect(await entryIf([])).toMatchObject({ subject: { title: 'a work item you can’t open' }, task: { kinds: [] } });
    expect(await entryIf([HERE.subject])).toMatchObject({
      subject: { title: HERE.subject.title },
      task: { kinds: expect.arrayContaining(['approve']) },
    });
  });

  it('shows requested changes', async () => {
    expect(await entryFor({ ...resubmitTask(), remark: 'Name the owner.' })).toMatchObject({
      task: { type: 'resubmit', by: BEN, remark: 'Name the owner.' },
    });
  });

  it('lets only the moderator close a vote', async () => {
    const steps = [step({ asks: { type: 'user', people: [BEN] }, vote: vote({ moderator: OLGA }) })];
    const { api, handled } = given({ approvals: [approvalOf({ steps })] });

    const close = act({ type: 'close-vote', step: 0 });
    expect(await api['approvals/act'](viewer({ place: NOWHERE, accountId: OLGA }), close)).toMatchObject({ ok: true });
    expect(await api['approvals/act'](viewer({ place: NOWHERE, accountId: CLEO }), close)).toMatchObject({ ok: false });
    expect(handled).toMatchObject([{ what: { type: 'close-vote', by: { id: OLGA }, step: 0 } }]);
  });
});

describe('a delegation', () => {
  const draft = { from: START, until: START + 1, definitions: 'all', to: ['dev', ' Eve@Partner.example '] };

  it('is saved for the viewer and updates their requests', async () => {
    const { api, saved, lookedUpAgain } = given({ rules: [RULE] });

    const answer = await api['delegations/save'](viewer(), { ...draft, person: RITA, whose: RITA });

    expect(saved).toMatchObject([{ whose: BEN, by: BEN, draft: { to: [DEV, 'mailto:eve@partner.example'] } }]);
    expect(lookedUpAgain).toEqual([BEN]);
    expect(answer).toMatchObject({ ok: true, value: [{ id: 'dlg-1', to: [DEV], state: 'active' }] });
  });

  it('stores the matching account when a delegate is entered by email address', async () => {
    const { api, saved } = given({ rules: [RULE], accountOf: { 'mailto:rita@lighthouse.example': RITA } });

    await api['delegations/save'](viewer(), { ...draft, to: ['rita@lighthouse.example'] });

    expect(saved).toMatchObject([{ draft: { to: [RITA] } }]);
  });

  it.each([
    ['coming', { from: START + 1, until: START + 2 }],
    ['active', { from: START, until: START + 1 }],
  ])('is listed as "%s" according to its start time', async (state, times) => {
    const answer = await given({ rules: [{ ...RULE, ...times }] }).api['delegations/list'](viewer(), undefined);

    expect(answer).toMatchObject({ ok: true, value: [{ state }] });
  });

  it('is not listed after it has ended', async () => {
    const over = { ...RULE, from: START - 1, until: START };

    expect(await given({ rules: [over] }).api['delegations/list'](viewer(), undefined)).toEqual({
      ok: true,
      value: [],
    });
  });

  it('is refused with all faults', async () => {
    const faults = [
      { field: 'to', problem: 'must not lead back' },
      { field: 'until', problem: 'must be after the start' },
    ];
    const { api, lookedUpAgain } = given({ delegationFaults: faults });

    expect(await api['delegations/save'](viewer(), draft)).toEqual({
      ...refused('To must not lead back. Until must be after the start.', 'to'),
      faults,
    });
    expect(lookedUpAgain).toEqual([]);
  });

  it('can be removed by its owner', async () => {
    const { api, lookedUpAgain } = given({ rules: [RULE] });

    expect(await api['delegations/remove'](viewer(), { id: 'dlg-1' })).toMatchObject({ ok: true });
    expect(await api['delegations/remove'](viewer(), { id: 'dlg-2' })).toMatchObject({ ok: false, field: 'id' });
    expect(lookedUpAgain).toEqual([BEN]);
  });

  it('can be limited to definitions, whose names any viewer can list', async () => {
    const names = await given({ definitions: [RELEASE, definition({ steps: [step()] })] }).api['definitions/names'](
      viewer(),
      undefined,
    );

    expect(names).toMatchObject({ ok: true, value: [{ name: 'Release' }, { name: 'Change approval' }] });
  });
});

describe('an invalid payload', () => {
  const rule = { from: 1, until: 2, definitions: 'all', to: ['dev'] };
  const reassign = { type: 'reassign', step: 0, from: BEN, to: 'dev', reason: 'Away.' };

  it.each([
    ['approvals/preview', {}, 'definitionId'],
    ['approvals/start', start({ requestId: 'a b' }), 'requestId'],
    ['approvals/start', start({ definitionId: undefined }), 'definitionId'],
    ['approvals/decide', decide({ decision: 'maybe' }), 'decision'],
    ['approvals/decide', decide({ approvalId: '' }), 'approvalId'],
    ['approvals/decide', decide({ comment: null }), 'comment'],
    ['approvals/decide', decide({ step: -1 }), 'step'],
    ['approvals/decide', decide({ options: ['a'] }), 'options[0]'],
    ['approvals/decide', decide({ options: Array.from({ length: 21 }, (_, n) => n) }), 'options'],
    ['approvals/withdraw', withdraw({ step: 'first' }), 'step'],
    ['approvals/act', act({ type: 'approve' }), 'action.type'],
    ['approvals/act', act({ type: 'remind' }), 'action.step'],
    ['approvals/act', act({ ...reassign, to: 'not an account' }), 'action.to'],
    ['approvals/act', act({ ...reassign, to: 'eve@nowhere' }), 'action.to'],
    ['approvals/act', act({ ...reassign, to: 'mailto:eve' }), 'action.to'],
    ['approvals/act', act({ ...reassign, from: '' }), 'action.from'],
    ['approvals/act', act({ ...reassign, reason: 7 }), 'action.reason'],
    ['approvals/act', act({ type: 'close-vote', step: 0, option: -1 }), 'action.option'],
    ['approvals/act', act({ type: 'cancel' }, { requestId: 'x'.repeat(65) }), 'requestId'],
    ['approvals/act', undefined, 'value'],
    ['delegations/save', { ...rule, from: '1' }, 'from'],
    ['delegations/save', { ...rule, until: Number.NaN }, 'until'],
    ['delegations/save', { ...rule, definitions: 'some' }, 'definitions'],
    ['delegations/save', { ...rule, to: ['a b'] }, 'to[0]'],
    ['delegations/remove', { id: '' }, 'id'],
  ] as const)('is refused by %s with the name of the invalid field: %j', async (call, payload, field) => {
    const { api, began, handled, saved } = given();

    const error: unknown = await api[call](viewer(), payload).catch((thrown: unknown) => thrown);

    expect(error).toBeInstanceOf(InvalidInputError);
    expect(error).toMatchObject({ issues: [{ field }] });
    expect([began, handled, saved]).toEqual([[], [], []]);
  });
});
