import type { Module } from '../module';

/** Tests what Baton assumes about the platform, on the site where it is installed. */
export const siteCheck = {
  callPrefixes: ['site-check/'],
  calls: async (services) => [(await import('./calls')).createSiteCheckCalls(services)],
  async tasks(services) {
    const { probeTask, validationTask } = await import('./tasks');
    return [
      probeTask.handledBy(async ({ queuedAt }) => (await import('./observers')).observeTask(services, queuedAt)),
      validationTask.handledBy(async ({ from }) =>
        (await import('./slack-validation')).validateExamples(services, from),
      ),
    ];
  },
  jobs: [
    { name: 'site-check', when: 'daily', run: async (services) => (await import('./run')).runSiteCheck(services) },
  ],
  productEvents: async (services) => (await import('./observers')).observeEvents(services),
} satisfies Module;
