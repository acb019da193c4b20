import { APP_COMMAND, type AppNames, DEFAULT_NAMES } from '../../base/app-names';

/** The web triggers that Slack calls. */
export type SlackAddresses = {
  readonly interactions: string;
  readonly events: string;
  readonly commands: string;
  readonly oauth: string;
};

/** Posting to a user opens the direct message, so `im:write` is not needed. */
export const SCOPES: readonly { readonly scope: string; readonly why: string }[] = [
  { scope: 'chat:write', why: 'Posts requests and notices, also as direct messages, and keeps them up to date.' },
  { scope: 'users:read', why: 'Reads whether a person is a guest, a bot or deactivated, before an answer counts.' },
  { scope: 'users:read.email', why: 'Finds the Slack user of a person by email address.' },
  {
    scope: 'channels:read',
    why: 'Finds public channels by name, checks that messages can go there, and reads who is in them.',
  },
  { scope: 'groups:read', why: 'Does the same for the private channels that Baton was invited to.' },
  { scope: 'channels:join', why: 'Joins a public channel that an admin has chosen.' },
  { scope: 'commands', why: `Adds the command ${APP_COMMAND}.` },
  { scope: 'usergroups:read', why: 'Optional. Finds the user group of a pool’s person on call.' },
  { scope: 'usergroups:write', why: 'Optional. Creates that group and keeps the person on call in it.' },
  { scope: 'users.profile:read', why: 'Optional. Finds the requester’s manager in their profile.' },
];

/** The person who installs the app may decline these scopes. */
const OPTIONAL_SCOPES = ['usergroups:read', 'usergroups:write', 'users.profile:read'];

export const scopeNames = (): readonly string[] => SCOPES.map(({ scope }) => scope);

export const missingScopes = (granted: readonly string[]): readonly string[] =>
  scopeNames().filter((scope) => !granted.includes(scope) && !OPTIONAL_SCOPES.includes(scope));

const EVENTS = ['app_home_opened', 'app_uninstalled', 'tokens_revoked', 'channel_id_changed', 'channel_shared'];

/** https://docs.slack.dev/reference/app-manifest */
export function appManifest(
  { interactions, events, commands, oauth }: SlackAddresses,
  { name, command }: AppNames = DEFAULT_NAMES,
) {
  return {
    display_information: {
      name,
      description: 'Approvals for Jira and Confluence, in Slack',
      background_color: '#1d3a6b',
    },
    features: {
      app_home: { home_tab_enabled: true, messages_tab_enabled: true, messages_tab_read_only_enabled: true },
      bot_user: { display_name: name, always_online: true },
      slash_commands: [
        {
          command,
          url: commands,
          description: 'See what’s waiting for you, request approval, or say when you’re away',
          usage_hint: 'list | request SHOP-12 | away until friday | back | link | help',
          should_escape: false,
        },
      ],
    },
    oauth_config: { redirect_urls: [oauth], scopes: { bot: scopeNames(), bot_optional: OPTIONAL_SCOPES } },
    settings: {
      event_subscriptions: { request_url: events, bot_events: EVENTS },
      interactivity: { is_enabled: true, request_url: interactions },
      org_deploy_enabled: false,
      socket_mode_enabled: false,
      token_rotation_enabled: false,
    },
  };
}

export type AppManifest = ReturnType<typeof appManifest>;

/** Slack may verify the events URL at once, and Baton can't answer before it has the new app's signing secret. */
export const withoutEvents = (manifest: AppManifest): object => ({
  ...manifest,
  settings: { ...manifest.settings, event_subscriptions: undefined },
});

export const toJsonText = (manifest: AppManifest): string => JSON.stringify(manifest, null, 2);

export const toYamlText = (manifest: AppManifest): string => `${linesOf(manifest).join('\n')}\n`;

/** Returns the URL of Slack's page for creating an app, with the manifest prefilled. */
export const createAppUrl = (manifest: AppManifest): string =>
  `https://api.slack.com/apps?${new URLSearchParams({ new_app: '1', manifest_json: JSON.stringify(manifest) })}`;

/** Converts a value to lines of YAML. Strings use JSON quoting, which is also valid YAML. */
function linesOf(node: unknown): readonly string[] {
  if (Array.isArray(node)) return node.flatMap((each) => hangingIndent('- ', linesOf(each)));
  if (typeof node !== 'object' || node === null) return [JSON.stringify(node)];
  return Object.entries(node).flatMap(([key, value]) => {
    const lines = linesOf(value);
    return typeof value === 'object' ? [`${key}:`, ...lines.map((line) => `  ${line}`)] : [`${key}: ${lines[0]}`];
  });
}

const hangingIndent = (mark: string, lines: readonly string[]): readonly string[] =>
  lines.map((line, index) => `${index === 0 ? mark : ' '.repeat(mark.length)}${line}`);
