import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { type ApiClient, openApi } from '../../support/api-client';
import { defineLegal, importItems } from '../../support/bulk-change';
import { openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

const [ada, ben, dev] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.dev.accountId];
const LEGAL = { op: 'is', fact: 'label', values: ['legal'] };

let story: Story;
let api: ApiClient;
beforeEach(async () => {
  story = await openStory({ startAt: Date.UTC(2026, 9, 12, 10) });
  api = await openApi(story);
});
afterEach(() => story.sandbox.close());

async function approve({ place = SHOP_1, changes = {}, more = {} } = {}): Promise<string> {
  const terms = { undoMinutes: 0, changes: { onChange: 'mark', ...changes } };
  const definitionId = await story.define('Payment', [step(['ben'])], { terms, ...more });
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: '21' }, [
    { module: 'approval-gate', configuration: { definitionId } },
  ]);
  const { id } = await story.start('Payment', { place });
  await story.decide('ben', 'approve', { place });
  await story.settle(2);
  return id;
}

/** From now on, this minute's events wait in the backlog. */
async function beginBulkChange(): Promise<void> {
  await defineLegal(story, ['cleo']);
  await importItems(story, 60, { labels: ['legal'] });
}

/** What each way of asking says about `holds`. */
async function holdsOf(approval: string): Promise<unknown[]> {
  const rule = async (inputs: Record<string, string>) =>
    (await story.sandbox.automate({ action: 'read-approval', inputs, accountId: ada })).output?.holds;
  return [
    (await api.get(`/v1/approvals/${approval}`)).approval.holds,
    (await api.get('/v1/approvals?workItem=SHOP-1')).approvals[0]?.holds,
    await rule({ approvalId: approval }),
    await rule({ workItemKey: 'SHOP-1' }),
  ];
}
const all = (holds: boolean) => Array.from({ length: 4 }, () => holds);
const loseEvents = () => story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 100 }]);

describe('an answer about one approval or subject', () => {
  it.each([
    ['waits behind a bulk change', beginBulkChange],
    ['is lost', loseEvents],
  ])('does not hold after an edit whose event %s', async (_, before) => {
    const id = await approve();
    expect(await holdsOf(id)).toEqual(all(true));
    await before();

    await story.editItem('SHOP-1', dev, { summary: 'Pay 50,000' });

    expect(await holdsOf(id)).toEqual(all(false));
  });

  it('records what it finds', async () => {
    const id = await approve();
    loseEvents();
    await story.editItem('SHOP-1', dev, { summary: 'Pay 50,000' });

    await api.get(`/v1/approvals/${id}`);
    await story.settle(1);

    expect(await story.search('batonState = approved', ada)).toEqual([]);
  });

  it.each([
    [false, false],
    [true, true],
  ])('judges a lost minor edit of a page as its definition does: ignored %s', async (ignoreMinorEdits, holds) => {
    const id = await approve({ place: RETURN_POLICY, changes: { ignoreMinorEdits } });
    loseEvents();

    await story.editPage(RETURN_POLICY.id, ada, { text: 'No returns', minor: true });

    expect((await api.get(`/v1/approvals/${id}`)).approval).toMatchObject({ holds, outdated: !holds });
  });

  it('starts what waits for a page before it gives the verdict', async () => {
    const id = await approve({ place: RETURN_POLICY, more: { startWhen: LEGAL } });
    await beginBulkChange();

    await story.labelPage(RETURN_POLICY.id, ada, 'legal');

    expect((await api.get(`/v1/approvals/${id}`)).approval.verdict).toMatchObject({ state: 'pending', holds: false });
  });

  it('does not hold while the subject is hidden from Baton', async () => {
    const id = await approve();
    await holdsOf(id);

    story.sandbox.jira.restrict('SHOP-1', { users: [ada, ben] }, ada);

    const { output } = await story.sandbox.automate({
      action: 'read-approval',
      inputs: { approvalId: id },
      accountId: ada,
    });
    expect(output).toMatchObject({ holds: false, outdated: true });
    expect((await api.get(`/v1/approvals/${id}`)).approval).toMatchObject({ holds: false, verdict: { holds: false } });
  });

  it('needs no product call unless the stored verdict holds', async () => {
    const { id } = await story.start('Release approval');
    await api.get(`/v1/approvals/${id}`);

    expect((await measured(story.sandbox, () => api.get(`/v1/approvals/${id}`))).usage.points).toBe(0);
  });

  it.each([
    ['503 unavailable', () => story.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 100 }])],
    ['503 unavailable', () => story.sandbox.faults.add([{ at: 'jira:*', kind: 'rate-limited', times: 100 }])],
    ['503 paused', () => story.sandbox.quota.leave(0)],
  ])('is %s with Retry-After if Jira can’t be asked', async (outcome, stopJira) => {
    const approval = await approve();
    await holdsOf(approval);
    stopJira();

    const answers = [await api.get(`/v1/approvals/${approval}`), await api.get('/v1/approvals?workItem=SHOP-1')];

    expect(answers.map((each) => each.outcome)).toEqual([outcome, outcome]);
    const headers = { Authorization: `Bearer ${api.secret}` };
    const response = await story.sandbox.webTrigger(`${api.url}/v1/approvals/${approval}`, { method: 'GET', headers });
    expect(Number(response.headers.get('retry-after'))).toBeGreaterThan(0);
  });
});

it('tells a POST to wait as long as a GET while Jira is down', async () => {
  await approve();
  story.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 100 }]);
  const headers = { Authorization: `Bearer ${api.secret}`, 'Idempotency-Key': 'in-outage' };
  const body = JSON.stringify({ definition: 'Release approval', subject: { kind: 'work-item', key: 'SHOP-2' } });

  const responses = [
    await story.sandbox.webTrigger(`${api.url}/v1/approvals?workItem=SHOP-1`, { method: 'GET', headers }),
    await story.sandbox.webTrigger(`${api.url}/v1/approvals`, { method: 'POST', headers, body }),
  ];

  expect(responses.map((each) => `${each.status} ${each.headers.get('retry-after')}`)).toEqual(['503 30', '500 30']);
});

it('closes the gate for a start that waits behind a bulk change', async () => {
  await approve({ more: { startWhen: LEGAL } });
  await beginBulkChange();

  await story.labelItem('SHOP-1', dev, { add: 'legal' });

  expect(await story.move('SHOP-1', dev, '21')).toContain('is still pending');
});
