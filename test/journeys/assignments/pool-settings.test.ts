import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { routingWorld } from '../../../sandbox/world/checkout';
import { accountId, person } from '../../../sandbox/world/world';
import type { MemberView } from '../../../src/app/contract';
import { type Checkout, openCheckout } from '../../support/checkout';
import { confirming } from '../../support/confirming';
import { accepted, RELEASES, TEAM } from '../../support/story';

const MANAGERS = { id: routingWorld.groups[0]?.id ?? '', name: 'release-managers' };
const people = (...names: string[]): object[] => names.map((name) => ({ id: accountId(name) }));
const TRIAGE = { name: 'Triage', lead: accountId('ben'), people: people('cleo') };

let shop: Checkout;
beforeEach(async () => {
  shop = await openCheckout();
});
afterEach(() => shop.sandbox.close());

async function memberAs(viewer: string, name: string): Promise<MemberView | undefined> {
  const { members } = accepted(await shop.call(viewer, 'pools/get', { id: shop.pool }));
  return members.find(({ id }) => id === accountId(name));
}

describe('pool permissions', () => {
  it('lets only Jira admins create a pool', async () => {
    expect(await shop.call('ben', 'pools/save', { pool: TRIAGE })).toMatchObject({ ok: false });
    expect(await shop.admin('pools/save', { pool: TRIAGE })).toMatchObject({ ok: true });
  });

  it('lets a lead edit their own pool and no other', async () => {
    const { id, version } = accepted(await shop.admin('pools/save', { pool: TRIAGE }));
    const saved = await shop.call('ben', 'pools/save', { id, version, pool: { ...TRIAGE, capacity: 3 } });
    expect(accepted(saved).members).toMatchObject([{ capacity: 3 }]);
    expect(accepted(await shop.call('ben', 'pools/list')).pools).toMatchObject([{ name: 'Triage', mayEdit: true }]);
    expect(await shop.editPool({ lead: accountId('ben') }, 'ben')).toMatchObject({ ok: false });
    expect(await shop.call('ben', 'pools/get', { id: shop.pool, space: 'SHOP' })).toMatchObject({ ok: false });
  });

  it('refuses every change by a member', async () => {
    const input = { id: shop.pool, pool: TRIAGE, version: 1, person: accountId('tom'), backOn: null };
    for (const name of [
      'pools/save',
      'pools/check',
      'pools/archive',
      'pools/refresh',
      'pools/set-away',
      'pools/channels',
      'pools/workspaces',
    ] as const) {
      expect(await shop.call('sam', name, input), name).toMatchObject({
        error: expect.stringContaining('lead or a Jira admin'),
      });
    }
    expect(accepted(await shop.call('sam', 'pools/get', input)).draft).toBeUndefined();
  });

  it('shows a pool’s members to a space admin once that space’s rules use the pool', async () => {
    const { id } = accepted(await shop.admin('pools/save', { pool: TRIAGE }));
    const space = 'SHOP';
    const listed = accepted(await shop.call('priya', 'pools/list', { space })).pools[1];
    expect([listed?.id, listed?.maySee, listed?.firstMembers]).toEqual([id, false, undefined]);
    expect(await shop.call('priya', 'pools/get', { id, space })).toMatchObject({ ok: false });
    await shop.call('priya', 'routing/save', {
      space,
      version: 1,
      table: { rules: [{ name: 'All', pool: id, strategy: 'round-robin' }] },
    });
    expect(await shop.call('priya', 'pools/get', { id, space })).toMatchObject({ value: { mayEdit: false } });
  });

  it('lets a space admin list and read the pools that their rules use, but not swap their shifts', async () => {
    const { id } = accepted(await shop.admin('pools/save', { pool: TRIAGE }));
    accepted(await shop.admin('pools/save', { pool: { ...TRIAGE, name: 'Unused' } }));
    const table = { rules: [{ name: 'All', pool: id, strategy: 'round-robin' }] };
    accepted(await shop.call('priya', 'routing/save', { space: 'SHOP', version: 1, table }));
    const listedFor = async (who: 'priya' | 'sam', input: object): Promise<string[]> =>
      accepted(await shop.call(who, 'pools/list', input)).pools.map(({ name }) => name);

    expect(await listedFor('priya', { includesUsed: true })).toEqual(['Checkout', 'Triage']);
    expect(await listedFor('priya', {})).toEqual(['Checkout']);
    expect(await listedFor('sam', { includesUsed: true })).toEqual(['Checkout']);
    expect(await shop.call('priya', 'schedule/get', { poolId: id })).toMatchObject({ value: { mayEdit: false } });
    expect(await shop.call('sam', 'schedule/get', { poolId: id })).toMatchObject({ ok: false });
    expect(await shop.call('priya', 'schedule/request-swap', { poolId: id })).toMatchObject({
      error: expect.stringContaining('can swap its shifts'),
    });
  });
});

describe('the member list', () => {
  it('shows load, capacity and who is on call', async () => {
    await shop.createItem(accountId('ben'), {
      summary: 'Cart is empty',
      issuetype: { name: 'Bug' },
      priority: { name: 'High' },
    });
    await shop.settle(1);
    expect(await memberAs('tom', 'sam')).toMatchObject({ open: 1, capacity: 8, isOnCall: true });
    expect(await memberAs('tom', 'ines')).toMatchObject({ open: 0, capacity: 4, isOnCall: false });
  });

  it('notifies a member who was marked as away, and hides the reason from colleagues', async () => {
    const absence = { id: shop.pool, person: accountId('tom'), backOn: '2026-10-14' };
    accepted(await shop.call('ada', 'pools/set-away', absence));
    await shop.settle(1);
    expect(shop.slackOf('tom').filter((words) => /away/i.test(words))).toHaveLength(1);
    for (const viewer of ['ada', 'tom'])
      expect(await memberAs(viewer, 'tom')).toMatchObject({ status: 'away', backAt: Date.parse(absence.backOn) });
    const seen = await memberAs('sam', 'tom');
    expect([seen?.status, seen?.backAt]).toEqual(['not-available', undefined]);

    await shop.call('ada', 'pools/set-away', { ...absence, backOn: null });
    expect(await memberAs('sam', 'tom')).toMatchObject({ status: 'available' });
  });

  it('passes an open offer to the next person when its recipient is marked as away', async () => {
    await shop.createItem(accountId('ben'), {
      summary: 'Cart is empty',
      issuetype: { name: 'Bug' },
      priority: { name: 'High' },
    });
    await shop.settle(1);
    await shop.call('ada', 'pools/set-away', {
      id: shop.pool,
      person: accountId('sam'),
      backOn: '2026-10-13',
    });
    await shop.settle(1);
    expect([await memberAs('ada', 'sam'), await memberAs('ada', 'priya')]).toMatchObject([{ open: 0 }, { open: 1 }]);
  });

  it('refuses an absence in the past or for a person outside the pool', async () => {
    const absence = { id: shop.pool, person: accountId('ben'), backOn: '2026-10-13' };
    expect(await shop.call('ada', 'pools/set-away', absence)).toMatchObject({ field: 'person' });
    expect(
      await shop.call('ada', 'pools/set-away', { ...absence, person: accountId('tom'), backOn: '2026-10-11' }),
    ).toMatchObject({
      field: 'backOn',
    });
  });

  it('picks up group changes on refresh, without causing a conflict in an open editor', async () => {
    const cleo = { id: accountId('cleo'), skills: ['Finnish'], viaGroup: true };
    const { id, version, draft } = accepted(await shop.editPool({ people: [cleo], groups: [MANAGERS] }));
    shop.sandbox.jira.setMembers(MANAGERS.id, [accountId('ben')]);
    expect(accepted(await shop.call('ada', 'pools/refresh', { id }))).toMatchObject({
      members: people('ben'),
      skills: [],
    });
    expect(accepted(await shop.call('ada', 'pools/save', { id, version, pool: draft })).members).toMatchObject(
      people('ben'),
    );
  });
});

describe('saving a pool', () => {
  it.each([
    ['an unknown person', { people: people('cleo', 'ghost') }, 'people[1]'],
    ['an unknown lead', { lead: accountId('ghost') }, 'lead'],
    ['an empty pool', { people: [], groups: [{ id: 'deleted', name: 'old' }] }, 'people'],
    ['the name of another pool', { name: ' checkout' }, 'name'],
  ])('refuses %s', async (_, changes, field) => {
    const input = { pool: { ...TRIAGE, ...changes } };
    expect(accepted(await shop.admin('pools/check', input)).faults).toMatchObject([{ field }]);
    expect(await shop.admin('pools/save', input)).toMatchObject({ ok: false, field });
  });

  it('accepts 200 people from a group, and refuses one more', async () => {
    const crowd = Array.from({ length: 200 }, (_, n) => person(`p${n}`, `Person ${n}`));
    const groups = [{ ...MANAGERS, members: crowd.map((each) => each.accountId) }];
    await shop.sandbox.reset({
      world: {
        ...routingWorld,
        people: [...routingWorld.people, ...crowd],
        groups: [...groups, ...routingWorld.groups.slice(1)],
      },
    });
    const pool = { ...TRIAGE, groups: [MANAGERS] };
    expect(await shop.admin('pools/save', { pool })).toMatchObject({
      field: 'groups',
      error: expect.stringContaining('200'),
    });
    expect(accepted(await shop.admin('pools/save', { pool: { ...pool, people: [] } })).size).toBe(200);
  });

  it('warns about members who have no Slack user or lack permission in a space that uses the pool', async () => {
    shop.sandbox.jira.deny('SHOP', 'ASSIGNABLE_USER', [accountId('sam')]);
    expect(accepted(await shop.editPool({ people: people('sam', 'dev') })).warnings.map(({ text }) => text)).toEqual([
      expect.stringContaining('can’t reach Dev Ellis in Slack'),
      expect.stringContaining('Sam Reyes can’t be assigned in SHOP'),
    ]);
  });

  it('doesn’t ask for links to Slack while Baton’s access is revoked', async () => {
    shop.sandbox.slack.revoke(TEAM);
    await shop.settle(1);

    expect(accepted(await shop.editPool({})).warnings).toEqual([]);
  });

  it('refuses a conflicting save, and names the person who saved first', async () => {
    await shop.editPool({ lead: accountId('ben') });
    const late = await shop.call('ben', 'pools/save', { id: shop.pool, version: 1, pool: TRIAGE });
    expect(late).toMatchObject({ field: 'version', error: expect.stringContaining('Ada Brook saved') });
  });

  it('archives a pool only once no rule uses it', async () => {
    expect(await shop.admin('pools/archive', { id: shop.pool })).toMatchObject({
      error: expect.stringContaining('Rules in SHOP use Checkout'),
    });
    const { id } = accepted(await shop.admin('pools/save', { pool: TRIAGE }));
    await shop.admin('routing/save', {
      space: 'SHOP',
      version: 1,
      table: { rules: [{ name: 'All', pool: id, strategy: 'round-robin' }] },
    });
    accepted(await confirming((shown) => shop.admin('pools/archive', { id: shop.pool, ...shown })));
    expect(accepted(await shop.admin('pools/list')).pools).toMatchObject([{ name: 'Triage' }]);
  });

  it('lists each change in the audit log', async () => {
    await shop.editPool({ capacity: 5, people: people('sam', 'ben') });
    await shop.settle(1);
    const by = { by: accountId('ada'), at: expect.any(Number) };
    expect(accepted(await shop.admin('settings/history')).rows).toEqual(
      expect.arrayContaining([
        { ...by, what: 'Pool Checkout', after: 'created' },
        { ...by, what: 'Pool Checkout: capacity', before: '8', after: '5' },
        { ...by, what: 'Pool Checkout: member added', person: accountId('ben') },
        { ...by, what: 'Pool Checkout: member removed', person: accountId('tom') },
        { ...by, what: 'Pool Checkout: skills', person: accountId('sam'), before: 'Payments, Cart' },
        { ...by, what: 'Routing rules of SHOP', after: 'Version 1, 2 rules' },
      ]),
    );
  });
});

describe('a pool’s channel', () => {
  const channel = (id: string): object => ({ channel: { id, name: 'typed', workspace: TEAM } });

  it('stays unused until a Jira admin confirms it', async () => {
    await shop.editPool({ lead: accountId('ben') });
    expect(accepted(await shop.editPool(channel(RELEASES)))).toMatchObject({
      draft: { channel: { name: 'releases' } },
      warnings: [{ field: 'channel' }],
    });
    expect(accepted(await shop.admin('slack/channels-in-use'))).toMatchObject([{ id: RELEASES, isConfirmed: false }]);
    const input = { teamId: TEAM, channel: RELEASES };
    expect(await shop.call('ben', 'pools/confirm-channel', input)).toMatchObject({ ok: false });
    accepted(await shop.call('ada', 'pools/confirm-channel', input));
    expect(accepted(await shop.editPool({}, 'ben')).warnings).toEqual([]);
  });

  it('gets a warning once it is archived, which blocks no other change', async () => {
    await shop.editPool(channel(RELEASES));
    accepted(await shop.call('ada', 'pools/confirm-channel', { teamId: TEAM, channel: RELEASES }));
    const { draft: pool } = accepted(await shop.call('ada', 'pools/get', { id: shop.pool }));
    const check = async () => accepted(await shop.call('ada', 'pools/check', { id: shop.pool, pool }));
    expect(await check()).toEqual({ faults: [], warnings: [] });

    shop.sandbox.slack.archive({ team: TEAM, channel: RELEASES, archived: true });

    const text = expect.stringMatching(/^#releases .* is archived\. Restore the channel.* direct messages/);
    expect(await check()).toEqual({ faults: [], warnings: [{ field: 'channel', text }] });
    expect(await shop.editPool({ capacity: 3 })).toMatchObject({ ok: true });
  });

  it('can’t be an archived channel, or an unconfirmed one shared with other companies', async () => {
    for (const id of ['C0OLDNEWS', 'C0LAUNCH1'])
      expect(await shop.editPool(channel(id))).toMatchObject({ field: 'channel' });
  });

  it('can’t be a private channel if the lead chooses it', async () => {
    await shop.editPool({ lead: accountId('ben') });
    shop.sandbox.slack.invite({ team: TEAM, channel: 'C0BUDGET1', user: 'U0ADA0001' });
    const search = { teamId: TEAM, query: 'budget' };
    expect(accepted(await shop.call('ada', 'pools/channels', search)).channels).toHaveLength(1);
    expect(accepted(await shop.call('ben', 'pools/channels', search)).channels).toEqual([]);
    expect(await shop.editPool(channel('C0BUDGET1'), 'ben')).toMatchObject({ field: 'channel' });
  });
});
