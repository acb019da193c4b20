import type { SlackTeamId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import { DEFAULT_POLICY } from '../core/mechanism';
import { withConfirmedChannel, withoutChannel } from './confirmed-channels';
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

export type ChangeRefusal = 'too-many' | 'not-connected' | 'channel-needed' | 'default-needs-channel';

type ChangeResult = Result<SlackSecrets, ChangeRefusal>;

/**
 * Reconnecting a workspace keeps its name, position and channel. Workspace IDs are unique across organizations, so a
 * workspace keeps its ID when it joins an organization.
 */
export function connectWorkspace(secrets: SlackSecrets, installed: InstallationDetails): ChangeResult {
  const { connections } = secrets;
  const present = connections.find(({ team }) => team === installed.team);
  if (present !== undefined) {
    const {
      name,
      isDefault,
      defaultChannel,
      movedChannels,
      confirmedChannels,
      titleChannels,
      shadowChannels,
      sharedChannels,
      teamName,
    } = present;
    const renamed = name === teamName ? installed.teamName : name;
    const kept = {
      name: renamed,
      isDefault,
      defaultChannel,
      movedChannels,
      confirmedChannels,
      titleChannels,
      shadowChannels,
      sharedChannels,
    };
    const again: Connection = { ...installed, ...kept, state: { status: 'healthy' } };
    return ok({ ...secrets, connections: connections.map((each) => (each === present ? again : each)) });
  }
  if (connections.length >= MAX_CONNECTIONS) return err('too-many');

  const isDefault = connections.every((each) => !each.isDefault);
  const added: Connection = { ...installed, name: installed.teamName, isDefault, state: { status: 'healthy' } };
  const switched = connections.length === 0 ? { ...DEFAULT_POLICY, switchedAt: installed.installedAt } : undefined;
  return ok({ ...secrets, mechanism: secrets.mechanism ?? switched, connections: [...connections, added] });
}

/** If the default workspace is removed, the first remaining one becomes the default. */
export function removeWorkspace(secrets: SlackSecrets, team: SlackTeamId): SlackSecrets {
  const left = secrets.connections.filter((each) => each.team !== team);
  const hasDefault = left.some(({ isDefault }) => isDefault);
  return {
    ...secrets,
    connections: hasDefault ? left : left.map((each, index) => ({ ...each, isDefault: index === 0 })),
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
  return changeOne(secrets, team, (each) => ({ ...each, ...changes }));
}

export function makeDefault(secrets: SlackSecrets, team: SlackTeamId): ChangeResult {
  if (!secrets.connections.some((each) => each.team === team)) return err('not-connected');
  const connections = secrets.connections.map((each) => ({ ...each, isDefault: each.team === team }));
  const changed = { ...secrets, connections };
  return lacksChannel(changed) && !lacksChannel(secrets) ? err('default-needs-channel') : ok(changed);
}

export function setDefaultChannel(
  secrets: SlackSecrets,
  team: SlackTeamId,
  channel: Connection['defaultChannel'],
): ChangeResult {
  const changed = changeOne(secrets, team, (each) => ({
    ...(channel === undefined ? each : withConfirmedChannel(each, channel)),
    defaultChannel: channel,
  }));
  return changed.ok && lacksChannel(changed.value) && !lacksChannel(secrets) ? err('channel-needed') : changed;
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
  changeOne(secrets, team, (each) => {
    const others = (all: readonly Channel[] = []) => all.filter(({ id }) => id !== channel.id);
    const { confirmedChannels, sharedChannels } = each;
    return {
      ...withConfirmedChannel(withoutChannel(each, channel.id), channel),
      confirmedChannels: isShared ? [...others(confirmedChannels), channel] : confirmedChannels,
      sharedChannels: others(sharedChannels),
    };
  });

export const stopChannel = (secrets: SlackSecrets, team: SlackTeamId, id: string): ChangeResult =>
  changeOne(secrets, team, (each) => withoutChannel(each, id));

export const shadowChannel = (secrets: SlackSecrets, team: SlackTeamId, channel: Channel): ChangeResult =>
  changeOne(secrets, team, (each) => {
    const off = withoutChannel(each, channel.id);
    return { ...off, shadowChannels: [...(off.shadowChannels ?? []), channel] };
  });

/** Records a channel's new ID, so that settings with the former ID still refer to it. */
export function moveChannel(secrets: SlackSecrets, team: SlackTeamId, { from, to }: ChannelMove): ChangeResult {
  return changeOne(secrets, team, (each) => {
    const { defaultChannel, movedChannels = {} } = each;
    const former = Object.entries(movedChannels).map(([one, other]) => [one, other === from ? to : other]);
    const moved = defaultChannel?.id === from ? { ...defaultChannel, id: to } : defaultChannel;
    return { ...each, defaultChannel: moved, movedChannels: { ...Object.fromEntries(former), [from]: to } };
  });
}

type ChannelMove = { readonly from: string; readonly to: string };

export function applySettings(
  secrets: SlackSecrets,
  settings: SlackSettings,
): Result<SlackSecrets, 'no-default-channel'> {
  const changed = { ...secrets, settings };
  const isSame = settings.delivery === secrets.settings.delivery;
  return lacksChannel(changed) && !isSame ? err('no-default-channel') : ok(changed);
}

/** Whether requests go to a channel by default but no default channel is set. */
export const lacksChannel = ({ settings, connections }: SlackSecrets): boolean =>
  settings.delivery !== 'direct' && defaultConnectionOf(connections)?.defaultChannel === undefined;

/**
 * Marks a connection as lost, but only if it still uses this `token`. An uninstalled app takes precedence over a dead
 * token, and an earlier `since` is kept.
 */
export function markWorkspace(
  secrets: SlackSecrets,
  { team, token, state }: { team: SlackTeamId; token: string; state: Exclude<ConnectionState, { status: 'healthy' }> },
): SlackSecrets {
  const present = secrets.connections.find((each) => each.team === team && each.botToken === token);
  if (present === undefined || SEVERITY[state.status] <= SEVERITY[present.state.status]) return secrets;
  const since = present.state.status === 'healthy' ? state.since : present.state.since;
  const connections = secrets.connections.map((each) =>
    each === present ? { ...each, state: { ...state, since } } : each,
  );
  return { ...secrets, connections };
}

/** Records that the token works, along with the scopes that Slack reported for it. */
export function noteWorkingToken(secrets: SlackSecrets, { team, token, scopes }: WorkingToken): SlackSecrets {
  const present = secrets.connections.find((each) => each.team === team && each.botToken === token);
  if (present === undefined) return secrets;
  const known = scopes.length > 0 ? scopes : present.scopes;
  const working: Connection = {
    ...present,
    scopes: known,
    state: { status: 'healthy' },
    lastToldAt: undefined,
    isUnchecked: undefined,
  };
  return { ...secrets, connections: secrets.connections.map((each) => (each === present ? working : each)) };
}

type WorkingToken = { readonly team: SlackTeamId; readonly token: string; readonly scopes: readonly string[] };

const SEVERITY: Record<ConnectionState['status'], number> = { healthy: 0, broken: 1, revoked: 2, uninstalled: 3 };

function changeOne(secrets: SlackSecrets, team: SlackTeamId, to: (each: Connection) => Connection): ChangeResult {
  if (!secrets.connections.some((each) => each.team === team)) return err('not-connected');
  return ok({ ...secrets, connections: secrets.connections.map((each) => (each.team === team ? to(each) : each)) });
}
