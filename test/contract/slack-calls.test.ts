import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { toSlackUserId } from '../../src/base/shared/brand';
import { createSlackClient } from '../../src/clients/slack/client';
import { exchangeCode } from '../../src/clients/slack/oauth-access';
import { CHANNEL_LIMITS, METHOD_LIMITS } from '../../src/clients/slack/rate-pacing';
import { scopeNames } from '../../src/features/slack-setup/app-manifest';
import { BOT_TOKEN, formOf, givenWeb, json, MESSAGE, methodOf, PLACE } from '../messaging/bridge/given-web';
import { readContract, UNDESCRIBED_METHODS } from '../support/contracts';

const documented = z.object({
  methods: z.record(
    z.string(),
    z.object({
      scope: z.object({ bot: z.array(z.string()).default([]) }),
      args: z.object({
        required: z.array(z.string()).default([]),
        properties: z.record(z.string(), z.unknown()),
      }),
    }),
  ),
});
const contract = readContract('slack/methods.json');
const tiers = readContract('slack/rate_limit_tiers.json');

const USER = toSlackUserId('U0BEN0001');
/** The code exchange belongs to no workspace, so it is not paced. */
const EXCHANGE = 'oauth.v2.access';
const VIEW = { type: 'modal', title: { type: 'plain_text', text: 'One moment' }, blocks: [] } as const;

/** Calls every client method with all of its arguments. */
async function everyCall() {
  const { calls, web } = givenWeb(json({ ok: false, error: 'internal_error' }));
  const client = createSlackClient(web, BOT_TOKEN);
  const asked: readonly Promise<unknown>[] = [
    client.post(USER, MESSAGE, { threadTs: PLACE.ts }),
    client.postEphemeral(PLACE.channel, USER, MESSAGE),
    client.update(PLACE, MESSAGE),
    client.fetchPermalink(PLACE),
    client.openView('1.2.3', { ...VIEW, blocks: [] }),
    client.updateView({ id: 'V1', hash: '1.a' }, { ...VIEW, blocks: [] }),
    client.publishHome(USER, { type: 'home', blocks: [] }, '1.a'),
    client.fetchUserByEmail('ben@lighthouse.example'),
    client.fetchUser(USER),
    client.listUsers('next'),
    client.fetchChannel('C1'),
    client.joinChannel('C1'),
    client.listChannels('next'),
    client.listOwnChannels(),
    client.listChannelMembers('C1', 'next'),
    client.listUserGroups(),
    client.fetchPersonFields(),
    client.fetchProfileValues(toSlackUserId('U1')),
    client.enableUserGroup('S1'),
    client.createUserGroup({ name: 'On call', handle: 'on-call', description: 'Now' }),
    client.setUserGroupMembers('S1', [USER]),
    client.validate({ blocks: [] }),
    client.whoAmI(),
    client.revoke(),
    exchangeCode(web, { clientId: '1.2', clientSecret: 'secret', code: 'code', redirectUri: 'https://a.example' }),
  ];
  await Promise.allSettled(asked);
  return { asked: asked.length, members: Object.keys(client), calls };
}

describe.skipIf(contract === undefined || tiers === undefined)('Baton’s calls to Slack', async () => {
  const { methods } = contract === undefined ? { methods: {} } : documented.parse(contract);
  const tierOf = z.record(z.string(), z.string()).catch({}).parse(tiers);
  const { asked, members, calls } = await everyCall();
  const made = calls.map((call) => ({ method: methodOf(call), args: Object.keys(formOf(call)) }));
  const described = made.filter(({ method }) => !UNDESCRIBED_METHODS.includes(method));

  it('are all tested here', () => {
    // The code exchange needs no token, so it is not a method of the client.
    expect(asked).toBe(members.length + 1);
    expect(new Set(made.map(({ method }) => method)).size).toBe(asked);
  });

  it('have all required arguments and only documented ones', () => {
    const unknown = described.flatMap(({ method, args }) =>
      args.filter((each) => !Object.hasOwn(methods[method]?.args.properties ?? {}, each)).map((each) => [method, each]),
    );
    const missing = described.flatMap(({ method, args }) =>
      (methods[method]?.args.required ?? ['undocumented'])
        // The token is sent only in the header.
        .filter((each) => each !== 'token' && !args.includes(each))
        .map((each) => [method, each]),
    );

    expect([unknown, missing]).toEqual([[], []]);
    expect(made.filter(({ args }) => args.includes('token'))).toEqual([]);
  });

  it('respect the rate limits of their methods', () => {
    const isHeld = (method: string) => METHOD_LIMITS.has(method) || CHANNEL_LIMITS.has(method);
    const isSpecial = (method: string) => /^SpecialTier_/.test(tierOf[method] ?? '');

    // Slack publishes no tier for `blocks.validate`.
    expect(made.filter(({ method }) => !isHeld(method) && !isSpecial(method))).toMatchObject([
      { method: 'blocks.validate' },
      { method: EXCHANGE },
    ]);
  });

  it('are covered by Baton’s scopes', () => {
    const isAllowed = (method: string) => {
      const { bot } = methods[method]?.scope ?? { bot: ['undocumented'] };
      return bot.length === 0 || bot.some((scope) => scopeNames().includes(scope));
    };

    expect(described.filter(({ method }) => !isAllowed(method))).toEqual([]);
  });

  it('include every method that has a configured rate limit', () => {
    const names = [...METHOD_LIMITS.keys(), ...CHANNEL_LIMITS.keys()];

    expect(names.filter((name) => !made.some(({ method }) => method === name))).toEqual([]);
  });
});
