import type { Ports } from '../ports';
import { createPersonalData, type PersonalData } from '../privacy/personal-data';
import type { Connections } from '../slack/connections/connections';
import { openApiTokens } from './api-tokens';

/** Entities are all searched for accounts. Secrets can't be listed, so those that name accounts are named here. */
export function createPrivacy(ports: Ports, connections: Pick<Connections, 'key' | 'exclusively'>): PersonalData {
  return createPersonalData({
    ...ports,
    secrets: [connections, openApiTokens(ports)],
  });
}
