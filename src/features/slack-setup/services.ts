import { exchangeCode } from '../../clients/slack/oauth-access';
import { remedyFor } from '../../clients/slack/remedies';
import { createReasonText } from '../../messaging/delivery/failures/words';
import { createInboundCheck } from '../../messaging/workspaces/inbound-check';
import { revokeAllTokens } from '../../messaging/workspaces/uninstall';
import type { Services } from '../module';
import { createSlackCalls } from './calls';
import { createInstallerCheck } from './installer';
import { createOAuth, type OAuthDeps } from './oauth';
import { createSelfCheck } from './self-check';

const reasonText = createReasonText(remedyFor);

/** Creates the services that connect Slack workspaces and manage them in the settings. */
export function createSlackSetup(services: Services) {
  const { clock, ids, store, http, log, webTriggerUrl, config, jira } = services;
  const { connections, client, clientOf, plainClientOf, directory, workspaceMaintenance } = services;

  const web = { http, apiUrl: config.slackApiUrl };
  const tokenExchange: Pick<OAuthDeps, 'redirectUrl' | 'exchange'> = {
    redirectUrl: () => webTriggerUrl('slack-oauth'),
    exchange: (code) => exchangeCode(web, code),
  };
  const oauth = createOAuth({
    ...services,
    authorizeUrl: config.slackAuthorizeUrl,
    ...tokenExchange,
    clientOf: client,
    checkInstaller: createInstallerCheck({ log, jira, client }),
    connected: workspaceMaintenance.connected,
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

  const inboundCheck = createInboundCheck(services);

  const calls = createSlackCalls({
    store,
    clock,
    log,
    wait: services.wait,
    web,
    connections,
    oauth,
    addresses,
    clientOf: plainClientOf,
    whoAmI: (token) => client(token).whoAmI(),
    selfCheck: createSelfCheck({ clientOf, find: directory.find, reasonText, ids, inboundCheck }),
    inboundCheck,
    connected: workspaceMaintenance.connected,
    queueAskingAgain: workspaceMaintenance.queueAskingAgain,
    countOpenRequests: workspaceMaintenance.countOpenRequests,
    async contacts() {
      await services.ownerCheck.checkOwners({ withContacts: true });
      return workspaceMaintenance.contacts();
    },
    includesActiveAdmin: workspaceMaintenance.includesActiveAdmin,
    rememberAdmins: workspaceMaintenance.rememberAdmins,
    listChannelUses: workspaceMaintenance.listChannelUses,
    checkChannels: workspaceMaintenance.checkChannels,
  });

  async function daily(): Promise<void> {
    await workspaceMaintenance.daily();
    await oauth.revokeExpired();
  }

  return {
    calls,
    tokenExchange,
    callback: oauth.callback,
    daily,
    uninstall: () => revokeAllTokens(services),
  };
}
