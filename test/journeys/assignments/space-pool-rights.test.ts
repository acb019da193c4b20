import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { UserApi } from '../../../src/app/contract';
import { DAY_MS } from '../../../src/base/shared/durations';
import { API_SCOPES, openApi } from '../../support/api-client';
import { confirming } from '../../support/confirming';
import { SPACE_ADMINS } from '../../support/space-admins';
import { EVERYTHING, named, openSetupStory, SETUP, type SetupStory } from '../../support/space-pool';
import { utcDay } from '../../support/spread-team';
import { accepted, PEOPLE, type PersonName, RELEASES, TEAM } from '../../support/story';

const [ADA, BEN, CLEO, DEV] = Object.values(PEOPLE).map(({ accountId }) => accountId) as [
  string,
  string,
  string,
  string,
];

let story: SetupStory;
/** Ben has set up SHOP's pool, and leads it. Cleo is in both pools, and WARE uses the site's. */
let pools: { own: string; site: string };

const tableFor = (pool: string, more?: object): object => ({ rules: [{ ...EVERYTHING, pool, ...more }] });

beforeEach(async () => {
  story = await openSetupStory();
  const site = accepted(
    await story.admin('pools/save', { pool: { name: 'Support', lead: ADA, people: named('cleo') } }),
  ).id;
  accepted(await story.admin('routing/save', { space: 'WARE', version: 0, table: tableFor(site) }));
  pools = { site, own: await story.setUp() };
});
afterEach(() => story.sandbox.close());

async function edit(by: PersonName, changes: object, input?: object) {
  const { id, version, draft } = accepted(await story.admin('pools/get', { id: pools.own }));
  return story.call(by, 'pools/save', { id, version, pool: { ...draft, ...changes }, ...input });
}

type PoolCall = Exclude<
  Extract<keyof UserApi, `${'pools' | 'schedule' | 'load' | 'unrouted'}/${string}`>,
  'pools/list' | 'pools/workspaces' | 'pools/channels'
>;
type Right = 'see' | 'edit' | 'jira-admin';

/** The right that each call about one pool needs. A new call doesn't compile until it is listed. */
const NEEDS: Record<PoolCall, Right> = {
  'pools/get': 'see',
  'pools/check': 'edit',
  'pools/save': 'edit',
  'pools/archive': 'edit',
  'pools/refresh': 'edit',
  'pools/set-away': 'jira-admin',
  'pools/confirm-channel': 'jira-admin',
  'schedule/get': 'see',
  'schedule/request-swap': 'see',
  'schedule/answer-swap': 'see',
  'schedule/save': 'edit',
  'schedule/override': 'edit',
  'schedule/remove-override': 'edit',
  'schedule/preview-import': 'edit',
  'schedule/import': 'edit',
  'schedule/remove-import': 'edit',
  'schedule/set-user-group': 'edit',
  'load/now': 'see',
  'load/figures': 'see',
  'unrouted/count': 'see',
  'unrouted/progress': 'see',
  'unrouted/preview': 'edit',
  'unrouted/start': 'edit',
};
const FORBIDDEN = /^Only |only the person or a Jira admin|you’re not in it/;

describe('the calls about a pool', () => {
  it.each<[string, PersonName, keyof typeof pools, string[], Right[]]>([
    ['a Jira admin', 'ada', 'own', [BEN], ['see', 'edit', 'jira-admin']],
    ['the space’s admin who leads it', 'ben', 'own', [BEN], ['see', 'edit']],
    ['another admin of the space', 'dev', 'own', [BEN, DEV], ['see', 'edit']],
    ['a lead who named themselves, and is no longer an admin', 'ben', 'own', [], ['see']],
    ['the admin of another space', 'dev', 'own', [BEN], []],
    ['that lead, in another pool', 'ben', 'site', [BEN], []],
    ['that lead, in another pool and no longer an admin', 'ben', 'site', [], []],
  ])('give the right access to %s', async (_who, by, which, admins, rights) => {
    story.sandbox.jira.setMembers(SPACE_ADMINS, admins);
    const [id, space] = [pools[which], which === 'own' ? 'SHOP' : 'WARE'];
    const backOn = utcDay(story.sandbox.clock.now() + DAY_MS);
    const input = {
      id,
      poolId: id,
      pool: id,
      space,
      person: CLEO,
      backOn,
      days: 7,
      ids: ['1'],
      teamId: TEAM,
      channel: RELEASES,
    };
    for (const [name, needed] of Object.entries(NEEDS)) {
      const answer = await story.own(name, by, input);
      expect(answer.ok || !FORBIDDEN.test(answer.error), `${name}: ${JSON.stringify(answer)}`).toBe(
        rights.includes(needed),
      );
    }
    const listed = accepted(await story.call(by, 'pools/list', { space, includesUsed: true })).pools;
    expect(listed.find((each) => each.id === id)?.mayEdit).toBe(
      rights.length === 0 ? undefined : rights.includes('edit'),
    );
  });

  it.each(['pools/workspaces', 'pools/channels', 'routing/test-setup', 'routing/set-up'] as const)(
    'open %s only to a current admin of the space',
    async (name) => {
      const input = { teamId: TEAM, query: '', space: 'SHOP', setup: SETUP, requestId: 'request-1' };
      accepted(await story.own(name, 'ben', input));
      story.sandbox.jira.setMembers(SPACE_ADMINS, []);
      for (const by of ['ben', 'cleo', 'dev'] as const)
        expect(await story.call(by, name, input)).toMatchObject({ error: expect.stringMatching(FORBIDDEN) });
    },
  );

  it('keep tokens, switches and further pools for Jira admins', async () => {
    const refusal = { error: expect.stringContaining('Only a Jira admin') };
    const input = { id: pools.own, position: 'off', name: 'CI', scopes: API_SCOPES, days: 30 };
    for (const name of ['api/get', 'api/add-token', 'api/remove-token', 'pools/switch', 'site/export'] as const)
      expect(await story.admin(name, input, 'ben'), name).toMatchObject(refusal);
    expect(await edit('ben', { name: 'Second' }, { id: undefined, space: 'SHOP' })).toMatchObject(refusal);
  });

  it('let a lead whom an admin named edit the pool', async () => {
    accepted(await edit('ben', { lead: CLEO }));
    story.sandbox.jira.setMembers(SPACE_ADMINS, []);
    expect(accepted(await edit('cleo', { capacity: 3 })).mayEdit).toBe(true);
    expect(await story.call('ben', 'pools/get', { id: pools.own })).toMatchObject({ ok: false });
  });

  it('don’t give a former admin their rights back when someone else saves', async () => {
    story.sandbox.jira.setMembers(SPACE_ADMINS, []);
    accepted(await edit('ada', { capacity: 3 }));
    expect(await edit('ben', {})).toMatchObject({ ok: false });
  });

  it('keep the pool in its space, and add only people who can be assigned there', async () => {
    story.sandbox.jira.deny('SHOP', 'ASSIGNABLE_USER', [CLEO, DEV]);
    story.sandbox.jira.renameProject('SHOP', 'STORE', ADA);
    expect(accepted(await edit('ben', {}, { space: 'WARE' })).space).toBe('10000');
    expect(await edit('ben', { space: '10001' })).toMatchObject({ ok: false });
    expect(await edit('ben', { people: named('cleo', 'dev') }, { space: 'WARE' })).toMatchObject({
      field: 'people[1]',
    });
  });
});

describe('a member’s absence', () => {
  it.each(['ben', 'ada'] as const)('stays private and unchanged if %s added the member', async (by) => {
    accepted(await confirming((shown) => edit(by, { people: named('ada') }, shown)));
    accepted(await edit(by, { people: named('cleo', 'ada') }));
    await story.command('cleo', 'away until friday');
    const { own: id } = pools;
    const item = await story.createItem(ADA, { summary: 'New' });
    await story.settle(1);
    for (const name of ['pools/get', 'schedule/get', 'load/now', 'assignments/view', 'absence/duties']) {
      const answer = accepted(await story.onItem(name, 'ben', { id, poolId: id, pool: id }, item));
      expect(JSON.stringify(answer), name).not.toMatch(/away|backAt/i);
    }
    for (const name of ['pools/set-away', 'absence/ask-to-cover'] as const) {
      const input = { id, poolId: id, person: CLEO, backOn: null, from: story.sandbox.clock.now() };
      expect(await story.call('ben', name, input), name).toMatchObject({ ok: false });
    }
    expect(accepted(await story.admin('pools/get', { id })).members[0]).toMatchObject({ id: CLEO, status: 'away' });
  });
});

it('doesn’t let the lead hand over an absent member’s work as their own', async () => {
  await story.createItem(ADA, { summary: 'Down', priority: { name: 'Highest' } });
  await story.settle(1);
  await story.press('cleo', 'accept');
  await story.settle(1);
  await story.command('cleo', 'away until friday');
  await story.settle(1);
  const before = story.stored('assignment');
  await story.call('ben', 'absence/hand-over', { poolId: pools.own, person: CLEO });
  expect(story.stored('assignment')).toEqual(before);
});

describe('another space', () => {
  async function reportIn(key: string): Promise<string> {
    const id = await story.createItem(ADA, { project: { key }, summary: 'New' });
    await story.settle(1);
    return id;
  }

  it.each(['dev', 'ada'] as const)('can’t use the pool in rules that %s writes', async (by) => {
    const [space, { own, site }] = ['WARE', pools];
    expect(accepted(await story.call(by, 'pools/list', { space })).pools).toMatchObject([{ id: site }]);
    for (const name of ['routing/save', 'routing/test'] as const) {
      for (const member of ['pool', 'fallbackPool']) {
        const table = tableFor(site, { [member]: own });
        expect(await story.call(by, name, { space, version: 1, table })).toMatchObject({ field: `rules[0].${member}` });
      }
    }
    expect(await story.call(by, 'routing/test-setup', { space, setup: { ...SETUP, pool: own } })).toMatchObject({
      field: 'pool',
    });
    expect(await story.call(by, 'unrouted/preview', { space, pool: own })).toMatchObject({ ok: false });
  });

  it.each([
    ['SHOP', true],
    ['WARE', false],
  ])('reassigns work of %s to the pool: %s', async (key, isUsable) => {
    const workItemId = await reportIn(key);
    const listed = accepted(await story.call('cleo', 'assignments/pools', { workItemId }));
    expect(listed.some(({ id }) => id === pools.own)).toBe(isUsable);
    const input = { workItemId, action: { type: 'reassign', pool: pools.own }, requestId: 'request-2' };
    expect((await story.call('ada', 'assignments/act', input)).ok).toBe(isUsable);
    const api = await openApi(story);
    const { error } = await api.post(`/v1/assignments/${workItemId}/reassign`, { pool: pools.own, reason: 'Theirs' });
    expect(error?.code).toBe(isUsable ? undefined : 'no-pool');
  });

  it('doesn’t list the pool in Slack', async () => {
    await reportIn('WARE');
    await story.press('cleo', 'reassign');
    expect(JSON.stringify(story.modal('cleo'))).not.toContain(pools.own);
  });

  it('takes moved work out of the pool, and out of its lead’s hands', async () => {
    const workItemId = await reportIn('SHOP');
    await story.moveToProject('SHOP-3', ADA, 'WARE');
    await story.settle(1);
    expect(accepted(await story.call('ben', 'load/now', { pool: pools.own })).waiting).toEqual([]);
    const input = { workItemId, action: { type: 'assign', to: ADA }, requestId: 'request-2' };
    expect(await story.call('ben', 'assignments/act', input)).toMatchObject({ ok: false });
  });
});
