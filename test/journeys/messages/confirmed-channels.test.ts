import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { NotificationDetail } from '../../../src/app/contract';
import { openCheckout } from '../../support/checkout';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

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
  expect(accepted(await story.admin('settings/history')).rows).toContainEqual(
    expect.objectContaining({ by: PEOPLE.ada.accountId, after: '#releases' }),
  );
});

it('sends a direct message, and records why, after an administrator has turned the channel off', async () => {
  await confirmAndSave();

  accepted(await story.admin('slack/stop-channel', releases));
  await story.hours(25);

  expect(await whereBenIsAsked()).toEqual(['direct']);
  expect(await listed()).toMatchObject([{ name: 'releases', isConfirmed: false }]);
  expect((await story.history('fallen-back'))[0]?.reason).toContain('No admin had confirmed');
});

it('requires a new confirmation once another company has joined the channel', async () => {
  await confirmAndSave();

  story.sandbox.slack.join({ team: TEAM, channel: RELEASES, user: 'U0EVE0001' });
  await story.settle(2);

  expect(await whereBenIsAsked()).toEqual(['direct']);
  accepted(await story.admin('slack/confirm-channel', releases));
  expect(await listed()).toMatchObject([{ isShared: true, isConfirmed: true }]);
});

it('lists a pool’s channel as unconfirmed', async () => {
  await story.sandbox.close();
  const shop = await openCheckout();
  story = shop;

  accepted(await shop.editPool({ channel: { ...delivery.channel, workspace: TEAM } }));

  expect(await listed()).toContainEqual(expect.objectContaining({ name: 'releases', isConfirmed: false }));
});

describe('a channel in shadow mode', () => {
  const { ada, ben } = PEOPLE;
  beforeEach(async () => {
    await confirmAndSave();
    accepted(await story.admin('slack/shadow-channel', releases));
  });

  async function recorded(): Promise<NotificationDetail> {
    const row = (await story.history('fallen-back')).find(({ channel }) => channel === 'releases');
    return accepted(await story.admin('notifications/get', { key: row?.key }));
  }
  const restrictTo = (...users: readonly string[]): unknown =>
    story.sandbox.jira.restrict('SHOP-1', { users: [...users, APP_ACCOUNT.accountId] }, ada.accountId);

  it('gets neither the request nor the outcome, but the history shows the request', async () => {
    expect(await whereBenIsAsked()).toEqual(['direct']);
    await story.press('ben', 'approve');
    await story.hours(1);

    expect(story.messages('ben').filter(({ channel }) => channel === RELEASES)).toEqual([]);
    const { shadow, sent, reason } = await recorded();
    expect(shadow?.text).toContainEqual({ person: ben.accountId });
    expect([sent, reason]).toEqual([undefined, expect.stringContaining('shadow mode')]);
  });

  it('records no text for a restricted work item', async () => {
    restrictTo(ada.accountId, ben.accountId);

    expect(await whereBenIsAsked()).toEqual(['direct']);
    expect((await recorded()).shadow).toBeUndefined();
  });

  it('hides the recorded text from an admin who has lost access', async () => {
    await whereBenIsAsked();
    restrictTo(ben.accountId);

    expect((await recorded()).shadow).toEqual({});
  });

  it('stays in shadow mode when it is chosen again, until it is turned on', async () => {
    for (const confirmsChannels of [false, true]) {
      const another = { ...definition, name: `Confirms: ${confirmsChannels}` };
      accepted(await story.admin('definitions/save', { definition: another, confirmsChannels }));
    }
    accepted(await story.admin('slack/set-channel', releases));
    expect(await listed()).toMatchObject([{ isShadow: true, isConfirmed: false }]);

    accepted(await story.admin('slack/confirm-channel', releases));

    expect(await whereBenIsAsked()).toEqual(['channel']);
    const changes = accepted(await story.admin('settings/history')).rows;
    expect(changes.filter(({ what }) => what.includes('shadow mode'))).toHaveLength(2);
  });

  it('records a pool’s offers, which are sent as direct messages instead', async () => {
    await story.sandbox.close();
    const work = await openWorkStory({ members: ['ben'], pool: { channel: { ...delivery.channel, workspace: TEAM } } });
    story = work;
    accepted(await story.admin('slack/shadow-channel', releases));

    await work.report();
    await story.settle(1);

    expect(story.messages('ben').map(({ channel }) => channel === RELEASES)).toEqual([false]);
    expect((await recorded()).shadow?.text?.join()).toContain('SHOP-3');
  });
});
