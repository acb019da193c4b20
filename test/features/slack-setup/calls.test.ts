import { describe, expect, it } from 'vitest';
import { toSlackUserId } from '../../../src/base/shared/brand';
import { InvalidInputError, TransientError } from '../../../src/base/shared/errors';
import { ok } from '../../../src/base/shared/result';
import { createSlackClient } from '../../../src/clients/slack/client';
import { createSlackCalls, type SlackCalls } from '../../../src/features/slack-setup/calls';
import { createSelfCheck } from '../../../src/features/slack-setup/self-check';
import type { SlackCallDeps } from '../../../src/features/slack-setup/settings';
import { connectWorkspace, markWorkspace, setDefaultChannel } from '../../../src/messaging/workspaces/changes';
import { createInboundCheck } from '../../../src/messaging/workspaces/inbound-check';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { AMY, installed, SIGNING, team } from '../../messaging/workspaces/given-connections';
import { ADA, CLIENT_ID, CLIENT_SECRET } from '../../sandbox/slack/given-slack';
import { fakeIds, fakeLog } from '../../support/fake-ports';
import { givenOAuth } from './given-oauth';

const ADMIN = { accountId: AMY, siteUrl: 'https://lighthouse.example' };
const APP = { clientId: CLIENT_ID, clientSecret: CLIENT_SECRET, signingSecret: SIGNING };
const UADA = { team: team('T1'), user: toSlackUserId(ADA) };
const ADDRESSES = {
  interactions: 'https://app.example/x1/slack',
  events: 'https://app.example/x1/events',
  commands: 'https://app.example/x1/commands',
  oauth: 'https://app.example/x1/oauth',
};

type SlackCall = keyof SlackCalls;

/** Sets up the settings calls against the Slack twin, with a new instance for each call. */
async function givenSettings({
  configured = false,
  more = {},
}: {
  configured?: boolean;
  more?: Partial<SlackCallDeps>;
} = {}) {
  const given = await givenOAuth({ configured });
  const clientOf = ({ botToken }: { botToken: string }) => createSlackClient(given.web, botToken);
  const inboundCheck = createInboundCheck(given);
  const api = () =>
    createSlackCalls({
      log: fakeLog(),
      store: given.store,
      clock: given.clock,
      wait: async () => {},
      web: given.web,
      connections: given.open(),
      oauth: given.oauth(),
      addresses: async () => ADDRESSES,
      clientOf,
      whoAmI: (token) => createSlackClient(given.web, token).whoAmI(),
      selfCheck: createSelfCheck({
        clientOf,
        find: async () => new Map([[AMY, { accountId: AMY, slack: { type: 'user', ...UADA } }]]),
        reasonText: String,
        ids: fakeIds(),
        inboundCheck,
      }),
      inboundCheck,
      connected: async (team) => void given.connected.push(team),
      queueAskingAgain: async () => {},
      countOpenRequests: async () => ({ count: 0, isCut: false }),
      checkChannels: async () => {},
      listChannelUses: async () => [],
      contacts: async () => ({ accounts: [], isChosen: false }),
      rememberAdmins: async () => {},
      includesActiveAdmin: async () => true,
      ...more,
    });
  const call = <Call extends SlackCall>(name: Call, payload: unknown = {}) =>
    api()[name](ADMIN, payload) as ReturnType<SlackCalls[Call]>;

  /** Connects the twin's workspace T1, where the app is installed. */
  async function connected(changes = {}) {
    await given.open().change((present) => connectWorkspace(present, installed({ scopes: [], ...changes })));
  }
  return { ...given, call, connected, inboundCheck };
}

function valueOfAnswer<T>(answer: { ok: true; value: T } | { ok: false; error: string }): T {
  if (!answer.ok) throw new Error(`refused: ${answer.error}`);
  return answer.value;
}

describe('Slack settings', () => {
  it('guide a new site from setup to a connected workspace', async () => {
    const { call, decide } = await givenSettings();

    const before = valueOfAnswer(await call('slack/get'));
    const saved = valueOfAnswer(await call('slack/save-app', APP));
    const { url, attempt, token } = valueOfAnswer(await call('slack/begin'));
    const waiting = await call('slack/attempt', { attempt, token });
    await decide(url);
    const ready = await call('slack/attempt', { attempt, token });
    const claimed = valueOfAnswer(await call('slack/claim', { attempt, token }));
    const after = await call('slack/attempt', { attempt, token });

    expect(before).toMatchObject({ connections: [], signingSecrets: [], most: 10, warnings: [] });
    expect(saved).toMatchObject({ client: { id: CLIENT_ID }, signingSecrets: [{ since: expect.any(Number) }] });
    expect(waiting).toEqual({ ok: true, value: { state: 'waiting' } });
    expect(ready).toEqual({ ok: true, value: { state: 'ready', teamName: 'Lantern', again: false } });
    expect(claimed.connections).toMatchObject([{ teamId: 'T3', name: 'Lantern', isDefault: true, state: 'healthy' }]);
    expect(after).toEqual({ ok: true, value: { state: 'connected', teamName: 'Lantern' } });
  });

  it('include the site’s addresses in the manifest', async () => {
    const { manifest } = valueOfAnswer(await (await givenSettings()).call('slack/get'));

    for (const url of Object.values(ADDRESSES)) {
      expect(manifest.json).toContain(url);
      expect(manifest.yaml).toContain(url);
      expect(decodeURIComponent(manifest.createUrl)).toContain(url);
    }
  });

  it('store a new app’s credentials without the configuration token', async () => {
    const { call, store } = await givenSettings();

    await call('slack/create-app', { token: 'xoxe.xoxp-1', name: 'Baton', command: '/baton' });

    const stored = JSON.stringify(await store.getSecret('slack'));
    expect(stored).toContain(CLIENT_ID);
    expect(stored).not.toContain('xoxe');
  });

  it('never contain a secret', async () => {
    const { call, decide } = await givenSettings();
    const answers: unknown[] = [await call('slack/save-app', APP)];
    const { url, attempt, token } = valueOfAnswer(await call('slack/begin'));
    await decide(url);
    answers.push(await call('slack/attempt', { attempt, token }), await call('slack/claim', { attempt, token }));
    answers.push(await call('slack/replace-signing-secret', { signingSecret: 'another-signing-secret' }));
    answers.push(await call('slack/get'), await call('slack/check', { teamId: 'T3' }));

    expect(JSON.stringify(answers)).not.toMatch(/xox|another-signing|client secret of|signing-secret-number/);
  });

  it('explain a refused authorization', async () => {
    const { call, slack, visitCallback } = await givenSettings({ configured: true });
    const { url, attempt, token } = valueOfAnswer(await call('slack/begin'));

    await visitCallback(slack.authorize(url, { team: 'T3', user: 'UFAY', allow: false }));

    expect(valueOfAnswer(await call('slack/attempt', { attempt, token }))).toMatchObject({
      state: 'refused',
      title: 'Slack was not connected',
      text: expect.stringContaining('Connect a workspace'),
    });
  });

  it('show two signing secrets until the overlap ends', async () => {
    const { call, clock } = await givenSettings({ configured: true });

    const both = valueOfAnswer(await call('slack/replace-signing-secret', { signingSecret: 'another-signing-secret' }));
    const one = valueOfAnswer(await call('slack/end-overlap'));

    expect(both.signingSecrets).toEqual([
      { since: clock.now(), validUntil: clock.now() + 24 * 3_600_000 },
      { since: clock.now() },
    ]);
    expect(one.signingSecrets).toEqual([{ since: clock.now() }]);
  });

  it('hide an expired signing secret', async () => {
    const { call, advance } = await givenSettings({ configured: true });
    await call('slack/replace-signing-secret', { signingSecret: 'another-signing-secret' });
    advance(24 * 3_600_000);

    expect(valueOfAnswer(await call('slack/get')).signingSecrets).toHaveLength(1);
  });
});

describe('a workspace', () => {
  it('can be renamed, made the default and removed', async () => {
    const { call, connected, slack } = await givenSettings({ configured: true });
    await connected();
    await connected({ team: team('T2'), botToken: 'xoxb-2', teamName: 'Harbour' });

    const renamed = valueOfAnswer(await call('slack/rename', { teamId: 'T2', name: ' Partners ' }));
    const moved = valueOfAnswer(await call('slack/set-default', { teamId: 'T2' }));
    const left = valueOfAnswer(await call('slack/delete', { teamId: 'T2' }));

    expect(renamed.connections.map(({ name, teamName }) => [name, teamName])).toEqual([
      ['Lighthouse', 'Lighthouse'],
      ['Partners', 'Harbour'],
    ]);
    expect(moved.connections.map(({ isDefault }) => isDefault)).toEqual([false, true]);
    expect(left.connections.map(({ teamId, isDefault }) => [teamId, isDefault])).toEqual([['T1', true]]);
    expect(slack.workspaces().find(({ teamId }) => teamId === 'T2')?.authorized).toBe(false);
  });

  it('can be removed when its token is invalid', async () => {
    const { call, connected } = await givenSettings();
    await connected({ botToken: 'xoxb-dead' });

    expect(valueOfAnswer(await call('slack/delete', { teamId: 'T1' })).connections).toEqual([]);
  });

  it('is not removed while its token cannot be revoked', async () => {
    const down = () => Promise.reject(new TransientError('http-503'));
    const clientOf = () => ({ revoke: down, fetchChannel: down, joinChannel: down, listChannels: down });
    const { call, connected } = await givenSettings({ more: { clientOf } });
    await connected();

    const answer = await call('slack/delete', { teamId: 'T1' });

    expect(answer).toMatchObject({ ok: false, error: expect.stringContaining('Try again') });
    expect(valueOfAnswer(await call('slack/get')).connections).toHaveLength(1);
  });

  it('can have a default channel', async () => {
    const { call, connected, slack } = await givenSettings();
    await connected();

    const private_ = await call('slack/set-channel', { teamId: 'T1', channel: 'GSECRET' });
    const missing = await call('slack/set-channel', { teamId: 'T1', channel: 'COUT' });
    const chosen = valueOfAnswer(await call('slack/set-channel', { teamId: 'T1', channel: 'CIN' }));
    const none = valueOfAnswer(await call('slack/set-channel', { teamId: 'T1', channel: null }));

    expect(private_).toMatchObject({ ok: false, field: 'channel', error: expect.stringContaining('/invite') });
    expect(missing).toMatchObject({ ok: false, error: expect.stringContaining('missing_scope') });
    expect(chosen.connections[0]?.defaultChannel).toEqual({ id: 'CIN', name: 'releases' });
    expect(none.connections[0]?.defaultChannel).toBeUndefined();
    expect(slack.counts()['conversations.join']).toBe(1);
  });

  it('can be searched for channels', async () => {
    const { call, connected } = await givenSettings();
    await connected();

    const found = valueOfAnswer(await call('slack/channels', { teamId: 'T1', query: 'rel' }));
    const checked = valueOfAnswer(await call('slack/check-channel', { teamId: 'T1', channel: 'COUT' }));

    expect(found).toEqual({
      channels: [{ id: 'CIN', name: 'releases', isShared: true, kind: 'public' }],
      complete: true,
    });
    expect(checked).toMatchObject({ name: 'elsewhere', joins: true });
  });

  it('has its scopes stored when it is checked', async () => {
    const { call, connected, open } = await givenSettings();
    await connected();

    const { lines } = valueOfAnswer(await call('slack/check', { teamId: 'T1' }));

    expect(lines.map(({ check }) => check)).toEqual([
      'token',
      'scopes',
      'channel',
      'mapping',
      'round-trip',
      'way-back',
    ]);
    expect((await open().loadDefault())?.scopes).toContain('chat:write');
    expect(valueOfAnswer(await call('slack/get')).warnings).toMatchObject([
      { about: 'Lighthouse', text: expect.stringContaining('channels:join') },
    ]);
  });

  it('is healthy again after a successful check', async () => {
    const { call, connected, open } = await givenSettings();
    await connected();
    const mark = { team: team('T1'), token: 'xoxb-1', state: { status: 'broken', code: 'x', since: 1 } } as const;
    await open().change((present) => ok(markWorkspace(present, mark)));

    const before = valueOfAnswer(await call('slack/get')).connections[0]?.state;
    await call('slack/check', { teamId: 'T1' });

    expect([before, valueOfAnswer(await call('slack/get')).connections[0]?.state]).toEqual(['broken', 'healthy']);
  });

  it('can be connected with a bot token', async () => {
    const { call, open } = await givenSettings();

    const wrong = await call('slack/connect', { botToken: 'xoxb-wrong', signingSecret: SIGNING });
    const right = valueOfAnswer(await call('slack/connect', { botToken: 'xoxb-1', signingSecret: SIGNING }));

    expect(wrong).toMatchObject({ ok: false, field: 'botToken', error: expect.stringContaining('invalid_auth') });
    expect(right.connections).toMatchObject([{ teamId: 'T1', teamName: 'Lighthouse' }]);
    expect((await open().all()).connections).toMatchObject([{ installedBy: AMY }]);
  });

  it('cannot be connected with an organization-wide token', async () => {
    const whoAmI: SlackCallDeps['whoAmI'] = async () => ({ ...(await wide), orgWide: true });
    const { call, open, web } = await givenSettings({ more: { whoAmI } });
    const wide = createSlackClient(web, 'xoxb-1').whoAmI();

    const refused = await call('slack/connect', { botToken: 'xoxb-org-1', signingSecret: SIGNING });

    expect(refused).toMatchObject({ ok: false, field: 'botToken', error: expect.stringContaining('organization') });
    expect(await open().all()).toMatchObject({ connections: [], signingSecrets: [] });
  });

  it.each<[SlackCall, object]>([
    ['slack/rename', { name: 'x' }],
    ['slack/set-default', {}],
    ['slack/delete', {}],
    ['slack/check', {}],
    ['slack/channels', { query: '' }],
    ['slack/set-channel', { channel: 'C1' }],
    ['slack/begin', {}],
  ])('must be connected, or %s is refused', async (name, payload) => {
    const { call } = await givenSettings({ configured: true });

    expect(await call(name, { teamId: 'T9', ...payload })).toMatchObject({
      ok: false,
      error: expect.stringContaining('not connected any more'),
    });
  });
});

describe('delivery settings', () => {
  const direct = { ...DEFAULT_SETTINGS, actWithoutLogin: false };
  const inChannel = { ...direct, delivery: 'channel' } as const;
  const DEFAULT_CHANNEL = { id: 'CIN', name: 'releases' };

  async function withChannel() {
    const given = await givenSettings();
    await given.connected();
    await given.open().change((present) => setDefaultChannel(present, team('T1'), DEFAULT_CHANNEL));
    return given;
  }

  it('have defaults until they are saved', async () => {
    const { call } = await givenSettings();

    const before = valueOfAnswer(await call('slack/get')).settings;
    const after = valueOfAnswer(await call('slack/save-settings', direct)).settings;

    expect(before).toEqual({ ...DEFAULT_SETTINGS, actWithoutLogin: true, actionButtons: true, delivery: 'direct' });
    expect(after).toEqual(direct);
    expect(valueOfAnswer(await call('slack/get')).settings).toEqual(direct);
  });

  it('keep a setting that the caller leaves out', async () => {
    const { call } = await givenSettings();
    await call('slack/save-settings', { ...direct, commentsInChannels: true });

    const released = { actWithoutLogin: false, actionButtons: true, delivery: 'direct' };
    const after = valueOfAnswer(await call('slack/save-settings', released)).settings;

    expect(after).toEqual({ ...direct, ...released, commentsInChannels: true });
  });

  it.each(['channel', 'both'] as const)('refuse the delivery mode "%s" without a default channel', async (delivery) => {
    const { call, connected } = await givenSettings();
    await connected();

    expect(await call('slack/save-settings', { ...direct, delivery })).toMatchObject({
      ok: false,
      field: 'delivery',
      error: expect.stringMatching(/default channel .* under Delivery/),
    });
    expect(valueOfAnswer(await call('slack/get')).settings.delivery).toBe('direct');
  });

  it('prevent removing the default channel while it is in use', async () => {
    const { call, connected } = await withChannel();
    await connected({ team: team('T2'), botToken: 'xoxb-2', teamName: 'Harbour' });
    await call('slack/save-settings', inChannel);

    const given = await call('slack/set-channel', { teamId: 'T1', channel: null });
    const moved = await call('slack/set-default', { teamId: 'T2' });

    expect(given).toMatchObject({
      ok: false,
      field: 'channel',
      error: expect.stringContaining('direct messages first'),
    });
    expect(moved).toMatchObject({ ok: false, error: expect.stringContaining('Choose its default channel first') });
  });

  it('show a warning after the workspace with the default channel is removed', async () => {
    const { call, connected } = await withChannel();
    await connected({ team: team('T2'), botToken: 'xoxb-2', teamName: 'Harbour' });
    await call('slack/save-settings', inChannel);

    const left = valueOfAnswer(await call('slack/delete', { teamId: 'T1' }));
    const changed = await call('slack/save-settings', { ...inChannel, actionButtons: false });

    expect(left.warnings).toMatchObject([
      { about: 'Harbour', text: expect.stringContaining('direct messages instead') },
    ]);
    expect(changed).toMatchObject({ ok: true, value: { settings: { actionButtons: false } } });
  });
});

it('reports a concurrent change by another admin', async () => {
  const { call, open } = await givenSettings();
  let during: unknown;

  await open().exclusively(async () => {
    during = await call('slack/save-app', APP);
  });

  expect(during).toMatchObject({ ok: false, error: expect.stringContaining('Another admin') });
});

it.each<[SlackCall, object, string]>([
  ['slack/save-app', { ...APP, clientId: 'abc' }, 'clientId'],
  ['slack/save-app', { ...APP, clientSecret: 'short' }, 'clientSecret'],
  ['slack/replace-signing-secret', { signingSecret: 'with a line\nbreak in between' }, 'signingSecret'],
  ['slack/connect', { botToken: 'xoxp-1', signingSecret: SIGNING }, 'botToken'],
  ['slack/rename', { teamId: 'T1', name: '  ' }, 'name'],
  ['slack/set-default', { teamId: '../T1' }, 'teamId'],
  ['slack/set-channel', { teamId: 'T1', channel: 'general' }, 'channel'],
  ['slack/attempt', { attempt: 'x', token: 'y' }, 'attempt'],
])('%s refuses invalid input and names the field', async (name, payload, field) => {
  const { call } = await givenSettings();

  const error = await call(name, payload).catch((thrown: unknown) => thrown);

  expect(error).toBeInstanceOf(InvalidInputError);
  expect(error).toMatchObject({ issues: [{ field }] });
  expect(String(error)).not.toMatch(/xoxp-1|with a line/);
});
