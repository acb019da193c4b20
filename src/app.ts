import { ENGINES } from './app/engines';
import { createSlackBridge } from './app/slack';
import { bylineOf, lozengeOf } from './approvals/module';
import type { Config } from './base/config';
import { shareReads } from './base/ledger/shared-reads';
import type { Ports } from './base/ports';
import type { AccountId } from './base/shared/brand';
import { lazily, onDemand } from './base/shared/lazily';
import type { Engine } from './features/engine';
import type { Services } from './features/module';
import { createReplaceOriginal, createReply } from './messaging/bridge/requests/reply';
import { createSlackClients } from './messaging/workspaces/clients';
import type { SubjectKey } from './site/subjects/core/model';

/**
 * The composition root. An app lives for one invocation, because Forge may reuse the process for another tenant. Only
 * the code that verifies a Slack request and opens a modal is loaded up front, because Slack allows three seconds,
 * including the cold start.
 */
export function createApp(host: Ports, config: Config, engines: readonly Engine[] = ENGINES) {
  const { store, reads } = shareReads(host.store);
  const ports = { ...host, store };
  const clients = createSlackClients(ports, config, {
    check: async (...about) => (await services()).workspaceMaintenance.checkRefusal(...about),
    async formRefused({ team }, error) {
      const { createOutages } = await import('./messaging/delivery/failures/outages');
      await createOutages(ports, 'slack').noteRefusal({ team, surface: 'form' }, error);
    },
  });
  const services: () => Promise<Services> = lazily(async () =>
    (await import('./app/services')).createServices(ports, { ...clients, config, engines, reads, bridge: slack }),
  );
  // Replies go to a response URL, so they don't get the app's names from a Slack client.
  const http: Ports['http'] = async (url, init) =>
    ports.http(url, { ...init, body: await clients.withAppNames(init?.body) });
  const responses = { http: ports.http, log: ports.log, origins: config.slackResponseOrigins };
  const [reply, replaceOriginal] = [createReply({ ...responses, http }), createReplaceOriginal(responses)];
  const slack = createSlackBridge(ports, { ...clients, reply, replaceOriginal, engines, services });

  return {
    slack,
    withAppNames: clients.withAppNames,
    services,
    resolvers: async () => (await import('./app/resolvers')).createResolvers(await services()),
    tasks: onDemand(async () => (await import('./app/tasks')).createDispatch(await services())),
    webApi: async () => (await import('./app/usage')).openChargedWebApi(await services(), engines),
    slackSetup: async () => (await import('./features/slack-setup/module')).openSlackSetup(await services()),
    integrations: async () => (await import('./app/usage')).openChargedIntegrations(await services()),
    macro: async () => (await import('./app/usage')).openChargedMacro(await services()),
    portal: async (key: string, viewer: AccountId) =>
      (await import('./app/usage')).openChargedPortal(await services(), key, viewer),
    bylineOf: async (pageId: string, reader?: AccountId) => bylineOf(await services(), pageId, reader),
    statusOf: async (subject: SubjectKey, reader?: AccountId) => lozengeOf(await services(), subject, reader),
  };
}

export type App = ReturnType<typeof createApp>;
