import { describe, expect, it, onTestFinished } from 'vitest';
import { accountId, defaultWorld, slackUserId, type World, withColleagues } from '../../../sandbox/world/world';
import { DAY_MS } from '../../../src/base/shared/durations';
import { isInChannel } from '../../../src/messaging/core/channel/requests';
import { DELIVERY_MODES } from '../../../src/messaging/core/delivery';
import { KINDS } from '../../../src/messaging/core/model';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  SHOP_2,
  type Story,
  step,
  TEAM,
} from '../../support/story';

/** #releases is the default channel. Ada asks Ben, and Cleo only reads the channel. */

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const TITLE = 'Release checkout 2.4';
const NAMED = { mode: 'channel', channel: { id: RELEASES, name: 'releases' } };
const POLICIES = '40001';

async function openSite({ mode = 'channel', world = defaultWorld }: { mode?: string; world?: World } = {}) {
  const story = await openStory({ world });
  onTestFinished(() => story.sandbox.close());
  accepted(await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));
  const { settings } = accepted(await story.admin('slack/get'));
  accepted(await story.admin('slack/save-settings', { ...settings, delivery: mode }));
  const definition = await story.define('Review', [step(['ben'])]);
  return { ...story, definition };
}

const posts = (story: Story): readonly string[] =>
  story
    .messages('ada')
    .filter(({ channel }) => channel === RELEASES)
    .map(wordsOf);
const bensRequests = (story: Story): number =>
  story.messages('ben').filter(({ channel }) => channel !== RELEASES).length;
const closedSpaces = async (story: Story) => accepted(await story.admin('definitions/closed-spaces'));
const hideShop = (story: Story, from: readonly string[] = [CLEO]): void => story.sandbox.jira.hideProject('SHOP', from);

/** Starts an approval, and returns the numbers of new posts and of new direct messages to Ben. */
async function ask(story: Story, place = SHOP_1, name = 'Review'): Promise<{ posts: number; direct: number }> {
  const before = { posts: posts(story).length, direct: bensRequests(story) };
  await story.start(name, { place });
  await story.settle(1);
  return { posts: posts(story).length - before.posts, direct: bensRequests(story) - before.direct };
}
const POSTED = { posts: 1, direct: 0 };
const DIRECT = { posts: 0, direct: 1 };

describe('a space that a member of the default channel can’t open', () => {
  it.each(DELIVERY_MODES.filter((mode) => mode !== 'direct'))(
    'gets one direct message for each approver, and nothing in the channel, in the mode %s',
    async (mode) => {
      const story = await openSite({ mode });
      hideShop(story);

      expect(await ask(story)).toEqual(DIRECT);
      await story.press('ben', 'approve');
      await story.settle(10);

      expect([(await story.approval()).state, posts(story), bensRequests(story)]).toEqual(['approved', [], 1]);
      expect(JSON.stringify(await story.history())).toContain('Not everyone in the default channel can open its space');
    },
  );

  it('keeps a page out, while a space that everyone can open is posted', async () => {
    const story = await openSite();
    story.sandbox.confluence.restrictSpace(POLICIES, { users: [ADA, BEN] });

    expect([await ask(story, RETURN_POLICY), await ask(story)]).toEqual([DIRECT, POSTED]);
    expect(await closedSpaces(story)).toMatchObject([{ spaces: ['POL'] }]);
  });

  it('is named in Health until the definition chooses the channel, which allows it', async () => {
    const story = await openSite();
    hideShop(story);
    await ask(story);
    expect(await closedSpaces(story)).toMatchObject([
      { channel: 'releases', cause: 'space-closed-to-channel', spaces: ['SHOP'], definitions: [{ name: 'Review' }] },
    ]);

    const definition = { name: 'Review', steps: [step(['ben'])], terms: { delivery: NAMED } };
    accepted(await story.admin('definitions/save', { id: story.definition, version: 1, definition }));

    expect([await closedSpaces(story), await ask(story, SHOP_2)]).toEqual([[], POSTED]);
  });

  it('is previewed with direct messages', async () => {
    const story = await openSite();
    const preview = async (): Promise<string> =>
      JSON.stringify(accepted(await story.at(SHOP_2, 'approvals/preview', 'ada', { definitionId: story.definition })));
    hideShop(story);
    expect(await preview()).toContain('#releases');

    await ask(story);

    expect(await preview()).not.toContain('#releases');
  });

  it('stays out for a step that names no channel, although its definition names one', async () => {
    const story = await openSite();
    hideShop(story);
    await story.define('Own', [step(['ben'], { delivery: { mode: 'channel' } })], { terms: { delivery: NAMED } });

    expect(await ask(story, SHOP_1, 'Own')).toEqual(DIRECT);
  });

  it('leaves Health within a day once the member has access, and is posted again', async () => {
    const story = await openSite();
    hideShop(story);
    await ask(story);

    hideShop(story, []);
    await story.hours(26);

    expect([await closedSpaces(story), await ask(story, SHOP_2)]).toEqual([[], POSTED]);
  });

  it('is noticed if the member can open only the work item that she has reported', async () => {
    const story = await openSite();
    const id = await story.createItem(CLEO, { project: { key: 'SHOP' }, summary: 'Cleo’s vacation' });
    story.sandbox.jira.limitToOwnWork('SHOP', [CLEO]);
    const own = { kind: 'work-item', id: story.sandbox.jira.workItem(id)?.id ?? id } as const;

    expect([await ask(story, own), await ask(story)]).toEqual([POSTED, DIRECT]);
  });

  it('has no draft in shadow mode', async () => {
    const story = await openSite();
    accepted(await story.admin('slack/shadow-channel', { teamId: TEAM, channel: RELEASES }));
    hideShop(story);

    expect(await ask(story)).toEqual(DIRECT);
    expect(JSON.stringify(story.stored('notification'))).not.toContain('"shadow":');
  });
});

describe('a space that is closed after a post', () => {
  /** What makes Baton send each kind of message, once the work item has a new title. */
  const CAUSES: Record<string, (story: Story) => Promise<unknown>> = {
    'channel-request': (story) => story.start('Second'),
    'channel-outcome': (story) => story.decide('ben', 'approve'),
  };

  it.each(KINDS.filter((kind) => isInChannel({ kind })))('shows no new title in a %s', async (kind) => {
    const story = await openSite();
    await story.define('Second', [step(['ben'])]);
    await ask(story);
    expect(posts(story).join()).toContain(TITLE);
    hideShop(story);
    await story.hours(25);

    await story.editItem('SHOP-1', ADA, { summary: 'Dismissal of Cleo Dale' });
    await CAUSES[kind](story);
    await story.settle(10);

    expect(posts(story).join()).not.toContain('Dismissal');
  });
});

describe('the members who count', () => {
  const member = { team: TEAM, channel: RELEASES };

  it('are not bots, or people without an account or a license for the product', async () => {
    const story = await openSite();
    for (const user of ['U0ROBOT01', 'U0MARA001', 'U0GIL0001']) story.sandbox.slack.join({ ...member, user });
    story.sandbox.jira.setLicense(CLEO, false);

    expect([await ask(story), await closedSpaces(story)]).toEqual([POSTED, []]);
  });

  it('include a guest in Slack who has an account', async () => {
    const story = await openSite();
    story.sandbox.slack.changeMember(TEAM, PEOPLE.cleo.slack, { guest: true });
    hideShop(story);

    expect(await ask(story)).toEqual(DIRECT);
  });
});

describe('unknown access', () => {
  const refuse =
    (method: string, error: string, times = 999) =>
    (story: Story) =>
      story.sandbox.faults.add([{ at: `slack:${method}`, kind: 'slack-error', error, times }]);

  it.each([
    ['Baton may not browse users', (story: Story) => story.sandbox.jira.letAppBrowseUsers(false)],
    ['the connection may not read the members', refuse('conversations.members', 'missing_scope')],
  ])('counts as no access, and is named in Health, if %s', async (_cause, obscure) => {
    const story = await openSite();
    obscure(story);

    expect(await ask(story)).toEqual(DIRECT);
    expect(await closedSpaces(story)).toMatchObject([{ cause: 'channel-access-unknown', spaces: ['SHOP'] }]);
  });

  it('asks each approver once, and directly, while Slack can’t list the members', async () => {
    const story = await openSite();
    refuse('conversations.members', 'fetch_members_failed')(story);

    expect(await ask(story)).toEqual(DIRECT);
    await story.settle(180);

    expect([posts(story), bensRequests(story), await closedSpaces(story)]).toEqual([[], 1, []]);
  });

  it('only delays the post if one lookup of a member fails', async () => {
    const story = await openSite();
    refuse('users.info', 'service_unavailable', 1)(story);

    expect(await ask(story)).toEqual(POSTED);
  });
});

describe('a channel with more members than one batch has', () => {
  const inChannel = (handle: string) => ({ team: TEAM, channel: RELEASES, user: slackUserId(handle) });
  const HANDLES = Array.from({ length: 110 }, (_, nth) => `p${100 + nth}`);
  const LAST_MEMBER = accountId('p209');

  async function openLargeSite() {
    const colleagues = HANDLES.map((handle) => ({ handle, name: `Person ${handle}` }));
    const story = await openSite({ world: withColleagues(defaultWorld, colleagues) });
    for (const handle of HANDLES) story.sandbox.slack.join(inChannel(handle));
    for (const name of ['Second', 'Third']) await story.define(name, [step(['ben'])]);
    return story;
  }

  it('gets no title until all have been checked, and stays open while they are checked again', async () => {
    const story = await openLargeSite();

    expect([await ask(story), await closedSpaces(story)]).toEqual([DIRECT, []]);
    expect(JSON.stringify(await story.history())).toContain('Baton was still checking');
    await story.settle(5);
    expect([posts(story), bensRequests(story)]).toEqual([[], 1]);
    await story.press('ben', 'approve');
    await story.settle(10);
    expect([(await story.approval()).state, posts(story)]).toEqual(['approved', []]);
    expect(await ask(story, SHOP_2)).toEqual(POSTED);

    story.sandbox.clock.advance(4 * DAY_MS);
    expect([await ask(story, SHOP_1, 'Second'), await ask(story, SHOP_1, 'Third')]).toEqual([POSTED, POSTED]);
  });

  it('gets no title of a space that its last member can’t open, until a whole pass finds no one', async () => {
    const story = await openLargeSite();
    hideShop(story, [LAST_MEMBER]);

    expect(await ask(story)).toEqual(DIRECT);
    await story.settle(5);
    expect(await closedSpaces(story)).toMatchObject([{ cause: 'space-closed-to-channel', spaces: ['SHOP'] }]);
    expect(await ask(story, SHOP_2)).toEqual(DIRECT);

    // The next pass finds nothing in its first batch.
    story.sandbox.clock.advance(4 * DAY_MS);
    expect(await ask(story, SHOP_1, 'Second')).toEqual(DIRECT);
    await story.settle(20);
    expect(await closedSpaces(story)).toHaveLength(1);

    hideShop(story, []);
    story.sandbox.clock.advance(4 * DAY_MS);
    await story.settle(30);
    expect([await closedSpaces(story), await ask(story, SHOP_1, 'Third')]).toEqual([[], POSTED]);
  });

  it('has no member skipped if others leave between two batches', async () => {
    const story = await openLargeSite();
    hideShop(story, [accountId('p155')]);
    await story.start('Review');

    for (const handle of HANDLES.slice(0, 20)) story.sandbox.slack.leave(inChannel(handle));
    await story.settle(5);

    expect([await ask(story, SHOP_2), posts(story)]).toEqual([DIRECT, []]);
  });

  it('has a member checked again who could open the first work item as its reporter', async () => {
    const story = await openLargeSite();
    const id = await story.createItem(CLEO, { project: { key: 'SHOP' }, summary: 'Cleo’s vacation' });
    story.sandbox.jira.limitToOwnWork('SHOP', [CLEO]);
    await story.start('Review', { place: { kind: 'work-item', id: story.sandbox.jira.workItem(id)?.id ?? id } });
    await story.start('Second');
    await story.settle(5);

    expect([await ask(story, SHOP_1, 'Third'), posts(story)]).toEqual([DIRECT, []]);
  });
});
