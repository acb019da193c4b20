import { describe, expect, it } from 'vitest';
import { accountOf, crowd } from '../../../bench/crowd';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, SHOP_1_NAME, type Story, step, TEAM } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
/** Ben is a member and Cleo is not. */
const SHOP_FLOOR = 'C0SHOPFLR';
/** A channel that is shared with another company and has a guest. */
const SHARED = 'C0LAUNCH1';
const EVE_OF_THE_OTHER_COMPANY = 'U0EVE0001';
const MARA_THE_GUEST = 'U0MARA001';

async function askIn(channel: string, faults: Parameters<Story['sandbox']['faults']['add']>[0] = []): Promise<Story> {
  const story = await openStory();
  if (channel === SHARED) accepted(await story.admin('slack/confirm-channel', { teamId: TEAM, channel }));
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: channel, name: 'by its id' } };
  await story.define('Ship it', [step(['ben', 'cleo'])], { terms: { delivery } });
  story.sandbox.faults.add(faults);
  await story.start('Ship it');
  return story;
}

/** Returns Baton's messages that everyone in the channel can see, including replies in threads. */
const postsIn = ({ sandbox }: Story, channel: string) =>
  sandbox.slack
    .messages(TEAM)
    .filter((each) => each.channel === channel && each.botId !== undefined && each.ephemeralTo === undefined);

function requestIn(story: Story, channel: string) {
  const [request] = postsIn(story, channel);
  if (request === undefined) throw new Error(`nothing was posted in ${channel}`);
  return request;
}

/** Presses a button of the request, and returns what Slack then shows to this person alone. */
async function press(story: Story, channel: string, user: string, actionId = 'approve') {
  const { sandbox } = story;
  sandbox.clock.advance(1_000);
  await sandbox.slack.click({ team: TEAM, channel, ts: requestIn(story, channel).ts, user, actionId });
  await sandbox.drain();
  return sandbox.slack.messages(TEAM).findLast(({ ephemeralTo }) => ephemeralTo === user)?.text;
}

it('posts the request in the channel, accepts decisions there, and announces the outcome in the thread', async () => {
  const story = await askIn(RELEASES);
  expect(wordsOf(requestIn(story, RELEASES))).toContain(`Waiting for <@${ben.slack}> and <@${cleo.slack}>`);

  expect(await press(story, RELEASES, ben.slack)).toBe('You approved SHOP-1.');
  expect(await press(story, RELEASES, ben.slack)).toContain('You already approved');
  expect(wordsOf(requestIn(story, RELEASES))).toContain(`<@${ben.slack}> approved`);
  expect(await story.inbox('cleo')).toHaveLength(1);
  expect(await press(story, RELEASES, cleo.slack)).toContain('The approval is complete.');

  const [request, progress, reply, ...others] = postsIn(story, RELEASES);
  expect(choicesOf(requestIn(story, RELEASES))).toEqual([]);
  expect(reply).toMatchObject({
    threadTs: request?.ts,
    text: 'Cleo Dale approved. 2 of 2 approvals. Approved, and final.',
  });
  expect(progress).toMatchObject({ threadTs: request?.ts, text: 'Ben Castle approved. 1 of 2 approvals.' });
  expect([...others, ...story.requests('ben').filter(({ channel }) => channel !== RELEASES)]).toEqual([]);
});

describe('a post that Slack didn’t confirm, and that a click reveals after the outcome', () => {
  async function decideElsewhere(): Promise<Story> {
    const story = await askIn(RELEASES, [
      { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'internal_error', effect: 'after' },
    ]);
    await story.settle(1);
    await story.decide('ben', 'approve');
    await story.decide('cleo', 'approve');
    await story.settle(1);
    return story;
  }

  it('gets the outcome in its thread, once', async () => {
    const story = await decideElsewhere();
    expect(postsIn(story, RELEASES)).toHaveLength(1);

    await press(story, RELEASES, ben.slack);
    await story.settle(10);

    const [request, ...replies] = postsIn(story, RELEASES);
    expect(replies).toMatchObject([
      {
        threadTs: request?.ts,
        text: 'Ben Castle approved. Cleo Dale approved. 2 of 2 approvals. Approved, and final.',
      },
    ]);
  });

  it('gets no reply if the approval is archived', async () => {
    const story = await decideElsewhere();
    accepted(await story.act('ada', { type: 'archive' }));

    await press(story, RELEASES, ben.slack);
    await story.settle(10);

    expect(postsIn(story, RELEASES).map(wordsOf)).toEqual([expect.stringContaining('This approval was archived.')]);
  });
});

it('sends a direct message to an approver who is not in the channel', async () => {
  const story = await askIn(SHOP_FLOOR);

  expect(wordsOf(requestIn(story, SHOP_FLOOR))).toContain(`Waiting for <@${ben.slack}> and Cleo Dale`);
  await story.press('cleo', 'approve');
  await press(story, SHOP_FLOOR, ben.slack);

  expect(wordsOf(requestIn(story, SHOP_FLOOR))).toContain(`Approved: ${SHOP_1_NAME}`);
  expect(wordsOf(story.message('cleo'))).toContain(`Approved: ${SHOP_1_NAME}`);
  const requests = (await story.history()).filter(({ kind }) => kind === 'request');
  expect(requests.map(({ surface, status }) => [surface, status]).sort()).toEqual([
    ['slack-channel', 'suppressed'],
    ['slack-message', 'updated'],
  ]);
});

it.each([
  { count: 14, body: undefined, direct: 0 },
  { count: 100, body: undefined, direct: 0 },
  { count: 3, body: 'Please decide.', direct: 3 },
  { count: 30, body: 'Please decide.', direct: 30 },
])('asks each of $count channel members once, $direct of them directly', async ({ count, body, direct }) => {
  const story = await crowd(count);
  const handles = Array.from({ length: count }, (_, n) => `person${n}`);
  const users = handles.map((handle) => `U${handle.toUpperCase()}`);
  for (const user of users) story.sandbox.slack.join({ team: TEAM, channel: RELEASES, user });
  const text = body && { label: 'Approval requested', body };
  accepted(await story.admin('templates/save', { id: 'approval.channel-request', text }));
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  const asks = { type: 'user', people: handles.map(accountOf) };
  await story.define('Ship it', [step([], { asks, delivery })]);

  await story.start('Ship it');
  await story.settle(5);

  const mentioned = users.filter((user) => wordsOf(requestIn(story, RELEASES)).includes(`<@${user}>`));
  const others = story.sandbox.slack.messages(TEAM).filter(({ channel }) => channel !== RELEASES);
  expect([mentioned.length, others.length]).toEqual([count - direct, direct]);
});

it('sends direct messages when Baton cannot join the channel, and tells administrators what to do', async () => {
  const story = await askIn(RELEASES, [
    { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'not_in_channel' },
    { at: 'slack:conversations.join', kind: 'slack-error', error: 'too_many_members' },
  ]);
  await story.settle(10);

  expect(postsIn(story, RELEASES)).toEqual([]);
  expect([story.requests('ben').length, story.requests('cleo').length]).toEqual([1, 1]);
  expect(await story.history('fallen-back')).toMatchObject([
    { kind: 'channel-request', reason: expect.stringContaining('this one is full') },
  ]);
});

it.each([
  ['a member of another company', EVE_OF_THE_OTHER_COMPANY, 'Only members of Baton’s own workspace'],
  ['a guest without a known account', MARA_THE_GUEST, 'does not know which Atlassian account is yours'],
  ['a colleague who is not an approver', ada.slack, `Baton asked <@${ben.slack}> and <@${cleo.slack}>`],
])('refuses a click by %s in a shared channel', async (_who, user, words) => {
  const story = await askIn(SHARED);
  const before = [story.stored('approval'), requestIn(story, SHARED)];

  expect(await press(story, SHARED, user)).toContain(words);

  expect([story.stored('approval'), requestIn(story, SHARED)]).toEqual(before);
});

it('shows comments in the details only to the approval’s participants', async () => {
  const story = await askIn(SHARED);
  await story.decide('ben', 'approve', 'The price is a secret.');

  await press(story, SHARED, cleo.slack, 'view');
  await press(story, SHARED, MARA_THE_GUEST, 'view');

  const seenBy = (user: string) => JSON.stringify(story.sandbox.slack.open({ team: TEAM, user }).views);
  expect(seenBy(cleo.slack)).toContain('The price is a secret.');
  expect(seenBy(MARA_THE_GUEST)).not.toMatch(/secret|approved/);
});

it('keeps later edits to a restricted work item out of the channel, and counts only decisions by people with access', async () => {
  const story = await askIn(RELEASES);
  story.sandbox.jira.restrict(
    'SHOP-1',
    { users: [ada.accountId, cleo.accountId, APP_ACCOUNT.accountId] },
    ada.accountId,
  );
  await story.editItem('SHOP-1', ada.accountId, { summary: 'Secret merger' });

  await press(story, RELEASES, ben.slack);
  await press(story, RELEASES, cleo.slack);
  await story.settle(1);

  expect(JSON.stringify([postsIn(story, RELEASES), await story.openHome('ben')])).not.toContain('Secret merger');
  expect(wordsOf(requestIn(story, RELEASES))).toContain('1 of 2');
});
