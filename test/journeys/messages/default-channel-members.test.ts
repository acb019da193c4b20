import { expect, it, onTestFinished } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
  TEAM,
} from '../../support/story';

/** #releases is the default channel. Ada asks Ben, and Cleo only reads the channel. */

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const POLICIES = '40001';

async function openSite(): Promise<Story> {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  accepted(await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));
  const { settings } = accepted(await story.admin('slack/get'));
  accepted(await story.admin('slack/save-settings', { ...settings, delivery: 'channel' }));
  await story.define('Review', [step(['ben'])]);
  return story;
}

async function isPosted(story: Story, place = SHOP_1): Promise<boolean> {
  const countPosts = () => story.sandbox.slack.messages(TEAM).filter(({ channel }) => channel === RELEASES).length;
  const before = countPosts();
  await story.start('Review', { place });
  await story.settle(1);
  return countPosts() > before;
}

const closedSpaces = async (story: Story) => accepted(await story.admin('definitions/closed-spaces'));
const closePolicies = ({ sandbox }: Story): void => sandbox.confluence.restrictSpace(POLICIES, { users: [ADA, BEN] });

it.each<[string, (sandbox: Story['sandbox']) => void]>([
  ['has a deactivated Atlassian account', ({ jira }) => jira.setActive(CLEO, false)],
  ['has no license for Confluence', ({ confluence }) => confluence.setLicense(CLEO, 'none')],
  ['is deactivated in Slack', ({ slack }) => slack.changeMember(TEAM, PEOPLE.cleo.slack, { deactivated: true })],
  ['is a bot with a colleague’s address', ({ slack }) => slack.changeMember(TEAM, PEOPLE.cleo.slack, { bot: true })],
])('posts a page if the only member who can’t open its space %s', async (_what, change) => {
  const story = await openSite();
  closePolicies(story);
  change(story.sandbox);

  expect(await isPosted(story, RETURN_POLICY)).toBe(true);
});

it('posts a page if that member’s account was deactivated after Baton had found it', async () => {
  const story = await openSite();
  expect(await isPosted(story)).toBe(true);
  closePolicies(story);
  story.sandbox.jira.setActive(CLEO, false);

  expect(await isPosted(story, RETURN_POLICY)).toBe(true);
});

it('posts nothing if Baton knows the members’ accounts, but may not ask Jira about their access', async () => {
  const story = await openSite();
  expect(await isPosted(story, RETURN_POLICY)).toBe(true);
  story.sandbox.jira.letAppBrowseUsers(false);

  expect(await isPosted(story)).toBe(false);
  expect(await closedSpaces(story)).toMatchObject([{ cause: 'channel-access-unknown', spaces: ['SHOP'] }]);
});

it('posts nothing if Slack shows no member’s address', async () => {
  const story = await openSite();
  for (const { slack } of [PEOPLE.ada, PEOPLE.ben, PEOPLE.cleo])
    story.sandbox.slack.changeMember(TEAM, slack, { email: '' });

  expect(await isPosted(story)).toBe(false);
  expect(await closedSpaces(story)).toMatchObject([{ cause: 'channel-access-unknown', spaces: ['SHOP'] }]);
});

it('keeps a space closed after the page on which it was checked has moved to an open one', async () => {
  const story = await openSite();
  closePolicies(story);
  expect(await isPosted(story, RETURN_POLICY)).toBe(false);

  const openSpace = defaultWorld.spaces.find(({ id }) => id !== POLICIES);
  story.sandbox.confluence.move(RETURN_POLICY.id, openSpace?.id ?? '', ADA);
  await story.hours(26);

  expect(await closedSpaces(story)).toMatchObject([{ cause: 'space-closed-to-channel', spaces: ['POL'] }]);
});
