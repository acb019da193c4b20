import { mechanismFor } from '../delivery/core/mechanism';
import { createOwnSettings } from '../delivery/digest/settings';
import { createPreferences } from '../people/preferences';
import type { Ports } from '../ports';
import type { AccountId } from '../shared/brand';
import type { Connections } from '../slack/connections/connections';
import { loadWallClock } from '../time/wall-clock';

/** What people set for themselves in App Home and on My approvals. */
export const openOwnSettings = (ports: Ports) =>
  createOwnSettings({ ...ports, preferences: createPreferences(ports), loadWallClock });

/** The people who get email instead of Slack, by their own choice or the site's. */
export async function emailReadersAmong(
  ports: Ports,
  connections: Pick<Connections, 'all'>,
  accounts: readonly AccountId[],
): Promise<readonly AccountId[]> {
  const preferences = createPreferences(ports);
  const [{ mechanism }, values] = await Promise.all([
    connections.all(),
    ports.store.getMany(preferences.refs([...new Set(accounts)])),
  ]);
  return accounts.filter((each) => mechanismFor(preferences.of(each, values)?.mechanism, mechanism) === 'email');
}
