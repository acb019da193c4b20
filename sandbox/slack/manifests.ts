import { z } from 'zod';
import { parseJson } from '../json';
import { NotEmulatedError } from '../twin';
import { type App, NEW_APP } from './app-settings';
import { type Arguments, textOf } from './arguments';
import type { Events } from './events';
import type { Json } from './model';
import { VERIFICATION_TOKEN } from './payloads';
import { type Limit, PER_MINUTE } from './rates';
import { SlackRefusal } from './refusal';
import type { SlackStore } from './store';

type Deps = { store: SlackStore; limit: Limit; app: App; events: Pick<Events, 'verify'> };

export const SET_ICON = 'apps.icon.set';

/** Methods that require a configuration token. */
export const CONFIGURATION_METHODS: readonly string[] = ['apps.manifest.create', 'apps.manifest.update', SET_ICON];

/** https://docs.slack.dev/reference/app-manifest */
const manifestSchema = z.object({
  display_information: z.object({ name: z.string().min(1).max(35), description: z.string().max(140).optional() }),
  features: z.object({
    app_home: z.object({ home_tab_enabled: z.boolean() }).optional(),
    bot_user: z.object({ display_name: z.string().min(1).max(80) }),
    slash_commands: z
      .array(z.object({ command: z.string().regex(/^\/\S{1,31}$/), description: z.string(), url: z.url() }))
      .default([]),
  }),
  oauth_config: z.object({ scopes: z.object({ bot: z.array(z.string()) }) }),
  settings: z.object({
    event_subscriptions: z.object({ request_url: z.url(), bot_events: z.array(z.string()) }).optional(),
  }),
});
type SlackManifest = z.infer<typeof manifestSchema>;

function readManifest(args: Arguments): SlackManifest {
  const parsed = manifestSchema.safeParse(parseJson(textOf(args, 'manifest') ?? ''));
  if (parsed.success) return parsed.data;
  const errors = parsed.error.issues.map(({ message, path }) => ({ message, pointer: `/${path.join('/')}` }));
  throw new SlackRefusal('invalid_manifest', { errors });
}

/** Slack takes a square of 512 to 2,000 pixels. Its error codes for other pictures aren't known. */
async function acceptIcon({ file }: Arguments): Promise<Json> {
  if (!(file instanceof Blob)) throw new NotEmulatedError('slack icon without a file');
  const bytes = Buffer.from(await file.arrayBuffer());
  if (bytes.toString('latin1', 0, 4) !== '\x89PNG') throw new NotEmulatedError('slack icon that is not a PNG');
  const [width, height] = [bytes.readUInt32BE(16), bytes.readUInt32BE(20)];
  if (width !== height || width < 512 || width > 2_000) throw new NotEmulatedError('slack icon of another size');
  return {};
}

/** The sandbox has one app, so a creation applies the manifest to it and returns its credentials. */
export function createManifests({ store, limit, app, events }: Deps) {
  /** Sources differ on whether Slack verifies the events URL when a manifest is saved. The sandbox does. */
  async function apply({ features, settings: { event_subscriptions: subscribed } }: SlackManifest): Promise<void> {
    if (subscribed !== undefined && subscribed.request_url !== app.now().urls.events) {
      throw new NotEmulatedError('slack manifest with another events URL');
    }
    if (subscribed !== undefined && !(await events.verify())) {
      const errors = [{ message: 'The URL didn’t answer the challenge', pointer: '/settings/event_subscriptions' }];
      throw new SlackRefusal('invalid_manifest', { errors });
    }
    app.configure({
      commands: features.slash_commands.map(({ command }) => command),
      subscriptions: subscribed?.bot_events ?? [],
      homeTab: features.app_home?.home_tab_enabled === true,
    });
  }

  return async function run(method: string, token: string, args: Arguments): Promise<Json> {
    if (!token.startsWith('xoxe.xoxp-')) {
      throw new SlackRefusal(store.byToken(token) === undefined ? 'invalid_auth' : 'not_allowed_token_type');
    }
    limit(method, PER_MINUTE.tier1);
    const isUpdate = method !== 'apps.manifest.create';
    const appId = store.workspaces.all()[0]?.app.appId;
    if (isUpdate && textOf(args, 'app_id') !== appId) throw new SlackRefusal('app_not_found');
    if (method === SET_ICON) return acceptIcon(args);
    const manifest = readManifest(args);
    await apply(manifest);
    if (isUpdate) return { app_id: appId, permissions_updated: false };

    const { clientId, clientSecret, signingSecret } = app.configure(NEW_APP);
    const query = new URLSearchParams({ client_id: clientId, scope: manifest.oauth_config.scopes.bot.join() });
    return {
      app_id: appId,
      credentials: {
        client_id: clientId,
        client_secret: clientSecret,
        verification_token: VERIFICATION_TOKEN,
        signing_secret: signingSecret,
      },
      oauth_authorize_url: `https://slack.com/oauth/v2/authorize?${query}`,
    };
  };
}
