import { gather, type Module, type Services } from '../module';

async function openPersonalData(services: Services) {
  const { createPersonalData } = await import('./personal-data');
  const secrets = await gather(services.modules, (each) => each.secrets?.(services));
  return createPersonalData({
    ...services,
    secrets,
    async addressErased(rows, afterSeconds) {
      for (const module of services.modules) await module.onAddressErased?.(services, rows, afterSeconds);
    },
  });
}

/** Reports stored accounts to Atlassian, and erases those that were closed. */
export const privacy = {
  callPrefixes: ['privacy/'],
  calls: async (services) => [(await import('./calls')).createPrivacyCalls(services, () => openPersonalData(services))],
  async tasks(services) {
    const { personalDataTask } = await import('./tasks');
    return [personalDataTask.handledBy(async ({ version }) => (await openPersonalData(services)).runStep(version))];
  },
  jobs: [
    {
      name: 'personal-data',
      when: 'daily',
      run: async (services) => (await openPersonalData(services)).startOrResume(),
    },
  ],
} satisfies Module;
