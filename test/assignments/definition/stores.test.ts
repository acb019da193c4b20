import { describe, expect, it } from 'vitest';
import { createAssignabilityCheck } from '../../../src/assignments/definition/assignable';
import { createPools } from '../../../src/assignments/definition/pools';
import { createTables } from '../../../src/assignments/definition/tables';
import { poolDraft } from '../../../src/assignments/schema/pool-schema';
import { tableDraft } from '../../../src/assignments/schema/table-schema';
import { type AccountId, toAccountId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import { fakeClock, fakeIds, NO_VOCABULARY } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const DAY_MS = 86_400_000;
const [ADA, BEN] = [toAccountId('ada'), toAccountId('ben')];
const POOL = 'pool-1';
const draft = poolDraft.parse({ name: 'Checkout', lead: ADA, groups: [{ id: 'group', name: 'checkout' }] });
const table = tableDraft.parse({ rules: [{ name: 'All', pool: POOL, strategy: 'round-robin' }] });
const FIRST_SAVE = { project: { id: '1', key: 'SHOP', name: 'Shop' }, table, opened: 0, by: ADA };

/** Only Ada is assignable in Jira. */
async function givenPool() {
  const clock = fakeClock();
  const site = { group: [ADA], key: 'SHOP', asked: [] as AccountId[], throttled: '' };
  const jira = {
    fetchGroupMembers: async () => site.group,
    countGroupMembers: async () => site.group.length,
    fetchProject: async () => ({ ...FIRST_SAVE.project, key: site.key }),
    fetchStatuses: async () => [],
    fetchPriorities: async () => [],
    fetchRoutingFields: async () => ({ slaFields: [] }),
    fetchSiteUrl: async () => 'https://shop.example',
    async isAssignable(_: string, id: AccountId) {
      if (id === site.throttled) throw new TransientError('429');
      site.asked.push(id);
      return id === ADA;
    },
  };
  const deps = { clock, jira, store: createMemoryStore({ clock, lagMs: DAY_MS }), ids: fakeIds(), correlation: 'test' };
  const pools = createPools(deps);
  const openTables = () => createTables({ ...deps, vocabulary: NO_VOCABULARY });
  await pools.save({ draft, members: site.group, by: ADA });
  return {
    clock,
    site,
    jira,
    pools,
    tables: openTables(),
    openTables,
    assignable: createAssignabilityCheck(deps),
  };
}

describe('simultaneous saves', () => {
  it('create the first version of a table only once', async () => {
    const { tables } = await givenPool();
    const saved = await Promise.all([tables.save(FIRST_SAVE), tables.save({ ...FIRST_SAVE, by: BEN })]);
    expect(saved).toMatchObject([{ ok: true }, { error: { type: 'changed', by: ADA } }]);
  });

  it('never leave a rule pointing to an archived pool', async () => {
    const { tables, pools } = await givenPool();
    const results = await Promise.all([tables.save(FIRST_SAVE), pools.archive(POOL, ADA)]);
    expect(results.filter(({ ok }) => ok)).toHaveLength(1);
  });

  it('create only one pool after a double click', async () => {
    const { pools } = await givenPool();
    const save = { draft: { ...draft, name: 'Triage' }, members: [ADA], by: ADA };
    expect(await Promise.all([pools.save(save), pools.save(save)])).toMatchObject([{ ok: true }, { ok: false }]);
  });
});

describe('a refresh', () => {
  it('records when a person joined the pool', async () => {
    const { pools, site, clock } = await givenPool();
    site.group = [ADA, BEN];
    expect([await pools.refresh(POOL), await pools.refresh(POOL)]).toEqual([true, false]);
    expect((await pools.load(POOL))?.members.map(({ joinedAt }) => joinedAt)).toEqual([0, clock.now()]);
  });

  it('keeps the current members if a group has grown past the size limit', async () => {
    const { pools, site } = await givenPool();
    site.group = Array.from({ length: 201 }, (_, n) => toAccountId(`p${n}`));
    await pools.refresh(POOL);
    expect((await pools.load(POOL))?.members).toMatchObject([{ id: ADA }]);
  });

  it('picks up a changed space key without creating a new table version', async () => {
    const { tables, site } = await givenPool();
    await tables.save(FIRST_SAVE);
    site.key = 'STORE';
    await tables.refresh('1');
    expect(await tables.loadSpaces()).toMatchObject([{ key: 'STORE', tableVersion: 1 }]);
  });
});

describe('the result of checking whether a person is assignable', () => {
  it('is cached for a week if positive, and for a day if negative', async () => {
    const { assignable, site, clock } = await givenPool();
    const asked: AccountId[][] = [];
    for (const days of [0, 0.5, 0.5, 6]) {
      clock.advance(days * DAY_MS);
      expect([...(await assignable.filterAssignable('SHOP', [ADA, BEN]))]).toEqual([ADA]);
      asked.push(site.asked.splice(0));
    }
    expect(asked).toEqual([[ADA, BEN], [], [BEN], [ADA, BEN]]);
  });

  it('stays cached if Jira throttles the check for the next person', async () => {
    const { assignable, site } = await givenPool();
    site.throttled = BEN;
    await expect(assignable.filterAssignable('SHOP', [ADA, BEN])).rejects.toThrow(TransientError);
    await assignable.filterAssignable('SHOP', [ADA]);
    expect(site.asked).toEqual([ADA]);
  });
});

it('keeps a space’s flag and SLA fields when Jira stops listing them, but not a deleted SLA', async () => {
  const { tables, jira, openTables } = await givenPool();
  const project = { ...FIRST_SAVE.project, projectTypeKey: 'service_desk' };
  const [flagField, working, unsearchable, deleted] = [1, 2, 3, 4].map((number) => `customfield_${number}`);
  const { fetchRoutingFields } = jira;
  jira.fetchRoutingFields = async () => ({ flagField, slaFields: [working, unsearchable, deleted] });
  await tables.save({ ...FIRST_SAVE, project });
  const errors = [['cf[999999999] fehlt'], [], ['cf[3] ist nicht durchsuchbar'], ['cf[4] fehlt']];
  Object.assign(jira, { fetchRoutingFields, fetchQueryErrors: async () => errors });

  const saved = await openTables().save({ ...FIRST_SAVE, project, opened: 1 });

  expect(saved).toMatchObject({ value: { space: { flagField, slaFields: [working, unsearchable] } } });
});
