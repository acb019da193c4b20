import type { WithAppNames } from '../../../base/app-names';
import type { Ports } from '../../../base/ports';
import { createMailApi, type MailApi } from '../../../clients/mail/mail-api';
import type { MailSettingsStore } from '../../../clients/mail/mail-settings';
import { createOutages } from './outages';

/** The email service, wrapped so that every email records whether the service is reachable. */
export function createWatchedMail(ports: Ports, settings: MailSettingsStore, withAppNames: WithAppNames): MailApi {
  const { isConfigured, send } = createMailApi({ http: ports.http, settings });
  const { watch } = createOutages(ports, 'mail');
  return { isConfigured, send: (mail) => withAppNames(mail).then((named) => watch(() => send(named))) };
}
