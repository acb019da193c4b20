import type { Ports } from '../../base/ports';
import { createMailApi, providerOf } from '../../clients/mail/mail-api';
import type { NewMailSettings } from '../../clients/mail/mail-settings';
import { createOutages } from '../../messaging/delivery/failures/outages';

type Deps = Pick<Ports, 'http' | 'store' | 'clock' | 'log'> & { correlation: string };

const WORDS = 'Baton tests its settings.';

/**
 * Sends an email with settings that aren't saved yet, and throws what the service answers. The email goes to the
 * service's own address for tests, because Jira may not share the admin's.
 */
export async function checkMailSettings(deps: Deps, settings: NewMailSettings): Promise<void> {
  const { send } = createMailApi({
    http: deps.http,
    settings: { load: async () => ({ ...settings, changedAt: deps.clock.now() }) },
  });
  const idempotencyKey = `check-${deps.correlation}`;
  await send({ to: providerOf(settings).sink, subject: WORDS, text: WORDS, html: `<p>${WORDS}</p>`, idempotencyKey });
  // Only a success is recorded, which ends an outage. A failure says nothing about the settings that are in use.
  await createOutages(deps, 'mail').watch(async () => undefined);
}
