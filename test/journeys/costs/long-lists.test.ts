import { expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { defaultWorld } from '../../../sandbox/world/world';
import { account, worldWith } from '../../support/help-desk';
import { accepted, openStory, step } from '../../support/story';

it('lists the shared spaces once while an admin types, and finds a personal space by its key', async () => {
  const spaces = [...defaultWorld.spaces, { id: '60000', key: '~ben', name: 'Ben Castle' }];
  const story = await openStory({ world: { ...defaultWorld, spaces } });
  const type = async (query: string) => accepted(await story.admin('choices/spaces', { query })).map(({ id }) => id);

  expect(await type('')).toEqual(['POL', 'ENG']);
  expect(await type('~ben')).toEqual(['~ben']);
  expect(await type('POL')).toEqual(['POL']);
  const { invocations } = await measured(story.sandbox, async () => expect(await type('engi')).toEqual(['ENG']));

  const calls = invocations.flatMap(({ restCalls }) => restCalls).filter(({ label }) => label.endsWith('/spaces'));
  expect(calls.map(({ points }) => points)).toEqual([1]);
});

it('reads one page of a group that is too large for a step or a pool, and takes no one from it', async () => {
  const names = Array.from({ length: 1_001 }, (_, n) => `p${n}`);
  const group = { id: '5c0de0a1-6f35-4b2e-9d0c-1c6f9f2d7a99', name: 'everyone' };
  const groups = [...defaultWorld.groups, { ...group, members: names.map(account) }];
  const story = await openStory({ world: { ...worldWith(names), groups } });

  const { invocations } = await measured(story.sandbox, async () => {
    await story.define('Everyone', [step([], { asks: { type: 'group', groups: [group] } })]);
    await story.start('Everyone');
    const saved = await story.admin('pools/save', { pool: { name: 'All', lead: account('p0'), groups: [group] } });
    expect(JSON.stringify(saved)).toContain('at most 200 members');
  });

  expect(JSON.stringify(story.stored('approval'))).toContain('too-many-people');
  const calls = invocations.flatMap(({ restCalls }) => restCalls).filter(({ label }) => label.endsWith('/member'));
  expect(calls.map(({ points }) => points)).toEqual([101, 101]);
});
