import { describe, expect, it } from 'vitest';
import { toSlackUserId } from '../../../src/base/shared/brand';
import { createSlackClient } from '../../../src/clients/slack/client';
import { BOT_TOKEN, givenWeb, json } from '../../messaging/bridge/given-web';
import { lacksRecordings } from '../../support/recordings';
import { answerTo } from './replay';

const slack = (method: string, nth = 0) =>
  createSlackClient(givenWeb(json(answerTo('slack', method, nth).body)).web, BOT_TOKEN);

describe.skipIf(lacksRecordings)('Slack’s recorded answers', () => {
  it('name the workspace and the bot', async () => {
    expect(await slack('auth.test').whoAmI()).toMatchObject({
      team: 'T00000001',
      botUser: 'U00000002',
      orgWide: false,
    });
  });

  it('tell people from bots, Slackbot, and deactivated accounts', async () => {
    const pages = await Promise.all([0, 1, 2].map((nth) => slack('users.list', nth).listUsers()));

    expect(pages.map(({ cursor }) => cursor)).toEqual(['text-35', 'text-56', 'text-72']);
    expect(pages.flatMap(({ items }) => items).filter(({ kind }) => kind !== 'bot')).toMatchObject([
      { kind: 'member', deleted: false, email: 'person6@mail.example', timeZone: 'America/New_York' },
      { kind: 'member', deleted: true, email: 'person7@mail.example', timeZone: undefined },
    ]);
    expect(await slack('users.info').fetchUser(toSlackUserId('U00000024'))).toMatchObject({
      kind: 'bot',
      deleted: true,
    });
  });

  it('tell channels from archived ones and from group messages', async () => {
    const open = { kind: 'public', archived: false, member: false, shared: false };

    expect(await slack('conversations.list', 1).listChannels()).toMatchObject({
      items: [...Array(5).fill(open), { archived: true }],
      cursor: 'text-16',
    });
    expect(await slack('conversations.list').listChannels()).toMatchObject({
      items: [{ kind: 'direct' }],
      cursor: undefined,
    });
    expect(await slack('conversations.info').fetchChannel('G00000006')).toMatchObject({ kind: 'direct' });
  });

  it('give the reason for a refusal', async () => {
    const title = { type: 'plain_text', text: 'Approve' } as const;

    await expect(slack('auth.test', 1).whoAmI()).rejects.toMatchObject({ code: 'not_authed' });
    await expect(slack('views.open').openView('1', { type: 'modal', title, blocks: [] })).rejects.toMatchObject({
      code: 'invalid_arguments',
      explanation: expect.stringContaining('missing required field: type'),
    });
  });
});
