import type { Parts as WayParts } from '../delivery/direct-ways';
import { createFigures, type Figures } from '../health/figures';
import { createOutages } from '../health/outages';
import { createServices, type Services } from '../health/services';
import type { Ports } from '../ports';
import type { Connection } from '../slack/connections/connections';
import type { Contacts } from '../slack/connections/contacts';
import { isUsable } from '../slack/connections/model';
import type { SlackClient } from '../slack/web-api/client';
import { webhookAlert } from '../webhooks/alert';
import { createAlertWays } from './owner-notifier';

type Parts = Omit<WayParts, 'clock' | 'clientOf'> & {
  clientOf: (connection: Connection) => SlackClient;
  contacts: () => Promise<Contacts>;
};

export type DeliveryHealth = Services & Figures;

/** Outages and figures. Admins hear of an outage of Slack by email, and the other way around. */
export function createDeliveryHealth(ports: Ports, parts: Parts): DeliveryHealth {
  const { connections, clientOf, mail } = parts;
  const { byEmail, inSlack } = createAlertWays({ ...ports, ...parts });
  const usable = async (): Promise<readonly Connection[]> => (await connections.all()).connections.filter(isUsable);

  const services = createServices({
    ...ports,
    contacts: async () => (await parts.contacts()).accounts,
    webhooks: { outages: createOutages(ports, 'webhooks'), alert: () => webhookAlert(ports) },
    services: {
      slack: {
        outages: createOutages(ports, 'slack'),
        isSetUp: async () => (await usable()).length > 0,
        probe: async () => Promise.all((await usable()).map((each) => clientOf(each).whoAmI())),
        way: inSlack,
      },
      mail: { outages: createOutages(ports, 'mail'), isSetUp: mail.isConfigured, way: byEmail },
    },
  });
  return { ...services, ...createFigures(ports) };
}
