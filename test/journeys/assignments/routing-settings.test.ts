import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { accountId } from '../../../sandbox/world/world';
import type { BackTestView } from '../../../src/app/contract';
import type { RoutingWarning } from '../../../src/assignments/schema/table-schema';
import { type Checkout, openCheckout } from '../../support/checkout';
import { accepted, PEOPLE, RELEASES, TEAM } from '../../support/story';

const space = 'SHOP';
const ADA = accountId('ada');
const is = (fact: string, ...values: string[]): object => ({ op: 'is', fact, values });

let shop: Checkout;
beforeEach(async () => {
  shop = await openCheckout();
});
afterEach(() => shop.sandbox.close());

const tableOf = (...rules: object[]): object => ({
  rules: rules.map((rule) => ({ name: 'Rule', pool: shop.pool, strategy: 'round-robin', ...rule })),
});

async function addPool(member: string): Promise<string> {
  return accepted(
    await shop.admin('pools/save', { pool: { name: 'Triage', lead: ADA, people: [{ id: accountId(member) }] } }),
  ).id;
}

describe('a space’s rules', () => {
  it('are accessible only to that space’s admins', async () => {
    const input = { space, version: 1, table: tableOf({}), isOn: true };
    const refusal = { error: expect.stringContaining('Only an admin') };
    for (const name of [
      'routing/get',
      'routing/versions',
      'routing/counts',
      'routing/check',
      'routing/save',
      'routing/switch',
      'routing/preview-switch',
      'routing/test',
    ] as const) {
      expect(await shop.call('sam', name, input), name).toMatchObject(refusal);
      expect(await shop.call('priya', name, { ...input, space: 'WARE' }), name).toMatchObject(refusal);
      expect(await shop.call('priya', name, input), name).toMatchObject({ ok: true });
    }
    expect(await shop.call('priya', 'routing/spaces')).toMatchObject({ ok: false });
  });

  it('can be edited with pickers by a person who is not a Jira admin', async () => {
    expect(accepted(await shop.call('priya', 'choices/groups', { query: 'fin' }))).toMatchObject([{ name: 'finance' }]);
    expect(accepted(await shop.call('priya', 'choices/fields'))).toContainEqual(
      expect.objectContaining({ id: 'components' }),
    );
  });

  it('keep every version, and refuse a save that would overwrite a newer one', async () => {
    const [status] = accepted(await shop.admin('routing/get', { space })).statuses;
    const table = { ...tableOf({}), statusMap: { [status?.id ?? '']: 'blocked' } };
    accepted(await shop.call('priya', 'routing/save', { space, version: 1, table }));
    expect(await shop.admin('routing/save', { space, version: 1, table })).toMatchObject({
      field: 'version',
      error: expect.stringContaining('Priya Nair saved'),
    });
    expect(accepted(await shop.admin('routing/versions', { space }))).toMatchObject([
      { version: 2, savedBy: accountId('priya') },
      { version: 1, savedBy: ADA },
    ]);
    expect(accepted(await shop.admin('routing/get', { space })).table).toMatchObject(table);
    expect(accepted(await shop.admin('routing/get', { space, version: 1 })).table.rules).toHaveLength(2);
  });

  it('keep their options in every version', async () => {
    const options = { waitSeconds: 30, handsOver: true, keepsCapacity: true, startMinutes: 90 };
    accepted(await shop.admin('routing/save', { space, version: 1, table: tableOf(options) }));
    accepted(await shop.admin('routing/save', { space, version: 2, table: tableOf({}) }));

    expect(accepted(await shop.admin('routing/get', { space, version: 2 })).table.rules).toMatchObject([options]);
  });

  it('withdraw open offers when turned off, and stay off after a save', async () => {
    const load = async (): Promise<number> => {
      await shop.settle(1);
      return accepted(await shop.admin('pools/get', { id: shop.pool })).members.reduce(
        (sum, { open }) => sum + open,
        0,
      );
    };
    await shop.createItem(ADA, { summary: 'New banner' });
    expect(await load()).toBe(1);
    await shop.admin('routing/switch', { space, isOn: false });
    expect(await load()).toBe(0);
    await shop.admin('routing/save', { space, version: 1, table: tableOf({}) });
    expect(accepted(await shop.admin('routing/spaces'))).toMatchObject([{ key: space, version: 2, isOn: false }]);
  });

  it('can be turned off after Baton has lost access', async () => {
    shop.sandbox.jira.hideProject(space, [APP_ACCOUNT.accountId]);
    expect(await shop.admin('routing/save', { space, version: 1, table: tableOf({}) })).toMatchObject({
      error: expect.stringContaining('Browse projects'),
    });
    expect(accepted(await shop.admin('routing/switch', { space, isOn: false })).isOn).toBe(false);
  });

  it('can be saved with 200 rules, close to the size limit', async () => {
    const rules = Array.from({ length: 199 }, (_, n) => ({
      when: is('label', ...Array.from({ length: 50 }, (__, m) => `label${n}-${m}`)),
    }));
    const saved = accepted(await shop.admin('routing/save', { space, version: 1, table: tableOf(...rules, {}) }));
    expect(JSON.stringify(saved.table).length).toBeGreaterThan(180 * 1_024);
    expect(saved.warnings).toEqual([]);
  });
});

describe('warnings', () => {
  const warningsOf = async (...rules: object[]): Promise<readonly RoutingWarning[]> =>
    accepted(await shop.admin('routing/save', { space, version: 1, table: tableOf(...rules) })).warnings;
  const warning = (field: string, text: string): object => ({ field, text: expect.stringContaining(text) });

  it('are absent for the sandbox’s own rules', async () => {
    const { table } = accepted(await shop.admin('routing/get', { space }));
    expect(accepted(await shop.admin('routing/check', { space, table }))).toEqual({ faults: [], warnings: [] });
  });

  it('name missing permissions of Baton and of members', async () => {
    shop.sandbox.jira.deny(space, 'ASSIGN_ISSUES', [APP_ACCOUNT.accountId]);
    shop.sandbox.jira.deny(space, 'ASSIGNABLE_USER', [accountId('tom')]);
    expect(await warningsOf({ when: is('type', 'Bug') }, {})).toEqual([
      warning('space', '“Assign issues”'),
      warning('rules[0].pool', 'Tom Okafor can’t be assigned'),
    ]);
  });

  it.each([
    [false, [warning('space', 'default assignee')]],
    [true, []],
  ])('mention a default assignee unless the rules take work back (takesBack: %s)', async (takesBack, warnings) => {
    shop.sandbox.jira.setDefaultAssignee(space, ADA);
    expect(await warningsOf({ takesBack })).toEqual(warnings);
  });

  it('report a check that Jira did not respond to, but don’t block saving', async () => {
    shop.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/user/assignable/search', kind: 'rate-limited' }]);
    expect(await warningsOf({})).toEqual([warning('space', 'couldn’t finish its checks')]);
  });

  it('name unknown priorities, fields and skills', async () => {
    expect(
      await warningsOf(
        { when: is('priority', 'Urgent'), skills: ['cart', 'Finnish'] },
        { skills: ['French', 'German'], skillsFrom: 'field:customfield_1' },
      ),
    ).toEqual([
      warning('rules[0].when', 'priority “Urgent”'),
      warning('rules[1].skillsFrom', 'customfield_1'),
      warning('rules[0].skills', 'the skill “Finnish”'),
      warning('rules[1].skills', 'all of “French” and “German”'),
    ]);
  });

  it('name a pool that has neither Slack users nor a schedule', async () => {
    expect(await warningsOf({ pool: await addPool('dev'), strategy: 'on-call' })).toEqual([
      warning('rules[0].pool', 'any member of Triage in Slack'),
      warning('rules[0].strategy', 'no on-call schedule'),
    ]);
  });

  it('name the first gap in the schedule, in the reader’s time zone', async () => {
    accepted(await shop.own('quiet-hours/save', 'ada', { from: '03:00', to: '04:00', timeZone: 'Asia/Tokyo' }));
    const poolId = await addPool('ben');
    const layers = [{ people: [accountId('ben')], start: '2026-10-14', handOver: '09:00' }];
    accepted(await shop.admin('schedule/save', { poolId, rotation: { timeZone: 'UTC', layers } }));
    expect(await warningsOf({ pool: poolId, strategy: 'on-call' })).toEqual([
      warning('rules[0].strategy', 'to Oct 14, 2026, 6:00 PM GMT+9'),
    ]);
  });
});

describe('a back-test', () => {
  const test = async (by: string, ...rules: object[]): Promise<BackTestView> => {
    await shop.settle(1);
    return accepted(await shop.call(by, 'routing/test', { space, table: tableOf(...rules) }));
  };
  beforeEach(async () => {
    await shop.admin('routing/switch', { space, isOn: false });
  });

  it('routes work items using their original values, and lists those with no available assignee first', async () => {
    await shop.createItem(ADA, { summary: 'Wrong VAT', labels: ['finland'] });
    await shop.createItem(ADA, { summary: 'Checkout is down', priority: { name: 'Highest' } });
    await shop.editItem('SHOP-4', ADA, { priority: { name: 'Low' } });
    await shop.assignItem('SHOP-4', ADA, accountId('ben'));
    const view = await test(
      'priya',
      { when: is('label', 'finland'), skills: ['Finnish'] },
      { when: is('priority', 'Highest'), strategy: 'on-call' },
      {},
    );

    // SHOP-1 was created with an assignee, who keeps it.
    expect(view).toMatchObject({
      tested: 4,
      matches: [1, 1, 2],
      changes: [
        { key: 'SHOP-3', obstacle: expect.stringContaining('skills') },
        { key: 'SHOP-4', rule: 1, before: accountId('ben'), after: accountId('sam') },
        { key: 'SHOP-2' },
      ],
    });
    expect(view.people).toContainEqual({ id: accountId('ben'), before: 1, after: 0 });
  });

  it.each([
    [undefined, 0],
    [30, 1],
  ])(
    'accounts for edits during the rule’s wait (seconds: %s, matching work items: %i)',
    async (waitSeconds, urgent) => {
      await shop.createItem(ADA, { summary: 'Checkout is slow' });
      await shop.sandbox.travel(5_000);
      await shop.editItem('SHOP-3', ADA, { labels: ['incident'] });

      expect((await test('ada', { when: is('label', 'incident') }, { waitSeconds })).matches[0]).toBe(urgent);
    },
  );

  it('leaves work unassigned if a rule says "not yet"', async () => {
    await shop.createItem(ADA, { summary: 'New laptop', labels: ['triage'] });
    await shop.assignItem('SHOP-3', ADA, accountId('ben'));
    const view = await test('ada', { when: is('label', 'triage'), notYet: true, pool: undefined }, {});

    expect(view).toMatchObject({ matches: [1, 2], changes: [{ key: 'SHOP-2' }] });
    expect(view.people).toContainEqual({ id: accountId('ben'), before: 1, after: 0 });
  });

  it('leaves out work items that the viewer can’t open', async () => {
    shop.sandbox.jira.restrict('SHOP-2', { users: [ADA, APP_ACCOUNT.accountId] }, ADA);
    expect(await test('ada', {})).toMatchObject({ tested: 2, changes: [{ key: 'SHOP-2' }] });
    expect(await test('priya', {})).toMatchObject({ tested: 1, changes: [], matches: [1] });
  });

  it('reveals no absence to a space admin who may not see it, and says so', async () => {
    const pool = await addPool('ben');
    const present = await test('priya', { pool });
    const ben = { team: TEAM, channel: RELEASES, user: PEOPLE.ben.slack };
    await shop.sandbox.slack.command({ ...ben, command: '/baton', text: 'away for 14 days' });
    await shop.settle(1);
    await shop.createItem(ADA, { summary: 'Wrong VAT' });

    const [hidden, visible] = [await test('priya', { pool }), await test('ada', { pool })];

    expect(present.unknownAbsences).toContain('private');
    expect(hidden.changes).toContainEqual(expect.objectContaining({ key: 'SHOP-3', after: accountId('ben') }));
    expect(visible.changes).toContainEqual(expect.objectContaining({ key: 'SHOP-3', obstacle: expect.any(String) }));
    expect(visible.unknownAbsences).not.toContain('private');
  });

  it('covers the latest 200 work items, respects capacity, and changes nothing', async () => {
    for (let n = 0; n < 200; n += 1) shop.sandbox.jira.clone('SHOP-2', ADA);
    await shop.settle(1);
    const state = (): unknown => [
      ['assignment', 'worker', 'routing-table', 'audit', 'notification'].map(shop.stored),
      shop.sandbox.jira.workItem('SHOP-3'),
    ];
    const before = state();
    const { tested, people } = await test('ada', {});
    expect([tested, people.map(({ after }) => after)]).toEqual([200, [8, 8, 8, 8, 4]]);
    expect(state()).toEqual(before);
  });
});
