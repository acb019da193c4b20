import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { FaultKind } from '../../../sandbox/faults';
import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import { accepted, openStory, PEOPLE, RELEASES, type Story, TEAM } from '../../support/story';

const NAMES = { name: 'Okay EU', command: '/eu' };
const INPUT = { ...NAMES, token: 'xoxe.xoxp-1-secret' };
const CREATE = 'apps.manifest.create';
const UPDATE = 'apps.manifest.update';
const ICON = 'apps.icon.set';

async function open({ isFresh = true } = {}): Promise<Story> {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  if (isFresh) await story.sandbox.reinstall();
  return story;
}

const refusal = (words: string): object => ({ ok: false, error: expect.stringContaining(words) });
const slackError = (error: string): FaultKind => ({ kind: 'slack-error', error });

describe('creating the Slack app', () => {
  it('stores its credentials, adds its events and icon, and keeps the token nowhere', async () => {
    const { sandbox, admin } = await open();
    const spies = (['info', 'warn', 'error'] as const).map((level) => vi.spyOn(console, level));
    onTestFinished(() => void vi.restoreAllMocks());
    sandbox.faults.add([{ at: `slack:${CREATE}`, ...slackError('token_expired') }]);
    await admin('slack/create-app', INPUT);

    const view = accepted(await admin('slack/create-app', INPUT));

    expect(view.app).toEqual({ ...NAMES, exists: true });
    expect(view.client?.id).toBe(sandbox.slack.app().clientId);
    expect(sandbox.slack.app().commands).toEqual(['/eu']);
    expect(sandbox.slack.app().distributed).toBe(false);
    expect(sandbox.slack.app().subscriptions).toContain('app_home_opened');
    const logs = spies.map(({ mock }) => mock.calls);
    const kept = JSON.stringify([view, logs, sandbox.state(), sandbox.kvs.dump(sandbox.world.site.installationId)]);
    expect(kept).not.toContain(INPUT.token);
    expect(sandbox.slack.counts()[ICON]).toBe(1);
    expect(kept).not.toContain('slack-icon-not-set');
  });

  it.each<FaultKind>([slackError('unknown_method'), { kind: 'timeout' }])(
    'finishes without the icon after a $kind',
    async (fault) => {
      const { sandbox, admin } = await open();
      const warn = vi.spyOn(console, 'warn');
      onTestFinished(() => warn.mockRestore());
      sandbox.faults.add([{ at: `slack:${ICON}`, effect: 'before', ...fault }]);

      const { app, warnings } = accepted(await admin('slack/create-app', INPUT));

      expect({ app, warnings }).toEqual({ app: { ...NAMES, exists: true }, warnings: [] });
      expect(JSON.stringify(warn.mock.calls)).toContain('slack-icon-not-set');
      expect(JSON.stringify(warn.mock.calls)).not.toContain(INPUT.token);
    },
  );

  it('refuses other tokens and invalid names without asking Slack', async () => {
    const { sandbox, admin } = await open();
    for (const [field, value, words] of [
      ['token', 'xoxe-1-refresh', 'refresh token'],
      ['token', 'xoxb-1', 'isn’t a configuration token'],
      ['token', 'xoxe.xoxp-1 …', 'doesn’t know this token'],
      ['name', 'x'.repeat(36), '1 to 35'],
      ['name', 'R&D "EU"', '1 to 35'],
      ['command', 'baton', 'a slash'],
      ['command', '/two words', 'a slash'],
    ] as const) {
      expect(await admin('slack/create-app', { ...INPUT, [field]: value })).toMatchObject({ ...refusal(words), field });
    }
    expect(sandbox.slack.counts()[CREATE]).toBeUndefined();
  });

  it.each<[string, FaultKind]>([
    ['has expired', slackError('token_expired')],
    ['doesn’t know this token', slackError('invalid_auth')],
    ['may not manage the app', slackError('no_permission')],
    ['Slack refused (not_in_team)', slackError('not_in_team')],
    ['once a minute', { kind: 'rate-limited' }],
    ['isn’t responding', { kind: 'server-error', status: 503 }],
  ])('says "%s", and can be tried again', async (words, fault) => {
    const { sandbox, admin } = await open();
    sandbox.faults.add([{ at: `slack:${CREATE}`, ...fault }]);

    expect(await admin('slack/create-app', INPUT)).toMatchObject(refusal(words));

    accepted(await admin('slack/create-app', INPUT));
    expect(sandbox.slack.counts()[CREATE]).toBe(1);
  });

  it('asks Slack once for calls that come together or late', async () => {
    const { sandbox, admin } = await open();
    sandbox.setDurations(REAL_DURATIONS);

    const answers = await Promise.all([admin('slack/create-app', INPUT), admin('slack/create-app', INPUT)]);
    sandbox.clock.advance(60_000);

    answers.push(await admin('slack/create-app', { ...INPUT, isAnother: true }));

    for (const answer of answers) expect(accepted(answer).app).toEqual({ ...NAMES, exists: true });
    expect(await admin('slack/create-app', { ...INPUT, command: '/us' })).toMatchObject(refusal('already has'));
    expect(sandbox.slack.counts()).toMatchObject({ [CREATE]: 1, [UPDATE]: 1 });
  });

  it('refuses if the site has an app that was made by hand', async () => {
    const { admin } = await open({ isFresh: false });

    expect(await admin('slack/create-app', { token: INPUT.token })).toMatchObject(refusal('already has'));
  });

  it.each([
    ['Slack’s answer is lost', { at: `slack:${CREATE}`, kind: 'timeout', effect: 'after' }],
    ['Slack fails halfway', { at: `slack:${CREATE}`, kind: 'slack-error', error: 'fatal_error', effect: 'after' }],
    ['the credentials can’t be stored', { at: 'kvs:secret/set', kind: 'timeout', effect: 'before', skip: 1 }],
  ] as const)('creates another app only on request if %s', async (_when, fault) => {
    const { sandbox, admin } = await open();
    const another = { ...INPUT, isAnother: true };
    sandbox.faults.add([fault]);

    expect((await admin('slack/create-app', INPUT)).ok).toBe(false);
    expect(await admin('slack/create-app', another)).toMatchObject(refusal('Wait a minute'));
    sandbox.clock.advance(60_000);
    expect(await admin('slack/create-app', INPUT)).toMatchObject(refusal('Look at your apps'));

    expect(accepted(await admin('slack/get')).app).toEqual({ ...NAMES, exists: false, unfinished: 'creation' });
    expect(sandbox.slack.counts()[CREATE]).toBe(1);
    accepted(await admin('slack/create-app', another));
  });

  it.each(['slack/update-app', 'slack/create-app'] as const)(
    'warns of missing events until %s adds them',
    async (name) => {
      const { sandbox, admin } = await open();
      sandbox.faults.add([{ at: `slack:${UPDATE}`, kind: 'timeout', effect: 'before' }]);

      expect(await admin('slack/create-app', INPUT)).toMatchObject(refusal('isn’t responding'));
      expect(sandbox.slack.app().subscriptions).toEqual([]);
      expect(accepted(await admin('slack/get')).warnings).toMatchObject([{ about: 'Slack app' }]);

      expect(accepted(await admin(name, INPUT)).warnings).toEqual([]);
      expect(sandbox.slack.app().subscriptions).toContain('app_home_opened');
      expect(sandbox.slack.counts()[CREATE]).toBe(1);
    },
  );
});

describe('updating the Slack app', () => {
  it('keeps the names if Slack refuses', async () => {
    const { sandbox, admin } = await open({ isFresh: false });
    sandbox.faults.add([{ at: `slack:${UPDATE}`, ...slackError('token_expired') }]);

    expect(await admin('slack/update-app', INPUT)).toMatchObject(refusal('has expired'));
    expect(accepted(await admin('slack/get'))).toMatchObject({ app: { command: '/baton' }, warnings: [] });
  });

  it('finds the app after a new client secret, and never updates a former app', async () => {
    const { sandbox, admin } = await open();
    const credentials = { ...sandbox.slack.app(), clientSecret: 'another-client-secret' };
    accepted(await admin('slack/create-app', INPUT));
    sandbox.clock.advance(60_000);

    accepted(await admin('slack/save-app', credentials));
    accepted(await admin('slack/update-app', INPUT));
    accepted(await admin('slack/save-app', { ...credentials, clientId: '9.9' }));
    expect(await admin('slack/update-app', INPUT)).toMatchObject(refusal('Connect a workspace first'));
  });

  it('renames an app that was made by hand, in Slack’s texts and on pages', async () => {
    const { sandbox, admin, own, openHome } = await open({ isFresh: false });
    accepted(await admin('slack/update-app', INPUT));
    const type = async (text: string): Promise<string> =>
      (await sandbox.slack.command({ team: TEAM, channel: RELEASES, user: PEOPLE.ben.slack, command: '/eu', text }))
        .body;

    const shown = [
      await type('help'),
      await type('request'),
      await openHome('ben'),
      await own('link/look', 'ben', { code: 'AAAAAAAA' }),
      await admin('slack/get'),
    ];

    expect(shown[0]).toContain('Okay EU’s Home tab');
    for (const each of shown) {
      expect(JSON.stringify(each)).toContain('/eu');
      expect(JSON.stringify(each)).not.toMatch(/[ `"]\/baton/);
    }
  });
});
