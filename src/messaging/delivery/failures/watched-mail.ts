import type { WithAppNames } from '../../../base/app-names';
import type { Host } from '../../../base/ports';
import { createMailApi, type MailApi } from '../../../clients/mail/mail-api';
import type { MailSettingsStore } from '../../../clients/mail/mail-settings';
import { createOutages } from './outages';

type Deps = Host & { mailSettings: MailSettingsStore; withAppNames: WithAppNames };

/** The email service, wrapped so that every email records whether the service is reachable. */
export function createWatchedMail({ mailSettings, withAppNames, ...ports }: Deps): MailApi {
  const { isConfigured, send } = createMailApi({ http: ports.http, settings: mailSettings });
  const { watch } = createOutages(ports, 'mail');
  return { isConfigured, send: (mail) => withAppNames(mail).then((named) => watch(() => send(named))) };
}
