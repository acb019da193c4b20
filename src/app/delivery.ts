import { describeError } from '../base/shared/errors';
import { lazilyFor } from '../base/shared/lazily';
import type { RecordType, Services } from '../features/module';
import { byPrefix } from '../messaging/bridge/engine';
import { createEnqueue, queueCopySync } from '../messaging/bridge/requests/enqueue';
import { createDeliveryServices, type DeliveryServices } from '../messaging/delivery/services';

/** Connects delivery to the notifiers of all modules. */
export function createModuleDelivery(services: Services): DeliveryServices {
  const openNotifier = lazilyFor(
    async (type: RecordType) => type.notifier?.(services),
    ({ prefix }) => prefix,
  );

  async function findNotifier(record: string) {
    const type = byPrefix(services.recordTypes, record);
    return type && openNotifier(type);
  }

  const enqueue = createEnqueue(services);
  return createDeliveryServices(services, findNotifier, {
    queueCopySync: (copy) => queueCopySync(enqueue, copy),
    // The messages have gone out, so a full queue must not fail their delivery.
    queueHomeCheck: ({ team, user }) =>
      enqueue({ type: 'home', team, user, onlyIfStale: true }).catch((error: unknown) =>
        services.log.warn('follow-up-not-queued', { task: 'home', ...describeError(error) }),
      ),
  });
}
