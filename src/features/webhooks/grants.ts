import { createAlarm } from '../../base/ledger/alarm';
import type { Host } from '../../base/ports';
import { ok } from '../../base/shared/result';
import type { Grant } from '../../site/people/former-admins';
import { changeWebhook, loadWebhooks } from './store';
import { webhooksTask } from './tasks';

export const loadWebhookGrants = async (ports: Host): Promise<readonly Grant[]> =>
  (await loadWebhooks(ports.store)).map(({ id, owner, stoppedAt }) => ({
    owner,
    isStopped: stoppedAt !== undefined,
    async setStopped(stops) {
      // Leave the webhook unchanged if another admin has become its owner since it was listed.
      await changeWebhook(ports, id, 'system', (present) =>
        ok(present?.owner === owner ? { ...present, stoppedAt: stops ? ports.clock.now() : undefined } : present),
      );
      if (!stops) await createAlarm(ports, webhooksTask, 'webhooks').now([]);
    },
  }));
