import { DIGEST_RECORD, LIST_PREFIX } from '../../messaging/core/model';
import type { Module } from '../module';
import { inboxesOf } from '../module';

const importListNotifier = () => import('../../messaging/digest/list-notifier');

/** The daily digest of a person's open requests, and the list that replaces many messages at once. */
export const digest = {
  // Digests and lists are stored only as notifications, so neither has an entity of its own.
  records: [
    {
      prefix: DIGEST_RECORD,
      entity: null,
      slack: null,
      notifier: null,
      async history() {
        const { describeDigestRows } = await import('../../messaging/digest/history');
        return { describe: async (rows) => describeDigestRows(rows) };
      },
      // 0 means that each digest's retention period starts when it is written.
      closedAt: async () => 0,
      onStaleMessage: null,
    },
    {
      prefix: LIST_PREFIX,
      entity: null,
      slack: null,
      async notifier(services) {
        const { loadSnapshot } = services.delivery;
        return (await importListNotifier()).createListNotifier({ ...services, loadSnapshot });
      },
      history: async () => ({ describe: async (rows) => (await importListNotifier()).describeLists(rows) }),
      closedAt: async (services, record) => (await importListNotifier()).loadListClosedAt(services, record),
      onStaleMessage: null,
    },
  ],
  callPrefixes: ['digest/', 'quiet-hours/'],
  calls: async (services) => [(await import('./calls')).createDigestCalls(services)],
  async tasks(services) {
    const { digestsTask } = await import('../../messaging/digest/tasks');
    const { listTask } = await import('../../messaging/delivery/lists/tasks');
    return [
      listTask.handledBy(async (list) => {
        const { sendList } = await import('../../messaging/digest/list-services');
        await sendList({ ...services, loadSnapshot: services.delivery.loadSnapshot }, list);
      }),
      digestsTask.handledBy(async ({ digests }) => {
        const { sendDigests } = await import('../../messaging/digest/services');
        await sendDigests({ ...services, inboxes: inboxesOf(services) }, digests);
      }),
    ];
  },
  templates: async () => ({ Digest: (await import('../../messaging/digest/catalog')).digestCatalog }),
} satisfies Module;
