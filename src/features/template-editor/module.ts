import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';

const adminCalls = async (services: Services) => (await import('./services')).openTemplateCalls(services);

/** Lets admins reword messages. */
export const templateEditor = {
  callPrefixes: ['templates/'],
  calls: async (services) => [await adminCalls(services)],
  sections: async (services) => [(await import('./site-file')).templateSection(await adminCalls(services))],
  slackExamples: async (services) => (await import('./slack-examples')).exampleMessages(services),
  changeWords: async () => [(await import('./calls')).templateChangeWords],
} satisfies Module & ExportedModule;
