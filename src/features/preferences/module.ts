import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';

const openAdminCalls = async (services: Services) =>
  (await import('./calls')).createMechanismCalls(services.clock, services);

/** Whether people get Slack messages, email or both: the site's policy, and each person's choice. */
export const preferences = {
  callPrefixes: ['mechanism/', 'own-mechanism/'],
  calls: async (services) => [
    await openAdminCalls(services),
    (await import('./calls')).createOwnMechanismCalls(services),
  ],
  sections: async (services) => [(await import('./site-file')).mechanismSection(await openAdminCalls(services))],
} satisfies Module & ExportedModule;
