import { createHmac } from 'node:crypto';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { buttonsOf, choicesOf } from '../../support/slack-reading';
import { openStory, PEOPLE, SHOP_1, type Story, TEAM } from '../../support/story';

const { ada, ben } = PEOPLE;
const OTHER_TEAM = 'T0HARBR01';

type SlackRequest = { url: string; headers: Record<string, string>; body: string };

/** The request that Slack sends when this person presses Approve. */
function clickBy(story: Story, by: 'ben' | 'cleo'): SlackRequest {
  const { channel, ts } = story.message(by);
  return story.sandbox.slack.requestOfClick({ team: TEAM, channel, ts, user: PEOPLE[by].slack, actionId: 'approve' });
}

async function send(story: Story, { url, headers, body }: SlackRequest) {
  const response = await story.sandbox.webTrigger(url, { headers, body });
  await story.sandbox.drain();
  return { status: response.status, body: await response.text() };
}

describe('request validation, which must leave all data unchanged', () => {
  let story: Story;
  let before: ReturnType<typeof everything>;

  const everything = () => ({
    approvals: story.stored('approval'),
    audit: story.stored('audit'),
    messages: story.sandbox.slack
      .messages(TEAM)
      .filter(({ ephemeralTo }) => ephemeralTo === undefined)
      .map(({ ts, text, blocks }) => ({ ts, text, buttons: buttonsOf({ blocks }) })),
    item: story.sandbox.jira.workItem('SHOP-1'),
    mails: story.sandbox.mail.all(),
  });

  beforeAll(async () => {
    story = await openStory();
    await story.start('Release approval');
    await story.start('Purchase');
    before = everything();
  });
  afterEach(() => expect(everything()).toEqual(before));

  /** A genuine click by Ben, changed and signed again as only Slack can. */
  function changedClick(change: object, at = story.sandbox.clock.now()): SlackRequest {
    const { url, body } = clickBy(story, 'ben');
    const payload = { ...JSON.parse(new URLSearchParams(body).get('payload') ?? ''), ...change };
    const signed = new URLSearchParams({ payload: JSON.stringify(payload) }).toString();
    const timestamp = String(Math.floor(at / 1_000));
    const digest = createHmac('sha256', story.sandbox.signingSecret).update(`v0:${timestamp}:${signed}`).digest('hex');
    const headers = { 'X-Slack-Request-Timestamp': timestamp, 'X-Slack-Signature': `v0=${digest}` };
    return { url, body: signed, headers };
  }

  it.each([
    ['by a colleague', { user: { id: ada.slack, team_id: TEAM } }, `These buttons belong to <@${ben.slack}>`],
    [
      'by a person from another workspace',
      { user: { id: ben.slack, team_id: OTHER_TEAM } },
      'Only members of Baton’s own workspace',
    ],
    [
      'in a workspace that is not connected',
      { user: { id: ben.slack, team_id: OTHER_TEAM }, team: { id: OTHER_TEAM } },
      'no longer connected to this workspace',
    ],
  ])('refuses a click %s', async (_who, change, words) => {
    expect(await send(story, changedClick(change))).toMatchObject({ status: 200 });
    expect(story.whispers('ben').at(-1)).toContain(words);
  });

  it.each([
    ['the token of another message', () => buttonsOf(story.messages('ben')[0] ?? { blocks: [] })[0]?.value],
    ['a token that matches no message', () => 'apr-00000000000000000000:000000000000000000000000'],
    ['a malformed token', () => '../../etc/passwd'],
  ])('refuses a click with %s', async (_whose, token) => {
    const [action] = z
      .array(z.looseObject({}))
      .parse(JSON.parse(new URLSearchParams(clickBy(story, 'ben').body).get('payload') ?? '').actions);

    await send(story, changedClick({ actions: [{ ...action, value: token() }] }));

    expect(story.whispers('ben').at(-1)).toContain('Baton does not know this message, so nothing was changed.');
  });

  it.each([
    ['without a signature', () => ({ ...changedClick({}), headers: {} }), 'header-missing'],
    [
      'signed with another secret',
      () => {
        const click = changedClick({});
        return { ...click, headers: { ...click.headers, 'X-Slack-Signature': `v0=${'0'.repeat(64)}` } };
      },
      'signature-wrong',
    ],
    ['signed six minutes ago', () => changedClick({}, story.sandbox.clock.now() - 6 * 60_000), 'timestamp-stale'],
  ])('refuses a request %s', async (_how, request, reason) => {
    expect(await send(story, request())).toEqual({ status: 401, body: `signature: ${reason}` });
  });

  it('refuses a decision in the panel by a person who is not an approver', async () => {
    expect(await story.decide('ada', 'approve')).toEqual({
      ok: false,
      error: 'You’re not an approver here.',
    });
  });

  it('refuses a decision in the panel of another work item', async () => {
    const { id: approvalId } = await story.approval('ben', SHOP_1);

    const input = { approvalId, decision: 'approve', requestId: 'request-elsewhere' };

    expect(await story.onItem('approvals/decide', 'ben', input, '10002')).toMatchObject({
      ok: false,
      error: expect.stringContaining('does not exist on this work item'),
    });
  });

  it('refuses to list the approvals of a work item that Jira does not show', async () => {
    expect(await story.onItem('approvals/list', 'dev', {}, '99999')).toEqual({
      ok: false,
      error: 'You can’t open this work item in Jira. Ask for access first.',
    });
  });

  it.each(['slack/get', 'definitions/list'] as const)(
    'refuses %s for a person who is not an administrator',
    async (call) => {
      expect(await story.admin(call, {}, 'ben')).toEqual({
        ok: false,
        error: 'Only a Jira admin can do this. Ask one, or sign in as one.',
      });
    },
  );
});

it('applies a click only once if Slack delivers it twice', async () => {
  const story = await openStory();
  await story.start('Release approval');
  const click = clickBy(story, 'ben');

  await send(story, click);
  const before = [story.stored('approval'), story.stored('audit')];
  await send(story, click);

  expect([story.stored('approval'), story.stored('audit')]).toEqual(before);
  expect(story.whispers('ben')).toEqual([expect.stringContaining('You approved')]);
});

it('explains why a click after the outcome is too late, and removes the leftover buttons', async () => {
  const story = await openStory();
  await story.start('Release approval');
  const late = clickBy(story, 'cleo');
  story.sandbox.faults.add([{ at: 'slack:chat.update', times: 9, kind: 'server-error', status: 503 }]);
  await story.press('ben', 'reject');
  expect(choicesOf(story.message('cleo'))).toEqual(['approve', 'reject']);
  story.sandbox.faults.clear();

  await send(story, late);

  expect(story.whispers('cleo').at(-1)).toContain(`Too late: <@${ben.slack}> rejected`);
  expect(choicesOf(story.message('cleo'))).toEqual([]);
});
