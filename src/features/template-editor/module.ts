import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';

const openAdminCalls = async (services: Services) => (await import('./services')).openTemplateCalls(services);

/** Lets admins reword messages. */
export const templateEditor = {
  callPrefixes: ['templates/'],
  calls: async (services) => [await openAdminCalls(services)],
  sections: async (services) => [(await import('./site-file')).templateSection(await openAdminCalls(services))],
  slackExamples: async (services) => (await import('./slack-examples')).buildExampleMessages(services),
  changeWords: async () => [(await import('./calls')).templateChangeWords],
} satisfies Module & ExportedModule;
