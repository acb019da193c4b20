import { describe, expect, it } from 'vitest';
import { CONFIGURATION_METHODS } from '../../sandbox/slack/manifests';
import { createSlackApp, findAppId, updateSlackApp } from '../../src/clients/slack/app-configuration';
import { appManifest, withoutEvents } from '../../src/features/slack-setup/app-manifest';
import { BOT_TOKEN, formOf, givenWeb, json, methodOf } from '../messaging/bridge/given-web';
import { givenSlack, workspace } from '../sandbox/slack/given-slack';
import { readContract } from '../support/contracts';

type Documented = Record<
  string,
  {
    rate_tier: string;
    json_input_supported: boolean;
    args: { required: string[]; properties: object };
    errors_all: object;
    examples: { success: { example: object } };
  }
>;

const contract = readContract('slack/methods.json') as
  | Record<'methods' | 'configuration_methods', Documented>
  | undefined;
const methods = contract?.configuration_methods ?? {};

const CREATE = 'apps.manifest.create';
const UPDATE = 'apps.manifest.update';
const TOKEN = 'xoxe.xoxp-1';
const HOOK = 'https://hook.example/1';
const URLS = { interactions: HOOK, events: HOOK, commands: HOOK, oauth: HOOK };
const MANIFEST = appManifest(URLS);
const ARGS = { app_id: workspace().app.appId, manifest: JSON.stringify(withoutEvents(MANIFEST)) };

const named = (name: string, command: string): object => ({
  manifest: JSON.stringify(withoutEvents(appManifest(URLS, { name, command }))),
});
const keysOf = (value: object = {}): readonly string[] =>
  Object.entries(value)
    .flatMap(([key, each]) => [key, ...(typeof each === 'object' ? keysOf(each) : [])])
    .sort();

describe.skipIf(contract === undefined)('Slack’s configuration methods', () => {
  it('are all emulated, and only apps.icon.set has no contract', () => {
    expect([...Object.keys(methods), 'apps.icon.set']).toEqual(CONFIGURATION_METHODS);
  });

  it.each([CREATE, UPDATE])('Baton calls %s with its required arguments, and reads its example', async (method) => {
    const { calls, web } = givenWeb(json(methods[method]?.examples.success.example ?? {}));

    await (method === CREATE ? createSlackApp(web, TOKEN, MANIFEST) : updateSlackApp(web, TOKEN, 'A1', MANIFEST));

    expect(calls.map(methodOf)).toEqual([method]);
    // The token is sent only in the header.
    expect(['token', ...calls.flatMap((call) => keysOf(formOf(call)))].sort()).toEqual(
      methods[method]?.args.required.toSorted(),
    );
  });

  it('Baton reads an app’s ID from the example of bots.info', async () => {
    const { web } = givenWeb(json({ bot_id: 'B1', ...contract?.methods['bots.info']?.examples.success.example }));

    expect(await findAppId(web, BOT_TOKEN)).toMatch(/^A/);
  });

  it.each([CREATE, UPDATE])('the emulated %s answers as documented, once a minute', async (method) => {
    const { api } = givenSlack();

    expect(methods[method]).toMatchObject({ rate_tier: 't1', json_input_supported: true });
    expect(keysOf(await api(method, ARGS, TOKEN))).toEqual(keysOf(methods[method]?.examples.success.example));
    expect(await api(method, ARGS, TOKEN)).toMatchObject({ error: 'ratelimited' });
  });
});

it.each([
  [CREATE, 'a bot token', 'not_allowed_token_type', {}, workspace().app.token],
  [CREATE, 'a long name', 'invalid_manifest', named('x'.repeat(36), '/baton'), TOKEN],
  [CREATE, 'an unverified events URL', 'invalid_manifest', { manifest: JSON.stringify(MANIFEST) }, TOKEN],
  [UPDATE, 'a command without a slash', 'invalid_manifest', named('Baton', 'baton'), TOKEN],
  [UPDATE, 'another app', 'app_not_found', { app_id: 'AOTHER' }, TOKEN],
])('the emulated %s refuses %s with the documented error %s', async (method, _what, error, args, token) => {
  const { api } = givenSlack({ urls: { events: HOOK } });

  expect(await api(method, { ...ARGS, ...args }, token)).toMatchObject({ ok: false, error });
  if (contract !== undefined) expect(methods[method]?.errors_all).toHaveProperty(error);
});
