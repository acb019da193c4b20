import { afterEach, beforeEach, expect, it } from 'vitest';
import { openCheckout } from '../support/checkout';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../support/story';

const releases = { teamId: TEAM, channel: RELEASES };
const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
const definition = { name: 'Ship it', steps: [step(['ben'])], terms: { delivery } };
let story: Story;

beforeEach(async () => {
  story = await openStory();
});
afterEach(() => story.sandbox.close());

const save = () => story.admin('definitions/save', { definition, confirmsChannels: false });
const listed = async () => accepted(await story.admin('slack/channels-in-use'));

async function confirmAndSave(): Promise<void> {
  accepted(await story.admin('slack/confirm-channel', releases));
  accepted(await save());
  await story.settle(1);
}

async function whereBenIsAsked(): Promise<readonly string[]> {
  await story.start('Ship it');
  await story.settle(6);
  return story.messages('ben').map(({ channel }) => (channel === RELEASES ? 'channel' : 'direct'));
}

it('refuses a channel in the editor until an administrator confirms it', async () => {
  expect(await save()).toMatchObject({
    faults: [{ field: 'terms.delivery.channel', problem: expect.stringContaining('must be confirmed') }],
  });

  await confirmAndSave();

  expect(await whereBenIsAsked()).toEqual(['channel']);
  expect(await listed()).toMatchObject([{ name: 'releases', isConfirmed: true }]);
  expect(accepted(await story.admin('settings/changes'))).toContainEqual(
    expect.objectContaining({ by: PEOPLE.ada.accountId, after: '#releases' }),
  );
});

it('asks directly, and says why, after an administrator stopped using the channel', async () => {
  await confirmAndSave();

  accepted(await story.admin('slack/stop-channel', releases));
  await story.hours(25);

  expect(await whereBenIsAsked()).toEqual(['direct']);
  expect(await listed()).toMatchObject([{ name: 'releases', isConfirmed: false }]);
  expect((await story.history('fallen-back'))[0]?.reason).toContain('Confirm it under Health');
});

it('needs a new confirmation once another company has joined the channel', async () => {
  await confirmAndSave();

  story.sandbox.slack.join({ team: TEAM, channel: RELEASES, user: 'U0EVE0001' });
  await story.settle(2);

  expect(await whereBenIsAsked()).toEqual(['direct']);
  accepted(await story.admin('slack/confirm-channel', releases));
  expect(await listed()).toMatchObject([{ isShared: true, isConfirmed: true }]);
});

it('lists the channel of a pool as not confirmed', async () => {
  await story.sandbox.close();
  const shop = await openCheckout();
  story = shop;

  accepted(await shop.editPool({ channel: { ...delivery.channel, workspace: TEAM } }));

  expect(await listed()).toContainEqual(expect.objectContaining({ name: 'releases', isConfirmed: false }));
});
