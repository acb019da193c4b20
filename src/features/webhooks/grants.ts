import type { Host } from '../../base/ports';
import { createAlarm } from '../../base/runtime/alarm';
import { ok } from '../../base/shared/result';
import type { Grant } from '../../site/people/former-admins';
import { changeWebhook, loadWebhooks } from './store';
import { webhooksTask } from './tasks';

/**
 * Lists the webhooks for the check in `former-admins.ts`, which stops or resumes each one depending on whether its
 * owner is still an admin.
 */
export const loadWebhookGrants = async (ports: Host): Promise<readonly Grant[]> =>
  (await loadWebhooks(ports.store)).map(({ id, owner, stoppedAt }) => ({
    owner,
    isStopped: stoppedAt !== undefined,
    async setStopped(shouldStop) {
      await changeWebhook(ports, id, 'system', (current) => {
        // Since it was listed, the webhook may have been deleted, or taken over by another admin.
        if (current?.owner !== owner) return ok(current);
        return ok({ ...current, stoppedAt: shouldStop ? ports.clock.now() : undefined });
      });
      // Send the events that have waited while the webhook was stopped.
      if (!shouldStop) await createAlarm(ports, webhooksTask, 'webhooks').now([]);
    },
  }));
