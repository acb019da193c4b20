import { expect, it } from 'vitest';
import { createFindApproverCalls } from '../../../src/approvals/settings/find-approvers';
import { toAccountId } from '../../../src/base/shared/brand';
import type { ProjectPermission } from '../../../src/clients/atlassian/jira/people';
import type { Viewer } from '../../../src/site/subjects/viewer';

const ADA = { accountId: toAccountId('ada'), name: 'Ada Lee' };

function findAs(product: 'jira' | 'confluence', permissions: readonly ProjectPermission[]) {
  const calls = createFindApproverCalls({
    jira: {
      fetchProjectPermissions: async () => permissions,
      findPeople: async () => [ADA],
      findGroups: async () => [],
      fetchEmails: async () => undefined,
    },
    confluence: { administers: async () => true },
    spaces: { fetchById: async () => ({ product, id: '1', key: 'SHOP', name: 'Shop' }) },
  });
  const viewer = { product, projectId: '1', space: { id: '1' } } as Viewer;
  return calls['space-definitions/find-approvers'](viewer, { names: ['Ada Lee'] });
}

it('looks up pasted names for the admin of a Jira space', async () => {
  expect(await findAs('jira', ['ADMINISTER_PROJECTS', 'USER_PICKER'])).toMatchObject({
    value: [{ name: 'Ada Lee', matches: [{ type: 'user', id: 'ada' }] }],
  });
});

it.each([
  ['jira', ['USER_PICKER'], 'Only an admin of this space'],
  ['jira', ['ADMINISTER_PROJECTS'], 'Browse users and groups'],
  ['confluence', [], 'Confluence space'],
] as const)('refuses in %s with the permissions %j', async (product, permissions, cause) => {
  expect(await findAs(product, permissions)).toMatchObject({ ok: false, error: expect.stringContaining(cause) });
});
