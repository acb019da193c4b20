import { describe, expect, it } from 'vitest';
import { toAccountId } from '../../../../src/base/shared/brand';
import { TransientError } from '../../../../src/base/shared/errors';
import { ADA, APP_ID, BEN, GONE } from '../../../support/atlassian-twins';
import { jiraAnswering, jiraOverTwin } from '../../../support/jira-twin';

const ben = toAccountId(BEN);

async function givenBugs(count: number) {
  const site = jiraOverTwin();
  const ids: string[] = [];
  for (let nth = 0; nth < count; nth++) {
    const fields = { project: { key: 'SHOP' }, issuetype: { name: 'Bug' }, summary: 'Imported' };
    ids.push((await site.twin.create(fields, ADA)).id);
    site.clock.advance(5_000);
  }
  return { ...site, ids };
}

describe('an empty result', () => {
  const search = (jql: string) => jiraOverTwin().jira.searchWorkItems({ jql, fields: ['summary'], limit: 1 });

  it.each(['status = Nowhere', 'project = NOPE', 'cf[99999] = 1', 'assignee = nobody'])(
    'is refused if the query has an unknown name: %s',
    async (clause) => {
      await expect(search(`project = SHOP OR ${clause}`)).rejects.toMatchObject({ code: 'jira-400' });
    },
  );

  it('is returned as empty if the query is valid', async () => {
    expect((await search('labels = unused')).items).toEqual([]);
  });

  it('is counted again without the unknown work items', async () => {
    const { jira, ids } = await givenBugs(2);

    expect(await jira.countWorkItems({ as: 'asApp', ids: [...ids, '404'] })).toEqual({ count: 2, missing: ['404'] });
  });
});

describe('reading many work items', () => {
  it('fetches 100 at a time and leaves out deleted and hidden ones', async () => {
    const { jira, twin, calls, ids } = await givenBugs(101);
    twin.restrict('10001', { users: [ADA] }, ADA);

    const items = await jira.fetchWorkItems(['10001', '404', ...ids], ['summary']);

    expect(items.map(({ id }) => id)).toEqual(ids);
    expect(calls).toHaveLength(2);
  });

  it('throws if Jira fails to load one, so that it is not mistaken for deleted', async () => {
    const { jira } = jiraAnswering({ status: 200, body: { issues: [], issueErrors: [{ id: '1' }] } });

    await expect(jira.fetchWorkItems(['1'], ['summary'])).rejects.toThrow(TransientError);
  });

  it('searches across pages up to the limit and continues at the cursor', async () => {
    const { jira, ids } = await givenBugs(105);
    const search = { jql: 'summary ~ imported ORDER BY created ASC', fields: ['summary'], limit: 102 };

    const first = await jira.searchWorkItems(search);
    const rest = await jira.searchWorkItems({ ...search, cursor: first.cursor });

    expect(first.items.map(({ id }) => id)).toEqual(ids.slice(0, 102));
    expect(rest).toMatchObject({ items: ids.slice(102).map((id) => ({ id })), cursor: undefined });
  });

  it('finds recent changes with their authors once Jira has indexed them', async () => {
    const { jira, twin, clock } = jiraOverTwin();
    const jql = 'project in (SHOP) AND (created >= "-70m" OR assignee CHANGED AFTER "-70m")';
    const search = async () =>
      (await jira.searchWorkItems({ jql, fields: ['assignee'], limit: 9, changelog: true })).items;
    await twin.assign('SHOP-2', ADA, ADA);
    clock.advance(71 * 60_000);
    await twin.flag('SHOP-2', true, ADA);
    await jira.assign('10001', ben);

    expect(await search()).toEqual([]);
    clock.advance(5_000);
    expect(await search()).toMatchObject([{ id: '10001', history: { changes: [{ by: APP_ID }] } }]);
  });
});

describe('assigning', () => {
  it.each([ben, undefined])('sets the assignee to %s', async (account) => {
    const { jira, twin } = jiraOverTwin();

    expect((await jira.assign('10001', account)).outcome).toBe('assigned');
    expect(twin.workItem('10001')?.assignee).toBe(account);
  });

  it.each([BEN, GONE, APP_ID, 'unknown'].map(toAccountId))(
    'returns "not-assignable" for %s, who is not assignable in the project',
    async (account) => {
      const { jira, twin } = jiraOverTwin();
      twin.deny('SHOP', 'ASSIGNABLE_USER', [BEN]);

      expect((await jira.assign('10001', account)).outcome).toBe('not-assignable');
      expect(await jira.isAssignable('SHOP', account)).toBe(false);
      expect(await jira.isAssignable('WARE', account)).toBe(account === BEN);
    },
  );

  it('returns "forbidden" if the app lacks the permission, and lists that permission as missing', async () => {
    const { jira, twin } = jiraOverTwin();
    twin.deny('SHOP', 'ASSIGN_ISSUES', [APP_ID]);

    expect((await jira.assign('10001', ben)).outcome).toBe('forbidden');
    expect(await jira.fetchMissingPermissions('10000')).toEqual(['ASSIGN_ISSUES']);
    expect(await jira.fetchMissingPermissions('WARE')).toEqual([]);
  });

  it.each([429, 503])('throws a transient error for status %i', async (status) => {
    await expect(jiraAnswering({ status, body: {} }).jira.assign('1', ben)).rejects.toThrow(TransientError);
  });
});

it('treats a project that is hidden from Baton as missing', async () => {
  const { jira, twin } = jiraOverTwin();
  twin.hideProject('SHOP', [APP_ID]);

  expect(await jira.fetchProject('SHOP')).toBeUndefined();
  expect((await jira.assign('10001', ben)).outcome).toBe('not-found');
  expect(await jira.fetchMissingPermissions('SHOP')).toEqual(['BROWSE_PROJECTS', 'ASSIGN_ISSUES', 'EDIT_ISSUES']);
});

it('lists each status of a project once, with its category', async () => {
  const statuses = await jiraOverTwin().jira.fetchStatuses('SHOP');

  expect(statuses.map(({ category }) => category)).toEqual(['new', 'indeterminate', 'done', 'done']);
});
