import { describe, expect, it, vi } from 'vitest';
import type { HttpFetch } from '../../../src/base/ports';
import { toSlackUserId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../../src/base/shared/errors';
import { createSlackClient } from '../../../src/clients/slack/client';
import {
  API,
  BOT_TOKEN,
  formOf,
  type GivenAnswer,
  givenWeb,
  json,
  MESSAGE,
  methodOf,
  PLACE,
  text,
  thrownBy,
} from '../../messaging/bridge/given-web';

const BEN = toSlackUserId('U0BEN0001');

function given(answers: GivenAnswer | readonly GivenAnswer[], apiUrl = API) {
  const { calls, web } = givenWeb(answers, { apiUrl });
  return { calls, client: createSlackClient(web, BOT_TOKEN) };
}

const refusing = (error: string) => json({ ok: false, error });
const posted = json({ ok: true, ...PLACE, message: {} });
const AS_TYPED = { parse: 'none', link_names: 'false' };

describe('a message', () => {
  it('is posted to a person, and its channel and timestamp are returned', async () => {
    const { client, calls } = given(posted);

    expect(await client.post(BEN, MESSAGE)).toEqual(PLACE);
    expect(calls.map(methodOf)).toEqual(['chat.postMessage']);
    expect(calls.map(formOf)).toEqual([
      {
        channel: BEN,
        text: MESSAGE.text,
        blocks: JSON.stringify(MESSAGE.blocks),
        ...AS_TYPED,
        unfurl_links: 'false',
        unfurl_media: 'false',
      },
    ]);
  });

  it('is posted and updated in a channel whose ID has changed', async () => {
    const { web, calls } = givenWeb(posted, { apiUrl: API });
    const client = createSlackClient(web, BOT_TOKEN, undefined, { G1: 'C1' });

    await client.post('G1', MESSAGE);
    await client.update({ channel: 'G1', ts: '1.1' }, MESSAGE);

    expect(calls.map(formOf)).toMatchObject([{ channel: 'C1' }, { channel: 'C1', ts: '1.1' }]);
  });

  it('is posted in a thread of a channel', async () => {
    const { client, calls } = given(posted);

    await client.post('C0RELEASES', MESSAGE, { threadTs: '1791792000.000001' });

    expect(calls.map(formOf)).toMatchObject([{ channel: 'C0RELEASES', thread_ts: '1791792000.000001' }]);
  });

  it.each([
    ['no channel', { ok: true, ts: PLACE.ts }],
    ['no ts', { ok: true, channel: PLACE.channel }],
  ])('has an unknown outcome when the answer has %s', async (_what, body) => {
    const { client } = given(json(body));

    expect(await thrownBy(client.post(BEN, MESSAGE))).toBeInstanceOf(UnknownOutcomeError);
  });

  it('is updated with the same text options as when it is posted', async () => {
    const { client, calls } = given(posted);

    await client.update(PLACE, MESSAGE);

    expect(calls.map(methodOf)).toEqual(['chat.update']);
    expect(calls.map(formOf)).toMatchObject([{ ...PLACE, ...AS_TYPED }]);
  });
});

describe('a request', () => {
  it('has a deadline, follows no redirect and sends the token only in a header', async () => {
    const { client, calls } = given(posted);

    await client.post(BEN, MESSAGE);

    const [call] = calls;
    expect(call?.init).toMatchObject({ method: 'POST', redirect: 'error', signal: expect.any(AbortSignal) });
    expect(new Headers(call?.init.headers).get('authorization')).toBe(`Bearer ${BOT_TOKEN}`);
    expect(`${call?.url} ${call?.init.body}`).not.toContain(BOT_TOKEN);
  });

  it('uses the token of its own client during parallel calls', async () => {
    const seen: (string | null)[] = [];
    const http: HttpFetch = async (_url, init) => {
      seen.push(new Headers(init?.headers).get('authorization'));
      return Response.json({ ok: true, ...PLACE });
    };
    const clients = ['xoxb-1', 'xoxb-2', 'xoxb-3'].map((each) => createSlackClient({ http, apiUrl: API }, each));

    await Promise.all(clients.map((client) => client.post(BEN, MESSAGE)));

    expect(seen.sort()).toEqual(['Bearer xoxb-1', 'Bearer xoxb-2', 'Bearer xoxb-3']);
  });

  it('writes nothing to the console', async () => {
    const said: unknown[] = [];
    for (const level of ['debug', 'info', 'log', 'warn', 'error'] as const) {
      vi.spyOn(console, level).mockImplementation((...words) => void said.push(...words));
    }
    const remarks = { messages: ['[ERROR] SHOP-1', '[WARN] SHOP-1'], warnings: ['SHOP-1'] };
    const { client } = given(json({ ok: true, ...PLACE, response_metadata: remarks }));

    await client.post(BEN, { ...MESSAGE, text: '', blocks: [] });

    expect(said).toEqual([]);
  });

  it('uses the configured address', async () => {
    const { client, calls } = given(posted, 'http://127.0.0.1:4700/api/');

    await client.update(PLACE, MESSAGE);

    expect(calls.map(({ url }) => url)).toEqual(['http://127.0.0.1:4700/api/chat.update']);
  });
});

describe('a person', () => {
  const user = {
    id: BEN,
    team_id: 'T0LIGHT01',
    name: 'ben',
    real_name: 'Ben Castle',
    tz: 'Europe/Berlin',
    profile: { email: 'ben@lighthouse.example', display_name: '' },
  };
  const ben = {
    id: BEN,
    team: 'T0LIGHT01',
    kind: 'member',
    deleted: false,
    stranger: false,
    name: 'Ben Castle',
    fullName: 'Ben Castle',
    picture: undefined,
    email: 'ben@lighthouse.example',
    emailConfirmed: true,
    timeZone: 'Europe/Berlin',
    enterprise: undefined,
  };

  it('is looked up by email address in lower case', async () => {
    const { client, calls } = given(json({ ok: true, user: { id: BEN } }));

    expect(await client.fetchUserByEmail('Ben.Castle@Lighthouse.Example')).toMatchObject({ id: BEN });
    expect(calls.map(formOf)).toEqual([{ email: 'ben.castle@lighthouse.example' }]);
  });

  it('is looked up by the original email address if the lowercase address is not found', async () => {
    const { client, calls } = given([refusing('users_not_found'), json({ ok: true, user })]);

    expect(await client.fetchUserByEmail('Ben@Lighthouse.example')).toEqual(ben);
    expect(calls.map(formOf)).toEqual([{ email: 'ben@lighthouse.example' }, { email: 'Ben@Lighthouse.example' }]);
  });

  it('is undefined for an unknown email address', async () => {
    const { client, calls } = given(refusing('users_not_found'));

    expect(await client.fetchUserByEmail('unknown@lighthouse.example')).toBeUndefined();
    expect(calls).toHaveLength(1);
  });

  it.each([
    ['an outage', text('', { status: 503 }), TransientError],
    ['a missing scope', refusing('missing_scope'), PermanentError],
  ])('is not reported as missing because of %s', async (_what, answer, kind) => {
    const { client } = given(answer);

    expect(await thrownBy(client.fetchUserByEmail('ben@lighthouse.example'))).toBeInstanceOf(kind);
    expect(await thrownBy(client.fetchUser(BEN))).toBeInstanceOf(kind);
  });

  it.each<[string, object, object]>([
    ['a member', {}, {}],
    ['a deactivated member', { deleted: true }, { deleted: true }],
    ['a bot', { is_bot: true }, { kind: 'bot' }],
    ['Slackbot', { id: 'USLACKBOT', is_bot: false }, { id: 'USLACKBOT', kind: 'bot' }],
    ['a guest', { is_restricted: true }, { kind: 'guest' }],
    ['a single-channel guest', { is_restricted: true, is_ultra_restricted: true }, { kind: 'single-channel-guest' }],
    ['a user from another company', { is_stranger: true, team_id: 'T0OTHER01' }, { stranger: true, team: 'T0OTHER01' }],
    ['a user with an unconfirmed email address', { is_email_confirmed: false }, { emailConfirmed: false }],
    ['a user with a display name', { profile: { display_name: 'Benny' } }, { name: 'Benny', email: undefined }],
    [
      'an Enterprise Grid user',
      { enterprise_user: { id: 'W1', enterprise_id: 'E1', teams: ['T0LIGHT01'] } },
      { enterprise: { id: 'E1', user: 'W1', teams: ['T0LIGHT01'] } },
    ],
    [
      'a user without optional fields',
      { team_id: null, tz: null, profile: null },
      { team: undefined, timeZone: undefined, email: undefined },
    ],
  ])('is parsed from the response for %s', async (_what, changes, expected) => {
    const { client, calls } = given(json({ ok: true, user: { ...user, ...changes } }));

    expect(await client.fetchUser(BEN)).toEqual({ ...ben, ...expected });
    expect(calls.map(formOf)).toEqual([{ user: BEN }]);
  });

  it('is undefined for an unknown id', async () => {
    expect(await given(refusing('user_not_found')).client.fetchUser(BEN)).toBeUndefined();
  });

  it('is listed page by page', async () => {
    const { client, calls } = given([
      json({ ok: true, members: [user], response_metadata: { next_cursor: 'abc=' } }),
      json({ ok: true, members: [], response_metadata: { next_cursor: '' } }),
    ]);

    const first = await client.listUsers();
    const last = await client.listUsers(first.cursor);

    expect([first, last]).toEqual([
      { items: [ben], cursor: 'abc=' },
      { items: [], cursor: undefined },
    ]);
    expect(calls.map(formOf)).toEqual([{ limit: '200' }, { limit: '200', cursor: 'abc=' }]);
  });
});

describe('a channel', () => {
  const channel = { id: 'C1', name: 'releases', is_private: false, is_archived: false, is_member: true };
  const releases = { id: 'C1', name: 'releases', kind: 'public', archived: false, member: true, shared: false };

  it.each<[string, object, object]>([
    ['public', {}, {}],
    ['private', { is_private: true }, { kind: 'private' }],
    ['archived', { is_archived: true }, { archived: true }],
    ['one that Baton has not joined', { is_member: false }, { member: false }],
    ['shared with another company', { is_ext_shared: true }, { shared: true }],
    ['a direct message', { is_im: true, name: undefined }, { kind: 'direct', name: undefined }],
    ['a group direct message', { is_mpim: true, is_private: true }, { kind: 'direct' }],
  ])('is parsed correctly if it is %s', async (_what, changes, expected) => {
    const { client, calls } = given(json({ ok: true, channel: { ...channel, ...changes } }));

    expect(await client.fetchChannel('C1')).toEqual({ ...releases, ...expected });
    expect(calls.map(formOf)).toEqual([{ channel: 'C1' }]);
  });

  it('is undefined if Slack does not find it', async () => {
    expect(await given(refusing('channel_not_found')).client.fetchChannel('C1')).toBeUndefined();
  });

  it('is joined even if Baton is a member already', async () => {
    const { client, calls } = given(json({ ok: true, channel, warning: 'already_in_channel' }));

    expect(await client.joinChannel('C1')).toEqual(releases);
    expect(calls.map(methodOf)).toEqual(['conversations.join']);
  });

  it('has its members listed page by page', async () => {
    const { client, calls } = given(json({ ok: true, members: ['U1', 'U2'], response_metadata: { next_cursor: '' } }));

    expect(await client.listChannelMembers('C1', 'a')).toEqual({ items: ['U1', 'U2'], cursor: undefined });
    expect(calls.map((each) => [methodOf(each), formOf(each)])).toEqual([
      ['conversations.members', { channel: 'C1', limit: '200', cursor: 'a' }],
    ]);
  });

  it('is listed page by page, without archived ones', async () => {
    const { client, calls } = given(json({ ok: true, channels: [channel], response_metadata: { next_cursor: 'b' } }));

    expect(await client.listChannels('a')).toEqual({ items: [releases], cursor: 'b' });
    expect(calls.map(formOf)).toEqual([
      { limit: '999', cursor: 'a', types: 'public_channel,private_channel', exclude_archived: 'true' },
    ]);
  });
});

describe('a view', () => {
  const modal = { type: 'modal' as const, title: { type: 'plain_text' as const, text: 'One moment' }, blocks: [] };
  const home = { type: 'home' as const, blocks: [] };
  const shown = json({ ok: true, view: { id: 'V1', hash: '156.1', type: 'modal' } });

  it('is opened, updated and published, and its new hash is returned each time', async () => {
    const { client, calls } = given(shown);

    const views = [
      await client.openView('1.2.3', modal),
      await client.updateView({ id: 'V1', hash: '155.9' }, modal),
      await client.updateView({ id: 'V1' }, modal),
      await client.publishHome(BEN, home),
    ];

    expect(new Set(views.map((view) => JSON.stringify(view)))).toEqual(new Set(['{"id":"V1","hash":"156.1"}']));
    expect(calls.map(methodOf)).toEqual(['views.open', 'views.update', 'views.update', 'views.publish']);
    expect(calls.map(formOf)).toEqual([
      { trigger_id: '1.2.3', view: JSON.stringify(modal) },
      { view_id: 'V1', hash: '155.9', view: JSON.stringify(modal) },
      { view_id: 'V1', view: JSON.stringify(modal) },
      { user_id: BEN, view: JSON.stringify(home) },
    ]);
  });

  it('has an unknown outcome if opening it fails with a 502, while a failed update can be retried', async () => {
    const { client } = given(text('', { status: 502 }));

    expect(await thrownBy(client.openView('1.2.3', modal))).toBeInstanceOf(UnknownOutcomeError);
    expect(await thrownBy(client.updateView({ id: 'V1' }, modal))).toBeInstanceOf(TransientError);
  });
});

describe('a workspace', () => {
  it('is identified by its token, with the granted scopes', async () => {
    const body = {
      ok: true,
      url: 'https://lighthouse.slack.com/',
      team_id: 'T1',
      team: 'Lighthouse',
      user_id: 'UBOT',
      bot_id: 'B1',
      enterprise_id: 'E1',
      is_enterprise_install: false,
    };
    const { client } = given(json(body, { headers: { 'x-oauth-scopes': 'chat:write, im:write,users:read' } }));

    expect(await client.whoAmI()).toEqual({
      team: 'T1',
      teamName: 'Lighthouse',
      botUser: 'UBOT',
      botId: 'B1',
      url: 'https://lighthouse.slack.com/',
      enterprise: 'E1',
      orgWide: false,
      scopes: ['chat:write', 'im:write', 'users:read'],
    });
  });

  it.each<[string, Record<string, string>]>([
    ['no header', {}],
    ['an empty header', { 'x-oauth-scopes': '' }],
  ])('has no scopes with %s', async (_what, headers) => {
    const { client } = given(json({ ok: true, team_id: 'T1', team: 'Lighthouse', user_id: 'UBOT' }, { headers }));

    expect(await client.whoAmI()).toMatchObject({ scopes: [], botId: undefined, orgWide: false });
  });

  it.each([
    ['has its token revoked', json({ ok: true, revoked: true }), true],
    ['treats an already revoked token as revoked', refusing('token_revoked'), true],
    ['treats the token of a removed app as revoked', refusing('account_inactive'), true],
    ['treats an invalid token as revoked', refusing('invalid_auth'), true],
    ['reports a token that was not revoked', json({ ok: true, revoked: false }), false],
  ])('%s', async (_claim, answer, dead) => {
    expect(await given(answer).client.revoke()).toBe(dead);
  });

  it.each([
    ['is down', text('', { status: 503 }), TransientError],
    ['refuses for another reason', refusing('no_permission'), PermanentError],
  ])('fails to revoke its token if Slack %s', async (_what, answer, kind) => {
    expect(await thrownBy(given(answer).client.revoke())).toBeInstanceOf(kind);
  });
});
