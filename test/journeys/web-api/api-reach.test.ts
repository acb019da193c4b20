import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { restore } from '../../stored/fixtures';
import { type ApiClient, openApi } from '../../support/api-client';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_2, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const [ADA, BEN, CLEO, DEV] = [ada.accountId, ben.accountId, cleo.accountId, dev.accountId];
const SHOP_1 = { kind: 'work-item', key: 'SHOP-1' };

let story: Story;
let api: ApiClient;
beforeEach(async () => {
  story = await openStory();
  api = await openApi(story);
});
afterEach(() => story.sandbox.close());

/** Starts an approval a minute after the one before, and returns its ID. */
async function start(definition: string, subject: object = SHOP_1, requester = ADA): Promise<string> {
  story.sandbox.clock.advance(60_000);
  const { approval } = await api.post('/v1/approvals', { definition, subject, requester });
  await story.sandbox.drain();
  return approval.approval;
}

const listed = async (query: string): Promise<readonly string[]> =>
  (await api.get(`/v1/approvals?${query}`)).approvals.map(({ approval }) => approval);

const hideShop1FromAda = (): Promise<unknown> =>
  Promise.resolve(story.sandbox.jira.restrict('SHOP-1', { users: [BEN, CLEO, APP_ACCOUNT.accountId] }, ADA));

it('lets a token that may read and write neither list, manage, nor read comments', async () => {
  await story.define('Review', [step(['ben'])]);
  const id = await start('Review');
  await story.decide('ben', 'reject', 'Too risky');
  const client = await openApi(story, { name: 'Narrow', scopes: ['approvals:read', 'approvals:write'] });

  expect((await client.get('/v1/approvals?state=closed')).outcome).toBe('403 missing-scope');
  expect((await client.get('/v1/approvals')).outcome).toBe('400 invalid');
  for (const path of ['direct-requests', ...['remind', 'reassign', 'restart'].map((it) => `approvals/${id}/${it}`)])
    expect((await client.post(`/v1/${path}`)).outcome).toBe('403 missing-scope');
  const reads = [await client.get(`/v1/approvals/${id}`), await client.get('/v1/approvals?workItem=SHOP-1')];
  for (const read of reads) expect(JSON.stringify(read)).toContain('"commented":true');
  expect(JSON.stringify(reads)).not.toContain('Too risky');
});

describe('reading', () => {
  it('returns the rejection reason in every read, but never stores it in a write’s response', async () => {
    await story.define('Review', [step(['ben']), step(['cleo'], { name: 'Second' })]);
    const id = await start('Review');
    await story.decide('ben', 'approve', 'Fine by me');
    expect(JSON.stringify(await api.post(`/v1/approvals/${id}/remind`))).not.toContain('Fine by me');
    await story.decide('cleo', 'reject', 'Too risky');

    const rejected = { state: 'rejected', closedBecause: 'quorum', approvers: [{ id: CLEO, comment: 'Too risky' }] };
    expect((await api.get(`/v1/approvals/${id}`)).approval.steps[1]).toMatchObject(rejected);
    for (const query of ['workItem=SHOP-1', 'state=closed'])
      expect((await api.get(`/v1/approvals?${query}`)).approvals[0]?.steps[1]).toMatchObject(rejected);
  });

  it('returns a vote’s count, and its winner only once it is closed', async () => {
    await story.define('Date', [
      step(['ben', 'cleo'], { vote: { options: [{ name: 'Monday' }, { name: 'Friday' }] } }),
    ]);
    const id = await start('Date');
    const read = async () => (await api.get(`/v1/approvals/${id}`)).approval.steps[0];

    await story.decide('ben', 'vote', { options: [1] });
    expect((await read())?.vote).toEqual({
      options: [
        { name: 'Monday', votes: 0, rejects: false },
        { name: 'Friday', votes: 1, rejects: false },
      ],
    });

    await story.decide('cleo', 'vote', { options: [1] });
    expect(await read()).toMatchObject({
      vote: { winner: 'Friday' },
      approvers: [{ options: ['Friday'] }, { options: ['Friday'] }],
    });
  });

  it('lists every active definition once across pages, without naming its approvers', async () => {
    const scope = { type: 'chosen', projects: ['SHOP'], spaces: ['POL'] };
    for (let count = 0; count < 25; count += 1) await story.define(`Review ${count}`, [step(['ben'])], { scope });

    const first = await api.get('/v1/definitions');
    const second = await api.get(`/v1/definitions?cursor=${first.cursor}`);

    const all = [...first.definitions, ...second.definitions];
    const names = accepted(await story.admin('definitions/list')).map(({ name }) => name);
    expect(all.map(({ name }) => name).sort()).toEqual(names.sort());
    expect(second.cursor).toBeUndefined();
    expect(all).toContainEqual(expect.objectContaining({ name: 'Review 0', spaces: ['jira:SHOP', 'confluence:POL'] }));
    expect(JSON.stringify(all)).not.toContain(BEN);
  });

  it('says which transitions a definition takes', async () => {
    const finish = { to: 'Done', via: 'Finish' };
    const onApproved = [
      { type: 'add-label', label: 'bought' },
      { type: 'transition', ...finish },
    ];
    const id = await story.define('Order', [step(['ben'])], { terms: { onApproved } });

    const { definitions } = await api.get('/v1/definitions');

    expect(definitions.find((each) => each.id === id).moves).toEqual({ onApproved: [finish], onRejected: [] });
  });
});

describe('listing across subjects', () => {
  let [late, page, done] = ['', '', ''];
  beforeEach(async () => {
    await story.define('Quick', [step(['ben'], { deadline: { dueInMinutes: 10, onExpiry: 'wait' } })]);
    await story.define('Review', [step(['cleo'])]);
    late = await start('Quick');
    page = await start('Review', RETURN_POLICY, BEN);
    done = await start('Review', { kind: 'work-item', key: 'SHOP-2' });
    await story.decide('cleo', 'approve', { place: SHOP_2 });
    await story.settle(20);
  });

  it('applies each filter', async () => {
    const { startedAt } = (await api.get(`/v1/approvals/${page}`)).approval;
    const expected = {
      '': [late, page],
      'order=newest': [page, late],
      'state=overdue&space=jira:shop': [late],
      'state=closed': [done],
      'space=confluence:POL': [page],
      'definition=review&step=0': [page],
      'definition=def-direct': [],
      [`approver=${ben.slack}`]: [late],
      [`requester=${BEN}`]: [page],
      'q=checkout%20release': [late],
      [`since=${startedAt}`]: [page],
      [`before=${startedAt}`]: [late],
    };
    for (const [query, ids] of Object.entries(expected)) expect(await listed(query), query).toEqual(ids);
  });

  it('continues with a cursor, but only in the same list', async () => {
    const { approvals, cursor } = await api.get('/v1/approvals?limit=1');
    const next = await api.get(`/v1/approvals?cursor=${cursor}`);

    expect([...approvals, ...next.approvals].map(({ approval }) => approval)).toEqual([late, page]);
    expect(next.cursor).toBeUndefined();
    expect((await api.get(`/v1/approvals?state=closed&cursor=${cursor}`)).error?.field).toBe('cursor');
  });

  it('omits what the token’s creator can’t open from both the results and the cursor', async () => {
    await hideShop1FromAda();

    expect(await listed('state=open')).toEqual([page]);
    expect((await api.get('/v1/approvals?order=newest&limit=1')).cursor).toBeUndefined();
    for (const [command, body] of Object.entries({
      remind: {},
      restart: {},
      reassign: { from: BEN, to: CLEO, reason: 'x' },
    }))
      expect((await api.post(`/v1/approvals/${late}/${command}`, body)).outcome).toBe('404 no-approval');
  });

  it('says that the list is incomplete if Baton can’t check access, but not for a hidden subject', async () => {
    story.sandbox.jira.letAppBrowseUsers(false);
    const unchecked = await api.get('/v1/approvals');
    story.sandbox.jira.letAppBrowseUsers(true);
    await hideShop1FromAda();

    expect(unchecked).toMatchObject({ approvals: [{ approval: page }], incomplete: true });
    expect(await api.get('/v1/approvals')).not.toHaveProperty('incomplete');
  });

  it('names the invalid filter', async () => {
    const wrong = ['state=late', 'space=SHOP', 'definition=None', 'step=0', 'limit=26', 'since=2027-01-04', 'cursor=x'];
    for (const query of [...wrong, 'approver=no.one@example.com'])
      expect((await api.get(`/v1/approvals?${query}`)).error?.field).toBe(query.split('=')[0]);
  });
});

describe('direct requests', () => {
  const request = { subject: SHOP_1, approvers: [ben.slack, CLEO], mustApprove: 'anyone', note: 'Before Friday' };
  const turn = async (isOn: boolean) => accepted(await story.admin('direct/save', { isOn }));

  it('asks each person once, and accepts an approval from any of them', async () => {
    await turn(true);
    const { approval } = await api.post('/v1/direct-requests', request, 'k');
    expect(await api.post('/v1/direct-requests', request, 'k')).toMatchObject({ repeated: true, approval });
    await story.sandbox.drain();

    expect(approval).toMatchObject({ definition: { id: 'def-direct' }, requester: ADA });
    expect(story.requests('ben')).toHaveLength(1);
    expect(accepted(await story.decide('cleo', 'approve'))).toMatchObject({ state: 'approved' });
  });

  it('gives a script’s restart no new due date', async () => {
    await turn(true);
    const { approval } = await api.post('/v1/direct-requests', { ...request, dueOn: '2026-10-13' });
    story.sandbox.clock.advance(3 * 86_400_000);
    await api.post(`/v1/approvals/${approval.approval}/restart`, {});
    await story.sandbox.drain();

    expect((await story.panel()).approvals.map(({ dueOn }) => dueOn)).toEqual([undefined, '2026-10-13']);
  });

  it('explains invalid input, and refuses direct requests while they are turned off', async () => {
    await turn(true);
    const wrong = [{ approvers: [] }, { approvers: [ADA] }, { dueOn: '2001-01-01' }, { timeZone: 'Mars/Base' }];
    for (const change of wrong) {
      const { error } = await api.post('/v1/direct-requests', { ...request, ...change });
      expect([error?.field]).toEqual(Object.keys(change));
    }

    await turn(false);
    expect((await api.post('/v1/direct-requests', request)).outcome).toBe('409 direct-off');
  });
});

describe('commands', () => {
  let id = '';
  const send = (command: string, body?: object, key?: string) => api.post(`/v1/approvals/${id}/${command}`, body, key);
  beforeEach(async () => {
    const second = step(['ben', 'cleo'], { name: 'Legal', together: true, exclude: ['requester'] });
    await story.define('Both', [step(['ben']), second]);
    id = await start('Both');
  });

  /** Loses the stored answer, as a crash just before the reply does. */
  async function withoutStoredAnswer(command: string, body?: object) {
    const before = new Set(story.stored('request').map(({ key }) => key));
    const first = await send(command, body, 'k');
    const row = story.stored('request').find(({ key }) => !before.has(key));
    const value = { ...row?.value, data: { ...Object(row?.value.data), reply: undefined } };
    await restore(story.sandbox, [{ entity: 'request', key: row?.key, value }]);
    return [first, await send(command, body, 'k')] as const;
  }

  it('reminds every open step once an hour, even if the request is retried', async () => {
    const answers = await withoutStoredAnswer('remind');
    await story.sandbox.drain();

    expect(answers.map(({ reminded }) => reminded)).toEqual([
      [0, 1],
      [0, 1],
    ]);
    const reminders = story.audited().filter((entry) => JSON.stringify(entry).includes('step.reminded'));
    expect(reminders.map((entry) => JSON.stringify(entry).includes('"name":"CI"'))).toEqual([true, true]);
    expect((await send('remind')).outcome).toBe('409 reminded-recently');
    await story.settle(61);
    expect((await send('remind', { step: 1 })).reminded).toEqual([1]);
    await send('cancel');
    expect((await send('remind')).outcome).toBe('409 approval-closed');
  });

  it('reassigns one seat, even if the request is retried', async () => {
    const answers = await withoutStoredAnswer('reassign', { from: cleo.slack, to: DEV, reason: 'On leave' });
    await story.sandbox.drain();

    expect(answers.map(({ approval }) => approval.waitingFor)).toEqual([
      [BEN, DEV],
      [BEN, DEV],
    ]);
    expect(story.mailsTo('dev')).toHaveLength(1);
  });

  it('refuses a reassignment if it is ambiguous or the new approver wouldn’t be able to decide', async () => {
    const outcomeOf = async (change: object) =>
      (await send('reassign', { from: CLEO, to: DEV, reason: 'On leave', ...change })).outcome;

    expect(await outcomeOf({ from: BEN })).toBe('400 ambiguous');
    expect(await outcomeOf({ from: ADA })).toBe('409 not-an-approver');
    expect(await outcomeOf({ to: BEN })).toBe('409 already-asked');
    expect(await outcomeOf({ to: ADA })).toBe('409 person-excluded');
    expect(await outcomeOf({ to: 'stranger@example.com' })).toBe('400 person-unknown');
    expect(await outcomeOf({ reason: ' ' })).toBe('400 invalid');
    await story.sandbox.jira.restrict('SHOP-1', { users: [ADA, BEN, CLEO, APP_ACCOUNT.accountId] }, ADA);
    expect(await outcomeOf({})).toBe('409 person-without-access');
    story.sandbox.jira.setActive(DEV, false);
    expect(await outcomeOf({})).toBe('409 person-inactive');
    expect(await outcomeOf({ from: BEN, to: CLEO, step: 0 })).toBe('200');
  });

  it('finds and fills a deactivated approver’s vacant seat', async () => {
    await story.define('Solo', [step(['cleo'])]);
    story.sandbox.jira.setActive(CLEO, false);
    id = await start('Solo');
    await story.hours(25);
    const { approvals } = await api.get('/v1/approvals?state=stuck&definition=Solo');
    expect(approvals).toMatchObject([{ approval: id, steps: [{ vacated: [CLEO] }] }]);

    const { approval } = await send('reassign', { from: CLEO, to: DEV, reason: 'Has left' });

    expect(approval.waitingFor).toEqual([DEV]);
    expect(approval.steps[0]?.deadlock).toBeUndefined();
  });

  it('restarts once, whether the request is retried or sent again', async () => {
    const [first, retried] = await withoutStoredAnswer('restart');
    await story.sandbox.drain();

    expect(first.approval).toMatchObject({ follows: id, state: 'pending' });
    expect(retried.approval.approval).toBe(first.approval.approval);
    expect((await send('restart')).outcome).toBe('409 already-restarted');
    expect(await listed('state=open')).toEqual([first.approval.approval]);
    const starts = story.audited().filter((entry) => JSON.stringify(entry).includes('approval.started'));
    expect(starts.map((entry) => JSON.stringify(entry).includes('"name":"CI"'))).toEqual([true, true]);
  });
});
