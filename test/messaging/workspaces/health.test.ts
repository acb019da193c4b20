import { describe, expect, it } from 'vitest';
import { type AccountId, toAccountId, toSlackUserId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import { CODES } from '../../../src/clients/slack/core/codes';
import { toSlackView, warningsOf } from '../../../src/features/slack-setup/settings-view';
import { connectWorkspace } from '../../../src/messaging/workspaces/changes';
import { createConnectionHealth } from '../../../src/messaging/workspaces/health';
import { type InstallationDetails, NO_SECRETS } from '../../../src/messaging/workspaces/model';
import { createWatch } from '../../../src/messaging/workspaces/watch';
import { START } from '../../support/fake-ports';
import { AMY, connection, givenConnections, installed, team } from './given-connections';

const DAY_MS = 24 * 3_600_000;
type LossEvent = Parameters<ReturnType<typeof createConnectionHealth>['handleLoss']>[0];
const GONE: LossEvent = { type: 'app-uninstalled', team: team('T1'), at: START + 60_000 };
const REVOKED: LossEvent = {
  type: 'tokens-revoked',
  team: team('T1'),
  bots: [installed().botUser],
  at: START + 60_000,
};

const IDENTITY = {
  team: team('T1'),
  teamName: 'Lighthouse',
  botUser: installed().botUser,
  botId: 'B1',
  url: undefined,
  enterprise: undefined,
  orgWide: false,
  scopes: [],
};

const LIMITED = new PermanentError('accesslimited');
const DEAD = new PermanentError('account_inactive');

type Setting = {
  about?: Partial<InstallationDetails>;
  answers?: (Error | undefined)[];
  tellFails?: boolean;
  hasWay?: () => boolean;
  contacts?: readonly AccountId[];
};

async function givenHealth({
  about = {},
  answers = [],
  tellFails = false,
  hasWay = () => true,
  contacts = [AMY],
}: Setting = {}) {
  const { clock, log, open } = givenConnections();
  await open().change((present) => connectWorkspace(present, installed(about)));
  clock.advance(120_000);
  const told: (readonly [AccountId, string])[] = [];
  let asked = 0;
  const health = () =>
    createConnectionHealth({
      clock,
      log,
      connections: open(),
      clientOf: () => ({
        async whoAmI() {
          const answer = answers[asked];
          asked += 1;
          if (answer !== undefined) throw answer;
          return IDENTITY;
        },
      }),
      queueAskingAgain: async () => {},
      findContactAccounts: async () => contacts,
      prepareAlert: async (owner, { state }) =>
        hasWay()
          ? async () => {
              told.push([owner, state.status]);
              if (tellFails) throw new TransientError('mail-rate-limited');
            }
          : undefined,
    });
  const watch = createWatch({ log, formRefused: async () => {}, check: (...about) => health().checkRefusal(...about) });
  const state = async () => (await open().all()).connections[0]?.state;
  return { clock, log, health, watch, state, told, open, asked: () => asked };
}

describe('an event', () => {
  it.each([
    ['token event first', [REVOKED, GONE]],
    ['uninstall event first', [GONE, REVOKED]],
    ['each event twice', [GONE, GONE, REVOKED, REVOKED]],
  ])('about a removed app marks the connection as uninstalled (%s)', async (_order, events) => {
    const { health, state, told } = await givenHealth({ answers: [DEAD, DEAD] });

    for (const event of events) await health().handleLoss(event);

    expect(await state()).toEqual({ status: 'uninstalled', since: START + 60_000 });
    expect(told).toHaveLength(1);
  });

  it.each<[string, LossEvent]>([
    ['user tokens', { ...REVOKED, bots: [] }],
    ['another bot’s token', { ...REVOKED, bots: [toSlackUserId('UOTHER')] }],
    ['another workspace', { ...GONE, team: team('T9') }],
    ['an older installation', { ...GONE, at: START - 1_000 }],
  ])('about %s is ignored without a call to Slack', async (_what, event) => {
    const { health, state, told, asked } = await givenHealth();

    await health().handleLoss(event);

    expect([await state(), told, asked()]).toEqual([{ status: 'healthy' }, [], 0]);
  });

  it.each([
    ['works', undefined],
    ['is refused for another reason', new PermanentError('accesslimited')],
  ])('about a former app is ignored if the current token %s', async (_why, answer) => {
    const { health, state, asked } = await givenHealth({ answers: [answer] });

    await health().handleLoss(GONE);

    expect([await state(), asked()]).toEqual([{ status: 'healthy' }, 1]);
  });

  it('is retried if Slack does not confirm it', async () => {
    const { health, state } = await givenHealth({ answers: [new TransientError('http-503'), DEAD] });

    await expect(health().handleLoss(GONE)).rejects.toThrow(TransientError);
    await health().handleLoss(GONE);

    expect(await state()).toMatchObject({ status: 'uninstalled' });
  });

  it.each([
    ['is applied if Slack refuses the token', new PermanentError('account_inactive'), 'uninstalled'],
    ['is ignored if the token works', undefined, 'healthy'],
  ])('from the same second as the installation %s', async (_claim, answer, status) => {
    const { health, state } = await givenHealth({ about: { installedAt: START + 700 }, answers: [answer] });

    await health().handleLoss({ ...GONE, at: START });

    expect(await state()).toMatchObject({ status });
  });
});

describe('the daily check of a broken connection', () => {
  const PROVEN_DEAD = ['token_revoked', 'account_inactive', 'token_expired'];

  it.each(CODES['permanent-for-connection'])('restores it only if %s doesn’t prove the token dead', async (code) => {
    const refusal = new PermanentError(code);
    const { health, state } = await givenHealth({
      answers: [refusal, refusal, LIMITED, new TransientError('http-503')],
    });
    await health().checkNew(team('T1'));
    for (let day = 1; day <= 3; day += 1) expect(await health().restoreWorking()).toEqual([]);

    await health().restoreWorking();

    expect((await state())?.status).toBe(PROVEN_DEAD.includes(code) ? 'broken' : 'healthy');
  });
});

describe('a refused call', () => {
  it.each([
    ['marks the connection as broken immediately if the token was revoked', 'token_revoked', [], 'broken', 0],
    [
      'marks the connection as broken once auth.test confirms an ambiguous error',
      'invalid_auth',
      [new PermanentError('invalid_auth')],
      'broken',
      1,
    ],
    ['leaves the connection healthy if the token works', 'invalid_auth', [undefined], 'healthy', 1],
    ['leaves the connection healthy if auth.test fails for another reason', 'invalid_auth', [LIMITED], 'healthy', 1],
    ['leaves the connection healthy during an outage', 'invalid_auth', [new TransientError('http-503')], 'healthy', 1],
    ['leaves the connection healthy if only the message was refused', 'channel_not_found', [], 'healthy', 0],
  ])('%s', async (_claim, code, answers, status, asked) => {
    const given = await givenHealth({ answers });
    const post = () => Promise.reject(new PermanentError(code));

    const client = given.watch(connection({ installedAt: START }), { post });
    await expect(client.post()).rejects.toMatchObject({ code });

    expect(await given.state()).toMatchObject({ status });
    expect(given.asked()).toBe(asked);
  });

  it('triggers only one check for ten simultaneous refusals', async () => {
    const { watch, state, log, asked } = await givenHealth({ answers: [new PermanentError('invalid_auth')] });
    const lookUp = () => Promise.reject(new PermanentError('invalid_auth'));
    const client = watch(connection({ installedAt: START }), { lookUp });

    await Promise.allSettled(Array.from({ length: 10 }, () => client.lookUp()));

    expect([await state(), asked()]).toMatchObject([{ status: 'broken' }, 1]);
    expect(log.events()).not.toContain('slack-connection-not-marked');
  });

  it('leaves the connection healthy if the workspace has since been reconnected', async () => {
    const { health, state } = await givenHealth({ about: { botToken: 'xoxb-new' } });

    await health().checkRefusal(connection({ botToken: 'xoxb-old' }), 'token_revoked');

    expect(await state()).toEqual({ status: 'healthy' });
  });

  it('is detected by a wrapper that passes arguments and results through unchanged', async () => {
    const { watch } = await givenHealth();

    const client = watch(connection(), { post: async (to: string) => `posted to ${to}` });

    expect(await client.post('U1')).toBe('posted to U1');
  });
});

describe('the administrators', () => {
  it('are all notified, even if sending fails', async () => {
    const contacts = [AMY, toAccountId('bob')];
    const { health, told } = await givenHealth({ tellFails: true, answers: [DEAD], contacts });

    await health().handleLoss(GONE);

    expect(told.map(([who]) => who)).toEqual(contacts);
  });
});

describe('an administrator', () => {
  it('is notified once a day until the connection works', async () => {
    const { clock, health, told, open } = await givenHealth({ answers: [DEAD] });
    await health().handleLoss(GONE);

    await health().notifyAll();
    clock.advance(DAY_MS - 1);
    await health().notifyAll();
    const firstDay = told.length;
    clock.advance(1);
    await health().notifyAll();
    await open().change((present, at) => connectWorkspace(present, installed({ installedAt: at })));
    clock.advance(DAY_MS);
    await health().notifyAll();

    expect([firstDay, told]).toEqual([
      1,
      [
        [AMY, 'uninstalled'],
        [AMY, 'uninstalled'],
      ],
    ]);
  });

  it('is not notified twice if sending fails', async () => {
    const { health, state, told, log } = await givenHealth({ tellFails: true, answers: [DEAD] });

    await health().handleLoss(GONE);
    await health().handleLoss(REVOKED);

    expect([told.length, (await state())?.status]).toEqual([1, 'uninstalled']);
    expect(log.events()).toContain('slack-contacts-not-told');
  });
});

describe('an administrator who cannot be reached', () => {
  it('is notified as soon as they can be reached', async () => {
    let hasWay = false;
    const { health, told, log } = await givenHealth({ answers: [DEAD], hasWay: () => hasWay });

    await health().handleLoss(GONE);
    const before = told.length;
    hasWay = true;
    await health().notifyAll();
    await health().notifyAll();

    expect([before, told.length]).toEqual([0, 1]);
    expect(log.events()).toContain('slack-contacts-not-told');
  });
});

describe('the warnings', () => {
  const SECRETS = { ...NO_SECRETS, signingSecrets: [{ secret: 's', since: START }] };
  const of = (...connections: ReturnType<typeof connection>[]) => ({ ...SECRETS, connections });
  const full = connection({ scopes: [] });

  it('are empty for healthy connections', () => {
    expect(warningsOf(of(full), START)).toEqual([]);
  });

  it.each([
    ['a token that was revoked', { state: { status: 'revoked', since: START } }, 'revoked'],
    ['an app that was removed', { state: { status: 'uninstalled', since: START } }, 'removed'],
    ['a token that Slack refuses', { state: { status: 'broken', code: 'invalid_auth', since: START } }, 'invalid_auth'],
    ['missing scopes', { scopes: ['chat:write'] }, 'channels:join'],
  ] as const)('include %s with a remedy', (_what, changes, text) => {
    const [warning] = warningsOf(of({ ...full, ...changes }), START);

    expect(warning).toMatchObject({ about: 'Lighthouse', text: expect.stringContaining(text) });
    expect(warning?.remedy).not.toBe('');
  });

  it.each([
    ['“Authorize again”', 'if the app’s credentials are stored', { id: '1.2', secret: 's', changedAt: START }],
    ['bot token', 'if the app’s credentials are not stored', undefined],
  ])('suggest the %s remedy %s', (way, _when, client) => {
    const lost = connection({ state: { status: 'revoked', since: START } });

    expect(warningsOf({ ...of(lost), client }, START)[0]?.remedy).toContain(way);
  });

  it.each([
    ['a removed app', { state: { status: 'uninstalled', since: START } }, true],
    ['missing scopes', { scopes: ['chat:write'] }, true],
    ['a former app', { clientId: '1.2' }, true],
    ['no problem', {}, undefined],
  ] as const)('decide whether a workspace with %s needs authorization', (_what, changes, expected) => {
    const secrets = { ...of({ ...full, ...changes }), client: { id: '3.4', secret: 's', changedAt: START } };
    const url = 'https://baton.example';
    const addresses = { interactions: url, events: url, commands: url, oauth: url };

    const { connections } = toSlackView(secrets, { addresses, at: START, refused: undefined });

    expect(connections[0]?.needsAuthorization).toBe(expected);
  });

  it('include workspaces of a former app', () => {
    const client = { id: '3.4', secret: 's', changedAt: START };
    const [former, present] = ['1.2', '3.4'].map((clientId) => connection({ ...full, clientId }));

    expect(warningsOf({ ...of(...[former, present].flatMap((each) => each ?? [])), client }, START)).toEqual([
      {
        about: 'Lighthouse',
        needsAuthorization: true,
        text: expect.stringContaining('former Slack app'),
        remedy: expect.stringContaining('Authorize again'),
      },
    ]);
  });

  it.each([
    ['no secret that is less than ninety days old', 90 * DAY_MS - 1, []],
    ['both secrets after ninety days', 90 * DAY_MS, ['Client secret', 'Signing secret']],
  ])('include %s', (_claim, afterMs, about) => {
    const secrets = { ...SECRETS, client: { id: '1.2', secret: 's', changedAt: START } };

    expect(warningsOf(secrets, START + afterMs).map((each) => each.about)).toEqual(about);
  });
});
