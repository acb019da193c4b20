import { createAlerts } from '../../messaging/delivery/failures/alerts';
import { createOutages, type Outage } from '../../messaging/delivery/failures/outages';
import { resolveReaderZone } from '../../messaging/delivery/reader-zone';
import type { Connection } from '../../messaging/workspaces/connections';
import { isUsable } from '../../messaging/workspaces/model';
import type { Services } from '../module';
import { buildWebhookAlert } from '../webhooks/alert';
import { createAlertFallback } from './alert-fallback';
import { createFailures } from './failures';
import { createFigures, type HealthFigures } from './figures';
import { createLicenseAlert } from './license-alert';
import { createSlackRefusals, type SlackRefusals } from './refusals';
import { createServiceChecks, type ServiceChecks } from './service-checks';

export type DeliveryHealth = ServiceChecks & HealthFigures & { dismissRefusal: SlackRefusals['dismiss'] };

/** Reports outages and delivery figures. Admins are told about a Slack outage by email, and vice versa. */
export function createDeliveryHealth(services: Services): DeliveryHealth {
  const { connections, clientOf, mail, workspaceMaintenance } = services;
  const slackOutages = createOutages(services, 'slack');
  const loadUsableConnections = async (): Promise<readonly Connection[]> =>
    (await connections.all()).connections.filter(isUsable);

  /** A stall, in which Slack keeps asking Baton to wait, takes precedence over an ordinary outage. */
  async function loadSlackOutage(): Promise<Outage | undefined> {
    const teams = (await loadUsableConnections()).map(({ team }) => team);
    return (await slackOutages.loadStallOutage(teams)) ?? slackOutages.loadCurrent();
  }

  const refusals = createSlackRefusals({ ...services, outages: slackOutages, loadUsableConnections });
  const { loadSnapshot } = services.delivery;
  const { prepareJiraAlert } = createAlertFallback({ ...services, loadSnapshot });
  const checks = createServiceChecks({
    ...services,
    refusals,
    licenseAlert: createLicenseAlert(services),
    prepareAlert: createAlerts({ ...services, outages: slackOutages, prepareJiraAlert }),
    contacts: workspaceMaintenance.fetchAlertReaders,
    zoneOf: (reader) => resolveReaderZone(services, reader, 'find'),
    webhooks: { outages: createOutages(services, 'webhooks'), alert: () => buildWebhookAlert(services) },
    failures: createFailures({ ...services, loadSnapshot }),
    services: {
      slack: {
        outages: { ...slackOutages, loadCurrent: loadSlackOutage },
        isSetUp: async () => (await loadUsableConnections()).length > 0,
        probe: async () =>
          Promise.all((await loadUsableConnections()).map((connection) => clientOf(connection).whoAmI())),
      },
      mail: { outages: createOutages(services, 'mail'), isSetUp: mail.isConfigured },
    },
  });
  return { ...checks, ...createFigures(services), dismissRefusal: refusals.dismiss };
}
