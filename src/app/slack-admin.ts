import type { Jira } from '../atlassian/jira';
import type { Config } from '../config';
import { createReasonText } from '../delivery/words';
import type { Directory } from '../people/directory';
import type { Ports } from '../ports';
import type { SlackTeamId } from '../shared/brand';
import type { Connection, Connections } from '../slack/connections/connections';
import { createDeliveryTargets } from '../slack/connections/delivery-targets';
import { createInboundCheck } from '../slack/connections/inbound-check';
import { revokeAllTokens } from '../slack/connections/uninstall';
import { createClientCheck } from '../slack/setup/check-client';
import { createInstallerCheck } from '../slack/setup/installer';
import { createOAuth, type OAuthDeps } from '../slack/setup/oauth';
import { createSelfCheck } from '../slack/setup/self-check';
import { createSlackSettings } from '../slack/setup/settings-api';
import type { SlackClient } from '../slack/web-api/client';
import { exchangeCode } from '../slack/web-api/oauth-access';
import { remedyFor } from '../slack/web-api/remedies';
import type { SlackHealth } from './slack-health';

type Parts = {
  config: Config;
  jira: Jira;
  connections: Connections;
  client: (token: string, team?: SlackTeamId) => SlackClient;
  plainClientOf: (connection: Connection) => SlackClient;
  clientOf: (connection: Connection) => SlackClient;
  health: SlackHealth;
  find: Directory['find'];
};

const reasonText = createReasonText(remedyFor);

/** Connecting Slack workspaces and managing them in the settings. */
export function createSlackAdmin(ports: Ports, parts: Parts) {
  const { config, connections, client, find, health, clientOf, plainClientOf } = parts;
  const { clock, ids, store, http, webTriggerUrl } = ports;

  const tokenExchange: Pick<OAuthDeps, 'redirectUrl' | 'exchange'> = {
    redirectUrl: () => webTriggerUrl('slack-oauth'),
    exchange: (code) => exchangeCode({ http, apiUrl: config.slackApiUrl }, code),
  };
  const oauth = createOAuth({
    ...ports,
    connections,
    authorizeUrl: config.slackAuthorizeUrl,
    ...tokenExchange,
    clientOf: client,
    checkInstaller: createInstallerCheck({ log: ports.log, jira: parts.jira, client }),
    connected: health.connected,
  });

  async function addresses() {
    const [interactions, events, commands, redirect] = await Promise.all([
      webTriggerUrl('slack-interactions'),
      webTriggerUrl('slack-events'),
      webTriggerUrl('slack-commands'),
      webTriggerUrl('slack-oauth'),
    ]);
    return { interactions, events, commands, oauth: redirect };
  }

  const inboundCheck = createInboundCheck({ store, clock });

  const desk = createSlackSettings({
    store,
    clock,
    connections,
    oauth,
    addresses,
    clientOf: plainClientOf,
    whoAmI: (token) => client(token).whoAmI(),
    selfCheck: createSelfCheck({ clientOf, find, reasonText, ids, inboundCheck }),
    inboundCheck,
    connected: health.connected,
    contacts: health.contacts,
    channelsOf: health.channelsOf,
    lookAtChannels: health.lookAtChannels,
  });

  async function daily(): Promise<void> {
    await health.daily();
    await oauth.revokeExpired();
  }

  return {
    desk,
    checkClient: createClientCheck(tokenExchange),
    deliveryTargets: createDeliveryTargets({ connections, clientOf: plainClientOf }),
    callback: oauth.callback,
    daily,
    uninstall: () => revokeAllTokens({ ...ports, connections, client }),
  };
}
