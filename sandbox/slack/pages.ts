import { z } from 'zod';
import { parseJson } from '../json';
import type { Workspace } from '../world/world';
import type { AppSettings } from './records';

type ConsentRequest = { scopes: readonly string[]; team: string | undefined; workspaces: readonly Workspace[] };

export function consentPage({ scopes, team, workspaces }: ConsentRequest): string {
  const first = workspaces.some(({ teamId }) => teamId === team) ? team : workspaces[0]?.teamId;
  const hasOrganization = workspaces.some(({ enterprise }) => enterprise !== undefined);
  return layout(
    'Baton is asking for permission',
    `<h1>Baton is requesting permission to access a Slack workspace</h1>
    <form method="post">
      <label for="as">Who are you, and in which workspace?</label>
      <select id="as" name="as">${workspaces.map((each) => groupOf(each, each.teamId === first)).join('')}</select>
      <p>Baton will be able to:</p>
      <ul>${scopes.map(scopeItem).join('')}</ul>
      ${hasOrganization ? '<label><input type="checkbox" name="organisation"> For the whole organization, if there is one</label>' : ''}
      <footer>
        <button name="decision" value="cancel">Cancel</button>
        <button name="decision" value="allow">Allow</button>
      </footer>
    </form>`,
  );
}

export const refusalPage = (error: string): string =>
  layout(
    'Something went wrong',
    `<h1>Something went wrong when authorizing this app.</h1><p>Error: <code>${escapeHtml(error)}</code></p>`,
  );

/** Lists the members of a workspace who can install apps, which excludes guests. */
function groupOf({ teamId, name, enterprise, members }: Workspace, isFirst: boolean): string {
  const installers = members.filter(({ bot, deactivated, guest }) => !(bot || deactivated || guest));
  const options = installers.map(
    ({ userId, name: person }, n) =>
      `<option value="${escapeHtml(`${teamId}/${userId}`)}"${isFirst && n === 0 ? ' selected' : ''}>${escapeHtml(person)}</option>`,
  );
  const label = enterprise === undefined ? name : `${name} (${enterprise.name})`;
  return `<optgroup label="${escapeHtml(label)}">${options.join('')}</optgroup>`;
}

const scopeItem = (scope: string): string =>
  `<li>${escapeHtml(SCOPE_DESCRIPTIONS[scope] ?? scope)} <code>${escapeHtml(scope)}</code></li>`;

/** Scopes as the consent page explains them. Other scopes aren't emulated. */
export const SCOPE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'app_mentions:read': 'View messages that mention it',
  'channels:history': 'View messages in public channels that it is in',
  'channels:join': 'Join public channels in the workspace',
  'channels:manage': 'Manage public channels that it is in, and create new ones',
  'channels:read': 'View basic information about public channels',
  'chat:write': 'Send messages as itself',
  'chat:write.public': 'Send messages to public channels that it is not in',
  commands: 'Add shortcuts and slash commands that people can use',
  'dnd:read': 'View Do Not Disturb settings',
  'groups:history': 'View messages in private channels that it is in',
  'groups:read': 'View basic information about private channels that it is in',
  'groups:write': 'Manage private channels that it is in, and create new ones',
  'im:history': 'View messages in its direct messages',
  'im:read': 'View basic information about its direct messages',
  'im:write': 'Start direct messages with people',
  'mpim:read': 'View basic information about group direct messages that it is in',
  'mpim:write': 'Start group direct messages with people',
  'reactions:read': 'View emoji reactions in conversations that it is in',
  'team:read': 'View the name, e-mail domain and icon of the workspace',
  'usergroups:read': 'View user groups in the workspace',
  'usergroups:write': 'Create and manage user groups',
  'users.profile:read': 'View profile details about people in a workspace',
  'users:read': 'View people in the workspace',
  'users:read.email': 'View e-mail addresses of people in the workspace',
};

const manifest = z.object({
  display_information: z.object({ name: z.string() }),
  oauth_config: z.object({ scopes: z.object({ bot: z.array(z.string()) }) }),
});

const CONFIGURATION_TOKENS = `<h2>Your App Configuration Tokens</h2>
    <p>At Slack you would select Generate Token. Copy this one into Baton, in the other tab.</p>
    <dl><dt>Access token</dt><dd><code>xoxe.xoxp-1-sandbox</code></dd></dl>`;

/** Replaces https://api.slack.com/apps. The sandbox's one app already exists. */
export function newAppPage(app: AppSettings, query: URLSearchParams, distributionPath: string): string {
  const given = query.get('manifest_json');
  const requested = given === null ? undefined : manifest.safeParse(parseJson(given)).data;
  const { clientId, clientSecret, signingSecret } = app;
  return layout(
    'Your Slack app, in the sandbox',
    `<h1>Your Slack app, in the sandbox</h1>
    <p>The sandbox stands in for Slack, and nothing leaves this machine. One click selects a value.</p>
    ${given === null ? CONFIGURATION_TOKENS : ''}
    <p>To set up by hand, copy these into Baton, in the other tab.</p>
    <dl>${[
      ['Client ID', clientId],
      ['Client secret', clientSecret],
      ['Signing secret', signingSecret],
    ]
      .map(([term = '', value = '']) => `<dt>${term}</dt><dd><code>${escapeHtml(value)}</code></dd>`)
      .join('')}</dl>
    <p>Then connect a workspace there: “Lighthouse” on a fresh installation, otherwise “Lighthouse Retail”.</p>
    <p>For more than one workspace, open <a href="${escapeHtml(distributionPath)}">Manage Distribution</a>.</p>
    ${given === null ? '' : describeManifest(requested)}`,
  );
}

export function distributionPage({ distributed }: AppSettings): string {
  const content = distributed
    ? '<p>Public distribution is active, so other workspaces can install this app. Go back to Baton, in the other tab.</p>'
    : `<p>Only the workspace in which this app was created can install it.</p>
      <form method="post"><footer><button value="allow">Activate Public Distribution</button></footer></form>`;
  return layout('Manage Distribution', `<h1>Manage Distribution</h1>${content}`);
}

const describeManifest = (requested: z.infer<typeof manifest> | undefined): string =>
  requested === undefined
    ? '<p><strong>Slack would not take this manifest:</strong> it cannot be read.</p>'
    : `<p>From the manifest, ${escapeHtml(requested.display_information.name)} would ask for:</p>
      <ul>${requested.oauth_config.scopes.bot.map((scope) => `<li><code>${escapeHtml(scope)}</code></li>`).join('')}</ul>`;

/** The layout of the emulated Slack pages. */
const STYLE = `
  body { background: #f8f8f8; color: #1d1c1d; font: 16px/1.5 system-ui, sans-serif; margin: 0; }
  main { background: #fff; border-radius: 8px; margin: 8vh auto; max-width: 30rem; padding: 2rem; }
  h1 { font-size: 1.4rem; line-height: 1.3; margin: 0 0 1rem; }
  h2 { font-size: 1rem; }
  select { display: block; font: inherit; margin: .25rem 0 1rem; padding: .4rem; width: 100%; }
  li { margin: .25rem 0; } dt { color: #616061; font-size: .8rem; } dd { margin: 0 0 .75rem; overflow-wrap: anywhere; } dd code { user-select: all; } code { color: #616061; font-size: .8rem; }
  footer { display: flex; gap: .75rem; justify-content: flex-end; margin-top: 1.5rem; }
  button { background: #fff; border: 1px solid #bbb; border-radius: 4px; font: inherit; font-weight: 700; padding: .5rem 1.25rem; }
  button[value=allow] { background: #007a5a; border-color: #007a5a; color: #fff; }`;

export const layout = (title: string, body: string): string =>
  `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
  <title>${title}</title><style>${STYLE}</style><main>${body}</main></html>`;

export const escapeHtml = (text: string): string => text.replace(/[&<>"']/g, (each) => `&#${each.charCodeAt(0)};`);

export const toPage = (html: string, status = 200): Response =>
  new Response(html, { status, headers: { 'content-type': 'text/html; charset=utf-8' } });
