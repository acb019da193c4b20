import type { Ports } from '../base/ports';
import type { PersonId } from '../base/shared/brand';
import { type LoadersFor, lazily, lazyServices, onDemand } from '../base/shared/lazily';
import type { Engine } from '../features/engine';
import { createSignals } from '../features/first-views/signals';
import type { Module, Services } from '../features/module';
import { createPeople } from '../messaging/delivery/people';
import { createNotificationStore } from '../messaging/delivery/store';
import type { SlackClients } from '../messaging/workspaces/clients';
import { createSubjectServices } from '../site/subjects/services';
import { withFeatures } from './modules';

type Deps = SlackClients & Pick<Services, 'config' | 'reads' | 'bridge'> & { engines: readonly Engine[] };

const LAZY_SERVICES = {
  delivery: async () => (await import('./delivery')).createModuleDelivery,
  mail: async () => (await import('../messaging/delivery/failures/watched-mail')).createWatchedMail,
  mailSettings: async () => (await import('../clients/mail/mail-settings')).createMailSettings,
  delegations: async () => (await import('../site/people/delegations')).createDelegations,
  ownSettings: async () => (await import('../messaging/digest/settings')).openOwnSettings,
  ownerCheck: async () => (await import('./owner-check')).createModuleOwnerCheck,
  workspaceMaintenance: async () => (await import('./workspace-maintenance')).createModuleMaintenance,
};

/** Builds the services that all modules share. Code that a Slack click doesn't need is loaded on demand. */
export function createServices(host: Ports, { engines, ...given }: Deps): Services {
  const signals = createSignals(host, engines);
  const ports = { ...host, store: signals.store };
  const modules: readonly Module[] = withFeatures(engines);
  const lazy = lazyServices(LAZY_SERVICES, (): object => services);
  LAZY_SERVICES satisfies LoadersFor<Services>;

  const { jira, confluence, quota } = createProductClients(ports, { ...given, ...lazy });
  const notifications = createNotificationStore(ports.store);
  const people = createPeople(ports, { ...given, jira, notifications });
  const { profiles, directory } = people;
  const created = new Map<unknown, unknown>();

  const services: Services = {
    ...ports,
    ...given,
    ...lazy,
    ...createSubjectServices({ ...ports, jira, confluence, profiles }),
    modules,
    recordTypes: modules.flatMap(({ records = [] }) => records),
    jira,
    confluence,
    quota,
    notifications,
    people,
    profiles,
    directory,
    approvalFacts: onDemand(async () => {
      const open = modules.find((module) => module.approvalFacts)?.approvalFacts;
      if (!open) throw new TypeError('no module keeps approvals');
      return open(services);
    }),
    signalChanges: signals.send,
    async delegationsChanged(whose: PersonId) {
      // Assignments go first because they only queue a task. Approvals do their lookups immediately, which can fail.
      for (const module of modules.toReversed()) await module.onDelegationsChanged?.(services, whose);
    },
    once<T>(create: (services: Services) => T): T {
      if (!created.has(create)) created.set(create, create(services));
      return created.get(create) as T;
    },
  };
  return services;
}

/** Jira and Confluence spend the same quota, so the three are loaded from one source. */
function createProductClients(
  ports: Ports,
  { config, withAppNames, ownerCheck }: Pick<Services, 'config' | 'withAppNames' | 'ownerCheck'>,
): Pick<Services, 'jira' | 'confluence' | 'quota'> {
  const onNoAdmin = lazily(async () => {
    if (ports.caller !== undefined) await ownerCheck.stopGrantsOf(ports.caller);
  });
  const openProducts = lazily(async () => {
    const { createProducts } = await import('../site/subjects/products');
    return createProducts(ports, config, onNoAdmin);
  });

  return {
    jira: onDemand<Services['jira']>(async () => {
      const { jira } = await openProducts();
      return { ...jira, notify: async (workItem, to, mail) => jira.notify(workItem, to, await withAppNames(mail)) };
    }),
    confluence: onDemand(async () => {
      const { createConfluence } = await import('../clients/atlassian/confluence/confluence');
      const { confluenceApi } = await openProducts();
      return createConfluence(confluenceApi, ports);
    }),
    quota: onDemand(async () => (await openProducts()).quota),
  };
}
