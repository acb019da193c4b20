import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';

export const openSlackSetup = async (services: Services) =>
  services.once((await import('./services')).createSlackSetup);

/** Connects and maintains Slack workspaces, and runs the bridge's queued work. */
export const slackSetup = {
  calls: async (services) => [(await openSlackSetup(services)).calls],
  sections: async (services) => [(await import('./site-file')).slackSection((await openSlackSetup(services)).calls)],
  changeWords: async () => [(await import('./change-words')).slackChangeWords],
  async tasks({ bridge }) {
    const { slackTask } = await import('../../messaging/bridge/requests/tasks');
    return [slackTask.handledBy(({ slack }) => bridge.runTask(slack))];
  },
  jobs: [
    {
      name: 'repair-messages',
      when: 'hourly',
      run: ({ workspaceMaintenance }) => workspaceMaintenance.repairMessages(),
    },
    { name: 'check-slack', when: 'daily', run: async (services) => (await openSlackSetup(services)).daily() },
    {
      name: 'disconnect-slack',
      when: 'uninstall',
      run: async (services) => (await openSlackSetup(services)).uninstall(),
    },
  ],
  secrets: async ({ connections }) => [connections],
} satisfies Module & ExportedModule;
