import type { Ports } from '../base/ports';
import type { PersonId } from '../base/shared/brand';
import { lazily, lazilyFor, onDemand } from '../base/shared/lazily';
import type { Engine } from '../features/engine';
import { createSignals } from '../features/first-views/signals';
import { gather, type Module, type RecordType, type Services } from '../features/module';
import { byPrefix } from '../messaging/bridge/engine';
import { createEnqueue, followCopy } from '../messaging/bridge/requests/enqueue';
import { createPeople } from '../messaging/delivery/people';
import { createNotificationStore } from '../messaging/delivery/store';
import type { SlackClients } from '../messaging/workspaces/clients';
import { createSubjectServices } from '../site/subjects/services';
import { withFeatures } from './modules';

type Deps = SlackClients & Pick<Services, 'config' | 'reads' | 'bridge'> & { engines: readonly Engine[] };

/** Builds the services that all modules share. Code that a Slack click doesn't need is loaded on demand. */
export function createServices(host: Ports, { engines, ...given }: Deps): Services {
  const signals = createSignals(host, engines);
  const ports = { ...host, store: signals.store };
  const modules: readonly Module[] = withFeatures(engines);
  const { connections, clientOf, pacing, withAppNames } = given;
  const recordTypes = modules.flatMap(({ records = [] }) => records);

  const owners = onDemand(async () =>
    (await import('../site/people/former-admins')).createOwnerCheck(
      services,
      modules.flatMap(({ grants }) => (grants ? [() => grants(services)] : [])),
    ),
  );
  const onNoAdmin = lazily(async () => {
    if (ports.caller !== undefined) await owners.stopGrantsOf(ports.caller);
  });
  const products = lazily(async () =>
    (await import('../site/subjects/products')).createProducts(ports, given.config, onNoAdmin),
  );
  const jira = onDemand<Services['jira']>(async () => {
    const client = (await products()).jira;
    return { ...client, notify: async (workItem, to, mail) => client.notify(workItem, to, await withAppNames(mail)) };
  });
  const confluence = onDemand(async () => {
    const { createConfluence } = await import('../clients/atlassian/confluence/confluence');
    return createConfluence((await products()).confluenceApi, ports);
  });
  const mailSettings = onDemand(async () => (await import('../clients/mail/mail-settings')).createMailSettings(ports));
  const rows = createNotificationStore(ports.store);
  const people = createPeople(ports, { jira, connections, clientOf, pacing, rows });
  const { profiles, directory } = people;

  const notifierOf = lazilyFor(
    async (type: RecordType) => type.notifier?.(services),
    ({ prefix }) => prefix,
  );
  const created = new Map<unknown, unknown>();

  const services: Services = {
    ...ports,
    ...given,
    modules,
    recordTypes,
    jira,
    confluence,
    quota: onDemand(async () => (await products()).quota),
    mailSettings,
    rows,
    people,
    profiles,
    directory,
    ...createSubjectServices({ ...ports, jira, confluence, profiles }),
    mail: onDemand(async () =>
      (await import('../messaging/delivery/failures/watched-mail')).createWatchedMail(
        ports,
        mailSettings,
        withAppNames,
      ),
    ),
    delegations: onDemand<Services['delegations']>(async () =>
      (await import('../site/people/delegations')).createDelegations(ports),
    ),
    approvalFacts: onDemand(async () => {
      const open = modules.find((each) => each.approvalFacts)?.approvalFacts;
      if (!open) throw new TypeError('no module keeps approvals');
      return open(services);
    }),
    ownSettings: onDemand(async () => (await import('../messaging/digest/settings')).openOwnSettings(ports)),
    workspaceMaintenance: onDemand(async () =>
      (await import('../messaging/bridge/workspace-maintenance')).createWorkspaceMaintenance({
        ...services,
        channelsOf: (connection) => gather(modules, (each) => each.channels?.(services, connection)),
        owners: () => gather(modules, (each) => each.owners?.(services)),
        noteStale: async (row) => byPrefix(recordTypes, row.record)?.onStaleMessage?.(services, row),
      }),
    ),
    delivery: lazily(async () =>
      (await import('../messaging/delivery/services')).createDeliveryServices(
        services,
        async (record) => {
          const type = byPrefix(recordTypes, record);
          return type && notifierOf(type);
        },
        (copy) => followCopy(createEnqueue(ports.queue), copy),
      ),
    ),
    checkOwners: owners.checkOwners,
    signalChanges: signals.send,
    async delegationsChanged(whose: PersonId) {
      // Assignments go first because they only queue a task. Approvals do their lookups immediately, which can fail.
      for (const each of modules.toReversed()) await each.onDelegationsChanged?.(services, whose);
    },
    once<T>(create: (services: Services) => T): T {
      if (!created.has(create)) created.set(create, create(services));
      return created.get(create) as T;
    },
  };
  return services;
}
