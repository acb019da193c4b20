import { expect, it } from 'vitest';
import { confirmChannel } from '../../../src/messaging/workspaces/changes';
import { createChannelCheck } from '../../../src/messaging/workspaces/channels-in-use';
import { mayReadTitles } from '../../../src/messaging/workspaces/confirmed-channels';
import type { Connection } from '../../../src/messaging/workspaces/model';
import { workspace } from '../../sandbox/slack/given-slack';
import { accepted, connection, givenConnections, givenTwin, team } from './given-connections';

const SCOPES = ['channels:read', 'groups:read', 'channels:join'];
const OPEN = { id: 'CIN', name: 'releases' };
const PUBLIC = { id: 'COUT', name: 'elsewhere' };
const SECRET = { id: 'GSECRET', name: 'secret' };

async function given(changes: Partial<Connection>, channels: readonly (typeof OPEN)[], isShared = false) {
  const { open, log } = givenConnections();
  const twin = givenTwin({ workspaces: [workspace({ scopes: SCOPES })] });
  await open().change((present) => ({ ok: true, value: { ...present, connections: [connection(changes)] } }));
  const present = async () => (await open().all()).connections[0];
  const look = () =>
    createChannelCheck({
      log,
      connections: open(),
      clientOf(each) {
        const client = twin.clientOf(each);
        return {
          ...client,
          async fetchChannel(id) {
            const found = await client.fetchChannel(id);
            return found && { ...found, shared: isShared };
          },
        };
      },
      listChannelUses: async () => channels,
    })(team('T1'));
  return { open, look, present };
}

it('finds channels that Baton can neither post in nor join', async () => {
  const { look, present } = await given({ defaultChannel: OPEN }, [PUBLIC, SECRET, SECRET]);

  await look();

  expect(await present()).toMatchObject({ lostChannels: [SECRET], sharedChannels: [] });
});

it('treats shared channels that are already in use at the first check as confirmed', async () => {
  const { look, present } = await given({ defaultChannel: OPEN }, [], true);

  await look();
  await look();

  expect(await present()).toMatchObject({ confirmedChannels: [OPEN], sharedChannels: [] });
});

it('flags channels that were shared later, until an administrator confirms them', async () => {
  const { open, look, present } = await given({ defaultChannel: OPEN, confirmedChannels: [] }, [], true);

  await look();
  const before = await present();
  accepted(await open().change((secrets) => confirmChannel(secrets, team('T1'), OPEN, true)));
  await look();

  expect(before).toMatchObject({ sharedChannels: [OPEN] });
  expect(await present()).toMatchObject({ confirmedChannels: [OPEN], sharedChannels: [] });
});

it('automatically confirms only channels that administrators chose before the first check', async () => {
  const named = [SECRET, { ...PUBLIC, isByLead: true }];
  const { look, present } = await given({ defaultChannel: OPEN }, named);

  await look();
  named.push(PUBLIC);
  await look();

  expect((await present())?.titleChannels).toEqual([OPEN, SECRET]);
});

it('keeps a confirmation when Slack changes the channel’s ID', () => {
  const moved = { titleChannels: [SECRET], movedChannels: { [SECRET.id]: 'CNEW' } };

  expect([SECRET.id, 'CNEW', OPEN.id].map((id) => mayReadTitles(moved, id))).toEqual([true, true, false]);
});
