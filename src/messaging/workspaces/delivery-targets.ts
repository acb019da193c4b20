import type { AccountId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { MUST_BE_CONFIRMED } from '../../base/shared/known-states';
import { inParallel, inSequence } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import { remedyFor } from '../../clients/slack/remedies';
import type { Delivery } from '../core/delivery';
import { confirmChannel } from './changes';
import { type ChannelVerdict, checkAndJoinChannel, checkChannel, isUnconfirmed, sharedText } from './channels';
import { isOff, mayReadTitles } from './confirmed-channels';
import type { Connections } from './connections';
import { type Channel, type Connection, defaultConnectionOf, isUsable } from './model';

/**
 * A `Delivery` says where requests go: to direct messages, a channel, or both, and in which workspace. A channel needs
 * an admin's confirmation that its members may read titles (`mayReadTitles`), and a further one if it has members from
 * other companies (`isUnconfirmed`).
 */

type Client = Pick<SlackClient, 'fetchChannel' | 'joinChannel'>;
type ChannelCheck = typeof checkChannel;
type Deps = {
  connections: Pick<Connections, 'all' | 'change'>;
  clientOf: (connection: Connection) => Client;
};

/** `at` is the invalid field, and `problem` completes a sentence that starts with the field's name. */
export type DeliveryFault = { readonly at: 'mode' | 'workspace' | 'channel'; readonly problem: string };

/** A definition's workspace and channel. If the definition names no channel, `channel` is the workspace's default. */
export type DeliveryTarget = {
  readonly workspace?: Pick<Connection, 'team' | 'name'>;
  readonly channel?: Channel;
};

export type ConfirmedWorkspace = Pick<Connection, 'team' | 'name'> & {
  readonly isDefault: boolean;
  readonly channels: readonly (Channel & { readonly kind: 'public' | 'private'; readonly isDefault: boolean })[];
};

/** Checks whether requests can be sent to a definition's destination. Throws if Slack does not respond. */
export function createDeliveryTargets({ connections, clientOf }: Deps) {
  const inspect = (delivery: Delivery) => resolve(delivery, checkChannel);
  /** Like `inspect`, but also joins the channel if it is public. */
  const inspectAndJoin = (delivery: Delivery) => resolve(delivery, checkAndJoinChannel);

  async function resolve(delivery: Delivery, check: ChannelCheck): Promise<Result<DeliveryTarget, DeliveryFault>> {
    const { connections: workspaces } = await connections.all();
    const connection = connectionFor(workspaces, delivery);
    if (connection === undefined) return withoutConnection(workspaces, delivery);
    const { team, name } = connection;
    if (!isUsable(connection)) return err({ at: 'workspace', problem: accessLostText(name) });
    if (delivery.mode === 'direct') return ok({ workspace: { team, name } });

    const found = await resolveChannel(connection, delivery, check);
    return found.ok
      ? ok({ workspace: { team, name }, channel: found.value })
      : err({ at: 'channel', problem: found.error });
  }

  async function resolveChannel(
    connection: Connection,
    { channel }: Delivery,
    check: ChannelCheck,
  ): Promise<Result<Channel, string>> {
    const { name, defaultChannel } = connection;
    const wanted = channel ?? defaultChannel;
    if (wanted === undefined) return err(channelMissingText(name));
    const verdict = await runCheck(check, connection, wanted.id);
    if (verdict.ok && isUnconfirmed(connection, verdict.channel)) {
      return err(`${MUST_BE_CONFIRMED}: ${sharedText(verdict.channel.name)} Choose it again to confirm`);
    }
    if (verdict.ok) return ok({ id: verdict.channel.id, name: verdict.channel.name });
    const defaultChannelNote = channel === undefined ? `the default channel of ${name}, #${wanted.name}, fails: ` : '';
    return err(`must be a channel that Baton can post in: ${defaultChannelNote}${faultText(verdict)}`);
  }

  async function runCheck(check: ChannelCheck, connection: Connection, id: string): Promise<ChannelVerdict> {
    try {
      return await check(clientOf(connection), id);
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      const remedy = remedyFor(error.code) ?? 'Check the connection under Slack and email.';
      return { ok: false, code: error.code, problem: `Slack refused the check (${error.code}).`, remedy };
    }
  }

  /** Uses only stored data and does not call Slack. */
  async function describe(delivery: Delivery): Promise<DeliveryTarget> {
    const connection = connectionFor((await connections.all()).connections, delivery);
    if (connection === undefined || !isUsable(connection)) return {};
    const { team, name, defaultChannel } = connection;
    const channel = delivery.mode === 'direct' ? undefined : (delivery.channel ?? defaultChannel);
    return {
      workspace: { team, name },
      channel: channel && mayReadTitles(connection, channel.id) ? channel : undefined,
    };
  }

  /** Like `inspect`, but also refuses an explicitly chosen channel that no administrator has confirmed. */
  async function inspectConfirmed(delivery: Delivery): Promise<Result<DeliveryTarget, DeliveryFault>> {
    const found = await inspect(delivery);
    if (!found.ok || (await findUnconfirmedChannel(delivery)) === undefined) return found;
    const readers = `everyone in #${found.value.channel?.name} can read the titles of work items and pages there`;
    return err({ at: 'channel', problem: `${MUST_BE_CONFIRMED}: ${readers}` });
  }

  async function confirm(delivery: Delivery, by: AccountId): Promise<void> {
    const unconfirmed = await findUnconfirmedChannel(delivery);
    if (unconfirmed !== undefined)
      await connections.change((secrets) => confirmChannel(secrets, unconfirmed.team, unconfirmed.channel), by);
  }

  async function findUnconfirmedChannel(
    delivery: Delivery,
  ): Promise<{ team: Connection['team']; channel: Channel } | undefined> {
    const { mode, channel } = delivery;
    const connection = connectionFor((await connections.all()).connections, delivery);
    if (mode === 'direct' || channel === undefined || connection === undefined) return undefined;
    return isOff(connection, channel.id) ? { team: connection.team, channel } : undefined;
  }

  /** The usable workspaces, each with the channels that an administrator has confirmed and that Baton can post in. */
  async function listConfirmed(): Promise<readonly ConfirmedWorkspace[]> {
    const { connections: workspaces } = await connections.all();
    return inSequence(workspaces.filter(isUsable), async (connection) => {
      const { team, name } = connection;
      const channels = await fetchConfirmedChannels(connection);
      return { team, name, isDefault: connection === defaultConnectionOf(workspaces), channels };
    });
  }

  async function fetchConfirmedChannels(connection: Connection): Promise<ConfirmedWorkspace['channels']> {
    const { defaultChannel, titleChannels } = connection;
    // The list of confirmed channels exists only after the workspace's first channel check.
    const candidates = titleChannels ?? (defaultChannel ? [defaultChannel] : []);
    const channels = await inParallel(candidates, async ({ id }) => {
      if (!mayReadTitles(connection, id)) return [];
      const verdict = await runCheck(checkChannel, connection, id);
      if (!verdict.ok || isUnconfirmed(connection, verdict.channel)) return [];
      return [{ id, name: verdict.channel.name, kind: verdict.channel.kind, isDefault: id === defaultChannel?.id }];
    });
    return channels.flat();
  }

  return { inspect, inspectConfirmed, inspectAndJoin, confirm, listConfirmed, describe };
}

export type DeliveryTargets = ReturnType<typeof createDeliveryTargets>;

export const connectionFor = (
  workspaces: readonly Connection[],
  { workspace }: Pick<Delivery, 'workspace'>,
): Connection | undefined =>
  workspace === undefined ? defaultConnectionOf(workspaces) : workspaces.find(({ team }) => team === workspace);

/** Formats the text to go after a colon, without the final period. */
const faultText = ({ problem, remedy }: { problem: string; remedy: string }) =>
  `${problem.replace(/^Th/, 'th')} ${remedy.replace(/\.$/, '')}`;

const NOT_CONNECTED = 'Slack is not connected. Connect a workspace under Slack and email, or choose direct messages';

/** Without Slack, direct messages are sent as emails. */
function withoutConnection(
  workspaces: readonly Connection[],
  { mode, workspace }: Delivery,
): Result<DeliveryTarget, DeliveryFault> {
  if (workspace !== undefined) return err({ at: 'workspace', problem: unknownWorkspaceText(workspaces) });
  return mode === 'direct' ? ok({}) : err({ at: 'mode', problem: `must not be ${mode}: ${NOT_CONNECTED}` });
}

function unknownWorkspaceText(workspaces: readonly Connection[]): string {
  const names = workspaces.map(({ name }) => name).join(', ');
  return workspaces.length === 0
    ? 'must not be there: no Slack workspace is connected here. Connect one under Slack and email, or leave it out'
    : `must be a workspace that is connected here: choose ${names}, or connect it under Slack and email`;
}

const accessLostText = (name: string) =>
  `must be a workspace that Baton reaches: its access to ${name} is gone. Select “Authorize again” under Slack and email`;

const channelMissingText = (name: string) =>
  `must be chosen: ${name} has no default channel either. Choose one here, or for ${name} under Slack and email`;
