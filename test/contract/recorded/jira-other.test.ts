import { describe, expect, it } from 'vitest';
import { toAccountId } from '../../../src/base/shared/brand';
import { createJira } from '../../../src/clients/atlassian/jira/jira';
import { lacksRecordings } from '../../support/recordings';
import { answerTo, replaying } from './replay';

const jira = (bodies = {}) => createJira(replaying('jira-other', bodies));
const bodyOf = <Body>(path: string) => answerTo<Body>('jira-other', path).body;
const PERSON = toAccountId('712020:another-user');

describe.skipIf(lacksRecordings)('Jira’s recorded answers', () => {
  it('give the site’s address, title, and language', async () => {
    expect(await jira().fetchSiteUrl()).toBe('https://site-1.example');
    expect(await jira().fetchSiteTitle()).toBe('Jira');
    expect([await jira().fetchSiteLanguage(), await jira().fetchOwnLanguage('asApp')]).toEqual(['en-US', 'en-US']);
  });

  it.each([
    ['2/myself', 'America/Los_Angeles'],
    ['3/myself', 'America/Guatemala'],
  ])('describe an active person with a license in %s', async (path, timeZone) => {
    const client = jira({ user: bodyOf(path), 'user/bulk': { values: [bodyOf(path)] } });

    expect(await client.fetchProfiles([PERSON])).toMatchObject([{ active: true, timeZone }]);
    expect(await client.hasLicense(PERSON)).toBe(true);
  });

  it('find people, and make only those listed assignable', async () => {
    expect(await jira().findPeople('Person')).toMatchObject([{ name: 'Person 1' }, { accountId: PERSON }]);
    expect(await jira().isAssignable('BTS', PERSON)).toBe(true);
    expect(await jira().isAssignable('BTS', toAccountId('other'))).toBe(false);
  });

  it('grant only the permissions that they name', async () => {
    expect([await jira().isAdmin(), await jira().isOtherAdmin(PERSON)]).toEqual([false, true]);
  });

  it('describe a team-managed space, which can hide single work items', async () => {
    const space = { id: '10000', key: 'BTS' };

    expect(await jira().fetchProject('BTS')).toMatchObject({ ...space, projectTypeKey: 'software' });
    expect(await jira().listProjects('asApp', { limit: 9 })).toMatchObject([space]);
    expect(await jira().isBrowsedAsWhole('BTS')).toBe(false);
  });

  it.each([
    ['Default', true],
    ['software', true],
    ['Service Management', false],
  ])('show all work items under the %s scheme, but not to customers', async (kind, hasNoPortal) => {
    const { permissionSchemes } = bodyOf<{ permissionSchemes: { name: string }[] }>('permissionscheme');
    const client = jira({ 'project/A/permissionscheme': permissionSchemes.find(({ name }) => name.includes(kind)) });

    expect(await client.isBrowsedAsWhole('A', { simplified: false })).toBe(true);
    expect(await client.isBrowsedAsWhole('A', { simplified: false }, { withCustomers: true })).toBe(hasNoPortal);
  });

  it('list priorities by urgency, translated types, and statuses that share a name', async () => {
    const statuses = await jira({ 'project/A/statuses': [{ statuses: bodyOf('status') }] }).fetchStatuses('A');

    expect((await jira().fetchPriorities()).map(({ name }) => name)).toEqual([
      'Highest',
      'High',
      'Medium',
      'Low',
      'Lowest',
    ]);
    expect(await jira().fetchFieldValues('issuetype', 'zh-CN')).toContainEqual({ id: '10004', name: '缺陷' });
    expect(statuses.filter(({ name }) => name === 'Done')).toMatchObject(Array(6).fill({ category: 'done' }));
  });

  it('end a search that has no token for a next page', async () => {
    const { items, cursor } = await jira().searchWorkItems({ jql: 'project = BTS', fields: [], limit: 100 });

    expect([items.map(({ key }) => key).join(), cursor]).toEqual(['BTS-5,BTS-4,BTS-1,BTS-3,BTS-6', undefined]);
  });

  it('confirm a write without a body', async () => {
    await expect(jira().addLabel('21256', 'approved')).resolves.toBeUndefined();
    await expect(jira().transition('NTEST-3077', '11')).resolves.toBeUndefined();
  });
});
