import { parse } from 'csv-parse/sync';
import { afterEach, describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import type { ExportRequest, HistoryView } from '../../../src/app/contract';
import { csvText } from '../../../src/base/shared/text/csv';
import { toCsvRows } from '../../../static/app/src/approval/history-csv';
import { entriesOf, exported } from '../../support/audit-export';
import { whileRefused } from '../../support/failed-messages';
import { accepted, openStory, PEOPLE, RELEASES, RETURN_POLICY, type Story, step, TEAM } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const { ada, ben, cleo } = PEOPLE;
const CLOSE = '41';
let story: Story;
afterEach(() => story.sandbox.close());

async function pass(days: number): Promise<void> {
  story.sandbox.clock.advance(days * 86_400_000);
  await story.settle(10);
}

async function define(terms: object = {}, steps = [step(['ben'])]): Promise<void> {
  story = await openStory();
  await story.admin('retention/get');
  await story.define('Order', steps, { terms: { undoMinutes: 0, ...terms } });
}

const edit = (fields: Record<string, unknown>) => story.editItem('SHOP-1', ada.accountId, fields);
const messagesIn = async (scope: Partial<ExportRequest> = {}) =>
  (await entriesOf(story, scope)).filter(({ kind }) => kind === 'message');
const approvedValues = async () => (await entriesOf(story, {})).flatMap((each) => each.approvedValues ?? []);

/** Checks that the exports are the same before and after the notifications are deleted, and returns their texts. */
async function lastingTexts(subject: string): Promise<readonly unknown[]> {
  await story.settle(1);
  const before = await messagesIn({ subject });
  expect(await messagesIn()).toEqual(before);
  await pass(31);
  expect(story.stored('notification').filter(({ value }) => value.recipient === ben.accountId)).toEqual([]);
  expect(await messagesIn({ subject })).toEqual(before);
  expect(await messagesIn({ to: story.sandbox.clock.now() - 86_400_000 })).toEqual(before);
  return before.map(({ text }) => text);
}

describe('the evidence of a message', () => {
  it('is retained for a direct message and for a request that a rule suppressed', async () => {
    await define({}, [step(['ada', 'ben'], { exclude: ['requester'] })]);
    await story.start('Order');
    await story.decide('ben', 'approve');

    expect(await lastingTexts('SHOP-1')).toEqual(
      expect.arrayContaining([
        'Message “Approval request” (Order) to Ben Castle: Sent by direct message.',
        'Message “Approval request” (Order) to Ada Brook: Not sent. This person is the requester, and the step excludes the requester.',
      ]),
    );
    for (const query of [{ text: 'SHOP-1' }, { person: ben.accountId }]) {
      expect(accepted(await story.admin('audit/trace', query)).lines).toContainEqual(
        expect.objectContaining({ type: 'message.sent', delivery: expect.objectContaining({ to: ben.accountId }) }),
      );
    }
  });

  it('is retained for a request in a channel', async () => {
    await define({ delivery: { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } } });
    await story.start('Order');
    await story.decide('ben', 'approve');

    expect(await lastingTexts('SHOP-1')).toEqual(
      expect.arrayContaining([
        'Message “Approval request” (Order) to #releases: Sent in a channel.',
        'Message “Approval request” (Order) to Ben Castle: Sent in a channel.',
      ]),
    );
  });

  it('is retained for an email sent instead of a Slack message', async () => {
    await define();
    story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'server-error', times: 4 }]);
    await story.start('Order');
    await story.settle(1);
    await story.decide('ben', 'approve');

    expect(await lastingTexts('SHOP-1')).toContain(
      'Message “Approval request” (Order) to Ben Castle: Sent by email. Baton tried four times and couldn’t post in Slack.',
    );
  });

  it('is retained for a failure, in every format and in the approval’s history', async () => {
    await define();
    await whileRefused(story, () => story.start('Order'));
    const { id: approvalId } = accepted(await story.decide('ben', 'approve'));

    expect(await lastingTexts('SHOP-1')).toContainEqual(
      expect.stringMatching(/Ben Castle: Failed\. .*Jira refused it/),
    );
    expect(parse((await exported(story, { format: 'csv' })).text, { bom: true, columns: true })).toContainEqual(
      expect.objectContaining({ Recipient: 'Ben Castle', Delivery: 'Failed', 'Recipient ID': ben.accountId }),
    );
    expect((await exported(story, { format: 'html' })).text).toContain('to Ben Castle: Failed.');
    const inPanel = accepted(await story.onItem<HistoryView>('approvals/history', 'cleo', { approvalId }));
    const file = csvText(toCsvRows(inPanel.entries, { nameOf: String }, inPanel));
    expect(file).toMatch(/“Approval request” \(Order\) to \S+: Failed/);
    expect(file).toContain('Summary: ');
    expect(file).not.toContain('Notice');
    expect(JSON.stringify(accepted(await story.admin('approvals/history', { approvalId })).messages)).toContain(
      'Notice',
    );
  });

  it.each([
    ['an offer', ['SHOP-3'], 'accept'],
    ['a list of offers', ['SHOP-3', 'SHOP-4', 'SHOP-5', 'SHOP-6'], 'accept-all'],
  ])('is retained for %s, and belongs only to its pool', async (_name, items, button) => {
    const work = await openWorkStory({ members: ['ben'] });
    story = work;
    await story.admin('retention/get');
    await work.report(items.length);
    await work.answer('ben', button);
    for (const key of items) await story.move(key, ada.accountId, CLOSE);
    const pool = accepted(await story.admin('pools/list')).pools[0]?.id;
    await story.define('Order', [step(['cleo'])]);
    await story.start('Order');
    const to = story.sandbox.clock.now();

    await pass(31);

    for (const scope of [{ subject: 'SHOP-3' }, { pool, to }])
      expect(await messagesIn(scope)).toMatchObject([{ recipient: 'Ben Castle', delivery: 'Sent by direct message' }]);
  });

  it.each([0, 31])('names a former user if the account is closed %i days after the approval', async (days) => {
    await define();
    await story.start('Order');
    await story.decide('ben', 'approve');
    await pass(days);

    story.sandbox.closeAccount(ben.accountId);
    await pass(8);

    expect(
      (await messagesIn({ subject: 'SHOP-1' })).filter(({ recipient }) => recipient !== 'Ada Brook'),
    ).toMatchObject([{ recipient: 'Former user', delivery: 'Sent by direct message' }]);
    expect(JSON.stringify(story.stored('audit'))).not.toContain(ben.accountId);
  });
});

describe('the approved values', () => {
  it.each([
    ['a detail', { details: [AMOUNT] }],
    ['watched content', { changes: { onChange: 'tell', parts: [AMOUNT] } }],
  ])('show %s as it was at closing, in every format', async (_name, terms) => {
    await define(terms);
    await edit({ [AMOUNT]: 500, summary: 'Laptop' });
    await story.start('Order');
    await edit({ [AMOUNT]: 700 });
    accepted(await story.decide('ben', 'approve'));
    await edit({ [AMOUNT]: 50_000, summary: 'Car' });

    for (const format of ['csv', 'html'] as const)
      expect((await exported(story, { format })).text).toContain('Summary: Laptop\nAmount: 700');
    expect(await approvedValues()).toEqual([expect.stringContaining('Summary: Laptop\nAmount: 700')]);
  });

  it('survive an edit made before the closing event is relayed', async () => {
    await define({ changes: { onChange: 'tell' } });
    await edit({ summary: 'Laptop' });
    const { id: approvalId } = await story.start('Order');
    story.sandbox.faults.add([{ at: 'queue:deliver:relay', kind: 'lost' }]);
    accepted(await story.onItem('approvals/decide', 'ben', { approvalId, decision: 'approve', requestId: 'decision' }));
    await edit({ summary: 'Car' });
    await story.settle(10);

    expect(await approvedValues()).toEqual([expect.stringContaining('Summary: Laptop')]);
  });

  it('consist of the version for a page, and are omitted after a rejection', async () => {
    await define();
    await story.start('Order');
    accepted(await story.decide('ben', 'reject', 'No'));
    await story.start('Order', { place: RETURN_POLICY });
    const { version } = story.sandbox.confluence.page(RETURN_POLICY.id) ?? {};
    await story.decide('ben', 'approve', { place: RETURN_POLICY });
    await story.editPage(RETURN_POLICY.id, ada.accountId, { text: 'Sixty days.' });

    expect(await approvedValues()).toEqual([expect.stringContaining(`Page version: ${version}`)]);
  });

  it('are hidden from an admin who can’t open the work item', async () => {
    await define();
    await edit({ summary: 'Laptop' });
    const { id: approvalId } = await story.start('Order');
    await story.decide('ben', 'approve');

    story.sandbox.jira.hideProject('SHOP', [ada.accountId]);

    const answers = [await entriesOf(story, {}), await story.admin('approvals/history', { approvalId })];
    expect(JSON.stringify(answers)).not.toMatch(/Laptop|SHOP-1/);
  });

  it('name a person until their account is closed', async () => {
    await define({ details: ['assignee'] });
    await story.assignItem('SHOP-1', ada.accountId, cleo.accountId);
    await story.start('Order');
    await story.decide('ben', 'approve');
    expect(await approvedValues()).toEqual([expect.stringContaining('Assignee: Cleo Dale')]);

    story.sandbox.closeAccount(cleo.accountId);
    await pass(8);

    expect(await approvedValues()).toEqual([expect.stringContaining('Assignee: Former user')]);
  });
});
