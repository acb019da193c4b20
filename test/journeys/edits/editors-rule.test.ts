import { describe, expect, it, onTestFinished } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import type { ApprovalView, SubjectView } from '../../../src/app/contract';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { SUBJECT_KINDS, type Subject } from '../../../src/site/subjects/core/model';
import { createCompany, type Name } from '../../support/company';
import { productEdits } from '../../support/product-edits';
import { wordsOf } from '../../support/slack-reading';
import { asking, PAGE } from './policy';

type Options = { approvers: Name[]; quorum?: 'any' | 'all'; onChange?: string; isDirect?: boolean; exclude?: string[] };

const NOUNS = { page: 'page', 'work-item': 'work item' };
const AMOUNT = 'customfield_10500';
const NUMBER = { type: 'number', custom: 'com.atlassian.jira.plugin.system.customfieldtypes:float' };
const BEN_OR_CLEO: Options = { approvers: ['ben', 'cleo'] };
const ONLY_BEN: Options = { approvers: ['ben'] };
const titleWith = (amount: number) => `Payment of ${amount} euros`;

/** Rita has requested approval of her payment of 500 euros. */
async function openPayment(kind: Subject['kind'], options: Options) {
  const { approvers, quorum = 'any', onChange = 'ask-again', isDirect, exclude = ['requester'] } = options;
  const company = await createCompany({
    fields: [{ id: AMOUNT, name: 'Amount', schema: NUMBER }],
    spaces: [{ id: '70001', key: 'POL', name: 'Handbook', admins: [] }],
    pages: [{ id: PAGE.id, spaceId: '70001', title: titleWith(500), text: 'Today.', author: accountId('rita') }],
  });
  const { sandbox, inPanel } = company;
  onTestFinished(() => sandbox.close());
  const edits = productEdits(sandbox);
  const id = kind === 'page' ? PAGE.id : await edits.createItem(accountId('rita'), { summary: titleWith(500) });
  const place = { kind, id };
  const step = { name: 'Review', asks: asking(...approvers), quorum: { type: quorum, fail: 1 }, exclude };
  const definition = {
    name: 'Payment',
    steps: [{ ...step, allow: { requestChanges: true } }],
    terms: { undoMinutes: 0, changes: { onChange, files: true } },
  };
  const saved = await company.asAdmin<{ id: string }>('definitions/save', { definition });
  const chosen = [{ step: 0, people: approvers.map(accountId) }];
  const input = isDirect ? { definitionId: 'def-direct', chosen, mustApprove: 'anyone' } : { definitionId: saved.id };

  const newest = async (who: Name = 'rita') =>
    (await inPanel<SubjectView>(place, who, 'approvals/list')).approvals[0] as ApprovalView;
  const wait = () => sandbox.travel(7 * MINUTE_MS);

  async function call(who: Name, name: string, more: object) {
    sandbox.clock.advance(1_000);
    return inPanel<ApprovalView>(place, who, name, { approvalId: (await newest()).id, ...more });
  }

  async function start(who: Name = 'rita') {
    sandbox.clock.advance(1_000);
    await inPanel(place, who, 'approvals/start', input);
  }

  async function rename(who: Name, title: string) {
    sandbox.clock.advance(1_000);
    if (kind === 'page') await edits.editPage(id, accountId(who), { title });
    else await edits.editItem(id, accountId(who), { summary: title });
  }

  async function unnoticed(act: () => Promise<unknown>) {
    sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 1_000 }]);
    await act();
    sandbox.faults.clear();
  }

  const decide = (who: Name, decision = 'approve') => call(who, 'approvals/decide', { decision, comment: 'No.' });

  await start();
  return {
    ...company,
    ...edits,
    id,
    newest,
    wait,
    start,
    rename,
    unnoticed,
    decide,
    edit: (who: Name, amount: number) => rename(who, titleWith(amount)),
    act: (who: Name, type: string, more: object = {}) => call(who, 'approvals/act', { action: { type, ...more } }),
    read: (who: Name) =>
      company
        .slackOf(who)
        .conversations.flatMap(({ messages }) => messages.map(wordsOf))
        .join('\n'),

    async expectTurn(task: string, ...people: Name[]) {
      await wait();
      expect((await newest()).turns).toMatchObject([{ task, who: people.map(accountId) }]);
    },

    async expectApprovalBy(who: Name) {
      await wait();
      expect(await decide(who)).toMatchObject({ state: 'approved' });
    },
  };
}

type Payment = Awaited<ReturnType<typeof openPayment>>;

/** The ways in which Ben's edit can come before his decision. */
const EDITS: Record<string, (payment: Payment) => Promise<unknown>> = {
  'while the request is open': (payment) => payment.edit('ben', 9500),
  async 'whose event is lost, before a colleague’s'({ edit, unnoticed }) {
    await unnoticed(() => edit('ben', 9500));
    await edit('dev', 9501);
  },
  async 'before an admin’s restart'({ edit, act }) {
    await edit('ben', 9500);
    await act('ada', 'restart');
  },
  async 'that Baton first sees in a restart'({ edit, act, unnoticed }) {
    await unnoticed(() => edit('ben', 9500));
    await act('rita', 'restart', { editMark: 'none' });
  },
  async 'before the request is cancelled and made again'({ edit, act, start }) {
    await edit('ben', 9500);
    await act('rita', 'cancel');
    await start();
  },
  async 'between a rejection and a new request'({ edit, decide, start }) {
    await decide('ben', 'reject');
    await edit('ben', 9500);
    await start();
  },
  async 'between the approval and a new request'({ edit, decide, start }) {
    await decide('ben');
    await edit('ben', 9500);
    await start();
  },
  async 'after the approval, whose event is lost'({ edit, decide, start, unnoticed }) {
    await decide('ben');
    await unnoticed(() => edit('ben', 9500));
    await start();
  },
};

describe.each(SUBJECT_KINDS)('an approver who edits a %s, in a step that excludes the requester', (kind) => {
  const edited = `edited the ${NOUNS[kind]}`;

  it.each(Object.entries(EDITS))('leaves to his colleague an edit %s', async (_when, play) => {
    const payment = await openPayment(kind, BEN_OR_CLEO);
    await play(payment);

    await payment.expectTurn('decide', 'cleo');
    await expect(payment.decide('ben')).rejects.toThrow();
    await payment.expectApprovalBy('cleo');
  });

  it.each(Object.entries(EDITS))('approves alone once the requester has accepted an edit %s', async (_when, play) => {
    const payment = await openPayment(kind, ONLY_BEN);
    await play(payment);
    await payment.expectTurn('unblock', 'rita');
    await expect(payment.decide('ben')).rejects.toThrow();
    expect(payment.read('rita')).toMatch(new RegExp(`${edited}.*(950|Read the whole text)`, 's'));

    await payment.press('rita', edited, 'request-again');
    await payment.expectApprovalBy('ben');
  });

  it.each(['ask-again', 'tell'])(
    'is refused if his click is the first to find the edit, under %s',
    async (onChange) => {
      const payment = await openPayment(kind, { ...BEN_OR_CLEO, onChange });
      await payment.unnoticed(() => payment.edit('ben', 9500));
      await payment.press('ben', 'Payment', 'approve');

      await payment.expectTurn('decide', 'cleo');
      expect(payment.read('ben')).toContain(`You ${edited}`);
      expect(JSON.stringify((await payment.newest()).steps)).toContain(edited);
    },
  );

  it.each<[string, Options]>([
    ['in a direct request', { ...ONLY_BEN, isDirect: true }],
    ['if edits are only reported', { ...ONLY_BEN, onChange: 'tell' }],
    ['if an edit outdates the request', { ...ONLY_BEN, onChange: 'mark' }],
  ])('needs the requester’s acceptance %s', async (_how, options) => {
    const payment = await openPayment(kind, options);
    await payment.edit('ben', 9500);
    await payment.wait();
    expect(await payment.inMyWork('rita', 'approvals/inbox')).toHaveLength(1);
    await expect(payment.decide('ben')).rejects.toThrow();

    await payment.press('rita', '9500', 'request-again');
    await payment.expectApprovalBy('ben');
  });

  it.each([false, true])('needs only one Request again after the approval (direct: %s)', async (isDirect) => {
    const payment = await openPayment(kind, { ...ONLY_BEN, isDirect });
    await payment.decide('ben');
    await payment.wait();
    await payment.edit('ben', 9500);
    await expect(payment.act('ada', 'restart')).rejects.toThrow('No approver would be left');

    await payment.press('rita', '9500', 'request-again');
    await payment.expectApprovalBy('ben');
  });

  it('stays accepted after the requester’s edit, but not after another of his own', async () => {
    const payment = await openPayment(kind, ONLY_BEN);
    await payment.edit('ben', 9500);
    await payment.act('rita', 'restart');
    await payment.edit('rita', 9000);
    await payment.expectTurn('decide', 'ben');

    await payment.edit('ben', 9900);
    await payment.expectTurn('unblock', 'rita');
  });

  it('is accepted by Submit again, after the requester was shown his edit', async () => {
    const payment = await openPayment(kind, ONLY_BEN);
    await payment.decide('ben', 'request-changes');
    await payment.edit('ben', 9500);
    expect(payment.read('rita')).toMatch(new RegExp(`${edited} that you sent.*9500`, 's'));

    await payment.act('rita', 'resubmit', { step: 0, editMark: (await payment.newest()).editMark });
    await payment.expectApprovalBy('ben');
  });

  it('keeps his veto if all must approve', async () => {
    const payment = await openPayment(kind, { ...BEN_OR_CLEO, quorum: 'all' });
    await payment.edit('ben', 9500);
    await payment.wait();
    expect(payment.read('ben')).toContain(`You edited this ${NOUNS[kind]}, so it also needs a colleague’s approval.`);
    expect(await payment.decide('cleo')).toMatchObject({ state: 'pending' });

    await payment.expectApprovalBy('ben');
    expect(payment.read('rita')).toContain(`and had ${edited}`);
  });

  it('is asked again once his edit is approved', async () => {
    const payment = await openPayment(kind, BEN_OR_CLEO);
    await payment.edit('ben', 9500);
    await payment.expectApprovalBy('cleo');
    await payment.edit('rita', 9000);
    await payment.act('rita', 'restart');

    await payment.expectApprovalBy('ben');
  });

  it.each<[string, Options]>([
    ['edits are ignored', { ...ONLY_BEN, onChange: 'ignore' }],
    ['the step excludes no one', { ...ONLY_BEN, exclude: [] }],
  ])('approves if %s', async (_how, options) => {
    const payment = await openPayment(kind, options);
    await payment.edit('ben', 9500);

    await payment.expectApprovalBy('ben');
  });
});

describe('the notice of an approver’s edit', () => {
  const STUCK = 'Too few approvers';

  async function openStuck(options: Options = ONLY_BEN) {
    const payment = await openPayment('work-item', options);
    await payment.edit('ben', 9500);
    await payment.expectTurn('unblock', 'rita');
    return payment;
  }

  it('lets the requester accept it after the work item has moved', async () => {
    const payment = await openStuck();
    await payment.moveToProject(payment.id, accountId('rita'), 'WARE');
    await payment.wait();

    await payment.press('rita', STUCK, 'request-again');
    await payment.expectApprovalBy('ben');
  });

  it('accepts no later edit that it doesn’t show yet', async () => {
    const payment = await openStuck();
    payment.sandbox.faults.add([
      { at: 'slack:chat.update', kind: 'rate-limited', retryAfterSeconds: 600, times: 1_000 },
    ]);
    await payment.edit('ben', 9900);

    await payment.press('rita', STUCK, 'request-again');
    expect(payment.read('rita')).toContain('was edited again');
    await payment.expectTurn('unblock', 'rita');
  });

  it.each([
    ['assignee', 'requester'],
    ['requester', 'assignee'],
  ])('doesn’t ask to accept the assignee’s edit, if the step excludes the %s and the %s', async (...exclude) => {
    const payment = await openPayment('work-item', { ...ONLY_BEN, exclude });
    await payment.assignItem(payment.id, accountId('ben'), accountId('ben'));
    await payment.wait();
    await payment.edit('ben', 9500);

    await payment.expectTurn('unblock', 'rita', 'ada');
    expect(payment.read('rita')).not.toContain('their approval can count');
    expect(payment.read('ada')).toContain('Approval stuck');
  });

  it('goes only to the requester, also if the step excludes the assignee', async () => {
    const payment = await openStuck({ ...ONLY_BEN, exclude: ['assignee', 'requester'] });
    expect(payment.read('ada')).toBe('');

    await payment.press('rita', STUCK, 'request-again');
    await payment.expectApprovalBy('ben');
  });
});

describe('the editors of a work item', () => {
  it('leave out a person who changed only what isn’t watched, or only white space', async () => {
    const payment = await openPayment('work-item', ONLY_BEN);
    await payment.labelItem(payment.id, accountId('ben'), { add: 'checked' });
    await payment.rename('ben', 'Payment of  500 euros');
    await payment.edit('dev', 600);

    await payment.expectApprovalBy('ben');
  });

  it('leave out a person who gave a number its first value, but not one who changes it', async () => {
    const payment = await openPayment('work-item', BEN_OR_CLEO);
    for (const [who, amount] of [
      ['cleo', 500],
      ['ben', 9500],
    ] as const) {
      payment.sandbox.clock.advance(1_000);
      await payment.editItem(payment.id, accountId(who), { [AMOUNT]: amount });
    }

    await payment.expectTurn('decide', 'cleo');
  });

  it('include a person who added a file after the approval', async () => {
    const payment = await openPayment('work-item', BEN_OR_CLEO);
    await payment.decide('ben');
    payment.sandbox.clock.advance(1_000);
    payment.sandbox.jira.attach(payment.id, 'quote-final.pdf', accountId('ben'));
    await payment.wait();
    await payment.act('rita', 'restart');

    await payment.expectTurn('decide', 'cleo');
  });

  it('include a person who replaced a file', async () => {
    const payment = await openPayment('work-item', BEN_OR_CLEO);
    payment.sandbox.jira.attach(payment.id, 'quote.pdf', accountId('rita'));
    await payment.act('rita', 'restart');
    payment.sandbox.clock.advance(1_000);
    payment.sandbox.jira.attach(payment.id, 'notes.pdf', accountId('cleo'));
    payment.sandbox.jira.attach(payment.id, 'quote.pdf', accountId('ben'));

    await payment.expectTurn('decide', 'cleo');
  });
});
