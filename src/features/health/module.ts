import { gather, type Module, type Services } from '../module';
import type { EngineWithHealthChecks } from './engine';

const openHealth = async (services: Services) =>
  services.once((await import('./delivery-health')).createDeliveryHealth);

/** Reports outages, delivery figures, and settings that can't work. */
export const health = (engines: readonly EngineWithHealthChecks[]) =>
  ({
    callPrefixes: ['health/', 'site/usage'],
    async calls(services) {
      const { createHealthCalls } = await import('./calls');
      const { createBatchCall } = await import('./batch');
      const unmatchedNames = () => gather(engines, (engine) => engine.unmatchedNames(services));
      const share = async () => (await import('./share')).buildShareView(services, engines);
      const products = async () => (await import('./products')).checkProducts(services, engines);
      return [
        createHealthCalls({ ...services, health: await openHealth(services), unmatchedNames, share, products }),
        createBatchCall(services),
      ];
    },
    tasks: async (services) => [
      (await import('./tasks')).figuresTask.handledBy(async (task) => (await openHealth(services)).update(task)),
    ],
    jobs: [
      { name: 'outage-alerts', when: 'hourly', run: async (services) => (await openHealth(services)).alert() },
      { name: 'delivery-figures', when: 'hourly', run: async (services) => (await openHealth(services)).update() },
    ],
  }) satisfies Module;
