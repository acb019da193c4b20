import { gather, type Module, type Services } from '../module';
import type { EngineWithHealthChecks } from './engine';
import { UNKNOWN_VALUES_RECORD } from './keys';

const openHealth = async (services: Services) =>
  services.once((await import('./delivery-health')).createDeliveryHealth);

const checkValues = async (services: Services, engines: readonly EngineWithHealthChecks[], from?: string) =>
  (await import('./check-values')).checkValues(services, engines, from);

async function sendAlerts(services: Services, engines: readonly EngineWithHealthChecks[]): Promise<void> {
  const { alertToProductOutages } = await import('./products');
  await (await openHealth(services)).alert((alertContacts) => alertToProductOutages(services, engines, alertContacts));
}

/** Reports outages, delivery figures, and settings that can't work. */
export const health = (engines: readonly EngineWithHealthChecks[]) =>
  ({
    records: [
      {
        prefix: UNKNOWN_VALUES_RECORD,
        entity: null,
        slack: null,
        notifier: async (services) => (await import('./unknown-values')).createUnknownValuesNotifier(services),
        history: async () => ({
          describe: async (rows) => new Map(rows.map(({ key }) => [key, { label: 'Value that Jira doesn’t have' }])),
          productOf: () => 'jira',
        }),
        closedAt: async () => 0,
        onStaleMessage: null,
      },
    ],
    callPrefixes: ['health/', 'site/usage'],
    async calls(services) {
      const { createHealthCalls } = await import('./calls');
      const { createBatchCall } = await import('./batch');
      const unmatchedNames = () => gather(engines, (engine) => engine.unmatchedNames?.(services));
      const share = async () => (await import('./share')).buildShareView(services, engines);
      const products = async () => (await import('./products')).checkProducts(services, engines);
      return [
        createHealthCalls({ ...services, health: await openHealth(services), unmatchedNames, share, products }),
        createBatchCall(services),
      ];
    },
    async tasks(services) {
      const { figuresTask, checkValuesTask } = await import('./tasks');
      return [
        figuresTask.handledBy(async (task) => (await openHealth(services)).update(task)),
        checkValuesTask.handledBy(({ from }) => checkValues(services, engines, from)),
      ];
    },
    grants: async (services) => (await import('../../messaging/workspaces/known-admins')).loadContactGrants(services),
    jobs: [
      {
        name: 'outage-alerts',
        when: 'hourly',
        isAwaited: true,
        run: (services) => sendAlerts(services, engines),
      },
      { name: 'delivery-figures', when: 'hourly', run: async (services) => (await openHealth(services)).update() },
      {
        name: 'lost-tasks',
        when: 'hourly',
        run: async (services) => (await import('../../base/runtime/background/kept-tasks')).queueOverdueTasks(services),
      },
      { name: 'check-values', when: 'daily', run: (services) => checkValues(services, engines) },
    ],
  }) satisfies Module;
