import type { Clock, Log, Store } from '../../base/ports';
import { type Answer, answered } from '../../base/shared/answer';
import type { AccountId, Instant, SlackTeamId } from '../../base/shared/brand';
import type { Result } from '../../base/shared/result';
import type { SlackWeb } from '../../clients/slack/call';
import type { SlackClient } from '../../clients/slack/client';
import type { OpenRequestCount } from '../../messaging/bridge/cut-off-requests';
import type { Connection, Connections } from '../../messaging/workspaces/connections';
import type { Contacts } from '../../messaging/workspaces/contacts';
import type { InboundCheck } from '../../messaging/workspaces/inbound-check';
import type { SlackSecrets } from '../../messaging/workspaces/model';
import type { SlackAddresses } from './app-manifest';
import type { SlackView } from './contract';
import type { OAuth, OAuthDeps } from './oauth';
import { type ConnectRefusal, connectRefusal } from './refusals';
import type { SelfCheck } from './self-check';
import { type NamedChannel, toSlackView } from './settings-view';

export type SlackCallDeps = {
  store: Store;
  clock: Clock;
  log: Log;
  wait: OAuthDeps['wait'];
  web: SlackWeb;
  connections: Connections;
  oauth: Pick<OAuth, 'begin' | 'loadAttempt' | 'claim'>;
  /** The URLs that Slack uses to call this site. */
  addresses: () => Promise<SlackAddresses>;
  whoAmI: (token: string) => ReturnType<SlackClient['whoAmI']>;
  clientOf: (
    connection: Connection,
  ) => Pick<SlackClient, 'revoke' | 'fetchChannel' | 'joinChannel' | 'listChannels' | 'listOwnChannels'>;
  selfCheck: (connection: Connection, account: AccountId) => Promise<SelfCheck>;
  inboundCheck: Pick<InboundCheck, 'loadLastRefusal' | 'poll'>;
  /** Called after a workspace was connected. Neither this nor `checkChannels` may throw. */
  connected: (team: SlackTeamId) => Promise<void>;
  queueAskingAgain: (team: SlackTeamId) => Promise<void>;
  countOpenRequests: (team: SlackTeamId) => Promise<OpenRequestCount>;
  /** Finds the channels in use that Baton can't post in. */
  checkChannels: (team: SlackTeamId) => Promise<void>;
  /** Returns the channels in this workspace that the engines' settings use. */
  listChannelUses: (connection: Connection) => Promise<readonly NamedChannel[]>;
  contacts: () => Promise<Contacts>;
  includesActiveAdmin: (accounts: readonly AccountId[]) => Promise<boolean>;
  /** Notes which of the contacts are admins. Only an admin's call can find out. */
  rememberAdmins: (caller: AccountId) => Promise<void>;
};

/** Reads and changes the Slack settings, with the answers that the settings page expects. */
export function createSlackSettings({ clock, connections, addresses, inboundCheck }: SlackCallDeps) {
  async function view(): Promise<Answer<SlackView>> {
    const [secrets, urls, refusal] = await Promise.all([
      connections.all(),
      addresses(),
      inboundCheck.loadLastRefusal(),
    ]);
    return answered(toSlackView(secrets, { addresses: urls, at: clock.now(), refused: refusal }));
  }

  async function change(
    by: AccountId,
    decide: (present: SlackSecrets, at: Instant) => Result<SlackSecrets, ConnectRefusal>,
  ): Promise<Answer<SlackView>> {
    const changed = await connections.change(decide, by);
    return changed.ok ? view() : connectRefusal(changed.error);
  }

  async function withConnection<T>(
    team: SlackTeamId,
    work: (found: Connection) => Promise<Answer<T>>,
  ): Promise<Answer<T>> {
    const found = await connections.findByTeam(team);
    return found === undefined ? connectRefusal('not-connected') : work(found);
  }

  return { view, change, withConnection };
}
