import { afterEach, describe, expect, it } from 'vitest';
import { CUSTOMER, withCustomer } from '../../../sandbox/world/service-desk';
import { defaultWorld } from '../../../sandbox/world/world';
import { ticketOf } from '../../support/audit-export';
import { defineLegal, importItems, watchHours } from '../../support/bulk-change';
import { fillStore } from '../../support/fill-store';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';
import { openWorkStory, type WorkSetup } from '../../support/work-story';

const at = (hour: number): number => Date.UTC(2026, 9, 12, hour);
const options = { startAt: at(10), env: { BATON_SITE_POINTS: '100' } };
const LEGAL = { labels: ['legal'] };
const LABELED = { op: 'is', fact: 'label', values: ['legal'] };
const [ada, dev] = [PEOPLE.ada.accountId, PEOPLE.dev.accountId];

let story: Story;
afterEach(() => story.sandbox.close());

const share = async () => accepted(await story.admin('health/figures')).share;
const statesOn = async (place = SHOP_1) => (await story.look(place)).approvals.map(({ state }) => state);

/** Stores that this hour's share, and its first 50 of each kind, are gone. */
async function spendShare(points = 100, usedUpUntil = 0): Promise<void> {
  const data = { v: 1, hour: at(10), points, starts: 50, routing: 50, usedUpUntil };
  const { kvs, world } = story.sandbox;
  const row = { entityName: 'lease', key: 'share', value: { version: 1_000, data } };
  await kvs.handle(world.site.installationId, '/api/v1/entity/set', row);
}

describe('automatic starts', () => {
  let definitionId: string;

  async function open(): Promise<void> {
    story = await openStory(options);
    definitionId = await defineLegal(story);
    story.sandbox.jira.setValidators({ project: 'SHOP', transition: '21' }, [
      { module: 'approval-gate', configuration: { definitionId } },
    ]);
    await story.settle(1);
  }

  async function withWaitingStart(): Promise<void> {
    await open();
    await spendShare();
    await story.editItem('SHOP-1', dev, LEGAL);
    await story.settle(1);
    expect(await statesOn()).toEqual([]);
  }

  it('are spread over hours, and are done by the time that Health names', async () => {
    await open();
    const hours = watchHours(story.sandbox);
    await importItems(story, 70, LEGAL);
    await story.settle(5);
    const { starts, doneBy = 0 } = (await share()) ?? {};
    expect(starts).toBe(70 - story.stored('approval').length);

    await story.sandbox.travel(doneBy - story.sandbox.clock.now());

    expect(story.stored('approval')).toHaveLength(70);
    expect(Math.max(...hours())).toBeLessThanOrEqual(100 + 50 * 14);
  });

  it('do not wait for the default share on a site with its own quota', async () => {
    story = await openStory({ startAt: at(10) });
    story.sandbox.quota.configure({ scope: 'tenant', limit: 200_000 });
    await defineLegal(story);
    await spendShare(40_000);

    await story.editItem('SHOP-1', dev, LEGAL);

    expect(await statesOn()).toEqual(['pending']);
  });

  it('keep the gate closed and show in the panel while they wait', async () => {
    await withWaitingStart();
    const panel = async () => JSON.stringify(await story.onItem('panel/watch', 'ben'));

    expect(await story.move('SHOP-1', dev, '21')).toContain('was not started');
    expect(await panel()).toContain('"isStartWaiting":true');
    await story.settle(60);
    expect(await statesOn()).toEqual(['pending']);
    expect(await panel()).not.toContain('isStartWaiting');
  });

  it('do not wait if an earlier approval would keep the gate open', async () => {
    await open();
    await story.start('Legal');
    await story.decide('ben', 'approve');
    await story.settle(20);
    await spendShare();

    await story.editItem('SHOP-1', dev, LEGAL);

    expect(await story.move('SHOP-1', dev, '21')).toContain('is still pending');
  });

  it('do not repeat an approval that a person requested in the meantime', async () => {
    await withWaitingStart();
    await story.start('Legal');
    await story.decide('ben', 'approve');

    await story.settle(70);

    expect(await statesOn()).toEqual(['approved']);
  });

  it('are dropped if the label is removed in the meantime', async () => {
    await withWaitingStart();
    await story.editItem('SHOP-1', dev, { labels: [] });

    await story.settle(80);

    expect([await statesOn(), await share()]).toEqual([[], undefined]);
  });

  it('go ahead for work that has or gets the highest priority', async () => {
    await withWaitingStart();
    await story.editItem('SHOP-1', dev, { priority: { name: 'Highest' } });
    await importItems(story, 1, { ...LEGAL, priority: { name: 'Highest' } });

    await story.settle(1);

    expect(story.stored('approval')).toHaveLength(2);
  });

  it('remember that an old page got its label', async () => {
    await open();
    await spendShare();
    await story.labelPage(RETURN_POLICY.id, ada, 'legal');
    expect(await statesOn(RETURN_POLICY)).toEqual([]);

    await story.settle(61);

    expect(await statesOn(RETURN_POLICY)).toEqual(['pending']);
  });

  it('remember an old page’s label although another one was set and removed', async () => {
    story = await openStory(options);
    await story.define('Legal', [step(['ben'])], { startWhen: { op: 'is', fact: 'label', values: ['legal', 'nda'] } });
    await spendShare();
    for (const label of ['legal', 'nda']) await story.labelPage(RETURN_POLICY.id, ada, label);
    await story.unlabelPage(RETURN_POLICY.id, ada, 'nda');

    await story.settle(61);

    expect(await statesOn(RETURN_POLICY)).toEqual(['pending']);
  });

  it('stay due when the definition’s condition is widened', async () => {
    await withWaitingStart();
    const startWhen = { op: 'any', of: [LABELED, { op: 'is', fact: 'project', values: ['SHOP'] }] };
    const definition = { name: 'Legal', steps: [step(['ben'])], startWhen };
    accepted(await story.admin('definitions/save', { id: definitionId, definition }));

    await story.settle(60);

    expect(await statesOn()).toEqual(['pending']);
  });

  it('stay due while the subject is hidden from Baton', async () => {
    await open();
    await spendShare();
    await story.labelPage(RETURN_POLICY.id, ada, 'legal');
    story.sandbox.confluence.restrict(RETURN_POLICY.id, { users: [ada] }, ada);
    await story.settle(3 * 60);
    expect([story.stored('approval'), await share()]).toEqual([[], undefined]);

    story.sandbox.confluence.restrict(RETURN_POLICY.id, undefined, ada);
    await story.settle(4 * 60);

    expect(await statesOn(RETURN_POLICY)).toEqual(['pending']);
  });

  it('let a customer’s request go ahead of a bulk change, and say in the portal that it waits', async () => {
    const env = { BATON_SITE_POINTS: '150' };
    story = await openStory({ startAt: at(10), env, world: withCustomer(defaultWorld) });
    await story.define('Legal', [step(['ben'])], { startWhen: LABELED, terms: { portal: true } });
    await importItems(story, 100, LEGAL);
    await story.settle(10);
    const { id, key } = story.sandbox.jira.raise('SHOP', { summary: 'An NDA', ...LEGAL }, CUSTOMER.accountId);
    const context = { accountType: 'customer', extension: { request: { key } } };
    const portal = () =>
      story.sandbox.invoke({
        module: 'portal-request',
        functionKey: 'portal/status',
        accountId: CUSTOMER.accountId,
        context,
      });
    await story.settle(1);
    expect(await portal()).toEqual({ ok: true, value: { approvals: [], isStartWaiting: true } });

    await story.settle(52);

    expect(await statesOn({ kind: 'work-item', id })).toEqual(['pending']);
    expect(await portal()).toEqual({ ok: true, value: { approvals: [{ name: 'Legal', state: 'pending' }] } });
    expect((await share())?.starts).toBeGreaterThan(25);
  });

  it('do not lose their hour to one failed read', async () => {
    await withWaitingStart();
    await importItems(story, 20, LEGAL);
    await story.sandbox.travel(at(11) - story.sandbox.clock.now() - 1);
    story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/issue/{id}', kind: 'server-error', times: 2 }]);

    await story.sandbox.travel(2_000);

    expect(await statesOn()).toEqual(['pending']);
  });

  it('wait while the quota is low, although the share has room', async () => {
    await open();
    await spendShare(0);
    story.sandbox.quota.leave(1_000);
    await story.admin('definitions/list');

    await story.editItem('SHOP-1', dev, LEGAL);

    expect(await statesOn()).toEqual([]);
  });
});

describe('new routing', () => {
  async function open(setup: WorkSetup = {}): Promise<void> {
    story = await openWorkStory({ options, pool: { capacity: 100 }, rule: { acceptMinutes: 480 }, ...setup });
    await spendShare();
  }
  const offered = (): number => story.stored('assignment').filter(({ value }) => value.state === 'offered').length;
  const stateOf = (id = '') => story.stored('assignment').find(({ key }) => key.endsWith(id))?.value.state;

  it('waits, and continues with the most urgent work', async () => {
    await open();
    await importItems(story, 12, { priority: { name: 'Low' } });
    const [high] = await importItems(story, 1, { priority: { name: 'High' } });
    await story.settle(1);
    expect(await share()).toMatchObject({ routing: 13, doneBy: at(13) });

    await story.settle(60);
    expect([stateOf(high), offered() <= 10]).toEqual(['offered', true]);
    await story.settle(60);
    expect(offered()).toBe(13);
  });

  it('goes ahead for work that has or gets the highest priority', async () => {
    await open();
    const [raised = ''] = await importItems(story, 2);
    await story.settle(1);
    await importItems(story, 1, { priority: { name: 'Highest' } });
    await story.editItem(raised, ada, { priority: { name: 'Highest' } });

    await story.settle(1);

    expect(offered()).toBe(2);
  });

  it('lets waiting starts go first in a new hour, even if their task is a little late', async () => {
    await open();
    await defineLegal(story);
    await importItems(story, 12);
    await story.editItem('SHOP-1', dev, LEGAL);

    await story.sandbox.travel(at(11) + 3_000 - story.sandbox.clock.now());
    expect([await statesOn(), offered()]).toEqual([['pending'], 0]);
    await story.settle(1);
    expect(offered()).toBeGreaterThan(0);
  });

  it('never holds back on-call work', async () => {
    await open({ rule: { strategy: 'on-call' } });
    await importItems(story, 1);

    await story.settle(1);

    expect(await share()).toMatchObject({ routing: 0 });
  });

  it('passes an offer on without waiting', async () => {
    const work = await openWorkStory({ options, rule: { acceptMinutes: 5 } });
    story = work;
    await work.report();
    await spendShare();

    await story.settle(7);

    expect(work.read('cleo')).toEqual([expect.stringContaining('[accept]')]);
  });

  it('leaves work with the person who was assigned in the meantime', async () => {
    await open();
    const [id = ''] = await importItems(story, 1);
    await story.settle(1);
    await story.assignItem(id, ada, dev);

    await story.settle(70);

    expect([offered(), story.sandbox.jira.workItem(id)?.assignee]).toEqual([0, dev]);
  });
});

describe('jobs', () => {
  it('turning routing on waits while 1,000 points are left', async () => {
    story = await openStory({ startAt: at(10) });
    await importItems(story, 5, { assignee: { accountId: dev } });
    const pool = accepted(await story.admin('pools/save', { pool: { name: 'All', lead: ada, people: [{ id: dev }] } }));
    story.sandbox.quota.leave(1_000);
    const rules = [{ name: 'Everything', pool: pool.id, strategy: 'round-robin' }];
    accepted(await story.admin('routing/save', { space: 'SHOP', version: 0, table: { rules } }));

    await story.settle(55);
    expect(story.stored('assignment')).toEqual([]);
    await story.settle(25);
    expect(story.stored('assignment').length).toBeGreaterThanOrEqual(5);
  });

  it('a search for lost events that takes several shares continues where it stopped', async () => {
    story = await openWorkStory({ options: { ...options, env: { BATON_SITE_POINTS: '200' } } });
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 10_000 }]);
    const before = story.stored('assignment').length;
    for (let n = 0; n < 9; n += 1) {
      await importItems(story, 50, { assignee: { accountId: dev } });
      await story.settle(3);
    }

    await story.settle(8 * 60);

    expect(story.stored('assignment')).toHaveLength(before + 450);
  }, 120_000);

  it('a search for lost starts waits if a page of results would exceed the share', async () => {
    story = await openStory({ ...options, env: { BATON_SITE_POINTS: '300' } });
    await defineLegal(story);
    await spendShare(240);

    await story.settle(55);

    const calls = story.sandbox.invocations().flatMap(({ restCalls }) => restCalls);
    expect(calls.filter(({ label }) => label.endsWith('/search/jql'))).toEqual([]);
  });

  it('a search for pages stops at the share, although the store refuses one of its steps', async () => {
    story = await openStory(options);
    const { confluence, faults } = story.sandbox;
    await story.settle(1);
    await defineLegal(story);
    faults.add([{ at: 'event:*', kind: 'lost', times: 10_000 }]);
    for (let n = 0; n < 160; n += 1) {
      await story.sandbox.travel(100);
      const page = { spaceId: defaultWorld.spaces[0]?.id ?? '', title: `Terms ${n}`, text: 'Draft', by: dev };
      await story.labelPage(confluence.create(page), dev, 'legal');
    }
    const { take } = faults;
    let searches = 0;
    faults.take = (call, kinds) => {
      if (/^confluence:.*search/.test(call) && ++searches === 2)
        faults.add([{ at: 'kvs:*', kind: 'rate-limited', retryAfterSeconds: 30, times: 10_000 }]);
      return take(call, kinds);
    };

    for (let second = 0; second < 7_200 && searches < 2; second += 1) await story.sandbox.travel(1_000);
    faults.clear();
    await story.settle(10);

    expect(searches).toBe(3);
    expect((await share())?.jobsWaitUntil).toBeGreaterThan(story.sandbox.clock.now());
  });

  it('a backfill waits before a pass that costs points, and then finishes', async () => {
    story = await openStory(options);
    await story.start('Release approval');
    await spendShare(0, at(12));
    const row = { entityName: 'lease', key: 'approval-backfill' };
    await fillStore(story.sandbox, [{ ...row, value: { version: 1_000, data: { v: 1, done: {}, nextAt: 0 } } }]);
    const done = () => Object.keys(Object(story.stored('lease').find(({ key }) => key === row.key)?.value.data).done);

    await story.settle(115);
    expect(done()).toContain('lists-by-space-id');
    expect(done()).not.toContain('page-state');
    await story.settle(30);
    expect(done()).toContain('page-state');
  });

  it('a comparison says until when it waits, and then finishes', async () => {
    story = await openWorkStory({ options });
    await spendShare();

    expect(accepted(await story.admin('reconciliation/start')).check).toMatchObject({ waitsUntil: at(11) });
    await story.settle(80);
    expect(accepted(await story.admin('reconciliation/get')).check).toMatchObject({ state: 'done' });
  });

  it('a replacement says when it will be done, and then finishes', async () => {
    story = await openStory(options);
    await defineLegal(story);
    const places = [{ kind: 'approval', id: (await story.start('Legal')).id }];
    const person = PEOPLE.ben.accountId;
    const status = async () => accepted(await story.admin('replacement/status', { person }));
    await spendShare();

    accepted(
      await story.admin('replacement/start', { person, to: dev, reason: 'Left', requestId: 'replace-1', places }),
    );

    await story.settle(1);
    expect(await status()).toMatchObject({ handled: 0, waitsUntil: at(11), doneBy: at(12) });
    await story.settle(60);
    expect(await status()).toMatchObject({ state: 'done', replaced: 1 });
  });

  it('a replacement finishes after waiting for more than a day', async () => {
    story = await openStory(options);
    await defineLegal(story);
    const places = [{ kind: 'approval', id: (await story.start('Legal')).id }];
    const person = PEOPLE.ben.accountId;
    await spendShare(0, at(40));
    accepted(
      await story.admin('replacement/start', { person, to: dev, reason: 'Left', requestId: 'replace-1', places }),
    );

    await story.hours(29);
    await story.settle(2 * 60);

    expect(accepted(await story.admin('replacement/status', { person }))).toMatchObject({ state: 'done', replaced: 1 });
  }, 60_000);

  it('a batch finishes after waiting for more than a day', async () => {
    story = await openStory(options);
    const ids = await importItems(story, 1);
    await story.settle(1);
    const pool = accepted(await story.admin('pools/save', { pool: { name: 'All', lead: ada, people: [{ id: dev }] } }));
    const rules = [{ name: 'Everything', pool: pool.id, strategy: 'round-robin' }];
    accepted(await story.admin('routing/save', { space: 'SHOP', version: 0, table: { rules } }));
    await spendShare(0, at(40));
    accepted(await story.admin('unrouted/start', { space: 'SHOP', ids }));
    const isRouted = () => story.stored('assignment').some(({ key }) => key === `asg-${ids[0]}`);

    await story.hours(29);
    expect(isRouted()).toBe(false);
    await story.settle(3 * 60);
    expect(isRouted()).toBe(true);
  }, 60_000);

  it('an audit export waits halfway, and continues in the next hour', async () => {
    story = await openStory({ startAt: at(10) });
    await defineLegal(story);
    await importItems(story, 160, LEGAL);
    await story.settle(5);
    const first = accepted(await story.admin('audit/export', { format: 'json' }));
    await spendShare(40_000);

    const waiting = accepted(await story.admin('audit/export-more', ticketOf(first)));
    expect(waiting).toMatchObject({ text: '', waitsUntil: at(11) });
    await story.settle(55);
    expect(accepted(await story.admin('audit/export-more', ticketOf(waiting))).text).not.toBe('');
  });

  it('exports use up the share', async () => {
    story = await openStory(options);
    await story.start('Release approval');
    await spendShare(89);

    accepted(await story.own('all/approvals', 'ada', { isExport: true }));

    expect(await share()).toMatchObject({ jobsWaitUntil: at(11) });
    const refusal = { error: expect.stringContaining('when the next hour begins') };
    expect(await story.own('all/approvals', 'ada', { isExport: true })).toMatchObject(refusal);
    expect(await story.inSpace('space-approvals', 'space/approvals', 'ada', { isExport: true })).toMatchObject(refusal);
    expect(await story.admin('audit/export', { format: 'csv' })).toMatchObject(refusal);
  });
});
