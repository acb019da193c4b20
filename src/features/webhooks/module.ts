import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';
import type { PublishingEngine } from './engine';

/** Sends the engines' events to other systems. */
export function webhooks(engines: readonly PublishingEngine[]) {
  async function openAdminCalls(services: Services) {
    const groups = await Promise.all(engines.map((engine) => engine.webhookEvents(services)));
    return (await import('./calls')).createWebhookCalls(services, groups, services.ownerCheck);
  }

  return {
    callPrefixes: ['webhooks/'],
    calls: async (services) => [await openAdminCalls(services)],
    sections: async (services) => [
      (await import('./site-file')).webhookSection(services, await openAdminCalls(services)),
    ],
    async tasks(services) {
      const { webhooksTask } = await import('./tasks');
      return [
        webhooksTask.handledBy(async ({ ids }) => (await import('./sender')).createSender(services, services).run(ids)),
      ];
    },
    jobs: [
      {
        name: 'move-webhook-urls',
        when: 'daily',
        run: async (services) => (await import('./urls')).movePlainUrls(services),
      },
      {
        name: 'erase-webhook-secrets',
        when: 'uninstall',
        run: async (services) => (await import('./secrets')).eraseAllSecrets(services),
      },
    ],
    grants: async (services) => (await import('./grants')).loadWebhookGrants(services),
  } satisfies Module & ExportedModule;
}
