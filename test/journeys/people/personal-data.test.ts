import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { openApi } from '../../support/api-client';
import { openCheckout } from '../../support/checkout';
import { forgetMember } from '../../support/fill-store';
import { account, berlin, OFFICE_HOURS, openHelpDesk } from '../../support/help-desk';
import { accepted, openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';
import { addWebhook, DEPLOYS } from '../../support/webhooks';

const { ada, ben, cleo } = PEOPLE;
let story: Story;

beforeEach(async () => {
  story = await openStory();
});
afterEach(() => story.sandbox.close());

const everything = () => story.sandbox.kvs.dump(story.sandbox.world.site.installationId);
const keysWith = (text: string) => everything().flatMap((row) => (JSON.stringify(row).includes(text) ? [row.key] : []));

async function days(count: number): Promise<void> {
  for (let day = 0; day < count; day += 1) {
    story.sandbox.clock.advance(24 * 3_600_000 - 600_000);
    await story.settle(10);
  }
}

describe('the personal data report', () => {
  it('lists each stored account, and nothing else, every seven days', async () => {
    await story.define('Sign-off', [step(['ben', 'cleo', 'dev'])]);
    await story.start('Sign-off');
    await story.press('ben', 'approve');
    const everyone = Object.values(PEOPLE).map(({ accountId }) => accountId);

    await days(7);
    expect(story.sandbox.personalDataReports().flat().toSorted()).toEqual(everyone);
    await days(1);
    expect(story.sandbox.personalDataReports()).toHaveLength(2);
  });

  it('is retried after the delay that Atlassian requests', async () => {
    story.sandbox.faults.add([{ at: 'privacy:report', kind: 'rate-limited', retryAfterSeconds: 800 }]);

    await days(1);
    expect(story.sandbox.personalDataReports()).toHaveLength(0);
    await story.settle(5);
    expect(story.sandbox.personalDataReports()).toHaveLength(1);
  });
});

describe('a closed account', () => {
  beforeEach(async () => {
    const csv = `accountId,slackUserId\n${ben.accountId},${ben.slack}`;
    accepted(await story.admin('people/import', { csv, apply: true }));
    await story.define('Sign-off', [step(['ben', 'cleo'])]);
    await story.start('Sign-off');
  });

  it('leaves neither its ID, its name, nor its Slack user in the store', async () => {
    await story.decide('ben', 'approve');
    await story.decide('cleo', 'approve');
    await story.settle();
    const messages = (await story.history()).filter(({ recipient }) => recipient === ben.accountId);
    const entries = story.stored('audit').length + messages.length;
    expect(keysWith(ben.slack)).toContain(`user:${TEAM}:${ben.slack}`);

    story.sandbox.closeAccount(ben.accountId);
    await days(5);

    expect(await story.admin('person/get', { accountId: ben.accountId })).toMatchObject({
      ok: false,
      error: expect.stringContaining('erased'),
    });
    expect([ben.accountId, ben.slack, 'Ben Castle'].flatMap(keysWith)).toEqual([]);
    expect(story.stored('audit')).toHaveLength(entries);
    expect(keysWith(cleo.accountId)).not.toEqual([]);
    expect(accepted(await story.admin('settings/history')).rows.flatMap(({ person }) => person ?? [])).toEqual([
      expect.stringMatching(/^former:/),
    ]);
  });

  it.each([
    ['is linked', 'ben', false],
    ['was linked', 'ben', true],
    ['is matched by email', 'cleo', false],
  ] as const)('leaves none of its IDs after clicks in Slack, if it %s', async (_how, who, isUnlinked) => {
    const { accountId: account, slack } = PEOPLE[who];
    await story.press('ben', 'approve');
    await story.press('cleo', 'approve');
    await story.settle();
    if (isUnlinked) accepted(await story.admin('people/remove', { accountId: account }));
    const ids = [account, slack, story.message(who).channel];
    expect(ids.filter((id) => keysWith(id).length === 0)).toEqual([]);

    story.sandbox.closeAccount(account);
    await days(5);

    expect(ids.flatMap(keysWith)).toEqual([]);
  });

  it('keeps its decision as "Former user" and gets no more notifications', async () => {
    await story.decide('ben', 'approve');
    story.sandbox.closeAccount(ben.accountId);
    await days(3);

    await story.press('cleo', 'approve');
    await story.settle();

    expect((await story.approval()).state).toBe('approved');
    expect(JSON.stringify(story.comments())).toContain('Former user');
    expect(JSON.stringify(story.message('cleo'))).toContain('Former user');
    expect((await story.history()).filter(({ recipient }) => recipient?.startsWith('former:'))).toEqual([]);
  });

  it('has its comments and reasons erased, while other people’s are kept', async () => {
    accepted(
      await story.act('ben', { type: 'add-approver', step: 0, who: PEOPLE.dev.accountId, reason: 'My surgery is due' }),
    );
    await story.decide('ben', 'approve', 'Fine, back after my surgery');
    await story.decide('cleo', 'approve', 'Checked the figures');

    story.sandbox.closeAccount(ben.accountId);
    await days(3);

    expect(keysWith('surgery')).toEqual([]);
    expect((await story.approval()).steps[0]?.approvers).toMatchObject([
      { decision: { kind: 'approve', comment: '[Erased with the account]' } },
      { decision: { comment: 'Checked the figures' } },
      { called: { reason: '[Erased with the account]' } },
    ]);
  });

  it('still counts toward the number of approvals that a step requires', async () => {
    story.sandbox.closeAccount(ben.accountId);
    await days(3);

    await story.press('cleo', 'approve');

    expect((await story.approval()).state).toBe('pending');
  });

  it('doesn’t break definitions and approvals that its owner created as an administrator', async () => {
    await openApi(story);
    story.sandbox.closeAccount(ada.accountId);
    await days(5);

    await story.press('ben', 'approve');
    await story.press('cleo', 'approve');
    await story.settle();

    expect((await story.approval('ben')).state).toBe('approved');
    expect(keysWith(ada.accountId)).toEqual([]);
  });
});

it.each([
  { closed: 'lea', isOld: false, isErased: true },
  { closed: 'lea', isOld: true, isErased: true },
  { closed: 'bert', isOld: false, isErased: false },
  { closed: 'ana', isOld: false, isErased: false },
])(
  'erases a reason carried through later reassignments only when its author’s account is closed: %o',
  async ({ closed, isOld, isErased }) => {
    await story.sandbox.close();
    const desk = await openHelpDesk();
    story = desk.story;
    await desk.rules([{ pool: await desk.pool() }]);
    const id = await desk.report();
    accepted(await desk.act(id, 'ana', { type: 'accept' }));
    const reason = 'Before my surgery, please';
    accepted(await desk.act(id, 'lea', { type: 'reassign', to: account('bert'), reason }));
    accepted(await desk.act(id, 'bert', { type: 'reassign', to: account('chloe') }));
    accepted(await desk.act(id, 'chloe', { type: 'accept' }));
    if (isOld) await forgetMember(story, 'audit', 'writtenBy');

    story.sandbox.closeAccount(account(closed));
    await days(3);

    expect(desk.audit(id).flatMap((event) => event.reason ?? [])).toEqual(
      Array(3).fill(isErased ? '[Erased with the account]' : reason),
    );
    expect(keysWith('surgery').length === 0).toBe(isErased);
  },
);

it('erases the reason for a declined offer with its author, and keeps those of others', async () => {
  await story.sandbox.close();
  const desk = await openHelpDesk({ agents: ['ana', 'bert'] });
  story = desk.story;
  await desk.rules([{ pool: await desk.pool() }]);
  const id = await desk.report();
  accepted(await desk.act(id, 'ana', { type: 'reassign', reason: 'Before my surgery, sorry' }));
  accepted(await desk.act(id, 'bert', { type: 'reassign', reason: 'This belongs to IT' }));

  story.sandbox.closeAccount(account('ana'));
  await days(3);

  expect(keysWith('surgery')).toEqual([]);
  expect((await desk.view(id))?.reasons?.map(({ text }) => text)).toEqual([
    '[Erased with the account]',
    'This belongs to IT',
  ]);
});

it('erases a person whose shift has ended, and a lead who had stand-ins', async () => {
  await story.sandbox.close();
  const desk = await openHelpDesk({ startAt: berlin(14, '16:50') });
  story = desk.story;
  const people = [{ id: account('ana'), hours: OFFICE_HOURS }, { id: account('bert') }];
  await desk.rules([{ pool: await desk.pool({ people, hours: undefined }) }]);
  const rule = { from: berlin(14, '16:00'), until: berlin(25, '12:00'), definitions: 'all', to: [account('eva')] };
  accepted(await desk.after(desk.call('lea', 'delegations/save', rule)));
  await desk.report();
  await story.hours(3);
  for (const member of ['endedShift', 'interrupted', 'standIns', 'standsInFor'])
    expect(keysWith(member)).not.toEqual([]);

  const closed = ['ana', 'lea', 'eva'].map(account);
  for (const id of closed) story.sandbox.closeAccount(id);
  await days(5);

  // A cache isn't erased, but expires.
  expect(closed.flatMap(keysWith)).toEqual(['assignable:SHOP']);
});

it('erases a pool member’s data and keeps routing to the other members', async () => {
  await story.sandbox.close();
  const shop = await openCheckout();
  story = shop;
  const sam = accountId('sam');
  const entitiesWith = (text: string) =>
    everything().flatMap((row) => (JSON.stringify(row).includes(text) ? (row.entity ?? []) : []));
  await shop.createItem(ada.accountId, {
    summary: 'Cart is down',
    issuetype: { name: 'Bug' },
    priority: { name: 'Highest' },
  });
  await shop.settle(1);
  expect(entitiesWith(sam)).toEqual(expect.arrayContaining(['assignment', 'pool', 'schedule', 'worker']));

  shop.sandbox.closeAccount(sam);
  await days(3);
  await shop.createItem(ada.accountId, { summary: 'Tidy the cart' });
  await shop.settle(1);

  expect(entitiesWith(sam)).toEqual([]);
  expect(shop.stored('assignment').at(-1)?.value).toMatchObject({
    state: 'offered',
    person: expect.stringMatching(/^712020:/),
  });
  expect(await shop.editPool({ name: 'Cart' })).toMatchObject({ ok: true });
});

it('revokes the Slack token on uninstall, even if Slack fails at first', async () => {
  const token = story.sandbox.world.workspaces[0]?.app.token;
  const init = { method: 'POST', headers: { authorization: `Bearer ${token}` } };
  const check = async () =>
    (await story.sandbox.slack.fetch(new Request('https://slack.com/api/auth.test', init))).json();
  expect(await check()).toMatchObject({ ok: true });
  story.sandbox.faults.add([{ at: 'slack:auth.revoke', kind: 'rate-limited', retryAfterSeconds: 1 }]);

  await story.sandbox.reinstall();

  expect(await check()).toMatchObject({ ok: false });
  expect(accepted(await story.admin('slack/get')).connections).toEqual([]);
});

it('erases a webhook’s secret on uninstall, because Forge keeps the store for a while', async () => {
  const calls = vi.spyOn(story.sandbox.kvs, 'handle').mock.calls;
  const lastStored = () =>
    calls
      .flatMap(([, path, body]) => (path.endsWith('/secret/set') ? [JSON.stringify(body)] : []))
      .findLast((body) => body.includes(DEPLOYS.id));
  const secret = await addWebhook(story);
  expect(lastStored()).toContain(secret);

  await story.sandbox.reinstall();

  expect(lastStored()).not.toContain(secret);
});
