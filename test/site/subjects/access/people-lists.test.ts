import { expect, it } from 'vitest';
import { createPeopleLists } from '../../../../src/site/subjects/access/people-lists';
import { ADA, BEN } from '../../../support/builders';
import { fakeClock } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';

function given() {
  const clock = fakeClock();
  const store = createMemoryStore({ clock }).through(async (_call, effect) => effect());
  const calls: string[] = [];
  const members = [ADA, BEN];
  const groups = ['g-1'];
  const list = (call: string) => async () => {
    calls.push(call);
    return { users: [ADA], groups: ['g-2'] };
  };
  const jira = {
    async fetchGroupMembers(group: string, limit: number) {
      calls.push(`group ${group}`);
      return members.slice(0, limit);
    },
    fetchUserGroups: async () => groups.slice(),
    fetchRoleActors: list('role'),
  };
  async function fetchPermissionHolders() {
    const all = await list('space')();
    return { 'read-space': all, 'administer-space': all, 'create-page': all, 'delete-page': all };
  }
  const invocation = () => createPeopleLists({ store, clock, jira, confluence: { fetchPermissionHolders } });
  return { clock, calls, members, groups, invocation };
}

it('caches a group’s members for an hour across invocations', async () => {
  const { clock, calls, members, invocation } = given();
  expect(await invocation().fetchMembers('g-1', 10)).toEqual([ADA, BEN]);
  members.pop();
  clock.advance(3_599_000);
  expect(await invocation().fetchMembers('g-1', 10)).toEqual([ADA, BEN]);
  clock.advance(1_000);
  expect(await invocation().fetchMembers('g-1', 10)).toEqual([ADA]);
  expect(calls).toEqual(['group g-1', 'group g-1']);
});

it('caches a person’s groups for ten minutes', async () => {
  const { clock, groups, invocation } = given();
  expect(await invocation().fetchGroups(ADA)).toEqual(['g-1']);
  groups.pop();
  clock.advance(599_000);
  expect(await invocation().fetchGroups(ADA)).toEqual(['g-1']);
  clock.advance(1_000);
  expect(await invocation().fetchGroups(ADA)).toEqual([]);
});

it('caches each role and space permission separately', async () => {
  const { calls, invocation } = given();
  for (let n = 0; n < 2; n += 1) {
    expect(await invocation().fetchRoleActors('OPS', 'r-1')).toEqual({ users: [ADA], groups: ['g-2'] });
    await invocation().fetchRoleActors('OPS', 'r-2');
    await invocation().fetchSpaceHolders('OPS', 'create-page');
  }
  expect(calls).toEqual(['role', 'role', 'space']);
});

it('reads a space once an hour, for all its permissions and for lookups side by side', async () => {
  const { clock, calls, invocation } = given();
  const lists = invocation();
  await Promise.all([lists.fetchSpaceHolders('1', 'create-page'), lists.fetchSpaceHolders('1', 'read-space')]);
  clock.advance(3_599_000);
  await invocation().fetchSpaceHolders('1', 'administer-space', 0);
  expect(calls).toEqual(['space']);
  clock.advance(1_000);
  await invocation().fetchSpaceHolders('1', 'administer-space');
  expect(calls).toEqual(['space', 'space']);
});
