import type { Module, Services } from '../module';
import type { ExportedModule, ModuleWithLastSections } from '../site-file/section';
import type { ChannelPosition } from './channel-section';

export const openSlackSetup = async (services: Services) =>
  services.once((await import('./services')).createSlackSetup);

const openChannelSection = async (services: Services, positions: readonly ChannelPosition[]) =>
  (await import('./channel-section')).channelSection((await openSlackSetup(services)).calls, positions);

/** Connects and maintains Slack workspaces, and runs the bridge's queued work. */
export const slackSetup = {
  callPrefixes: ['slack/'],
  calls: async (services) => [(await openSlackSetup(services)).calls],
  // Importing a setting or a definition turns on its channel, unless that is in shadow mode. So shadow mode is imported
  // before them, and channels are turned off after them.
  sections: async (services) => [
    await openChannelSection(services, ['shadow', 'on']),
    (await import('./site-file')).slackSection((await openSlackSetup(services)).calls),
  ],
  lastSections: async (services) => [await openChannelSection(services, ['off'])],
  changeWords: async () => [(await import('./change-words')).slackChangeWords],
  async tasks({ bridge, channelReaders }) {
    const { slackTask } = await import('../../messaging/bridge/requests/tasks');
    const { memberBatchTask } = await import('../../messaging/delivery/default-channel/tasks');
    return [
      slackTask.handledBy(({ slack }) => bridge.runTask(slack)),
      memberBatchTask.handledBy(
        ({ check }) => channelReaders.runBatchTask(check),
        () => 'routine',
      ),
    ];
  },
  jobs: [
    {
      name: 'repair-messages',
      when: 'hourly',
      run: ({ workspaceMaintenance }) => workspaceMaintenance.repairMessages(),
    },
    { name: 'check-slack', when: 'daily', run: async (services) => (await openSlackSetup(services)).daily() },
    { name: 'check-channel-members', when: 'daily', run: ({ channelReaders }) => channelReaders.queueDueBatches() },
    {
      name: 'disconnect-slack',
      when: 'uninstall',
      run: async (services) => (await openSlackSetup(services)).uninstall(),
    },
  ],
  secrets: async ({ connections }) => [connections],
} satisfies Module & ExportedModule & ModuleWithLastSections;
