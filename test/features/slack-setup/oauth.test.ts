import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { toAccountId, toSlackUserId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import { createSlackClient } from '../../../src/clients/slack/client';
import { exchangeCode } from '../../../src/clients/slack/oauth-access';
import { scopeNames } from '../../../src/features/slack-setup/app-manifest';
import type { OAuthDeps } from '../../../src/features/slack-setup/oauth';
import { connectWorkspace } from '../../../src/messaging/workspaces/changes';
import { AMY, installed, team } from '../../messaging/workspaces/given-connections';
import { ADA, TEAM } from '../../sandbox/slack/given-slack';
import { FAY, givenOAuth } from './given-oauth';

const TEN_MINUTES = 10 * 60_000;

type Given = Awaited<ReturnType<typeof givenOAuth>>;

async function connect({ open }: Given, ...teams: readonly string[]) {
  for (const id of teams) await open().change((present) => connectWorkspace(present, installed({ team: team(id) })));
}
const TEN_TEAMS = Array.from({ length: 10 }, (_, n) => `TX${n}`);

/** Sets up an attempt that has returned from Slack's consent page. */
async function givenDecision(setting: Parameters<typeof givenOAuth>[0] = {}) {
  const given = await givenOAuth(setting);
  const { url, attempt, token } = await given.begin();
  const page = await given.decide(url);
  const lantern = () => given.slack.workspaces().find(({ teamId }) => teamId === 'T3');
  return { ...given, attempt, token, page, lantern };
}

describe('starting an authorization', () => {
  it('links to the consent page with the manifest’s scopes', async () => {
    const { begin } = await givenOAuth();

    const url = new URL((await begin()).url);

    expect(`${url.origin}${url.pathname}`).toBe('https://slack.com/oauth/v2/authorize');
    expect(Object.fromEntries(url.searchParams)).toEqual({
      client_id: '1.2',
      scope: scopeNames().join(','),
      redirect_uri: 'https://app.example/x1/oauth',
      state: expect.stringMatching(/^[\w-]{43}$/),
    });
  });

  it('generates a new state and token each time, and stores neither', async () => {
    const { begin, store } = await givenOAuth();

    const [one, other] = [await begin(), await begin()];
    const states = [one, other].map(({ url }) => new URL(url).searchParams.get('state') ?? '');
    const kept = [...(await store.getMany([{ key: `slack-oauth:${one.attempt}` }])).values()];

    expect(new Set([...states, one.token, other.token]).size).toBe(4);
    expect(JSON.stringify(kept)).toContain('begun');
    expect(`${one.attempt}${JSON.stringify(kept)}`).not.toMatch(new RegExp([...states, one.token].join('|')));
  });

  it('requires the app’s credentials and room for another workspace', async () => {
    const bare = await givenOAuth({ configured: false });
    const full = await givenOAuth();
    await connect(full, ...TEN_TEAMS);

    expect(await bare.oauth().begin(AMY)).toEqual({ ok: false, error: 'not-configured' });
    expect(await full.oauth().begin(AMY)).toEqual({ ok: false, error: 'too-many' });
    expect((await full.oauth().begin(AMY, team('TX1'))).ok).toBe(true);
    expect(await full.oauth().begin(AMY, team('TOTHER'))).toEqual({ ok: false, error: 'not-connected' });
  });
});

describe('an authorization that returns to the callback', () => {
  it('connects nothing until the administrator who started it confirms it', async () => {
    const { page, attempt, token, open, oauth } = await givenDecision();

    const before = (await open().all()).connections;
    const looked = await oauth().loadAttempt(attempt, AMY, token);
    const claimed = await oauth().claim(attempt, AMY, token);
    const repeated = await oauth().claim(attempt, AMY, token);

    expect(page).toMatchObject({ status: 200, body: expect.stringContaining('Almost done') });
    expect(before).toEqual([]);
    expect(looked?.progress).toEqual({ type: 'ready', teamName: 'Lantern', again: false });
    expect([claimed.ok, repeated.ok]).toEqual([true, true]);
    expect(await open().all()).toMatchObject({
      parked: [],
      connections: [
        {
          team: 'T3',
          name: 'Lantern',
          enterprise: 'E3',
          botUser: 'UBOT3',
          botId: 'B3',
          isDefault: true,
          installedBy: AMY,
          authorizedBy: 'UFAY',
          scopes: scopeNames(),
          clientId: '1.2',
        },
      ],
    });
  });

  it.each([
    ['another administrator', toAccountId('mallory'), undefined],
    ['another browser', AMY, 'of another browser'],
  ])('cannot be confirmed by %s', async (_who, account, otherToken) => {
    const { attempt, token, open, oauth } = await givenDecision();

    const claimed = await oauth().claim(attempt, account, otherToken ?? token);
    const looked = await oauth().loadAttempt(attempt, account, otherToken ?? token);

    expect([claimed, looked]).toEqual([{ ok: false, error: 'attempt-over' }, undefined]);
    expect((await open().all()).connections).toEqual([]);
  });

  it.each([
    ['works until just before the ten-minute limit', TEN_MINUTES - 1, 200],
    ['expires after ten minutes', TEN_MINUTES, 400],
  ])('%s', async (_title, afterMs, status) => {
    const { begin, slack, visitCallback, advance } = await givenOAuth();
    const { url } = await begin();
    advance(afterMs);

    expect((await visitCallback(slack.authorize(url, FAY))).status).toBe(status);
  });

  it('cannot be confirmed after ten minutes', async () => {
    const { attempt, token, oauth, advance, open } = await givenDecision();
    advance(TEN_MINUTES);

    expect(await oauth().claim(attempt, AMY, token)).toEqual({ ok: false, error: 'attempt-over' });
    expect((await open().all()).connections).toEqual([]);
  });

  it('accepts a state once, even from two simultaneous requests', async () => {
    const { begin, slack, visitCallback } = await givenOAuth();
    const { url } = await begin();
    const [one, other] = [slack.authorize(url, FAY), slack.authorize(url, FAY)];

    const pages = await Promise.all([visitCallback(one), visitCallback(other)]);
    const third = await visitCallback(other);

    expect(pages.map(({ status }) => status).toSorted()).toEqual([200, 400]);
    expect(third).toMatchObject({ status: 400, body: expect.stringContaining('used already') });
    expect(slack.counts()['oauth.v2.access']).toBe(1);
  });

  it('ignores HEAD and POST requests from link scanners', async () => {
    const { begin, slack, visitCallback } = await givenOAuth();
    const location = slack.authorize((await begin()).url, FAY);

    const looks = [await visitCallback(location, 'HEAD'), await visitCallback(location, 'POST')];

    expect(looks.map(({ status }) => status)).toEqual([200, 405]);
    expect((await visitCallback(location)).status).toBe(200);
  });

  it('reconnects an existing workspace, even at the limit of ten workspaces', async () => {
    const given = await givenOAuth();
    await connect(given, 'T3', ...TEN_TEAMS.slice(1));
    const { url, attempt, token } = await given.begin(team('T3'));

    await given.decide(url);
    const looked = await given.oauth().loadAttempt(attempt, AMY, token);
    await given.oauth().claim(attempt, AMY, token);

    expect(new URL(url).searchParams.get('team')).toBe('T3');
    expect(looked?.progress).toMatchObject({ type: 'ready', again: true });
    const { connections } = await given.open().all();
    expect(connections).toHaveLength(10);
    expect(connections[0]).toMatchObject({ team: 'T3', botToken: expect.not.stringMatching(/^xoxb-1$/) });
  });

  it('uses the scopes from the code exchange when Slack reports none for the token', async () => {
    const { attempt, token, open, oauth } = await givenDecision({ identity: { scopes: [] } });

    await oauth().claim(attempt, AMY, token);

    expect((await open().loadDefault())?.scopes).toEqual(scopeNames());
  });
});

describe('handling a failed installation', () => {
  it('reports that the person canceled', async () => {
    const { begin, decide, oauth, slack } = await givenOAuth();
    const { url, attempt, token } = await begin();

    const page = await decide(url, { ...FAY, allow: false });

    expect(page).toMatchObject({ status: 200, body: expect.stringContaining('You cancelled in Slack') });
    expect((await oauth().loadAttempt(attempt, AMY, token))?.progress).toMatchObject({
      title: 'Slack was not connected',
    });
    expect(slack.counts()['oauth.v2.access']).toBeUndefined();
  });

  it.each([
    ['without a workspace', { installation: { team: undefined } }, 'whole organization'],
    ['with token rotation', { installation: { rotating: true } }, 'Token rotation is on'],
    ['whose token is for a whole organization', { identity: { orgWide: true } }, 'whole organization'],
    ['whose token is for another workspace', { identity: { team: team('T4') } }, 'did not finish'],
    ['whose token is for another bot', { identity: { botUser: toSlackUserId('UOTHER') } }, 'did not finish'],
  ])('revokes the token of an installation %s', async (_title, setting, text) => {
    const { page, open, slack } = await givenDecision(setting);

    expect(page).toMatchObject({ status: 400, body: expect.stringContaining(text) });
    expect(slack.counts()['auth.revoke']).toBe(1);
    expect((await open().all()).parked).toEqual([]);
  });

  it('revokes the token if a different workspace was chosen during reauthorization', async () => {
    const given = await givenOAuth();
    await connect(given, TEAM);

    const page = await given.decide((await given.begin(team(TEAM))).url, FAY);

    expect(page.body).toContain('This is another workspace');
    expect(given.slack.workspaces().find(({ teamId }) => teamId === 'T3')?.authorized).toBe(false);
  });

  it('keeps the token of a connected workspace that was chosen by mistake', async () => {
    const given = await givenOAuth();
    await connect(given, 'T3', TEAM);

    const page = await given.decide((await given.begin(team('T3'))).url, { team: TEAM, user: ADA, allow: true });

    expect(page.body).toContain('This is another workspace');
    expect(given.slack.counts()['auth.revoke']).toBeUndefined();
  });

  it('reports that the limit of ten workspaces was reached in the meantime', async () => {
    const given = await givenOAuth();
    const { url } = await given.begin();
    await connect(given, ...TEN_TEAMS);

    expect((await given.decide(url)).body).toContain('10 workspaces are connected already');
  });

  it('reports wrong credentials without showing or logging them', async () => {
    const { page, log } = await givenDecision({ clientSecret: 'not-the-right-secret' });

    expect(page.body).toContain('Slack does not accept the credentials');
    expect(page.body).toContain('bad_client_secret');
    expect(log.events()).toContain('slack-not-connected');
    expect(`${page.body}${JSON.stringify(log.lines)}`).not.toMatch(/xox|secret-|not-the-right/);
  });

  it('reports that Slack did not answer', async () => {
    const exchange = () => Promise.reject(new TransientError('slack-not-reached'));

    expect((await givenDecision({ deps: { exchange } })).page.body).toContain('Slack did not answer');
  });

  /** Simulates a concurrent change to the settings that lasts for `ms` after the code exchange. */
  async function decidedDuringChange(ms: number) {
    const given = await givenOAuth();
    const { url, attempt, token } = await given.begin();
    const exchange: OAuthDeps['exchange'] = async (code) => {
      const until = given.clock.now() + ms;
      const present = await given.store.getEntity('lease', 'slack-connections');
      const { version } = z.object({ version: z.number() }).parse(present);
      const value = { version: version + 1, data: { v: 1, until } };
      await given.store.commit([{ entity: 'lease', key: 'slack-connections', value, ifVersion: version }]);
      return exchangeCode(given.web, code);
    };
    const page = await given.visitCallback(given.slack.authorize(url, FAY), 'GET', { exchange });
    return { ...given, page, progress: (await given.oauth().loadAttempt(attempt, AMY, token))?.progress };
  }

  it('waits for a concurrent change to the settings', async () => {
    const { page, progress } = await decidedDuringChange(4_000);

    expect([page.status, progress?.type]).toEqual([200, 'ready']);
  });

  it('revokes the token when another change takes too long', async () => {
    const { page, progress, slack } = await decidedDuringChange(25_000);

    expect(page).toMatchObject({ status: 400, body: expect.stringContaining('select “Connect a workspace” again') });
    expect(progress).toMatchObject({ type: 'refused', title: expect.stringContaining('Another admin') });
    expect(slack.workspaces().find(({ teamId }) => teamId === 'T3')?.authorized).toBe(false);
  });

  it.each([
    ['an empty state, as sent from an organization’s page', 'code=c&state=', 'Begin in Baton'],
    ['an unknown state', 'code=c&state=forged', 'not valid'],
    ['two states', 'code=c&state=a&state=b', 'Begin in Baton'],
  ])('rejects %s', async (_title, query, text) => {
    const { visitCallback } = await givenOAuth();

    const page = await visitCallback(`https://app.example/x1/oauth?${query}`);

    expect(page).toMatchObject({ status: 400, body: expect.stringContaining(text) });
  });

  it('does not echo text from the URL', async () => {
    const { begin, visitCallback } = await givenOAuth();
    const { searchParams } = new URL((await begin()).url);

    const page = await visitCallback(`https://app.example/x1/oauth?error=<script>&state=${searchParams.get('state')}`);

    expect(page.status).toBe(400);
    expect(page.body).not.toContain('script');
    expect(page.headers['content-security-policy']).toContain("default-src 'none'");
    expect(page.headers['referrer-policy']).toBe('no-referrer');
  });
});

it('treats an unreadable attempt as expired', async () => {
  const { begin, store, oauth } = await givenOAuth();
  const { attempt, token } = await begin();
  const key = `slack-oauth:${attempt}`;
  const kept = z.looseObject({}).parse((await store.getMany([{ key }])).get(key));
  await store.setMany([{ key, value: { ...kept, progress: { type: 'refused', why: { reason: 'busy' } } } }], 60);

  expect(await oauth().loadAttempt(attempt, AMY, token)).toBeUndefined();
});

describe('an unconfirmed installation', () => {
  it('is revoked and removed after ten minutes', async () => {
    const { advance, oauth, open, lantern } = await givenDecision();

    advance(TEN_MINUTES - 1);
    await oauth().revokeExpired();
    const before = [lantern()?.authorized, (await open().all()).parked.length];
    advance(1);
    await oauth().revokeExpired();

    expect(before).toEqual([true, 1]);
    expect([lantern()?.authorized, (await open().all()).parked]).toEqual([false, []]);
  });

  it('is revoked even while the connections are locked, and removed on the next run', async () => {
    const { advance, oauth, open, lantern } = await givenDecision();
    advance(TEN_MINUTES);

    await open().exclusively(oauth().revokeExpired);
    expect(lantern()?.authorized).toBe(false);

    await oauth().revokeExpired();
    expect((await open().all()).parked).toEqual([]);
  });

  it('is revoked if the workspace limit prevented its confirmation', async () => {
    const given = await givenDecision();
    await connect(given, ...TEN_TEAMS);

    const claimed = await given.oauth().claim(given.attempt, AMY, given.token);
    given.advance(TEN_MINUTES);
    await given.oauth().revokeExpired();

    expect([claimed, given.lantern()?.authorized]).toEqual([{ ok: false, error: 'too-many' }, false]);
  });

  it('keeps its token when the workspace is connected or has another pending installation', async () => {
    const connected = await givenDecision();
    await connect(connected, 'T3');
    connected.advance(TEN_MINUTES);
    await connected.oauth().revokeExpired();
    const waiting = await givenDecision();
    waiting.advance(TEN_MINUTES);
    await waiting.decide((await waiting.begin()).url);
    await waiting.oauth().revokeExpired();

    expect([connected.lantern()?.authorized, (await connected.open().all()).parked]).toEqual([true, []]);
    expect([waiting.lantern()?.authorized, (await waiting.open().all()).parked.length]).toEqual([true, 1]);
  });

  it.each([
    ['is kept when Slack is down', new TransientError('http-503'), 1],
    ['is removed when its token is invalid', new PermanentError('account_inactive'), 0],
  ])('%s', async (_title, error, left) => {
    const given = await givenDecision();
    given.advance(TEN_MINUTES);

    const revoke = () => Promise.reject(error);
    await given.oauth({ clientOf: (token) => ({ ...createSlackClient(given.web, token), revoke }) }).revokeExpired();

    expect((await given.open().all()).parked).toHaveLength(left);
    expect(given.log.events()).toContain('slack-token-not-revoked');
  });
});
