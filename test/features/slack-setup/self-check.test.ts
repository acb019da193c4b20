import { expect, it } from 'vitest';
import { toSlackUserId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import { scopeNames } from '../../../src/features/slack-setup/app-manifest';
import { createSelfCheck } from '../../../src/features/slack-setup/self-check';
import type { Connection } from '../../../src/messaging/workspaces/model';
import type { SlackLookup } from '../../../src/site/people/core/model';
import { AMY, connection, givenTwin, team } from '../../messaging/workspaces/given-connections';
import { ADA } from '../../sandbox/slack/given-slack';
import { fakeIds } from '../../support/fake-ports';

const ME: SlackLookup = { type: 'user', team: team('T1'), user: toSlackUserId(ADA) };
const UNKNOWN: SlackLookup = { type: 'none', reason: 'no-slack-user' };

type Options = {
  scopes?: readonly string[];
  slack?: SlackLookup;
  about?: Partial<Connection>;
  fails?: Error;
  silent?: boolean;
};

async function runCheck({ scopes = scopeNames(), slack = ME, about = {}, fails, silent = false }: Options = {}) {
  const twin = givenTwin({ app: { scopes } });
  const failing = fails === undefined ? {} : { whoAmI: () => Promise.reject(fails) };
  const run = createSelfCheck({
    clientOf(each) {
      const client = twin.clientOf(each);
      const whoAmI = async () => ({ ...(await client.whoAmI()), ...(silent ? { scopes: [] } : {}) });
      return { ...client, whoAmI, ...failing };
    },
    find: async () => new Map([[AMY, { accountId: AMY, slack }]]),
    reasonText: (reason) => `Reason: ${reason}.`,
    ids: fakeIds(),
    inboundCheck: { begin: async () => {} },
  });
  const { lines } = await run(connection({ scopes, ...about }), AMY);
  const by = Object.fromEntries(lines.map((line) => [line.check, line]));
  const states = lines.map(({ check, state }) => `${check} ${state}`);
  return { by, states, slack: twin.slack };
}

it('posts a test message to the administrator and updates it', async () => {
  const { states, slack } = await runCheck({ about: { defaultChannel: { id: 'CIN', name: 'releases' } } });

  const [message] = slack.messages('T1');

  expect(states).toEqual(['token ok', 'scopes ok', 'channel ok', 'mapping ok', 'round-trip ok', 'way-back waiting']);
  expect(message).toMatchObject({ text: expect.stringContaining('Select the button'), history: [{}] });
});

it('stops at an invalid token and suggests a remedy', async () => {
  const { states, by } = await runCheck({ about: { botToken: 'xoxb-dead' } });

  expect(states).toEqual([
    'token problem',
    'scopes skipped',
    'channel skipped',
    'mapping skipped',
    'round-trip skipped',
    'way-back skipped',
  ]);
  expect(by.token).toMatchObject({
    text: expect.stringContaining('invalid_auth'),
    remedy: expect.stringMatching(/again/),
  });
});

it('reports a token that belongs to another workspace', async () => {
  const { by } = await runCheck({ about: { botToken: 'xoxb-2' } });

  expect(by.token).toMatchObject({ state: 'problem', text: expect.stringContaining('another workspace') });
});

it.each([
  ['slack-deactivated', expect.stringContaining('reactivate')],
  ['slack-email-unconfirmed', expect.stringContaining('Confirm it')],
  ['slack-user-taken', undefined],
  ['missing_scope', undefined],
])('doesn’t advise changing the email address when the cause is %s', async (reason, remedy) => {
  const { by } = await runCheck({ slack: { type: 'none', reason } });

  expect(by.mapping?.remedy).toEqual(remedy);
});

it('lists the missing scopes', async () => {
  const { by } = await runCheck({ scopes: scopeNames().filter((scope) => scope !== 'channels:join') });

  expect(by.scopes).toMatchObject({ state: 'problem', text: 'These scopes are missing: channels:join.' });
  expect(by.scopes?.remedy).toContain('manifest');
});

it.each([
  ['checks the stored scopes', scopeNames(), 'ok'],
  ['skips the scope check if none are stored', [], 'skipped'],
])('when Slack reports no scopes, %s', async (_which, scopes, state) => {
  const { by } = await runCheck({ silent: true, about: { scopes } });

  expect(by.scopes).toMatchObject({ state });
});

it.each([
  ['is in', 'CIN', 'ok', 'Baton is in #releases.'],
  ['can join', 'COUT', 'ok', 'Baton can join #elsewhere.'],
  ['cannot see', 'GSECRET', 'problem', 'The channel does not exist, or it is private.'],
])('checks a channel that Baton %s', async (_what, id, state, text) => {
  const { by } = await runCheck({ about: { defaultChannel: { id, name: 'x' } } });

  expect(by.channel).toMatchObject({ state, text });
});

it('posts in the default channel when the administrator has no Slack user', async () => {
  const { by, slack } = await runCheck({ slack: UNKNOWN, about: { defaultChannel: { id: 'CIN', name: 'releases' } } });

  expect(by.mapping).toMatchObject({
    state: 'problem',
    text: 'You were not found in Slack. Reason: no-slack-user.',
    remedy: expect.stringContaining('/baton link'),
  });
  expect(by['round-trip']).toMatchObject({ state: 'ok', text: 'A message to #releases was posted and updated.' });
  expect(slack.messages('T1').map(({ channel }) => channel)).toEqual(['CIN']);
});

it('suggests no remedy if Jira refuses to share email addresses', async () => {
  const { by } = await runCheck({ slack: { type: 'none', reason: 'emails-refused' } });

  expect(by.mapping).toEqual({
    check: 'mapping',
    state: 'problem',
    text: 'You were not found in Slack. Reason: emails-refused.',
    remedy: undefined,
  });
});

it('skips the test message when there is no recipient', async () => {
  expect((await runCheck({ slack: UNKNOWN })).by['round-trip']).toMatchObject({ state: 'skipped' });
});

it('suggests trying again when Slack is down', async () => {
  const { by } = await runCheck({ fails: new TransientError('http-503') });

  expect(by.token?.remedy).toBe('Baton can’t reach Slack. Try again in a minute.');
});

it.each(['something_of_2027', 'invalid_arguments'])(
  'suggests reconnecting after the undocumented code %s',
  async (code) => {
    const { by } = await runCheck({ fails: new PermanentError(code) });

    expect(by.token).toMatchObject({
      text: `Slack refuses the token (${code}).`,
      remedy: expect.stringMatching(/^Send the test message once more\. .*“Authorize again”/),
    });
  },
);

it('reports a failed lookup differently from an unknown user', async () => {
  const { by } = await runCheck({ slack: { type: 'unresolved', retryAfterMs: 1_000 } });

  expect(by.mapping).toMatchObject({
    state: 'problem',
    text: 'Jira or Slack did not say who you are in Slack.',
    remedy: 'Baton can’t reach Slack. Try again in a minute.',
  });
});
