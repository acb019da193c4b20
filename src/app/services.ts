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
  channelReaders: async () =>
    (await import('../messaging/delivery/default-channel/channel-readers')).createChannelReaders,
  mail: async () => (await import('../messaging/delivery/failures/watched-mail')).createWatchedMail,
  mailSettings: async () => (await import('../clients/mail/mail-settings')).createMailSettings,
  delegations: async () => (await import('../site/people/delegations')).createDelegations,
  ownSettings: async () => (await import('../messaging/digest/settings')).openOwnSettings,
  ownerCheck: async () => (await import('./owner-check')).createModuleOwnerCheck,
  workspaceMaintenance: async () => (await import('./workspace-maintenance')).createModuleMaintenance,
};

/** Builds the services that all modules share. Code that a Slack click doesn't need is loaded on demand. */
export function createServices(host: Ports, { engines, ...rootServices }: Deps): Services {
  const signals = createSignals(host, engines);
  // This store notes what is written, so that `signalChanges` can tell open pages.
  const ports = { ...host, store: signals.store };
  const modules: readonly Module[] = withFeatures(engines);
  const lazy = lazyServices(LAZY_SERVICES, (): object => services);
  // Doesn't compile if a factory needs a service that is missing.
  LAZY_SERVICES satisfies LoadersFor<Services>;

  const products = createProductClients(ports, { ...rootServices, ...lazy });
  const { jira, confluence, archivedSpaces } = products;
  const notifications = createNotificationStore(ports.store);
  const people = createPeople(ports, { ...rootServices, jira, notifications });
  const { profiles, directory } = people;
  const instanceByFactory = new Map<unknown, unknown>();

  const services: Services = {
    ...ports,
    ...rootServices,
    ...lazy,
    ...createSubjectServices({ ...ports, jira, confluence, archivedSpaces, profiles }),
    modules,
    recordTypes: modules.flatMap(({ records = [] }) => records),
    ...products,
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
    async delegationsChanged(person: PersonId) {
      // Reversed, so that assignments go first: they only queue a task, while the lookups of approvals can fail.
      for (const module of modules.toReversed()) await module.onDelegationsChanged?.(services, person);
    },
    once<T>(create: (services: Services) => T): T {
      if (!instanceByFactory.has(create)) instanceByFactory.set(create, create(services));
      return instanceByFactory.get(create) as T;
    },
  };
  return services;
}

/** Jira and Confluence spend the same quota, so they are loaded from one source. */
function createProductClients(
  ports: Ports,
  { config, withAppNames, ownerCheck }: Pick<Services, 'config' | 'withAppNames' | 'ownerCheck'>,
): Pick<Services, 'jira' | 'confluence' | 'jiraApi' | 'confluenceApi' | 'quota' | 'archivedSpaces'> {
  // When Jira says that the caller isn't an admin, their API tokens, webhooks, and alerts are stopped.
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
    jiraApi: onDemand(async () => (await openProducts()).jiraApi),
    confluenceApi: onDemand(async () => (await openProducts()).confluenceApi),
    archivedSpaces: onDemand(async () => (await openProducts()).archivedSpaces),
    quota: onDemand(async () => (await openProducts()).quota),
  };
}
