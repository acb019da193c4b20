import { expect, it } from 'vitest';
import { searchChannels } from '../../../src/messaging/workspaces/channel-search';
import { workspace } from '../../sandbox/slack/given-slack';
import { createMemoryStore } from '../../support/memory-store';
import { givenTwin, team } from './given-connections';

const SCOPES = ['channels:read', 'groups:read', 'channels:join', 'chat:write'];

function givenChannels(scopes: readonly string[] = SCOPES, more: readonly string[] = []) {
  const base = workspace({ scopes });
  const channels = [
    ...base.channels,
    { id: 'C0RELEASES', name: 'far-down-the-list', members: [] },
    { id: 'CPRE', name: 'pre-releases', members: [] },
    { id: 'COLD', name: 'releases-old', members: [], archived: true },
    { id: 'CREL', name: 'releases-eu', members: [] },
    { id: 'CHID', name: 'pre', members: [base.members[0]?.userId ?? ''], private: true },
    ...more.map((name, n) => ({ id: `CM${n}`, name, members: [] })),
  ];
  const twin = givenTwin({ workspaces: [{ ...base, channels }] });
  const client = twin.clientOf({ botToken: 'xoxb-1' });
  const store = createMemoryStore({ clock: twin.clock });
  const search = (text: string) => searchChannels({ store, clock: twin.clock, client, team: team('T1') }, text);
  const invite = () => twin.slack.invite({ team: 'T1', channel: 'CHID', user: base.members[0]?.userId ?? '' });
  return { ...twin, search, invite };
}

it('lists channels first if their name starts with the query', async () => {
  const { search } = givenChannels();

  const found = await search(' #Rel');

  expect(found).toEqual({
    channels: [
      { id: 'CIN', name: 'releases', kind: 'public' },
      { id: 'CREL', name: 'releases-eu', kind: 'public' },
      { id: 'CPRE', name: 'pre-releases', kind: 'public' },
    ],
    complete: true,
  });
});

it('caches the channel list for five minutes', async () => {
  const { search, slack, clock } = givenChannels();

  for (const text of ['a', 'ab', 'abc']) await search(text);
  const once = slack.counts()['conversations.list'];
  clock.advance(5 * 60_000);
  await search('abcd');

  expect([once, slack.counts()['conversations.list']]).toEqual([1, 2]);
});

it('finds a private channel in the next search after an invitation', async () => {
  const { search, invite, clock } = givenChannels();
  const names = async () => (await search('pre')).channels.map(({ name }) => name);
  expect([await names(), await names()]).toEqual([['pre-releases'], ['pre-releases']]);

  invite();
  clock.advance(3_000);

  expect(await names()).toEqual(['pre', 'pre-releases']);
});

it('looks for invitations once in three seconds, and not for a name that it knows', async () => {
  const { search, slack, clock } = givenChannels();

  for (const text of ['a', 'ab', 'abc']) await search(text);
  clock.advance(3_000);
  await search('releases');

  expect(slack.counts()['users.conversations']).toBe(1);
});

it.each([
  'C0RELEASES',
  'https://lighthouse.slack.com/archives/C0RELEASES/p1700000000000100',
  ' https://app.slack.com/client/T1/C0RELEASES ',
])('finds a channel from %s without listing all channels', async (text) => {
  const { search, slack } = givenChannels();

  expect(await search(text)).toEqual({
    channels: [{ id: 'C0RELEASES', name: 'far-down-the-list', kind: 'public' }],
    complete: true,
  });
  expect(slack.counts()['conversations.list']).toBeUndefined();
});

it('searches all pages, and reports when the results are truncated', async () => {
  const names = Array.from({ length: 2_100 }, (_, n) => `team-${String(n).padStart(3, '0')}`);
  const { search, slack } = givenChannels(SCOPES, names);

  const all = await search('team');
  const one = await search('team-2099');

  expect([all.channels.length, all.complete]).toEqual([20, false]);
  expect(one).toMatchObject({ channels: [{ name: 'team-2099' }], complete: true });
  expect(slack.counts()['conversations.list']).toBe(3);
});
