import { describe, expect, it } from 'vitest';
import type { ProductRequest } from '../../../../src/base/ports';
import { createJira } from '../../../../src/clients/atlassian/jira/jira';
import { ADA, BEN } from '../../../support/atlassian-twins';
import { crowd } from '../../../support/builders';
import { jiraOverTwin } from '../../../support/jira-twin';

/** A fake Jira with one group, whose members are returned in pages of up to 50. */
function jiraWithGroup(members: readonly string[], total?: number) {
  const asked: number[] = [];
  const send = async ({ query = [] }: ProductRequest) => {
    const startAt = Number(new Map(query).get('startAt'));
    asked.push(startAt);
    const values = members.slice(startAt, startAt + 50).map((accountId) => ({ accountId }));
    return { status: 200, body: { values, total, isLast: startAt + 50 >= members.length } };
  };
  return { asked, jira: createJira({ asApp: send, asUser: send }) };
}

describe('group members', () => {
  it.each([
    ['one page for an empty group', 0, 1_000, [0]],
    ['one page for 50 people', 50, 1_000, [0]],
    ['three pages for 101 people', 101, 1_000, [0, 50, 100]],
    ['all pages for exactly the limit', 60, 60, [0, 50]],
  ])('are read by fetching %s', async (_what, size, limit, pages) => {
    const { jira, asked } = jiraWithGroup(crowd(size));

    expect(await jira.fetchGroupMembers('g-1', limit)).toEqual(crowd(size));
    expect(asked).toEqual(pages);
  });

  it.each([
    ['after one page if Jira gives their total', 5_000, [0]],
    ['at the limit if Jira gives no total', undefined, [0, 50]],
  ])('are found to be too many %s', async (_what, total, pages) => {
    const { jira, asked } = jiraWithGroup(crowd(5_000), total);

    expect(await jira.fetchGroupMembers('g-1', 60)).toBeUndefined();
    expect(asked).toEqual(pages);
  });

  it('are requested by group id, including deactivated people', async () => {
    const { jira, calls } = jiraOverTwin();

    await jira.fetchGroupMembers('3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01', 10);

    expect(calls[0]?.request.query).toContainEqual(['groupId', '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01']);
    expect(calls[0]?.request.query).toContainEqual(['includeInactiveUsers', 'true']);
  });
});

describe('project role actors', () => {
  it('include people and groups', async () => {
    const { jira } = jiraOverTwin();

    expect(await jira.fetchRoleActors('SHOP', '10101')).toEqual({
      users: [expect.stringContaining('dev-')],
      groups: ['3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01'],
    });
  });

  it.each([
    ['SHOP', '999'],
    ['NONE', '10101'],
  ])('cannot be read if the project (%s) or the role (%s) does not exist', async (project, role) => {
    await expect(jiraOverTwin().jira.fetchRoleActors(project, role)).rejects.toMatchObject({ code: 'jira-404' });
  });
});

describe('pickers', () => {
  it('find entries by part of their name', async () => {
    const { jira } = jiraOverTwin();

    expect(await jira.findGroups('RELEASE')).toEqual([
      { id: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01', name: 'release-managers' },
    ]);
    expect(await jira.findProjects('shop')).toEqual([{ id: '10000', key: 'SHOP', name: 'Lighthouse shop' }]);
  });

  it('return project roles with their ids', async () => {
    expect(await jiraOverTwin().jira.fetchProjectRoles('SHOP')).toContainEqual({ id: '10101', name: 'Approvers' });
  });

  it('return fields with their types', async () => {
    const fields = await jiraOverTwin().jira.fetchFields();

    expect(fields).toContainEqual(
      expect.objectContaining({ id: 'customfield_10101', name: 'Approvers', type: 'user[]' }),
    );
    expect(fields).toContainEqual(expect.objectContaining({ id: 'customfield_10103', name: 'Amount', type: 'number' }));
  });

  it('can check whether the current person administers a project', async () => {
    expect(await jiraOverTwin(ADA).jira.isProjectAdmin('SHOP')).toBe(true);
    expect(await jiraOverTwin(BEN).jira.isProjectAdmin('SHOP')).toBe(false);
    expect(await jiraOverTwin(ADA).jira.isProjectAdmin('NONE')).toBe(false);
  });
});
