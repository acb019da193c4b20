import * as z from 'zod/mini';
import { readOrThrow } from '../../base/shared/parse';
import { createCall, type SlackWeb } from './call';
import { unanswered } from './errors';

const createdApp = z.object({
  app_id: z.string(),
  credentials: z.object({ client_id: z.string(), client_secret: z.string(), signing_secret: z.string() }),
});
const ownBot = z.object({ bot_id: z.string() });
const botInfo = z.object({ bot: z.object({ app_id: z.string() }) });

export type CreatedSlackApp = { appId: string; clientId: string; clientSecret: string; signingSecret: string };

/**
 * `token` is a configuration token. Slack has no idempotency key, so a repeat creates a second app.
 * https://docs.slack.dev/reference/methods/apps.manifest.create
 */
export async function createSlackApp(web: SlackWeb, token: string, manifest: object): Promise<CreatedSlackApp> {
  const args = { manifest: JSON.stringify(manifest) };
  const { data } = createdApp.safeParse(await createCall(web, { token })('apps.manifest.create', args, 'once-only'));
  if (data === undefined) throw unanswered('answer-unreadable', 'once-only');
  const { client_id: clientId, client_secret: clientSecret, signing_secret: signingSecret } = data.credentials;
  return { appId: data.app_id, clientId, clientSecret, signingSecret };
}

/** Replaces the app's whole manifest. */
export async function updateSlackApp(web: SlackWeb, token: string, appId: string, manifest: object): Promise<void> {
  const args = { app_id: appId, manifest: JSON.stringify(manifest) };
  await createCall(web, { token })('apps.manifest.update', args, 'repeatable');
}

/** Short, because an admin is waiting, and the app works without an icon. */
const ICON_TIMEOUT_MS = 2_000;

/** A manifest can't hold an icon. https://docs.slack.dev/reference/methods/apps.icon.set */
export async function setSlackAppIcon(web: SlackWeb, token: string, appId: string, pngBase64: string): Promise<void> {
  // Slack's client uploads a buffer as a file, under its `name`.
  const file = Object.assign(Buffer.from(pngBase64, 'base64'), { name: 'icon.png' });
  await createCall(web, { token })('apps.icon.set', { app_id: appId, file }, 'repeatable', ICON_TIMEOUT_MS);
}

/** Returns the ID of the app to which a bot token belongs. */
export async function findAppId(web: SlackWeb, token: string): Promise<string> {
  const call = createCall(web, { token });
  const { bot_id: bot } = readOrThrow(ownBot, await call('auth.test', {}, 'repeatable'), 'auth.test');
  return readOrThrow(botInfo, await call('bots.info', { bot }, 'repeatable'), 'bots.info').bot.app_id;
}
