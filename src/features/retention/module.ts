import type { Instant } from '../../base/shared/brand';
import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';

async function deleteFrom(services: Services, from: Instant, queuedAt?: Instant): Promise<void> {
  const { createRetention, createCloseTimeLookup } = await import('./retention');
  await createRetention(services, createCloseTimeLookup(services)).run(from, queuedAt);
}

/** Deletes old notifications. */
export const retention = {
  callPrefixes: ['retention/'],
  calls: async (services) => [(await import('./calls')).createRetentionCalls(services)],
  async sections(services) {
    const { createRetentionCalls, retentionSection } = await import('./calls');
    return [retentionSection(createRetentionCalls(services))];
  },
  tasks: async (services) => [
    (await import('./tasks')).retentionTask.handledBy(({ from, queuedAt }) => deleteFrom(services, from, queuedAt)),
  ],
  jobs: [{ name: 'retention', when: 'daily', run: (services) => deleteFrom(services, 0) }],
} satisfies Module & ExportedModule;
