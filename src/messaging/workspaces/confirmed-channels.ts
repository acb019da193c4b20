import type { Channel, Connection } from './model';

/**
 * A channel's members may lack access in Jira or Confluence, so an admin must confirm that they may read titles.
 * `titleChannels` holds the confirmed channels, and is undefined until the workspace's first channel check. For
 * `shadowChannels`, Baton only records what it would post. `sharedChannels` have members from other companies, which no
 * admin has confirmed yet.
 */

type Confirmations = Pick<Connection, 'titleChannels' | 'sharedChannels' | 'movedChannels'>;

/** Resolves a channel's current ID. Definitions still use the ID that the channel had when they were saved. */
export const currentChannelId = ({ movedChannels }: Confirmations, id: string): string => movedChannels?.[id] ?? id;

export const hasChannel = (connection: Confirmations, channels: readonly Channel[] | undefined, id: string): boolean =>
  channels?.some((channel) => currentChannelId(connection, channel.id) === currentChannelId(connection, id)) === true;

/**
 * Whether the channel's members may read titles. A confirmation does not cover people from other companies who joined
 * later.
 */
export function mayReadTitles(connection: Confirmations, id: string): boolean {
  const { titleChannels, sharedChannels } = connection;
  if (hasChannel(connection, sharedChannels, id)) return false;
  return titleChannels === undefined || hasChannel(connection, titleChannels, id);
}

export const isInShadow = (connection: Connection, id: string): boolean =>
  hasChannel(connection, connection.shadowChannels, id);

/** Whether the channel is neither confirmed nor in shadow mode. */
export const isOff = (connection: Connection, id: string): boolean =>
  !mayReadTitles(connection, id) && !isInShadow(connection, id);

/**
 * Confirms a channel, unless it is in shadow mode. Until channels are first checked, all of them already count as
 * confirmed.
 */
export function withConfirmedChannel(connection: Connection, channel: Channel): Connection {
  const { titleChannels } = connection;
  if (isInShadow(connection, channel.id)) return connection;
  if (titleChannels === undefined || hasChannel(connection, titleChannels, channel.id)) return connection;
  return { ...connection, titleChannels: [...titleChannels, channel] };
}

/** Turns a channel off, whether it was confirmed or in shadow mode. */
export function withoutChannel(connection: Connection, id: string): Connection {
  const isOther = (channel: Channel): boolean => !hasChannel(connection, [channel], id);
  return {
    ...connection,
    titleChannels: connection.titleChannels?.filter(isOther),
    shadowChannels: connection.shadowChannels?.filter(isOther),
  };
}
