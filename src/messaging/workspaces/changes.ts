import type { SlackTeamId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { err, ok, type Result } from '../../base/shared/result';
import { isPostingBan } from '../../clients/slack/core/codes';
import { DEFAULT_POLICY } from '../core/mechanism';
import { withConfirmedChannel, withoutChannel } from './confirmed-channels';
import { endEmailOnly } from './email-only';
import {
  type Channel,
  type Connection,
  type ConnectionState,
  defaultConnectionOf,
  type InstallationDetails,
  MAX_CONNECTIONS,
  type SlackSecrets,
} from './model';
import type { SlackSettings } from './settings';

/**
 * Pure changes to the site's workspaces and their channels. Each takes the stored `SlackSecrets` and returns the new
 * value or a refusal, for `connections.change` to save. `model.ts` describes the lists of channels.
 */

export type ChangeRefusal = 'too-many' | 'not-connected' | 'channel-needed' | 'default-needs-channel' | 'name-taken';

type ChangeResult = Result<SlackSecrets, ChangeRefusal>;

/**
 * Reconnecting a workspace keeps its name, position and channel. Workspace IDs are unique across organizations, so a
 * workspace keeps its ID when it joins an organization.
 */
export function connectWorkspace(stored: SlackSecrets, installed: InstallationDetails): ChangeResult {
  const secrets = endEmailOnly(stored);
  const { connections } = secrets;
  const name = freeName(secrets, installed);
  const existing = connections.find(({ team }) => team === installed.team);
  if (existing !== undefined) return ok(replaceConnection(secrets, existing, reconnect(existing, installed, name)));
  if (connections.length >= MAX_CONNECTIONS) return err('too-many');

  const isDefault = connections.every((connection) => !connection.isDefault);
  const added: Connection = { ...installed, name, isDefault, state: { status: 'healthy' } };
  // The first workspace makes Slack the usual way to notify people, unless the site has already chosen a way.
  const slackPolicy = connections.length === 0 ? { ...DEFAULT_POLICY, switchedAt: installed.installedAt } : undefined;
  return ok({ ...secrets, mechanism: secrets.mechanism ?? slackPolicy, connections: [...connections, added] });
}

/** Two workspaces can have one name in Slack. Here the second gets a number, because admins choose them by name. */
function freeName(secrets: SlackSecrets, { team, teamName }: InstallationDetails): string {
  let name = teamName;
  for (let number = 2; isNameTaken(secrets, team, name); number += 1) name = `${teamName} (${number})`;
  return name;
}

const isNameTaken = ({ connections }: SlackSecrets, team: SlackTeamId, name: string): boolean =>
  connections.some((other) => other.team !== team && isSameName(other.name, name));

export const renameWorkspace = (secrets: SlackSecrets, team: SlackTeamId, name: string): ChangeResult =>
  isNameTaken(secrets, team, name) ? err('name-taken') : changeWorkspace(secrets, team, { name });

function reconnect(existing: Connection, installed: InstallationDetails, newName: string): Connection {
  const hasCustomName = existing.name !== existing.teamName;
  return {
    ...installed,
    name: hasCustomName ? existing.name : newName,
    isDefault: existing.isDefault,
    defaultChannel: existing.defaultChannel,
    movedChannels: existing.movedChannels,
    lostChannels: existing.lostChannels?.filter(({ code }) => isPostingBan(code)),
    confirmedChannels: existing.confirmedChannels,
    titleChannels: existing.titleChannels,
    shadowChannels: existing.shadowChannels,
    sharedChannels: existing.sharedChannels,
    state: { status: 'healthy' },
  };
}

/** If the default workspace is removed, the first remaining one becomes the default. */
export function removeWorkspace(secrets: SlackSecrets, team: SlackTeamId): SlackSecrets {
  const remaining = secrets.connections.filter((connection) => connection.team !== team);
  const hasDefault = remaining.some(({ isDefault }) => isDefault);
  return {
    ...secrets,
    connections: hasDefault
      ? remaining
      : remaining.map((connection, index) => ({ ...connection, isDefault: index === 0 })),
  };
}

export function changeWorkspace(
  secrets: SlackSecrets,
  team: SlackTeamId,
  changes: Partial<
    Pick<
      Connection,
      | 'name'
      | 'defaultChannel'
      | 'lostChannels'
      | 'sharedChannels'
      | 'confirmedChannels'
      | 'titleChannels'
      | 'lastToldAt'
      | 'isUnchecked'
    >
  >,
): ChangeResult {
  return updateConnection(secrets, team, (connection) => ({ ...connection, ...changes }));
}

export function makeDefault(secrets: SlackSecrets, team: SlackTeamId): ChangeResult {
  if (!secrets.connections.some((connection) => connection.team === team)) return err('not-connected');
  const connections = secrets.connections.map((connection) => ({ ...connection, isDefault: connection.team === team }));
  const changed = { ...secrets, connections };
  return losesNeededChannel(secrets, changed) ? err('default-needs-channel') : ok(changed);
}

export function setDefaultChannel(
  secrets: SlackSecrets,
  team: SlackTeamId,
  channel: Connection['defaultChannel'],
): ChangeResult {
  const changed = updateConnection(secrets, team, (connection) => ({
    ...(channel === undefined ? connection : withConfirmedChannel(connection, channel)),
    defaultChannel: channel,
  }));
  return changed.ok && losesNeededChannel(secrets, changed.value) ? err('channel-needed') : changed;
}

/**
 * Records an administrator's confirmation that a channel's members may read titles there. With `isShared`, that
 * includes members from other companies.
 */
export const confirmChannel = (
  secrets: SlackSecrets,
  team: SlackTeamId,
  channel: Channel,
  isShared = false,
): ChangeResult =>
  updateConnection(secrets, team, (connection) => {
    const otherChannels = (channels: readonly Channel[] = []) => channels.filter(({ id }) => id !== channel.id);
    const { confirmedChannels, sharedChannels } = connection;
    return {
      // Removing the channel first takes it out of shadow mode.
      ...withConfirmedChannel(withoutChannel(connection, channel.id), channel),
      confirmedChannels: isShared ? [...otherChannels(confirmedChannels), channel] : confirmedChannels,
      sharedChannels: otherChannels(sharedChannels),
    };
  });

export const stopChannel = (secrets: SlackSecrets, team: SlackTeamId, id: string): ChangeResult =>
  updateConnection(secrets, team, (connection) => withoutChannel(connection, id));

/** Puts a channel in shadow mode, where Baton only records what it would post. */
export const shadowChannel = (secrets: SlackSecrets, team: SlackTeamId, channel: Channel): ChangeResult =>
  updateConnection(secrets, team, (connection) => {
    const off = withoutChannel(connection, channel.id);
    return { ...off, shadowChannels: [...(off.shadowChannels ?? []), channel] };
  });

/** Records a channel's new ID, so that settings with the former ID still refer to it. */
export function moveChannel(secrets: SlackSecrets, team: SlackTeamId, { from, to }: ChannelMove): ChangeResult {
  return updateConnection(secrets, team, (connection) => {
    const { defaultChannel, movedChannels = {} } = connection;
    // If A became B earlier, and B now becomes C, then A must lead to C too.
    const earlierMoves = Object.entries(movedChannels).map(([formerId, currentId]) => [
      formerId,
      currentId === from ? to : currentId,
    ]);
    const moved = defaultChannel?.id === from ? { ...defaultChannel, id: to } : defaultChannel;
    return { ...connection, defaultChannel: moved, movedChannels: { ...Object.fromEntries(earlierMoves), [from]: to } };
  });
}

type ChannelMove = { readonly from: string; readonly to: string };

export function applySettings(
  secrets: SlackSecrets,
  settings: SlackSettings,
): Result<SlackSecrets, 'no-default-channel'> {
  const changed = { ...secrets, settings };
  const isSameDelivery = settings.delivery === secrets.settings.delivery;
  return lacksChannel(changed) && !isSameDelivery ? err('no-default-channel') : ok(changed);
}

/** Whether requests go to a channel by default but no default channel is set. */
export const lacksChannel = ({ settings, connections }: SlackSecrets): boolean =>
  settings.delivery !== 'direct' && defaultConnectionOf(connections)?.defaultChannel === undefined;

const losesNeededChannel = (before: SlackSecrets, after: SlackSecrets): boolean =>
  lacksChannel(after) && !lacksChannel(before);

/**
 * Marks a connection as lost, but only if it still uses this `token`. An uninstalled app takes precedence over a dead
 * token, and an earlier `since` is kept.
 */
export function markWorkspace(
  secrets: SlackSecrets,
  { team, token, state }: { team: SlackTeamId; token: string; state: Exclude<ConnectionState, { status: 'healthy' }> },
): SlackSecrets {
  const existing = secrets.connections.find((connection) => connection.team === team && connection.botToken === token);
  if (existing === undefined || SEVERITY[state.status] <= SEVERITY[existing.state.status]) return secrets;
  const since = existing.state.status === 'healthy' ? state.since : existing.state.since;
  return replaceConnection(secrets, existing, { ...existing, state: { ...state, since } });
}

/** Records that the token works, along with the scopes that Slack reported for it. */
export function noteWorkingToken(secrets: SlackSecrets, { team, token, scopes }: WorkingToken): SlackSecrets {
  const existing = secrets.connections.find((connection) => connection.team === team && connection.botToken === token);
  if (existing === undefined) return secrets;
  const working: Connection = {
    ...existing,
    scopes: scopes.length > 0 ? scopes : existing.scopes,
    state: { status: 'healthy' },
    lastToldAt: undefined,
    isUnchecked: undefined,
  };
  return replaceConnection(secrets, existing, working);
}

type WorkingToken = { readonly team: SlackTeamId; readonly token: string; readonly scopes: readonly string[] };

const SEVERITY: Record<ConnectionState['status'], number> = { healthy: 0, broken: 1, revoked: 2, uninstalled: 3 };

function updateConnection(
  secrets: SlackSecrets,
  team: SlackTeamId,
  update: (connection: Connection) => Connection,
): ChangeResult {
  if (!secrets.connections.some((connection) => connection.team === team)) return err('not-connected');
  return ok({
    ...secrets,
    connections: secrets.connections.map((connection) => (connection.team === team ? update(connection) : connection)),
  });
}

const replaceConnection = (secrets: SlackSecrets, existing: Connection, replacement: Connection): SlackSecrets => ({
  ...secrets,
  connections: secrets.connections.map((connection) => (connection === existing ? replacement : connection)),
});
