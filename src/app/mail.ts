import { createOutages } from '../health/outages';
import { createMailApi, type MailApi } from '../mail/mail-api';
import type { MailSettingsStore } from '../mail/mail-settings';
import type { Ports } from '../ports';

/** The mail service. Every email tells Health whether it works. */
export function openMail(ports: Ports, settings: MailSettingsStore): MailApi {
  const { isConfigured, send } = createMailApi({ http: ports.http, settings });
  const { watch } = createOutages(ports, 'mail');
  return { isConfigured, send: (mail) => watch(() => send(mail)) };
}
